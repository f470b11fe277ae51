#!/usr/bin/env bash
# @discordjs/rest 2.6.0: lookups of different members of one server never overlap, even under `Promise.all` and with a rate limit
# that has plenty of room. They share a bucket, and a bucket has one request in flight. Lookups in different servers do overlap.
# A leaderboard that checks each of its names therefore waits one round trip for each.
# Seen: `one server: 1 at once` and `five servers: 5 at once`.
# Needs the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/rest@2.6.0 > /dev/null 2>&1

cat > look-up.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { REST } from '@discordjs/rest';

let [inFlight, peak] = [0, 0];
const server = createServer(async (_request, response) => {
  peak = Math.max(peak, ++inFlight);
  await sleep(400);
  inFlight--;
  response.writeHead(200, {
    'content-type': 'application/json',
    'x-ratelimit-bucket': 'members',
    'x-ratelimit-limit': '1000',
    'x-ratelimit-remaining': '990',
    'x-ratelimit-reset-after': '60',
  });
  response.end('{}');
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const rest = new REST({ api: `http://127.0.0.1:${server.address().port}` }).setToken('placeholder');
const lookUp = (guild, member) => rest.get(`/guilds/10000000000000000${guild}/members/20000000000000000${member}`);

async function measurePeak(label, chooseGuild) {
  peak = 0;
  await Promise.all([1, 2, 3, 4, 5].map((member) => lookUp(chooseGuild(member), member)));
  console.log(`${label}: ${peak} at once`);
  return peak;
}

// The first response names the bucket, and the second tells that bucket how much room it has.
await lookUp(1, 0);
await lookUp(1, 0);
const peaks = [await measurePeak('one server', () => 1), await measurePeak('five servers', (member) => member)];
process.exit(peaks.join() === '1,5' ? 0 : 1);
END
node look-up.mjs
