/** The checks that don't depend on who a member is: the access token, form seals, rate limits and who sees a message. */

import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { getConnInfo } from '@hono/node-server/conninfo';
import type { Context } from 'hono';
import ipaddr from 'ipaddr.js';
import { LRUCache } from 'lru-cache';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import { isDirectChannel } from '../../src/chat/web-store.ts';
import { matchesLoopbackHost } from '../../src/lib/loopback.ts';
import { deleteSignedCookie, isBehindTlsProxy, readSignedCookie, writeSignedCookie } from './cookies.ts';
import { GLOBAL_WRONG_TOKEN_LIMIT, MAX_RATE_LIMIT_KEYS, NETWORK_WRONG_TOKEN_LIMIT } from './limits.ts';
import type { WebServices } from './options.ts';
import { createBroadcastTopic } from './topic.ts';
import type { ConversationRef } from './wire.ts';

export const BOT_SENDER = { id: 'quorum', name: 'Quorum', bot: true } as const;

export const MISSING_WEB_TOKEN_MESSAGE =
  'The web app and its metrics are turned off, because PUBLIC_URL is set without WEB_TOKEN. Set WEB_TOKEN to turn them on.';

/** Returns true if users on other machines can reach the web app. */
export const isReachableFromOtherMachines = ({
  token,
  publicUrl,
}: Pick<WebServices, 'token' | 'publicUrl'>): boolean =>
  Boolean(token) || (publicUrl !== undefined && !matchesLoopbackHost(new URL(publicUrl).hostname));

const sha256 = (text: string) => createHash('sha256').update(text).digest();

/** The cookie's value depends on the token, so changing the token signs everyone out. */
const getAccessProof = (token: string) => sha256(`gate\n${token}`).toString('base64url');

const isCorrectToken = (candidate: string, token: string) =>
  timingSafeEqual(sha256(candidate), sha256(token));

export const setAccessCookie = (c: Context, services: WebServices, token: string): Promise<void> =>
  writeSignedCookie(c, services, 'gate', getAccessProof(token));

/**
 * Resolves to undefined if there is no access cookie. A forged or outdated cookie is deleted, and the result
 * is false.
 */
export async function checkAccessCookie(
  c: Context,
  services: WebServices,
  token: string,
): Promise<boolean | undefined> {
  const cookieValue = await readSignedCookie(c, services, 'gate');
  if (cookieValue === undefined) return undefined;
  if (cookieValue !== false && isSignatureValid(getAccessProof(token), cookieValue)) return true;
  await deleteSignedCookie(c, services, 'gate');
  return false;
}

/**
 * Checks access tokens with brute-force protection. After too many failures, even the correct token is not
 * checked. Access cookies have a 256-bit signature and cannot be guessed, so users with a valid cookie are
 * never locked out.
 */
export function createAccessTokenChecker(token: string, { now, cluster }: WebServices) {
  const limitNetwork = createSlidingWindowLimiter(NETWORK_WRONG_TOKEN_LIMIT, now);
  const limitGlobal = createSlidingWindowLimiter(GLOBAL_WRONG_TOKEN_LIMIT, now);
  // Failures are shared across processes, so that adding processes does not allow more guesses.
  const wrongTokenTopic = createBroadcastTopic<string>(cluster, 'wrong token', (source) => {
    if (limitNetwork(source) === 0) limitGlobal('');
  });
  const recordFailure = (source: string) => {
    // A network that has reached its own limit cannot use up the global one.
    if (limitNetwork(source, false) === 0) wrongTokenTopic.publish(source);
  };
  return {
    recordFailure,
    check(candidate: string, source: string): 'right' | 'wrong' | 'rate-limited' {
      if (limitNetwork(source, false) > 0 || limitGlobal('', false) > 0) return 'rate-limited';
      if (isCorrectToken(candidate, token)) return 'right';
      recordFailure(source);
      return 'wrong';
    },
  };
}

interface IssuedForm {
  /** The id of the message whose button opened it. */
  readonly message: string;
  readonly action: string;
}

