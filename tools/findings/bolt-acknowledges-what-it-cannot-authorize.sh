#!/usr/bin/env bash
# @slack/bolt 5.2.0: when `authorize` fails, say because the database of installations is away for a moment, an app with an
# error handler that only logs acknowledges the event although no listener has run. Slack then never delivers it again. Without
# a handler the same event stays unacknowledged.
# Seen: `no handler: acknowledged false, heard false` and `a handler that logs: acknowledged true, heard false`.
# Wants the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund @slack/bolt@5.2.0 > /dev/null 2>&1

cat > event.mjs << 'END'
import { App } from '@slack/bolt';

async function lost(name, handler) {
  const authorize = () => Promise.reject(new Error('the database is restarting'));
  const app = new App({ signingSecret: 'secret', authorize });
  let [acknowledged, heard] = [false, false];
  app.event('app_mention', async () => (heard = true));
  if (handler) app.error(handler);
  const event = { type: 'app_mention', user: 'U1', channel: 'C1', text: 'hello', ts: '1.1' };
  const body = { type: 'event_callback', team_id: 'T1', event };
  await app.processEvent({ body, ack: async () => (acknowledged = true) }).catch(() => {});
  console.log(`${name}: acknowledged ${acknowledged}, heard ${heard}`);
  return acknowledged && !heard;
}
const without = await lost('no handler');
process.exit(!without && (await lost('a handler that logs', async (error) => console.error(error))) ? 0 : 1);
END
timeout 60 node event.mjs 2> /dev/null
