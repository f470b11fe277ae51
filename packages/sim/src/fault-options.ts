/** The faults that a user can inject at a given moment of a run, each with a title. */
import { type ClusterStatus, getClusterStatus } from './cluster-status.ts';
import type { InjectedFault, RunConfig, SimulationRun } from './scenario.ts';

type NodeIds = readonly string[];

interface FaultOptionSpec {
  readonly verb: string;
  title(nodeNames: string): string;
  /** Describes the consequence in at most 75 characters (Slack's limit). */
  readonly description: string;
  /** Lists each set of nodes that the fault can apply to now. A network-wide fault has one empty set. */
  listTargets(cluster: ClusterStatus): readonly NodeIds[];
  faults(nodes: NodeIds): readonly Omit<InjectedFault, 'atUs'>[];
}

const toSingletons = (nodes: Iterable<string>): NodeIds[] => [...nodes].map((node) => [node]);
const listRunningNodes = ({ nodeIds, downNodeIds }: ClusterStatus) =>
  nodeIds.filter((node) => !downNodeIds.has(node));

/**
 * Lists the smaller side of every two-way partition. Above five nodes there are too many, so it lists only
 * single nodes and groups of adjacent ones.
 */
function listPartitionSides({ nodeIds }: ClusterStatus): NodeIds[] {
  if (nodeIds.length < 3) return toSingletons(nodeIds.slice(1));
  if (nodeIds.length > 5)
    return [
      ...toSingletons(nodeIds),
      ...nodeIds.slice(1, nodeIds.length >> 1).map((_, i) => nodeIds.slice(0, i + 2)),
    ];
  const firsts = nodeIds.length === 5 ? nodeIds : nodeIds.slice(0, nodeIds.length - 3);
  return [...toSingletons(nodeIds), ...firsts.flatMap((a, i) => nodeIds.slice(i + 1).map((b) => [a, b]))];
}

const FAULT_OPTION_SPECS = {
  restart: {
    verb: 'restart',
    title: (nodeNames) => `Restart ${nodeNames}`,
    description: 'Recovers its state from disk',
    listTargets: ({ downNodeIds }) => toSingletons(downNodeIds),
    faults: (nodes) => [{ fault: 'restart', nodes }],
  },
  wipe: {
    verb: 'restart',
    title: (nodeNames) => `Restart ${nodeNames} with an empty disk`,
    description: 'Comes back with all of its data lost',
    listTargets: ({ downNodeIds }) => toSingletons(downNodeIds),
    faults: (nodes) => [{ fault: 'restart', nodes, wipe: true }],
  },
  resume: {
    verb: 'resume',
    title: (nodeNames) => `Resume ${nodeNames}`,
    description: 'Continues where it left off, unaware that time has passed',
    listTargets: ({ pausedNodeIds }) => toSingletons(pausedNodeIds),
    faults: (nodes) => [{ fault: 'resume', nodes }],
  },
  heal: {
    verb: 'heal',
    title: () => 'Heal the partition',
    description: 'Reconnects all nodes. Dropped messages are not redelivered.',
    listTargets: ({ isPartitioned }) => (isPartitioned ? [[]] : []),
    faults: () => [{ fault: 'heal' }],
  },
  crash: {
    verb: 'crash',
    title: (nodeNames) => `Crash ${nodeNames}`,
    description: 'Loses its in-memory state and stays down until you restart it',
    listTargets: (cluster) => toSingletons(listRunningNodes(cluster)),
    faults: (nodes) => [{ fault: 'crash', nodes }],
  },
  reboot: {
    verb: 'reboot',
    title: (nodeNames) => `Reboot ${nodeNames}`,
    description: 'Loses its in-memory state and restarts immediately',
    listTargets: (cluster) => toSingletons(listRunningNodes(cluster)),
    faults: (nodes) => [
      { fault: 'crash', nodes },
      { fault: 'restart', nodes },
    ],
  },
  pause: {
    verb: 'pause',
    title: (nodeNames) => `Pause ${nodeNames}`,
    description: 'Freezes until you resume it, like a long garbage collection pause',
    listTargets: (cluster) =>
      toSingletons(listRunningNodes(cluster).filter((node) => !cluster.pausedNodeIds.has(node))),
    faults: (nodes) => [{ fault: 'pause', nodes }],
  },
  isolate: {
    verb: 'isolate',
    title: (nodeNames) => `Isolate ${nodeNames}`,
    description: 'Adds to any existing partition, and lasts until you heal it',
    listTargets: listPartitionSides,
    faults: (nodes) => [{ fault: 'partition', groups: [nodes, ['@rest']] }],
  },
  lose: {
    verb: 'drop messages',
    title: () => 'Drop 20% of messages',
    description: 'Drops messages at random on every link from now on',
    listTargets: ({ isLossy }) => (isLossy ? [] : [[]]),
    faults: () => [{ fault: 'loss', rate: 0.2 }],
  },
} satisfies Record<string, FaultOptionSpec>;

export type FaultOptionKind = keyof typeof FAULT_OPTION_SPECS;
export const FAULT_OPTION_KINDS = Object.keys(FAULT_OPTION_SPECS) as readonly FaultOptionKind[];

/** A fault that a user can inject. It is plain data, so it can be sent between threads. */
export interface FaultOption {
  /** Unique among the options at one moment, such as `isolate.n1.n2`. */
  readonly id: string;
  readonly kind: FaultOptionKind;
  readonly atUs: number;
  /** The kind of fault in plain words, such as `isolate`. */
  readonly verb: string;
  /** The menu label, such as `Crash n2 (leader, term 1)`. */
  readonly title: string;
  readonly description: string;
  /** The faults to append to the run config. */
  readonly interventions: readonly InjectedFault[];
}

/**
 * Lists the faults that can be injected after all events at `atUs`, with repairs first. The run must have a
 * trace. Faults that the scenario rejects are omitted, so the list may be empty.
 */
export function listInjectableFaults(
  run: SimulationRun,
  atUs: number,
  kinds: readonly FaultOptionKind[] = FAULT_OPTION_KINDS,
): FaultOption[] {
  const cluster = getClusterStatus(run, atUs);
  const labelNode = (node: string) =>
    cluster.roles.has(node) ? `${node} (${cluster.roles.get(node)})` : node;
  return FAULT_OPTION_KINDS.filter((kind) => kinds.includes(kind))
    .flatMap((kind) => {
      const { verb, title, description, listTargets, faults }: FaultOptionSpec = FAULT_OPTION_SPECS[kind];
      return listTargets(cluster).map((nodes) => ({
        id: [kind, ...nodes].join('.'),
        kind,
        atUs,
        title: title(nodes.length > 2 ? nodes.join(', ') : nodes.map(labelNode).join(' and ')),
        verb,
        description,
        interventions: faults(nodes).map((fault) => ({ atUs, ...fault })),
      }));
    })
    .filter(
      ({ interventions }) => !interventions.some((fault) => run.scenario.rejectFault?.(run.params, fault)),
    );
}

/** Returns the config of the run that branches off when the fault is injected. */
export const withInjectedFault = (runConfig: RunConfig, { interventions }: FaultOption): RunConfig => ({
  ...runConfig,
  interventions: [...runConfig.interventions, ...interventions],
});
