/** The arithmetic of batches, sorted sets and stored lists, checked against figures that were worked out by hand. */
import { describe, expect, it } from 'vitest';
import { judgeDesign } from '../src/judge.ts';
import type { Specification } from '../src/problem/specification.ts';

const sensors: Specification = {
  simplifications: [],
  fields: {
    site: { distinct: 100 },
    sensor: { distinct: 1000 },
    id: { distinct: 5e8 },
    level: { distinct: 100, value: 1 },
  },
  operations: {
    write: { description: 'Stores a reading.', fields: ['site', 'sensor', 'id', 'level'] },
  },
  scenarios: [],
  traffic: [{ name: 'readings', perSecond: 10_000, clients: [['A', 'write']] }],
  peakToAverage: 1,
  faults: [],
  monthlyBudget: 1e6,
  notJudged: [],
  hints: [],
  // This leaves out the simulations, which these figures don't depend on.
  sizingOnly: { reason: 'It is a test.', lesson: 'estimation' },
};

const measureStore = (specification: Specification, ...lines: string[]) =>
  judgeDesign(specification, lines.join('\n')).components.find(({ name }) => name === 'store')!;

describe('a batch', () => {
  const storeReadings = (store: string, ending: string) =>
    measureStore(
      sensors,
      `store: ${store}`,
      'table readings in store, key (site, id)',
      'on write, batch 1 s:',
      `  insert into readings (:site, :id) ${ending}`,
    );

  it('makes one Cassandra write per partition', () => {
    // Each of 100 sites takes 0.2 ms + 99 × 0.01 ms per second on three replicas, which have 24 cores.
    // The TTL keeps the partitions small, so that the CPU is the scarcest resource.
    expect(storeReadings('cassandra', 'ttl 1 h on conflict do update').utilization).toBeCloseTo(
      0.357 / 24,
      5,
    );
  });

  it('makes one S3 object per prefix, unless each insert needs its own answer', () => {
    // A PUT per second costs $13.14 per month.
    expect(storeReadings('s3', 'on conflict do update').monthlyCost / 13.14).toBeCloseTo(100, 0);
    expect(storeReadings('s3', 'else return').monthlyCost / 13.14).toBeCloseTo(10_000, 0);
  });

  it("takes the hottest row's combined writes off its partition", () => {
    const traffic = [{ ...sensors.traffic[0]!, hottest: { sensor: 0.5, site: 0.52 } }];
    const { utilization } = measureStore(
      { ...sensors, traffic },
      'store: dynamodb',
      'table totals in store, key (site, sensor)',
      'on write, batch 1 s:',
      '  insert into totals (:site, :sensor, n = 1) on conflict do update set n = n + 1',
    );
    // The site gets one write for its hottest sensor and 200 for the others, of the 1,000 that it can take.
    expect(utilization).toBeCloseTo(0.201, 3);
  });
});

