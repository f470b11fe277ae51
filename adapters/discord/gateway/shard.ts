/**
 * One shard's connection, which lasts as long as its lease. discord.js implements the protocol and
 * reconnects. The session is saved on the lease so that the next holder can resume it. See
 * https://docs.discord.com/developers/events/gateway#resuming.
 */

import {
  DefaultWebSocketManagerOptions,
  type SessionInfo,
  WebSocketShard,
  WebSocketShardEvents,
  WebSocketShardStatus,
} from '@discordjs/ws';
import {
  type APIGatewayBotInfo,
  GatewayCloseCodes,
  type GatewayDispatchPayload,
  GatewayIntentBits,
} from 'discord.js';
import type { AppLogger } from '../../../src/chat/adapter.ts';
import type { NamedLease } from '../../../src/chat/cluster.ts';
import { toRedactedErrorLogFields } from '../api.ts';
import { getFatalGatewayCloseError } from '../application.ts';
import type { ShardIdentifyThrottle } from './identify.ts';

export interface DiscordShardOptions {
  readonly token: string;
  readonly log: AppLogger;
  readonly shardCount: number;
  readonly gatewayInformation: APIGatewayBotInfo;
  /** Whether the Message Content intent is granted. See `DiscordApplication`. */
  readonly messageContentIntent: { canReadMessages: boolean };
  readonly waitToIdentify: ShardIdentifyThrottle;
  /** Handles an event and resolves when it is done. It never rejects. */
  onEvent(event: GatewayDispatchPayload): Promise<void> | undefined;
  /** Called when the shard connects, or with an error if Discord rejects it permanently. */
  onSettled(fatalError?: Error): void;
}

interface GatewaySessionCheckpoint extends SessionInfo {
  readonly canReadMessages: boolean;
}

const INTENTS = GatewayIntentBits.Guilds | GatewayIntentBits.GuildMessages | GatewayIntentBits.DirectMessages;
/** After a crash, Discord replays the events since the last checkpoint, and they are deduplicated. */
const CHECKPOINT_INTERVAL_MS = 1_000;
/** An event that has been in progress for this long is safely in the inbox. */
const ASSUME_PERSISTED_AFTER_MS = 30_000;
/** How long Discord has to respond to a close frame. */
const CLOSE_TIMEOUT_MS = 1_000;

export class DiscordShard {
  readonly #id: number;
  readonly #lease: NamedLease;
  readonly #options: DiscordShardOptions;
  readonly #timer = setInterval(() => void this.#saveCheckpoint(), CHECKPOINT_INTERVAL_MS).unref();
  /** Maps the sequence number of each unanswered event in this session to its arrival time. */
  #unanswered = new Map<number, number>();
  #lastSequence = 0;
  #session: SessionInfo | null = null;
  #lastCheckpoint = '';
  #canReadMessages: boolean;
  #socket: WebSocketShard;
  #isStopped = false;
  #finishIdentify = () => {};

  constructor(id: number, lease: NamedLease, options: DiscordShardOptions) {
    this.#id = id;
    this.#lease = lease;
    this.#options = options;
    this.#canReadMessages = options.messageContentIntent.canReadMessages;
    const previous = lease.note ? (lease.note as GatewaySessionCheckpoint) : undefined;
    if (previous?.shardCount === options.shardCount && previous.canReadMessages === this.#canReadMessages) {
      this.#session = previous;
      this.#lastSequence = previous.sequence;
    }
    this.#socket = this.#connect();
  }

  get isReady(): boolean {
    return this.#socket.status === WebSocketShardStatus.Ready;
  }

