/** Makes sure that what a member deletes leaves an SQLite file and its log, together with the request that deleted it. */
import { LRUCache } from 'lru-cache';
import { getChatEventKey } from '../../../chat/index.ts';
import { getCurrentChatEvent } from '../../../chat/request-context.ts';
import type { DatabaseConnection } from '../sql/index.ts';

/** A call to an endpoint has no inbox row, so its key stays here until newer ones replace it. */
const purgingEventKeys = new LRUCache<string, true>({ max: 1000 });

/** Call this in the callback that deletes a member's text or account. */
export function purgeMemberData(db: DatabaseConnection, kind: 'text' | 'account' = 'text'): void {
  db.purgeDeletedRows(kind);
  const event = getCurrentChatEvent();
  if (event) purgingEventKeys.set(getChatEventKey(event), true);
}

/** A request's inbox row outlives what it deleted, and has the member's name and a reply that may quote the text. */
export function purgeAnsweredRequest(db: DatabaseConnection, eventKey: string): void {
  if (purgingEventKeys.delete(eventKey)) db.purgeDeletedRows('request');
}
