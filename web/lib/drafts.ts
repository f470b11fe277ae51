import { MINUTE_MS } from '@quorum/util';
import { throttle } from 'es-toolkit';
import { useCallback, useMemo } from 'react';
import { useSession } from './session.ts';
import { useStoredText } from './storage.ts';
import { showToast } from './toasts.ts';

export const STORAGE_FAILURE = 'This browser can’t store your draft, so copy the text before you leave.';

/** The browser's storage is full or turned off, which every further key would otherwise report again. */
const announceStorageFailure = throttle(() => showToast(STORAGE_FAILURE), MINUTE_MS, { edges: ['leading'] });

export const getDraftKey = (userId: string, name: string) => `draft/${userId}/${name}`;

/**
 * Returns unsubmitted input that stays in this browser, such as a chat message. Designs and solutions follow the account
 * instead, through `useSyncedDraft`.
 *
 * @param name Identifies the draft, as in `quiz/lesson/raft`.
 */
export function useDraft(name: string) {
  const [text, store, isStored] = useStoredText(getDraftKey(useSession().me.id, name));
  const setText = useCallback(
    (next: string | undefined) => {
      const wasStored = store(next);
      if (!wasStored && next) announceStorageFailure();
      return wasStored;
    },
    [store],
  );
  return [text, setText, isStored] as const;
}

/**
 * Like `useDraft`, for a JSON value. A value that is damaged, or that an earlier version saved in another shape, counts
 * as missing. Otherwise, it would break its view after every reload. Setting `undefined` deletes it.
 *
 * @param isValid Checks the parsed value, and may throw to reject it. Define it outside of the component.
 */
export function useJsonDraft<Value>(name: string, isValid: (value: Value) => boolean) {
  const [json, setJson] = useDraft(name);
  const value = useMemo(() => {
    try {
      const parsed: Value = JSON.parse(json ?? '');
      return isValid(parsed) ? parsed : undefined;
    } catch {
      return undefined;
    }
  }, [json, isValid]);
  return [value, (next: Value | undefined) => setJson(JSON.stringify(next))] as const;
}
