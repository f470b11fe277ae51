#!/usr/bin/env bash
# @discordjs/rest 2.6.3, the REST client of discord.js 14.28.1: when one call is answered with 401, the client forgets the bot's token.
# Every later call that needs it is rejected without being sent, until the program sets the token again, also when Discord would
# accept it, as after a disturbance on Discord's side.
# Seen: `call 1: 401: Unauthorized`, then for calls 2 and 3 `Expected token to be set for this request, but none was present`,
# and `Discord was asked 1 time`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/rest@2.6.3 > /dev/null 2>&1

cat > calls.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:http';
import { REST } from '@discordjs/rest';

// refuses the first call alone
let asked = 0;
const server = createServer((_, response) => {
  asked++;
  response.writeHead(asked === 1 ? 401 : 200, { 'content-type': 'application/json' });
  response.end(asked === 1 ? '{"message":"401: Unauthorized","code":0}' : '{"id":"1"}');
}).listen(0, '127.0.0.1');
await once(server, 'listening');

const rest = new REST({ api: `http://127.0.0.1:${server.address().port}` }).setToken('token');
for (let call = 1; call <= 3; call++) {
  const outcome = await rest.get('/users/@me').then(() => 'answered', (error) => error.message);
  console.log(`call ${call}: ${outcome}`);
}
console.log(`Discord was asked ${asked} ${asked === 1 ? 'time' : 'times'}`);
process.exit(asked === 1 ? 0 : 1);
END
timeout 60 node calls.mjs
