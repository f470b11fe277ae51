import { describe, expect, it } from 'vitest';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { formatDesign } from '../../../src/design/text/show.ts';
import { simulateAndEvaluateDesign } from '../../../src/design/verdict/lab.ts';

const BASE = 'Shop\nusers: client\napi: service\nusers -> api -> it';
const listErrors = (text: string) => parseDesign(text).remarks.filter(({ kind }) => kind === 'unread');

describe('the wording of interview candidates', () => {
  it.each([
    ['it: svc x10, 200 threads each, 5ms per txn', 'it: service, 10 instances, concurrency 200, 5 ms'],
    [
      'it: service, 8 x 4 cores, 1ms cpu/req',
      'it: service, 8 instances, concurrency 200, 1 ms, 4 vCPUs, 1 ms of CPU',
    ],
    [
      'it: service, 4 boxes over 2 AZs, 2k rps in total',
      'it: service, 4 instances, concurrency 200, 500/s per instance, across 2 zones',
    ],
    ['it: service, min 4 max 40 instances', 'it: service, 4 instances, scales to 40'],
    ['it: service, p50 10ms / p99 102.4ms', 'it: service, lognormal:2.3026:1'],
    ['it: db, max_connections=200, 1 primary + 5 readers', 'it: database, 200 connections, 5 replicas'],
    ['it: db, reads 6 ms, 10ms writes', 'it: database, 6 ms, writes take 10 ms'],
    ['it: lb, health checks every 2 s, unhealthy after 3 failures', 'it: load balancer, health checks 6 s'],
    ['it: service, timeout 1s', 'api -> it: timeout 1 s'],
    ['it: cache\napi -> db: on miss (5%)', 'it: cache, 95% hit rate'],
    ['api -> db: retry twice on another instance, no backoff', 'api -> db: 2 retries, backoff 0 ms'],
    ['api -> db: 1 write per 1000 events', 'api -> db: 0.1%'],
    ['users: 5M DAU, 20 req/user/day', 'users: client, 1,157/s'],
    ['users: 1M drivers, 1 update every 4 s', 'users: client, 250,000/s'],
    ['each job done within 5 min', 'message age < 5 min'],
    ['it: service, 20 ms, 1% of calls take 2 s', 'it: service, mix:0.99*exp:20+0.01*fixed:2000'],
    ['max lag 5s', 'message age < 5 s'],
    ['users: 99% success', 'availability 99% for users'],
    ['it -> push_q\npush_q: queue\npush_q delay < 5 s', 'message age in push_q < 5 s'],
  ])('reads `%s` as `%s`', (lines, standard) => {
    const text = `${BASE}\n${lines}`;
    expect(listErrors(text)).toEqual([]);
    expect(formatDesign(parseDesign(text).design!)).toContain(standard);
  });

  it.each([
    'it: kafka, 12 partitions per broker',
    'it: service, 200 threads in total',
    'it: service, 10 instances, handles 1000 rps',
    'it: service, min 4',
    'users: 50k users',
    'api fails sometimes',
    'each job gets going within 5 min',
  ])('does not guess what `%s` means', (line) => {
    expect(listErrors(`${BASE}\n${line}`)).toHaveLength(1);
  });

  it.each([
    [
      'one api node dies at t=30s',
      30_000,
      Number.POSITIVE_INFINITY,
      { do: 'kill', component: 'api', instances: 1 },
    ],
    ['zone c fails at 60 s for 5 minutes', 60_000, 300_000, { do: 'lose-zone', zone: 'c' }],
    ['api is 10x slower from 10 s to 40 s', 10_000, 30_000, { do: 'slow', component: 'api', factor: 10 }],
  ])('reads the fault `%s`', (line, at, lasts, what) => {
    expect(parseDesign(`${BASE}\n${line}`).design!.faults).toEqual([{ at, lasts, what }]);
  });
});

describe('verdicts on such designs', () => {
  const run = (lines: string, seconds = 6) =>
    simulateAndEvaluateDesign({ text: `Test\n${lines}`, seed: 1, trouble: [], seconds }).report;

  it.each([
    ['on demand', 'met'],
    ['on demand, new table', 'missed'],
    ['on demand, top key gets 50% of writes', 'missed'],
    ['500,000 WCU', 'met'],
  ])('judges a DynamoDB table (%s) at 400,000 writes per second as %s', (settings, verdict) => {
    const { targets } = run(`u: client, 400k/s\nt: DynamoDB, ${settings}\nu -> t: put\navailability 99%`, 2);
    expect(targets[0]!.verdict).toBe(verdict);
  });

  it('does not count a target as met while a backlog grows', () => {
    const { targets } = run('u: client, 600/s\nr: redis, 500/s per node\nu -> r\navailability 99%');
    expect(targets[0]).toMatchObject({
      verdict: 'undetermined',
      reason: expect.stringContaining('still growing'),
    });
  });

  it('says that a limit was an assumed default', () => {
    const { headline } = run('u: client, 2000/s\np: third party\nu -> p\navailability 99%', 3);
    expect(headline).toContain('“limit 1,000/s” is an assumed default');
  });

  it('blames a timeout that is shorter than the median', () => {
    const { headline } = run(
      'u: client\ns: service\np: third party, median 400 ms\nu -> s\ns -> p: timeout 200 ms',
    );
    expect(headline).toContain('200 ms timeout is below');
  });

  it('doubts a backoff without retries', () => {
    const { targets } = run('u: client\ns: service\nu -> s: backoff 1 s\navailability 99%');
    expect(targets[0]!.reason).toContain('no effect without retries');
  });

  it('counts the requests of all seeds toward a percentile', () => {
    expect(run('u: client, 25/s\ns: service\nu -> s\np99 < 1 s').targets[0]!.verdict).toBe('met');
  });
});
