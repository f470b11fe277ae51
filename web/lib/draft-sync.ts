/**
 * Keeps drafts in step with the account. Every edit goes to the browser's storage first, so it survives a reload or a
 * lost connection, and all tabs share it. `src/lib/drafts.ts` explains how versions keep conflicting edits apart.
 */
import { create } from 'zustand';
import type { AccountApi } from '../../src/features/account/api.ts';
import { DRAFT_LIMITS, type DraftContent, type DraftVersion } from '../../src/lib/drafts.ts';
import { createApiClient } from './api.ts';
import { getDraftKey } from './drafts.ts';
import { createRequestId, isTransientError } from './http.ts';
import { deleteStoredTexts, listStoredKeys, readStoredText, writeStoredText } from './storage.ts';

const accountApi = createApiClient<AccountApi>();

/** Changes are saved this often while the user keeps typing. */
const SAVE_INTERVAL_MS = 700;
const RETRY_INTERVAL_MS = 10_000;

export interface DraftRef {
  readonly userId: string;
  readonly name: string;
}

/** The browser's copy of a draft. */
interface LocalDraft extends DraftContent {
  readonly version: string;
  /** The earlier versions that the server may have. It is absent once the server has this one. */
  readonly replaces?: readonly string[];
}

/**
 * How far saving has come. It is stored apart from the draft because a tab sees another tab's edits a moment late, so
 * writing the draft back could undo one.
 */
interface SaveProgress {
  /** The versions that were sent to the server, which may have stored them even if it didn't answer. */
  readonly sent: readonly string[];
  /** The last version that the server confirmed. */
  readonly saved?: string;
}

interface SyncState {
  readonly otherVersions?: readonly DraftVersion[];
  /** Why the last attempt to reach the account failed. */
  readonly error?: unknown;
}

/** By storage key. */
export const useSyncStates = create<Readonly<Record<string, SyncState>>>(() => ({}));
const timers = new Map<string, { readonly ref: DraftRef; readonly id: number }>();
const requests = new Map<string, Promise<void>>();

export const getStorageKey = ({ userId, name }: DraftRef): string => getDraftKey(userId, `synced/${name}`);

export const getProgressKey = ({ userId, name }: DraftRef): string =>
  getDraftKey(userId, `saving/${name}/progress`);

/** A damaged value counts as missing. Otherwise, it would break its view after every reload. */
export function parseLocalDraft(
  json: string | undefined,
  progressJson: string | undefined,
): LocalDraft | undefined {
  try {
    const draft = applyProgress(JSON.parse(json ?? ''), parseProgress(progressJson));
    const { version, text = '', whiteboard: { positions = [], notes = [], boxes = [] } = {} } = draft;
    if (typeof version !== 'string' || typeof text !== 'string') return undefined;
    const hasValidPositions = [...positions, ...notes, ...boxes].every(
      ({ x, y }) => Number.isFinite(x) && Number.isFinite(y),
    );
    return hasValidPositions ? draft : { ...draft, whiteboard: undefined };
  } catch {
    return undefined;
  }
}

function parseProgress(json: string | undefined): SaveProgress {
  try {
    const { sent, saved }: SaveProgress = JSON.parse(json ?? '');
    return { sent: [...sent], saved };
  } catch {
    return { sent: [] };
  }
}

function applyProgress(draft: LocalDraft, { sent, saved = '' }: SaveProgress): LocalDraft {
  if (!draft.replaces || draft.version === saved) return { ...draft, replaces: undefined };
  const versions = [...new Set([...draft.replaces, ...sent])];
  // The confirmed version has already replaced those before it.
  const replaces = versions.slice(Math.max(0, versions.indexOf(saved)));
  // A long outage drops attempts from the middle, which at worst leaves a needless extra version.
  const { replacedVersions } = DRAFT_LIMITS;
  replaces.splice(replacedVersions / 2, replaces.length - replacedVersions);
  return { ...draft, replaces };
}

export const readLocalDraft = (ref: DraftRef) =>
  parseLocalDraft(readStoredText(getStorageKey(ref)), readStoredText(getProgressKey(ref)));

const writeProgress = (ref: DraftRef, progress: SaveProgress | undefined) =>
  writeStoredText(getProgressKey(ref), progress && JSON.stringify(progress));

const writeLocalDraft = (ref: DraftRef, draft: LocalDraft | undefined) =>
  writeStoredText(getStorageKey(ref), draft && JSON.stringify(draft));

/** Continues from a version in the account. The next save must replace only that one, and none that this browser sent. */
function adoptVersion(ref: DraftRef, version: DraftVersion | undefined): void {
  writeProgress(ref, undefined);
  writeLocalDraft(ref, version);
}

