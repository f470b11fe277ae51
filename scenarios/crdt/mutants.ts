import type { Mutant } from '@quorum/sim';
import {
  CRDT_DEFINITIONS,
  type CrdtCounterState,
  type CrdtDefinition,
  type CrdtState,
  type CrdtTypeName,
  type CrdtUpdate,
  hasSeenCrdtUpdateId,
  type OrSetState,
} from './data-types.ts';
import type { crdtParams } from './params.ts';
import { CRDT_REPLICA_RULES, type CrdtReplicaRules, createCrdtReplicaProtocol } from './protocol.ts';

const mutateReplica = (changes: Partial<CrdtReplicaRules>) => ({
  replica: createCrdtReplicaProtocol({ ...CRDT_REPLICA_RULES, ...changes }),
});

/** Creates a replica in which some operations of one data type are replaced. */
function mutateDataType(type: CrdtTypeName, changes: Partial<CrdtDefinition<CrdtState>>) {
  const mutated: CrdtDefinition<CrdtState> = { ...CRDT_DEFINITIONS[type], ...changes };
  return mutateReplica({
    getDefinition: (requestedType) => (requestedType === type ? mutated : CRDT_DEFINITIONS[requestedType]),
  });
}

const asCounter = (data: CrdtState) => data as CrdtCounterState;
const asOrSet = (data: CrdtState) => data as OrSetState;

function addSlots(
  a: Readonly<Record<string, number>>,
  b: Readonly<Record<string, number>>,
): Record<string, number> {
  const sums: Record<string, number> = { ...a };
  for (const [by, n] of Object.entries(b)) sums[by] = (sums[by] ?? 0) + n;
  return sums;
}

export const crdtMutants: Readonly<Record<string, Mutant<typeof crdtParams>>> = {
  'sum-merge': {
    description: 'the merge adds entries instead of taking their maximum, so it is not idempotent',
    breaks: 'no spurious updates',
    roles: mutateDataType('g-counter', {
      merge: (local, remote) => ({ inc: addSlots(asCounter(local).inc, asCounter(remote).inc) }),
    }),
    preset: 'wrong-merge',
  },
  'shared-counter-entry': {
    description: 'all replicas increment the same entry, so taking the maximum loses concurrent increments',
    breaks: 'correct merged value',
    roles: mutateDataType('g-counter', {
      update: (data, update: CrdtUpdate) =>
        CRDT_DEFINITIONS['g-counter'].update(data, { ...update, by: 'all' }),
    }),
    preset: 'g-counter',
  },
  'reused-id': {
    description: 'a replica that lost its disk reuses its old replica ID',
    breaks: 'correct merged value',
    roles: mutateReplica({ createIdentity: (ctx) => ctx.nodeId }),
    preset: 'replica-lost',
  },
  'remove-by-name': {
    description:
      'a remove applies to the element instead of its observed tags, so it also cancels concurrent and later adds (a 2P-Set)',
    breaks: 'correct merged value',
    roles: mutateDataType('or-set', {
      update(data, update) {
        const next = asOrSet(CRDT_DEFINITIONS['or-set'].update(data, update));
        return removeByElementName(
          update.f === 'add' ? next : { ...next, gone: { ...next.gone, [String(update.arg)]: update.dot } },
        );
      },
      merge: (local, remote) => removeByElementName(asOrSet(CRDT_DEFINITIONS['or-set'].merge(local, remote))),
    }),
    preset: 'or-set',
    settings: { collect: false },
  },
  'tombstone-too-early': {
    description: 'a replica garbage-collects a tombstone as soon as one other replica has it',
    breaks: 'correct merged value',
    roles: mutateReplica({
      isStable: (state, ctx, dot) =>
        ctx.peers.some((peer) => hasSeenCrdtUpdateId(state.peerVersions[peer]?.versionVector ?? {}, dot)),
    }),
    preset: 'or-set',
  },
  'no-tie-break': {
    description: 'when two writes have the same timestamp, each replica keeps its own',
    breaks: 'strong eventual consistency',
    roles: mutateDataType('lww-register', {
      merge(local, remote) {
        if (!('latest' in local) || !('latest' in remote) || !remote.latest) return local;
        return !local.latest || remote.latest.time > local.latest.time ? remote : local;
      },
    }),
    preset: 'lww-register',
    settings: { resolution: 100 },
  },
  'sent-means-received': {
    description: 'a delta is assumed to be delivered once it is sent, so a lost delta is never resent',
    breaks: 'convergence',
    roles: mutateReplica({ assumesDelivery: true }),
    preset: 'g-counter',
    settings: { sync: 'delta' },
  },
  'gossips-once': {
    description: 'each replica gossips to each peer only once',
    breaks: 'convergence',
    roles: mutateReplica({ shouldKeepGossiping: false }),
    preset: 'g-counter',
  },
};

/** Adds a tombstone for every tag whose element has been removed by name, as a 2P-Set does. */
function removeByElementName(data: OrSetState): OrSetState {
  const gone: Record<string, string> = { ...data.gone };
  for (const [tag, element] of Object.entries(data.adds)) {
    const by = gone[element];
    if (by !== undefined) gone[tag] = by;
  }
  return { ...data, gone };
}
