import { setTimeout as sleep } from 'node:timers/promises';
import {
  type APIChannel,
  type APIDMChannel,
  type APIGuild,
  type APIGuildMember,
  type APIInteractionResponse,
  type APIMessage,
  DiscordAPIError,
  HTTPError,
  MessageFlags,
  Routes,
} from 'discord.js';
import { shareLookup } from '../../src/chat/shared-lookups.ts';
import { retry } from '../../src/lib/retry.ts';
import type { DiscordInteraction } from './decode.ts';
import { createMessageNonce } from './encode.ts';
import type { DiscordFollowUpTracker } from './follow-up-tracker.ts';
import { DISCORD_ERROR_CODES, DISCORD_LIMITS } from './limits.ts';
import {
  countDiscordMessageFiles,
  type DiscordMessagePart,
  getDiscordMessageText,
  toCreateBody,
  toEditBody,
} from './message.ts';
import { type DiscordRestClients, isDiscordCallOutcomeUnknown } from './rest-clients.ts';

/**
 * The Discord REST calls that this adapter makes. Each can be retried after a network failure and still takes
 * effect only once.
 */
export type DiscordApi = ReturnType<typeof createDiscordApi>;

export function createDiscordApi(
  { rest, interactionRest, singleAttemptRest }: DiscordRestClients,
  applicationId: string,
  echoes: DiscordFollowUpTracker,
) {
  const getOriginalRoute = (raw: DiscordInteraction) =>
    Routes.webhookMessage(applicationId, raw.token, '@original');

  const matchesPart = (raw: DiscordInteraction, part: DiscordMessagePart) => (m: APIMessage) =>
    m.interaction_metadata?.id === raw.id &&
    ((m.flags ?? 0) & MessageFlags.Loading) === 0 &&
    getDiscordMessageText(m) === getDiscordMessageText(part.body) &&
    countDiscordMessageFiles(m) === part.files.length;

  /** Lists an interaction's messages in the channel's history, newest first, or none if that can't be read. */
  async function listPublicResponses(raw: DiscordInteraction): Promise<APIMessage[]> {
    const channel = raw.channel?.id ?? raw.channel_id;
    if (!channel) return [];
    const query = new URLSearchParams({ after: raw.id, limit: String(DISCORD_LIMITS.history) });
    const list = (await rest.get(Routes.channelMessages(channel), { query }).catch(() => [])) as APIMessage[];
    return list.filter((message) => message.interaction_metadata?.id === raw.id);
  }

  const findInHistory = async (raw: DiscordInteraction, part: DiscordMessagePart) =>
    (await listPublicResponses(raw)).find(matchesPart(raw, part));

  /**
   * Only public follow-ups appear in the history. One that cannot be found is resent, because a duplicate is
   * better than no reply.
   */
  const findFollowUp = async (raw: DiscordInteraction, part: DiscordMessagePart, isPrivate: boolean) =>
    (await echoes.find(raw.id, matchesPart(raw, part))) ?? (isPrivate ? undefined : findInHistory(raw, part));

  /**
   * Discord refuses to change a message in an archived thread, so this reopens the thread and tries again. That fails
   * if a moderator has locked it. See https://docs.discord.com/developers/topics/threads#active--archived-threads.
   */
  async function changeMessage<T>(channel: string, change: () => Promise<T>): Promise<T> {
    try {
      return await change();
    } catch (error) {
      if (!hasDiscordErrorCode(error, DISCORD_ERROR_CODES.threadArchived)) throw error;
      await rest.patch(Routes.channel(channel), { body: { archived: false } });
      return change();
    }
  }

  const getShared = (route: `/${string}`) => shareLookup(rest, route, () => rest.get(route));

  return {
    listPublicResponses,

    /**
     * Acknowledges an interaction. A slow request looks like a lost one, and may still arrive within Discord's
     * three seconds, so it is never aborted in that time. A hedged request joins it, and Discord accepts only one.
     *
     * @param maxHedges How many requests may join a slow one.
     * @returns `done` on success, `already-acknowledged` if another delivery of the event was acknowledged, or `expired` if
     *   the deadline passed.
     * @throws Error if Discord rejects the call, or if no attempt got a response, in which case the outcome
     *   is unknown.
     */
    async acknowledge(
      raw: DiscordInteraction,
      body: APIInteractionResponse,
      maxHedges: number = DISCORD_LIMITS.acknowledgeHedges,
    ): Promise<'done' | 'already-acknowledged' | 'expired'> {
      const deadline = performance.now() + DISCORD_LIMITS.acknowledgeMs;
      let requestCount = 0;
      let result: 'done' | 'already-acknowledged' | undefined;
      const send = async () => {
        if (result) return result;
        requestCount++;
        try {
          await singleAttemptRest.post(Routes.interactionCallback(raw.id, raw.token), { body, auth: false });
          result = 'done';
        } catch (error) {
          if (!hasDiscordErrorCode(error, DISCORD_ERROR_CODES.alreadyAcknowledged)) throw error;
          // After several requests, this error means that another of them succeeded.
          result = requestCount > 1 ? 'done' : 'already-acknowledged';
        }
        return result;
      };
      const sendWithRetries = () =>
        retry(send, {
          delayMs: (attempt) => 20 * attempt,
          shouldRetry: (error) => isDiscordCallOutcomeUnknown(error) && performance.now() <= deadline,
        });
      try {
        return await hedge(sendWithRetries, maxHedges);
      } catch (error) {
        if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownInteraction)) return 'expired';
        throw error;
      }
    },

    async editOriginal(raw: DiscordInteraction, part: DiscordMessagePart): Promise<APIMessage> {
      return (await interactionRest.patch(getOriginalRoute(raw), {
        body: toEditBody(part),
        files: part.files,
        auth: false,
      })) as APIMessage;
    },

    async deleteOriginal(raw: DiscordInteraction): Promise<void> {
      await interactionRest.delete(getOriginalRoute(raw), { auth: false }).catch((error: unknown) => {
        // On a retry, an unknown message means that the first attempt succeeded.
        if (!hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownMessage)) throw error;
      });
    },

    /** Deletes a reply, even a private one, for as long as its interaction's token lasts. */
    async deleteReply(token: string, messageId: string): Promise<void> {
      await interactionRest.delete(Routes.webhookMessage(applicationId, token, messageId), { auth: false });
    },

    /**
     * Sends a follow-up message. Webhooks do not support nonces
     * (https://github.com/discord/discord-api-docs/pull/6647), so the message is looked up before each retry.
     * `isRetry` means that a previous process may already have sent it.
     */
    async followUp(
      raw: DiscordInteraction,
      part: DiscordMessagePart,
      isPrivate: boolean,
      isRetry = false,
    ): Promise<APIMessage> {
      const body = toCreateBody(part, isPrivate);
      const route = Routes.webhook(applicationId, raw.token);
      const query = new URLSearchParams({ wait: 'true' });
      const existing =
        isRetry &&
        (await (isPrivate ? echoes.find(raw.id, matchesPart(raw, part)) : findInHistory(raw, part)));
      if (existing) return existing;
      const send = async (attempt: number) =>
        (attempt > 1 && (await findFollowUp(raw, part, isPrivate))) ||
        ((await singleAttemptRest.post(route, {
          body,
          files: part.files,
          query,
          auth: false,
        })) as APIMessage);
      return retry(send, {
        maxAttempts: DISCORD_LIMITS.followUpAttempts,
        delayMs: 0,
        shouldRetry: isDiscordCallOutcomeUnknown,
      });
    },

    /** Posts a message. Discord ignores a repeat of the same `key` in the same channel for a few minutes. */
    async post(channel: string, part: DiscordMessagePart, key: string, partIndex: number, replyTo?: string) {
      const message_reference = replyTo ? { message_id: replyTo, fail_if_not_exists: false } : undefined;
      const dedupeFields = { nonce: createMessageNonce(channel, key, partIndex), enforce_nonce: true };
      const sent = await rest.post(Routes.channelMessages(channel), {
        body: { ...toCreateBody(part), ...dedupeFields, message_reference },
        files: part.files,
      });
      return sent as APIMessage;
    },

    async edit(channel: string, message: string, part: DiscordMessagePart): Promise<APIMessage> {
      const request = { body: toEditBody(part), files: part.files };
      const edit = () => rest.patch(Routes.channelMessage(channel, message), request);
      return (await changeMessage(channel, edit)) as APIMessage;
    },

    async remove(channel: string, message: string): Promise<void> {
      const remove = () => rest.delete(Routes.channelMessage(channel, message));
      await changeMessage(channel, remove).catch((error: unknown) => {
        // On a retry, an unknown message means that the first attempt succeeded.
        if (!hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownMessage)) throw error;
      });
    },

    async getMessage(channel: string, message: string): Promise<APIMessage> {
      return (await rest.get(Routes.channelMessage(channel, message))) as APIMessage;
    },

    /** Lists the newest messages, or the messages on both sides of the one with the id `around`. */
    async listRecentMessages(channel: string, around?: string): Promise<readonly APIMessage[]> {
      const query = new URLSearchParams({ limit: String(DISCORD_LIMITS.history), ...(around && { around }) });
      return (await rest.get(Routes.channelMessages(channel), { query })) as APIMessage[];
    },

    /**
     * Returns the id of the thread under a message, creating it if necessary. A thread has the same id as its
     * message.
     */
    async getOrCreateThread(channel: string, message: string, name: string): Promise<string> {
      try {
        const body = { name, auto_archive_duration: DISCORD_LIMITS.threadArchiveMinutes };
        return ((await rest.post(Routes.threads(channel, message), { body })) as APIChannel).id;
      } catch (error) {
        if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.threadExists)) return message;
        throw error;
      }
    },

    /** Returns the id of the direct channel, or undefined if the user cannot receive direct messages. */
    async openDirectChannel(userId: string): Promise<string | undefined> {
      try {
        const body = { recipient_id: userId };
        return ((await rest.post(Routes.userChannels(), { body })) as APIDMChannel).id;
      } catch (error) {
        if (isUnreachableUserError(error)) return undefined;
        throw error;
      }
    },

    getChannel: (channel: string) => getShared(Routes.channel(channel)) as Promise<APIChannel>,

    getGuild: (guild: string) => getShared(Routes.guild(guild)) as Promise<APIGuild>,

    getMember: (guild: string, user: string) =>
      rest.get(Routes.guildMember(guild, user)) as Promise<APIGuildMember>,

    /** Unlike listing a thread's members, this needs no privileged intent. */
    async isThreadMember(thread: string, user: string): Promise<boolean> {
      try {
        await rest.get(Routes.threadMembers(thread, user));
        return true;
      } catch (error) {
        if (error instanceof DiscordAPIError && error.status === 404) return false;
        throw error;
      }
    },

    /** Shows the typing indicator. It is cosmetic, so failures are ignored. */
    async showTyping(channel: string): Promise<void> {
      const signal = AbortSignal.timeout(DISCORD_LIMITS.typingTimeoutMs);
      await rest.post(Routes.channelTyping(channel), { signal }).catch(() => undefined);
    },
  };
}

