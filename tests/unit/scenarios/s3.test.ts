import type { PlannedFault, SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { S3BucketKeySpace } from '@quorum/sim/aws/keyspace';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/s3/region/event-data.ts';
import s3 from '../../../scenarios/s3/scenario.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed?: number) =>
  simulate(s3, createRunConfig(s3, preset, { settings, ...(seed !== undefined && { seed }) }));
type Run = ReturnType<typeof runPreset>;
const getMetric = (run: Run, name: keyof Run['metrics']) => run.metrics[name] ?? Number.NaN;
const getVerdict = (run: SimulationRun, name: string) => run.verdicts.find((v) => v.property === name);
const listRequests = (run: SimulationRun) =>
  run.events.flatMap((event) =>
    event.kind === 'invoke' ? [`${event.process} ${event.f} ${event.key} ${event.value}`] : [],
  );

describe('consistency before and after December 2020', () => {
  it('returns stale results for the same requests only under eventual consistency', { tags: 'slow' }, () => {
    const before = runPreset('eventual-before-2020');
    const today = runPreset('strong-today');
    expect(listRequests(before).sort()).toEqual(listRequests(today).sort());
    expect(getMetric(before, 'false_404')).toBeGreaterThan(0);
    expect(getMetric(before, 'stale_reads')).toBeGreaterThan(0);
    expect(getMetric(before, 'wrong_lists')).toBeGreaterThan(0);
    for (const kind of ['false_404', 'stale_reads', 'deleted_reads', 'wrong_lists'] as const)
      expect(getMetric(today, kind)).toBe(0);
    expect(getVerdict(before, 'strong read-after-write')).toMatchObject({
      holds: false,
      isGuaranteed: false,
    });
  });

  it('has no stale reads with a single front end, except for listings', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = runPreset('eventual-before-2020', { fronts: '1' }, seed);
      for (const kind of ['false_404', 'stale_reads', 'deleted_reads'] as const)
        expect(getMetric(run, kind)).toBe(0);
    }
  });

  const planOutage = (nodes: string[]): PlannedFault[] => [
    { at: 2500, fault: 'crash', nodes },
    { at: 4000, fault: 'restart', nodes },
  ];
  it.each(['witness', 'index', 'front1'])(
    'never returns a stale result when %s crashes',
    { tags: 'slow' },
    (node) => {
      const [crash, restart] = planOutage([node]);
      for (let seed = 1; seed <= 60; seed++) {
        const run = simulate(s3, {
          ...createRunConfig(s3, 'strong-today', { seed }),
          interventions: [crash!, restart!].map(({ at, ...fault }) => ({ ...fault, atUs: at * 1000 })),
        });
        expect(getVerdict(run, 'strong read-after-write')?.holds, `seed ${seed}`).toBe(true);
      }
    },
  );
});

describe('conditional writes', () => {
  it('prevent the lost updates that occur without a condition', () => {
    let lost = 0;
    for (let seed = 1; seed <= 40; seed++) {
      expect(getMetric(runPreset('conditional-write', {}, seed), 'lost_updates')).toBe(0);
      lost += getMetric(runPreset('conditional-write', { condition: 'off' }, seed), 'lost_updates');
    }
    expect(lost).toBeGreaterThan(20);
  });

  it('append a line exactly once, even if a response is lost', () => {
    let found = 0;
    for (let seed = 1; seed <= 40; seed++) {
      const run = runPreset('conditional-write', { faults: 'loss:0.15:0', duration: '6000' }, seed);
      expect(getVerdict(run, 'no lost updates')?.holds).toBe(true);
      expect(getVerdict(run, 'atomic appends')?.holds).toBe(true);
      if (findEvents(run, 'find own write').length > 0) found++;
    }
    expect(found).toBeGreaterThan(5);
  });
});

describe('replication', () => {
  it('can lose an acknowledged write even with a short lag', () => {
    const shortLag = { lag: 'fixed:500' };
    expect(getMetric(runPreset('cross-region-replication', shortLag), 'lost_writes')).toBe(0);
    // Crash the Region at many times around a write, so that some crashes fall within the 500 ms lag.
    const run = runPreset('cross-region-replication', shortLag);
    const put = run.events.find(
      (event) => event.kind === 'return' && event.at > 600e6 && event.outcome === 'ok',
    );
    const at = Math.round(put!.at / 1000) + 100;
    let lost = 0;
    for (let ms = at - 2000; ms <= at + 2000; ms += 100)
      lost +=
        getMetric(
          runPreset('cross-region-replication', { ...shortLag, faults: `crash:us-east-1:${ms}` }),
          'lost_writes',
        ) || 0;
    expect(lost).toBeGreaterThan(0);
  });

  it('delivers every version after a stall and counts those that missed the threshold', () => {
    const run = runPreset('replication-stall');
    expect(getMetric(run, 'missed_threshold')).toBeGreaterThan(0);
    expect(getMetric(run, 'replicated')).toBe(getMetric(run, 'versions'));
    expect(getMetric(runPreset('replication-stall', { rtcThreshold: '3600' }), 'missed_threshold')).toBe(0);
  });
});

