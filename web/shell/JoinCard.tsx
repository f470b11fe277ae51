import { useState } from 'react';
import type { TakenName, WebBootstrapResponse } from '../../adapters/web/wire.ts';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { requestJsonWithRetry } from '../lib/http.ts';

interface JoinCardProps extends Pick<WebBootstrapResponse, 'example' | 'limits'> {
  /** @param wantsLink Whether to ask for another account's code next. */
  onJoin(name: string, wantsLink: boolean): Promise<unknown>;
}

/** Asks for a name. If someone has it, this explains how to get back into that account before it makes another. */
export function JoinCard({ example, limits, onJoin }: JoinCardProps) {
  const [wantsLink, setWantsLink] = useState(false);
  const [taken, setTaken] = useState<TakenName & { readonly typed: string }>();
  const submit = async (typed: string) => {
    const found = wantsLink ? {} : await requestJsonWithRetry<TakenName>('api/taken-name', { name: typed });
    if (found.name) setTaken({ ...found, typed });
    else await onJoin(typed, wantsLink);
  };
  return (
    <section className="card stack">
      {/* A server without the example may be a group's, where joining isn't only for studying alone. */}
      <h2>{example === 'offered' ? 'Study alone' : 'Study alone or with your group'}</h2>
      <TextForm
        label="What should we call you?"
        hint="Other people here will see this name. You don't need a password or an email address."
        maxLength={limits.name}
        submitLabel="Join"
        shouldFocus={false}
        onSubmit={submit}
      />
      <label className="toolbar hint">
        <input type="checkbox" checked={wantsLink} onChange={({ target }) => setWantsLink(target.checked)} />I
        already have an account in another browser or in chat
      </label>
      {wantsLink && <p className="hint">Join with any name. You will then link this browser with a code.</p>}
      {taken && (
        <TakenNameDialog
          {...taken}
          onJoin={(link) => onJoin(taken.typed, link)}
          onClose={() => setTaken(undefined)}
        />
      )}
    </section>
  );
}

interface TakenNameDialogProps extends TakenName {
  onJoin(wantsLink: boolean): Promise<unknown>;
  onClose(): void;
}

function TakenNameDialog({ name, command, onJoin, onClose }: TakenNameDialogProps) {
  const [error, setError] = useState<unknown>();
  return (
    <Dialog title="That name is taken" className="share" onClose={onClose}>
      <div className="stack">
        <p>
          <bdi>{name}</bdi> already has an account here. If that is you, your work is safe, and a sign-in link
          takes you back to it.
        </p>
        {command ? (
          <CopyField label="Run this in a terminal, and open the link that it prints" text={command} />
        ) : (
          <p>
            Ask whoever runs this server for one. They make it with <code>quorum sign-in</code>.
          </p>
        )}
      </div>
      <section className="account-section">
        <p>If you are still signed in somewhere else, you can use a code from there instead.</p>
        <button type="button" onClick={() => onJoin(true).catch(setError)}>
          Link with a code
        </button>
      </section>
      <section className="account-section">
        <p>If it isn’t you, choose another name. A new account with this one gets a number after it.</p>
        <button type="button" onClick={() => onJoin(false).catch(setError)}>
          Start a new account
        </button>
      </section>
      {error !== undefined && <ErrorMessage error={error} />}
    </Dialog>
  );
}
