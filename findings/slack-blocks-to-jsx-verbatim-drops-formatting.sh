#!/usr/bin/env bash
# slack-blocks-to-jsx 1.1.1, which previews Block Kit in React: a `mrkdwn` text with `verbatim: true` loses all of its formatting.
# In Slack, that field only stops bare URLs, channel names and mentions from becoming links. A preview of a bot that sets it, as
# one that quotes its users should, therefore shows asterisks that no member would see.
# Seen: `verbatim false: Correct.` and `verbatim true: *Correct.*`.
# Needs the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund slack-blocks-to-jsx@1.1.1 react@19.1.0 react-dom@19.1.0 > /dev/null 2>&1

cat > render.mjs << 'END'
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { Message } from 'slack-blocks-to-jsx';

const shown = [false, true].map((verbatim) => {
  const blocks = [{ type: 'section', text: { type: 'mrkdwn', text: '*Correct.*', verbatim } }];
  const html = renderToStaticMarkup(createElement(Message, { name: 'Bot', logo: 'logo.png', blocks }));
  const [text] = /\*?Correct\.\*?/.exec(html);
  console.log(`verbatim ${verbatim}: ${text}`);
  return text;
});
process.exit(shown.join() === 'Correct.,*Correct.*' ? 0 : 1);
END
node render.mjs
