import type { StatesByRole } from '@quorum/sim';
import { createRetryingClient, GET_AND_PUT, parseDistribution, pickRandomElement } from '@quorum/sim';
import { CURRENT_LEADER_ALIAS } from './leader.ts';
import type { RaftParams } from './params.ts';
import { createRaftProtocol } from './protocol.ts';

const KEYS = ['x', 'y', 'z', 'u', 'v'];

/** Clients put and get a few keys, slowly enough for a reader to follow. */
const clients = createRetryingClient<RaftParams>({
  servers: (ctx) => ctx.nodesWithRole('server').slice(0, ctx.params.nodes),
  thinkTime: (params) => params.think,
  retryMs: (params) => params.retry,
  timeoutMs: (params) => params.clientTimeout,
  userOperations: GET_AND_PUT,
  nextOperation(ctx, _n, op) {
    const key = pickRandomElement(ctx, KEYS.slice(0, ctx.params.keys));
    const isReader = Number(ctx.nodeId.slice(1)) <= ctx.params.readers;
    const isWrite = !isReader && ctx.random() < ctx.params.writes;
    return isWrite ? { f: 'put', key, value: op } : { f: 'get', key, value: null };
  },
});

/** The operator changes the membership one server at a time and retries until each change succeeds. */
const operator = createRetryingClient<RaftParams>({
  servers: (ctx) => ctx.nodesWithRole('server').slice(0, ctx.params.nodes),
  thinkTime: (params) => parseDistribution(`fixed:${params.changeAt > 0 ? params.changeAt : 0.001}`),
  retryMs: (params) => params.retry,
  timeoutMs: (params) => params.duration,
  nextOperation(ctx, requestIndex) {
    const { change, nodes, spare } = ctx.params;
    if (change === 'grow' && requestIndex < spare)
      return { f: 'add', key: 'members', value: `n${nodes + 1 + requestIndex}` };
    if (change === 'remove-leader' && requestIndex === 0)
      return { f: 'remove', key: 'members', value: CURRENT_LEADER_ALIAS };
    return undefined;
  },
});

export const raftRoles = { server: createRaftProtocol(), client: clients, operator };

export type RaftStates = StatesByRole<typeof raftRoles>;
