/** Decides which targets a run cannot vouch for. An undetermined result is better than a wrong one. */

import {
  type Design,
  type DesignCall,
  type DesignDoubt,
  type DesignTarget,
  getDesignComponent,
} from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { findScheduleDoubts } from './changing-traffic.ts';
import { findIneffectiveCallSettings, findWrittenIneffectiveSettings } from './ineffective-settings.ts';

/** Finds doubts in a design or in its runs, which differ only in their seed. */
type DoubtFinder = (design: Design, runs: readonly DesignRunMetrics[]) => readonly DesignDoubt[];

/** To make targets undetermined for a new reason, add a function here. */
const DOUBT_FINDERS: readonly DoubtFinder[] = [
  (design) => design.doubts ?? [],
  (design) =>
    findWrittenIneffectiveSettings(design).map(({ component, finding }) => ({
      reason: finding,
      components: [component.name],
    })),
  (design) =>
    findIneffectiveCallSettings(design).map(({ call, finding }) => ({
      reason: finding,
      components: [call.from],
    })),
  findScheduleDoubts,
];

export const collectDesignDoubts: DoubtFinder = (design, runs) =>
  DOUBT_FINDERS.flatMap((find) => find(design, runs));

/** Checks whether the outcome of a target could be different if the doubt were resolved. */
export function canDoubtAffectTarget(design: Design, doubt: DesignDoubt, target: DesignTarget): boolean {
  if (doubt.targets !== undefined && !doubt.targets.includes(target.kind)) return false;
  // Every component is billed, even one that receives no traffic.
  if (doubt.components === undefined || target.kind === 'cost') return true;
  const influencers = findInfluencers(design, target);
  return doubt.components.some((name) => influencers.has(name));
}

/** These targets are decided when the client gets its response, whatever happens behind a queue afterward. */
const RESPONSE_TARGETS: readonly DesignTarget['kind'][] = [
  'latency',
  'mean-latency',
  'availability',
  'throughput',
];

/**
 * Returns the components that can change what a target measures. They are those that its requests reach, and
 * those that send other traffic to any of them and so compete for capacity.
 */
function findInfluencers(design: Design, target: DesignTarget): ReadonlySet<string> {
  const { components, calls } = design;
  const clients = components.filter(({ kind }) => kind === 'client').map(({ name }) => name);
  const scope = components.find(({ name }) => 'scope' in target && name === target.scope);
  const isDecoupled = ({ from }: DesignCall) =>
    RESPONSE_TARGETS.includes(target.kind) &&
    componentKinds[getDesignComponent(design, from).kind].stores === 'messages';
  const reached = followCalls(
    scope ? [scope.name] : clients,
    calls.filter((call) => !isDecoupled(call)),
  );
  const active = followCalls(clients, calls);
  const reversed = calls
    .filter(({ from }) => active.has(from))
    .map(({ from, to }) => ({ from: to, to: from }));
  return followCalls(reached, reversed);
}

/** Returns the starting components and everything that they call, directly or indirectly. */
function followCalls(
  start: Iterable<string>,
  calls: readonly Pick<DesignCall, 'from' | 'to'>[],
): ReadonlySet<string> {
  const names = new Set(start);
  for (const name of names) for (const { from, to } of calls) if (from === name) names.add(to);
  return names;
}
