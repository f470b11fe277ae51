import { type ReactNode, use, useState } from 'react';
import type { InterviewApi } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { ActionButton, MessageActionsContext } from '../chat/MessageBlock.tsx';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { showErrorToast } from '../components/ErrorMessage.tsx';
import { flushDrafts } from '../lib/draft-sync.ts';
import { END_COMMAND } from './messages.ts';

type Move = InterviewApi['mock/move']['input'];

/** A move can end the interview, which keeps the drawing as the server has it. */
const sendMove = (move: Move) =>
  flushDrafts()
    .then(() => interviewApi.call('mock/move', move))
    .catch(showErrorToast);

interface MoveButtonProps {
  readonly move: Move;
  readonly className?: string;
  readonly children: ReactNode;
  onMoved?(): unknown;
}

/** A control of the room's own, which belongs to no message. */
export function MoveButton({ move, onMoved, ...props }: MoveButtonProps) {
  return <ActionButton {...props} onActivate={() => sendMove(move).then(onMoved)} />;
}

interface EndButtonProps {
  readonly interviewId: number;
  readonly isCandidate: boolean;
}

/** It asks first, because it sits next to the buttons that are pressed all the time. */
export function EndButton({ interviewId, isCandidate }: EndButtonProps) {
  const [isAsking, setAsking] = useState(false);
  const actions = use(MessageActionsContext);
  async function end() {
    if (!isCandidate) await sendMove({ interviewId, type: 'end' });
    // A command waits for the candidate's last messages, which a move could overtake.
    else if (await actions?.sendDraft?.()) actions?.send(END_COMMAND);
  }
  return (
    <>
      <button type="button" className="ghost" onClick={() => setAsking(true)}>
        End
      </button>
      {isAsking && (
        <ConfirmDialog
          title="End the interview?"
          confirmLabel="End interview"
          onConfirm={end}
          onClose={() => setAsking(false)}
        >
          It can’t be resumed. The debrief covers what has been asked so far. Unless you’ve discussed the
          central question and half of the agenda, the interview is listed as “ended with topics left” and
          doesn’t count toward a study plan.
        </ConfirmDialog>
      )}
    </>
  );
}
