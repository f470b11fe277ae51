#!/usr/bin/env bash
# piscina 5.4.0: a task is aborted after its thread has answered and before the answer was read. It rejects with AbortError, as
# documented. But the answer is still delivered, and the whole pool emits `error` for it, as for a broken thread.
# Seen: `AbortError, and the pool says: Unexpected message from Worker`.
# Wants the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund piscina@5.4.0 > /dev/null 2>&1

echo 'export default () => 1;' > task.mjs
cat > pool.mjs << 'END'
import { setTimeout } from 'node:timers/promises';
import { Piscina } from 'piscina';

const pool = new Piscina({ filename: new URL('task.mjs', import.meta.url).href, minThreads: 1, maxThreads: 1 });
let said = 'nothing';
pool.on('error', (error) => {
  said = error.message.split(':')[0];
});
await pool.run(null);
const stop = new AbortController();
const ended = pool.run(null, { signal: stop.signal }).catch((error) => error.name);
Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
stop.abort();
await setTimeout(500);
console.log(`${await ended}, and the pool says: ${said}`);
await pool.destroy();
process.exit(said.startsWith('Unexpected') ? 0 : 1);
END
timeout 60 node pool.mjs
