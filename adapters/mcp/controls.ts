import { LRUCache } from 'lru-cache';
import type { MessageBlock } from '../../src/chat/index.ts';
import { UserError } from '../../src/chat/user-error.ts';
import type { McpMessage } from './encode.ts';
import { MCP_LIMITS } from './limits.ts';

interface MessageControlActivation {
  readonly action: string;
  readonly message?: string | undefined;
  /** The values chosen from a menu. A button has none. */
  readonly values?: readonly string[];
}

/**
 * Remembers the buttons and menus that the assistant has been shown. A chat client can send only what is on the
 * screen, but an assistant can make up any action, including the confirmation of an erasure.
 */
export class OfferedControls {
  readonly #byMessage = new LRUCache<string, readonly MessageBlock[]>({
    max: MCP_LIMITS.messagesWithControls,
  });

  /** An edited message loses its earlier controls. */
  record({ id, blocks }: McpMessage): void {
    const controls = blocks.filter(({ kind }) => kind === 'buttons' || kind === 'select');
    if (controls.length > 0) this.#byMessage.set(id, controls);
    else this.#byMessage.delete(id);
  }

  /** Checks whether an action belongs to one of a message's menus, and to none of its buttons. */
  isMenu({ action, message = '' }: MessageControlActivation): boolean {
    const blocks = this.#byMessage.peek(message) ?? [];
    return (
      blocks.some((block) => block.kind === 'select' && block.action === action) &&
      !blocks.some((block) => isOfferedBy(block, { action }))
    );
  }

  /**
   * Returns the id of the message that offers the control. If the call names no message, it is the latest one.
   *
   * @throws UserError if no such message exists.
   */
  findMessage(use: MessageControlActivation): string {
    for (const [id, blocks] of this.#byMessage)
      if ((use.message ?? id) === id && blocks.some((block) => isOfferedBy(block, use))) return id;
    throw new UserError(
      `That ${use.values ? 'choice' : 'button'} was not offered, or it has expired. Copy a call from a result’s Next list, or run the command again.`,
    );
  }
}

function isOfferedBy(block: MessageBlock, { action, values }: MessageControlActivation): boolean {
  if (!values)
    return block.kind === 'buttons' && block.buttons.some((b) => b.action === action && !b.disabled);
  if (block.kind !== 'select' || block.action !== action) return false;
  const { options, min = 1, max = 1 } = block;
  return (
    values.length >= min &&
    values.length <= max &&
    values.every((value) => options.some((o) => o.value === value))
  );
}
