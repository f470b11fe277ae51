/**
 * Members are identified by an id in a signed cookie, without a password. The store holds their names and
 * permissions. `guests.ts` has the sessions of those who arrive with a link from chat.
 */

import { hash, randomBytes } from 'node:crypto';
import type { Context } from 'hono';
import { LRUCache } from 'lru-cache';
import { isReservedName } from '../../src/chat/display-names.ts';
import { isGuestId, toGuestUser, toWebAccount } from '../../src/chat/guest-sessions.ts';
import { type ChatUser, getDatabaseUnwritableReason, type NamedUser } from '../../src/chat/index.ts';
import { isReachableFromOtherMachines } from './auth.ts';
import { readSignedCookie, writeSignedCookie } from './cookies.ts';
import { HttpRequestError } from './decode.ts';
import { MAX_EVENT_STREAMS, MAX_USER_NAME_LENGTH } from './limits.ts';
import type { WebServices } from './options.ts';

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
const verifiedCookies = new LRUCache<string, string>({ max: MAX_EVENT_STREAMS });

async function readMemberCookie(c: Context, services: WebServices): Promise<NamedUser | undefined> {
  const key = hash('sha256', `${services.secret}\n${c.req.header('cookie')}`);
  const cookie = verifiedCookies.get(key) ?? (await readSignedCookie(c, services, 'person'));
  if (!cookie) return undefined;
  verifiedCookies.set(key, cookie);
  const [id = '', encoded = ''] = cookie.split('.');
  const name = Buffer.from(encoded, 'base64url').toString();
  return isWebUserId(id) && name ? { id, name } : undefined;
}

/** Signs the browser in as a member, or renews its cookie. */
export const writeMemberCookie = (
  c: Context,
  services: WebServices,
  { id, name }: NamedUser,
): Promise<void> =>
  writeSignedCookie(c, services, 'person', `${id}.${Buffer.from(name).toString('base64url')}`);

/**
 * Returns the member whom the browser's cookie identifies. The name in the cookie applies only if the store has none,
 * so that an old cookie cannot restore an abandoned name.
 */
export async function findCookieOwner(
  c: Context,
  services: WebServices,
): Promise<(NamedUser & { readonly isErased?: true }) | undefined> {
  const user = await readMemberCookie(c, services);
  if (!user) return undefined;
  const account = await services.store.findAccount(user.id);
  return account === 'erased' ? { ...user, isErased: true } : (account ?? user);
}

/** Like `findCookieOwner`, but an erased member is signed out. */
export async function findSignedInMember(c: Context, services: WebServices): Promise<NamedUser | undefined> {
  const owner = await findCookieOwner(c, services);
  return owner?.isErased ? undefined : owner;
}

/**
 * Loads a user, and stores the name of one whom the store doesn't know, as after the restore of an older backup.
 *
 * @throws HttpRequestError if the account was erased.
 */
export async function loadOrRegisterChatUser(user: NamedUser, services: WebServices): Promise<ChatUser> {
  if (isGuestId(user.id)) return toGuestUser(user);
  const account = (await services.store.findAccount(user.id)) ?? (await assignName(user, services));
  if (account === 'erased')
    throw new HttpRequestError(403, 'This account was erased. Reload the page to join again.');
  const { id, name, isAdministrator } = account;
  return { ...toWebAccount(id), name, isManager: isAdministrator || !isReachableFromOtherMachines(services) };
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

/** Joins with the requested name, adding a number if it is taken. A member who is already signed in is renamed. */
export async function joinOrRename(
  c: Context,
  services: WebServices,
  requestedName: string,
): Promise<NamedUser> {
  const id = (await findSignedInMember(c, services))?.id ?? randomBytes(8).toString('hex');
  const { name } = await assignName({ id, name: requestedName }, services);
  await writeMemberCookie(c, services, { id, name });
  return { id, name };
}
