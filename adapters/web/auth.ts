/**
 * Users are identified by an id in a signed cookie, without a password. The store holds their names and
 * permissions. `guests.ts` signs in those who arrive with a link from chat.
 */

import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { BlockList, isIPv6 } from 'node:net';
import { getConnInfo } from '@hono/node-server/conninfo';
import type { Context } from 'hono';
import { deleteCookie, getSignedCookie, setSignedCookie } from 'hono/cookie';
import { LRUCache } from 'lru-cache';
import { isReservedName } from '../../src/chat/display-names.ts';
import { isGuestId, toGuestUser } from '../../src/chat/guest-sessions.ts';
import { type ChatUser, getDatabaseUnwritableReason, type NamedUser } from '../../src/chat/index.ts';
import { isDirectChannel } from '../../src/chat/web-store.ts';
import { matchesLoopbackHost } from '../../src/lib/loopback.ts';
import {
  GLOBAL_WRONG_TOKEN_LIMIT,
  MAX_EVENT_STREAMS,
  MAX_RATE_LIMIT_KEYS,
  MAX_USER_NAME_LENGTH,
  NETWORK_WRONG_TOKEN_LIMIT,
  SESSION_MAX_AGE_SECONDS,
} from './limits.ts';
import type { WebServices } from './options.ts';
import { createBroadcastTopic } from './topic.ts';
import type { ConversationRef } from './wire.ts';

export const BOT_SENDER = { id: 'quorum', name: 'Quorum', bot: true } as const;

const USER_COOKIE = 'quorum_person';
const ACCESS_COOKIE = 'quorum_gate';

export const MISSING_WEB_TOKEN_MESSAGE =
  'The web app and its metrics are turned off, because PUBLIC_URL is set without WEB_TOKEN. Set WEB_TOKEN to turn them on.';

/** Returns true if users on other machines can reach the web app. */
export const isReachableFromOtherMachines = ({
  token,
  publicUrl,
}: Pick<WebServices, 'token' | 'publicUrl'>): boolean =>
  Boolean(token) || (publicUrl !== undefined && !matchesLoopbackHost(new URL(publicUrl).hostname));

/**
 * Loads a user. The name in the cookie applies only if the store has none, so that an old cookie cannot
 * restore an abandoned name.
 */
export async function loadOrRegisterChatUser(user: NamedUser, services: WebServices): Promise<ChatUser> {
  if (isGuestId(user.id)) return toGuestUser(user);
  const { id, name, isAdministrator } =
    (await services.store.getMember(user.id)) ?? (await assignName(user, services));
  return {
    platform: 'page',
    workspaceId: 'page',
    id,
    name,
    isManager: isAdministrator || !isReachableFromOtherMachines(services),
  };
}

/**
 * Stores the user's name. If the disk is full, users can still join and read, and the name is stored before
 * they post.
 */
const assignName = ({ id, name }: NamedUser, { store }: WebServices) =>
  store.assignName(id, name).catch(async (error) => {
    if (!getDatabaseUnwritableReason(error) || (await store.getMember(id))) throw error;
    return { id, name, isAdministrator: false };
  });

export const isWebUserId = (id: string) => /^[0-9a-f]{16}$/.test(id);

/**
 * Removes invisible and direction-changing characters from a name. It returns undefined if the result is
 * empty, too long or reserved.
 */
export function normalizeUserName(typed: string): string | undefined {
  const name = typed
    .normalize('NFC')
    // U+200D is preserved because it joins emoji.
    .replace(/\p{Cc}|(?!\u200d)\p{Cf}|\p{Zl}|\p{Zp}/gu, ' ')
    .replace(/\s+/g, ' ')
    .trim();
  if (!/[\p{L}\p{N}\p{S}]/u.test(name) || [...name].length > MAX_USER_NAME_LENGTH) return undefined;
  return isReservedName(name) ? undefined : name;
}

/**
 * Verified cookies are cached because Web Crypto checks signatures on another thread, which is slower than
 * storing a message.
 */
const verifiedCookies = new LRUCache<string, NamedUser>({ max: MAX_EVENT_STREAMS });

export async function getSignedInUser(c: Context, secret: string): Promise<NamedUser | undefined> {
  const key = sha256(`${secret}\n${c.req.header('cookie')}`).toString('base64');
  const user = verifiedCookies.get(key) ?? (await readUserCookie(c, secret));
  if (user) verifiedCookies.set(key, user);
  return user;
}

