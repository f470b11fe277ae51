import type { ExampleStatus } from '../../adapters/web/wire.ts';
import { getMemberUrl, postToExample } from '../api/example.ts';
import { getConversationPath } from '../chat/store.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { usePendingAction } from '../lib/pending-action.ts';

interface InterviewChoicesProps {
  readonly finished: ExampleStatus['finishedInterview'];
  onClose(): void;
}

/** Offers each side of an interview in progress, and two views of a finished one. */
export function InterviewChoices({ finished, onClose }: InterviewChoicesProps) {
  const { run, isBusy, error } = usePendingAction(async (member: string) => {
    const { roomId } = await postToExample<{ roomId: string }>('interview');
    location.assign(getMemberUrl(member, `/interviews/${roomId}`));
  });
  return (
    <Dialog title="Try an interview" closesOnBackdrop onClose={onClose}>
      <div className="stack example-choices">
        <button type="button" disabled={isBusy} onClick={() => run('visitor')}>
          Be the interviewer{' '}
          <span className="hint">
            Dara is partway through a design. You get the questions and the answers.
          </span>
        </button>
        <button type="button" disabled={isBusy} onClick={() => run('dara')}>
          Be the candidate{' '}
          <span className="hint">Take Dara’s seat in the same interview, and draw on her whiteboard.</span>
        </button>
        <a
          className="button"
          href={getMemberUrl('visitor', `${getConversationPath(finished.thread)}?from=start`)}
        >
          Read a finished interview{' '}
          <span className="hint">Ben interviewed Ana in a thread on Wednesday.</span>
        </a>
        <a className="button" href={getMemberUrl('ana', `/interviews/${finished.id}`)}>
          See the debrief{' '}
          <span className="hint">Ana privately got Ben’s feedback, and what to practice next.</span>
        </a>
        {error !== undefined && <ErrorMessage error={error} />}
      </div>
    </Dialog>
  );
}
