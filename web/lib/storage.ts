/** Text that is kept in the browser. It survives a reload and is shared by all open tabs. */
import { useCallback, useSyncExternalStore } from 'react';

/** Holds the values that the browser refused to store, because storage is full or turned off. */
const unsavedValues = new Map<string, string | undefined>();
/** The users whose keys are refused, because a request that was under way could otherwise store one again. */
const forgottenUserIds = new Set<string>();
const listeners = new Set<() => void>();

export function readStoredText(key: string): string | undefined {
  if (unsavedValues.has(key)) return unsavedValues.get(key);
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a value, or deletes it if it is undefined. Returns false if the change would not survive a reload. */
export function writeStoredText(key: string, value: string | undefined): boolean {
  if (value !== undefined && [...forgottenUserIds].some((id) => key.includes(id))) return false;
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
    unsavedValues.delete(key);
  } catch {
    unsavedValues.set(key, value);
  }
  for (const listener of listeners) listener();
  return !unsavedValues.has(key);
}

export function listStoredKeys(prefix: string): string[] {
  const keys = [...unsavedValues.keys()];
  try {
    keys.push(...Object.keys(localStorage));
  } catch {
    // Storage is turned off, so it holds nothing.
  }
  return keys.filter((key) => key.startsWith(prefix));
}

/** Deletes every value whose key starts with `prefix`. */
export function deleteStoredTexts(prefix: string): void {
  for (const key of listStoredKeys(prefix)) writeStoredText(key, undefined);
}

/** Deletes every value whose key has a user's id in it. */
export function deleteUserTexts(id: string): void {
  for (const key of listStoredKeys('')) if (key.includes(id)) writeStoredText(key, undefined);
}

/** Like `deleteUserTexts`, but also stores no more of those values. */
export function forgetUser(id: string): void {
  forgottenUserIds.add(id);
  deleteUserTexts(id);
}

/** Gives one user's values to another. Where both have one, each keeps its own. */
export function moveStoredTexts(fromUserId: string, toUserId: string): void {
  for (const key of listStoredKeys('')) {
    const newKey = key.replaceAll(fromUserId, toUserId);
    if (readStoredText(newKey) === undefined && writeStoredText(newKey, readStoredText(key)))
      writeStoredText(key, undefined);
  }
}

/** Calls the listener after a change in this tab or another one, and returns a function that unsubscribes. */
export function subscribeToStorage(listener: () => void): () => void {
  listeners.add(listener);
  window.addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    window.removeEventListener('storage', listener);
  };
}

/** Like `useState`, for a stored value. The third element is false if the value would not survive a reload. */
export function useStoredText(key: string) {
  const value = useSyncExternalStore(subscribeToStorage, () => readStoredText(key));
  const setValue = useCallback((text: string | undefined) => writeStoredText(key, text), [key]);
  return [value, setValue, !unsavedValues.has(key)] as const;
}
