/** Chooses what the room shows of a thread's messages, by the roles of their blocks and buttons. */
import { isEqual } from 'es-toolkit';
import type { WebChatMessage, WebMessageBlock } from '../../adapters/web/wire.ts';
import type { BlockRole, ButtonRole } from '../../src/chat/index.ts';
import { listButtons } from '../chat/MessageBlock.tsx';

type Role = BlockRole | ButtonRole | undefined;

/** These are pinned by the message box, or shown elsewhere in the room. */
const RELOCATED_ROLES: readonly Role[] = [
  'chat-only',
  'interview-controls',
  'send',
  'send-or-skip',
  'debrief',
];
/** These belong to one turn, and are removed once it is past. */
const TURN_ROLES: readonly Role[] = ['turn', 'done', 'stop', 'assessment'];

export const hasRole = ({ blocks }: WebChatMessage, role: BlockRole): boolean =>
  blocks.some((block) => block.role === role);

export const hasControls = (message: WebChatMessage): boolean => hasRole(message, 'interview-controls');

export const hasButton = (message: WebChatMessage, action: string): boolean =>
  listButtons(message).some((button) => button.action === action);

export function listShownBlocks(
  { blocks }: WebChatMessage,
  hiddenRoles: readonly Role[] = [],
): WebMessageBlock[] {
  const isShown = ({ role }: { readonly role?: Role }) =>
    !RELOCATED_ROLES.includes(role) && !hiddenRoles.includes(role);
  return blocks.filter(isShown).flatMap((block): WebMessageBlock[] => {
    if (block.kind !== 'buttons') return [block];
    return block.buttons.some(isShown) ? [{ ...block, buttons: block.buttons.filter(isShown) }] : [];
  });
}

const copies = new WeakMap<WebChatMessage, WebChatMessage>();

/** A message is drawn again whenever its identity changes, so a copy is kept for as long as it is right. */
function replaceBlocks(message: WebChatMessage, blocks: readonly WebMessageBlock[]): WebChatMessage {
  const known = copies.get(message);
  const copy = known && isEqual(known.blocks, blocks) ? known : { ...message, blocks };
  copies.set(message, copy);
  return copy;
}

/** Lists the conversation without its controls, its debrief and what chat repeats. */
export function listTranscript(
  messages: readonly WebChatMessage[],
  { thread, debriefAction, isOver }: { thread: string; debriefAction: string; isOver: boolean },
): WebChatMessage[] {
  const turnIndex = isOver ? messages.length : messages.findLastIndex(hasControls);
  const endIndex = messages.findIndex((one) => hasRole(one, 'closing') || hasButton(one, debriefAction));
  const lastClosing = messages.findLast((one) => hasRole(one, 'closing'));
  const typedEvents = new Set(messages.flatMap(({ from, event }) => (from.bot ? [] : [event])));
  const transcript: WebChatMessage[] = [];
  // Chat asks again after an interruption, such as a pause. If nobody spoke in between, the later copy is enough.
  let laterBlocks: WebMessageBlock[] = [];
  for (const [i, message] of [...messages.entries()].reverse()) {
    const { id, from, to, event } = message;
    const isDebriefPage =
      isOver && endIndex >= 0 && i > endIndex && to !== undefined && !typedEvents.has(event);
    // The message that opened the thread only announces the interview.
    if (id === thread || isDebriefPage || hasRole(message, 'debrief')) continue;
    if (!from.bot) laterBlocks = [];
    const blocks = listShownBlocks(message, i < turnIndex ? TURN_ROLES : []).filter((block) => {
      if (block.role === 'closing') return message === lastClosing;
      if (block.kind !== 'text') return !hasButton(message, debriefAction);
      return !laterBlocks.some((later) => isEqual(later, block));
    });
    if (from.bot) laterBlocks.push(...blocks);
    if (blocks.length > 0 || message.typed) transcript.unshift(replaceBlocks(message, blocks));
  }
  return transcript;
}
