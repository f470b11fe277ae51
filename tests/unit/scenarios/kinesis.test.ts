import { createHash } from 'node:crypto';
import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import scenario from '../../../scenarios/kinesis/scenario.ts';
import {
  createEqualRangeShards,
  DEFAULT_RESHARDING_RULES,
  findOpenShardForHashKey,
  findShardCoverageError,
  hashPartitionKey,
  type KinesisShardInfo,
  mergeShardWithUpperNeighbor,
  splitShard,
} from '../../../scenarios/kinesis/shards.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(scenario, createRunConfig(scenario, preset, { settings, seed }));
type Run = ReturnType<typeof runPreset>;
const getMetric = (run: Run, name: keyof Run['metrics']) => run.metrics[name] ?? Number.NaN;
const listSamples = (run: SimulationRun, series: string) =>
  run.events.flatMap((e) =>
    e.kind === 'sample' && e.series === series ? [[e.at / 1e6, e.value] as const] : [],
  );

describe('documented values', () => {
  it.each(Object.entries(KINESIS_LIMITS))(
    '%s is the default of a parameter and names its source',
    (name, documented) => {
      expect(Number(scenario.params[name]?.default)).toBe(documented.value);
      expect(documented.url).toMatch(/^https:\/\/(docs\.aws\.amazon\.com\/|github\.com\/awslabs\/)/);
      expect(documented.accessedOn).toMatch(/^\d{4}-\d{2}$/);
    },
  );
});

describe('the shard map', () => {
  it('hashes with the real MD5', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 200 }), (text) => {
        expect(hashPartitionKey(text)).toBe(createHash('md5').update(text).digest('hex'));
      }),
    );
  });

  it('every key has exactly one open shard after any sequence of splits and merges', () => {
    const createShard = (info: KinesisShardInfo) => info;
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 8 }),
        fc.array(fc.tuple(fc.boolean(), fc.nat()), { maxLength: 12 }),
        fc.string(),
        (n, steps, key) => {
          let shards = createEqualRangeShards(n);
          for (const [shouldSplit, pick] of steps) {
            const open = shards.filter((s) => s.open);
            const { id } = open[pick % open.length]!;
            shards = (shouldSplit ? splitShard : mergeShardWithUpperNeighbor)(
              shards,
              id,
              createShard,
              DEFAULT_RESHARDING_RULES,
            );
            expect(findShardCoverageError(shards)).toBeUndefined();
          }
          const hash = hashPartitionKey(key);
          expect(shards.filter((s) => s.open && s.lo <= hash && hash <= s.hi)).toEqual([
            findOpenShardForHashKey(shards, hash),
          ]);
        },
      ),
    );
  });

  it('detects gaps and overlaps', () => {
    const createShard = (info: KinesisShardInfo) => info;
    expect(
      findShardCoverageError(
        splitShard(createEqualRangeShards(2), 'shard0', createShard, {
          ...DEFAULT_RESHARDING_RULES,
          splitsWithoutGap: false,
        }),
      ),
    ).toMatch(/no open shard/);
    expect(
      findShardCoverageError(
        mergeShardWithUpperNeighbor(createEqualRangeShards(2), 'shard0', createShard, {
          ...DEFAULT_RESHARDING_RULES,
          closesBothParents: false,
        }),
      ),
    ).toMatch(/both own/);
    expect(findShardCoverageError(createEqualRangeShards(3).slice(0, 2))).toMatch(/highest/);
  });
});

