import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import type { DraftVersion } from '../../src/lib/drafts.ts';
import { STORAGE_FAILURE } from '../lib/drafts.ts';
import { isTransientError } from '../lib/http.ts';
import type { SyncedDraft } from '../lib/synced-drafts.ts';
import { showToast } from '../lib/toasts.ts';
import { ConfirmDialog } from './ConfirmDialog.tsx';
import { ErrorMessage, getErrorText, showErrorToast } from './ErrorMessage.tsx';
import { LocalTime } from './RichText.tsx';

export const announceBrowserSave = (isStored: boolean): void =>
  showToast(isStored ? 'Your draft is saved in this browser.' : STORAGE_FAILURE);

/** Saves a draft at once, and tells the user where it is. */
export async function saveAndAnnounce(draft: SyncedDraft): Promise<void> {
  if (!draft.exists) showToast('There are no changes to save.');
  else if (await draft.save()) showToast('Your draft is saved to your account.');
  else announceBrowserSave(draft.isStoredInBrowser);
}

/** Says in a few words where a draft is saved. */
export function DraftStatus({ draft }: { readonly draft: SyncedDraft }) {
  if (!draft.exists) return null;
  if (draft.isSavedToAccount) return 'Draft saved';
  if (draft.error === undefined) return 'Saving…';
  return draft.isStoredInBrowser ? 'Saved in this browser only' : 'Not saved';
}

/** Shows what needs the user's attention: a draft that can't be saved, and versions that conflict with it. */
export function DraftNotices({ draft }: { readonly draft: SyncedDraft }) {
  const [deleting, setDeleting] = useState<DraftVersion>();
  const { error, isSavedToAccount, isStoredInBrowser, otherVersions } = draft;
  const hasFailed = error !== undefined && !isSavedToAccount;
  return (
    <>
      {hasFailed && !isTransientError(error) && (
        <ErrorMessage error={`This draft can’t be saved to your account. ${getErrorText(error)}`} />
      )}
      {hasFailed && !isStoredInBrowser && <ErrorMessage error={STORAGE_FAILURE} />}
      {otherVersions.map((other) => (
        <div key={other.version} className="callout warning draft-conflict" role="alert">
          <TriangleAlert />
          <p>
            This draft was edited in two places, and both versions are kept. The other is from{' '}
            <LocalTime epochMs={other.savedAt} />.
          </p>
          <button type="button" onClick={() => draft.switchVersion(other)}>
            Switch to it
          </button>
          <button type="button" onClick={() => setDeleting(other)}>
            Delete it
          </button>
        </div>
      ))}
      {deleting && (
        <ConfirmDialog
          title="Delete the other version?"
          confirmLabel="Delete version"
          onConfirm={() => draft.deleteVersion(deleting).catch(showErrorToast)}
          onClose={() => setDeleting(undefined)}
        >
          The version that you see now stays. This can’t be undone.
        </ConfirmDialog>
      )}
    </>
  );
}
