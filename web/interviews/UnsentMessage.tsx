import type { WebVenue } from '../../src/features/interview/api.ts';
import { showToast } from '../components/Toasts.tsx';
import { useDraft } from '../lib/drafts.ts';
import { getRoomDraftName } from './room-draft.ts';

interface UnsentMessageProps {
  readonly venue: WebVenue;
  readonly showsDebrief: boolean;
}

/** Shows what was in the message box once that is gone, as when someone else or the clock has ended the round. */
export function UnsentMessage({ venue, showsDebrief }: UnsentMessageProps) {
  const [text, setText] = useDraft(getRoomDraftName(venue));
  if (!text?.trim() || !(showsDebrief || venue.until)) return null;
  function discard() {
    setText(undefined);
    showToast('Your unsent message is discarded.', () => setText(text));
  }
  return (
    <aside className="unsent-message" aria-label="Unsent message">
      <div>
        <p className="hint">You hadn’t sent this, so it isn’t in the debrief. It stays in this browser.</p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
        <blockquote dir="auto" tabIndex={0}>
          {text}
        </blockquote>
      </div>
      <button type="button" onClick={discard}>
        Discard
      </button>
    </aside>
  );
}
