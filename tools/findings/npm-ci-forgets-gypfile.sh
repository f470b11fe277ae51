#!/usr/bin/env bash
# npm 11.19.1: a package that ships its binaries says `"gypfile": false`, so that npm does not compile it for having a binding.gyp.
# `npm install` without a lock file honours that. `npm ci` compiles it all the same, and fails where there is no Python: the lock
# file does not record the field. better-sqlite3 13.2.0 is such a package.
# Seen: `npm install: not compiled` and `npm ci: compiled`.
# Wants the npm registry; whether the compiler succeeds does not matter. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
export npm_config_ignore_scripts=false

mkdir npm project
echo '{"private":true}' > npm/package.json
(cd npm && npm install --no-audit --no-fund npm@11.19.1 > /dev/null 2>&1)
cd project
echo '{"private":true,"dependencies":{"better-sqlite3":"13.2.0"}}' > package.json

how() {
  # no Python: a compilation that is begun ends at once
  PYTHON=/nonexistent "$folder/npm/node_modules/.bin/npm" "$1" --foreground-scripts --no-audit --no-fund > "$folder/log" 2>&1 || true
  if grep -q 'node-gyp rebuild' "$folder/log"; then echo "npm $1: compiled"; else echo "npm $1: not compiled"; fi
}
seen="$(how install)
$(how ci)"
echo "$seen"
[ "$seen" = "npm install: not compiled
npm ci: compiled" ]
