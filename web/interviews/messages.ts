/** Chooses what the room shows of a thread's messages, by the roles of their blocks and buttons. */
import { isEqual } from 'es-toolkit';
import type { WebChatMessage, WebMessageBlock } from '../../adapters/web/wire.ts';
import type { BlockRole, ButtonRole } from '../../src/chat/index.ts';

type Role = BlockRole | ButtonRole | undefined;

/** These are pinned by the message box, or shown elsewhere in the room. */
const RELOCATED_ROLES: readonly Role[] = ['chat-only', 'interview-controls', 'send', 'send-or-skip'];
/** These belong to one turn, and are removed once it is past. */
const TURN_ROLES: readonly Role[] = ['turn', 'done', 'next', 'stop', 'assessment'];

/** The candidate's End button sends this. */
export const END_COMMAND = '/mock end';

const hasRole = ({ blocks }: WebChatMessage, role: BlockRole): boolean =>
  blocks.some((block) => block.role === role);

export const hasControls = (message: WebChatMessage): boolean => hasRole(message, 'interview-controls');

function listShownBlocks({ blocks }: WebChatMessage, hiddenRoles: readonly Role[]): WebMessageBlock[] {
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
  { thread, isInterviewer, isOver }: { thread: string; isInterviewer: boolean; isOver: boolean },
): WebChatMessage[] {
  const turnIndex = isOver ? messages.length : messages.findLastIndex(hasControls);
  const hiddenRoles: Role[] = isInterviewer ? [] : ['interviewer-only'];
  const transcript: WebChatMessage[] = [];
  // Chat asks again after an interruption, such as a pause. If nobody spoke in between, the later copy is enough.
  let laterBlocks: WebMessageBlock[] = [];
  for (const [i, message] of [...messages.entries()].reverse()) {
    const { id, from } = message;
    // The message that opened the thread only announces the interview.
    if (id === thread || hasRole(message, 'debrief') || message.typed === END_COMMAND) continue;
    if (!from.bot) laterBlocks = [];
    const blocks = listShownBlocks(
      message,
      i < turnIndex ? [...hiddenRoles, ...TURN_ROLES] : hiddenRoles,
    ).filter((block) => block.kind !== 'text' || !laterBlocks.some((later) => isEqual(later, block)));
    if (from.bot) laterBlocks.push(...blocks);
    if (blocks.length > 0 || message.typed) transcript.unshift(replaceBlocks(message, blocks));
  }
  return transcript;
}
