/** Tests the boundary of the notation: what it accepts, and the errors for everything else. */
import { describe, expect, it } from 'vitest';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';
import { EXAMPLE_STATED_FAULTS } from '../../../src/load-simulator/text/stated-faults.ts';
import { listTargetWordings, parseDesignTarget } from '../../../src/load-simulator/text/targets.ts';
import { formatDesign } from '../../support/design-text.ts';

const BASE = 'Shop\nusers: client\napi: service\nusers -> api';
/** Adds a fifth line, and then defines `it` unless that line does. */
const addLine = (line: string) => `${BASE}\n${line}${line.startsWith('it:') ? '' : '\nit: service'}`;
const listErrors = (text: string) =>
  parseDesign(text).diagnostics.filter(({ kind }) => kind === 'unrecognized');

describe('the notation', () => {
  it.each([
    ['Latency: under 200ms p99', 'p99 < 200 ms'],
    ['SLO: p95 < 200ms', 'p95 < 200 ms'],
    ['p99 latency < 200ms', 'p99 < 200 ms'],
    ['Availability: 99.99%', 'availability 99.99%'],
    ['four nines', 'availability 99.99%'],
    ['error rate < 0.1%', 'availability 99.9%'],
    ['it: service, instances=4, concurrency = 64', 'it: service, 4 instances, concurrency 64'],
    ['it: service, 4 instances, 2k rps in total', 'it: service, 4 instances, 500/s per instance'],
    ['it: service, median 10 ms, p99 102.4 ms', 'it: service, lognormal:2.3026:1'],
    ['Read path: api -> it (on cache miss)', 'api -> it: on a miss'],
    ['availability: service, 4 instances', 'availability: service, 4 instances'],
    ['it: redis, hot key 20%', 'it: cache, keys hot:0.2, redis'],
  ])('reads `%s` as `%s`', (line, formatted) => {
    const text = addLine(line);
    expect(listErrors(text)).toEqual([]);
    expect(formatDesign(parseDesign(text).design!)).toContain(formatted);
  });

  it.each([
    [
      'one api node dies at 30s',
      30_000,
      Number.POSITIVE_INFINITY,
      { kind: 'kill', component: 'api', instances: 1 },
    ],
    ['zone c fails at 60 s for 5 minutes', 60_000, 300_000, { kind: 'lose-zone', zone: 'c' }],
    ['api gets 10x slower at 10 s for 30 s', 10_000, 30_000, { kind: 'slow', component: 'api', factor: 10 }],
  ])('reads the fault `%s`', (line, atMs, durationMs, effect) => {
    expect(parseDesign(addLine(line)).design!.faults).toEqual([{ atMs, durationMs, effect }]);
  });
});

describe('the reference lists only what the parser accepts', () => {
  it('for SLOs', () => {
    for (const wording of listTargetWordings().flat())
      expect(parseDesignTarget(wording.replace(':', '')), wording).toHaveProperty('target');
  });

  it('for faults', () => {
    const shop =
      'users: client; shop: service, in Region eu-west-1; seats: cache; orders: database, in zone c';
    const text = `Shop\n${shop}\nusers -> shop -> seats -> orders\n${EXAMPLE_STATED_FAULTS.join('\n')}`;
    expect(listErrors(text)).toEqual([]);
    expect(parseDesign(text).design!.faults).toHaveLength(EXAMPLE_STATED_FAULTS.length);
  });
});

describe('text that is not in the notation', () => {
  it.each([
    'it service 4 instances 20 ms',
    'it: service, 4 instances 20 ms',
    'it: service, max ~200 conns/node',
    'it: service, min 4 max 40 instances',
    'it: service, 10 instances, handles 1000 rps',
    'it: service, p99 300 ms',
    'it: service, no autoscaling',
    'it: lambda, account concurrency limit 1000',
    'it: database, 1 primary + 5 read replicas',
    'it: cache, 3 primaries, 3 replicas',
    'it: LB round robin',
    'it: kafka, 12 partitions per broker',
    'api -> it: retry twice on another instance',
    'api -> it: twice',
    'api -> it: fire and forget',
    'it: service, timeout 1s',
    'no data loss',
    'api -> it: falls back to an empty result',
    'api -> it: on miss (5%)',
    'traffic: 10k rps',
    'cache hit rate 80%',
    'api fails sometimes',
    'api goes down at t=30s',
    'it: service, 8 threads',
    'it: service, exactly 5 ms of CPU',
    'it: kafka, acks=-1',
    'fans: client, 1M users per day',
    'fans: client, 500 read requests/s',
  ])('reports `%s` with a corrected line that has no error', (line) => {
    const errors = listErrors(addLine(line));
    expect(errors).toMatchObject([{ line: 5, suggestion: expect.any(String) }]);
    expect(listErrors(addLine(errors[0]!.suggestion!))).toEqual([]);
  });

  it.each([
    ['it: service, concurrency: 8', 'it: service, concurrency 8'],
    ['api -> it: optional.', 'api -> it: optional'],
    ['api -> it: with a circuit breaker', 'api -> it: circuit breaker'],
    ['rooms: databse', 'rooms: database'],
    ['99 % answered', 'availability 99%'],
  ])('suggests that `%s` should be `%s`', (line, suggestion) => {
    expect(listErrors(addLine(line))).toMatchObject([{ suggestion }]);
  });

  it('reports a component whose line has no colon, even in place of the title', () => {
    const rest = '\napi: service\nusers -> api';
    expect(listErrors(`users 300/s${rest}`)).toMatchObject([
      { message: expect.stringContaining('`users` is not defined') },
    ]);
    for (const title of ['Top 10 videos', 'API for 10,000 users'])
      expect(parseDesign(`${title}\nusers: client${rest}`).design?.title).toBe(title);
  });

  it.each(['foobardb', 'foobardb, 3 instances', 'mosql'])(
    'refuses the unknown type in `store: %s`',
    (type) => {
      const { design, diagnostics } = parseDesign(`${BASE}\nstore: ${type}\napi -> store`);
      expect(design).toBeUndefined();
      expect(diagnostics[0]).toMatchObject({
        line: 5,
        message: expect.stringMatching(/^Unknown component type `\w+`.* service, .*database/),
        suggestion: expect.stringMatching(/^store: /),
      });
    },
  );
});

it('does not mistake an hourly price for a capacity', () => {
  const { design } = parseDesign('users: client; api: service, $0.10/hr per instance; users -> api');
  expect(design!.components[1]!.notes).toEqual(['$0.10/hr per instance']);
});
