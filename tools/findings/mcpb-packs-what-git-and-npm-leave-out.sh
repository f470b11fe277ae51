#!/usr/bin/env bash
# @anthropic-ai/mcpb 2.1.2: `mcpb pack` reads neither .gitignore nor the `files` of package.json. It packs an ignored local
# database, and its built-in list of names drops listed files at any depth, even if they are data that the server reads.
# Seen: npm packs `assets/city.map assets/sample.log`, and mcpb packs `data/local.db` instead.
# Needs the npm registry. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
mcpb() { npx --yes @anthropic-ai/mcpb@2.1.2 "$@" > /dev/null; }

mkdir -p project/assets project/data
touch project/{server.js,assets/city.map,assets/sample.log,data/local.db}
echo 'data/' > project/.gitignore
echo '{"name":"example","version":"1.0.0","files":["server.js","assets"]}' > project/package.json
cat > project/manifest.json <<'JSON'
{
  "manifest_version": "0.3", "name": "example", "version": "1.0.0", "description": "An example.", "author": { "name": "Example" },
  "server": { "type": "node", "entry_point": "server.js", "mcp_config": { "command": "node", "args": ["${__dirname}/server.js"] } }
}
JSON
tar -xzf "$(npm pack --silent ./project)"
mcpb pack project example.mcpb
mcpb unpack example.mcpb bundle

list() { (cd "$1" && echo */*); }
seen="npm: $(list package)
mcpb: $(list bundle)"
echo "$seen"
[ "$seen" = "npm: assets/city.map assets/sample.log
mcpb: data/local.db" ]
