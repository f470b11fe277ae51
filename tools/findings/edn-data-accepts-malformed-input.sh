#!/usr/bin/env bash
# edn-data 1.2.2, an EDN parser: malformed input is not an error. A map that was cut off parses as null, a key without a value
# is dropped, and a map can be closed with `]`. A 64-bit integer, which EDN expects readers to keep exact, is rounded. A program
# that reads a damaged file therefore carries on with different data.
# Seen: `truncated: null`, `key without a value: {"a":1}`, `wrong bracket: [[["a",1]],[]]` and `64-bit integer: 9007199254740992`.
# Needs the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true,"type":"module"}' > package.json
npm install --no-audit --no-fund edn-data@1.2.2 > /dev/null 2>&1

cat > parse.js << 'EOF'
import { parseEDNString } from 'edn-data';

const parse = (text) => JSON.stringify(parseEDNString(text, { mapAs: 'object', keywordAs: 'string' }));
const cases = [
  ['truncated', '{:a 1, :b', 'null'],
  ['key without a value', '{:a 1, :b}', '{"a":1}'],
  ['wrong bracket', '{:a 1]', '[[["a",1]],[]]'],
  ['64-bit integer', '9007199254740993', '9007199254740992'],
];
for (const [name, text] of cases) console.log(`${name}: ${parse(text)}`);
process.exit(cases.every(([, text, seen]) => parse(text) === seen) ? 0 : 1);
EOF
node parse.js
