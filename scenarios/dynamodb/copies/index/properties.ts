import type { CorrectnessProperty, PropertyMonitor } from '@quorum/sim';
import { createSettledEndOfRunMonitor } from '../properties.ts';
import type { GsiParams } from './params.ts';
import type { GsiStates } from './roles.ts';

/**
 * An index is guaranteed to catch up and never to go back to an older version. It is not guaranteed to be
 * current.
 */
export const gsiProperties: Readonly<Record<string, CorrectnessProperty<GsiParams, GsiStates>>> = {
  'no stale index queries': {
    kind: 'always',
    description: 'Index queries reflect the latest table writes. DynamoDB does not guarantee this.',
    exemptions: [
      {
        reason: 'DynamoDB updates a global secondary index asynchronously, after it acknowledges the write.',
      },
    ],
    monitor: () => createStaleQueryMonitor(),
  },
  'monotonic index updates': {
    kind: 'always',
    description: 'The index never replaces an item with an older version.',
    fold: () => ({
      start: null,
      changed(seen, { role, node, before, after }) {
        if (role !== 'gsi' || !before || !after) return seen;
        for (const [id, item] of Object.entries(before.items)) {
          const current = after.items[id];
          if (current && current.version < item.version)
            return `${node} reverted ${id} from ${item.value} (version ${item.version}) to ${current.value} (version ${current.version})`;
        }
        return seen;
      },
    }),
  },
  'index convergence': {
    kind: 'eventually',
    description: 'Once writes and faults stop, the index eventually matches the table.',
    monitor: createSettledEndOfRunMonitor(
      // A change is sent after the lag and resent every 40 ms if it is lost. The factor of 8 covers the
      // exponential tail.
      (params) => 8 * params.indexLag.mean + 130 + 8 * params.azDelay.mean,
      (world) => {
        const table = world.getState('base');
        const index = world.getState('gsi');
        if (!table || !index) return undefined;
        for (const [id, item] of Object.entries(table.items))
          if (index.items[id]?.version !== item.version)
            return `long after the last write, ${id} is ${item.value} in the table but ${index.items[id]?.value ?? 'missing'} in the index`;
        return undefined;
      },
    ),
  },
};

/**
 * Reports a query that wrongly omits or includes an item whose last write finished before the query started.
 */
export function createStaleQueryMonitor(
  onStaleQuery?: (isMissing: boolean) => void,
): PropertyMonitor<GsiStates> {
  const items = new Map<string, { value: unknown; pendingWrites: number }>();
  const puts = new Map<number, { key: string; value: unknown }>();
  const queries = new Map<number, { process: string; key: string; settledValues: Map<string, unknown> }>();
  return {
    eventKinds: ['invoke', 'return'],
    event(event) {
      if (event.kind === 'invoke' && event.f === 'put') {
        puts.set(event.op, event);
        const item = items.get(event.key) ?? { value: undefined, pendingWrites: 0 };
        items.set(event.key, { ...item, pendingWrites: item.pendingWrites + 1 });
        for (const query of queries.values()) query.settledValues.delete(event.key);
      } else if (event.kind === 'invoke' && event.f === 'query') {
        const settledValues = new Map(
          [...items].flatMap(([id, i]) => (i.pendingWrites === 0 ? [[id, i.value] as const] : [])),
        );
        queries.set(event.op, { process: event.process, key: event.key, settledValues });
      } else if (event.kind === 'return') {
        const put = puts.get(event.op);
        if (put && event.outcome === 'ok')
          items.set(put.key, {
            value: put.value,
            pendingWrites: (items.get(put.key)?.pendingWrites ?? 1) - 1,
          });
        const query = queries.get(event.op);
        queries.delete(event.op);
        if (!query || event.outcome !== 'ok') return undefined;
        const returnedIds = new Set(String(event.value).split(' '));
        for (const [id, value] of query.settledValues) {
          const isMissing = value === query.key && !returnedIds.has(id);
          const isPhantom = value !== query.key && returnedIds.has(id);
          if (!isMissing && !isPhantom) continue;
          onStaleQuery?.(isMissing);
          return isMissing
            ? `${query.process} queried the index for ${query.key} orders and missed ${id}, which is ${value} in the table`
            : `${query.process} queried the index for ${query.key} orders and got ${id}, which is ${value} in the table`;
        }
      }
      return undefined;
    },
  };
}
