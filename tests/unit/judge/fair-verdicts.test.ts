/** A verdict blames a design only for what the judge knows, and tells a story that could happen. */

import { formatVerdict, summarizeVerdict } from '@quorum/judge/report';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';

const judge = async (problem: string, text: string) =>
  judgeSampled((await loadJudgedProblem(problem))!.specification, text);

const judgeChat = (store: string, extra = '') =>
  judge(
    'chat',
    `table messages in ${store}, key (conversation, at)
on sync:
  select message_id, text, at from messages where conversation = :conversation and at > :cursor order by at limit 100
  return :message_id, :text, :at
on send:
  insert into messages (:conversation, at = now, :message_id, :sender, :text) on conflict do update
  call alert
  ${extra}`,
  );

const ROWS = 'from messages where conversation = :conversation';

it.each([
  ['dynamodb', 'insert into messages (:conversation, at = 0) ttl 1 h on conflict do nothing', 'not-judged'],
  ['postgres', `transaction:\n    select 1 ${ROWS} for update\n    call alert`, 'not-judged'],
  ['cassandra', `delete ${ROWS}`, 'not-judged'],
  ['dynamodb', `delete ${ROWS}`, 'rejected'],
  ['cassandra', `delete ${ROWS}\n  select 1 ${ROWS} and at != 0`, 'rejected'],
])('tells its own limits from those of %s: %s', async (store, extra, verdict) => {
  expect(await judgeChat(store, extra)).toMatchObject({ errors: [], verdict, test: 'Paths' });
});

it('lists the accepted headers for an unknown event', async () => {
  const { errors } = await judgeChat('dynamodb', '\non Arrival in messages:\n  return');
  expect(errors[0]?.message).toContain('`on message in QUEUE:`, `on change in TABLE:`');
});

it('says why two times are equal, and lets no time pass between them', async () => {
  const text = formatVerdict(await judgeChat('dynamodb'));
  expect(text).toContain('the same clock tick, or run on servers whose clocks differ');
  expect(text).not.toContain('Later');
});

it('has a driver accept only after the offer', { tags: 'slow' }, async () => {
  const { counterexample } = await judge(
    'ride-hailing',
    `api: ECS
worker: Lambda
db: DynamoDB
redis: ElastiCache, 13 GB, 8 shards, 1 replica
locations: Kinesis, 300 shards, partition key driver
requests: SQS
table positions in redis, key (cell, driver), ttl 30 s
table locks in redis, key (driver)
table drivers in db, partition key driver, starts with (:driver, status = 'available')
table rides in db, partition key ride_id

on locate:
  PutRecord to locations
  return ok
on message in locations:
  insert into positions (:cell, :driver, :position) on conflict do update
on request:
  PutItem rides (:ride_id, status = 'requested')
  SendMessage to requests
  return ok
on message in requests:
  for each row in (select driver from positions where cell in (:cells) limit 10):
    GetItem status from drivers where driver = :driver
    if :status = 'available':
      insert into locks (:driver, :ride_id) ttl 10 s on conflict do nothing
      if found:
        call offer
        return
on accept:
  select 1 from locks where driver = :driver and ride_id = :ride_id else return expired
  UpdateItem rides SET driver = :driver, status = 'accepted' where ride_id = :ride_id
  UpdateItem drivers SET status = 'busy' where driver = :driver
  delete from locks where driver = :driver
  return ok
on trip:
  GetItem driver from rides where ride_id = :ride_id
  return :driver
`,
  );
  const steps = counterexample.flatMap(
    ({ text }) => /`(offer|accept)`.*ride_id = ride-B/.exec(text)?.[1] ?? [],
  );
  expect(steps).toEqual(['offer', 'accept']);
});

it('names the statement and its pitfall in the summary that an interview shows', async () => {
  const verdict = await judgeChat(
    'dynamodb',
    'insert into messages (:conversation, at = 0) ttl 1 h on conflict do nothing',
  );
  expect(summarizeVerdict(verdict).reason).toMatch(/`insert` on line 8.*a TTL is no timer/);
});

it('does not let an S3 event tell a new object from a replaced one', async () => {
  const verdict = await judgeChat(
    'dynamodb',
    `insert into files (:sender, :text) on conflict do update
table files in s3, key (sender)
on insert in files:
  return`,
  );
  expect(formatVerdict(verdict)).toMatch(/Rejected by the Paths.*Write `on change in files:`/s);
});
