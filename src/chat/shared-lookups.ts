/** A scheduled job that checks many members at once needs the same channel for each, which would use up a rate limit. */

import { getCurrentChatEvent } from './request-context.ts';

const pendingByClient = new WeakMap<object, Map<string, Promise<unknown>>>();

/** Outside a request, a lookup shares the result of the same one if that is still under way. Nothing is kept afterward. */
export function shareLookup<Result>(
  client: object,
  key: string,
  lookUp: () => Promise<Result>,
): Promise<Result> {
  if (getCurrentChatEvent()) return lookUp();
  const pending = pendingByClient.get(client) ?? new Map<string, Promise<unknown>>();
  pendingByClient.set(client, pending);
  if (!pending.has(key))
    pending.set(
      key,
      lookUp().finally(() => pending.delete(key)),
    );
  return pending.get(key) as Promise<Result>;
}
