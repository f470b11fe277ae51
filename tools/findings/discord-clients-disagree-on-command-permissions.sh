#!/usr/bin/env bash
# @discordjs/builders 1.13.0 and dfx 1.1.1, whose types are generated from Discord's OpenAPI description: they disagree on
# `default_member_permissions`. The builder writes a string, even when it is given a number. The description takes only a number in
# a request, and returns a string. A server that validates against the description therefore refuses the builder's commands, and a
# client that follows it never reads back what it wrote. Discord says that it accepts both (discord/discord-api-spec#11).
# Seen: `builder: "32"`, `ApplicationCommandUpdateRequest: number` and `ApplicationCommandResponse: string`.
# Needs the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund --legacy-peer-deps @discordjs/builders@1.13.0 dfx@1.1.1 > /dev/null 2>&1

cat > compare.mjs << 'END'
import { readFileSync } from 'node:fs';
import { SlashCommandBuilder } from '@discordjs/builders';

const command = new SlashCommandBuilder().setName('setup').setDescription('Set up').setDefaultMemberPermissions(32);
const written = command.toJSON().default_member_permissions;
console.log(`builder: ${JSON.stringify(written)}`);

const generated = readFileSync('node_modules/dfx/src/DiscordREST/Generated.ts', 'utf8');
const types = ['ApplicationCommandUpdateRequest', 'ApplicationCommandResponse'].map((name) => {
  const [, type] = new RegExp(`interface ${name} [^]*?default_member_permissions\\??: (\\w+)`).exec(generated);
  console.log(`${name}: ${type}`);
  return type;
});
process.exit(written === '32' && types.join() === 'number,string' ? 0 : 1);
END
node compare.mjs
