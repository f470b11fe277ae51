import { Users } from 'lucide-react';
import { use } from 'react';
import type { WebBootstrapResponse } from '../../adapters/web/wire.ts';
import { openExample } from '../api/example.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { usePendingAction } from '../lib/pending-action.ts';
import { SessionContext } from '../lib/session.ts';
import './example-offer.css';

/**
 * Opens the example group, and renders nothing on a server that has none.
 *
 * @param example Stands in for the session's, for someone who hasn't joined.
 */
export function ExampleOffer({ example }: Pick<WebBootstrapResponse, 'example'>) {
  const session = use(SessionContext);
  const { run, isBusy, error } = usePendingAction<void>(openExample);
  if ((example ?? session?.example) !== 'offered') return null;
  return (
    <section className="card example-offer" aria-label="Example group">
      {!session && <h2>Explore an example group</h2>}
      <p>See the bot at work in a made-up study group. There’s nothing to set up.</p>
      <button
        type="button"
        className={session ? undefined : 'primary'}
        aria-disabled={isBusy}
        aria-live="polite"
        onClick={() => run()}
      >
        <Users /> {isBusy ? 'Gathering the group…' : 'Try an example group'}
      </button>
      {error !== undefined && <ErrorMessage error={error} />}
    </section>
  );
}