describe('request rates', () => {
  it('are capped at exactly the write limit on a single partition', () => {
    const run = runPreset('prefix-throttle', {
      arrivals: 'constant:7000',
      attempts: '1',
      splitAfter: '600000',
      newDateEvery: '0',
      simSeconds: '20',
    });
    expect(getMetric(run, 'served_rate')).toBeCloseTo(3500, -2);
    expect(getMetric(run, 'refused_share')).toBeCloseTo(0.5, 2);
    expect(getMetric(run, 'failed_share')).toBeCloseTo(0.5, 2);
  });

  it('have a separate, higher limit for reads', () => {
    const singlePartition = {
      attempts: '1',
      splitAfter: '600000',
      newDateEvery: '0',
      simSeconds: '10',
      arrivals: 'constant:5500',
    };
    expect(
      getMetric(runPreset('prefix-throttle', { ...singlePartition, reads: '1' }), 'refused_share'),
    ).toBeLessThan(0.001);
    expect(getMetric(runPreset('prefix-throttle', singlePartition), 'refused_share')).toBeCloseTo(
      1 - 3500 / 5500,
      2,
    );
  });

  it('stabilize with hashed prefixes, while date prefixes keep causing splits', { tags: 'slow' }, () => {
    const dates = runPreset('prefix-throttle');
    const hashed = runPreset('prefix-throttle', { keys: 'hashed' });
    expect(getMetric(dates, 'requests')).toBe(getMetric(hashed, 'requests'));
    expect(getMetric(hashed, 'late_refused_share')).toBe(0);
    expect(getMetric(hashed, 'partitions')).toBeLessThanOrEqual(4);
    expect(getMetric(dates, 'partitions')).toBeGreaterThan(getMetric(hashed, 'partitions'));
    expect(getMetric(dates, 'late_refused_share')).toBeGreaterThan(0.3);
    expect(getVerdict(dates, 'throttling eventually stops')).toMatchObject({
      holds: false,
      isGuaranteed: false,
    });
    expect(getVerdict(hashed, 'throttling eventually stops')).toMatchObject({
      holds: true,
      isGuaranteed: true,
    });
  });

  it('map every key to exactly one partition after splits', () => {
    const space = new S3BucketKeySpace(100, 100, { enforcesLimits: true, splitsWithoutGap: true });
    let now = 0;
    for (let i = 0; i < 20_000; i++) {
      now += 1000;
      space.tryServe(now, ((i * 7919) % 10_007) / 10_007, false);
      if (i % 100 === 0) space.rebalance(now, 100_000, 300_000);
    }
    expect(space.partitions.length).toBeGreaterThan(8);
    expect(space.describeGap()).toBeUndefined();
    for (let k = 0; k < 1000; k++) expect(space.find(k / 1000)).toBeGreaterThanOrEqual(0);
  });
});

describe('multipart upload', () => {
  it('is visible completely or not at all, despite failed parts and early completion requests', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const run = runPreset(
        'multipart',
        { eager: seed % 2 ? 'on' : 'off', partFailures: '0.5', abortAfter: '10000', duration: '12000' },
        seed,
      );
      const valuesRead = run.events.flatMap((event) =>
        event.kind === 'return' && typeof event.value === 'string' ? [event.value] : [],
      );
      expect(new Set(valuesRead)).toEqual(new Set(['404', '512 MiB']));
      for (const v of run.verdicts) expect(v.holds, `${v.property}, seed ${seed}`).toBe(true);
    }
  });

  it('is billed until a lifecycle rule aborts it, or forever without a rule', () => {
    const withoutRule = runPreset('multipart', { abortAfter: '0' });
    expect(getVerdict(withoutRule, 'abandoned parts are removed')).toMatchObject({
      holds: false,
      isGuaranteed: false,
    });
    expect(getMetric(withoutRule, 'billed_mib_s')).toBeGreaterThan(
      getMetric(runPreset('multipart'), 'billed_mib_s'),
    );
  });
});

it.each([
  ['multipart', { partSize: '4' }, /below the minimum part size of 5 MiB/],
  ['multipart', { size: '60000000', partSize: '5000' }, /12000 parts of .* an upload can have at most 10000/],
  ['multipart', { size: '60000', partSize: '6000' }, /exceeds the maximum part size of 5120 MiB/],
  ['multipart', { size: '512', partSize: '0' }, /partSize must be a number from 1/],
  ['prefix-throttle', { arrivals: 'poisson:1000000000' }, /at most 1000000 per second/],
  ['prefix-throttle', { arrivals: 'poisson:0' }, /greater than 0/],
  ['prefix-throttle', { simSeconds: '80000' }, /can simulate at most 10000000/],
  ['prefix-throttle', { base: '500', cap: '100' }, /base .* cannot exceed cap/],
  ['conditional-write', { consistency: 'eventual' }, /conditional writes were not added until/],
  ['strong-today', { settle: '9000' }, /settle .* must be shorter than duration/],
  ['strong-today', { think: 'fixed:0.1' }, /more than 5000 operations/],
])('%s rejects %j', (preset, set, message) => {
  expect(() => runPreset(preset, set as unknown as Record<string, string>)).toThrow(message);
});