const setSyncState = (ref: DraftRef, state: SyncState) =>
  useSyncStates.setState((states) => ({ [getStorageKey(ref)]: { ...states[getStorageKey(ref)], ...state } }));

/** Changes the given parts of a draft, and saves it shortly. */
export function editDraft(ref: DraftRef, change: DraftContent): void {
  const draft = readLocalDraft(ref);
  const replaces = draft ? (draft.replaces ?? [draft.version]) : [];
  writeLocalDraft(ref, { ...draft, ...change, version: createRequestId(), replaces });
  scheduleSync(ref, SAVE_INTERVAL_MS);
}

function scheduleSync(ref: DraftRef, delayMs: number): void {
  const key = getStorageKey(ref);
  if (!timers.has(key)) timers.set(key, { ref, id: window.setTimeout(() => void syncDraft(ref), delayMs) });
}

/** Saves the browser's changes, or loads the account's draft if there are none. It never rejects. */
export function syncDraft(ref: DraftRef): Promise<void> {
  const key = getStorageKey(ref);
  clearTimeout(timers.get(key)?.id);
  timers.delete(key);
  const request = (requests.get(key) ?? Promise.resolve()).then(async () => {
    const draft = readLocalDraft(ref);
    try {
      const otherVersions = await (draft?.replaces ? save(ref, draft, draft.replaces) : load(ref, draft));
      setSyncState(ref, { ...(otherVersions && { otherVersions }), error: undefined });
    } catch (error) {
      setSyncState(ref, { error });
      if (isTransientError(error) && readLocalDraft(ref)?.replaces) scheduleSync(ref, RETRY_INTERVAL_MS);
    }
  });
  requests.set(key, request);
  return request;
}

async function save(ref: DraftRef, draft: LocalDraft, replaces: readonly string[]) {
  const { version, text, whiteboard } = draft;
  writeProgress(ref, { sent: [...replaces, version] });
  const input = { name: ref.name, version, replaces, text, whiteboard };
  const { otherVersions } = await accountApi.call('settings/save-draft', input);
  writeProgress(ref, { sent: [version], saved: version });
  return otherVersions;
}

/** Returns the other versions, or undefined if an edit has made the response obsolete. */
async function load(ref: DraftRef, draft: LocalDraft | undefined) {
  const { versions } = await accountApi.call('settings/draft', { name: ref.name });
  if (readLocalDraft(ref)?.version !== draft?.version) return undefined;
  // If the browser's version is gone, it was replaced, deleted or erased elsewhere.
  const current = versions.find(({ version }) => version === draft?.version) ?? versions[0];
  if (current?.version !== draft?.version) adoptVersion(ref, current);
  return versions.filter((other) => other !== current);
}

/** Continues with another version. The present one stays in the account, so nothing happens until it has been saved. */
export async function switchVersion(ref: DraftRef, other: DraftVersion): Promise<void> {
  await syncDraft(ref);
  if (readLocalDraft(ref)?.replaces) return;
  adoptVersion(ref, other);
  setSyncState(ref, { otherVersions: [] });
  await syncDraft(ref);
}

/** Deletes a version from the account, and this browser's copy of it unless that has been edited. */
export async function deleteVersion(ref: DraftRef, version: string): Promise<void> {
  await accountApi.call('settings/save-draft', { name: ref.name, version, replaces: [] });
  await syncDraft(ref);
}

/** Saves every draft that has changes, including those whose page is no longer open. */
export function savePendingDrafts(userId: string): void {
  const prefix = getStorageKey({ userId, name: '' });
  for (const key of listStoredKeys(prefix)) {
    const ref = { userId, name: key.slice(prefix.length) };
    if (readLocalDraft(ref)?.replaces) void syncDraft(ref);
  }
}

/** Saves this tab's latest edits at once, for a request that makes the server read a draft. It never rejects. */
export async function flushDrafts(): Promise<void> {
  for (const { ref } of [...timers.values()]) void syncDraft(ref);
  await Promise.all(requests.values());
}

/** Deletes all of the user's drafts from their account, and then their drafts and saved results from this browser. */
export async function deleteAllDrafts(userId: string): Promise<void> {
  // A save that is under way would bring its draft back.
  for (const { id } of timers.values()) clearTimeout(id);
  timers.clear();
  await Promise.all(requests.values());
  await accountApi.call('settings/delete-drafts', {});
  deleteStoredTexts(getDraftKey(userId, ''));
  useSyncStates.setState({}, true);
}
