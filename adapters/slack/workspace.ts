import {
  type AppLogger,
  type Bot,
  MessageNotFoundError,
  type Messenger,
  PostRefusedError,
} from '../../src/chat/adapter.ts';
import type { ChatEvent } from '../../src/chat/index.ts';
import { getCallWorkspaceId, type MessengerCalls, wrapMessenger } from '../../src/chat/wrap-messenger.ts';
import { retry } from '../../src/lib/retry.ts';
import { createSlackResponder, type SlackResponder } from './answer.ts';
import {
  createBoltLogger,
  createSlackApiClients,
  describeSlackError,
  getSlackErrorCode,
  isSlackOutage,
  REJECTED_TOKEN_ERRORS,
  type SlackApiClients,
} from './api.ts';
import {
  fetchChannelAccess,
  findActiveUser,
  findListeningLimit,
  findReasonMembersCannotWrite,
  findWriteRefusal,
  isChannelMember,
} from './channel-access.ts';
import { getMessageTimestamp } from './decode.ts';
import { createSlackBlockEncoder } from './encode.ts';
import { createSlackAttachmentOpener, type SlackAttachmentOpener } from './files.ts';
import { SLACK_LIMITS } from './limits.ts';
import { createSlackMessenger, type SlackMessenger } from './messenger.ts';
import { createSlackRateLimiters } from './rate-limiter.ts';
import { authenticateSlackBot, type SlackBotIdentity } from './register.ts';
import { createSlackMessageCache } from './shown-images.ts';
import { createImageUploaderFactory } from './upload.ts';
import { createSlackUserDirectory, getSlackDisplayName } from './users.ts';

/**
 * Bundles everything that uses one workspace's token. It is stateless and can be recreated in the middle of a
 * reply, because rate limiters and caches belong to the adapter, keyed by workspace and bounded as a whole.
 */
export interface SlackWorkspace {
  readonly botIdentity: SlackBotIdentity;
  readonly api: SlackApiClients;
  readonly messenger: SlackMessenger;
  readonly responder: SlackResponder;
  readonly openAttachments: SlackAttachmentOpener;
  /** Adds user details to an event. See `SlackUserDirectory`. */
  enrichEvent(event: ChatEvent): Promise<ChatEvent>;
}

/**
 * Provides either the single workspace of `SLACK_BOT_TOKEN` or every workspace that has installed the bot.
 */
export interface SlackWorkspaceRegistry {
  /** Resolves to undefined if the bot is not installed there, and rejects if that cannot be determined. */
  get(workspaceId: string): Promise<SlackWorkspace | undefined>;
  /** The message for users of a workspace where the bot is not installed. */
  readonly notInstalledMessage: string;
  /** Set only for a single workspace. With many, one revoked token is an ordinary uninstall. */
  readonly isTokenRejected?: () => Promise<boolean>;
  /**
   * Handles Slack's notice that a workspace's token was revoked.
   *
   * @param revokedAt Epoch milliseconds by Slack's clock.
   * @throws Error if the notice cannot be resolved yet. The event then stays unacknowledged and Slack resends
   *   it.
   */
  onRevoked(workspaceId: string, revokedAt: number): Promise<void>;
  /** Serves the installation pages, and returns undefined for any other path. */
  handle?(request: Request): Promise<Response> | undefined;
  close?(): Promise<void>;
}

export interface SlackWorkspaceOptions {
  readonly bot: Bot;
  readonly log: AppLogger;
  /** The Web API base URL, ending in `/api/`. */
  readonly apiUrl?: string;
  /** Returns the current time in epoch milliseconds. */
  readonly now?: () => number;
  /** The timeout for downloading an attachment, in milliseconds. */
  readonly fileTimeoutMs?: number;
}

export function createWorkspaceConnector({
  bot,
  log,
  apiUrl,
  fileTimeoutMs,
  now = Date.now,
}: Omit<SlackWorkspaceOptions, 'bot'> & { readonly bot: Pick<Bot, 'commands'> }) {
  const logger = createBoltLogger(log);
  const encode = createSlackBlockEncoder(bot.commands.map(({ name }) => name));
  const getRateLimiter = createSlackRateLimiters();
  const users = createSlackUserDirectory(log, now);
  const getUploader = createImageUploaderFactory(log);
  const messageCache = createSlackMessageCache();
  return {
    identify: (token: string, workspaceId = '', client: 'client' | 'singleAttemptClient' = 'client') =>
      authenticateSlackBot(
        createSlackApiClients(token, { apiUrl, logger, rateLimiter: getRateLimiter(workspaceId) })[client],
      ),
    /** @param onRevoked Called whenever Slack reports that the token is permanently invalid. */
    open(botToken: string, botIdentity: SlackBotIdentity, onRevoked?: () => void): SlackWorkspace {
      const api = createSlackApiClients(botToken, {
        apiUrl,
        logger,
        rateLimiter: getRateLimiter(botIdentity.workspaceId),
        onRevoked,
      });
      const messenger = createSlackMessenger({
        api,
        files: getUploader(api, botIdentity.workspaceId),
        messageCache,
        encode,
        botIdentity,
        log,
        now,
      });
      return {
        botIdentity,
        api,
        messenger,
        responder: createSlackResponder({ api, messenger, encode, botIdentity, log }),
        openAttachments: createSlackAttachmentOpener(api, { botToken, apiUrl, fileTimeoutMs }),
        enrichEvent: (event) =>
          users.enrichEvent(event, { client: api.client, workspaceId: botIdentity.workspaceId }),
      };
    },
  };
}

