/** The account's endpoints. `src/lib/drafts.ts` explains how drafts are named and versioned. */
import type { DraftSave, DraftSummary, DraftVersion } from '../../lib/drafts.ts';

export interface LinkPreview {
  /** The code as `settings/link` takes it. */
  readonly code: string;
  /** The name of the account that created the code. */
  readonly name: string;
  readonly platformNames: readonly string[];
}

export type AccountApi = {
  /** Returns a code that links another account to the requester's. It works once, for ten minutes. */
  'settings/create-link-code': { input: Record<string, never>; output: { code: string } };
  'settings/preview-link': { input: { code: string }; output: LinkPreview };
  /**
   * Permanently merges the requester's account with the one that created the code. `isAnswerLeft` is true if that
   * withdrew an answer that is still in its thread.
   */
  'settings/link': { input: { code: string }; output: { isAnswerLeft: boolean } };
  /** Lists every version of the requester's drafts, oldest first. */
  'settings/drafts': { input: Record<string, never>; output: { drafts: readonly DraftSummary[] } };
  /** Returns the versions of one of the requester's drafts, newest first. */
  'settings/draft': { input: { name: string }; output: { versions: readonly DraftVersion[] } };
  /** Saves a version, and returns those that conflict with it. */
  'settings/save-draft': { input: DraftSave; output: { otherVersions: readonly DraftVersion[] } };
  'settings/delete-drafts': { input: Record<string, never>; output: Record<string, never> };
  /** Returns when the requester created their assistant's token, in epoch milliseconds, if they have one. */
  'settings/assistant': { input: Record<string, never>; output: { createdAt?: number } };
  /** Replaces the requester's token. It can't be read again. */
  'settings/create-token': { input: Record<string, never>; output: { token: string } };
  'settings/revoke-token': { input: Record<string, never>; output: Record<string, never> };
};
