#!/usr/bin/env bash
# node-cron 4.6.0: a task for every minute does not run during the hour that the host's time zone repeats when daylight saving
# time ends, even with `timezone: 'UTC'`. The library rounds the current time with Date's `setMilliseconds(0)`, which works in
# local time and moves an instant of the repeated hour back by one hour. Only running the process itself in UTC helps.
# Seen, for the ten minutes around the change in New York: `TZ=America/New_York: 5 runs` and `TZ=UTC: 10 runs`.
# Needs the npm registry; the clock is simulated. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund node-cron@4.6.0 > /dev/null 2>&1

cat > minutes.mjs << 'END'
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { schedule } from 'node-cron';

// New York's clocks go back from 02:00 to 01:00 at 06:00 UTC.
mock.timers.enable({ apis: ['Date', 'setTimeout'], now: Date.parse('2026-11-01T05:54:30Z') });
// A timer fires after at least 1 ms in Node.js, but at once in the mock.
const setMockTimeout = globalThis.setTimeout;
globalThis.setTimeout = (callback, ms) => setMockTimeout(callback, Math.max(1, ms));

let runs = 0;
const task = schedule('* * * * *', () => runs++, { timezone: 'UTC' });
for (let second = 0; second < 600; second++) {
  mock.timers.tick(1000);
  await setImmediate();
}
task.destroy();
console.log(`TZ=${process.env.TZ}: ${runs} runs`);
END
seen=$(for zone in America/New_York UTC; do TZ=$zone timeout 60 node --no-warnings minutes.mjs; done)
echo "$seen"
[[ $seen == $'TZ=America/New_York: 5 runs\nTZ=UTC: 10 runs' ]]
