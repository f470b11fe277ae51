import { UserRound } from 'lucide-react';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { ManageDraftsButton } from '../components/ManageDraftsButton.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { deleteAllDrafts } from '../lib/draft-sync.ts';
import { requestJsonWithRetry } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { showToast } from '../lib/toasts.ts';
import { AssistantDialog } from './AssistantDialog.tsx';
import { LinkDialog } from './LinkDialog.tsx';

const signOut = () =>
  requestJsonWithRetry('api/sign-out', {}).then(
    () => location.assign(document.baseURI),
    (error) => showToast(`You are still signed in. ${getErrorText(error)}`),
  );

/** Shows the user's name, and opens everything that concerns their account. A member can change the name, and a guest can sign out. */
export function AccountMenu() {
  const { me, limits, rename } = useSession();
  const [dialog, setDialog] = useState<'account' | 'link' | 'assistant' | 'delete-drafts'>();
  const [, navigate] = useLocation();
  // A name that isn't saved yet outlasts the dialog's other buttons.
  const [typedName, setTypedName] = useState<string>();
  const close = () => setDialog(undefined);
  const closeAndDropName = () => {
    setTypedName(undefined);
    close();
  };
  /** The command's reply has the form, the files or the confirmation. */
  const runInChat = async (command: string) => {
    close();
    navigate('/chat/@');
    const { sendChatMessage } = await import('../chat/outbox.ts');
    await sendChatMessage({ channel: `@${me.id}` }, command);
  };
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
        <Dialog
          title="Your account"
          hasUnsavedInput={(typedName ?? me.name) !== me.name}
          onClose={closeAndDropName}
        >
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
              defaultValue={typedName ?? me.name}
              maxLength={limits.name}
              submitLabel="Save"
              onChange={setTypedName}
              onSubmit={(name) => rename(name).then(closeAndDropName)}
            />
          )}
          <section className="account-section">
            <p>
              Set your time zone and reminders, add another browser or chat, or practice with your own AI
              assistant.
            </p>
            <div className="toolbar">
              <button type="button" onClick={() => runInChat('/settings')}>
                Settings
              </button>
              {!isGuestId(me.id) && (
                <button type="button" onClick={() => setDialog('link')}>
                  Link accounts
                </button>
              )}
              <button type="button" onClick={() => setDialog('assistant')}>
                Connect an assistant
              </button>
            </div>
          </section>
          <section className="account-section">
            <p>
              Your work is saved to your account, and this browser keeps a copy of your drafts.
              {isGuestId(me.id) &&
                ' To export or erase your data, use the privacy command in Discord or Slack.'}
            </p>
            <div className="toolbar">
              <ManageDraftsButton />
              <button type="button" onClick={() => setDialog('delete-drafts')}>
                Delete all drafts
              </button>
              {!isGuestId(me.id) && (
                <>
                  <button type="button" onClick={() => runInChat('/privacy export')}>
                    Export my data
                  </button>
                  <button type="button" onClick={() => runInChat('/privacy erase')}>
                    Erase my data
                  </button>
                </>
              )}
            </div>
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
