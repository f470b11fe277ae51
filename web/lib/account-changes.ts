/** Follows what happens to an account elsewhere: an erasure clears this browser's drafts, and a link moves them. */
import { create } from 'zustand';
import type { AccountChange } from '../../adapters/web/wire.ts';
import { requestJson } from './http.ts';
import { forgetUser, listStoredKeys, moveStoredTexts } from './storage.ts';

/** True once the account that this tab shows is known to be erased. */
export const useIsErased = create<boolean>(() => false);

/** It never rejects. If the server can't be reached, a later call finds the change. */
async function applyAccountChange(id: string): Promise<AccountChange> {
  const change = await requestJson<AccountChange>('api/account-change', { id }).catch(
    (): AccountChange => ({}),
  );
  if (change.isErased) forgetUser(id);
  if (change.mergedInto) moveStoredTexts(id, change.mergedInto);
  return change;
}

/** Covers every account that has drafts here, including those that the browser is no longer signed in to. */
export async function updateStoredAccounts(): Promise<void> {
  const ids = new Set(listStoredKeys('draft/').flatMap((key) => key.split('/')[1] ?? []));
  await Promise.all([...ids].map(applyAccountChange));
}

/** Leaves the views of the account that this tab shows, if it was erased or merged into another. */
export async function checkOpenAccount(id: string): Promise<void> {
  if (useIsErased.getState()) return;
  const { isErased, mergedInto } = await applyAccountChange(id);
  if (isErased) useIsErased.setState(true, true);
  if (mergedInto) location.reload();
}
