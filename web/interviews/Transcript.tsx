/** The interview's thread, without what the room shows elsewhere. */
import { memo } from 'react';
import type { ConversationRef, WebChatMessage, WebMessageBlock } from '../../adapters/web/wire.ts';
import { Conversation } from '../chat/Conversation.tsx';
import { MessageBlock } from '../chat/MessageBlock.tsx';
import { Dictation } from './Dictation.tsx';

/** The buttons for which the room has the message box, the editor, the requirements and the guide. */
const REPLACED_ACTION = /^mock:(answer|star-answer|draw|brief|kit):/;
/** The buttons that answer or skip one question. */
const OPTION_ACTION = /^mock:choose:/;
/** The buttons of a team's card that observers and onlookers can use too. */
const VIEWING_ACTION = /^mock:(more|verdict|simulation):/;

interface TranscriptProps extends Required<ConversationRef> {
  /** Whether the user can move the interview along. */
  readonly hasControls: boolean;
}

/** The room renders after every poll, which must not redraw the messages. */
export const Transcript = memo(function Transcript({ channel, thread, hasControls }: TranscriptProps) {
  return (
    <Conversation
      conversation={{ channel, thread }}
      composerTool={Dictation}
      isTranscript
      filterMessages={(messages) => filterMessages(messages, thread)}
      renderControls={(messages) => renderControls(messages, hasControls)}
    />
  );
});

const isControls = ({ role }: WebMessageBlock) => role === 'interview-controls';
const isOptions = (block: WebMessageBlock) =>
  block.kind === 'buttons' && block.buttons.every(({ action }) => OPTION_ACTION.test(action));

const dropReplacedButtons = (block: WebMessageBlock): WebMessageBlock =>
  block.kind === 'buttons'
    ? { ...block, buttons: block.buttons.filter(({ action }) => !REPLACED_ACTION.test(action)) }
    : block;

/** A message is drawn again whenever its identity changes, so each shortened copy is made only once. */
const copies = {
  current: new WeakMap<WebChatMessage, WebChatMessage>(),
  past: new WeakMap<WebChatMessage, WebChatMessage>(),
};

function shortenMessage(message: WebChatMessage, turn: keyof typeof copies): WebChatMessage {
  const copy = copies[turn].get(message) ?? {
    ...message,
    blocks: message.blocks
      .filter(
        (block) => block.role !== 'chat-only' && !isControls(block) && !(turn === 'past' && isOptions(block)),
      )
      .map(dropReplacedButtons),
  };
  copies[turn].set(message, copy);
  return copy;
}

/** The message that opened the thread only announces the interview. */
function filterMessages(messages: readonly WebChatMessage[], thread: string): WebChatMessage[] {
  const currentIndex = messages.findLastIndex(({ blocks }) => blocks.some(isControls));
  return messages
    .map((message, i) => shortenMessage(message, i < currentIndex ? 'past' : 'current'))
    .filter(({ id, blocks, typed }) => id !== thread && (blocks.length > 0 || typed));
}

function renderControls(messages: readonly WebChatMessage[], hasControls: boolean) {
  const message = messages.findLast(({ blocks }) => blocks.some(isControls));
  const block = message?.blocks.find(isControls);
  if (!message || block?.kind !== 'buttons') return null;
  const buttons = block.buttons.filter(({ action }) => hasControls || VIEWING_ACTION.test(action));
  if (buttons.length === 0) return null;
  return (
    <fieldset className="room-controls" aria-label="Interview controls">
      <MessageBlock block={dropReplacedButtons({ ...block, buttons })} message={message} />
    </fieldset>
  );
}
