import { readFileSync } from 'node:fs';
import { listEntries, replaceEntry } from '@quorum/judge/forms';
import {
  buildArchitectureGraph,
  createBrief,
  formatFlowDesign,
  parseFlowDesign,
  readFlowDesign,
} from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { createReadback, formatReadback } from '@quorum/judge/readback';
import { expect, it } from 'vitest';
import tutorial from '../../../content/tutorials/tutorial-4-background-work/judge.ts';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled, searchRaces } from '../../support/judge/judge.ts';

const brief = createBrief(tutorial);
const TABLE = 'table t in dynamodb, key (user)\n';
const FLOWS = '\non sign_up:\n  send to q\non message in q:\n  call welcome idempotency key :user\n';
const listMessages = (text: string) => readFlowDesign(brief, text).errors.map(({ message }) => message);

function format(text: string): string {
  const { design, errors, refusals, usesSql } = parseFlowDesign(text);
  expect([errors, refusals, usesSql]).toEqual([[], [], false]);
  return formatFlowDesign(design).trim();
}

it.each([
  ['api: AWS Lambda, 512 MB, timeout 10s', 'api: Lambda, timeout 10 s, 512 MB'],
  ['db: Aurora Serverless v2, 8-64 ACUs, 1 reader', 'db: Aurora, 16 vCPUs, 1 replica, standby'],
  ['m: ElastiCache for Redis, cache.r6g.large, Multi-AZ', 'm: ElastiCache, 1 replica, 13 GB'],
  ['s: AWS::Kinesis::Stream, ShardCount 8, PartitionKey ad', 's: Kinesis, 8 partitions, key (ad)'],
  ['q: sqs fifo\non a:\n  send to q, group :user', 'q: SQS, key (user)'],
  ['s: Kinesis, random partition key, 8 shards\nq: SQS', 's: Kinesis, 8 partitions\n'],
  ['s: Kinesis, 8 shards, partition key random\nq: SQS', 's: Kinesis, 8 partitions\n'],
  ['s: Kinesis, partition key random_id', 'key (random_id)'],
  ['q: SQS, DLQ with redrive', 'q: SQS, DLQ'],
  ['q: SQS, deadLetterQueue: dead, maxReceiveCount: 5', 'q: SQS, DLQ'],
  ['q: SQS FIFO\non a:\n  send to q, group :a, deduplication id :b', 'key (a), deduplication id (b)'],
  ['q: SQS, redrive to dead after 5 receives', 'q: SQS, DLQ'],
  ['on ObjectCreated in t:', 'on change in t:'],
  ['on s3:ObjectCreated:* in t:', 'on change in t:'],
  ['on INSERT in t:', 'on insert in t:'],
  ['q: SQS, subscribed to n\nr: SQS, subscribed to n', 'on message in n:\n  send to q\n  send to r'],
  [
    'table t in d, PK = a, SK = b, GSI due (pk (c, d), sk e), LSI (f)',
    'key (a, b), index ((c, d), e), index (a, f)',
  ],
  ['table t in d, key (pk, sk)', 'key (pk, sk)'],
  ['on record from s, batch window 5 s, max concurrency 9:', 'on message in s, batch 5 s, 9 at a time:'],
])('reads and formats %j', (text, expected) => {
  expect(format(text)).toContain(expected);
  expect(format(format(text))).toBe(format(text));
});

it.each([
  ['PutItem t (:user) if attribute_not_exists(user)', 'insert into t (:user) on conflict do nothing'],
  ['PutItem t (:user)\n  update t set n = 1', 'insert into t (:user, n = null) on conflict do update'],
  ['UpdateItem t set n = 1 where user = :user', 'insert into t (:user, n = 1) on conflict do update'],
  ['PutItem t (:user, v = 2) condition v = 1', 'update t set v = 2 where user = :user and v = 1'],
  [
    'UpdateItem t ADD n 1 where user = :user',
    'insert into t (:user, n = 1) on conflict do update set n = n + 1',
  ],
  [
    'UpdateItem t set a = 2 ADD n -1 where user = :user condition n > 0',
    'update t set a = 2, n = n - 1 where user = :user and n > 0',
  ],
  [
    'UpdateItem t set n = 1 where user = :user if attribute_not_exists(n) or n < 1',
    'do update set n = 1 where n is null or n < 1',
  ],
  ['Query n from t where user = :user, ConsistentRead=true limit 5', 'limit 5 consistent'],
  ["select n from t where n = 1 and condition > 'a consistent read'", "and condition > 'a consistent read'"],
  [
    'Query n from t where user = :user filter n = 1 or n = 2 consistent',
    ':user and (n = 1 or n = 2) consistent',
  ],
  [
    'Query n from t where user = :user order by n desc, FilterExpression: n > 1',
    ':user and n > 1 order by n desc',
  ],
  ['Query n, filter from t where user = :user and filter is null limit 1', 'and filter is null limit 1'],
  ['Scan n from t filter n = 1', 'from t where n = 1'],
  ['UpdateItem t REMOVE due where user = :user if n > 0', 'set due = null where user = :user and n > 0'],
  ["update t set a = 'we add it' where user = :user", "update t set a = 'we add it' where"],
  ['call welcome idempotency key :client_token', 'key :client_token'],
])('takes %j for what DynamoDB does', (statement, expected) => {
  expect(format(`${TABLE}on sign_up:\n  ${statement}`)).toContain(expected);
});