/** Starts another call beside a slow one. It resolves with the first success, or rejects like the first call. */
async function hedge<T>(call: () => Promise<T>, maxHedges: number): Promise<T> {
  const first = call();
  if (maxHedges === 0 || !(await isSlow(first))) return first;
  return Promise.any([first, hedge(call, maxHedges - 1)]).catch(() => first);
}

const TICK_MS = 100;

/**
 * Counts timer ticks, so that event-loop stalls do not count. By the wall clock, an overloaded process would repeat
 * calls whose responses it has not read yet, and the new connections would keep it overloaded.
 */
async function isSlow(call: Promise<unknown>): Promise<boolean> {
  const settled = Promise.allSettled([call]);
  for (let waitedMs = 0; waitedMs < DISCORD_LIMITS.hedgeDelayMs; waitedMs += TICK_MS)
    if (await Promise.race([settled, sleep(TICK_MS, false, { ref: false })])) return false;
  return true;
}

export const hasDiscordErrorCode = (error: unknown, ...codes: readonly number[]): boolean =>
  error instanceof DiscordAPIError && codes.includes(Number(error.code));

/** Whether the user can't receive the bot's direct messages. */
export const isUnreachableUserError = (error: unknown): boolean =>
  hasDiscordErrorCode(error, DISCORD_ERROR_CODES.cannotMessagePerson, DISCORD_ERROR_CODES.noSharedServer);

