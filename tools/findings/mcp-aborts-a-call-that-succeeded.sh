#!/usr/bin/env bash
# @modelcontextprotocol/server 2.6.0: behind `createMcpHandler`, a tool call's abort signal fires after the call has been
# answered successfully, although nobody canceled it. On a lasting connection it doesn't, so background work that watches
# the signal stops only once the same server is served over HTTP.
# Seen: `in memory: done, aborted false` and `HTTP: done, aborted true`.
# Needs the npm registry. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm install --silent --prefix . @modelcontextprotocol/server@2.6.0 @modelcontextprotocol/client@2.6.0

cat > try.mjs <<'JS'
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, InMemoryTransport, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { createMcpHandler, McpServer } from '@modelcontextprotocol/server';

let signal;
function createServer() {
  const server = new McpServer({ name: 'example', version: '1' });
  server.registerTool('work', {}, (context) => {
    signal = context.mcpReq.signal;
    return { content: [{ type: 'text', text: 'done' }] };
  });
  return server;
}
async function callOver(name, transport) {
  const client = new Client({ name: 'example', version: '1' }, { versionNegotiation: { mode: 'auto' } });
  await client.connect(transport);
  const { content } = await client.callTool({ name: 'work' });
  await sleep(500);
  console.log(`${name}: ${content[0].text}, aborted ${signal.aborted}`);
  await client.close();
}

const [clientEnd, serverEnd] = InMemoryTransport.createLinkedPair();
await createServer().connect(serverEnd);
await callOver('in memory', clientEnd);
const handler = createMcpHandler(createServer);
const fetch = (url, init) => handler.fetch(new Request(url, init));
await callOver('HTTP', new StreamableHTTPClientTransport(new URL('http://localhost/mcp'), { fetch }));
JS
seen=$(node try.mjs)
echo "$seen"
[ "$seen" = "in memory: done, aborted false
HTTP: done, aborted true" ]