it.each([
  ['q: SQS, DLQ, maxReceiveCount 1', 'at least 3'],
  ['q: SQS, DLQ without redrive', 'never handled'],
  ['q: SQS, visibility timeout 12 h', 'Shorten'],
  ['q: SQS, deduplication id user', 'Only a FIFO'],
  ['q: SQS FIFO, group user, DLQ with redrive', 'on a standard queue'],
  ['q: SQS FIFO, group user, deduplication id country', 'idempotent'],
  ['q: SQS FIFO', 'message group id'],
  ['q: SQS, visibility timeout 2 s', 'longer timeout'],
  ['worker: Lambda, timeout 3 s', 'longer timeout'],
  ['worker: Lambda\ntable t in local, key (a)\nevery 1 s:\n  delete from t where a = 1', 'Fargate'],
  ['worker: Lambda\nevery 1 s:\n  return\n  return', 'freezes'],
  ['d: DAX\ntable t in d, key (a)', 'holds no tables'],
  ["q: SQS, filter policy kind in ('a', 'b')", '`on message in TOPIC:`'],
  ['ingest: AWS IoT Core', 'write the closest type'],
  ['d: DAX, 10 nodes', '2 shards'],
  ['d: DynamoDB, 5 WCU', 'on-demand'],
  ['g: API Gateway, caching', 'CloudFront'],
  ['table t in dynamodb, pk a, GSI (b) KEYS_ONLY', 'projection ALL'],
])('refuses %j once, with what to write', (text, advice) => {
  expect(listMessages(text + FLOWS)).toEqual([expect.stringContaining(advice)]);
});

it.each(['DLQ', 'visibility timeout 5 min'])(
  'refuses %s only if the consumer asks for retries',
  (setting) => {
    const text = `q: SQS, ${setting}${FLOWS}`;
    expect(listMessages(text)).toEqual([]);
    expect(listMessages(`${text}  return retry`)).toEqual([expect.stringContaining('`return retry`')]);
  },
);

it.each(['filter n = 1 limit 1 consistent', 'limit 1, FilterExpression n = 1'])(
  'refuses a query with %s',
  (end) => {
    const text = `${TABLE}${FLOWS}  PutItem t (:user, n = 1)\n  Query n from t where user = :user ${end}`;
    expect(listMessages(text)).toEqual([expect.stringContaining('the limit before the filter')]);
  },
);

const writeReads = (steps: string, index = '') =>
  `table t in dynamodb, key (user, at)${index}${FLOWS}  PutItem t (:user, at = 1, n = 1)\n  ${steps}`;

it.each([
  ['n = 1 limit 1', '', 1],
  ['at != 1 limit 5', '', 1],
  ['n = 1 and at > 0 limit 1', ', LSI (n)', 1],
  ['(:user is null or n < 9) limit 1', '', 1],
  ['(:user is null or at < 9) limit 1', '', 0],
  ['n = 1', '', 0],
  ['at > 0 and at < 9 limit 1', '', 0],
  ['at = 1 and n = 1 limit 1', '', 0],
  ['n = 1 limit 1', ', LSI (n)', 0],
  ['n = 1 limit 1', ', index (user, at) where n = 1', 0],
])(
  'refuses a `Query`, and warns of a `select`, only if %j filters after its limit%s',
  (end, index, count) => {
    const write = (verb: string) => writeReads(`${verb} n from t where user = :user and ${end}`, index);
    expect(listMessages(write('Query'))).toEqual(Array(count).fill(expect.stringContaining('is a filter')));
    expect(judgeSampled({ ...tutorial, scenarios: [], traffic: [] }, write('select'))).toMatchObject({
      verdict: 'accepted',
      warnings: Array(count).fill({ kind: 'filtered-limit', trace: [{ line: 7 }] }),
    });
  },
);