async function readUserCookie(c: Context, secret: string): Promise<NamedUser | undefined> {
  const cookie = await getSignedCookie(c, secret, USER_COOKIE);
  if (!cookie) return undefined;
  const [id = '', encoded = ''] = cookie.split('.');
  const name = Buffer.from(encoded, 'base64url').toString();
  return isWebUserId(id) && name ? { id, name } : undefined;
}

/**
 * Signs in with the requested name, adding a number if it is taken. A user who is already signed in keeps
 * their id.
 */
export async function signIn(c: Context, services: WebServices, requestedName: string): Promise<NamedUser> {
  const { secret } = services;
  const id = (await getSignedInUser(c, secret))?.id ?? randomBytes(8).toString('hex');
  const { name } = await assignName({ id, name: requestedName }, services);
  await setSignedCookie(
    c,
    USER_COOKIE,
    `${id}.${Buffer.from(requestedName).toString('base64url')}`,
    secret,
    getCookieOptions(c, services),
  );
  return { id, name };
}

/** The web app does not terminate TLS, so an HTTPS public URL implies a proxy. */
const isBehindTlsProxy = ({ publicUrl }: WebServices) => publicUrl?.startsWith('https:') === true;

export const getCookieOptions = (c: Context, services: WebServices) => ({
  path: '/',
  httpOnly: true,
  sameSite: 'Lax' as const,
  secure:
    c.req.header('x-forwarded-proto') === 'https' || (isBehindTlsProxy(services) && Boolean(services.token)),
  maxAge: SESSION_MAX_AGE_SECONDS,
});

const sha256 = (text: string) => createHash('sha256').update(text).digest();

/** The cookie's value depends on the token, so changing the token signs everyone out. */
const getAccessProof = (token: string) => sha256(`gate\n${token}`).toString('base64url');

const isCorrectToken = (candidate: string, token: string) =>
  timingSafeEqual(sha256(candidate), sha256(token));

export const setAccessCookie = (c: Context, services: WebServices, token: string) =>
  setSignedCookie(c, ACCESS_COOKIE, getAccessProof(token), services.secret, getCookieOptions(c, services));

/**
 * Resolves to undefined if there is no access cookie. A forged or outdated cookie is deleted, and the result
 * is false.
 */
export async function checkAccessCookie(
  c: Context,
  secret: string,
  token: string,
): Promise<boolean | undefined> {
  const cookieValue = await getSignedCookie(c, secret, ACCESS_COOKIE);
  if (cookieValue === undefined) return undefined;
  if (cookieValue !== false && isSignatureValid(getAccessProof(token), cookieValue)) return true;
  deleteCookie(c, ACCESS_COOKIE);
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
  const peer = unwrapIpv4(getConnInfo(c).remote.address ?? '');
  const isTrustedProxy =
    matchesLoopbackHost(peer) ||
    (isBehindTlsProxy(services) && PRIVATE_NETWORKS.check(peer, isIPv6(peer) ? 'ipv6' : 'ipv4'));
  const forwardedFor = isTrustedProxy
    ? c.req.header('x-forwarded-for')?.split(',').at(-1)?.trim()
    : undefined;
  const network = getNetworkPrefix(unwrapIpv4(forwardedFor || peer));
  return createHmac('sha256', services.secret).update(`source\n${network}`).digest('base64url').slice(0, 16);
}

/** The private address ranges from RFC 1918 and RFC 4193. */
const PRIVATE_NETWORKS = new BlockList();
PRIVATE_NETWORKS.addSubnet('10.0.0.0', 8);
PRIVATE_NETWORKS.addSubnet('172.16.0.0', 12);
PRIVATE_NETWORKS.addSubnet('192.168.0.0', 16);
PRIVATE_NETWORKS.addSubnet('fc00::', 7, 'ipv6');

const unwrapIpv4 = (address: string) => address.replace(/^::ffff:(?=\d+\.)/i, '');

/** Drops the last 64 bits of an IPv6 address, because each customer can choose those freely (RFC 6177). */
function getNetworkPrefix(address: string): string {
  if (!isIPv6(address)) return address;
  const [head = [], tail] = address
    .split('::')
    .map((part) => part.split(':').filter((group) => group !== ''));
  const missing = tail === undefined ? 0 : 8 - head.length - tail.length;
  return [...head, ...Array(missing).fill('0'), ...(tail ?? [])]
    .slice(0, 4)
    .map((g) => Number.parseInt(g, 16))
    .join(':');
}
