import { type Logger, LogLevel, webApi } from '@slack/bolt';
import type { AppLogger } from '../../src/chat/adapter.ts';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { recordMeasurement } from '../../src/chat/metrics.ts';
import { GROUP_CONVERSATION_MESSAGE } from '../../src/chat/platforms.ts';
import { retry } from '../../src/lib/retry.ts';
import type { SlackRateLimiter } from './rate-limiter.ts';

/** Wraps the Slack Web API, deciding which calls may be retried and explaining its errors. */

const { WebClient: SlackWebClient } = webApi;
export type SlackWebClient = webApi.WebClient;

export interface SlackApiClients {
  /** The client for idempotent calls. It retries after server and network errors. */
  readonly client: SlackWebClient;
  /** The client for posting. It never retries, so use it with `performAtMostOnce`. */
  readonly singleAttemptClient: SlackWebClient;
  readonly getRemainingCalls: SlackRateLimiter['getRemainingCalls'];
  /** Hears of each message and file that these clients create, so that the doctor can delete its samples. */
  onCreated?(created: { readonly ts: string } | { readonly file: string; readonly thread?: string }): void;
}

/**
 * These errors mean that the token is permanently invalid. `invalid_auth` is excluded, because Slack also
 * returns it for a valid token used from a disallowed address. See
 * https://docs.slack.dev/reference/methods/auth.test#errors.
 */
export const REVOKED_TOKEN_ERRORS: ReadonlySet<string> = new Set(['account_inactive', 'token_revoked']);

/** These errors mean that the token cannot be used now, though it may not be permanent. */
export const REJECTED_TOKEN_ERRORS: ReadonlySet<string> = new Set([
  ...REVOKED_TOKEN_ERRORS,
  'invalid_auth',
  'not_authed',
  'token_expired',
]);

/** Slack sends this with even the smallest valid image block, so dropping an attribute would not prevent it. */
const IMAGE_BLOCK_WARNING = 'ignored_extra_attributes_for_image_block';

class MonitoredClient extends SlackWebClient {
  onRevoked: (() => void) | undefined;

  override async apiCall(method: string, options?: Record<string, unknown>) {
    await assertLeaseHeld();
    try {
      return await super.apiCall(method, options);
    } catch (error) {
      if (getSlackErrorCode(error)) recordMeasurement({ type: 'platform-refusal', platform: 'slack' });
      if (REVOKED_TOKEN_ERRORS.has(getSlackErrorCode(error) ?? '')) this.onRevoked?.();
      throw error;
    }
  }
}

export function createSlackApiClients(
  token: string,
  options: {
    apiUrl: string | undefined;
    logger: Logger;
    rateLimiter: SlackRateLimiter;
    onRevoked?: () => void;
  },
): SlackApiClients {
  const { apiUrl, logger, onRevoked } = options;
  const { fetch, getRemainingCalls } = options.rateLimiter;
  const common = {
    // The client logs Slack's explanations, which may quote a member, as lone strings. Callers log the code instead.
    logger: {
      ...logger,
      error() {},
      warn(...parts: unknown[]) {
        if (parts.length > 1 && parts[0] !== IMAGE_BLOCK_WARNING) logger.warn(...parts);
      },
    },
    fetch,
    // The rate limiter queues calls per method. A shared concurrency limit would let one blocked method stall
    // the others.
    maxRequestConcurrency: Number.POSITIVE_INFINITY,
    // So would the client's own wait after a 429 (tools/findings/slack-limit-on-one-method-stops-all.sh).
    rejectRateLimitedCalls: true,
    ...(apiUrl && { slackApiUrl: apiUrl }),
  };
  const createClient = (retryConfig: webApi.RetryOptions) =>
    Object.assign(new MonitoredClient(token, { ...common, retryConfig }), { onRevoked });
  return {
    client: createClient({ retries: 8, minTimeout: 300, maxTimeout: 5000 }),
    singleAttemptClient: createClient({ retries: 0 }),
    getRemainingCalls,
  };
}

/**
 * Performs an action that must not be duplicated, such as posting a message or sharing a file. After a
 * failure with an unknown outcome, `findResult` checks whether it succeeded before any retry. If that check
 * also fails, the original error is thrown.
 */
export async function performAtMostOnce<T>(
  act: () => Promise<T>,
  findResult: () => Promise<T | undefined>,
): Promise<T> {
  let lastError: unknown;
  let shouldRetry = false;
  const checkThenAct = async (attempt: number) => {
    shouldRetry = false;
    if (attempt > 1) {
      const existing = wasNeverSent(lastError)
        ? undefined
        : await findResult().catch(() => Promise.reject(lastError));
      if (existing !== undefined) return existing;
      // One extra attempt only checks whether the last real one took effect.
      if (attempt > MAX_SLACK_SEND_ATTEMPTS) throw lastError;
    }
    try {
      return await act();
    } catch (error) {
      lastError = error;
      shouldRetry = isOutcomeUnknown(error);
      throw error;
    }
  };
  return retry(checkThenAct, { delayMs: (attempt) => 500 * attempt, shouldRetry: () => shouldRetry });
}

export const MAX_SLACK_SEND_ATTEMPTS = 5;

/**
 * Slack reports some server errors with status 200, and says that part of the operation may have succeeded. See
 * https://docs.slack.dev/reference/methods/chat.postMessage#errors.
 */
const isOutcomeUnknown = (error: unknown) =>
  /^(?:internal_error|fatal_error)$/.test(getSlackErrorCode(error) ?? '') ||
  (error instanceof webApi.WebAPIHTTPError && error.statusCode >= 500) ||
  error instanceof webApi.WebAPIRequestError;

