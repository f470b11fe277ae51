import { lazy, useEffect, useMemo, useState } from 'react';
import useSWRImmutable from 'swr/immutable';
import { Link, useRoute } from 'wouter';
import type { WebBootstrapResponse } from '../adapters/web/wire.ts';
import { PendingPage } from './components/Page.tsx';
import { ExampleOffer } from './example/ExampleOffer.tsx';
import { checkOpenAccount, updateStoredAccounts, useIsErased } from './lib/account-changes.ts';
import { savePendingDrafts } from './lib/draft-sync.ts';
import { requestJsonWithRetry, setExpectedUser } from './lib/http.ts';
import { type Session, SessionContext } from './lib/session.ts';
import { AccountMenu } from './shell/AccountMenu.tsx';
import { JoinCard } from './shell/JoinCard.tsx';
import { LinkDialog } from './shell/LinkDialog.tsx';
import { Shell, ViewBoundary } from './shell/Shell.tsx';
import { Welcome } from './shell/Welcome.tsx';
import { watchDeletedStories } from './stories/deleted-stories.ts';

const ExampleShell = lazy(() => import('./example/ExampleShell.tsx'));
const ErasedPage = lazy(() => import('./shell/ErasedPage.tsx'));

/** How long an open page can go on showing an account that was erased somewhere else. */
const ACCOUNT_CHECK_INTERVAL_MS = 5000;

/** The drafts must be under the right account before a view reads them. */
async function loadSession(path: string): Promise<WebBootstrapResponse> {
  const [session] = await Promise.all([
    requestJsonWithRetry<WebBootstrapResponse>(path),
    updateStoredAccounts(),
  ]);
  return session;
}

/**
 * Shows the app once the visitor has chosen a name. Until then, only simulations and the steps to add the bot open, because they need no account.
 * The address stays, so a shared link still opens afterward.
 */
export function SessionGate() {
  const query = useSWRImmutable('api/start', loadSession);
  const { data, mutate } = query;
  const [isSimulation] = useRoute('/simulate/:scenario?');
  const [isAddBot] = useRoute('/add-bot');
  const [wantsLink, setWantsLink] = useState(false);
  const isErased = useIsErased();
  const { saveName, session } = useMemo(() => {
    const saveName = async (name: string) => {
      const me = await requestJsonWithRetry<Session['me']>('api/join', { name });
      await mutate((current) => current && { ...current, me }, { revalidate: false });
      return me.name;
    };
    return { saveName, session: data?.me ? { ...data, me: data.me, rename: saveName } : undefined };
  }, [data, mutate]);

  const userId = session?.me.id;
  useEffect(() => {
    if (userId === undefined) return;
    const check = () => void checkOpenAccount(userId);
    setExpectedUser(userId, check);
    const timer = setInterval(check, ACCOUNT_CHECK_INTERVAL_MS);
    const save = () => savePendingDrafts(userId);
    save();
    const listeners = new AbortController();
    for (const type of ['online', 'visibilitychange'])
      for (const listener of [save, check]) window.addEventListener(type, listener, listeners);
    watchDeletedStories(userId, listeners.signal);
    return () => {
      clearInterval(timer);
      listeners.abort();
    };
  }, [userId]);

  if (isErased)
    return (
      <Shell>
        <ErasedPage />
      </Shell>
    );
  if (session?.example === 'inside')
    return (
      <SessionContext value={session}>
        <ViewBoundary>
          <ExampleShell />
        </ViewBoundary>
      </SessionContext>
    );
  if (session)
    return (
      <SessionContext value={session}>
        <Shell account={<AccountMenu />} />
        {wantsLink && <LinkDialog onClose={() => setWantsLink(false)} />}
      </SessionContext>
    );
  if (!data) return <PendingPage query={query} />;
  if (isSimulation || isAddBot)
    return (
      <Shell
        account={
          <Link className="button" href="/">
            Join
          </Link>
        }
      />
    );

  const join = (name: string, shouldLink: boolean) => {
    setWantsLink(shouldLink);
    return saveName(name);
  };
  return (
    <Shell>
      <Welcome>
        <ExampleOffer example={data.example} />
        <JoinCard example={data.example} limits={data.limits} onJoin={join} />
        <p>
          Have a study group? <Link href="/add-bot">Add to Discord or Slack</Link>
        </p>
      </Welcome>
    </Shell>
  );
}
