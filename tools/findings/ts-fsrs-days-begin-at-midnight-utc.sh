#!/usr/bin/env bash
# ts-fsrs 6.0.1, 5.4.2 too: `fsrs()` counts the days between two answers by the dates of UTC, whatever the zone of the learner and of
# the machine. Midnight UTC is early evening in America: whoever answers twice within twenty minutes around it is taken for
# somebody who remembered for a day, and sees the card later than after the same two answers an hour before.
# Seen: `18:50 and 19:10 in New York: back in 9 days` and `19:50 and 20:10 in New York: back in 13 days`.
# Wants the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund ts-fsrs@6.0.1 > /dev/null 2>&1

cat > answers.mjs << 'END'
import { createEmptyCard, fsrs, Rating } from 'ts-fsrs';

const scheduler = fsrs();
for (const times of [['18:50', '19:10'], ['19:50', '20:10']]) {
  const [first, second] = times.map((time) => new Date(`2026-07-01T${time}-04:00`));
  const { card } = scheduler.next(createEmptyCard(first), first, Rating.Easy);
  const after = scheduler.next(card, second, Rating.Good).card;
  console.log(`${times.join(' and ')} in New York: back in ${after.scheduled_days} days`);
}
END
seen=$(TZ=America/New_York timeout 60 node answers.mjs)
echo "$seen"
[ "$seen" = "18:50 and 19:10 in New York: back in 9 days
19:50 and 20:10 in New York: back in 13 days" ]
