import { getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { Design, DesignFault } from '../model/design.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { compileDesignForEngine } from '../simulation/plan.ts';
import { type DesignTrialOptions, runMultiSeedDesignTrial } from './trial.ts';

/** Only this many faults are simulated, starting with the busiest components. */
const MAX_CANDIDATE_FAULTS = 10;
/** Without a latency target, a response slower than this counts as failed. */
const DEFAULT_DEADLINE_MS = 1000;

/**
 * Finds the everyday fault (a lost instance, a slow dependency or an empty cache) that makes the most
 * requests fail or miss their deadline. Each candidate is injected during the middle third of a run.
 */
export function findWorstDesignFault(
  design: Design,
  options: DesignTrialOptions & { readonly seconds: number },
): DesignFault {
  const thirdMs = Math.round(options.seconds / 3) * 1000;
  const createFault = (effect: DesignFault['effect']): DesignFault => ({
    atMs: thirdMs,
    durationMs: thirdMs,
    effect,
  });
  const simulate = (...faults: DesignFault[]) =>
    runMultiSeedDesignTrial(design, { ...options, seedCount: 1, faults }).runs[0];
  const baseline = simulate();
  const [worst] = listCandidateFaults(design, baseline)
    .slice(0, MAX_CANDIDATE_FAULTS)
    .map((effect) => {
      const fault = createFault(effect);
      return { fault, score: scoreImpact(design, simulate(fault)) };
    })
    .sort((a, b) => b.score - a.score);
  return worst?.fault ?? createFault({ kind: 'traffic', factor: 10 });
}

function listCandidateFaults(design: Design, baseline: DesignRunMetrics): DesignFault['effect'][] {
  const { stations, findComponent } = compileDesignForEngine(design);
  return baseline.components
    .filter(({ requestCount }) => requestCount > 0)
    .sort((a, b) => b.utilization - a.utilization)
    .flatMap(({ name: component }) => {
      const { kind } = getElementOrThrow(design.components, findComponent(component));
      const { isManaged } = getElementOrThrow(stations, findComponent(component));
      return [
        ...(isManaged ? [] : [{ kind: 'kill', component, instances: 1 } as const]),
        ...(isManaged || kind === 'database' ? [{ kind: 'slow', component, factor: 10 } as const] : []),
        ...(kind === 'cache' ? [{ kind: 'cold-cache', component } as const] : []),
      ];
    });
}

/**
 * Returns the share of requests that failed or were late. A backlog adds a small term that matters only when
 * users barely notice the fault.
 */
function scoreImpact({ targets }: Design, { clients, components, seconds }: DesignRunMetrics): number {
  const deadlineMs = targets.find((target) => target.kind === 'latency')?.ms ?? DEFAULT_DEADLINE_MS;
  const served = sumBy(clients, (c) => c.succeeded && c.succeeded * c.latency.getShareWithin(deadlineMs));
  const sent = sumBy(clients, (c) => c.sent);
  const backlogShare =
    Math.max(0, ...components.flatMap(({ series }) => series.oldestVisibleAgeMs)) / 1000 / seconds;
  return 1 - served / Math.max(1, sent) + backlogShare / 20;
}
