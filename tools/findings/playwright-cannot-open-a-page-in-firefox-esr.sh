#!/usr/bin/env bash
# playwright-core 1.66.0: the `moz-firefox` channel launches Firefox ESR 153, but can't create a context in it. Every new context
# sets the color scheme with a WebDriver BiDi command that this Firefox lacks, even when `colorScheme: null` asks for no override.
# Seen: `browser.newContext: Protocol error (emulation.setMediaFeaturesOverride): unknown command`.
# Wants the npm registry and Debian's firefox-esr. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund playwright-core@1.66.0 > /dev/null 2>&1

cat > context.mjs << 'END'
import { firefox } from 'playwright-core';

const browser = await firefox.launch({ channel: 'moz-firefox', executablePath: '/usr/bin/firefox-esr' });
const outcome = await browser.newContext({ colorScheme: null }).then(() => 'created', (error) => error.message);
await browser.close();
console.log(outcome);
process.exit(outcome.includes('setMediaFeaturesOverride') ? 0 : 1);
END
timeout 60 node context.mjs
