import { useState } from 'react';
import type { AccountApi, LinkPreview } from '../../src/features/account/api.ts';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { createApiClient } from '../lib/api.ts';

const accountApi = createApiClient<AccountApi>();

/** Links this browser to an account with a code from that account. A name alone never opens one. */
export function LinkDialog({ onClose }: { onClose(): void }) {
  const [owner, setOwner] = useState<LinkPreview>();
  const [ownCode, setOwnCode] = useState<string>();
  const [error, setError] = useState<unknown>();
  const [isAnswerLeft, setAnswerLeft] = useState(false);
  const createCode = () =>
    accountApi.call('settings/create-link-code', {}).then(({ code }) => setOwnCode(code), setError);
  const link = ({ code }: LinkPreview) =>
    accountApi
      .call('settings/link', { code })
      .then((result) => (result.isAnswerLeft ? setAnswerLeft(true) : location.reload()), setError);
  if (isAnswerLeft)
    return (
      <Dialog title="Your accounts are linked" onClose={() => location.reload()}>
        <p>
          An answer of yours couldn’t be changed in a daily question’s thread. Quorum will keep trying for a
          day. If the old one is still there, ask a moderator to delete it.
        </p>
      </Dialog>
    );
  return (
    <Dialog title="Link accounts" className="share" onClose={onClose}>
      {owner ? (
        <div className="stack">
          <p>
            Link this browser with <bdi>{owner.name}</bdi> ({owner.platformNames.join(', ')})? The two
            histories will be merged, and either account will be able to read, export and erase all of it.{' '}
            <strong>This can’t be undone.</strong> Continue only if you created this code yourself.
          </p>
          <p className="hint">
            Where both accounts have a name, a setting or a result for the same sketch, the older account’s is
            kept.
          </p>
          <div className="toolbar">
            <button type="button" className="primary" onClick={() => link(owner)}>
              Link accounts
            </button>
          </div>
        </div>
      ) : (
        <div className="stack">
          <p>
            To continue with an existing account, get a code where you are signed in to it. In a browser,
            press your name and then <strong>Link accounts</strong>. In Discord or Slack, it is in your
            settings.
          </p>
          <TextForm
            label="Code from your other account"
            maxLength={20}
            submitLabel="Continue"
            onSubmit={(code) => accountApi.call('settings/preview-link', { code }).then(setOwner)}
          />
          <section className="account-section stack">
            {ownCode ? (
              <>
                <CopyField label="Enter this code in your other browser" text={ownCode} />
                <span className="hint">
                  It works once, for 10 minutes. Anyone who has it can take over your account.
                </span>
              </>
            ) : (
              <div>
                <button type="button" onClick={createCode}>
                  Get a code for this account
                </button>
              </div>
            )}
          </section>
        </div>
      )}
      {error !== undefined && <ErrorMessage error={error} />}
    </Dialog>
  );
}
