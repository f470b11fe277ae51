/**
 * Turns a tool call into messages before the client times out. A reply that arrives later is saved for the
 * `wait` tool.
 */
import { LRUCache } from 'lru-cache';
import type { AppLogger, Bot } from '../../src/chat/adapter.ts';
import {
  type AckMode,
  type ChatEvent,
  type Form,
  heading,
  type MessageBlock,
  text,
  toPlainText,
} from '../../src/chat/index.ts';
import { createConversationQueue } from '../../src/chat/ordering.ts';
import type { ThrottledUpdater } from '../../src/chat/throttle.ts';
import { UserError } from '../../src/chat/user-error.ts';
import { createMcpEventBase, decodeMcpFormSubmission } from './decode.ts';
import type { McpMessage } from './encode.ts';
import { MCP_LIMITS } from './limits.ts';
import {
  createMcpMailbox,
  createMcpMessageId,
  type McpMailbox,
  openThreadAsMcpMessages,
} from './messenger.ts';

export interface ToolCallSignalAndProgress {
  /** Aborts when the client cancels the call or disconnects. */
  readonly signal: AbortSignal;
  readonly progress: ThrottledUpdater<string>;
}

interface PendingToolReply {
  readonly id: string;
  /** The most recent progress message. */
  blocks: readonly MessageBlock[];
}

/** Whom a conversation is with. */
export type McpSender = Pick<ChatEvent, 'user' | 'channelRef' | 'timezone' | 'networkId'>;

