import { DefaultRestOptions, DiscordAPIError, type RateLimitData, REST, type RESTOptions } from 'discord.js';
import type { AppLogger } from '../../src/chat/adapter.ts';
import { assertLeaseHeld, LeaseLostError } from '../../src/chat/lease.ts';
import { recordMeasurement, trackPlatformCall } from '../../src/chat/metrics.ts';
import { createRateLimiter } from '../../src/chat/rate-limiter.ts';
import { retry } from '../../src/lib/retry.ts';
import { DISCORD_LIMITS } from './limits.ts';

/**
 * Connections to Discord occasionally close in the middle of a call or hang. The discord.js REST client
 * retries after timeouts, ECONNRESET and server errors, but without a delay, and not after “other side
 * closed” (UND_ERR_SOCKET; tools/findings/discordjs-gives-up-on-a-closed-connection.sh). Retries therefore happen
 * here, beneath that client, which still enforces the rate limits.
 */

type MakeRequest = RESTOptions['makeRequest'];

/** This is long enough to upload an image over a slow connection. */
const ATTEMPT_TIMEOUT_MS = 15_000;
/** Together, these delays outlast a restart or rerouting on Discord's side. */
export const DISCORD_RETRY_DELAYS_MS: readonly number[] = [100, 300, 1_000, 3_000, 10_000, 30_000];

/**
 * Serializes a multipart body to bytes. discord.js passes Node's own FormData, which only some versions of
 * its HTTP client accept, and whichever version loads first is used by every library
 * (tools/findings/discordjs-pictures-need-its-own-undici.sh).
 */
async function serializeFormData(init: Parameters<MakeRequest>[1]): Promise<typeof init> {
  const { body } = init;
  if (!(body instanceof FormData)) return init;
  const form = new Response(body);
  const headers = { ...(init.headers as object), 'content-type': form.headers.get('content-type') ?? '' };
  return { ...init, headers, body: new Uint8Array(await form.arrayBuffer()) };
}

/** Reads the entire response here, because the connection can also drop partway through the body. */
const fetchBuffered = async (...[url, init]: Parameters<MakeRequest>) => {
  const response = await DefaultRestOptions.makeRequest(url, await serializeFormData(init));
  const bytes = await response.arrayBuffer();
  const { status, statusText, headers } = response;
  return new Response(bytes.byteLength > 0 ? bytes : null, { status, statusText, headers: [...headers] });
};

/** Makes a single attempt. */
const requestOnce: MakeRequest = async (url, init) => {
  await assertLeaseHeld();
  return trackPlatformCall('discord', fetchBuffered(url, init));
};

/**
 * Builds client options for idempotent calls, which are retried after the given delays until Discord
 * responds.
 */
function createRetryingOptions(getRetryDelaysMs: () => readonly number[]): Partial<RESTOptions> {
  const makeRequest: MakeRequest = (url, init) => {
    const delayMs = getRetryDelaysMs();
    const send = async (attempt: number) => {
      // The outcome of the last attempt goes to discord.js as it is, even if it is a server error.
      if (attempt > delayMs.length) return requestOnce(url, init);
      const timeout = AbortSignal.timeout(ATTEMPT_TIMEOUT_MS);
      const signal = init.signal ? AbortSignal.any([init.signal, timeout]) : timeout;
      const response = await requestOnce(url, { ...init, signal });
      if (response.status >= 500) throw new Error(`Discord responded with status ${response.status}`);
      return response;
    };
    return retry(send, {
      delayMs,
      shouldRetry: (error) => !(init.signal?.aborted || error instanceof LeaseLostError),
      unref: true,
    });
  };
  return { makeRequest, retries: 0, timeout: 10 * ATTEMPT_TIMEOUT_MS };
}

/**
 * Client options for calls that users would notice if repeated. The caller must check for success before
 * retrying.
 */
const NO_RETRY_OPTIONS: Partial<RESTOptions> = {
  makeRequest: requestOnce,
  retries: 0,
  timeout: ATTEMPT_TIMEOUT_MS,
};

/** The client creates a queue for every channel and interaction, and by default keeps them for an hour. */
const SWEEP_INTERVAL_MS = 5_000;

/** How long calls are spaced evenly after the global rate limit is reached. */
const SMOOTHING_PERIOD_MS = 3_000;

/**
 * Spaces calls evenly after the global limit is hit. The client releases its backlog in bursts of fifty per
 * second. Two bursts often land in the same Discord window, and the resulting 429 creates the next backlog.
 */
function smoothBursts(rest: REST): REST {
  const { makeRequest } = rest.options;
  const acquirePermit = createRateLimiter(0.96 * DISCORD_LIMITS.perSecond);
  let smoothUntil = 0;
  let waiting = 0;
  rest.options.makeRequest = async (url, init) => {
    if (waiting > 0 || performance.now() < smoothUntil) {
      waiting++;
      await acquirePermit(1);
      waiting--;
    }
    return makeRequest(url, init);
  };
  return rest.on('rateLimited', ({ global, timeToReset }) => {
    if (global) smoothUntil = performance.now() + timeToReset + SMOOTHING_PERIOD_MS;
  });
}

export type DiscordRestClients = ReturnType<typeof createDiscordRestClients>;

/**
 * Creates three REST clients. `rest` authenticates as the bot. The other two respond to interactions, which
 * are exempt from the global rate limit that the client would otherwise apply. See
 * https://docs.discord.com/developers/interactions/receiving-and-responding#endpoints.
 */
export function createDiscordRestClients(
  { token, apiUrl, log }: { token: string; apiUrl?: string; log: AppLogger },
  getRetryDelaysMs: () => readonly number[],
) {
  const reportRateLimit = ({ route, method, retryAfter, global }: RateLimitData) => {
    recordMeasurement({ type: 'rate-limit-wait', platform: 'discord', durationMs: retryAfter });
    log.info({ route, method, waitMs: retryAfter, global }, 'rate limited by Discord');
  };
  const createClient = (options: Partial<RESTOptions>) =>
    new REST({
      ...(apiUrl && { api: apiUrl }),
      handlerSweepInterval: SWEEP_INTERVAL_MS,
      hashSweepInterval: 0,
      // The `rateLimited` event fires only for waits that the client predicted
      // (tools/findings/discordjs-waits-without-its-event.sh).
      rejectOnRateLimit(limit) {
        if (limit.sublimitTimeout > 0 || limit.route.startsWith('/interactions')) reportRateLimit(limit);
        return false;
      },
      ...options,
    }).on('rateLimited', reportRateLimit);
  const noGlobalLimit = { globalRequestsPerSecond: Number.POSITIVE_INFINITY };
  const rest = smoothBursts(createClient(createRetryingOptions(getRetryDelaysMs))).setToken(token);
  // The library clears its token after a single 401, even during a Discord incident, which would make every
  // later post fail (tools/findings/discordjs-forgets-its-token.sh).
  rest.setToken = () => rest;
  const clients = {
    rest,
    interactionRest: createClient({ ...createRetryingOptions(getRetryDelaysMs), ...noGlobalLimit }),
    singleAttemptRest: createClient({ ...NO_RETRY_OPTIONS, ...noGlobalLimit }),
  };
  return {
    ...clients,
    close() {
      for (const client of Object.values(clients)) client.clearHandlerSweeper();
    },
  };
}

/**
 * Returns true if the call may or may not have taken effect because the network or server failed. An API
 * rejection is definite.
 */
export const isDiscordCallOutcomeUnknown = (error: unknown): boolean =>
  !(error instanceof DiscordAPIError || error instanceof LeaseLostError);