const MAX_SIGN_IN_DELAY_MS = 30_000;

/**
 * Signs in, and waits out any outage.
 *
 * @throws Error with a one-line message that names the variable, if Slack rejects the token.
 */
export async function connectSingleWorkspace(
  botToken: string,
  options: SlackWorkspaceOptions,
): Promise<SlackWorkspaceRegistry> {
  const { log } = options;
  const { identify, open } = createWorkspaceConnector(options);
  const me = await retry(() => identify(botToken, '', 'singleAttemptClient'), {
    shouldRetry: (error) => isSlackOutage((error as Error).cause),
    delayMs(attempt, error) {
      const waitMs = Math.min(250 * 2 ** attempt, MAX_SIGN_IN_DELAY_MS);
      log.warn({ err: (error as Error).cause, waitMs }, 'Slack is unavailable; retrying');
      return waitMs;
    },
  });
  if (me.missingScopes.length > 0)
    log.warn(
      { missingScopes: me.missingScopes },
      'the Slack app is missing scopes listed in adapters/slack/manifest.yaml',
    );
  const workspace = open(botToken, me);
  return {
    get: async () => workspace,
    notInstalledMessage: '',
    isTokenRejected: () =>
      workspace.api.singleAttemptClient.auth.test().then(
        () => false,
        (error: unknown) =>
          REJECTED_TOKEN_ERRORS.has(getSlackErrorCode(error) ?? '') || Promise.reject(error),
      ),
    // An operator who runs the bot for their own workspace decides what happens to its data.
    onRevoked: async () =>
      log.error({}, 'the app was removed from Slack; reinstall it and set the new SLACK_BOT_TOKEN'),
  };
}

/** Creates a messenger that sends each call with the token of its target workspace. */
export function createMultiWorkspaceMessenger(workspaces: SlackWorkspaceRegistry): Messenger {
  return wrapMessenger(createUninstalledMessenger(workspaces.notInstalledMessage), {
    async default(next, method, args) {
      const workspace = await workspaces.get(getCallWorkspaceId(method, args));
      const calls: MessengerCalls = workspace ? createWorkspaceCalls(workspace) : {};
      return calls[method]?.(...args) ?? next(...args);
    },
  });
}

/** Both sides of the routing must have all of these, so a new method can't be left out of either. */
type SlackCalls = Required<Omit<MessengerCalls, 'checkCanNotify' | 'hasSeveralMembers'>>;

/** Answers for a workspace where the bot is not installed. */
function createUninstalledMessenger(reason: string): Messenger & SlackCalls {
  const refuse = () => Promise.reject(new Error(reason));
  return {
    platform: 'slack',
    maxPostsPerSecond: SLACK_LIMITS.perSecond,
    postLimitScope: 'workspace',
    post: refuse,
    edit: refuse,
    delete: refuse,
    listActions: refuse,
    findByDedupeKey: refuse,
    checkMembersCanWrite: refuse,
    findWriteRefusal: refuse,
    isChannelMember: refuse,
    getChannelAccess: refuse,
    isWorkspaceMember: refuse,
    isMemberOfAny: refuse,
    sendDirect: async () => undefined,
    findMember: async () => undefined,
    getMessageUrl: async () => undefined,
    checkCanPost: async () => reason,
    checkCanListen: async () => ({ reason }),
    // See https://docs.slack.dev/interactivity/deep-linking.
    getChannelUrl: ({ workspaceId, channel }) =>
      `https://slack.com/app_redirect?${new URLSearchParams({ team: workspaceId, channel })}`,
  };
}

function createWorkspaceCalls({ messenger, api: { client }, botIdentity }: SlackWorkspace): SlackCalls {
  return {
    ...messenger,
    post: (channelRef, reply) =>
      messenger.post(channelRef, reply).catch((cause: unknown) => {
        if (!/^(?:restricted_action|posting_to_channel_denied)/.test(getSlackErrorCode(cause) ?? ''))
          throw cause;
        throw new PostRefusedError(describeSlackError(cause, botIdentity.name), { cause });
      }),
    edit: (posted, reply) =>
      messenger.edit(posted, reply).catch((cause: unknown) => {
        if (!/^(?:message|thread)_not_found$/.test(getSlackErrorCode(cause) ?? '')) throw cause;
        throw new MessageNotFoundError('Slack has no such message.', { cause });
      }),
    checkCanListen: (channelRef) => findListeningLimit(channelRef, client, botIdentity),
    checkMembersCanWrite: (channelRef, userIds) => findReasonMembersCannotWrite(channelRef, userIds, client),
    findWriteRefusal: (userId, channelRef) => findWriteRefusal(userId, channelRef, client),
    isChannelMember: (user, channelRef) => isChannelMember(user, channelRef, client),
    getChannelAccess: (user, channelRef) => fetchChannelAccess(user, channelRef, client),
    isWorkspaceMember: async ({ id }) => (await findActiveUser(id, client)) !== undefined,
    async isMemberOfAny({ id }, workspaceIds) {
      const user = await findActiveUser(id, client);
      return workspaceIds.some((one) => one === user?.team_id || user?.enterprise_user?.teams?.includes(one));
    },
    async findMember(id) {
      const user = await findActiveUser(id, client);
      return user && !user.is_bot ? { id, name: getSlackDisplayName(user) ?? id } : undefined;
    },
    async getMessageUrl({ channel }, eventId) {
      const message = { channel, message_ts: getMessageTimestamp(eventId) };
      return (await client.chat.getPermalink(message)).permalink;
    },
  };
}
