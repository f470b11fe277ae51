/** The interview's thread, without what the room shows elsewhere. */
import { memo, use, useEffect, useEffectEvent } from 'react';
import type { ConversationRef, WebChatMessage, WebMessageBlock } from '../../adapters/web/wire.ts';
import type { InterviewClock, InterviewRoom } from '../../src/features/interview/api.ts';
import { Conversation } from '../chat/Conversation.tsx';
import {
  ActionButton,
  type BlockOf,
  MessageActionsContext,
  MessageBlock,
  MessageBlockOverride,
  SelectMenu,
} from '../chat/MessageBlock.tsx';
import { useIsWideScreen } from '../lib/media-query.ts';
import { Dictation } from './Dictation.tsx';
import { EndButton, MoveButton } from './MoveButton.tsx';
import { findChecklist, renderChecklistBlock } from './PointChecklist.tsx';

/** The buttons for which the room has the message box, the design's panels, the guide and its own controls. */
const REPLACED_ACTION = /^mock:(answer|star-answer|draw|brief|verdict|kit|card):/;
/** The controls that belong to one turn, including the options of a quiz question. Old transcripts have `choose`. */
const TURN_ACTION =
  /^mock:(pick|assess|adopt|correct|readback|next|extend|pause|end|choose|quiz(:[^:]+){3}):/;
/** The buttons of the latest turn that are pinned for those who can move the interview along. */
const LEADING_ACTION = /^mock:(hint|next|resume|extend|forgive):/;
const MORE_ACTION = /^mock:more:/;
const GUIDE_ACTION = /^mock:guide:/;
const COMPARE_ACTION = /^mock:review:/;

/** The user's place in a system design interview. A behavioral round has none. */
export interface Seat {
  readonly interviewId: number;
  readonly role: InterviewRoom['role'];
  readonly status: InterviewClock['status'];
}

/** The room renders after every poll, which must not redraw the messages. */
export const Transcript = memo(function Transcript({
  channel,
  thread,
  interviewId,
  role,
  status,
}: Required<ConversationRef> & Partial<Seat>) {
  const isWide = useIsWideScreen();
  function renderControls(messages: readonly WebChatMessage[]) {
    if (interviewId === undefined || !role || !status) return null;
    if (status === 'over')
      return role === 'candidate' && <DebriefButton interviewId={interviewId} messages={messages} />;
    return <Controls {...{ interviewId, role, status, messages }} />;
  }
  return (
    <MessageBlockOverride value={renderBlock}>
      <Conversation
        conversation={{ channel, thread }}
        autoFocus={isWide && role === 'candidate' && status !== 'over'}
        composerTool={Dictation}
        isTranscript
        isUrgent={({ blocks }) => blocks.some(isControls)}
        filterMessages={(messages) => filterMessages(messages, thread, status === 'over')}
        renderControls={renderControls}
      />
    </MessageBlockOverride>
  );
});

const renderBlock = (block: WebMessageBlock, message: WebChatMessage) =>
  block.kind === 'select' && COMPARE_ACTION.test(block.action) ? (
    <CompareMenu menu={block} message={message} />
  ) : (
    renderChecklistBlock(block, message)
  );

/** A row for each question would push the debrief off the screen. */
function CompareMenu({
  menu,
  message,
}: {
  readonly menu: BlockOf<'select'>;
  readonly message: WebChatMessage;
}) {
  const actions = use(MessageActionsContext);
  return (
    <SelectMenu
      isCompact
      menu={menu}
      onChoose={(values) => actions?.activate(message, menu.action, values)}
    />
  );
}

const isControls = ({ role }: WebMessageBlock) => role === 'interview-controls';

const findButton = ({ blocks }: WebChatMessage, pattern: RegExp) =>
  blocks
    .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    .find(({ action }) => pattern.test(action));

/** A message is drawn again whenever its identity changes, so each shortened copy is made only once. */
const copies = {
  current: new WeakMap<WebChatMessage, WebChatMessage>(),
  past: new WeakMap<WebChatMessage, WebChatMessage>(),
};