describe('the hottest key', () => {
  const hotSensor = { ...sensors, traffic: [{ ...sensors.traffic[0]!, hottest: { sensor: 0.5 } }] };
  /** Returns the writes per second on the hottest partition key, of which DynamoDB takes 1,000 and S3 3,500. */
  const countHottestWrites = (store: 'dynamodb' | 's3', ...lines: string[]) => {
    const { utilization } = measureStore(hotSensor, `store: ${store}`, ...lines);
    return Math.round((utilization ?? 0) * (store === 's3' ? 3500 : 1000));
  };

  it.each([
    ['id', '1 s', 64],
    ['id', '10 ms', 5000],
    ['sensor', '10 ms', 100],
  ])('gets an object from each consumer of a stream keyed by %s, in a batch of %s', (key, window, writes) => {
    expect(
      countHottestWrites(
        's3',
        `log: stream, 64 partitions, key (${key})`,
        'table readings in store, key (sensor, id)',
        'on write:',
        '  send to log',
        `on message in log, batch ${window}:`,
        '  insert into readings (:sensor, :id) on conflict do update',
      ),
    ).toBeCloseTo(writes, -1);
  });

  it('gets a write for each of its rows in a batch', () => {
    const countWrites = (column: string) =>
      countHottestWrites(
        'dynamodb',
        `table totals in store, key (sensor, ${column})`,
        'on write, batch 1 s:',
        `  insert into totals (:sensor, :${column}, n = 1) on conflict do update set n = n + 1`,
      );
    expect(countWrites('level')).toBe(100);
    expect(countWrites('id')).toBe(5000);
  });

  const ADD_TO_TOTAL =
    '  insert into totals (:sensor, total = :n) on conflict do update set total = total + :n';
  const countFlushedWrites = (key: string, ...work: string[]) =>
    countHottestWrites(
      'dynamodb',
      `table pending in redis, key (${key})`,
      'table totals in store, key (sensor)',
      'on write:',
      '  insert into pending (:sensor, :level, :id, n = 1) on conflict do update set n = n + 1',
      'every 50 ms, for each row in pending:',
      '  delete from pending where sensor = :sensor and level = :level and id = :id',
      ...work,
    );

  it('is flushed once in a period, also through a queue', () => {
    expect(countFlushedWrites('sensor', ADD_TO_TOTAL)).toBe(20);
    expect(countFlushedWrites('sensor', '  send to flushes', 'on message in flushes:', ADD_TO_TOTAL)).toBe(
      20,
    );
  });

  it('is flushed once for each pending row that belongs to it', () => {
    expect(countFlushedWrites('sensor, level', ADD_TO_TOTAL)).toBeGreaterThan(500);
    expect(countFlushedWrites('id', ADD_TO_TOTAL)).toBe(5000);
  });

  it('is not spared by a flush that adds every row to one total', () => {
    const addToOneRow = ADD_TO_TOTAL.replace(':sensor', "sensor = 'all'");
    expect(countFlushedWrites('sensor', addToOneRow)).toBeGreaterThan(4000);
  });

  it('is copied as often as a batch changes it', () => {
    expect(
      countHottestWrites(
        'dynamodb',
        'table pending in postgres, key (sensor)',
        'table totals in store, key (sensor)',
        'on write, batch 50 ms:',
        '  insert into pending (:sensor, n = 1) on conflict do update set n = n + 1',
        'on change in pending:',
        '  insert into totals (:sensor, :n) on conflict do update',
      ),
    ).toBe(20);
  });
});

it('lets Redis count a range for free only if it has an index', () => {
  const count = (index: string) =>
    measureStore(
      sensors,
      'store: redis, 400 GB',
      `table readings in store, key (site, id)${index}`,
      'on write:',
      '  insert into readings (:site, :id, :level) on conflict do update',
      '  select count(*) from readings where site = :site and level > :level',
    ).utilization;
  expect(count(', index (site, level)')).toBeLessThan(1);
  expect(count('')).toBeGreaterThan(1000);
});

it('checks the length of a list that is computed ahead of time', () => {
  const read = { description: 'Lists the sensors.', fields: ['site'], pageSize: 100 };
  const verdict = judgeDesign(
    { ...sensors, operations: { ...sensors.operations, read } },
    [
      'table sensors in postgres, key (site, sensor)',
      'table lists in postgres, key (site)',
      'on write:',
      '  insert into sensors (:site, :sensor) on conflict do nothing',
      '  select sensor from sensors where site = :site limit 10',
      '  insert into lists (:site, members = :sensor) on conflict do update',
      'on read:',
      '  select members from lists where site = :site',
      '  return :members',
    ].join('\n'),
  );
  expect(verdict).toMatchObject({ test: 'Paths', headline: '`read` must be able to list 100 rows.' });
});

it('a hot row that is written once per batch changes once per batch', () => {
  const hotSite = {
    ...sensors,
    traffic: sensors.traffic.map((traffic) => ({ ...traffic, hottest: { sensor: 0.5 } })),
  };
  const text = [
    'table totals in dynamodb, key (sensor)',
    'table copies in dynamodb, key (sensor)',
    'on write, batch 100 ms:',
    '  insert into totals (:sensor, n = 1) on conflict do update set n = n + 1',
    'on change in totals:',
    '  send to updates',
    'on message in updates, batch 1 s:',
    '  insert into copies (:sensor, :n) on conflict do update',
  ].join('\n');
  expect(judgeDesign(hotSite, text).passedTests).toContain('Capacity');
});
