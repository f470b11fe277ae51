/**
 * The Discord adapter. Outgoing messages use REST, so any process can post to any server. Incoming events
 * arrive on the shards in `gateway/`. It uses the REST client and shards of discord.js but not its `Client`,
 * which cannot take over a shard at runtime or resume another process's session.
 *
 * Read next: `answer.ts` (answering events) and `messenger.ts` (posting without an event).
 */

import { setTimeout as sleep } from 'node:timers/promises';
import {
  DiscordAPIError,
  GatewayDispatchEvents as Event,
  type GatewayDispatchPayload,
  type GatewayReadyDispatchData,
  type REST,
} from 'discord.js';
import type { AppLogger, Bot, Inbox, PlatformAdapter } from '../../src/chat/adapter.ts';
import { type ClusterCoordination, createSingleProcessCluster } from '../../src/chat/cluster.ts';
import { createNonDurableInbox } from '../../src/chat/inbox.ts';
import { createSecondCopyAlarm } from '../../src/chat/second-copy.ts';
import { wrapMessenger } from '../../src/chat/wrap-messenger.ts';
import { retry } from '../../src/lib/retry.ts';
import { createDiscordEventHandlers, isUserInteraction } from './answer.ts';
import { createDiscordApi, hasDiscordErrorCode, toRedactedErrorLogFields } from './api.ts';
import {
  type DiscordApplication,
  fetchDiscordApplication,
  isDiscordOutage,
  isDiscordTokenRejected,
} from './application.ts';
import { createCommandRewriter } from './command-syntax.ts';
import { createDiscordAttachmentOpener } from './files.ts';
import { createDiscordFollowUpTracker } from './follow-up-tracker.ts';
import type { DiscordShardRange } from './gateway/assignment.ts';
import { DiscordGateway } from './gateway/index.ts';
import { createGuildCache } from './guilds.ts';
import { DISCORD_ERROR_CODES, DISCORD_LIMITS } from './limits.ts';
import { createBotInGuildCheck, createGuildJoinLeaveHandler } from './membership.ts';
import { createDiscordMessenger } from './messenger.ts';
import { fetchMissedMessages } from './missed-messages.ts';
import { getInviteUrl } from './permissions.ts';
import { addPlainTextFallback } from './refusal.ts';
import { registerDiscordCommands } from './register.ts';
import {
  createDiscordRestClients,
  DISCORD_RETRY_DELAYS_MS,
  type DiscordRestClients,
  isDiscordCallOutcomeUnknown,
} from './rest-clients.ts';

export interface DiscordAdapterOptions {
  readonly bot: Bot;
  /** Stores acknowledged events until they are answered. Without it, a restart loses them. */
  readonly inbox?: Inbox;
  readonly cluster?: ClusterCoordination;
  readonly log: AppLogger;
  readonly token: string;
  /**
   * The REST base URL, ending in `/api`. The default is Discord's own. The gateway URL is fetched from it.
   */
  readonly apiUrl?: string;
  /** If set, commands are registered only in this server rather than globally. */
  readonly guildId?: string;
  /** The shards that this process may hold. The default is all of them. */
  readonly shards?: DiscordShardRange;
  /** Returns the current time in epoch milliseconds. */
  readonly now?: () => number;
  /** The delay before each retry of a call that got no response. The defaults add up to about 45 seconds. */
  readonly retryDelaysMs?: readonly number[];
  /** The timeout for downloading an attachment, in milliseconds. */
  readonly fileTimeoutMs?: number;
  /** The milliseconds between two identify calls. The default is the interval that Discord requires. */
  readonly identifyIntervalMs?: number;
}

/** How long shutdown waits for replies in progress. */
const SHUTDOWN_GRACE_MS = 5_000;

/** These delays are short so that a wrong API URL is reported quickly. */
const STARTUP_RETRY_DELAYS_MS = [100, 300];

/**
 * Connects to Discord and answers events until closed. If Discord is down, it waits indefinitely.
 *
 * @throws Error with a one-line message that names the invalid setting: the token, server, API URL or shards.
 */
