#!/usr/bin/env bash
# @discordjs/rest 2.6.3, the REST client of discord.js 14.28.1: with `retries: 3` a call is repeated after a server error, after
# its time-out and after a connection that was reset. When the other side closes the connection in good order without having
# answered, as servers do with connections that have idled, the call is rejected after its first try.
# Seen: `reset: 4 tries, ECONNRESET` and `closed: 1 try, UND_ERR_SOCKET`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/rest@2.6.3 > /dev/null 2>&1

cat > call.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:http';
import { REST } from '@discordjs/rest';

const endings = { reset: (socket) => socket.resetAndDestroy(), closed: (socket) => socket.end() };
for (const [name, end] of Object.entries(endings)) {
  let tries = 0;
  const server = createServer(({ socket }) => {
    tries++;
    end(socket);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const rest = new REST({ api: `http://127.0.0.1:${server.address().port}`, retries: 3 });
  const code = await rest.get('/gateway', { auth: false }).then(() => 'answered', (error) => error.code);
  console.log(`${name}: ${tries} ${tries === 1 ? 'try' : 'tries'}, ${code}`);
  server.close();
}
process.exit();
END
seen=$(timeout 60 node call.mjs)
echo "$seen"
[ "$seen" = "reset: 4 tries, ECONNRESET
closed: 1 try, UND_ERR_SOCKET" ]
