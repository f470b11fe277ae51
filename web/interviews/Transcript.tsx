/** The interview's thread, without what the room shows elsewhere. */

import { memo } from 'react';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import type { ButtonRole } from '../../src/chat/index.ts';
import type { InterviewClock, InterviewRoom, WebVenue } from '../../src/features/interview/api.ts';
import { parseTypedControl } from '../../src/features/interview/browser.ts';
import type { SendAction } from '../chat/Composer.tsx';
import { Conversation } from '../chat/Conversation.tsx';
import {
  listButtons,
  type MessageActions,
  MessageBlock,
  MessageBlockOverride,
} from '../chat/MessageBlock.tsx';
import { useIsWideScreen } from '../lib/media-query.ts';
import { EndButton, MoveButton } from './MoveButton.tsx';
import { hasControls, listTranscript } from './messages.ts';
import { findChecklist, renderChecklistBlock } from './PointChecklist.tsx';
import { getRoomDraftName, useAdoptChatDraft } from './room-draft.ts';
import { SetupTip } from './SetupTip.tsx';
import { useRoundMessages } from './useRoundMessages.ts';

/** The user's place in a room. */
export interface Seat extends Pick<InterviewRoom, 'role' | 'lacksModel'> {
  /** A behavioral round has none. */
  readonly interviewId?: number;
  readonly status: InterviewClock['status'];
}

/** The room renders after every poll, which must not redraw the messages. */
export const Transcript = memo(function Transcript({
  channel,
  thread,
  roundKey,
  since,
  endedAt,
  until,
  ...seat
}: WebVenue & { readonly thread: string } & Seat) {
  const isWide = useIsWideScreen();
  const { role, status, lacksModel } = seat;
  const isOver = status === 'over';
  const isAnswering = role === 'candidate' && !isOver;
  const venue = { channel, thread, roundKey, since, endedAt, until };
  const selectRound = useRoundMessages(venue, seat.interviewId);
  useAdoptChatDraft(venue, !isOver);
  return (
    <MessageBlockOverride value={(block, message) => renderChecklistBlock(block, message, seat)}>
      <Conversation
        conversation={{ channel, thread }}
        header={isAnswering && lacksModel && <SetupTip />}
        autoFocus={isWide && isAnswering}
        opensAtStart={isOver && role === 'onlooker'}
        isTranscript
        draftName={getRoomDraftName(venue)}
        closedNotice={
          until !== undefined && (
            <p className="room-controls hint">
              This conversation is closed, because another interview followed it.
            </p>
          )
        }
        acceptsDrawings={isAnswering && seat.interviewId !== undefined}
        isUrgent={hasControls}
        filterMessages={(messages) =>
          listTranscript(selectRound(messages), { thread, isInterviewer: role === 'interviewer', isOver })
        }
        renderControls={(messages) =>
          !isOver && <Controls {...seat} message={selectRound(messages).findLast(hasControls)} />
        }
        findSendAction={isAnswering ? findSendAction : undefined}
      />
    </MessageBlockOverride>
  );
});

const findSendButton = (message: WebChatMessage) =>
  listButtons(message).find(({ role }) => role === 'send' || role === 'send-or-skip');

/**
 * With an empty box, a design interview's Done would skip a question, so a press out of habit must do nothing. Moving on
 * gets a button of its own.
 */
const canSkipQuestion = ({ role }: { readonly role?: ButtonRole }) => role === 'send-or-skip';

function findSendAction(
  messages: readonly WebChatMessage[],
  actions: MessageActions,
): SendAction | undefined {
  const message = messages.findLast(hasControls);
  const button = message && findSendButton(message);
  return (
    button && {
      label: button.label,
      needsDraft: canSkipQuestion(button),
      async onSent(text) {
        const isAnswer = !text.startsWith('/') && !parseTypedControl(text);
        if (isAnswer) await actions.activate(message, button.action);
      },
    }
  );
}

function Controls({ interviewId, role, status, message }: Seat & { readonly message?: WebChatMessage }) {
  if (!message) return null;
  const canLead = role !== 'observer' && role !== 'onlooker';
  const sendButton = findSendButton(message);
  const blocks = message.blocks.filter((block) => block.role === 'interview-controls');
  const offered = listButtons({ blocks });
  // One way to skip is enough, until More has listed every control.
  const hasSkip = ['done', 'more'].every((wanted) => offered.some((button) => button.role === wanted));
  const buttons = offered
    .filter((button) => !(hasSkip && canSkipQuestion(button)))
    .map((button) => (canSkipQuestion(button) ? { ...button, label: 'Nothing to add' } : button))
    .filter((button) => role === 'interviewer' || button.role !== 'interviewer-only')
    .filter(
      (button) =>
        button.role === 'more' ||
        (canLead && button !== sendButton && button.role !== 'chat-only' && button.role !== 'stop'),
    )
    .map((button) => (sendButton ? { ...button, style: undefined } : button))
    .map((button) =>
      role === 'candidate' && button.role === 'next' ? { ...button, role: 'done' as const } : button,
    );
  return (
    <fieldset className="room-controls" aria-label="Interview controls">
      {/* A checklist has its own button for moving on. */}
      {findChecklist(message) ? (
        <span className="hint">Tick your points to go on.</span>
      ) : (
        <MessageBlock block={{ kind: 'buttons', buttons }} message={message} />
      )}
      {canLead && interviewId !== undefined && (
        <div className="toolbar clock-controls">
          {status === 'running' && (
            <MoveButton className="ghost" move={{ interviewId, type: 'pause' }}>
              Pause
            </MoveButton>
          )}
          <EndButton interviewId={interviewId} isCandidate={role === 'candidate'} />
        </div>
      )}
    </fieldset>
  );
}
