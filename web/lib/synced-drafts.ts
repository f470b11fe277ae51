import { useEffect, useMemo, useState } from 'react';
import { type DraftVersion, EMPTY_WHITEBOARD, type Whiteboard } from '../../src/lib/drafts.ts';
import { type Drawing, getDrawing } from '../../src/lib/drawing.ts';
import {
  type DraftRef,
  deleteVersion,
  editDraft,
  getProgressKey,
  getStorageKey,
  parseLocalDraft,
  readLocalDraft,
  switchVersion,
  syncDraft,
  useSyncStates,
} from './draft-sync.ts';
import { useSession } from './session.ts';
import { useStableValue } from './stable-value.ts';
import { useStoredText } from './storage.ts';

/** Connects the judge's diagram to the positions and notes of a draft. */
export interface ArrangementBinding {
  readonly value: Whiteboard;
  onChange(value: Whiteboard): void;
  /**
   * Reports where the canvas has placed components by itself. The positions are saved only along with an edit, because
   * merely looking at a draft must not conflict with editing it elsewhere.
   */
  onAutoPlace(positions: Whiteboard['positions']): void;
}

export type SyncedDraft = ReturnType<typeof useSyncedDraft>;

/**
 * Returns a design or a solution that follows the user's account. Show `DraftStatus` and `DraftNotices` with it.
 *
 * @param name Identifies the draft, as in `exercise/raft/java`.
 */
export function useSyncedDraft(name: string) {
  const userId = useSession().me.id;
  const ref = useMemo(() => ({ userId, name }), [userId, name]);
  const [json, , isStoredInBrowser] = useStoredText(getStorageKey(ref));
  const [progressJson] = useStoredText(getProgressKey(ref));
  const draft = useMemo(() => parseLocalDraft(json, progressJson), [json, progressJson]);
  const { otherVersions = [], error } = useSyncStates((states) => states[getStorageKey(ref)]) ?? {};
  const [loadedRef, setLoadedRef] = useState<DraftRef>();
  // Saving or typing parses the draft again, which must not look like a change to the drawing.
  const drawing = useStableValue(getDrawing(draft?.whiteboard));

  useEffect(() => {
    const sync = () => void syncDraft(ref);
    void syncDraft(ref).then(() => setLoadedRef(ref));
    const listeners = new AbortController();
    for (const type of ['focus', 'online']) window.addEventListener(type, sync, listeners);
    return () => listeners.abort();
  }, [ref]);

  const arrangement: ArrangementBinding = {
    value: draft?.whiteboard ?? EMPTY_WHITEBOARD,
    onChange: (value) => editDraft(ref, { whiteboard: value }),
    onAutoPlace(positions) {
      const latest = readLocalDraft(ref);
      if (latest?.replaces && latest.text !== undefined && document.hasFocus())
        editDraft(ref, { whiteboard: { notes: latest.whiteboard?.notes ?? [], positions } });
    },
  };
  return {
    /** It is undefined until the user has changed the text. */
    text: draft?.text,
    setText: (text: string) => editDraft(ref, { text }),
    arrangement,
    drawing,
    setDrawing: (changed: Drawing) => editDraft(ref, { whiteboard: { positions: [], ...changed } }),
    /** Whether the first attempt to reach the account is over, even if it failed. */
    isLoaded: loadedRef === ref,
    version: draft?.version,
    /** Deletes the text, the positions and the notes. */
    clear: () => editDraft(ref, { text: undefined, whiteboard: undefined }),
    exists: draft?.text !== undefined || draft?.whiteboard !== undefined,
    isSavedToAccount: draft?.replaces === undefined,
    isStoredInBrowser,
    /** Why the last attempt to reach the account failed. */
    error,
    /** The versions that were saved elsewhere without knowledge of this one, newest first. */
    otherVersions: otherVersions.filter(({ version }) => version !== draft?.version),
    /** Loads a change that was made elsewhere, without waiting for the window to get the focus. */
    refresh: () => void syncDraft(ref),
    /** Saves without the usual delay, and resolves to whether the account has the draft. */
    async save() {
      await syncDraft(ref);
      return useSyncStates.getState()[getStorageKey(ref)]?.error === undefined;
    },
    switchVersion: (other: DraftVersion) => switchVersion(ref, other),
    deleteVersion: (other: DraftVersion) => deleteVersion(ref, other.version),
  };
}
