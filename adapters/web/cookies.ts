/**
 * Reads and writes the web app's cookies. A browser shares cookies among all the ports of a host, so each name ends in a
 * hash of the installation's secret. Another installation, or this one on an empty database, then can't overwrite them.
 *
 * Browsers may still hold the cookies of versions 5.0 and 6.0, whose names have no such ending. One of those counts
 * only if this installation issued it, and is otherwise left for the installation that did.
 */
import { hash } from 'node:crypto';
import type { Context } from 'hono';
import { deleteCookie, getCookie, getSignedCookie, setCookie, setSignedCookie } from 'hono/cookie';
import { SESSION_MAX_AGE_SECONDS } from './limits.ts';
import type { WebServices } from './options.ts';

/** `person` identifies a member, and `gate` proves that the browser has entered the access token. */
type SignedCookie = 'person' | 'gate';
type CookieKind = SignedCookie | 'guest';

const getSharedName = (kind: CookieKind) => `quorum_${kind}`;
const getOwnName = (kind: CookieKind, { secret }: WebServices) =>
  `${getSharedName(kind)}_${hash('sha256', `cookie name\n${secret}`).slice(0, 10)}`;

/** The web app does not terminate TLS, so an HTTPS public URL implies a proxy. */
export const isBehindTlsProxy = ({ publicUrl }: WebServices): boolean =>
  publicUrl?.startsWith('https:') === true;

const getOptions = (c: Context, services: WebServices) => ({
  path: '/',
  httpOnly: true,
  sameSite: 'Lax' as const,
  secure:
    c.req.header('x-forwarded-proto') === 'https' || (isBehindTlsProxy(services) && Boolean(services.token)),
  maxAge: SESSION_MAX_AGE_SECONDS,
});

/** Resolves to false if the cookie is forged. */
export const readSignedCookie = async (
  c: Context,
  services: WebServices,
  kind: SignedCookie,
): Promise<string | false | undefined> =>
  (await getSignedCookie(c, services.secret, getOwnName(kind, services))) ??
  ((await getSignedCookie(c, services.secret, getSharedName(kind))) || undefined);

export const writeSignedCookie = (
  c: Context,
  services: WebServices,
  kind: SignedCookie,
  value: string,
): Promise<void> =>
  setSignedCookie(c, getOwnName(kind, services), value, services.secret, getOptions(c, services));

export async function deleteSignedCookie(
  c: Context,
  services: WebServices,
  kind: SignedCookie,
): Promise<void> {
  deleteCookie(c, getOwnName(kind, services));
  if (await getSignedCookie(c, services.secret, getSharedName(kind))) deleteCookie(c, getSharedName(kind));
}

/** Returns the token of a guest session, which only the store can verify. */
export const readGuestCookie = (c: Context, services: WebServices): string | undefined =>
  getCookie(c, getOwnName('guest', services)) ?? getCookie(c, getSharedName('guest'));

export function writeGuestCookie(c: Context, services: WebServices, sessionToken: string): void {
  setCookie(c, getOwnName('guest', services), sessionToken, getOptions(c, services));
}

export function deleteGuestCookie(c: Context, services: WebServices): void {
  deleteCookie(c, getOwnName('guest', services));
}
