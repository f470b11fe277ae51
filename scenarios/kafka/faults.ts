/** Finds the crashes and wiped disks that Kafka's guarantees depend on. */

import type { Exemption, SimulationRun, UntimedFault } from '@quorum/sim';
import { CLUSTER_ID } from './consumers/protocol.ts';
import { CONTROLLER_ID, PRODUCER_ID } from './replication/protocol.ts';

/** These nodes stand for a replicated service or an application, whose state is assumed to survive a crash. */
const DURABLE_NODES = [CLUSTER_ID, CONTROLLER_ID, PRODUCER_ID];

/** Lists the node or target, such as `@leader`, of every crash. */
const listCrashedNodes = (faults: readonly UntimedFault[]): string[] =>
  faults.flatMap(({ fault, nodes = [] }) => (fault === 'crash' ? nodes : []));

/** Lists the nodes and targets that may restart with an empty disk. */
const listWipedNodes = (faults: readonly UntimedFault[]): string[] =>
  faults
    .flatMap(({ wipe, nodes = [] }) => (wipe ? nodes : []))
    .flatMap((node) => (node === '@crashed' ? listCrashedNodes(faults) : [node]));

/** Returns how many different brokers may crash. A target such as `@leader` can be a different one each time. */
export const countCrashedBrokers = (faults: readonly UntimedFault[]): number =>
  listCrashedNodes(faults)
    .filter((node) => !DURABLE_NODES.includes(node))
    .filter((node, i, nodes) => node.startsWith('@') || nodes.indexOf(node) === i).length;

export const unmodeledWipe: Exemption<unknown> = {
  applies: (_params, faults) => listWipedNodes(faults).some((node) => DURABLE_NODES.includes(node)),
  reason:
    'This simulation models a lost disk only for brokers and consumers, so Kafka may behave differently.',
};

/** Returns a headline that disclaims a run with an unmodeled wipe, which would mislead even if every check passed. */
export function describeUnmodeledWipe(run: Pick<SimulationRun, 'events'>): string | undefined {
  const wiped = run.events
    .flatMap((event) =>
      event.kind === 'fault' && event.fault === 'restart' && event.wipe ? event.nodes : [],
    )
    .find((node) => DURABLE_NODES.includes(node));
  return wiped && `Wiping the ${wiped} node isn’t modeled, so Kafka may behave differently`;
}
