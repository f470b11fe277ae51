import type { InjectedFault, NodeContext, SimulationRun } from '@quorum/sim';
import { createRandomStream, createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import {
  applyNtpOffset,
  computeNtpOffset,
  getNtpCorrectionUs,
  NO_NTP_CORRECTION,
} from '../../../scenarios/clocks/ntp.ts';
import { type CausalEvent, HappensBeforeOracle } from '../../../scenarios/clocks/oracle.ts';
import {
  LOCAL_EVENT_LABEL,
  RECEIVE_EVENT_LABEL,
  SEND_EVENT_LABEL,
} from '../../../scenarios/clocks/process.ts';
import clocks from '../../../scenarios/clocks/scenario.ts';
import {
  CLOCK_ALGORITHMS,
  type ClockTimestamp,
  formatClockTimestamp,
  isTimestampBefore,
  parseClockTimestamp,
} from '../../../scenarios/clocks/timestamps.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

type Settings = Record<string, string>;
const runPreset = (
  preset: string,
  settings: Settings = {},
  seed?: number,
  interventions: InjectedFault[] = [],
) =>
  simulate(
    clocks,
    createRunConfig(clocks, preset, { settings, interventions, ...(seed !== undefined && { seed }) }),
  );
const doesPropertyHold = (run: SimulationRun, property: string) =>
  run.verdicts.find((v) => v.property === property)?.holds;

describe('clock update rules', () => {
  // Each row has the local (l, c), the message's (l, c), the wall clock, and the expected result. The rows
  // cover every case of Kulkarni et al. 2014, figure 5.
  it.each<[ClockTimestamp, ClockTimestamp, number, ClockTimestamp]>([
    [[10, 2], [10, 5], 9, [10, 6]],
    [[10, 7], [10, 5], 9, [10, 8]],
    [[12, 2], [10, 5], 9, [12, 3]],
    [[10, 2], [12, 5], 9, [12, 6]],
    [[10, 2], [12, 5], 15, [15, 0]],
    [[10, 2], [10, 5], 10, [10, 6]],
    [[10, 2], [12, 0], 12, [12, 1]],
  ])('hybrid %j receives %j at %i: %j', (localStamp, remoteStamp, physicalTimeMs, next) => {
    expect(
      CLOCK_ALGORITHMS.hybrid.receive(localStamp, remoteStamp, { physicalTimeMs, nodeIndex: 0 }),
    ).toEqual(next);
  });

  it('a hybrid clock increments its counter until the wall clock advances, then resets it to 0', () => {
    const inputsAt = (physicalTimeMs: number) => ({ physicalTimeMs, nodeIndex: 0 });
    expect(CLOCK_ALGORITHMS.hybrid.tick([10, 2], inputsAt(10))).toEqual([10, 3]);
    expect(CLOCK_ALGORITHMS.hybrid.tick([10, 2], inputsAt(4))).toEqual([10, 3]);
    expect(CLOCK_ALGORITHMS.hybrid.tick([10, 2], inputsAt(11))).toEqual([11, 0]);
  });

  it.each<[ClockTimestamp, ClockTimestamp, boolean, boolean]>([
    [[2, 0, 1], [2, 1, 1], true, false],
    [[2, 0, 1], [1, 1, 1], false, false],
    [[2, 0, 1], [2, 0, 1], false, false],
    [[3, 3, 3], [0, 3, 3], false, true],
  ])('compares vectors %j and %j', (a, b, before, after) => {
    expect([isTimestampBefore(a, b, 'vector'), isTimestampBefore(b, a, 'vector')]).toEqual([before, after]);
  });

  it('timestamps survive formatting and parsing', () => {
    for (const [stamp, clock] of [
      [[1042], 'wall'],
      [[7], 'lamport'],
      [[3, 0, 12], 'vector'],
      [[142, 2], 'hybrid'],
    ] as const)
      expect(parseClockTimestamp(formatClockTimestamp(stamp, clock))).toEqual(stamp);
  });

  it.each([
    [0, 30, 30],
    [-250_000, 8000, 8000],
    [40_000, 2000, 31_000],
    [40_000, 31_000, 2000],
  ])(
    'NTP measures an offset of %i µs over legs of %i and %i µs with an error of half their difference',
    (offset, outboundUs, returnUs) => {
      const t0 = 1_000_000;
      const t1 = t0 + outboundUs + offset;
      const t2 = t1 + 500;
      const t3 = t2 - offset + returnUs;
      expect(computeNtpOffset(t0, t1, t2, t3) - offset).toBe((outboundUs - returnUs) / 2);
    },
  );

  it('slews a small offset at 500 ppm and steps a large one', () => {
    const ctx = { uptimeUs: 1_000_000, params: { step: 128 } } as NodeContext<never>;
    const small = applyNtpOffset(NO_NTP_CORRECTION, -20_000, ctx);
    expect(small.isStep).toBe(false);
    expect(getNtpCorrectionUs(small.next, 1_000_000)).toBe(0);
    expect(getNtpCorrectionUs(small.next, 2_000_000)).toBe(-500);
    expect(getNtpCorrectionUs(small.next, 1_000_000_000)).toBe(-20_000);
    const large = applyNtpOffset(NO_NTP_CORRECTION, -250_000, ctx);
    expect(large.isStep).toBe(true);
    expect(getNtpCorrectionUs(large.next, 1_000_000)).toBe(-250_000);
  });
});

/** Computes happens-before independently, as reachability in the graph of process order and messages. */
function buildCausalGraph(run: SimulationRun): {
  events: { node: string; index: number }[];
  precedes: (a: number, b: number) => boolean;
} {
  const events: { node: string; index: number }[] = [];
  const edges: number[][] = [];
  const last = new Map<string, number>();
  const sentBy = new Map<number, number>();
  const waiting = new Map<string, number[]>();
  const sends = new Map<number, string>();
  for (const e of run.events) {
    if (e.kind === 'send' && e.type === 'Event') {
      sends.set(e.id, e.to);
      sentBy.set(e.id, last.get(e.from)!);
    } else if (e.kind === 'deliver' && sends.has(e.id)) {
      const to = sends.get(e.id)!;
      waiting.set(to, [...(waiting.get(to) ?? []), e.id]);
    } else if (
      e.kind === 'state' &&
      [LOCAL_EVENT_LABEL, SEND_EVENT_LABEL, RECEIVE_EVENT_LABEL].includes(e.state)
    ) {
      const causes = last.has(e.node) ? [last.get(e.node)!] : [];
      if (e.state === RECEIVE_EVENT_LABEL) causes.push(sentBy.get(waiting.get(e.node)!.shift()!)!);
      last.set(e.node, events.length);
      events.push({ node: e.node, index: events.filter((x) => x.node === e.node).length + 1 });
      edges.push(causes);
    }
  }
  const past = edges.map(() => new Set<number>());
  edges.forEach((causes, b) => {
    for (const a of causes) {
      past[b]!.add(a);
      for (const c of past[a]!) past[b]!.add(c);
    }
  });
  return { events, precedes: (a, b) => past[b]!.has(a) };
}

describe('the happens-before oracle', () => {
  it.each([1, 2, 3, 4, 5])(
    'agrees with vector clocks and graph reachability on every pair, seed %i',
    (seed) => {
      const run = runPreset(
        'vector',
        { nodes: '5', duration: '1500', faults: 'duplicate:0.2:0,reorder:0.3x80:0' },
        seed,
      );
      const oracle = new HappensBeforeOracle();
      const all = run.events.flatMap((e) => oracle.observe(e) ?? []);
      const { events, precedes } = buildCausalGraph(run);
      expect(all.map(({ node, positionOnNode }) => ({ node, index: positionOnNode }))).toEqual(events);
      const happensBefore = (a: CausalEvent, b: CausalEvent) =>
        (b.causalPast.get(a.node) ?? 0) >= a.positionOnNode;
      let concurrent = 0;
      const failures: number[][] = [];
      for (let a = 0; a < all.length; a++)
        for (let b = 0; b < all.length; b++) {
          if (a === b) continue;
          const stamps = isTimestampBefore(all[a]!.stamp, all[b]!.stamp, 'vector');
          if (happensBefore(all[a]!, all[b]!) !== precedes(a, b) || stamps !== precedes(a, b))
            failures.push([a, b]);
          if (a < b && !precedes(a, b) && !precedes(b, a)) concurrent++;
        }
      expect(failures).toEqual([]);
      expect(all.length).toBeGreaterThan(50);
      expect(run.metrics.concurrent_pairs).toBe(concurrent);
    },
  );
});

describe('random clock jumps', () => {
  it.each([
    ['lamport', {}],
    ['vector', {}],
    ['hybrid', { faults: 'none' }],
    ['hybrid', { maxAhead: '80' }],
    ['restart', { clock: 'hybrid' }],
    ['skew', { clock: 'lamport' }],
    ['skew', { clock: 'hybrid', think: 'uniform:1:20' }],
  ])('%s %j keeps its guarantees', { tags: 'slow' }, (preset, set) => {
    const rng = createRandomStream(7, `${preset} jumps`);
    const failures: string[] = [];
    for (let seed = 1; seed <= 150; seed++) {
      const jumps = Array.from({ length: 1 + Math.floor(rng() * 6) }, () => ({
        atUs: Math.floor(rng() * 600_000),
        fault: 'clock' as const,
        nodes: [`n${1 + Math.floor(rng() * 3)}`],
        offsetMs: Math.round((rng() - 0.5) * 1000),
        driftPpm: Math.round((rng() - 0.5) * 20_000),
      })).sort((a, b) => a.atUs - b.atUs);
      failures.push(...listViolatedGuarantees(runPreset(preset, set as Settings, seed, jumps)));
    }
    expect(failures.slice(0, 3)).toEqual([]);
  });

  it('one fast clock drags all hybrid timestamps ahead unless its timestamps are rejected', () => {
    const far = 'clock:n1+3000:200';
    expect(runPreset('hybrid', { faults: far, maxAhead: '10000' }).metrics.ahead_ms).toBeGreaterThan(2500);
    const bounded = runPreset('hybrid', { faults: far, maxAhead: '200' });
    expect(bounded.metrics.ahead_ms).toBeLessThanOrEqual(200);
    expect(listViolatedGuarantees(bounded)).toEqual([]);
  });
});

describe('commit wait', () => {
  it.each(['0', '3', '7', '20'])('takes twice the uncertainty of %s ms', (uncertainty) => {
    const { metrics } = runPreset('commit-wait', {
      uncertainty,
      faults: 'none',
      think: 'uniform:30:60',
      duration: '2000',
      clients: '1',
    });
    // The timestamp is rounded up to a whole millisecond.
    expect(metrics.commit_wait_ms).toBeGreaterThan(2 * Number(uncertainty));
    expect(metrics.commit_wait_ms).toBeLessThan(2 * Number(uncertainty) + 1.01);
  });

  it('requires clock error to stay within the uncertainty bound', () => {
    expect(doesPropertyHold(runPreset('commit-wait', { uncertainty: '7' }), 'external consistency')).toBe(
      true,
    );
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    const violatingSeeds = seeds.filter(
      (seed) =>
        !doesPropertyHold(
          runPreset('commit-wait', { faults: 'clock:n1+60:0' }, seed),
          'external consistency',
        ),
    );
    expect(violatingSeeds.length).toBeGreaterThan(15);
  });
});

describe('presets', () => {
  it('clock skew loses acknowledged writes, but hybrid clocks lose none for a single client', () => {
    expect(runPreset('skew').metrics.lost_writes).toBeGreaterThan(0);
    const hybrid = runPreset('skew', { clock: 'hybrid', clients: '1' });
    expect(hybrid.metrics.lost_writes).toBe(0);
  });

  it('wall clocks put effects before causes when the skew exceeds the message delay', () => {
    const set = { clock: 'wall', faults: 'clock:n1+60:0' };
    const countInversions = (settings: Settings) => runPreset('lamport', settings).metrics.inversions ?? 0;
    // Two events in the same millisecond share a timestamp even when the clocks agree.
    expect(countInversions(set)).toBeGreaterThan(countInversions({ clock: 'wall' }) + 1);
    expect(runPreset('lamport', { ...set, clock: 'lamport' }).metrics.inversions).toBe(0);
  });

  it('stepping the wall clock breaks leases and durations unless they use the monotonic clock', () => {
    const wall = runPreset('ntp-step');
    expect(wall.metrics.overlap_ms).toBeGreaterThan(100);
    expect(wall.metrics.false_durations).toBe(1);
    const monotonic = runPreset('ntp-step', { timer: 'monotonic' });
    expect(monotonic.metrics).toMatchObject({ overlap_ms: 0, false_durations: 0 });
    expect(monotonic.verdicts.filter((v) => !v.holds)).toEqual([]);
  });

  it('TrueTime without commit wait violates external consistency', () => {
    expect(doesPropertyHold(runPreset('commit-wait', { wait: 'off' }), 'external consistency')).toBe(false);
  });
});

describe('invalid parameters', () => {
  it.each([
    [{ work: 'register', clock: 'vector' }, /cannot order concurrent writes/],
    [{ work: 'messages', clock: 'truetime' }, /needs work=register/],
    [{ work: 'lease', clock: 'lamport' }, /clock=lamport cannot do\. Use clock=wall/],
    [{ work: 'lease', margin: '300' }, /margin \(300 ms\) must be shorter than lease/],
    [{ settle: '5000' }, /settle \(5000 ms\) must be shorter than duration/],
    [{ faults: 'clock:n9+10:0' }, /Unknown node `n9`/],
    [{ clock: 'atomic' }, /valid value for `clock`\. Use wall, lamport, vector, hybrid, or truetime/],
  ])('rejects %j', (set, message) => {
    expect(() => runPreset('skew', set as Settings)).toThrow(message);
  });
});
