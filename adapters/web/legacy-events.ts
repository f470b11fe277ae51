/** Converts the payloads that earlier versions stored with an unanswered event. */
import { renameLegacyFields } from '@quorum/util';
import type { StoredWebEventPayload } from './answer.ts';

export const upgradeWebEventPayload = (stored: StoredWebEventPayload): StoredWebEventPayload =>
  renameLegacyFields(stored, { own: 'userMessageId', unseen: 'isPrivate' });
