import { useEffect } from 'react';
import useSWRImmutable from 'swr/immutable';
import useSWRMutation from 'swr/mutation';
import { useLocationProperty } from 'wouter/use-browser-location';
import type { SignInPreview } from '../../adapters/web/wire.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { requestJson, requestJsonWithRetry } from '../lib/http.ts';

async function signIn([, token]: readonly [string, string]): Promise<void> {
  const { path } = await requestJson<{ path: string }>('api/sign-in', { token });
  // Replacing the page takes the link out of the tab's history.
  location.replace(new URL(`./${path}`, document.baseURI));
}

/**
 * The page that a sign-in link opens. It waits for a click unless the browser is already signed in as the
 * link's owner, so that a scanner can't use up the link, and nobody is signed in to someone else's account unawares.
 */
export function SignInPage() {
  const token = useLocationProperty(() => location.hash.slice(1));
  const { data: link, error: previewError } = useSWRImmutable(
    ['preview', token],
    () => requestJsonWithRetry<SignInPreview>('api/sign-in/preview', { token }),
    { shouldRetryOnError: false },
  );
  const { trigger, isMutating, error } = useSWRMutation(['sign-in', token] as const, signIn, {
    throwOnError: false,
  });
  const isSignedIn = link?.isSignedIn;
  useEffect(() => {
    if (isSignedIn) void trigger();
  }, [isSignedIn, trigger]);

  const failure = previewError ?? error;
  if (!failure && (!link || isSignedIn)) return <Loading />;
  return (
    <div className="entry-card">
      <main className="stack">
        <h1>Quorum</h1>
        {link && (
          <>
            <p>
              This link signs you in to the {link.platformName ?? 'Quorum'} account of <bdi>{link.name}</bdi>.
              Continue only if you asked for it yourself, because your work here is saved to that account.
            </p>
            {link.otherName !== undefined && (
              <p>
                This browser is signed in to another account, as <bdi>{link.otherName}</bdi>. That account’s
                work is kept, and nothing is merged.{' '}
                {link.platformName
                  ? 'If it was created in the web app, signing out takes you back to it.'
                  : 'Continuing signs you out of it, and getting back in takes another sign-in link.'}
              </p>
            )}
            <div className="toolbar">
              <button type="button" className="primary" disabled={isMutating} onClick={() => trigger()}>
                Continue as {link.name}
              </button>
              {link.otherName !== undefined && (
                <a className="button" href={document.baseURI}>
                  Stay signed in as {link.otherName}
                </a>
              )}
            </div>
          </>
        )}
        {failure && <ErrorMessage error={failure} />}
      </main>
    </div>
  );
}
