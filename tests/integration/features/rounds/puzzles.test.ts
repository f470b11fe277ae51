import type { TraceEvent } from '@quorum/sim';
import { expect, it } from 'vitest';
import { findLongestClientOutage } from '../../../../src/features/rounds/duel.ts';
import { INCIDENT_SEED_COUNT } from '../../../../src/features/rounds/incident.ts';
import { getIncidents } from '../../../../src/features/rounds/library.ts';
import { generateRoundPuzzle } from '../../../../src/features/rounds/make-puzzle.ts';
import { simulateIncident } from '../../../../src/features/rounds/observe.ts';
import type { RunImageSpec } from '../../../../src/features/rounds/puzzle.ts';
import { buildRoundImageView } from '../../../../src/features/rounds/scene.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { parseAndCheckDesign } from '../../../../src/load-simulator/analysis/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../../src/load-simulator/analysis/trial.ts';
import { sampleSweep } from '../../../support/sweep.ts';

const sims = await loadScenarios();

it.each(sampleSweep([...getIncidents().values()], 3))(
  'incident $id and its changes behave as its file declares',
  ({ id, design, changes }) => {
    if (design)
      for (const { status } of runMultiSeedDesignTrial(parseAndCheckDesign(design).design, {
        seed: 1,
        seedCount: 1,
        seconds: 30,
      }).targetResults)
        expect(status).toBe('met');
    const expected = changes.map(({ meetsTarget }) => meetsTarget);
    expect(new Set(expected).size).toBe(2);
    for (let seed = 1; seed <= INCIDENT_SEED_COUNT; seed++) {
      const observed = [undefined, ...changes.keys()].map(
        (change) => simulateIncident({ incident: id, seed, change }, sims).meetsTarget,
      );
      expect(observed, `seed ${seed}`).toEqual([false, ...expected]);
    }
  },
);

it.each(['raft', 'lock', 'two-phase-commit'])(
  'offers mutants of %s of which only the right one fails, and the picture does not reveal it',
  (subject) => {
    const { scene, options, prompt } = generateRoundPuzzle({ kind: 'rule', subject, seed: 2 }, sims);
    const { runConfig } = scene as RunImageSpec;
    const { mutants } = sims.get(subject);
    const doesPropertyHold = (mutant?: string) =>
      sims
        .run({ ...runConfig, mutant })
        .verdicts.find((v) => v.property === mutants[runConfig.mutant!]!.breaks)!.holds;
    expect(doesPropertyHold()).toBe(true);
    for (const { text, credit } of options)
      expect(
        doesPropertyHold(
          Object.keys(mutants).find((name) => text.includes(mutants[name]!.description.slice(1))),
        ),
      ).toBe(credit === 0);
    expect(prompt + JSON.stringify(buildRoundImageView(scene, sims, {}))).not.toContain(runConfig.mutant);
  },
);

it('forks every duel option from one run, and attacking the leader wins against Raft', () => {
  const { scene, options } = generateRoundPuzzle({ kind: 'duel', subject: 'raft', seed: 1 }, sims);
  for (const option of options) {
    expect({ ...(option.scene as RunImageSpec).runConfig, interventions: [] }).toEqual(
      (scene as RunImageSpec).runConfig,
    );
    if (option.credit === 1) expect(option.text).toContain('leader');
  }
});

it('measures an outage from the first attempt to the next success, ignoring idle time', () => {
  const createOperation = (op: number, from: number, to: number, outcome: 'ok' | 'fail'): TraceEvent[] => [
    { kind: 'invoke', at: from * 1000, op, process: 'c1', f: 'read', key: 'x', value: null },
    { kind: 'return', at: to * 1000, op, outcome, value: null },
  ];
  const events = [
    ...createOperation(1, 0, 10, 'ok'),
    ...createOperation(2, 300, 350, 'fail'),
    ...createOperation(3, 360, 400, 'ok'),
  ];
  expect(findLongestClientOutage({ events, durationUs: 1e6 }, 0).us).toBe(100_000);
  expect(findLongestClientOutage({ events, durationUs: 1e6 }, 320_000).us).toBe(80_000);
  expect(findLongestClientOutage({ events: events.slice(0, -1), durationUs: 1e6 }, 0).us).toBe(700_000);
});
