import { addTraceNote, type NodeContext, send } from '@quorum/sim';
import type { KclLease } from './messages.ts';
import type { KclParams } from './params.ts';
import type { KclWorkerEffect, KclWorkerRules, KclWorkerState } from './state.ts';

/**
 * Updates the worker's copy of a lease row and records when its counter last changed, which is how expiry is
 * detected.
 */

export const updateCachedLeaseRow = (
  state: KclWorkerState,
  row: KclLease,
  ctx: NodeContext<KclParams>,
): KclWorkerState => ({
  ...state,
  leaseTableRows: state.leaseTableRows.some((r) => r.shard === row.shard)
    ? state.leaseTableRows.map((r) => (r.shard === row.shard ? row : r))
    : [...state.leaseTableRows, row],
  lastCounterChange:
    state.lastCounterChange[row.shard]?.counter === row.counter
      ? state.lastCounterChange
      : { ...state.lastCounterChange, [row.shard]: { counter: row.counter, observedAtUs: ctx.uptimeUs } },
});

/** Requests every expired lease, plus unowned leases up to this worker's fair share. */
export function requestAvailableLeases(
  state: KclWorkerState,
  rules: KclWorkerRules,
  ctx: NodeContext<KclParams>,
): KclWorkerEffect[] {
  const activeLeases = state.leaseTableRows.filter((r) => !r.ended);
  const fairShare = Math.ceil(activeLeases.length / (ctx.peers.length + 1));
  let ownedCount = Object.keys(state.leases).length;
  const effects: KclWorkerEffect[] = [];
  for (const row of activeLeases) {
    if (state.leases[row.shard]) continue;
    const unchangedForUs = ctx.uptimeUs - (state.lastCounterChange[row.shard]?.observedAtUs ?? ctx.uptimeUs);
    const isExpired = unchangedForUs >= ctx.params.failoverTimeMillis * 1000;
    const isFree = row.owner === null && ownedCount < fairShare;
    const shouldSteal = !rules.waitsForExpiry && row.owner !== ctx.nodeId && unchangedForUs > 0;
    if (!isFree && !isExpired && !shouldSteal) continue;
    ownedCount++;
    effects.push(
      send('leases', { type: 'Take', shard: row.shard, counter: row.counter }, row.shard),
      ...(row.owner === null
        ? []
        : [
            addTraceNote(
              `sees that ${row.owner} has not renewed its lease on ${row.shard} for ${Math.round(unchangedForUs / 1e5) / 10} s`,
            ),
          ]),
    );
  }
  return effects;
}

/** Creates leases for the child shards whose parents have all reached SHARD_END. */
export function requestChildLeaseCreation(state: KclWorkerState, rules: KclWorkerRules): KclWorkerEffect[] {
  if (!rules.createsChildren) return [];
  const known = new Set(state.leaseTableRows.map((r) => r.shard));
  const childShards = new Map(state.leaseTableRows.flatMap((r) => r.children).map((k) => [k.id, k]));
  return [...childShards.values()]
    .filter((k) => !known.has(k.id))
    .filter((k) => k.parents.every((id) => state.leaseTableRows.find((r) => r.shard === id)?.ended))
    .map((k) => send('leases', { type: 'Create', ...k }, k.id));
}
