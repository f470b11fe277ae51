import { describe, expect, it } from 'vitest';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { formatDesign } from '../../../src/design/text/show.ts';

const parseValid = (text: string) => parseDesign(text).design!;
const listDiagnostics = (text: string) =>
  parseDesign(text).remarks.map(({ line, words, instead }) => `${line}: ${words} → ${instead}`);

describe('lenient parsing', () => {
  it('accepts free-form input from someone who has never seen the notation', () => {
    const text = `Orders
- Users: 2 million requests per day
- shop (service): 3 servers, 20ms latency
- Orders DB: MySQL with 100 connections and 2 read replicas
- worker: lambda 512 MB
S3
Users -> shop -> Orders DB
shop -> web tier (x4), timeout 2 s, retry 3 times, exponential backoff 100ms, circuit breaker
shop -> jobs -> worker -> S3
must survive losing a zone; latency p99 < 200ms; budget: $5k per month`;
    expect(parseDesign(text).remarks.filter(({ kind }) => kind !== 'assumed')).toEqual([]);
    expect(formatDesign(parseValid(text)).split('\n')).toEqual([
      'Orders',
      'Users: client, 23.15/s',
      'shop: service, 3 instances, 20 ms',
      'Orders DB: database, 100 connections, 2 replicas, MySQL',
      'worker: lambda, 512 MB memory',
      'S3: S3',
      'Users -> shop -> Orders DB',
      'web tier: service, 4 instances',
      'shop -> web tier: timeout 2 s, 3 retries, backoff 100 ms, circuit breaker at 50%',
      'jobs: queue',
      'shop -> jobs -> worker -> S3',
      'survives losing a zone',
      'p99 < 200 ms',
      'at most $5,000 per month',
    ]);
  });

  it('treats a line without a colon as a component if it describes one, and otherwise as the title', () => {
    const parseFirstLine = (line: string) => {
      const { title, components } = parseValid(`${line}\na: client\na -> b`);
      return components.length > 2 ? components[0]!.name : title;
    };
    for (const line of ['Users 300 per sec', 'Users 300', '- Users = 300/s', 'Users, 300/s'])
      expect([line, parseFirstLine(line)]).toEqual([line, 'Users']);
    for (const title of [
      'Top 10 videos',
      'Serve 300 requests per second',
      'Payments 2027',
      'API for 10,000 users',
    ])
      expect(parseFirstLine(title)).toBe(title);
    expect(
      listDiagnostics('Shop\nusers 300 a second\nweb shop service 4 instances 8 ms\nusers > web shop'),
    ).toContain(
      '3: `web shop service 4 instances 8 ms` was interpreted as a component named web shop. → web shop: service, 4 instances, 8 ms',
    );
  });
});

describe('standard terms', () => {
  const BASE = 'Shop\nusers: client\napi: service\nusers -> api';

  it.each([
    ['Latency: under 200ms p99', 'p99 < 200 ms'],
    ['SLO: p95 200ms', 'p95 < 200 ms'],
    ['p99 latency < 200ms', 'p99 < 200 ms'],
    ['99.9th percentile < 1s', 'p99.9 < 1 s'],
    ['99% of requests under 100 ms', 'p99 < 100 ms'],
    ['api p99 < 50 ms', 'p99 for api < 50 ms'],
    ['average latency < 100ms', 'mean latency < 100 ms'],
    ['Availability: 99.99%', 'availability 99.99%'],
    ['four nines', 'availability 99.99%'],
    ['uptime > 99.9%', 'availability 99.9%'],
    ['error rate < 0.1%', 'availability 99.9%'],
    ['Throughput: 5k rps', 'throughput >= 5,000/s'],
    ['must tolerate an AZ failure', 'survives losing a zone'],
    ['messages delivered within 30 seconds', 'message age < 30 s'],
    ['cost < $10,000/mo', 'at most $10,000 per month'],
    ['api: x12, concurrency: 64, latency=15ms', 'api: service, 12 instances, concurrency 64, 15 ms'],
    ['api: max concurrency 8, ~5ms per request # a guess', 'api: service, concurrency 8, 5 ms'],
    ['traffic: 10k rps', 'users: client, 10,000/s'],
    ['api -> redis\ncache hit rate 80%', 'redis: cache, 80% hit rate'],
    [
      'hot: Redis cluster (3 nodes), 95% cache hit rate',
      'hot: cache, 3 instances, 95% hit rate, Redis cluster',
    ],
    ['Read path: api -> db (on cache miss)', 'api -> db: on a miss'],
    ['availability: service, 4 instances', 'availability: service, 4 instances'],
    ['rooms: databse', 'rooms: database'],
  ])('reads `%s` as `%s`', (line, standard) => {
    const { design, remarks } = parseDesign(`${BASE}\n${line}`);
    expect(formatDesign(design!).split('\n')).toContain(standard);
    expect(remarks.filter(({ kind }) => kind === 'unread')).toEqual([]);
  });

  it.each(['foobardb', 'foobardb, 3 instances', 'mosql'])(
    'refuses the unknown type in `store: %s`',
    (type) => {
      const { design, remarks } = parseDesign(`${BASE}\nstore: ${type}\napi -> store`);
      expect(design).toBeUndefined();
      expect(remarks[0]).toMatchObject({
        line: 5,
        words: expect.stringMatching(/^Unknown component type `\w+`.* service, .*database/),
        instead: expect.stringMatching(/^store: database/),
      });
    },
  );
});
