#!/usr/bin/env bash
# pg-boss 12.40.0, a queue with policy key_strict_fifo and a dead-letter queue: a job that fails for good is copied to the
# dead-letter queue, not moved. The original goes on blocking its key, even after the copy was redriven, until it is deleted.
# Seen: `after the failure: nothing`, `after the redrive: nothing`, `after deleting the original: second`.
# Wants the npm registry; Postgres is PGlite, in the process. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --no-audit --no-fund pg-boss@12.40.0 @electric-sql/pglite@0.6.3 > /dev/null 2>&1

cat > jobs.mjs << 'END'
import { PGlite } from '@electric-sql/pglite';
import { fromPglite, PgBoss } from 'pg-boss';

const boss = await new PgBoss({ db: fromPglite(new PGlite()), backend: 'pglite', schedule: false }).start();
await boss.createQueue('dead');
await boss.createQueue('line', { policy: 'key_strict_fifo', deadLetter: 'dead', retryLimit: 0 });
const first = await boss.send('line', { name: 'first' }, { singletonKey: 'k' });
await boss.fetch('line');
await boss.send('line', { name: 'second' }, { singletonKey: 'k' });
const seen = [];
const next = async (when) => {
  seen.push((await boss.fetch('line'))[0]?.data.name ?? 'nothing');
  console.log(`after ${when}: ${seen.at(-1)}`);
};
await boss.fail('line', first);
await next('the failure');
const redriven = await boss.redrive('dead');
await next('the redrive');
await boss.deleteJob('line', first);
await next('deleting the original');
process.exit(redriven === 1 && seen.join() === 'nothing,nothing,second' ? 0 : 1);
END
timeout 240 node jobs.mjs
