/** What a kill switch does to a design, by the rules of the Faults test, and how to explain that. */

import { formatCountWithNoun, formatSecondsAsDuration } from '@quorum/util';
import { CONTRACTS, listWriteLosses } from '../catalog/contracts.ts';
import { getSize } from '../catalog/index.ts';
import { findStoppage, hasOneCopy, removeServer, warmUpCaches } from '../load/faults.ts';
import { listAllCaches } from '../notation/manual-caches.ts';
import type { Component, FlowDesign } from '../notation/syntax.ts';
import { DEFAULT_WARM_UP_SECONDS, type Specification } from '../problem/specification.ts';

/** Returns the seconds within which the problem wants an emptied cache to recover, if it asks for that. */
function findWarmUpSeconds({ faults }: Specification): number | undefined {
  const fault = faults.find((one) => one.kind === 'cold cache');
  return fault && (fault.seconds ?? DEFAULT_WARM_UP_SECONDS);
}

/** Whether losing a server leaves some flow without anything to run on or to read from. */
export const isSinglePointOfFailure = (design: FlowDesign, component: Component): boolean =>
  design.flows.some((flow) => findStoppage(design, component, flow));

/** Returns the design that is left once any failover has finished. A component that is down keeps its size. */
export function applyKills(
  specification: Specification,
  design: FlowDesign,
  killed: readonly Component[],
): FlowDesign {
  const warmUpSeconds = findWarmUpSeconds(specification);
  const emptied = killed.filter(hasOneCopy).map(({ name }) => name);
  return {
    ...design,
    components: design.components.map((one) =>
      killed.includes(one) && one.size.instances !== 1 ? removeServer(one) : one,
    ),
    ...(warmUpSeconds && warmUpCaches(design, warmUpSeconds, emptied)),
  };
}

function explainSurvival(specification: Specification, design: FlowDesign, component: Component): string {
  const { type, name } = component;
  if (type === 'service')
    return getSize(component, 'instances') > 1
      ? `Its work goes to the other ${formatCountWithNoun(getSize(component, 'instances') - 1, 'instance')}.`
      : 'No flow runs on it.';
  const { failover } = CONTRACTS[type];
  if (failover.hasOwnCopies) return failover.text;
  if (!hasOneCopy(component)) {
    const replicas = getSize(component, 'replicas');
    if (replicas === 0) return 'Its standby takes over after a failover.';
    const left =
      replicas > 1 ? `${formatCountWithNoun(replicas - 1, 'replica')} for reads` : 'no replica for reads';
    const canLoseRows =
      listWriteLosses(component, true).length > 0 && design.tables.some(({ store }) => store === name);
    const loss = canLoseRows ? ' Its replicas are asynchronous, so the latest writes can be lost.' : '';
    return `Its rows have other copies, and in the worst case it is left with ${left}.${loss}`;
  }
  if (!listAllCaches(design).some(({ store }) => store === name)) return 'No flow uses it.';
  const warmUpSeconds = findWarmUpSeconds(specification);
  return `It holds only caches, which start empty and fill again. ${
    warmUpSeconds
      ? `This shows the load after the ${formatSecondsAsDuration(warmUpSeconds)} that the problem allows for that.`
      : 'This shows the load once they are full, because the problem doesn’t test a cold cache.'
  }`;
}

/** Says what happens to a component that loses one server, and why. */
export function explainKill(specification: Specification, design: FlowDesign, component: Component): string {
  const subject = `\`${component.name}\``;
  if (!isSinglePointOfFailure(design, component))
    return `${subject} survives the loss of a server. ${explainSurvival(specification, design, component)}`;
  return component.type === 'service'
    ? `${subject} is down, because it has only one instance.`
    : `${subject} is down, because no other server has its rows.`;
}
