# Starts the bundle on macOS and Linux. Some hosts drop file modes when they unpack it
# (https://github.com/modelcontextprotocol/mcpb/issues/294), so this runs through /bin/sh.
root=${0%/*}
node=$root/node/bin/node
[ -x "$node" ] || /bin/chmod u+x "$node"
exec "$node" "$root/bin/quorum.mjs" mcp
