import { HOUR_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { type ChatEvent, getAccountKey, type Reply } from './index.ts';

/** Remembers each user's latest message of a `Reply.series`, in whatever form the adapter needs to delete it. */
export class ReplySeriesTracker<Message extends object | string> {
  readonly #latest = new LRUCache<string, { eventId: string; message: Message }>({ max: 1000, ttl: HOUR_MS });

  /** Records the message that shows a reply, and returns the one that it makes obsolete, if any. */
  swap({ id, user }: ChatEvent, { series }: Reply, message: Message): Message | undefined {
    if (series === undefined) return undefined;
    const key = `${getAccountKey(user)} ${series}`;
    const previous = this.#latest.get(key);
    this.#latest.set(key, { eventId: id, message });
    // A reply that is shown again after a failure must not delete itself.
    return previous?.eventId === id ? undefined : previous?.message;
  }
}
