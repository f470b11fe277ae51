import { type PropsWithChildren, useEffect, useState } from 'react';
import type { WebVenue } from '../../src/features/interview/api.ts';
import { useOutbox } from '../chat/outbox.ts';
import { listMessages, useChatStore } from '../chat/store.ts';
import { useDraft } from '../lib/drafts.ts';
import { showToast } from '../lib/toasts.ts';
import { getRoomDraftName } from './room-draft.ts';

interface LeftOutTextProps {
  readonly venue: WebVenue;
  readonly showsDebrief: boolean;
}

/** Returns what this tab sent during the round but delivered after its end, as happens when it is offline. */
function useLateText(venue: WebVenue): string {
  const { endedAt = Infinity } = venue;
  const [eventIds] = useState(() => new Set<string | undefined>());
  useEffect(() => {
    if (endedAt < Infinity) return;
    return useOutbox.subscribe(({ entries }) => {
      for (const { event } of entries) eventIds.add(event.id);
    });
  }, [endedAt, eventIds]);
  return useChatStore((state) =>
    listMessages(state, venue)
      .flatMap(({ typed, event, at }) =>
        typed && !typed.startsWith('/') && eventIds.has(event) && at > endedAt ? typed : [],
      )
      .join('\n\n'),
  );
}

/** Shows what the user wrote but the debrief lacks, because someone else or the clock ended the round first. */
export function LeftOutText({ venue, showsDebrief }: LeftOutTextProps) {
  const [unsent, setUnsent] = useDraft(getRoomDraftName(venue));
  const late = useLateText(venue);
  const hasMessageBox = !showsDebrief && venue.until === undefined;
  function discard() {
    setUnsent(undefined);
    showToast('Your unsent message is discarded.', () => setUnsent(unsent));
  }
  return (
    <>
      {showsDebrief && late && (
        <Notice
          label="Late message"
          hint="This arrived after the end, so it is in the conversation but not in the debrief."
          text={late}
        />
      )}
      {!hasMessageBox && unsent?.trim() && (
        <Notice
          label="Unsent message"
          hint="You hadn’t sent this, so it isn’t in the debrief. It stays in this browser."
          text={unsent}
        >
          <button type="button" onClick={discard}>
            Discard
          </button>
        </Notice>
      )}
    </>
  );
}

function Notice({
  label,
  hint,
  text,
  children,
}: PropsWithChildren<Readonly<Record<'label' | 'hint' | 'text', string>>>) {
  return (
    <aside className="left-out-text" aria-label={label}>
      <div>
        <p className="hint">{hint}</p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
        <blockquote dir="auto" tabIndex={0}>
          {text}
        </blockquote>
      </div>
      {children}
    </aside>
  );
}
