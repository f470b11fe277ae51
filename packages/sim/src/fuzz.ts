import { getElementOrThrow } from '@quorum/util';
import { createRandomStream, pickRandom } from './random.ts';
import { simulate } from './run.ts';
import { validateAndResolveRunConfig } from './run-config.ts';
import type { InjectedFault, RunConfig, Scenario } from './scenario.ts';
import type { FaultName } from './trace.ts';

/**
 * Generates a random schedule of the faults that the scenario tolerates, at random times and on random nodes
 * shown in its diagram. They are injected faults, so a failing run is an ordinary, reproducible run config.
 */
export function generateRandomFaults(
  scenario: Scenario,
  runConfig: RunConfig,
  seed: number,
  maxFaults = 6,
): InjectedFault[] {
  const kinds = scenario.faultModel ?? [];
  if (kinds.length === 0) return [];
  const { actors, params, endUs: untilUs } = validateAndResolveRunConfig(scenario, runConfig);
  const nodeIds = actors.filter((a) => scenario.presentation.lanes.includes(a.role)).map((a) => a.id);
  if (nodeIds.length === 0) return [];
  const random = createRandomStream(seed, 'faults');
  const count = 1 + Math.floor(random() * maxFaults);
  return Array.from({ length: count }, () => generateRandomFault(kinds, nodeIds, untilUs, random))
    .filter((faults) => !faults.some((fault) => scenario.rejectFault?.(params, fault)))
    .flat()
    .sort((a, b) => a.atUs - b.atUs);
}

/** Generates one fault before `untilUs`, together with its recovery if it has one. */
function generateRandomFault(
  kinds: readonly FaultName[],
  nodeIds: readonly string[],
  untilUs: number,
  random: () => number,
): InjectedFault[] {
  const pickNode = () => getElementOrThrow(nodeIds, Math.floor(random() * nodeIds.length));
  const atUs = Math.floor(random() * untilUs * 0.8);
  const recoveryUs = Math.min(untilUs - 1, atUs + Math.floor(random() * untilUs * 0.3));
  const node = pickNode();
  switch (pickRandom(kinds, random)) {
    case 'crash':
    case 'restart':
      return [
        { atUs, fault: 'crash', nodes: [node] },
        { atUs: recoveryUs, fault: 'restart', nodes: [node] },
      ];
    case 'pause':
    case 'resume':
      return [
        { atUs, fault: 'pause', nodes: [node] },
        { atUs: recoveryUs, fault: 'resume', nodes: [node] },
      ];
    case 'partition': {
      const side = nodeIds.filter(() => random() < 0.5);
      if (side.length === 0 || side.length === nodeIds.length) return [];
      return [
        { atUs, fault: 'partition', groups: [side, ['@rest']] },
        { atUs: recoveryUs, fault: 'heal' },
      ];
    }
    case 'cut':
      return [
        { atUs, fault: 'cut', from: [node], to: [pickNode()] },
        { atUs: recoveryUs, fault: 'heal' },
      ];
    case 'loss':
      return [
        { atUs, fault: 'loss', rate: random() * 0.4 },
        { atUs: recoveryUs, fault: 'loss', rate: 0 },
      ];
    case 'duplicate':
      return [{ atUs, fault: 'duplicate', rate: random() * 0.4 }];
    case 'reorder':
      return [
        { atUs, fault: 'reorder', rate: random() * 0.4, byMs: 1 + Math.floor(random() * (untilUs / 10_000)) },
      ];
    case 'slow-disk':
      return [{ atUs, fault: 'slow-disk', nodes: [node], delay: `fixed:${1 + Math.floor(random() * 40)}` }];
    case 'clock':
      return [
        { atUs, fault: 'clock', nodes: [node], offsetMs: Math.round((random() - 0.5) * 1000), driftPpm: 0 },
      ];
    default:
      return [];
  }
}

/**
 * Reduces a failing run's injected faults to a minimal set that still violates the property. It uses ddmin
 * (Zeller & Hildebrandt 2002), removing halves, then smaller chunks, then pairs.
 */
export function minimizeInjectedFaults(
  scenario: Scenario,
  runConfig: RunConfig,
  property: string,
  maxRuns = 400,
): { runConfig: RunConfig; runCount: number } {
  let runCount = 0;
  const stillFails = (interventions: readonly InjectedFault[]) => {
    if (runCount >= maxRuns) return false;
    runCount++;
    const { verdicts } = simulate(scenario, { ...runConfig, interventions }, { traceLimit: 0 });
    return verdicts.some((v) => v.property === property && !v.holds);
  };
  const interventions = findMinimalFailingSubset(runConfig.interventions, stillFails);
  return { runConfig: { ...runConfig, interventions }, runCount };
}

/**
 * Minimizes a list for which `stillFails` is true. This is `minimizeInjectedFaults` for callers that run the
 * simulation themselves.
 */
export function findMinimalFailingSubset<T>(
  items: readonly T[],
  stillFails: (subset: readonly T[]) => boolean,
): readonly T[] {
  let remaining = items;
  const generateCandidates = function* () {
    for (let size = remaining.length; size >= 1; size >>= 1)
      for (let from = 0; from < remaining.length; from += size)
        yield [...remaining.slice(0, from), ...remaining.slice(from + size)];
    // A crash and its restart can often be removed only together.
    for (let a = 0; a < remaining.length; a++)
      for (let b = a + 1; b < remaining.length; b++) yield remaining.filter((_, i) => i !== a && i !== b);
  };
  for (let hasShrunk = true; hasShrunk && remaining.length > 0; ) {
    hasShrunk = false;
    for (const candidate of generateCandidates())
      if (stillFails(candidate)) {
        remaining = candidate;
        hasShrunk = true;
        break;
      }
  }
  return remaining;
}
