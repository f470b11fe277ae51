#!/usr/bin/env bash
# @discordjs/rest 2.6.3, the REST client of discord.js 14.28.1: a call that is answered with 429 while its bucket has calls left, as
# under a limit that is shared with others, waits and is repeated without the event `rateLimited`. Who counts that event to see
# rate limits misses these; only the option `rejectOnRateLimit` is told.
# Seen: `asked 2 times, waited over 1 s: true, rateLimited: 0, rejectOnRateLimit: 1`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/rest@2.6.3 > /dev/null 2>&1

cat > wait.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:http';
import { REST } from '@discordjs/rest';

let [asked, events, options] = [0, 0, 0];
const bucket = { 'x-ratelimit-limit': 10, 'x-ratelimit-remaining': 9, 'x-ratelimit-reset-after': 1 };
const server = createServer((_, response) => {
  if (++asked > 1) response.writeHead(204, bucket).end();
  else response.writeHead(429, { ...bucket, 'retry-after': 1, 'x-ratelimit-scope': 'shared' }).end();
}).listen(0, '127.0.0.1');
await once(server, 'listening');

const rest = new REST({ api: `http://127.0.0.1:${server.address().port}`, rejectOnRateLimit: () => void options++ });
const from = Date.now();
await rest.setToken('token').on('rateLimited', () => events++).get('/users/@me');
const waited = Date.now() - from > 1000;
console.log(`asked ${asked} times, waited over 1 s: ${waited}, rateLimited: ${events}, rejectOnRateLimit: ${options}`);
process.exit(waited && events === 0 && options === 1 ? 0 : 1);
END
timeout 60 node wait.mjs
