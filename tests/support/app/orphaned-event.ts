import type { Store } from '../../../src/app/store/index.ts';
import { type ChatEvent, getChatEventKey } from '../../../src/chat/index.ts';

/** Stores an event in the inbox as if its process had died before replying. */
export const storeOrphanedEvent = ({ deliveries }: Store, event: ChatEvent, replyContext: object = {}) =>
  deliveries.saveAndClaim({
    key: getChatEventKey(event),
    conversation: event.id,
    owner: 'dead',
    event,
    replyContext,
    at: Date.now(),
  });
