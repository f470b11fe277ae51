#!/usr/bin/env bash
# vega-lite 6.4.3 with discord.js 14.28.1 (by way of @vladfrangu/async_event_emitter 2.4.7): importing Vega-Lite gives every Set
# in the process a `toJSON` that answers with text. Discord's client, while it loads, calls each method of Set that takes no
# argument to see whether it returns an iterator, and raises a TypeError over that text. In the other order both load.
# Seen: `vega-lite, discord.js: TypeError, a set is "Set(1)"` and `discord.js, vega-lite: loaded, a set is "Set(1)"`.
# Wants the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund vega@6.4.0 vega-lite@6.4.3 discord.js@14.28.1 @vladfrangu/async_event_emitter@2.4.7 > /dev/null 2>&1

cat > order.cjs << 'END'
const names = process.argv.slice(2);
(async () => {
  for (const name of names) name === 'vega-lite' ? await import(name) : require(name);
  return 'loaded';
})()
  .catch((error) => error.name)
  .then((end) => console.log(`${names.join(', ')}: ${end}, a set is ${JSON.stringify(new Set([1]))}`));
END
seen=$(timeout 60 node order.cjs vega-lite discord.js && timeout 60 node order.cjs discord.js vega-lite)
echo "$seen"
[ "$seen" = 'vega-lite, discord.js: TypeError, a set is "Set(1)"
discord.js, vega-lite: loaded, a set is "Set(1)"' ]
