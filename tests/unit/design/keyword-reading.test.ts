import { describe, expect, it } from 'vitest';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { formatDesign } from '../../../src/design/text/show.ts';
import { simulateAndEvaluateDesign } from '../../../src/design/verdict/lab.ts';

const parse = (lines: string) =>
  parseDesign(`Shop\nusers: client\napi: service\nusers -> api -> it\n${lines}`);
const listMessages = (lines: string, kind: string) =>
  parse(lines)
    .remarks.filter((remark) => remark.kind === kind)
    .map(({ words }) => words);

describe('phrases that match no pattern', () => {
  it.each([
    ['it: lambda', 'concurrency capped at 300', 'concurrency 300'],
    ['it: service', 'per-pod thread limit of 48', 'concurrency 48'],
    ['it: service', 'each server has an MTBF of 9 days', 'MTBF 9 days'],
    ['it: service', 'instance count is 14', '14 instances'],
    ['it: database', 'max pool size per node 35', '35 connections'],
    ['it: websocket, 1M connections', '40k connections max each', '40,000 connections per instance'],
    ['it: load balancer', 'health check interval of 4 s', 'health checks 4 s'],
    ['it: kafka', '4 ms to publish', '4 ms'],
    ['it: cache, 1 replica', 'automatic failover in 8 s', 'failover in 8 s'],
    ['api -> db: async', 'request timeout is set 700 ms', 'timeout 700 ms'],
  ])('reads `%s, %s` by its keywords and says so', (start, phrase, reading) => {
    expect(listMessages(`${start}, ${phrase}`, 'unread')).toEqual([]);
    expect(listMessages(`${start}, ${phrase}`, 'assumed')).toContain(
      `\`${phrase}\` was interpreted as \`${reading}\`.`,
    );
  });

  it.each([
    'it: service, not 40 threads',
    'it: service, 40 threads unless busy',
    'it: service, thread limit 400 in total',
    'it: service, 30 s interval',
    'it: service, latency limit 200 ms',
    'it: service, restarts every 30 s',
    'it: service, one per partition',
    'it: kafka, partition count 12 per broker',
    'it: cache, top 100 keys get 60% of ops',
    'it: dns, 60 s',
    'it: service, 30 s to drain',
    'api -> db: fall back to the replica',
    'it: service, scales to 9\nno autoscaling',
    'it: search, 4 shards\nevery query hits all 9 shards',
  ])('does not guess at `%s`', (lines) => {
    expect(listMessages(lines, 'unread')).toHaveLength(1);
  });

  it.each([
    ['it: cache, 4 masters + 8 replicas', 'it: cache, 4 instances, 2 replicas'],
    ['it: cache, 3 primaries, 3 replicas', 'it: cache, 3 instances, 1 replica'],
    ['it: service in us-west-2', 'it: service, in region us-west-2'],
    ['it: API GW, 4 cores', 'it: API gateway, 4 vCPUs'],
    ['it: dns, 15 ms', 'it: DNS, lookup 15 ms'],
    ['it: kafka, key tenant_id, largest customer sends 30% of events', 'keys hot:0.3'],
    ['it: cassandra, CL ONE for both reads and writes', 'read consistency ONE, write consistency ONE'],
    ['it: search, 4 shards, 2 copies per shard, 8 threads per copy', '8 nodes, 4 shards, 1 replica, 8 vCPUs'],
    ['it: database, 2 shards, a standby per shard', '2 shards, standby'],
    ['it: service, 9 consumers, 1 consumer per partition\nautoscaling is off', '9 instances'],
    ['api -> db: breaker trips at 20% failures for 3 s', 'circuit breaker at 20%, breaker open for 3 s'],
    ['api -> db: falls back to an empty result', 'api -> db: optional'],
    ['egress costs $0.05 per GB\nage of the oldest job < 9 s', 'message age < 9 s'],
  ])('understands `%s`', (lines, expected) => {
    const { design } = parse(lines);
    expect(listMessages(lines, 'unread')).toEqual([]);
    expect(design && formatDesign(design)).toContain(expected);
  });
});

describe('verdicts', () => {
  const judge = (text: string) =>
    simulateAndEvaluateDesign({ text: `${text}\navailability 99%`, seed: 1, trouble: [], seconds: 4 }).report
      .targets[0];

  it('lets a quota decide a miss only if the design states it', () => {
    const text = 'u: client, 1500/s\nu -> p\np: third party';
    expect(judge(text)).toMatchObject({
      verdict: 'undetermined',
      reason: expect.stringContaining('add `limit 1,000/s`'),
    });
    expect(judge(`${text}, limit 1,000/s`)?.verdict).toBe('missed');
  });

  it('does not fail a request because an optional call failed', () => {
    const text = 'u: client\napi: service\ntips: service, 50% errors\nu -> api\napi -> tips';
    expect(judge(text)?.verdict).toBe('missed');
    expect(judge(`${text}: optional`)?.verdict).toBe('met');
  });
});

it('does not mistake an hourly price for a capacity', () => {
  const { design } = parseDesign('users: client; api: service, $0.10/hr per instance; users -> api');
  expect(design!.components[1]!.notes).toEqual(['$0.10/hr per instance']);
});

it('sends only writes along an arrow labeled `writes` once the client states its mix', () => {
  const findOperation = (mix: string) =>
    parseDesign(`users: client${mix}; db: database; users -> api; api -> db: writes`).design!.calls[1]!
      .operation;
  expect([findOperation(', 90% reads'), findOperation('')]).toEqual(['writes', undefined]);
});
