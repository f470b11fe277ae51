import {
  createRandomStream,
  createRunConfig,
  type MetricChartDefinition,
  parseKeyDistribution,
  simulate,
} from '@quorum/sim';
import { computeDynamoDbReadUnits, computeDynamoDbWriteUnits } from '@quorum/sim/aws/units';
import { describe, expect, it } from 'vitest';
import dynamodb from '../../../scenarios/dynamodb/scenario.ts';
import { computeTokenBucketBurstSeconds } from '../../support/queueing/formulas.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(dynamodb, createRunConfig(dynamodb, preset, { settings, seed }));
type Run = ReturnType<typeof runPreset>;
const getMetric = (run: Run, name: keyof Run['metrics']) => run.metrics[name] ?? Number.NaN;
const average = (values: readonly number[]) => values.reduce((sum, v) => sum + v, 0) / values.length;

describe('key skew', () => {
  it('gives the expected shares for Zipf, hot-key and uniform distributions', () => {
    const harmonic = Array.from({ length: 500 }, (_, k) => 1 / (k + 1)).reduce((a, b) => a + b);
    const zipf = parseKeyDistribution('zipf:1').shares(500);
    expect(zipf[0]).toBeCloseTo(1 / harmonic, 12);
    expect(zipf[9]).toBeCloseTo(1 / harmonic / 10, 12);
    expect([...parseKeyDistribution('hot:0.5').shares(3)]).toEqual([0.5, 0.25, 0.25]);
    expect([...parseKeyDistribution('uniform').shares(4)]).toEqual([0.25, 0.25, 0.25, 0.25]);
  });

  it.each(['uniform', 'zipf:1', 'zipf:2', 'hot:0.5', 'hot:0'])(
    '%s draws keys in proportion to their shares',
    (text) => {
      const skew = parseKeyDistribution(text);
      const [shares, draw, rng] = [skew.shares(40), skew.start(40), createRandomStream(7, text)];
      const observed = new Float64Array(40);
      const drawCount = 200_000;
      for (let i = 0; i < drawCount; i++) observed[draw(rng)]!++;
      for (const [k, share] of shares.entries())
        expect(Math.abs(observed[k]! / drawCount - share)).toBeLessThan(
          5 * Math.sqrt((share * (1 - share)) / drawCount) + 1e-9,
        );
    },
  );

  it.each([
    ['zipf', /zipf takes one number/],
    ['zipf:9', /exponent must be from 0 to 5/],
    ['hot:1.5', /hot key's share must be from 0 to 1/],
    ['uniform:3', /uniform takes no arguments/],
    ['heavy:1', /`heavy:1`: unknown key distribution\. Use uniform, zipf:1 .* or hot:0\.5/],
  ])('rejects %s', (text, message) => expect(() => parseKeyDistribution(text)).toThrow(message));
});

describe('capacity units per item', () => {
  it.each([
    // The columns are the size in KB; eventual, strong and transactional read units; standard and
    // transactional write units.
    [0, 0.5, 1, 2, 1, 2],
    [1, 0.5, 1, 2, 1, 2],
    [1.001, 0.5, 1, 2, 2, 4],
    [4, 0.5, 1, 2, 4, 8],
    [4.1, 1, 2, 4, 5, 10],
    [20, 2.5, 5, 10, 20, 40],
    [400, 50, 100, 200, 400, 800],
  ])('%d KB', (kb, eventual, strong, transactional, write, transaction) => {
    expect(computeDynamoDbReadUnits(kb, 'eventual')).toBe(eventual);
    expect(computeDynamoDbReadUnits(kb, 'strong')).toBe(strong);
    expect(computeDynamoDbReadUnits(kb, 'transactional')).toBe(transactional);
    expect(computeDynamoDbWriteUnits(kb, 'standard')).toBe(write);
    expect(computeDynamoDbWriteUnits(kb, 'transactional')).toBe(transaction);
  });
});

describe('capacity compared with closed-form results', () => {
  it.each([
    [100, 300],
    [100, 150],
    [250, 1000],
  ])(
    'burst capacity at %d units/s provisioned lasts saved / (rate − refill) seconds under %d units/s',
    (capacity, rate) => {
      const run = runPreset('burst-then-throttle', {
        arrivals: `constant:${rate}`,
        writeCapacity: String(capacity),
        simSeconds: '700',
      });
      const expected = computeTokenBucketBurstSeconds(300 * capacity, capacity, rate);
      // Capacity is granted in whole seconds, which limits the precision.
      expect(Math.abs(getMetric(run, 'first_throttle_s') - expected)).toBeLessThanOrEqual(1.5);
      // The table served exactly its provisioned capacity plus its burst capacity.
      expect(getMetric(run, 'served_units') * 700).toBeCloseTo(capacity * (300 + 700), -3);
    },
  );

  const unthrottled = {
    splitAfter: '0',
    writeCapacity: '40000',
    partitionWrites: '100000',
    simSeconds: '10',
  };

  it("a hot key's partition gets that key's share plus an equal share of the rest", { tags: 'slow' }, () => {
    for (const [partitions, share] of [
      [4, 0.5],
      [10, 0.3],
    ] as const) {
      const observed = Array.from({ length: 40 }, (_, seed) =>
        getMetric(
          runPreset(
            'hot-partition',
            { ...unthrottled, partitions: String(partitions), skew: `hot:${share}` },
            seed,
          ),
          'hottest_share',
        ),
      );
      expect(average(observed)).toBeCloseTo(share + (1 - share) / partitions, 2);
    }
  });

  it('with 100 equally popular keys on two partitions, the busier one averages 1/2 + C(100, 50) / 2^101', {
    tags: 'slow',
  }, () => {
    let central = 1;
    for (let i = 1; i <= 50; i++) central *= (50 + i) / (4 * i);
    const observed = Array.from({ length: 200 }, (_, seed) =>
      getMetric(
        runPreset('hot-partition', { ...unthrottled, partitions: '2', skew: 'uniform', keys: '100' }, seed),
        'hottest_share',
      ),
    );
    expect(Math.abs(average(observed) - (0.5 + central / 2))).toBeLessThan(0.008);
  });

  it("under Zipf, the hottest partition gets at least the top key's share plus an equal share of the rest", {
    tags: 'slow',
  }, () => {
    const topKeyShare = parseKeyDistribution('zipf:1').shares(500)[0]!;
    const observed = Array.from({ length: 30 }, (_, seed) =>
      getMetric(runPreset('key-distribution', { simSeconds: '10' }, seed), 'hottest_share'),
    );
    // The top key's partition averages p₁ + (1 − p₁)/n, and the hottest partition cannot have less.
    expect(average(observed)).toBeGreaterThan(topKeyShare + (1 - topKeyShare) / 5 - 0.01);
    expect(Math.min(...observed)).toBeGreaterThan(topKeyShare);
  });
});

describe('a table under load', () => {
  it("limits a hot key to one partition's throughput unless its writes are sharded", () => {
    const plain = runPreset('hot-partition');
    const moreCapacity = runPreset('hot-partition', { writeCapacity: '40000' });
    const sharded = runPreset('hot-partition', { suffixes: '10' });
    expect(getMetric(plain, 'throttled_share')).toBeGreaterThan(0.15);
    expect(getMetric(moreCapacity, 'throttled_share')).toBe(getMetric(plain, 'throttled_share'));
    expect(getMetric(sharded, 'throttled_share')).toBeLessThan(0.01);
    expect(getMetric(sharded, 'requests')).toBe(getMetric(plain, 'requests'));
    // After the split, only the hot key is throttled.
    const late = plain.events.filter(
      (event) => event.kind === 'sample' && event.series === 'refused others' && event.at > 62e6,
    );
    expect(late.every((event) => event.kind === 'sample' && event.value === 0)).toBe(true);
  });

  it('uses adaptive capacity to serve requests that equal partition shares would throttle', () => {
    const set = { writeCapacity: '2500', arrivals: 'poisson:900' };
    const adaptive = runPreset('key-distribution', set);
    const equal = runPreset('key-distribution', { ...set, adaptive: 'off' });
    expect(getMetric(adaptive, 'requests')).toBe(getMetric(equal, 'requests'));
    expect(getMetric(adaptive, 'throttled_share')).toBe(0);
    expect(getMetric(equal, 'throttled_share')).toBeGreaterThan(0.03);
    expect(equal.verdicts.find((v) => v.property === 'no unnecessary throttling')).toMatchObject({
      holds: false,
      isGuaranteed: false,
    });
  });

  it('throttles a spike on a new on-demand table, but not on a pre-warmed one', { tags: 'slow' }, () => {
    const cold = runPreset('on-demand-spike');
    expect(getMetric(cold, 'throttled_partition')).toBeGreaterThan(1000);
    expect(getMetric(cold, 'first_throttle_s')).toBeGreaterThan(120);
    // Afterward, the table has enough partitions for twice the peak of 6,000 units/s.
    expect(getMetric(cold, 'partitions')).toBeGreaterThanOrEqual(12);
    expect(getMetric(runPreset('on-demand-spike', { warmWrites: '8000' }), 'throttled_share')).toBeLessThan(
      0.005,
    );
    expect(getMetric(runPreset('on-demand-spike', { splitAfter: '0' }), 'partitions')).toBe(4);
  });

  it('throttles nothing if the index has enough write capacity', () => {
    expect(getMetric(runPreset('gsi-backpressure'), 'throttled_index')).toBeGreaterThan(1000);
    expect(getMetric(runPreset('gsi-backpressure', { indexCapacity: '700' }), 'throttled_share')).toBe(0);
  });

  it('absorbs a short spike with retries, which only add attempts under sustained overload', () => {
    const short = { arrivals: 'burst:60:4:2', burstAtStart: '0', burstSeconds: '0', simSeconds: '80' };
    const withoutRetries = runPreset('burst-then-throttle', short);
    const withRetries = runPreset('burst-then-throttle', { ...short, retries: 'sdk' });
    expect(getMetric(withoutRetries, 'failed_share')).toBeGreaterThan(0.1);
    expect(getMetric(withRetries, 'failed_share')).toBeLessThan(
      getMetric(withoutRetries, 'failed_share') / 2,
    );
    const long = { arrivals: 'poisson:300', burstAtStart: '0', simSeconds: '120' };
    const overloaded = runPreset('burst-then-throttle', { ...long, retries: 'sdk' });
    expect(getMetric(overloaded, 'failed_share')).toBeGreaterThan(0.55);
    expect(getMetric(overloaded, 'tries_per_request')).toBeGreaterThan(2.5);
    expect(getMetric(overloaded, 'served_units')).toBeLessThanOrEqual(101);
    expect(overloaded.verdicts.every((v) => v.holds)).toBe(true);
  });

  it('keeps the trace small for a million requests', { tags: 'slow' }, () => {
    const run = runPreset('key-distribution', {
      arrivals: 'poisson:5000',
      writeCapacity: '40000',
      simSeconds: '220',
    });
    expect(getMetric(run, 'requests')).toBeGreaterThan(1e6);
    expect(run.events.length).toBeLessThan(3000);
    expect(run.truncationReason).toBeUndefined();
  });

  it.each([
    [{ arrivals: 'poisson:1000000', simSeconds: '100000' }, /can simulate at most 20000000/],
    [{ arrivals: 'poisson:1e9' }, /the rate must be greater than 0 and at most 1000000/],
    [{ arrivals: 'poisson:0' }, /the rate must be greater than 0/],
    [{ warmup: '60000' }, /must be shorter than the run/],
    [{ keys: '100000', suffixes: '200' }, /keys × suffixes is 20000000, but a run can track at most 1000000/],
    [{ burstSeconds: '10', burstAtStart: '20' }, /cannot exceed burstSeconds/],
    [{ mode: 'on-demand', warmWrites: '50000' }, /cannot exceed tableQuota/],
    [{ mode: 'on-demand', indexes: '1' }, /indexes requires mode=provisioned/],
    [{ retries: 'sdk', throttleBase: '30000' }, /backoffCap \(20000 ms\) must be at least/],
    [{ itemSize: 'fixed:500' }, /from 0 to 400/],
    [{ writeCapacity: '0' }, /writeCapacity must be a number from 1/],
  ])('rejects invalid parameters %j', (set, message) => {
    expect(() => runPreset('key-distribution', set as unknown as Record<string, string>)).toThrow(message);
  });
});

it.each(['6', '8', '40'])('shows the hot key over its limit on any of %s partitions', (partitions) => {
  const run = runPreset('hot-partition', { partitions });
  const [busiest] = (dynamodb.stories!['hot-partition']!.picture.chart as MetricChartDefinition).series;
  expect(Math.min(...busiest!.listPoints!(run).map(([, units]) => units))).toBeGreaterThan(1000);
  expect(run.events.findLast((event) => event.kind === 'state' && event.node === 'pRest')).toMatchObject({
    state: 'throttling',
  });
});