it.each([
  ['GetItem user', '', 1],
  ['Query user', '\n  if found: return', 1],
  ['GetItem user', '\n  if not found: PutItem t (:user, at = 2); return', 1],
  ['GetItem user', '\n  if not found: return', 0],
  ['GetItem user', '\n  if :user is null: return', 0],
  ['GetItem user', '\n  if :user is not null: return', 1],
  ['GetItem user', ' else return', 0],
  ['GetItem user as stored_user', '', 0],
  ['GetItem *', '', 0],
  ['select user', '', 0],
])('refuses %j with %j only if a miss loses a field that is still needed', (start, end, count) => {
  const text = writeReads(`${start} from t where user = :user and at = 2${end}\n  call welcome`);
  expect(listMessages(text)).toEqual(Array(count).fill(expect.stringContaining('`user as stored_user`')));
});

it.each(['BatchWriteItem t (:user, at = 2)', 'BatchWriteItem:\n    PutItem t (:user, at = 2)'])(
  'says what to write for %j',
  (steps) => {
    expect(listMessages(writeReads(steps))).toEqual([expect.stringContaining('`DeleteItem` for each item')]);
  },
);

it.each([
  ['100 ms', 'fails'],
  ['10 s', 'passes'],
])('mixes a cached item with a new one in a batch through DAX: after %s %s', (delay, outcome) => {
  const scenarios = tutorial.scenarios.slice(0, 1).map((one) => ({
    ...one,
    rules: one.rules.map((rule) => ({ ...rule, holds: 'normally' as const })),
  }));
  const text = `m: DAX\ntable t in dynamodb, key (user, n)\ncache c of t in m, ttl 1 h
on sign_up:
  GetItem n from c where user = :user and n = 1
  PutItem t (:user, n = 1)
  PutItem t (:user, n = 2)
  send to q after ${delay}
on message in q:
  BatchGetItem sum(n) as total from c where user = :user and n in (1, 2)
  if :total = 2: return
  call welcome idempotency key :user`;
  expect(searchRaces({ ...tutorial, scenarios }, text)?.outcome).toBe(outcome);
});

it('lets an eventually consistent read honor an opt-out within its minute', async () => {
  const notifications = (await loadJudgedProblem('notifications'))!.specification;
  const text = readFileSync('content/problems/notifications/accepted/1-separate-queues.design', 'utf8');
  const scenarios = notifications.scenarios.filter(({ title }) => /opt(?:s|ed)?[ _]out/.test(title));
  expect(scenarios).not.toEqual([]);
  expect(
    searchRaces({ ...notifications, scenarios }, text.replace(':customer consistent', ':customer'))?.outcome,
  ).toBe('passes');
});

it('refuses a subscription to a queue', () => {
  expect(listMessages(`n: SQS\nq: SQS, subscribed to n${FLOWS}`).join()).toContain('`n: SNS`');
});

it.each([
  ['call welcome idempotency key :user', 0],
  ['insert into t (:user) else return\n  call welcome', 0],
  ['call welcome', 1],
  ['UpdateItem t ADD n 1 where user = :user', 1],
  ['insert into t (:user) else return\n  delete from t where user = :user', 1],
  ['insert into t (:user) ttl 1 min else return\n  call welcome', 1],
  ['update t set n = 2 where user = :user and n = 1 else return\n  call welcome', 0],
  ['update t set n = 2, m = 0 where user = :user and n = 1 and m > 1 else return\n  call welcome', 1],
  [
    "transaction:\n    insert into t (:user) else return\n    update t set n = 2 where user = 'all' else return retry",
    0,
  ],
  [
    "transaction:\n    insert into t (:user) else return\n    update t set n = 2 where user = 'all' and n = 1 else return",
    1,
  ],
])('accepts a deduplication ID only if %j ignores repeats', (steps, count) => {
  const text = `${TABLE}q: SQS FIFO, group user, deduplication id user${FLOWS.replace(/call.*/, steps)}`;
  expect(listMessages(text)).toEqual(Array(count).fill(expect.stringContaining('SQS drops')));
});

it.each([
  ['INSERT', 'passes'],
  ['change', 'fails'],
])('delivers updates only to a flow on changes: on %s %s', (event, outcome) => {
  const text = `${TABLE}on sign_up:
  insert into t (:user, n = 1) on conflict do nothing
  update t set n = 2 where user = :user and n = 1
on ${event} in t:
  call welcome idempotency key (:user, :n)`;
  expect(searchRaces(tutorial, text)?.outcome).toBe(outcome);
});

it('reports mistakes of every kind together', () => {
  const text = 'q: SQS, turbo, magic\non sign_up:\n  call greet\non message in q, quickly:\n  frobnicate';
  expect(readFlowDesign(brief, text).errors.map(({ line }) => line)).toEqual([1, 1, 3, 4, 5]);
});

it('says what each word was taken for, and what was not judged', () => {
  const text = `lb: ALB, Cognito authorizer\nworker: Lambda, arm64, KMS encryption, encrypted with KMS${FLOWS}`;
  expect(formatReadback(createReadback(brief, readFlowDesign(brief, text).design))).toContain(
    '`worker: Lambda` is taken for a service, and priced as EC2',
  );
  expect(judgeSampled(tutorial, text)).toMatchObject({
    verdict: 'accepted',
    notJudged: [
      'storing the account',
      '`lb: ALB, Cognito authorizer` (not priced)',
      '`arm64`',
      '`KMS encryption`',
      '`encrypted with KMS`',
    ],
  });
});

