/** Signs browsers in with links from Discord and Slack. `src/chat/guest-sessions.ts` says what a guest is. */
import type { Context, Hono } from 'hono';
import { deleteCookie, getCookie, setCookie } from 'hono/cookie';
import type { GuestSessions } from '../../src/chat/guest-sessions.ts';
import { createSlidingWindowLimiter, getClientNetworkId, getCookieOptions, getSignedInUser } from './auth.ts';
import { HttpRequestError } from './decode.ts';
import { readJsonBody } from './files.ts';
import { limitBodySize, type WebHonoEnv } from './guards.ts';
import { MAX_EVENT_BODY_BYTES, NETWORK_EVENT_RATE_LIMIT } from './limits.ts';
import type { WebServices } from './options.ts';
import type { SignInPreview } from './wire.ts';

/** It takes precedence over a member's cookies, but leaves them in place for when the session ends. */
const GUEST_COOKIE = 'quorum_guest';

/** Returns the guest whose session the request belongs to, if that session is still valid. */
export async function findGuest(c: Context, { guestSessions }: WebServices) {
  const sessionToken = getCookie(c, GUEST_COOKIE);
  return sessionToken === undefined ? undefined : guestSessions?.findGuest(sessionToken);
}

function throwInvalidLinkError(): never {
  throw new HttpRequestError(
    403,
    'This link has expired, was already used or isn’t valid. To get a new one, select Open in browser in Discord or Slack.',
  );
}

/** Adds the endpoints of the sign-in page, which need no access token, and sets `guest` for all later routes. */
export function addGuestRoutes(app: Hono<WebHonoEnv>, sessions: GuestSessions, services: WebServices): void {
  const limitNetwork = createSlidingWindowLimiter(NETWORK_EVENT_RATE_LIMIT, services.now);
  const readLinkToken = async (c: Context) => {
    const waitSeconds = Math.ceil(limitNetwork(getClientNetworkId(c, services)) / 1000);
    if (waitSeconds > 0)
      throw new HttpRequestError(429, 'Too many requests. Please wait a few seconds.', waitSeconds);
    const { token } = await readJsonBody<{ token?: unknown }>(c);
    return typeof token === 'string' ? token : throwInvalidLinkError();
  };
  const endCurrentSession = async (c: Context<WebHonoEnv>) => {
    const sessionToken = getCookie(c, GUEST_COOKIE);
    // Anyone can send this cookie, without a token or a rate limit, so only a valid session may cause a write.
    if (c.var.guest && sessionToken !== undefined) await sessions.endSession(sessionToken);
  };

  app.use(async (c, next) => {
    c.set('guest', await findGuest(c, services));
    await next();
  });
  app.post('/api/sign-in/preview', limitBodySize(MAX_EVENT_BODY_BYTES), async (c) => {
    const { id, name, platformName } =
      (await sessions.previewLink(await readLinkToken(c))) ?? throwInvalidLinkError();
    const current = c.var.guest ?? (await getSignedInUser(c, services.secret));
    const isSignedIn = current !== undefined && current.id === id;
    const otherName = isSignedIn ? undefined : current?.name;
    return c.json({ name, platformName, isSignedIn, otherName } satisfies SignInPreview);
  });
  app.post('/api/sign-in', limitBodySize(MAX_EVENT_BODY_BYTES), async (c) => {
    const { sessionToken, path } =
      (await sessions.redeemLink(await readLinkToken(c))) ?? throwInvalidLinkError();
    await endCurrentSession(c);
    setCookie(c, GUEST_COOKIE, sessionToken, getCookieOptions(c, services));
    return c.json({ path });
  });
  app.post('/api/sign-out', async (c) => {
    await endCurrentSession(c);
    deleteCookie(c, GUEST_COOKIE);
    return c.json({});
  });
}
