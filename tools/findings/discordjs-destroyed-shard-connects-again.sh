#!/usr/bin/env bash
# @discordjs/ws 1.2.3, the gateway client of discord.js 14.28.1: `destroy()` on a shard that has just lost its connection resolves, and
# half a second later the shard connects again by itself. A process that has handed its shard to another would hold it too.
# Seen: `destroyed after 1 connection`, `connections two seconds later: 2`.
# Wants the npm registry; the server is on loopback. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @discordjs/ws@1.2.3 ws@8.23.3 > /dev/null 2>&1

cat > shard.mjs << 'END'
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { DefaultWebSocketManagerOptions, WebSocketShard } from '@discordjs/ws';
import { WebSocketServer } from 'ws';

let connections = 0;
const server = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', () => connections++);
await once(server, 'listening');
const gatewayInformation = { url: `ws://127.0.0.1:${server.address().port}` };
const options = { ...DefaultWebSocketManagerOptions, token: 'token', intents: 0, shardCount: 1, gatewayInformation };
const shard = new WebSocketShard({ options, retrieveSessionInfo: () => null, updateSessionInfo() {}, async waitForIdentify() {} }, 0);
void shard.connect();
const [socket] = await once(server, 'connection');
// “Unknown error. Try reconnecting?”
socket.close(4000);
await new Promise((closed) => shard.once('closed', closed));
await pause(100);
await shard.destroy();
console.log(`destroyed after ${connections} connection`);
await pause(2000);
console.log(`connections two seconds later: ${connections}`);
process.exit(connections === 2 ? 0 : 1);
END
timeout 60 node shard.mjs
