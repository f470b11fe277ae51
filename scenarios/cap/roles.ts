import type { NodeContext, StatesByRole } from '@quorum/sim';
import {
  createRetryingClient,
  describeNodesByRole,
  describeRetryingClient,
  GET_AND_PUT,
  listAssignments,
  pickRandomElement,
} from '@quorum/sim';
import { createApReplicaProtocol } from './ap-replica.ts';
import { createCpReplicaProtocol } from './cp-replica.ts';
import type { CapParams } from './params.ts';

const KEYS = ['x', 'y', 'z'];

/**
 * Each client talks only to its nearby replica, so the run shows whether that one replica stays available.
 */
const clientProtocol = createRetryingClient<CapParams>({
  servers: listReplicas,
  initialServer: (ctx) => getHomeReplica(ctx.nodeId, ctx.params.nodes, ctx.params.clients),
  thinkTime: (params) => params.think,
  retryMs: (params) => params.clientTimeout,
  timeoutMs: (params) => params.clientTimeout,
  failover: 'up',
  userOperations: GET_AND_PUT,
  nextOperation(ctx, _n, op) {
    if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return undefined;
    const key = pickRandomElement(ctx, KEYS.slice(0, ctx.params.keys));
    const isWrite = ctx.random() < ctx.params.writes;
    return isWrite ? { f: 'put', key, value: op } : { f: 'get', key, value: null };
  },
});

function listReplicas(ctx: NodeContext<CapParams>): readonly string[] {
  return ctx.nodesWithRole(ctx.params.mode === 'cp' ? 'quorum' : 'eventual');
}

/** Spreads clients evenly over the replicas, so that a partition leaves some on each side. */
const getHomeReplica = (name: string, nodes: number, clientCount: number): string =>
  `n${1 + Math.floor(((Number(name.slice(1)) - 1) * nodes) / Math.max(1, clientCount))}`;

export const capRoles = {
  quorum: createCpReplicaProtocol(),
  eventual: createApReplicaProtocol(),
  client: clientProtocol,
};

export type CapStates = StatesByRole<typeof capRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<CapStates>({
  quorum: ({ versionsByKey, activeOperations, isRefusingRequests }) => ({
    fields: {
      Data: listAssignments(versionsByKey, ({ value, count }) => `${value} (version ${count})`),
      'Waiting for a quorum': activeOperations.length,
      'Rejecting requests': isRefusingRequests,
    },
  }),
  eventual: ({ versionsByKey }) => ({
    fields: {
      Data: listAssignments(versionsByKey, (versions) => versions.map(({ value }) => value).join(' | ')),
      'Keys with siblings': Object.keys(versionsByKey).filter((key) => (versionsByKey[key]?.length ?? 0) > 1),
    },
  }),
  client: describeRetryingClient,
});