describe('shard limits', () => {
  it("a burst drains at the shard's spare capacity", { tags: 'slow' }, () => {
    // Ten seconds above the limit leave a backlog that drains at limit − base.
    const [base, factor, limit] = [600, 3, 1000];
    const run = runPreset('shard-limits', { recordTtl: '600000', simSeconds: '39' });
    expect(listViolatedGuarantees(run)).toEqual([]);
    const excess = (factor * base - limit) * 10;
    const backlog = Math.max(...listSamples(run, 'held back').map(([, n]) => n));
    expect(backlog / excess).toBeGreaterThan(0.85);
    expect(backlog / excess).toBeLessThan(1.05);
    const saturatedSeconds = listSamples(run, 'accepted').filter(([, n]) => n >= limit).length;
    expect(saturatedSeconds).toBeGreaterThan(10 + (0.85 * excess) / (limit - base) - 2);
    expect(getMetric(runPreset('shard-limits', { shards: '4' }), 'throttled_share')).toBe(0);
  });

  it('large records reach the byte limit before the record limit', () => {
    const run = runPreset('shard-limits', {
      arrivals: 'constant:600',
      recordSize: 'fixed:4096',
      recordTtl: '1000',
    });
    expect(Math.max(...listSamples(run, 'accepted').map(([, n]) => n))).toBe(256);
    expect(getMetric(run, 'given_up_share')).toBeCloseTo(1 - 256 / 600, 1);
  });

  it("one key is capped at one shard's limit, even after a split", { tags: 'slow' }, () => {
    const run = runPreset('hot-shard', { skew: 'hot:1', arrivals: 'constant:1500' });
    expect(getMetric(run, 'hot_key_before')).toBeCloseTo(1000, -2);
    expect(getMetric(run, 'hot_key_after')).toBeCloseTo(1000, -1);
    const uniformKeys = runPreset('hot-shard', { skew: 'uniform', shards: '1', arrivals: 'constant:1500' });
    expect(getMetric(uniformKeys, 'taken_before')).toBeLessThanOrEqual(1000);
    expect(getMetric(uniformKeys, 'taken_after')).toBeGreaterThan(1400);
  });

  it('records expire and retries are reordered under overload without violating a property', () => {
    const run = runPreset('hot-shard', {
      simSeconds: '60',
      recordTtl: '2000',
      arrivals: 'burst:300:5:10',
      reshard: 'none',
      shards: '1',
    });
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(getMetric(run, 'given_up_share')).toBeGreaterThan(0);
    expect(run.observedProperties['a retry reorders records']).toBe(true);
  });
});

describe('propagation delay', () => {
  const runFanOut = (set: Record<string, string>) =>
    runPreset('enhanced-fan-out', { arrivals: 'poisson:50', simSeconds: '120', latency: 'fixed:1', ...set });

  it.each([
    [1, 200],
    [5, 1000],
  ])(
    'with %i consumers polling every %i ms, the delay is half the interval on average and all of it at worst',
    { tags: 'slow' },
    (n, idle) => {
      const run = runFanOut({
        consumers: String(n),
        idleTimeBetweenReadsInMillis: String(idle),
        work: 'fixed:0',
      });
      expect(listViolatedGuarantees(run)).toEqual([]);
      expect(getMetric(run, 'propagation_mean_ms') / (idle / 2)).toBeCloseTo(1, 1);
      expect(getMetric(run, 'propagation_max_ms')).toBeGreaterThan(0.98 * idle);
      expect(getMetric(run, 'propagation_max_ms')).toBeLessThan(idle + 10);
      expect(getMetric(run, 'reads_exceeded')).toBe(0);
      expect(getMetric(run, 'pushed_mean_ms')).toBeGreaterThan(65);
      expect(getMetric(run, 'pushed_mean_ms')).toBeLessThan(80);
    },
  );

  it('five consumers that each poll five times per second are throttled 80% of the time', () => {
    const run = runFanOut({ consumers: '5', idleTimeBetweenReadsInMillis: '198', work: 'fixed:0' });
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(getMetric(run, 'reads_exceeded') / (120 * 25)).toBeCloseTo(0.8, 1);
  });

  it('a 10 MiB response uses five seconds of read capacity', () => {
    const run = runPreset('shard-limits', {
      arrivals: 'constant:10',
      recordSize: 'fixed:104857',
      consumers: '1',
      idleTimeBetweenReadsInMillis: '12000',
      work: 'fixed:0',
      simSeconds: '40',
    });
    const twoConsumers = runPreset('shard-limits', {
      arrivals: 'constant:10',
      recordSize: 'fixed:104857',
      consumers: '2',
      idleTimeBetweenReadsInMillis: '11900',
      work: 'fixed:0',
      simSeconds: '600',
    });
    expect(getMetric(run, 'reads_exceeded')).toBe(0);
    expect(getMetric(twoConsumers, 'reads_exceeded')).toBeGreaterThan(0);
    expect(listViolatedGuarantees(twoConsumers)).toEqual([]);
  });

  it("a slow consumer's iterator age grows at 1 − capacity / arrivals", () => {
    const run = runPreset('iterator-age', {
      slowFrom: '1',
      slowUntil: '216000',
      slowWork: 'fixed:4000',
      simSeconds: '108000',
    });
    const ages = listSamples(run, 'age in hours');
    const [at, age] = ages.at(-1)!;
    // A batch of 250 records takes 1,000 s plus a 120 s pause, and one record arrives every 2 s.
    const capacity = 250 / 1120 / 0.5;
    expect(age / (at / 3600)).toBeGreaterThan(1 - capacity - 0.03);
    expect(age / (at / 3600)).toBeLessThan(1 - capacity + 0.03);
  });
});

