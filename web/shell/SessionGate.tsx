import { type ReactNode, useEffect, useMemo } from 'react';
import useSWRImmutable from 'swr/immutable';
import type { WebBootstrapResponse } from '../../adapters/web/wire.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { savePendingDrafts } from '../lib/draft-sync.ts';
import { requestJsonWithRetry, setExpectedUser } from '../lib/http.ts';
import { type Session, SessionContext } from '../lib/session.ts';

/** Asks a new visitor for a name, and then provides the session. The address stays, so a shared link still opens. */
export function SessionGate({ children }: { readonly children: ReactNode }) {
  const { data, error, mutate } = useSWRImmutable('api/start', (path) =>
    requestJsonWithRetry<WebBootstrapResponse>(path),
  );
  const { join, session } = useMemo(() => {
    const join = async (name: string) => {
      const me = await requestJsonWithRetry<Session['me']>('api/join', { name });
      await mutate((current) => current && { ...current, me }, { revalidate: false });
    };
    return { join, session: data?.me ? { ...data, me: data.me, rename: join } : undefined };
  }, [data, mutate]);

  const userId = session?.me.id;
  useEffect(() => {
    if (userId === undefined) return;
    setExpectedUser(userId);
    const save = () => savePendingDrafts(userId);
    save();
    const listeners = new AbortController();
    for (const type of ['online', 'visibilitychange']) window.addEventListener(type, save, listeners);
    return () => listeners.abort();
  }, [userId]);

  if (session) return <SessionContext value={session}>{children}</SessionContext>;
  if (!data && !error) return <Loading />;
  return (
    <div className="entry-card">
      <main>
        <h1>Quorum</h1>
        <p>Practice for system design interviews with a judge that shows how your design fails.</p>
        {data ? (
          <TextForm
            label="What should we call you?"
            hint="Other people here will see this name. You don't need a password or an email address."
            maxLength={data.limits.name}
            submitLabel="Join"
            onSubmit={join}
          />
        ) : (
          <ErrorMessage error={error} onRetry={() => mutate()} />
        )}
      </main>
    </div>
  );
}