/**
 * Extracts the fields of an error that are safe to log. Interaction URLs contain a token that can act as the
 * bot.
 */
export function toRedactedErrorLogFields(error: unknown): object {
  if (error instanceof DiscordAPIError || error instanceof HTTPError) {
    const code = error instanceof DiscordAPIError ? error.code : undefined;
    const { status, method } = error;
    const fields =
      error instanceof DiscordAPIError && 'errors' in error.rawError
        ? listRefusedFields(error.rawError.errors)
        : undefined;
    // The other lines explain each field, and may quote its value.
    const [summary = ''] = error.message.split('\n');
    return { status, code, fields, method, route: redactUrls(error.url), reason: redactUrls(summary) };
  }
  return { reason: redactUrls(error instanceof Error ? error.message : String(error)) };
}

/**
 * Flattens Discord's tree of errors into entries such as `components[0].content: BASE_TYPE_MAX_LENGTH`. See
 * https://docs.discord.com/developers/reference#error-messages.
 */
function listRefusedFields(errors: unknown, path = ''): string[] {
  if (typeof errors !== 'object' || errors === null) return [];
  return Object.entries(errors).flatMap(([key, value]) => {
    if (key === '_errors' && Array.isArray(value))
      return value.map(({ code }) => `${path || 'body'}: ${code}`);
    return listRefusedFields(value, path + (/^\d+$/.test(key) ? `[${key}]` : `${path && '.'}${key}`));
  });
}

const redactUrls = (text: string): string =>
  text.replace(/\/(webhooks|interactions)\/(\d+)\/[^/?\s]+/g, '/$1/$2/…').replace(/^https?:\/\/[^/]+/, '');