describe('leases', () => {
  it('every record is processed in order whenever the owner crashes', { tags: 'slow' }, () => {
    for (let at = 300; at <= 12_000; at += 260) {
      const run = runPreset(
        'split',
        { simSeconds: '50', work: 'fixed:100', faults: `crash:@owner:${at},restart:@crashed:${at + 900}` },
        3,
      );
      expect(listViolatedGuarantees(run).map((line) => `crash at ${at}: ${line}`)).toEqual([]);
      expect(run.verdicts.find((v) => v.property === 'every record is processed')?.holds).toBe(true);
    }
  });

  it('a lease takeover needs between 2/3 and 5/3 of failoverTimeMillis', { tags: 'slow' }, () => {
    // The last write is up to a third of the period before the crash. That write and the lease's expiry are
    // each observed up to a third late.
    const times = Array.from({ length: 40 }, (_, i) =>
      getMetric(runPreset('worker-crash-lease', { failoverTimeMillis: '3000' }, i + 1), 'takeover_ms'),
    );
    expect(Math.min(...times)).toBeGreaterThan(2000 - 20);
    expect(Math.max(...times)).toBeLessThan(5000 + 20);
  });

  it('a paused owner causes at most one batch of duplicates', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 40; seed++) {
      const run = runPreset('zombie-worker', {}, seed);
      expect(listViolatedGuarantees(run)).toEqual([]);
      // The new owner repeats the batch, and the old owner finishes the rest of it.
      expect(getMetric(run, 'processed_twice')).toBeLessThanOrEqual(run.params.maxRecords);
    }
  });

  it('the mutant that checkpoints before processing skips records', () => {
    const lost = Array.from({ length: 20 }, (_, i) =>
      simulate(
        scenario,
        createRunConfig(scenario, 'worker-crash-lease', { seed: i + 1, mutant: 'checkpoints-first' }),
      ),
    ).filter((run) => run.verdicts.some((v) => v.property === 'no record is skipped' && !v.holds));
    expect(lost.length).toBeGreaterThan(10);
  });
});

describe('invalid parameters', () => {
  it.each([
    ['shard-limits', { arrivals: 'poisson:1000000', simSeconds: '100' }, /at most 2000000/],
    ['shard-limits', { recordSize: 'fixed:2000000' }, /maxRecordSize/],
    ['shard-limits', { maxRecordSize: '10485760' }, /burst capacity/],
    [
      'shard-limits',
      { simSeconds: '1000000', arrivals: 'constant:1' },
      /calls, but a run can simulate at most/,
    ],
    ['shard-limits', { cap: '1' }, /cap .* must be at least base/],
    ['hot-shard', { reshardAt: '30' }, /before the end of the run/],
    ['hot-shard', { reshard: 'merge', shards: '1' }, /two adjacent/],
    ['split', { arrivals: 'poisson:100' }, /source=workers can simulate at most \d+ records/],
    ['split', { enhancedConsumers: '1' }, /source=load/],
    ['shard-limits', { retentionPeriodHours: '1' }, /from 24 to 8760/],
    ['shard-limits', { arrivals: 'poisson:0' }, /greater than 0/],
    ['shard-limits', { skew: 'zipf' }, /zipf/],
  ])('rejects %s %o with an explanation', (preset, set, message) => {
    expect(() => runPreset(preset, set as Record<string, string>)).toThrow(message);
  });
});
