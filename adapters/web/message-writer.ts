/** Writes messages to the store, from which they are streamed to browsers. */

import { randomBytes } from 'node:crypto';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import {
  type ChannelRef,
  type ChatEvent,
  footnote,
  type Reply,
  type ReplyThread,
} from '../../src/chat/index.ts';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { isDirectChannel, type WebMessageDraft } from '../../src/chat/web-store.ts';
import { BOT_SENDER } from './auth.ts';
import { encodeUserText, encodeWebBlocks } from './encode.ts';
import type { EventStreamHub } from './hub.ts';
import type { WebServices } from './options.ts';
import type { ClientEvent, WebChatMessage, WebMessageBlock } from './wire.ts';

export const createWebChannelRef = (channel: string, thread?: string): ChannelRef => ({
  platform: 'page',
  // See `toWebAccount`.
  workspaceId: isDirectChannel(channel) && isGuestId(channel.slice(1)) ? channel : 'page',
  channel,
  ...(thread !== undefined && { thread }),
  ...(isDirectChannel(channel) && { isDirect: true }),
});

type DraftOptions = Pick<WebMessageDraft, 'to' | 'event' | 'idempotencyKey'>;

export class WebMessageWriter {
  readonly #services: Pick<WebServices, 'store' | 'secret' | 'now'>;
  readonly #hub: EventStreamHub;

  constructor(services: Pick<WebServices, 'store' | 'secret' | 'now'>, hub: EventStreamHub) {
    this.#services = services;
    this.#hub = hub;
  }

  /** Stores and displays a message, or returns the existing one if its idempotency key was used before. */
  write(draft: WebMessageDraft<WebMessageBlock>): Promise<WebChatMessage> {
    return this.#writeAndNotify(() => this.#services.store.append(draft));
  }

  /** Posts a reply and opens its thread, if it has one. */
  async post(
    { channel, thread }: ChannelRef,
    reply: Reply,
    options: DraftOptions = {},
  ): Promise<WebChatMessage> {
    const { store, now } = this.#services;
    // Everything in a thread under a private message is private too.
    const to = options.to ?? (thread === undefined ? undefined : (await store.get(thread))?.to);
    const content = await this.#prepareContent(reply, { channel, thread, to });
    const message = await this.write({
      ...options,
      ...content,
      channel,
      thread,
      to,
      from: BOT_SENDER,
      at: now(),
    });
    if (reply.thread) await this.#openThread(message, reply.thread, options);
    return message;
  }

  /**
   * Edits a message, or resolves to undefined if it was deleted. `idempotencyKey` is the idempotency key for its
   * thread's first message.
   */
  async edit(id: string, reply: Reply, idempotencyKey?: string): Promise<WebChatMessage | undefined> {
    const { store } = this.#services;
    const existing = await store.get(id);
    if (!existing) return undefined;
    const content = await this.#prepareContent(reply, existing);
    const message = await this.#writeAndNotify(() => store.update(id, content));
    if (message && reply.thread) await this.#openThread(message, reply.thread, { idempotencyKey });
    return message;
  }

  /** Deletes a message, if it still exists. One with replies leaves a placeholder, which is the only way to its thread. */
  async delete(id: string): Promise<void> {
    const { store } = this.#services;
    if ((await store.get(id))?.replies?.count)
      await this.edit(id, { blocks: [footnote('This message was deleted.')] });
    else await this.#writeAndNotify(() => store.delete(id));
  }

  /** Makes a message visible only to the given user. */
  async makePrivate(to: string, id: string): Promise<void> {
    const message = await this.#services.store.get(id);
    if (message && message.to === undefined && !isDirectChannel(message.channel))
      await this.#writeAndNotify(() => this.#services.store.update(message.id, { to }));
  }

  /** Shows a private message without storing it, for use when the database cannot be written to. */
  async sendTransient(
    { channelRef: { channel, thread }, user }: ChatEvent,
    event: ClientEvent,
    text: string,
  ) {
    const { store, now } = this.#services;
    this.#hub.broadcastTransient({
      id: randomBytes(9).toString('base64url'),
      seq: (await store.getLogHead()).sequence + 0.5,
      rev: 1,
      channel,
      thread,
      from: BOT_SENDER,
      at: now(),
      to: user.id,
      event: event.id,
      blocks: encodeUserText(text),
    });
  }

  /** Stores the images first, so that anyone who sees the message can fetch them from any process. */
  async #prepareContent(
    reply: Reply,
    { channel, thread, to }: Pick<WebChatMessage, 'channel' | 'thread' | 'to'>,
  ) {
    const { store, secret, now } = this.#services;
    const reader = isDirectChannel(channel) ? channel.slice(1) : to;
    const { blocks, files } = encodeWebBlocks(reply.blocks, {
      signingSecret: secret,
      onlyUserId: reader,
      createdAt: now(),
    });
    for (const file of files) await store.putFile(file);
    return {
      blocks,
      dedupeKey: reply.dedupeKey,
      title: thread === undefined ? reply.thread?.title : undefined,
    };
  }

  async #openThread(
    root: WebChatMessage,
    { firstMessage, onOpened }: ReplyThread,
    options: DraftOptions,
  ): Promise<void> {
    const threadRef = createWebChannelRef(root.channel, root.thread ?? root.id);
    await onOpened?.({ ...threadRef, ...(root.to !== undefined && { isPrivateThread: true }) });
    if (firstMessage.length > 0)
      await this.post(
        threadRef,
        { blocks: firstMessage },
        { ...options, idempotencyKey: options.idempotencyKey && `${options.idempotencyKey} below` },
      );
  }

  async #writeAndNotify<T>(write: () => Promise<T>): Promise<T> {
    await assertLeaseHeld();
    const written = await write();
    this.#hub.notifyChanged();
    return written;
  }
}