export async function startDiscordAdapter(options: DiscordAdapterOptions): Promise<PlatformAdapter> {
  const { log, token, cluster = createSingleProcessCluster() } = options;
  let retryDelaysMs: readonly number[] = STARTUP_RETRY_DELAYS_MS;
  const clients = createDiscordRestClients(options, () => retryDelaysMs);
  const application = await retryWithJitter(
    () => fetchDiscordApplication(clients.rest),
    (error) => isDiscordOutage(error, options.apiUrl),
    options,
  ).catch((error: unknown) => {
    clients.close();
    throw error;
  });
  const { messenger, guilds, commandIds, onEvent, resume, finish, hasSecondCopy } = createEventPipeline(
    { ...options, cluster },
    clients,
    application,
    (guild) => gateway.receivesEventsFor(guild),
  );
  const closing = new AbortController();
  const gateway: DiscordGateway = new DiscordGateway({
    ...{ ...application, cluster, log, token, onEvent },
    range: options.shards,
    intervalMs: options.identifyIntervalMs ?? DISCORD_LIMITS.identifyMs,
    onJoined: () =>
      registerCommandsWithRetry(clients.rest, application.id, commandIds, options, closing.signal),
    onShardReleased: guilds.prune,
  });
  const close = async () => {
    closing.abort();
    // In a single process, nobody takes over the shards, so they stay open to confirm that the last replies
    // arrived.
    if (cluster.isMultiProcess)
      await Promise.race([gateway.close(), sleep(SHUTDOWN_GRACE_MS, 0, { ref: false })]);
    await finish();
    if (!cluster.isMultiProcess) await gateway.close();
    clients.close();
  };
  await gateway.open().catch(async (error: unknown) => {
    await close();
    throw error;
  });
  retryDelaysMs = options.retryDelaysMs ?? DISCORD_RETRY_DELAYS_MS;
  log.info({ notice: true, guildId: options.guildId }, 'Discord is connected');
  log.info({ notice: true }, `To add Quorum to a Discord server, open ${getInviteUrl(application.id)}`);
  if (!application.messageContentIntent.canReadMessages)
    log.info(
      { notice: true },
      `To let Quorum read interview threads, turn on Message Content Intent at https://discord.com/developers/applications/${application.id}/bot and restart`,
    );
  return {
    ...messenger,
    resume,
    isReady: () => gateway.isReady(),
    isTokenRejected: () => isDiscordTokenRejected(clients.rest),
    hasSecondCopy,
    close,
  };
}

/**
 * Retries for as long as the error is transient, repeating the last delay. Jitter spreads out processes that
 * started together.
 */
async function retryWithJitter<T>(
  work: () => Promise<T>,
  isTransient: (error: unknown) => boolean,
  { log, retryDelaysMs = DISCORD_RETRY_DELAYS_MS }: DiscordAdapterOptions,
  signal?: AbortSignal,
): Promise<T> {
  return retry(work, {
    signal,
    shouldRetry: (error) => retryDelaysMs.length > 0 && isTransient(error),
    delayMs(attempt, error) {
      const maxDelayMs = retryDelaysMs[attempt - 1] ?? retryDelaysMs.at(-1) ?? 0;
      const waitMs = Math.round((maxDelayMs * (1 + Math.random())) / 2);
      log.warn({ ...toRedactedErrorLogFields(error), waitMs }, 'Discord is unavailable; retrying');
      return waitMs;
    },
  });
}

