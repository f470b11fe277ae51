import { renameLegacyFields, renameLegacyTag } from '@quorum/util';

/** Converts a learner's response that an earlier version stored. Anything that is not a response stays as it is. */
export function upgradeStoredResponse(stored: unknown): unknown {
  if (typeof stored !== 'object' || stored === null || !('kind' in stored)) return stored;
  return {
    ...renameLegacyFields(stored, { words: 'text', written: 'rawText' }),
    kind: renameLegacyTag(String(stored.kind), { gone: 'removed-option' }),
  };
}