export class McpConversation {
  sender: McpSender;
  readonly mailbox: McpMailbox;
  readonly #forms = new LRUCache<string, { form: Form; id: string; message?: string }>({
    max: MCP_LIMITS.storedItems,
  });
  /** The replies that are still being prepared after their tool call returned. */
  readonly #overdue = new Map<PendingToolReply, Promise<void>>();
  readonly #enqueue = createConversationQueue();
  #lastEndpointCall: Promise<unknown> = Promise.resolve();
  #unfinishedCount = 0;
  readonly #bot: Bot;
  readonly #log: AppLogger;
  readonly #timeoutMs: number;

  constructor(bot: Bot, log: AppLogger, timeoutMs: number, sender: McpSender = createMcpEventBase()) {
    this.sender = { user: sender.user, channelRef: sender.channelRef, timezone: sender.timezone };
    this.mailbox = createMcpMailbox(sender.channelRef);
    this.#bot = bot;
    this.#log = log;
    this.#timeoutMs = timeoutMs;
  }

  async answer(decoded: ChatEvent, call: ToolCallSignalAndProgress): Promise<McpMessage[]> {
    const event = { ...decoded, ...this.sender };
    const ackMode = this.#bot.getAckMode(event);
    const message = 'message' in event ? event.message : undefined;
    if (ackMode.type === 'form') {
      const { form } = ackMode;
      const id = createMcpMessageId();
      this.#forms.set(form.action, { form, id, message });
      return [{ id, blocks: [heading(form.title), text(form.about ?? '')], form }];
    }
    const pendingReply: PendingToolReply = {
      id: createMcpMessageId(),
      blocks: [text("I'm still working on this.")],
    };
    // Over HTTP, the signal also aborts once the response has been sent, which must not cancel overdue work
    // (tools/findings/mcp-aborts-a-call-that-succeeded.sh).
    const cancellation = new AbortController();
    const cancel = () => cancellation.abort();
    if (call.signal.aborted) cancel();
    call.signal.addEventListener('abort', cancel);
    const cancelableCall = { ...call, signal: cancellation.signal };
    const done = this.#admit(() => this.#handle(event, ackMode, pendingReply, cancelableCall)).catch(
      (error) => this.toErrorMessages(error),
    );
    const answer = await this.#withTimeout(done);
    call.signal.removeEventListener('abort', cancel);
    if (answer) return answer;
    const queued = done.then((messages) => {
      this.#overdue.delete(pendingReply);
      this.mailbox.enqueue(messages);
    });
    this.#overdue.set(pendingReply, queued);
    return [{ ...pendingReply, pending: true }];
  }

  /** A form can have the same action as the button that opens it, so only the message tells them apart. */
  isOpenForm(action: string, message: string | undefined): boolean {
    return message !== undefined && this.#forms.get(action)?.id === message;
  }

  /** @throws UserError if the form is not open or the fields are invalid. */
  submit(action: string, fields: object, call: ToolCallSignalAndProgress): Promise<McpMessage[]> {
    const openForm = this.#forms.get(action);
    return this.answer(decodeMcpFormSubmission(openForm?.form, fields, openForm?.message), call);
  }

  /**
   * Runs an endpoint that returns text. Assistants send several calls at once, so each waits for the previous one.
   * @throws UserError if the endpoint fails.
   */
  async callEndpoint(endpoint: string, input: unknown): Promise<McpMessage[]> {
    const call = this.#admit(() =>
      this.#lastEndpointCall.then(() =>
        this.#bot.callEndpoint({ ...createMcpEventBase(), ...this.sender, endpoint, input }),
      ),
    );
    this.#lastEndpointCall = call;
    const result = await call;
    if ('failure' in result) throw new UserError(result.message);
    const output = result.output as { text: string } | Pick<McpMessage, 'blocks'>;
    return [{ id: createMcpMessageId(), blocks: 'blocks' in output ? output.blocks : [text(output.text)] }];
  }

  async wait(): Promise<McpMessage[]> {
    const ready = this.mailbox.drain();
    if (ready.length === 0 && this.#overdue.size > 0)
      await this.#withTimeout(Promise.race(this.#overdue.values()));
    const pending = [...this.#overdue.keys()].map(
      (pendingReply): McpMessage => ({ ...pendingReply, pending: true }),
    );
    return [...ready, ...this.mailbox.drain(), ...pending];
  }

  /**
   * Converts an error to a safe message. The MCP library would otherwise send the raw message, which can
   * include file paths.
   */
  toErrorMessages(err: unknown): McpMessage[] {
    if (!(err instanceof UserError)) this.#log.error({ err }, 'a call failed');
    const errorMessage =
      err instanceof UserError ? err.message : 'Something went wrong on my end. Please try again.';
    return [{ id: createMcpMessageId(), blocks: [text(errorMessage)], isRejection: true }];
  }

  /** @throws UserError, without starting the work, if too many calls are unfinished. */
  #admit<T>(work: () => Promise<T>): Promise<T> {
    if (this.#unfinishedCount >= MCP_LIMITS.unfinishedCalls)
      throw new UserError('I’m still working on your earlier requests. Please try again shortly.');
    this.#unfinishedCount++;
    return work().finally(() => this.#unfinishedCount--);
  }

  #handle(
    event: ChatEvent,
    ackMode: AckMode,
    pendingReply: PendingToolReply,
    { signal, progress }: ToolCallSignalAndProgress,
  ): Promise<McpMessage[]> {
    return this.#enqueue(event, ackMode, async (releaseTurn) => {
      if (signal.aborted) return [];
      signal.addEventListener('abort', () => this.#cancel(pendingReply));
      const reply = await this.#bot.handle(event, ({ blocks }) => {
        releaseTurn();
        if (blocks.length === 0) return;
        pendingReply.blocks = blocks;
        if (signal.aborted) this.#cancel(pendingReply);
        else progress.update(toPlainText(blocks.filter(({ kind }) => kind !== 'buttons')));
      });
      if (!reply) return [];
      const editedMessageId =
        ackMode.type === 'update' && !reply.private && 'message' in event && event.message;
      return openThreadAsMcpMessages(reply, editedMessageId || pendingReply.id, event.channelRef);
    });
  }

  /** Cancels the work by clicking the cancel button on its progress message. */
  #cancel({ blocks }: PendingToolReply): void {
    const [button] = blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []));
    if (button)
      void this.#bot.handle({
        ...createMcpEventBase(),
        ...this.sender,
        kind: 'press',
        action: button.action,
      });
  }

  #withTimeout<T>(promise: Promise<T>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => resolve(undefined), this.#timeoutMs);
      void promise.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
