#!/usr/bin/env bash
# write-file-atomic 7.0.1 calls `write` once and ignores how much was written. If the disk fills up partway, or the file reaches
# a size limit, it replaces the old file with the start of the new one and reports success.
# Seen: `saved 1024 of 5000 bytes`.
# Needs the npm registry. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund write-file-atomic@7.0.1 > /dev/null 2>&1

cat > save.cjs << 'END'
process.on('SIGXFSZ', () => {});
require('write-file-atomic').sync('file', 'x'.repeat(5000));
const { size } = require('node:fs').statSync('file');
console.log(`saved ${size} of 5000 bytes`);
process.exitCode = size < 5000 ? 0 : 1;
END
(ulimit -f 1 && exec node save.cjs) | cat