  /**
   * Closes the connection and releases the lease. Unless `isResumable` is true, the bot goes offline
   * immediately. It never rejects.
   */
  async stop(isResumable: boolean): Promise<void> {
    this.#isStopped = true;
    clearInterval(this.#timer);
    // The library's `destroy` discards the session and does not stop a shard that is between connections
    // (tools/findings/discordjs-destroyed-shard-connects-again.sh). So we close the socket directly and block
    // reconnection forever.
    const { connection } = this.#socket as unknown as { connection: Socket | null };
    // Close codes 1000 and 1001 end the session. Codes 4000 to 4999 are for private use and leave it
    // resumable.
    connection?.close(isResumable ? 4900 : 1000);
    if (connection && connection.readyState !== connection.CLOSED) {
      const timer = setTimeout(() => connection.terminate(), CLOSE_TIMEOUT_MS);
      await new Promise((closed) => connection.addEventListener('close', closed));
      clearTimeout(timer);
    }
    await this.#saveCheckpoint();
    await this.#lease.release();
  }

  #connect(): WebSocketShard {
    const { token, shardCount, gatewayInformation, waitToIdentify } = this.#options;
    const intents = INTENTS | (this.#canReadMessages ? GatewayIntentBits.MessageContent : 0);
    const getSessionIfLeaseHeld = async () => {
      if (!(await this.#lease.isHeld()) || this.#isStopped) await new Promise(() => {});
      return this.#session;
    };
    const socket: WebSocketShard = new WebSocketShard(
      {
        options: { ...DefaultWebSocketManagerOptions, token, intents, shardCount, gatewayInformation },
        // This runs before every connection, so that a process that was paused cannot take the session back
        // from its new holder.
        retrieveSessionInfo: () =>
          socket.status === WebSocketShardStatus.Idle ? getSessionIfLeaseHeld() : this.#session,
        updateSessionInfo: (_, session) => {
          if (this.#isStopped) return;
          if (session?.sessionId !== this.#session?.sessionId) {
            this.#unanswered = new Map();
            this.#lastSequence = 0;
          }
          this.#session = session;
        },
        waitForIdentify: async (_, signal) => {
          this.#finishIdentify = await waitToIdentify(this.#id, signal);
        },
      },
      this.#id,
    );
    this.#listen(socket);
    // This rejects on the first error, which is logged elsewhere. The library keeps retrying anyway.
    socket.connect().catch(() => {});
    return socket;
  }

  #listen(socket: WebSocketShard): void {
    const { log, onSettled } = this.#options;
    const shard = this.#id;
    const onConnected = (logMessage: string) => () => {
      this.#finishIdentify();
      log.info({ shard }, logMessage);
      onSettled();
    };
    socket.on(WebSocketShardEvents.Ready, onConnected('Discord shard is ready'));
    socket.on(WebSocketShardEvents.Resumed, onConnected('Discord connection resumed'));
    socket.on(WebSocketShardEvents.Dispatch, ({ data }) => this.#dispatch(data));
    socket.on(WebSocketShardEvents.Closed, ({ code }) => this.#onClosed(code));
    socket.on(WebSocketShardEvents.Error, ({ error }) => {
      if (!this.#isStopped)
        log.warn({ shard, ...toRedactedErrorLogFields(error) }, 'Discord connection failed');
    });
  }

  #dispatch(event: GatewayDispatchPayload): void {
    if (this.#isStopped) return;
    this.#lastSequence = Math.max(this.#lastSequence, event.s);
    const unanswered = this.#unanswered;
    const work = this.#options.onEvent(event);
    if (work) unanswered.set(event.s, performance.now());
    void work?.finally(() => unanswered.delete(event.s));
    if (event.s === 1) void this.#saveCheckpoint();
  }

  #onClosed(code: number): void {
    const { log, messageContentIntent, onSettled } = this.#options;
    const shard = this.#id;
    this.#finishIdentify();
    if (this.#isStopped) return;
    const fatalError = getFatalGatewayCloseError(code);
    if (code === GatewayCloseCodes.DisallowedIntents && this.#canReadMessages) {
      log.warn(
        {},
        'Discord revoked the Message Content intent; continuing with mentions, buttons, and forms',
      );
      messageContentIntent.canReadMessages = false;
      this.#canReadMessages = false;
      this.#session = null;
      this.#socket = this.#connect();
    } else if (fatalError) {
      log.error({ shard, code, reason: fatalError.message }, 'Discord connection closed permanently');
      onSettled(fatalError);
    } else log.info({ shard, code }, 'Discord connection lost, reconnecting');
  }

  /** Saves the session with a sequence number below every event that a crash could still lose. */
  async #saveCheckpoint(): Promise<void> {
    const [oldestUnanswered] =
      [...this.#unanswered].find(([, at]) => performance.now() - at < ASSUME_PERSISTED_AFTER_MS) ?? [];
    // READY has sequence number 1 and is never replayed.
    const sequence = Math.max(1, oldestUnanswered === undefined ? this.#lastSequence : oldestUnanswered - 1);
    const checkpoint: GatewaySessionCheckpoint | null = this.#session && {
      ...this.#session,
      sequence,
      canReadMessages: this.#canReadMessages,
    };
    const serialized = JSON.stringify(checkpoint);
    if (serialized !== this.#lastCheckpoint && (await this.#lease.saveNote(checkpoint)))
      this.#lastCheckpoint = serialized;
  }
}

type Socket = WebSocket & { terminate(): void };