/**
 * Signs a form to prove that it was issued to this user for this message, without storing any state.
 *
 * @param origin Where the message is. The seal carries it, so that the form can be sent after the message is deleted.
 */
export function createFormSeal(
  secret: string,
  userId: string,
  { message, action }: IssuedForm,
  origin?: ConversationRef,
): string {
  const place = origin ? [origin.channel, origin.thread ?? ''] : [];
  const signed = ['form', userId, message, action, ...place].join('\n');
  return [createHmac('sha256', secret).update(signed).digest('base64url'), ...place].join(' ');
}

/** Checks a submitted form's seal, and returns the origin in a valid one. */
export function readFormSeal(
  secret: string,
  userId: string,
  form: IssuedForm & { readonly seal: string },
): { readonly isValid: boolean; readonly origin?: ConversationRef } {
  const [, channel, thread] = form.seal.split(' ');
  const origin = channel ? { channel, thread: thread || undefined } : undefined;
  const isValid = isSignatureValid(createFormSeal(secret, userId, form, origin), form.seal);
  return isValid ? { isValid, origin } : { isValid };
}

const isSignatureValid = (expected: string, candidate: string) =>
  timingSafeEqual(sha256(expected), sha256(candidate));

/** A guest sees only their private channel, not even what belongs to no channel, such as the name of a new one. */
export const canUserSeeMessage = (
  userId: string,
  place: { readonly channel: string; readonly to?: string },
) =>
  (place.to === undefined || place.to === userId) &&
  (place.channel === `@${userId}` || !(isDirectChannel(place.channel) || isGuestId(userId)));

/**
 * Creates a rate limiter. It returns 0 if a request is allowed, counting it unless `shouldConsume` is false.
 * Otherwise, it returns the milliseconds to wait.
 */
export function createSlidingWindowLimiter(
  limit: { readonly count: number; readonly windowMs: number },
  now: () => number,
) {
  // With `max`, every limiter would allocate room for all its keys at once.
  const timestamps = new LRUCache<string, number[]>({
    maxSize: MAX_RATE_LIMIT_KEYS,
    sizeCalculation: () => 1,
  });
  return (key: string, shouldConsume = true): number => {
    const at = now();
    const recent = (timestamps.get(key) ?? []).filter((t) => t > at - limit.windowMs);
    timestamps.set(key, recent);
    const [oldest = at] = recent;
    if (recent.length >= limit.count) return oldest + limit.windowMs - at;
    if (shouldConsume) recent.push(at);
    return 0;
  };
}

/**
 * Returns an opaque id for the client's network, which is harder to change than a name. The last
 * X-Forwarded-For entry is trusted only from a proxy on this machine or, if a TLS proxy must exist, on a
 * private network.
 */
export function getClientNetworkId(c: Context, services: WebServices): string {
  const peer = parseAddress(getConnInfo(c).remote.address ?? '');
  const trustedRanges = isBehindTlsProxy(services) ? ['loopback', 'private', 'uniqueLocal'] : ['loopback'];
  const isTrustedProxy = typeof peer !== 'string' && trustedRanges.includes(peer.range());
  const forwardedFor = isTrustedProxy
    ? c.req.header('x-forwarded-for')?.split(',').at(-1)?.trim()
    : undefined;
  const client = forwardedFor ? parseAddress(forwardedFor) : peer;
  // Each customer can choose the last 64 bits of an IPv6 address freely (RFC 6177).
  const network = client instanceof ipaddr.IPv6 ? client.parts.slice(0, 4).join(':') : client;
  return createHmac('sha256', services.secret).update(`source\n${network}`).digest('base64url').slice(0, 16);
}

/** Unwraps an IPv4 address that is mapped into IPv6. Text that is not an address is returned as it is. */
const parseAddress = (text: string): ipaddr.IPv4 | ipaddr.IPv6 | string =>
  ipaddr.isValid(text) ? ipaddr.process(text) : text;
