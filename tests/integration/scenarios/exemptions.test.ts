import type { Scenario } from '@quorum/sim';
import {
  createRandomStream,
  createRunConfig,
  parseFaults,
  pickRandom,
  simulate,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

const RUNS_PER_SCENARIO = chooseSweepSize({ quick: 4, full: 200 });

const scenarios = await loadScenarios();

function run(id: string, preset: string | undefined, settings: Record<string, string>, seed = 1) {
  const scenario = scenarios.get(id);
  return simulate(scenario, createRunConfig(scenario, preset, { seed, settings }), { traceLimit: 0 });
}

const findPropertyResult = (property: string, ...args: Parameters<typeof run>) =>
  run(...args).verdicts.find((verdict) => verdict.property === property);

/** Draws one fault that the scenario accepts, on any node, whether or not the fault model has it. */
function drawFault(scenario: Scenario, preset: string, random: () => number): string {
  const { actors, params, endUs } = validateAndResolveRunConfig(scenario, createRunConfig(scenario, preset));
  const node = pickRandom(actors, random)?.id;
  const at = Math.floor((endUs / 1000) * 0.6 * random());
  const span = Math.ceil((endUs / 1000) * 0.1 * random());
  const faults = [
    `crash:${node}:${at},restart:${node}:${at + span}`,
    `crash:${node}:${at},wipe:${node}:${at + span}`,
    `pause:${node}:${at},resume:${node}:${at + span}`,
    `partition:${node}|@rest:${at},heal::${at + span}`,
    `loss:0.3:${at}`,
    `duplicate:0.3:${at}`,
    `delay:exp(${span})@${node}:${at}`,
    `clock:${node}+${span}:${at}`,
    `clock:${node}+0x${pickRandom([-500_000, 1_000_000], random)}:${at}`,
    `byzantine:${node}/silent:${at}`,
  ];
  const isAccepted = (text: string) =>
    !parseFaults(text, { scenario, runConfig: createRunConfig(scenario, preset), actors, params }).some(
      (fault) => scenario.rejectFault?.(params, fault),
    );
  return pickRandom(faults.filter(isAccepted), random) ?? 'none';
}

describe('exemptions', () => {
  it.each(scenarios.ids)('%s gives each reason as one sentence', (id) => {
    const { properties, exemptions = [] } = scenarios.get(id);
    for (const { reason } of [...exemptions, ...Object.values(properties).flatMap((p) => p.exemptions ?? [])])
      expect(reason).toMatch(/^[A-Z][^.]{20,200}\.$/);
  });

  it.each(scenarios.ids)('%s keeps its guarantees under any fault that it accepts', (id) => {
    const scenario = scenarios.get(id);
    const presets = Object.entries(scenario.presets).flatMap(([name, { mutant }]) => {
      const { params } = validateAndResolveRunConfig(scenario, createRunConfig(scenario, name));
      return mutant || scenario.rejectFault?.(params, { fault: 'loss' }) ? [] : [name];
    });
    const random = createRandomStream(1, id);
    for (let seed = 1; seed <= RUNS_PER_SCENARIO; seed++) {
      const preset = pickRandom(presets, random);
      if (preset === undefined) return;
      const inject = drawFault(scenario, preset, random);
      const violations = listViolatedGuarantees(run(id, preset, { inject }, seed));
      expect(violations, `${preset} seed=${seed} inject=${inject}`).toEqual([]);
    }
  });

  it('explains that a protocol assumes stable storage, but only for its servers', () => {
    const wipe = (node: string) =>
      findPropertyResult('election safety', 'raft', 'leader-crash', {
        faults: `crash:${node}:300,wipe:${node}:310`,
      });
    expect(wipe('n1')).toMatchObject({
      isGuaranteed: false,
      exemptionReason: expect.stringContaining('Raft assumes'),
    });
    expect(wipe('c1')).toMatchObject({ isGuaranteed: true });
  });

  it('refuses to wipe a managed service, and flags a stored run that did', () => {
    const faults = 'crash:queue:5000,wipe:queue:5100';
    expect(() => run('sqs', undefined, { faults })).toThrow('other copies of the data');
    for (const { exemptionReason } of run('sqs', undefined, { inject: faults }).verdicts)
      expect(exemptionReason).toContain('does not model');
    expect(() => run('sqs', undefined, { faults: 'crash:c1:5000,wipe:c1:5100' })).not.toThrow();
  });

  it('counts a PBFT replica that loses its disk among the f faulty ones', () => {
    const wipe = (nodes: string) =>
      findPropertyResult('agreement', 'pbft', 'normal', { faults: `crash:${nodes}:100,wipe:@crashed:110` });
    expect(wipe('r1')).toMatchObject({ holds: true, isGuaranteed: true });
    expect(wipe('r1.r2')).toMatchObject({ isGuaranteed: false });
  });

  it('guarantees minimal movement for jump hash only if the last server is the one removed', () => {
    const remove = (server: string) =>
      findPropertyResult('minimal movement', 'consistent-hashing', undefined, {
        algorithm: 'jump',
        change: `remove:${server}`,
      });
    expect(remove('s4')).toMatchObject({ holds: true, isGuaranteed: true });
    expect(remove('s2')).toMatchObject({ holds: false, isGuaranteed: false });
  });

  it('does not reuse a transaction ID after a two-phase commit client restarts', () => {
    const inject = 'crash:c2:359,restart:c2:380';
    for (let seed = 70; seed <= 80; seed++)
      expect(listViolatedGuarantees(run('two-phase-commit', 'deadlock', { inject }, seed))).toEqual([]);
  });
});
