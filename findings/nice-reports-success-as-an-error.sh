#!/usr/bin/env bash
# @napi-rs/nice 1.1.1, which Piscina uses for `niceIncrement`: a change that ends at the valid priority -1 takes effect,
# but throws, with whatever `errno` happens to hold as its message, even "Success". Its neighbors are returned normally.
# Seen, after adding 7 to -9, -8 and -7: `-2`, `GenericFailure, now at -1` and `0`.
# Needs the npm registry, Linux and permission to raise priorities. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm install --silent --prefix . @napi-rs/nice@1.1.1

cat > try.cjs <<'JS'
const { getPriority, setPriority } = require('node:os');
const { nice } = require('@napi-rs/nice');
for (const priority of [-9, -8, -7]) {
  setPriority(priority);
  try {
    console.log(String(nice(7)));
  } catch (error) {
    console.log(`${error.code}, now at ${getPriority()}`);
  }
}
JS
seen=$(node try.cjs)
echo "$seen"
[ "$seen" = "-2
GenericFailure, now at -1
0" ]
