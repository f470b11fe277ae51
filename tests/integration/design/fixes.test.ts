import { expect, it } from 'vitest';
import { parseRunnableDesign } from '../../../src/design/verdict/evaluate.ts';
import { findDesignFixes } from '../../../src/design/verdict/fixes.ts';
import { proposeDesignChanges } from '../../../src/design/verdict/remedies/index.ts';
import { describeFix, formatFixLine } from '../../../src/design/verdict/report-text.ts';
import { runTrialForAllTargets } from '../../../src/design/verdict/survival.ts';

const OPTIONS = { seed: 1, seedCount: 1, seconds: 20 };
const runTrial = (text: string) => runTrialForAllTargets(parseRunnableDesign(text).design, OPTIONS);
const findFixes = (text: string) =>
  findDesignFixes(runTrial(text), OPTIONS).fixes.map(describeFix).map(formatFixLine).join('\n');
/** Lists what would be tried, so that a wrong remedy is caught even where it happens not to work. */
const listProposals = (text: string) =>
  proposeDesignChanges(runTrial(text))
    .flat()
    .map(({ description }) => description)
    .join('\n');

const withDatabase = (settings: string, rate = '200/s') =>
  `users: client, ${rate}; db: database, ${settings}; users -> api -> db; 99% availability; p99 < 1 s`;

it('relieves a database that is short of CPU without suggesting more connections', () => {
  const reads = withDatabase('20 connections, 2 vCPUs, 15 ms of CPU, 100% reads');
  expect(findFixes(reads)).toMatch(
    /^db: add a cache that serves 80% of reads \(\+\$\d+ per month\)\. Trade-off: reads can be stale.*\ndb: 0 → 2 replicas/,
  );
  const writes = listProposals(reads.replace('100% reads', '0% reads'));
  expect(writes).toMatch(/2 → 4 vCPUs.*1 → 2 shards/s);
  expect(`${listProposals(reads)}${writes}`).not.toContain('connections');
  expect(writes).not.toMatch(/cache|replica|queue/);
});

it('enlarges a small connection pool by the measured overload, but never a large one', () => {
  // Four connections at 50 ms serve 80/s, so 200/s need 10, and 13 leave a fifth of them spare.
  expect(findFixes(withDatabase('4 connections, 50 ms, 0% reads'))).toMatch(/^db: 4 → 1[34] connections/);
  expect(listProposals(withDatabase('50 connections, 600 ms, 0% reads'))).not.toContain('connections');
});

it('splits a hot row, which no capacity would relieve', () => {
  const design = withDatabase('exactly 20 ms, 0% reads, rows hot:1', '100/s');
  expect(findFixes(design)).toMatch(/^db: split the hot row into 3 rows/);
  expect(listProposals(design)).not.toMatch(/connections|shards|cache|replica/);
});

it('queues bursts of writes, but not reads and not a lasting overload', () => {
  const design = withDatabase('2 connections, 20 ms, 0% reads', 'burst:20:10:3');
  expect(listProposals(design)).toContain('db: put a queue in front');
  expect(listProposals(design.replace('0% reads', '100% reads'))).not.toContain('put a queue');
  expect(listProposals(design.replace('burst:20:10:3', '200/s'))).not.toContain('put a queue');
});

it('defers a slow side effect, but never answers a search with "accepted"', () => {
  const withCallee = (name: string) =>
    `users: client, 20/s; ${name}: third party, 600 ms; users -> api -> ${name}; p99 < 200 ms`;
  expect(findFixes(withCallee('email'))).toMatch(/^call email asynchronously through a queue/);
  for (const name of ['flight search', 'partner'])
    expect(listProposals(withCallee(name))).not.toContain('queue');
});

it.each([
  [
    'more consumers for a growing backlog',
    'users: client, 100/s; worker: service, 1 instance, concurrency 2, 60 ms; users -> queue -> worker; message age < 5 s',
    /^worker: 1 → 4 instances/,
  ],
  [
    'shedding the traffic that no SLO covers',
    'buyers: client, 30/s; bots: client, 200/s; api: service, 1 instance, concurrency 2, 20 ms; buyers & bots -> api; 99% availability for buyers',
    /api: shed load beyond a queue of \d+ and serve buyers first \(same cost\)/,
  ],
  [
    'a cache when the request classes say that the traffic reads',
    withDatabase('2 connections, 20 ms', '200/s, 95% reads'),
    /^db: add a cache that serves 80% of reads/,
  ],
  [
    'three zones for a component in one',
    'users: client, 20/s; api: service, 2 instances, in zone a; users -> lb -> api; survives losing a zone',
    /^api: run in three zones/,
  ],
])('suggests %s', (_name, design, expected) => {
  expect(findFixes(design)).toMatch(expected);
});

it('sends asynchronous writes through a queue when their database can go down', () => {
  const { design } = parseRunnableDesign(
    'users: client; orders: database, no standby; users -> api; api ~> orders; no data loss; 99.9% availability',
  );
  const options = {
    ...OPTIONS,
    // A failed message is retried after the visibility timeout of 30 seconds.
    seconds: 90,
    faults: [{ atMs: 5000, durationMs: 5000, effect: { kind: 'kill', component: 'orders' } }],
  } as const;
  const { fixes } = findDesignFixes(runTrialForAllTargets(design, options), options);
  expect(fixes.map(describeFix).map(formatFixLine)[0]).toMatch(
    /^send writes to orders through a durable queue/,
  );
});
