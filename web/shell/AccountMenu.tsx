import { UserRound } from 'lucide-react';
import { useState } from 'react';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { ManageDraftsButton } from '../components/ManageDraftsButton.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { showToast } from '../components/Toasts.tsx';
import { deleteAllDrafts } from '../lib/draft-sync.ts';
import { requestJsonWithRetry } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { AssistantDialog } from './AssistantDialog.tsx';
import { LinkDialog } from './LinkDialog.tsx';

const signOut = () =>
  requestJsonWithRetry('api/sign-out', {}).then(
    () => location.assign(document.baseURI),
    (error) => showToast(`You are still signed in. ${getErrorText(error)}`),
  );

/** Shows the user's name, and lets them link accounts, connect an assistant or delete their drafts. A member can change the name, and a guest can sign out. */
export function AccountMenu() {
  const { me, limits, rename } = useSession();
  const [dialog, setDialog] = useState<'account' | 'link' | 'assistant' | 'delete-drafts'>();
  const close = () => setDialog(undefined);
  return (
    <>
      <button
        type="button"
        className="ghost account"
        aria-label={`${me.name}: your account`}
        onClick={() => setDialog('account')}
      >
        <UserRound />
        <span dir="auto">{me.name}</span>
      </button>
      {dialog === 'account' && (
        <Dialog title="Your account" onClose={close}>
          {isGuestId(me.id) ? (
            <section className="stack">
              <p>You signed in with a link from Discord or Slack, and have the name that you use there.</p>
              <div className="toolbar">
                <button type="button" onClick={signOut}>
                  Sign out
                </button>
              </div>
            </section>
          ) : (
            <TextForm
              label="Name"
              defaultValue={me.name}
              maxLength={limits.name}
              submitLabel="Save"
              onSubmit={(name) => rename(name).then(close)}
            />
          )}
          {!isGuestId(me.id) && (
            <section className="account-section">
              <p>Use one account in several browsers, or in Discord and Slack.</p>
              <button type="button" onClick={() => setDialog('link')}>
                Link accounts
              </button>
            </section>
          )}
          <section className="account-section">
            <p>Practice with your own AI assistant, and see the results here.</p>
            <button type="button" onClick={() => setDialog('assistant')}>
              Connect an assistant
            </button>
          </section>
          <section className="account-section">
            <p>
              Your code and designs are saved to your account. This browser keeps a copy, along with your
              unsent text and latest results, which erasing your account doesn’t delete.
            </p>
            <ManageDraftsButton />{' '}
            <button type="button" onClick={() => setDialog('delete-drafts')}>
              Delete all drafts
            </button>
          </section>
        </Dialog>
      )}
      {dialog === 'link' && <LinkDialog onClose={close} />}
      {dialog === 'assistant' && <AssistantDialog onClose={close} />}
      {dialog === 'delete-drafts' && (
        <ConfirmDialog
          title="Delete your drafts?"
          confirmLabel="Delete drafts"
          onClose={close}
          onConfirm={() =>
            deleteAllDrafts(me.id).then(
              () => showToast('Your drafts were deleted.'),
              (error) => showToast(`Nothing was deleted. ${getErrorText(error)}`),
            )
          }
        >
          Your drafts will be deleted from your account and this browser, along with the results saved here.
          This can’t be undone.
        </ConfirmDialog>
      )}
    </>
  );
}
