/** What a kill switch does to a design, by the rules of the Faults test, and how to explain that. */
import { formatCountWithNoun, formatDesignSeconds } from '@quorum/util';
import { getSize } from '../catalog.ts';
import { findStoppage, hasOneCopy, removeServer, warmUpCache } from '../load/faults.ts';
import type { Component, ComponentType, FlowDesign } from '../notation/syntax.ts';
import { DEFAULT_WARM_UP_SECONDS, type Specification } from '../problem/specification.ts';

/**
 * Why the types that keep their own copies survive. The sources are Elhemali et al. (USENIX ATC 2022) for DynamoDB, and
 * the resilience pages of AWS's guides to S3, SQS, Kinesis and MSK. The other numbers of copies are the catalog's.
 */
const SURVIVAL_REASONS: Readonly<Record<Exclude<ComponentType, 'postgres' | 'redis' | 'service'>, string>> = {
  dynamodb: 'DynamoDB keeps each partition in three Availability Zones, and elects a new leader if it must.',
  s3: 'S3 stores each object across at least three Availability Zones.',
  cassandra:
    'Cassandra keeps three copies of each row, and two of them still make a quorum. The judge doesn’t count the extra load on the other nodes.',
  opensearch:
    'OpenSearch keeps two copies of each shard, and the other one takes over. The judge doesn’t count the extra load on the other nodes.',
  queue: 'SQS stores each message on several servers.',
  stream: 'Each partition has three copies, and another one takes over.',
  cdn: 'A CDN sends requests to its other edge servers.',
  local: 'Each instance has its own copy of this cache, so the others keep theirs.',
};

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
    caches: design.caches.map((cache) =>
      warmUpSeconds && emptied.includes(cache.store) ? warmUpCache(cache, warmUpSeconds) : cache,
    ),
  };
}

function explainSurvival(specification: Specification, design: FlowDesign, component: Component): string {
  const { type, name } = component;
  if (type === 'service')
    return getSize(component, 'instances') > 1
      ? `Its work goes to the other ${formatCountWithNoun(getSize(component, 'instances') - 1, 'instance')}.`
      : 'No flow runs on it.';
  if (type !== 'postgres' && type !== 'redis') return SURVIVAL_REASONS[type];
  if (!hasOneCopy(component)) {
    const replicas = getSize(component, 'replicas');
    if (replicas === 0) return 'Its standby takes over after a failover.';
    const left =
      replicas > 1 ? `${formatCountWithNoun(replicas - 1, 'replica')} for reads` : 'no replica for reads';
    return `Its rows have other copies, and in the worst case it is left with ${left}.`;
  }
  if (!design.caches.some(({ store }) => store === name)) return 'No flow uses it.';
  const warmUpSeconds = findWarmUpSeconds(specification);
  return `It holds only caches, which start empty and fill again. ${
    warmUpSeconds
      ? `This shows the load after the ${formatDesignSeconds(warmUpSeconds)} that the problem allows for that.`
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