/** Creates the event handling that all shards share. */
function createEventPipeline(
  options: DiscordAdapterOptions & { cluster: ClusterCoordination },
  clients: DiscordRestClients,
  { id, botUserId, botName, messageContentIntent }: DiscordApplication,
  receivesEventsFor: (guild: string) => boolean,
) {
  const { log, inbox = createNonDurableInbox(log), now = Date.now } = options;
  const commandIds = new Map<string, string>();
  const { bot, transformers } = createCommandRewriter(options.bot, botName, commandIds);
  const followUpTracker = createDiscordFollowUpTracker(options.cluster);
  const api = addPlainTextFallback(createDiscordApi(clients, id, followUpTracker), log);
  const guilds = createGuildCache(api, botUserId, receivesEventsFor);
  const messenger = createDiscordMessenger(guilds, api, messageContentIntent, log, now);
  const inFlight = trackInFlightWork(inbox);
  const files = createDiscordAttachmentOpener(options.apiUrl, options.fileTimeoutMs);
  // Discord sends an interaction to every session, and accepts one acknowledgment. A single refusal could be a glitch.
  const secondCopy = createSecondCopyAlarm('Discord', 2, log);
  const onAcknowledgedElsewhere = () => {
    // In a cluster, a shard's new holder gets replays of what the previous one acknowledged.
    if (!options.cluster.isMultiProcess) secondCopy.recordSign();
  };
  const handlers = createDiscordEventHandlers(
    { bot, api, messenger, log, now, openAttachments: files, inbox: inFlight.inbox, onAcknowledgedElsewhere },
    messageContentIntent,
  );
  const featureMessenger = wrapMessenger(messenger, transformers);
  const onMembershipEvent = createGuildJoinLeaveHandler(bot.workspaces, featureMessenger, botUserId, now);

  /**
   * Sessions wait here until recovery has run, so that events pending at the last shutdown are answered
   * before newer messages.
   */
  let earlySessions: GatewayReadyDispatchData[] | undefined = [];
  const catchUp = (session: GatewayReadyDispatchData) =>
    fetchMissedMessages(inbox, api, log, createBotInGuildCheck(session)).then(
      (all) => {
        for (const raw of all) inFlight.track(handlers.onMessage(raw, guilds));
      },
      (error: unknown) =>
        log.warn(toRedactedErrorLogFields(error), 'failed to fetch messages missed while disconnected'),
    );
  const onEvent = (event: GatewayDispatchPayload) => {
    const { t, d } = event;
    if (t === Event.MessageCreate && d.author.id === botUserId) return void followUpTracker.record(d);
    if (inFlight.isEnding()) return undefined;
    if (t === Event.MessageCreate) return inFlight.track(handlers.onMessage(d, guilds));
    // Discord also updates a message to add a link preview, which leaves it without an edit time.
    if (t === Event.MessageUpdate && d.edited_timestamp) return inFlight.track(handlers.onEdit(d, guilds));
    if (t === Event.InteractionCreate && isUserInteraction(d))
      return inFlight.track(handlers.onInteraction(d));
    if (t === Event.Ready && earlySessions) earlySessions.push(d);
    else if (t === Event.Ready) inFlight.track(catchUp(d));
    guilds.onEvent(event);
    const membershipChange = onMembershipEvent(event);
    return membershipChange && inFlight.track(membershipChange);
  };
  const resume = async () => {
    await inbox.resume('discord', (pendingEvent) =>
      inFlight.confirmShown(inFlight.track(handlers.resume(pendingEvent))),
    );
    const sessions = earlySessions ?? [];
    earlySessions = undefined;
    for (const session of sessions) await catchUp(session);
  };
  return {
    messenger: featureMessenger,
    guilds,
    commandIds,
    onEvent,
    resume,
    hasSecondCopy: secondCopy.isRaised,
    finish: () => inFlight.end().then(followUpTracker.close),
  };
}

/** Tracks the replies and other work that shutdown must wait for. */
function trackInFlightWork(inbox: Inbox) {
  const pending = new Set<Promise<void>>();
  let state: 'open' | 'ending' | 'ended' = 'open';
  const confirmShown = async (answering: Promise<void>) => {
    await answering;
    if (state === 'ended') throw new Error('the connection closed before the reply was confirmed');
  };
  const accept: Inbox['accept'] = (event, ackMode, replyContext, answer) =>
    inbox.accept(event, ackMode, replyContext, () => confirmShown(answer()));
  return {
    inbox: { ...inbox, accept },
    confirmShown,
    track(work: Promise<void>) {
      pending.add(work);
      return work.finally(() => pending.delete(work));
    },
    isEnding: () => state !== 'open',
    async end() {
      state = 'ending';
      await Promise.race([Promise.allSettled(pending), sleep(SHUTDOWN_GRACE_MS, 0, { ref: false })]);
      state = 'ended';
    },
  };
}

async function registerCommandsWithRetry(
  rest: REST,
  application: string,
  commandIds: Map<string, string>,
  options: DiscordAdapterOptions,
  signal: AbortSignal,
): Promise<void> {
  const { bot, guildId, log } = options;
  const attempt = async () => {
    for (const { name, id } of await registerDiscordCommands(rest, application, guildId, bot.commands, log))
      commandIds.set(name, id);
  };
  const logFailure = (error: unknown) => {
    if (!signal.aborted) log.error(toRedactedErrorLogFields(error), 'failed to register Discord commands');
  };
  try {
    await attempt();
  } catch (error) {
    if (
      guildId &&
      error instanceof DiscordAPIError &&
      (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.missingAccess) || error.status === 404)
    )
      throw new Error(
        `DISCORD_GUILD_ID ${guildId}: the bot is not in that server, or was invited without the applications.commands scope. Invite it: ${getInviteUrl(application)}`,
      );
    // Previously registered commands still work, so this failure should not prevent startup.
    logFailure(error);
    if (isDiscordCallOutcomeUnknown(error))
      void retryWithJitter(attempt, isDiscordCallOutcomeUnknown, options, signal).catch(logFailure);
  }
}
