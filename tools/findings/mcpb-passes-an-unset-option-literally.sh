#!/usr/bin/env bash
# @anthropic-ai/mcpb 2.1.2: if the user leaves an optional setting unset and it has no default, `getMcpConfigForManifest`, which
# builds the server's command for a host, passes on the placeholder itself. A server that takes it for a path would keep its data
# in a folder named `${user_config.folder}`. An empty default avoids that.
# Seen: `no default: "${user_config.folder}"` and `empty default: ""`.
# Needs the npm registry. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund --ignore-scripts @anthropic-ai/mcpb@2.1.2 > /dev/null

cat > check.mjs <<'JS'
import { getMcpConfigForManifest } from '@anthropic-ai/mcpb';

for (const [label, extra] of [['no default', {}], ['empty default', { default: '' }]]) {
  const manifest = {
    manifest_version: '0.3', name: 'example', version: '1.0.0', description: 'An example.', author: { name: 'Example' },
    server: { type: 'node', entry_point: 'server.js', mcp_config: { command: 'node', env: { FOLDER: '${user_config.folder}' } } },
    user_config: { folder: { type: 'directory', title: 'Folder', description: 'A folder.', required: false, ...extra } },
  };
  const { env } = await getMcpConfigForManifest({ manifest, extensionPath: '/example', systemDirs: {}, userConfig: {}, pathSeparator: '/' });
  console.log(`${label}: ${JSON.stringify(env.FOLDER)}`);
}
JS
seen=$(node check.mjs)
echo "$seen"
[ "$seen" = 'no default: "${user_config.folder}"
empty default: ""' ]
