/** The sessions of those who sign in with a link from Discord or Slack. `src/chat/guest-sessions.ts` says what a guest is. */
import type { Context } from 'hono';
import type { NamedUser } from '../../src/chat/index.ts';
import { readGuestCookie } from './cookies.ts';
import type { WebHonoEnv } from './guards.ts';
import type { WebServices } from './options.ts';

/**
 * Returns the guest whose session the request belongs to, if that session is still valid. It takes precedence over a
 * member's cookies, but leaves them in place for when it ends.
 */
export async function authenticateGuest(c: Context, services: WebServices): Promise<NamedUser | undefined> {
  const sessionToken = readGuestCookie(c, services);
  return sessionToken === undefined ? undefined : services.guestSessions?.authenticateOrRevoke(sessionToken);
}

export async function endGuestSession(c: Context<WebHonoEnv>, services: WebServices): Promise<void> {
  const sessionToken = readGuestCookie(c, services);
  // Anyone can send this cookie, without a token or a rate limit, so only a valid session may cause a write.
  if (c.var.guest && sessionToken !== undefined) await services.guestSessions?.endSession(sessionToken);
}
