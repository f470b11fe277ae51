import { useState } from 'react';
import { listClientSetups, MCP_PATH } from '../../src/chat/assistant-tokens.ts';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import type { AccountApi } from '../../src/features/account/api.ts';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ALWAYS_RELOAD, createApiClient } from '../lib/api.ts';
import { useSession } from '../lib/session.ts';

const accountApi = createApiClient<AccountApi>();

/** Creates and revokes the token that connects an AI assistant. A new token is shown only until the dialog closes. */
export function AssistantDialog({ onClose }: { onClose(): void }) {
  const isGuest = isGuestId(useSession().me.id);
  const { data, error: loadError, mutate } = accountApi.useQuery('settings/assistant', {}, ALWAYS_RELOAD);
  const [token, setToken] = useState<string>();
  const [error, setError] = useState<unknown>();
  const [isBusy, setIsBusy] = useState(false);
  const changeToken = async (endpoint: 'settings/create-token' | 'settings/revoke-token') => {
    setIsBusy(true);
    setError(undefined);
    await accountApi.call(endpoint, {}).then((output) => setToken(output.token), setError);
    await mutate();
    setIsBusy(false);
  };
  const url = new URL(MCP_PATH, document.baseURI).href;
  const createdAt = data?.createdAt;
  return (
    <Dialog title="Connect an assistant" onClose={onClose}>
      <section className="stack assistant-setup">
        <p>
          With a token, an AI assistant can use Quorum as you and share your progress. Assistants that require
          OAuth, such as ChatGPT, can’t connect.
        </p>
        <p role="status">
          {token
            ? 'Copy your setup now, because the token isn’t shown again. Anyone who has it can read and add to your work.'
            : data &&
              (createdAt
                ? `You created your token on ${new Date(createdAt).toLocaleDateString()}.`
                : 'You don’t have a token.')}
        </p>
        {token &&
          [
            ...listClientSetups(url, token),
            { label: 'Address for other clients', text: url },
            { label: 'Bearer token', text: token },
          ].map((setup) => (
            <div key={setup.text}>
              <CopyField {...setup} />
            </div>
          ))}
        {isGuest && (
          <p>
            To create one, use <code>/settings assistant</code> in Discord or Slack.
          </p>
        )}
        {Boolean(error ?? loadError) && <ErrorMessage error={error ?? loadError} />}
        <div className="toolbar">
          {!isGuest && (
            <button
              type="button"
              disabled={isBusy || !data}
              onClick={() => changeToken('settings/create-token')}
            >
              {createdAt ? 'Replace token' : 'Create token'}
            </button>
          )}
          {createdAt !== undefined && (
            <button type="button" disabled={isBusy} onClick={() => changeToken('settings/revoke-token')}>
              Revoke token
            </button>
          )}
        </div>
      </section>
    </Dialog>
  );
}
