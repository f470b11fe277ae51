import type { NodeContext, StatesByRole } from '@quorum/sim';
import {
  createRetryingClient,
  describeNodesByRole,
  describeRetryingClient,
  listAssignments,
  pickRandomElement,
} from '@quorum/sim';
import { CRDT_DEFINITIONS } from './data-types.ts';
import type { CrdtParams } from './params.ts';
import { createCrdtReplicaProtocol } from './protocol.ts';

/** Spreads clients evenly over the replicas, so that a partition leaves some on each side. */
const getCrdtReplicaForClient = (name: string, params: CrdtParams): string =>
  `n${1 + Math.floor(((Number(name.slice(1)) - 1) * params.nodes) / Math.max(1, params.clients))}`;

const ELEMENTS = ['a', 'b', 'c'];
const READ = { f: 'read', key: '', value: null };

/** Each client talks only to its nearby replica. */
const clientProtocol = createRetryingClient<CrdtParams>({
  servers: (ctx) => ctx.nodesWithRole('replica'),
  initialServer: (ctx) => getCrdtReplicaForClient(ctx.nodeId, ctx.params),
  thinkTime: (params) => params.think,
  retryMs: () => 200,
  timeoutMs: () => 200,
  failover: 'up',
  userOperations: { update: (ctx, _n, op) => chooseUpdate(ctx, op), read: () => READ },
  nextOperation(ctx, _n, op) {
    if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return undefined;
    return ctx.random() < ctx.params.reads ? READ : chooseUpdate(ctx, op);
  },
});

function chooseUpdate(ctx: NodeContext<CrdtParams>, op: number) {
  switch (ctx.params.type) {
    case 'g-counter':
      return { f: 'inc', key: '', value: ctx.randomInt(1, 3) };
    case 'pn-counter':
      return { f: ctx.random() < 0.5 ? 'inc' : 'dec', key: '', value: ctx.randomInt(1, 3) };
    case 'or-set': {
      const element = pickRandomElement(ctx, ELEMENTS);
      return { f: ctx.random() < 0.6 ? 'add' : 'remove', key: '', value: element };
    }
    case 'lww-register':
      return { f: 'write', key: '', value: `v${op}` };
  }
}

export const crdtRoles = { replica: createCrdtReplicaProtocol(), client: clientProtocol };

export type CrdtStates = StatesByRole<typeof crdtRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<CrdtStates, CrdtParams>({
  replica: ({ data, versionVector }, { type }) => ({
    fields: {
      Value: CRDT_DEFINITIONS[type].value(data),
      'Version vector': listAssignments(versionVector),
      ...('inc' in data && {
        Increments: listAssignments(data.inc),
        Decrements: data.dec && listAssignments(data.dec),
      }),
      ...('adds' in data && {
        'Tagged elements': listAssignments(data.adds),
        Tombstones: Object.keys(data.gone),
      }),
    },
  }),
  client: describeRetryingClient,
});
