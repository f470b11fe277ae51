#!/usr/bin/env bash
# discord.js 14.28.1 brings undici 6 and calls the dispatcher that all versions of undici in a process share: the one of whichever
# is loaded first. Where that is undici 7.30.5, as Slack's client brings it, every message with a file fails, since undici 7 does
# not take the FormData of Node that discord.js makes; messages of words alone go through.
# Seen: `alone: words sent, file sent` and `after undici 7: words sent, file TypeError`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/rest@2.6.3 undici@7.30.5 > /dev/null 2>&1

cat > call.cjs << 'END'
const first = process.argv[2];
if (first) require(first);
const { REST } = require('@discordjs/rest');
const server = require('node:http').createServer((request, response) => {
  request.resume().on('end', () => response.setHeader('content-type', 'application/json').end('{}'));
});
server.listen(0, '127.0.0.1', async () => {
  const rest = new REST({ api: `http://127.0.0.1:${server.address().port}`, retries: 0 });
  const send = (more) =>
    rest.post('/channels/1/messages', { auth: false, body: { content: 'words' }, ...more }).then(
      () => 'sent',
      (error) => error.name,
    );
  const words = await send({});
  const file = await send({ files: [{ name: 'dot.png', data: Buffer.alloc(100) }] });
  console.log(`${first ? 'after undici 7' : 'alone'}: words ${words}, file ${file}`);
  process.exit();
});
END
seen=$(timeout 60 node call.cjs; timeout 60 node call.cjs undici)
echo "$seen"
[ "$seen" = "alone: words sent, file sent
after undici 7: words sent, file TypeError" ]
