#!/usr/bin/env bash
# @slack/web-api 8.8.0: Slack limits each method by itself. When it answers one method with 429 and `Retry-After`, the client holds
# back its calls to every other method for that time too, so a bot that reads a long list goes silent.
# With `rejectRateLimitedCalls: true` it does not; the limited call is then rejected, and to be repeated by its caller.
# Seen: `conversations.list is told to wait 3 s; chat.postMessage goes out after 3 s`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @slack/web-api@8.8.0 > /dev/null 2>&1

cat > post.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:http';
import { LogLevel, WebClient } from '@slack/web-api';

const server = createServer((request, response) => {
  const limited = request.url === '/conversations.list';
  response.writeHead(limited ? 429 : 200, limited ? { 'retry-after': '3' } : { 'content-type': 'application/json' });
  response.end(limited ? '' : '{"ok":true}');
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const slackApiUrl = `http://127.0.0.1:${server.address().port}/`;
const client = new WebClient('token', { slackApiUrl, logLevel: LogLevel.ERROR });

client.conversations.list();
const [wait] = await once(client, 'rate_limited');
const start = performance.now();
await client.chat.postMessage({ channel: 'C1', text: 'hello' });
const seconds = Math.floor((performance.now() - start + 100) / 1000);
console.log(`conversations.list is told to wait ${wait} s; chat.postMessage goes out after ${seconds} s`);
process.exit(seconds >= wait ? 0 : 1);
END
timeout 60 node post.mjs
