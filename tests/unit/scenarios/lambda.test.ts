import type { Scenario, SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { LAMBDA_LIMITS } from '@quorum/sim/aws/lambda';
import { describe, expect, it } from 'vitest';
import { findEvents as findStreamEvents } from '../../../scenarios/lambda/records/stream.ts';
import { findEvents } from '../../../scenarios/lambda/requests/event-data.ts';
import lambda from '../../../scenarios/lambda/scenario.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed?: number) =>
  simulate(lambda, createRunConfig(lambda, preset, { settings, ...(seed !== undefined && { seed }) }));
type Run = ReturnType<typeof runPreset>;
const getMetric = (run: Run, name: keyof Run['metrics']) => run.metrics[name] ?? Number.NaN;

describe('documented values', () => {
  it.each(Object.entries(LAMBDA_LIMITS))(
    '%s is the default of a parameter and names its source',
    (name, documented) => {
      expect(Number(lambda.params[name]?.default)).toBe(documented.value);
      expect(documented.url).toMatch(/^https:\/\/docs\.aws\.amazon\.com\/lambda\//);
      expect(documented.accessedOn).toMatch(/^\d{4}/);
    },
  );
});

describe('the pool', () => {
  it('the detailed and aggregated simulations make the same decisions', { tags: 'slow' }, () => {
    const aggregated: Scenario = { ...lambda, actors: () => [{ id: 'lambda', role: 'fleet' }] };
    for (let seed = 1; seed <= 40; seed++) {
      const config = createRunConfig(lambda, 'cold-start', { seed });
      const small = simulate(lambda, config).metrics;
      const large = simulate(aggregated, config).metrics;
      for (const name of [
        'requests',
        'served',
        'cold_starts',
        'throttled_share',
        'concurrency_peak',
      ] as const)
        expect(`${seed} ${name} ${small[name]}`).toBe(`${seed} ${name} ${large[name]}`);
    }
  });

  it('shuts down only on-demand environments when they sit idle', () => {
    const shutDownNodes = runPreset('cold-start', { provisioned: '2' }).events.flatMap((event) =>
      event.kind === 'state' && event.state === 'none' && event.at > 0 ? [event.node] : [],
    );
    expect(shutDownNodes).toEqual(['env3']);
  });

  it('a crashed environment loses its request, and the pool keeps serving', () => {
    const run = runPreset('cold-start', { timeout: '3000', faults: 'crash:env1:5000,restart:env1:6000' });
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(findEvents(run, 'time out')).toEqual([]);
    const busy = runPreset('cold-start', { timeout: '3000', faults: 'crash:env1:900,restart:env1:6000' });
    expect(listViolatedGuarantees(busy)).toEqual([]);
    expect(findEvents(busy, 'time out')).toContainEqual(expect.objectContaining({ request: 1, env: 1 }));
  });

  it('the ramp-up time follows from the scaling rate', { tags: 'slow' }, () => {
    const run = runPreset('scaling-rate', { coldStart: 'fixed:0' });
    const span = run.scenario.presentation.span?.(run);
    const inUse = findEvents(run, 'throttle')[0]!.inUse;
    // The load needs a concurrency of 4,000. After the bucket's 1,000 are used, 100 environments are added
    // per second.
    const expected = (4000 - inUse) / 100;
    expect(((span?.to ?? 0) - (span?.from ?? 0)) / 1e6).toBeGreaterThan(expected * 0.9);
    expect(((span?.to ?? 0) - (span?.from ?? 0)) / 1e6).toBeLessThan(expected * 1.1);
    expect(getMetric(run, 'throttled_concurrency')).toBe(0);
  });

  it('provisioned concurrency above the peak prevents cold starts', () => {
    expect(getMetric(runPreset('provisioned', { provisioned: '250' }), 'cold_starts')).toBe(0);
    expect(getMetric(runPreset('provisioned', { provisioned: '0' }), 'cold_starts')).toBeGreaterThan(100);
  });

  it('reserved concurrency is both a guarantee and a cap, and 0 stops the function', { tags: 'slow' }, () => {
    expect(getMetric(runPreset('noisy-neighbor'), 'throttled_share')).toBe(0);
    expect(getMetric(runPreset('noisy-neighbor', { reserved: '-1' }), 'throttled_share')).toBeGreaterThan(
      0.2,
    );
    const capped = runPreset('noisy-neighbor', { reserved: '50' });
    expect(getMetric(capped, 'throttled_share')).toBeGreaterThan(0.4);
    expect(listViolatedGuarantees(capped)).toEqual([]);
    expect(getMetric(runPreset('noisy-neighbor', { reserved: '0' }), 'throttled_share')).toBe(1);
  });

  it('short requests reach the request rate limit before the concurrency limit', () => {
    const run = runPreset('concurrency-limit', {
      arrivals: 'poisson:4000',
      duration: 'fixed:10',
      coldStart: 'fixed:0',
      concurrencyLimit: '200',
      simSeconds: '30',
    });
    expect(getMetric(run, 'throttled_concurrency')).toBe(0);
    expect(getMetric(run, 'throttled_rate') / getMetric(run, 'requests')).toBeCloseTo(0.5, 1);
  });

  it('with constant arrivals and no idle shutdown, there are no cold starts after the warm-up', () => {
    const run = runPreset('concurrency-limit', {
      arrivals: 'constant:100',
      duration: 'fixed:95',
      coldStart: 'fixed:0',
      idleLifetime: 'fixed:1000000',
      warmup: '1000',
    });
    expect(getMetric(run, 'cold_share')).toBe(0);
    expect(getMetric(run, 'concurrency_peak')).toBe(10);
    // One request arrives every 10 ms from second 1 to second 40, both inclusive.
    expect(getMetric(run, 'requests')).toBe(3901);
  });

  it('a million requests produce a small trace', { tags: 'slow' }, () => {
    const run = runPreset('concurrency-limit', {
      simSeconds: '300',
      arrivals: 'poisson:4000',
      duration: 'exp:200',
    });
    expect(getMetric(run, 'requests')).toBeGreaterThan(1e6);
    expect(run.events.length).toBeLessThan(2000);
    expect(run.truncationReason).toBeUndefined();
    expect(listViolatedGuarantees(run)).toEqual([]);
  });
});

describe('asynchronous invocation', () => {
  const listAttemptTimes = (run: SimulationRun, id: number) =>
    run.events.flatMap((e) =>
      e.kind === 'send' && e.type === 'Run' && e.label.startsWith(`e${id} `) ? [e.at / 1e6] : [],
    );

  it('a failing event is retried after one and two minutes, then dead-lettered', () => {
    const run = runPreset('async-retries-dlq', { duration: 'fixed:1000', coldStart: 'fixed:0' });
    expect(listAttemptTimes(run, 2).map((t) => Math.round(t))).toEqual([40, 101, 222]);
    expect(run.metrics).toMatchObject({ events_dead: 1, events_lost: 0 });
    expect(getMetric(runPreset('async-retries-dlq', { deadLetters: 'off' }), 'events_lost')).toBe(1);
    expect(listViolatedGuarantees(runPreset('async-retries-dlq', { deadLetters: 'off' }))).toEqual([]);
  });

  it('a throttled event backs off exponentially and is discarded only at the maximum event age', () => {
    const run = runPreset('async-retries-dlq', {
      reserved: '0',
      arrivals: 'constant:0.01',
      simSeconds: '190',
    });
    const gaps = listAttemptTimes(run, 1).map((t, i, all) => Math.round(t - (all[i - 1] ?? t)));
    expect(gaps.slice(1)).toEqual([1, 2, 4, 8, 16, 32]);
    expect(getMetric(run, 'events_waiting')).toBe(1);
    expect(
      getMetric(runPreset('async-retries-dlq', { reserved: '0', eventAge: '60000' }), 'events_dead'),
    ).toBeGreaterThan(0);
  });

  it('every event ends up succeeded, dead-lettered, or waiting', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = runPreset(
        'async-retries-dlq',
        { errors: '0.4', arrivals: 'poisson:0.2', simSeconds: '600' },
        seed,
      );
      const metrics = run.metrics;
      expect(listViolatedGuarantees(run)).toEqual([]);
      const queued = run.events.filter(
        (e) => e.kind === 'send' && e.type === 'Run' && e.label.endsWith('attempt 1'),
      );
      expect((metrics.events_done ?? 0) + (metrics.events_dead ?? 0) + (metrics.events_waiting ?? 0)).toBe(
        queued.length,
      );
    }
  });

  it('the queue keeps all its events across a restart', () => {
    const run = runPreset('async-retries-dlq', { faults: 'crash:queue:60000,restart:queue:80000' });
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(listAttemptTimes(run, 2).length).toBeGreaterThan(2);
    expect(getMetric(run, 'events_dead')).toBe(1);
  });

  it('an event is retried if the function crashes', () => {
    const run = runPreset('async-retries-dlq', {
      poison: '0',
      timeout: '10000',
      faults: 'crash:function:22000,restart:function:24000',
    });
    expect(listViolatedGuarantees(run)).toEqual([]);
    expect(listAttemptTimes(run, 1).length).toBe(2);
  });
});

