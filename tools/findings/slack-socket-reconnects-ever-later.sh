#!/usr/bin/env bash
# @slack/socket-mode 3.2.0: while Slack cannot be reached, the client waits 1.3 times as long before each next try, without an
# upper limit. A bot that was cut off for an hour comes back up to a quarter of an hour after the network does.
# A `retryConfig` with `maxTimeout` in its `clientOptions` cures it.
# Seen: `cut off for 51 minutes, the client tries again after 15 more`, with timers that do not really wait.
# Wants the npm registry; nothing listens on the loopback port it calls. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @slack/socket-mode@3.2.0 > /dev/null 2>&1

cat > connect.mjs << 'END'
import { once } from 'node:events';
import { createServer } from 'node:net';
import { LogLevel, SocketModeClient } from '@slack/socket-mode';

const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const slackApiUrl = `http://127.0.0.1:${server.address().port}/`;
await new Promise((done) => server.close(done));

const minutes = (ms) => Math.round(ms / 60_000);
const { setTimeout } = globalThis;
let passed = 0;
// the pauses between tries are a second and longer: they are added up instead of waited for
globalThis.setTimeout = (act, ms, ...rest) => {
  if (ms < 1000) return setTimeout(act, ms, ...rest);
  if (minutes(passed + ms) > 60) {
    console.log(`cut off for ${minutes(passed)} minutes, the client tries again after ${minutes(ms)} more`);
    process.exit(minutes(ms) >= 10 ? 0 : 1);
  }
  passed += ms;
  return setTimeout(act, 0, ...rest);
};
new SocketModeClient({ appToken: 'token', logLevel: LogLevel.ERROR, clientOptions: { slackApiUrl } }).start();
END
timeout 60 node connect.mjs