/** Whether a call failed for a reason that needs no change to the settings. */
export function isSlackOutage(error: unknown): boolean {
  const code = getSlackErrorCode(error);
  return code === undefined || code === 'service_unavailable' || isOutcomeUnknown(error);
}

/** Whether Slack certainly did nothing, so that sending a message another way can't show it twice. */
export const isSlackCallRejected = (error: unknown): boolean =>
  getSlackErrorCode(error) !== undefined && !isOutcomeUnknown(error);

/** Returns true if no connection was established, so the request cannot have taken effect. */
const wasNeverSent = (error: unknown) =>
  error instanceof webApi.WebAPIRequestError && isConnectError(error.original);

const CONNECT_ERROR_CODES =
  /ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT/;
/** Node's fetch reports the reason in the error's `cause`. */
const isConnectError = ({ cause }: Error): boolean =>
  typeof cause === 'object' &&
  cause !== null &&
  'code' in cause &&
  CONNECT_ERROR_CODES.test(String(cause.code));

/**
 * Returns Slack's error code, such as `not_in_channel`, or undefined if the error did not come from the Slack
 * API.
 */
export function getSlackErrorCode(error: unknown): string | undefined {
  return error instanceof webApi.WebAPIPlatformError ? error.data.error : undefined;
}

/** Reads an additional field from a Slack error response. */
function getErrorField(error: unknown, name: string): string | undefined {
  const data: object = error instanceof webApi.WebAPIPlatformError ? error.data : {};
  const value = new Map<string, unknown>(Object.entries(data)).get(name);
  return typeof value === 'string' ? value : undefined;
}

/**
 * Thrown when Slack rejects an image that is either still being processed or missing. Slack reports both the
 * same way.
 */
export class SlackImageUnavailableError extends Error {}

export const isSlackImageUnavailable = (error: unknown): boolean =>
  error instanceof SlackImageUnavailableError ||
  (error instanceof webApi.WebAPIPlatformError &&
    error.data.error === 'invalid_blocks' &&
    JSON.stringify(error.data).includes('slack file'));

/**
 * Whether a channel refused a message only for its files or images, and would take it without them. See
 * https://docs.slack.dev/reference/methods/chat.postMessage#errors.
 */
export const areSlackFilesDenied = (error: unknown): boolean =>
  getSlackErrorCode(error) === 'posting_to_channel_denied';

/** Explains to the user why a Slack call failed and how to fix it. */
export function describeSlackError(error: unknown, botName: string): string {
  if (REJECTED_TOKEN_ERRORS.has(getSlackErrorCode(error) ?? ''))
    return 'This app’s Slack token is no longer valid. The app may have been removed or reinstalled.';
  switch (getSlackErrorCode(error)) {
    case 'not_in_channel':
    case 'user_not_in_channel':
      return formatNotInChannelError(botName);
    case 'channel_not_found':
      return `I can't see this channel. It may be private or deleted. ${formatInviteHint(botName)}`;
    case 'is_archived':
      return "This channel is archived, so I can't post in it.";
    case 'missing_scope': {
      const scope = getErrorField(error, 'needed') ?? 'unknown';
      // A group conversation can be started with the bot in it, but the manifest has no scope to read one.
      return scope.startsWith('mpim:') ? GROUP_CONVERSATION_MESSAGE : formatMissingScopeError(scope);
    }
    case 'restricted_action':
    case 'restricted_action_read_only_channel':
    case 'restricted_action_thread_only_channel':
    case 'restricted_action_non_threadable_channel':
    case 'restricted_action_thread_locked':
      return "This channel's settings don't allow me to post.";
    case 'posting_to_channel_denied':
      return "This channel doesn't allow files or images.";
    case undefined:
      return 'Slack could not be reached.';
    default:
      return `Slack rejected the request (${getSlackErrorCode(error)}).`;
  }
}

export const FOREIGN_CONVERSATION_ERROR = "I'm not a member of this conversation.";
const formatInviteHint = (botName: string) => `Invite me with \`/invite @${botName}\`.`;
export const formatNotInChannelError = (botName: string) =>
  `I am not in this channel. ${formatInviteHint(botName)}`;
export const formatMissingScopeError = (scope: string) =>
  `This app is missing the \`${scope}\` permission. Reinstall the app to grant it. If you manage the app, first add the scope under OAuth & Permissions.`;

const SECRET_PATTERN = /xox[a-z]-[\w-]+|xapp-[\w-]+|wss?:\/\/\S+|https:\/\/hooks\.slack\.com\/\S+/g;
const redactSecrets = (text: string) => text.replaceAll(SECRET_PATTERN, '(hidden)');

/**
 * Adapts our logger for Bolt. Debug output is dropped, because Bolt would log entire payloads, including
 * their credentials.
 */
export function createBoltLogger(log: AppLogger): Logger {
  const write =
    (level: 'info' | 'warn' | 'error') =>
    (...parts: unknown[]) => {
      // Log only the strings, because any other argument could be a payload.
      const reason = redactSecrets(parts.filter((part) => typeof part === 'string').join(' '));
      log[level]({ reason, err: parts.find((part) => part instanceof Error) }, 'message from the Slack SDK');
    };
  return {
    debug: () => {},
    info: write('info'),
    warn: write('warn'),
    error: write('error'),
    setLevel: () => {},
    getLevel: () => LogLevel.INFO,
    setName: () => {},
  };
}
