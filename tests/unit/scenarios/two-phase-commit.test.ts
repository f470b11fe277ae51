import type { RunConfig } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { exploreStateSpace } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import twoPhaseCommit from '../../../scenarios/two-phase-commit/scenario.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

/**
 * The cost of a fault-free transaction that writes at n participants (Mohan, Lindsay & Obermarck 1986,
 * section 5). With `presume=nothing`, the coordinator also forces a start record, and a participant that
 * votes no forces its abort.
 */
const costs = [
  { presume: 'abort', noVoter: 0, messages: (n: number) => 4 * n, forced: (n: number) => 2 * n + 1 },
  { presume: 'abort', noVoter: 1, messages: (n: number) => 3 * n - 1, forced: (n: number) => n - 1 },
  { presume: 'nothing', noVoter: 0, messages: (n: number) => 4 * n, forced: (n: number) => 2 * n + 2 },
  { presume: 'nothing', noVoter: 1, messages: (n: number) => 4 * n - 2, forced: (n: number) => 2 * n + 1 },
];

describe('the cost of two-phase commit', () => {
  it.each(costs)('presumed $presume, participant $noVoter votes no', (cost) => {
    for (const n of [2, 3, 5, 8]) {
      // With equal delays, every participant votes before the coordinator decides.
      const settings = {
        participants: String(n),
        presume: cost.presume,
        noVoter: String(cost.noVoter),
        latency: 'fixed:5',
        disk: cost.noVoter > 0 ? 'fixed:0' : 'fixed:4',
        work: 'fixed:10',
        readers: '0',
      };
      const { metrics } = simulate(twoPhaseCommit, createRunConfig(twoPhaseCommit, 'commit', { settings }));
      expect({ n, messages: metrics.messages, forced: metrics.forced_writes }).toEqual({
        n,
        messages: cost.messages(n),
        forced: cost.forced(n),
      });
    }
  });
});

/** Crashes each node at every instant at which an event occurs, and restarts it later. */
function* generateCrashConfigs(preset: string, settings: Record<string, string>): Generator<RunConfig> {
  const base = simulate(twoPhaseCommit, createRunConfig(twoPhaseCommit, preset, { settings }));
  const nodes = base.actors
    .filter((a) => twoPhaseCommit.presentation.lanes.includes(a.role))
    .map((a) => a.id);
  for (const atUs of new Set(base.events.map((e) => e.at))) {
    if (atUs > 130_000) continue;
    for (const node of nodes)
      yield createRunConfig(twoPhaseCommit, preset, {
        settings: { ...settings, duration: '900' },
        interventions: [
          { atUs, fault: 'crash', nodes: [node] },
          { atUs: atUs + 150_000, fault: 'restart', nodes: [node] },
        ],
      });
  }
}

describe('every crash point', () => {
  it.each([
    ['commit', {}],
    ['commit', { presume: 'nothing', duplicate: '0.5' }],
    ['commit', { cooperative: 'on', duplicate: '0.5' }],
    ['abort', { cooperative: 'on' }],
    ['participant-timeout', { cooperative: 'on', faults: 'cut:coordinator>@unasked:0,heal::190' }],
  ] as [string, Record<string, string>][])(
    '%s %j reaches the same decision everywhere',
    { tags: 'slow' },
    (preset, set) => {
      const failures: string[] = [];
      let runs = 0;
      for (const config of generateCrashConfigs(preset, set)) {
        runs++;
        const violations = listViolatedGuarantees(simulate(twoPhaseCommit, config, { traceLimit: 0 }));
        if (violations.length > 0)
          failures.push(`${JSON.stringify(config.interventions)} ${violations.join('; ')}`);
      }
      expect(failures.slice(0, 3)).toEqual([]);
      expect(runs).toBeGreaterThanOrEqual(100);
    },
  );
});

describe('every event order', () => {
  const createSettings = (participants: number) => ({
    participants: String(participants),
    readers: '0',
    cooperative: 'on',
  });
  const bounds = { depth: 60, states: 150_000, timers: 8, crashes: 1 };

  it.each([
    { participants: 1, timers: 8, crashes: 1 },
    { participants: 2, timers: 7, crashes: 0 },
  ])('%o: no order violates a guarantee', ({ participants, timers, crashes }) => {
    const config = createRunConfig(twoPhaseCommit, 'commit', { settings: createSettings(participants) });
    const result = exploreStateSpace(twoPhaseCommit, config, { ...bounds, timers, crashes });
    expect(result.violation).toBeUndefined();
    expect(result.isExhaustive).toBe(true);
  });

  it.each([
    ['missing-vote-counts-as-yes', 'commit requires all yes votes'],
    ['vote-not-forced', 'commit requires all yes votes'],
    ['aborts-on-timeout', 'no unilateral abort after voting yes'],
    ['forgets-too-soon', 'commit record retained'],
    ['acks-too-soon', 'commit record retained'],
  ])('%s: some order violates “%s”', (mutant, property) => {
    const { violation } = exploreStateSpace(
      twoPhaseCommit,
      createRunConfig(twoPhaseCommit, 'commit', { settings: createSettings(1), mutant }),
      bounds,
    );
    expect(violation?.property).toBe(property);
  });
});
