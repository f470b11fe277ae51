#!/usr/bin/env bash
# onnxruntime-node 1.31.1 on Linux x64: using the library creates a persistent device ID and a queue of telemetry events under
# ~/.cache/Microsoft. The JavaScript API has no option for this. ORT_DISABLE_TELEMETRY=1 prevents it, but not if a worker thread
# sets it for itself, because native code doesn't see a worker's copy of the environment.
# Seen: `default: device ID`, `set in the worker: device ID` and `set in the main thread: nothing`.
# Needs Linux on x64, unshare and the npm registry. The library runs without a network. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --ignore-scripts --no-audit --no-fund onnxruntime-node@1.31.1 > /dev/null

cat > use.cjs <<'JS'
const { Worker, isMainThread, workerData } = require('node:worker_threads');
const mode = isMainThread ? process.argv[2] : workerData;
if (mode === (isMainThread ? 'set in the main thread' : 'set in the worker')) process.env.ORT_DISABLE_TELEMETRY = '1';
if (isMainThread) new Worker(__filename, { workerData: mode });
else require('onnxruntime-node').InferenceSession.create('missing.onnx').catch(() => {});
JS

try() { # mode
  local home
  home=$(mktemp -d -p "$folder")
  unshare --map-root-user --net env -i HOME="$home" TMPDIR="$home" "$(command -v node)" use.cjs "$1"
  if [ -n "$(find "$home" -name deviceid)" ]; then echo "$1: device ID"; else echo "$1: nothing"; fi
}

seen="$(try default)
$(try 'set in the worker')
$(try 'set in the main thread')"
echo "$seen"
[ "$seen" = "default: device ID
set in the worker: device ID
set in the main thread: nothing" ]
