/** Reports the acknowledged writes that a run lost. */
import { formatRoundedCount, joinWithAnd } from '@quorum/util';
import type { DesignRunMetrics, WriteLoss } from '../simulation/metrics.ts';

/** A loss of writes or messages, with a clause that says where it happened. */
interface DataLoss {
  readonly count: number;
  readonly location: string;
}

const LOSS_DESCRIPTIONS: Readonly<Record<WriteLoss['cause'], (component: string) => string>> = {
  'async-call-failed': (name) => `in asynchronous calls to ${name} that failed or timed out`,
  'optional-call-failed': (name) => `in optional calls to ${name} that failed or timed out`,
  'sender-failed': (name) => `in background work on a failed instance of ${name}`,
  'not-replicated': (name) => `that ${name} had not replicated before failover`,
  'only-in-cache': (name) => `held only in the cache ${name}`,
  'only-copy': (name) => `whose only copy was in ${name}`,
};

/** Lists a run's losses, largest first. With `scope`, only those in or on the way to that component count. */
export function listDataLosses(run: DesignRunMetrics, scope?: string): readonly DataLoss[] {
  const isClient = run.clients.some(({ name }) => name === scope);
  const isInScope = (name: string) => scope === undefined || isClient || name === scope;
  const writeLosses = run.writes.losses
    .filter(({ component }) => isInScope(component))
    .map(({ cause, component, count }) => ({
      count,
      location: LOSS_DESCRIPTIONS[cause](component),
    }));
  const messageLosses = run.components.flatMap(({ name, messages }) => {
    if (messages === undefined || !isInScope(name)) return [];
    return [
      {
        count: messages.lost,
        location: `that ${name} discarded unprocessed (expired or on a failed broker)`,
      },
      { count: messages.deadLettered, location: `that ${name} dead-lettered without their being processed` },
    ];
  });
  return [...writeLosses, ...messageLosses]
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

/** Returns text such as `lost 4,012 acknowledged writes in asynchronous calls to orders that failed or timed out`. */
export function describeDataLosses(losses: readonly DataLoss[]): string {
  const parts = losses.map(
    ({ count, location }, i) =>
      `${formatRoundedCount(count)}${i > 0 ? '' : ` acknowledged write${count === 1 ? '' : 's'}`} ${location}`,
  );
  return `lost ${joinWithAnd(parts)}`;
}

/** Explains why a run without losses does not show that the design is durable, if that is the case. */
export function findDurabilityDoubt(
  { writes, components }: DesignRunMetrics,
  scope?: string,
): string | undefined {
  const exposed = components.find(({ messages }) => messages?.couldHaveLostRecords);
  if (exposed !== undefined)
    return `a broker of \`${exposed.name}\` failed while it could hold the only copy of a record, and none was lost only by chance`;
  if (writes.trackedCount === 0) return 'no write reached a database, table, bucket or queue';
  const cache = writes.cachesWithOnlyCopy.find((name) => scope === undefined || name === scope);
  return cache && `writes are held only in the cache \`${cache}\`, which loses them when an instance fails`;
}
