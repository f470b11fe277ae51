import { X } from 'lucide-react';
import { useState } from 'react';
import type { DebriefRef } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Markdown } from '../components/Markdown.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { pollEvery } from '../lib/api.ts';
import { FocusButton } from './FocusButton.tsx';

/** An interviewer may join, who then hasn't been given the focus. */
const POLL_INTERVAL_MS = 15_000;

/** Shows a running round's candidate their focus, or else their latest advice. It renders nothing if they have neither. */
export function FocusReminder({ round }: { readonly round: DebriefRef }) {
  const [isDismissed, setDismissed] = useState(false);
  const { data, mutate } = interviewApi.useQuery(
    'mock/focus-reminder',
    isDismissed ? null : round,
    pollEvery(POLL_INTERVAL_MS),
  );
  if (!data?.reminder) return null;
  const { text, note, canShare, offersForm } = data.reminder;
  async function share() {
    await mutate(await interviewApi.call('mock/share-focus', round), { revalidate: false });
  }
  return (
    <aside className="focus-reminder" aria-label="Private reminder">
      <div>
        <Markdown source={text} />
        <p className="hint" role="status">
          <Markdown source={note || 'Only you can see this.'} isInline />
        </p>
      </div>
      <div className="toolbar">
        {canShare && <RequestButton onPress={share}>Share my focus</RequestButton>}
        {offersForm && <FocusButton onSaved={() => mutate()} />}
      </div>
      <button
        type="button"
        className="ghost"
        aria-label="Hide the reminder"
        onClick={() => setDismissed(true)}
      >
        <X />
      </button>
    </aside>
  );
}