function shortenMessage(message: WebChatMessage, turn: keyof typeof copies): WebChatMessage {
  const isShown = ({ action }: { readonly action: string }) =>
    !REPLACED_ACTION.test(action) && !(turn === 'past' && TURN_ACTION.test(action));
  const copy = copies[turn].get(message) ?? {
    ...message,
    blocks: message.blocks.flatMap((block): WebMessageBlock[] => {
      if (block.role === 'chat-only' || isControls(block) || (block.kind === 'select' && !isShown(block)))
        return [];
      if (block.kind !== 'buttons') return [block];
      return block.buttons.some(isShown) ? [{ ...block, buttons: block.buttons.filter(isShown) }] : [];
    }),
  };
  copies[turn].set(message, copy);
  return copy;
}

/** The message that opened the thread only announces the interview, and the interviewer's guide has its own pane. */
function filterMessages(
  messages: readonly WebChatMessage[],
  thread: string,
  isOver: boolean,
): WebChatMessage[] {
  const currentIndex = messages.findLastIndex(({ from, blocks }) =>
    isOver ? from.bot : blocks.some(isControls),
  );
  return messages
    .map((message, i) => shortenMessage(message, i < currentIndex ? 'past' : 'current'))
    .filter(({ id, blocks, typed }) => id !== thread && (blocks.length > 0 || typed))
    .filter((message) => !findButton(message, GUIDE_ACTION));
}

interface MessagesProps {
  readonly messages: readonly WebChatMessage[];
}

function Controls({ interviewId, role, status, messages }: Seat & MessagesProps) {
  const message = messages.findLast(({ blocks }) => blocks.some(isControls));
  const block = message?.blocks.find(isControls);
  if (!message || block?.kind !== 'buttons') return null;
  const canLead = role !== 'observer' && role !== 'onlooker';
  const buttons = block.buttons.filter(({ action }) => (canLead ? LEADING_ACTION : MORE_ACTION).test(action));
  return (
    <fieldset className="room-controls" aria-label="Interview controls">
      {/* Moving on would discard the ticks, so a checklist's own button is the way forward. */}
      {findChecklist(message) ? (
        <span className="hint">Tick your points to go on.</span>
      ) : (
        <MessageBlock block={{ ...block, buttons }} message={message} />
      )}
      {canLead && (
        <div className="toolbar clock-controls">
          {status === 'running' && (
            <MoveButton className="ghost" move={{ interviewId, type: 'pause' }}>
              Pause
            </MoveButton>
          )}
          <EndButton interviewId={interviewId} />
        </div>
      )}
    </fieldset>
  );
}

const isDebrief = ({ to, blocks }: WebChatMessage) => to !== undefined && blocks[0]?.kind === 'heading';

/** Chat can show a private message only in reply to a press, so the room makes the first press for the candidate. */
function DebriefButton({ interviewId, messages }: Pick<Seat, 'interviewId'> & MessagesProps) {
  const actions = use(MessageActionsContext);
  // Partners who swap roles have two interviews in one thread.
  const pattern = new RegExp(`^mock:card:${interviewId}$`);
  const index = messages.findIndex((one) => findButton(one, pattern));
  const message = messages[index];
  const button = message && findButton(message, pattern);
  const open = () => button && actions?.activate(message, button.action);
  const wasOpened = messages.slice(index + 1).some(isDebrief);
  const shouldOpen = button !== undefined && !wasOpened;
  const openUnasked = useEffectEvent(open);
  useEffect(() => {
    if (shouldOpen) void openUnasked();
  }, [shouldOpen]);
  const latest = messages.at(-1);
  return (
    button &&
    !(wasOpened && latest && isDebrief(latest)) && (
      <div className="room-controls">
        <ActionButton onActivate={open}>{button.label}</ActionButton>
      </div>
    )
  );
}