it.each([
  ['ElastiCache', 'passes'],
  ['DAX', 'fails'],
])('remembers an empty query result only in DAX: %s %s', (product, outcome) => {
  const specification: Specification = { ...tutorial, scenarios: tutorial.scenarios.slice(0, 1) };
  const text = `m: ${product}\ntable t in dynamodb, key (user, n)\ncache c of t in m, ttl 1 h${product === 'DAX' ? '' : ', consistent'}
on sign_up:
  select 1 from c where user = :user
  PutItem t (:user, n = 1)
  send to q after 10 min
on message in q:
  select 1 from c where user = :user else return
  call welcome idempotency key :user`;
  expect(searchRaces(specification, text)?.outcome).toBe(outcome);
  if (product === 'DAX')
    expect(JSON.stringify(judgeSampled(specification, text).counterexample)).toMatch(/hit|from the cache/);
});

it.each([
  ['user', '10 s', 'passes'],
  ['user', '100 ms', 'fails'],
  ['user, n', '10 s', 'fails'],
])('writes through DAX to items only: key (%s) after %s %s', (key, delay, outcome) => {
  const scenarios = tutorial.scenarios.slice(0, 1).map((one) => ({
    ...one,
    rules: one.rules.map((rule) => ({ ...rule, holds: 'normally' as const })),
  }));
  const text = `m: DAX\ntable t in dynamodb, key (${key})\ncache c of t in m, ttl 1 h
on sign_up:
  select 1 from c where user = :user
  PutItem t (:user, n = 1)
  select 1 from c where user = :user
  send to q after ${delay}
on message in q:
  select 1 from c where user = :user else return
  call welcome idempotency key :user`;
  expect(searchRaces({ ...tutorial, scenarios }, text)?.outcome).toBe(outcome);
});

it.each([
  'PutItem t (:user) if attribute_not_exists(user)',
  'UpdateItem t ADD n 1 where user = :user',
  'GetItem t where user = :user',
  'Query n from t where user = :user, ScanIndexForward = false',
  'SendMessage to q',
])('keeps the text of %j for a verdict to quote', (text) => {
  const { design } = parseFlowDesign(
    `${TABLE}on stream t, batch size 5:\n  TransactWriteItems:\n    ${text}\n  PutItem t (:user) on ConditionalCheckFailed ${text}; return`,
  );
  expect(design.flows[0]).toMatchObject({
    text: 'on stream t',
    statements: [
      { text: 'TransactWriteItems', statements: [{ text }] },
      { text: 'PutItem t (:user)', exit: [{ text }, { text: 'return' }] },
    ],
  });
});

it('uses the learner’s words in the bill and the diagram', () => {
  const text = `worker: Lambda\nm: DAX\n${TABLE}cache c of t in m, ttl 1 h${FLOWS}  PutItem t (:user)`;
  const verdict = JSON.stringify(judgeSampled(tutorial, text));
  expect(verdict).toContain('Lambda, priced as EC2, ');
  expect(verdict).toContain('DAX, priced as ElastiCache, 1 GB');
  const { components, calls } = buildArchitectureGraph(brief, readFlowDesign(brief, text).design);
  expect(components).toContainEqual({ name: 'm', kind: 'redis', definition: 'DAX: c' });
  expect(calls).toContainEqual({ from: 'worker', to: 'dynamodb', label: 'PutItem' });
});

it('keeps the spellings when a menu renames a table', () => {
  const text = `${TABLE}on sign_up:\n  TransactWriteItems:\n    PutItem t (:user)\n    DeleteItem t where user = 1`;
  expect(replaceEntry(text, listEntries(text)[0]!, 'table u in dynamodb, key (user)')).toBe(
    text.replaceAll(' t ', ' u '),
  );
});

it('reads the examples in the guide and the reference', () => {
  const guide = readFileSync('docs/guide/judge.md', 'utf8').split('## Write it with AWS words')[1]!;
  expect(format(guide.split('```')[1]!)).toContain('key (album, photo)');
  const reference = readFileSync('docs/reference/aws-words.md', 'utf8');
  expect(format(reference.split('```')[1]!)).toContain('index (owner, added)');
});

it('names a write as the learner did when it asks how a transaction ends', () => {
  const text = `${TABLE}on sign_up:
  transaction:
    PutItem t (user = 1)
    if :user = 1:
      UpdateItem t ADD n 1 where user = :user
      return ok`;
  expect(JSON.stringify(readFlowDesign(brief, text).errors)).toContain('run the `UpdateItem` by itself');
});
