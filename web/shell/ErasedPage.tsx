import { useEffect } from 'react';
import { useChatStore } from '../chat/store.ts';
import { Page } from '../components/Page.tsx';
import { RichText } from '../components/RichText.tsx';
import { requestJson } from '../lib/http.ts';

/** Replaces every view once the account is erased. Leaving it loads the app anew, which drops what is still in memory. */
export default function ErasedPage() {
  const warning = useChatStore(({ messages }) =>
    [...messages.values()].flatMap(({ blocks }) => blocks).findLast(({ role }) => role === 'erasure-warning'),
  );
  useEffect(() => {
    // The response deletes the cookie and the cached pictures. If this fails, the next visit does that.
    requestJson('api/start').catch(() => {});
  }, []);
  return (
    <Page title="Your data has been erased" description="Your drafts in this browser are gone too.">
      {warning?.kind === 'text' && (
        <div className="callout warning">
          <RichText nodes={warning.words} />
        </div>
      )}
      <p>
        <a className="button primary" href={document.baseURI}>
          Go to the start page
        </a>
      </p>
    </Page>
  );
}