describe('streams', () => {
  it('by default a bad record blocks its shard, and only its shard', () => {
    const run = runPreset('stream-poison-pill');
    expect(getMetric(run, 'bad_shard_age_s')).toBeGreaterThan(25);
    expect(getMetric(run, 'other_shards_age_s')).toBeLessThan(3);
    expect(listViolatedGuarantees(run)).toEqual([]);
  });

  it('bisecting discards one record instead of the whole batch', () => {
    const bisected = runPreset('stream-poison-pill', { bisect: 'on', streamRetries: '3' });
    const unsplit = runPreset('stream-poison-pill', { streamRetries: '3' });
    expect(findStreamEvents(bisected, 'discard')).toEqual([expect.objectContaining({ from: 18, to: 18 })]);
    const [batch] = findStreamEvents(unsplit, 'discard');
    expect(batch!.from).toBeLessThan(18);
    expect(batch!.to).toBe(18);
    expect(listViolatedGuarantees(bisected)).toEqual([]);
    expect(getMetric(bisected, 'behind')).toBeLessThan(20);
  });

  it('a maximum record age also unblocks the shard', () => {
    const run = runPreset('stream-poison-pill', { recordAge: '8000' });
    expect(getMetric(run, 'discarded')).toBe(1);
    expect(getMetric(run, 'bad_shard_age_s')).toBeLessThan(15);
  });
});

describe('invalid parameters', () => {
  it.each([
    [{ arrivals: 'poisson:1000000', simSeconds: '1000000' }, /can simulate at most 20000000/],
    [{ arrivals: 'poisson:0' }, /the rate must be greater than 0/],
    [{ arrivals: 'poisson:1000000000' }, /at most 1000000 per second/],
    [{ reserved: '950' }, /unreservedFloor \(100\) .* must remain available/],
    [{ provisioned: '1001' }, /provisioned \(1001\) cannot exceed concurrencyLimit/],
    [{ reserved: '10', provisioned: '11' }, /cannot exceed reserved \(10\)/],
    [{ warmup: '20000' }, /must be shorter than the run/],
    [{ source: 'async', arrivals: 'poisson:1000' }, /at most 3000 events/],
    [{ concurrencyLimit: '0' }, /concurrencyLimit must be a whole number from 1/],
    [{ idleTime: '5' }, /no parameter `idleTime`/],
  ])('%j', (set, message) => {
    expect(() => runPreset('cold-start', set as unknown as Record<string, string>)).toThrow(message);
  });
});
