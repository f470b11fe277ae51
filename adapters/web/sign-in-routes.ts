/**
 * The routes that a browser needs before it is signed in, or after, and that therefore take no access token. A sign-in
 * link comes from `quorum sign-in`, for a member, or from Discord or Slack, for a guest.
 */
import type { Context, Hono } from 'hono';
import { createSlidingWindowLimiter, getClientNetworkId, setAccessCookie } from './auth.ts';
import { deleteGuestCookie, writeGuestCookie } from './cookies.ts';
import { HttpRequestError } from './decode.ts';
import { readJsonBody } from './files.ts';
import { limitBodySize, type WebHonoEnv } from './guards.ts';
import { endGuestSession } from './guests.ts';
import { MAX_EVENT_BODY_BYTES, NETWORK_ENDPOINT_RATE_LIMIT, NETWORK_EVENT_RATE_LIMIT } from './limits.ts';
import { findSignedInMember, writeMemberCookie } from './members.ts';
import type { WebServices } from './options.ts';
import type { AccountChange, SignInPreview } from './wire.ts';

export function addSignInRoutes(app: Hono<WebHonoEnv>, services: WebServices): void {
  const { store, guestSessions, now } = services;
  const limitBody = limitBodySize(MAX_EVENT_BODY_BYTES);
  const createLimitedReader = (limit: typeof NETWORK_EVENT_RATE_LIMIT) => {
    const limitNetwork = createSlidingWindowLimiter(limit, now);
    return (c: Context) => {
      const waitSeconds = Math.ceil(limitNetwork(getClientNetworkId(c, services)) / 1000);
      if (waitSeconds > 0)
        throw new HttpRequestError(429, 'Too many requests. Please wait a few seconds.', waitSeconds);
      return readJsonBody<{ token?: unknown; id?: unknown }>(c);
    };
  };
  const readLinkRequest = createLimitedReader(NETWORK_EVENT_RATE_LIMIT);
  const readAccountCheck = createLimitedReader(NETWORK_ENDPOINT_RATE_LIMIT);

  function throwInvalidLinkError(): never {
    const remedy = guestSessions
      ? 'select Open in browser in Discord or Slack, or ask whoever gave you this one'
      : 'run `quorum sign-in` again, or ask whoever gave you this one';
    throw new HttpRequestError(
      403,
      `This link has expired, was already used or isn’t valid. To get a new one, ${remedy}.`,
    );
  }

  async function readLinkToken(c: Context): Promise<string> {
    const { token } = await readLinkRequest(c);
    return typeof token === 'string' ? token : throwInvalidLinkError();
  }

  app.post('/api/sign-in/preview', limitBody, async (c) => {
    const token = await readLinkToken(c);
    const member = await store.previewSignInLink(token, now());
    const guest = member ? undefined : await guestSessions?.previewLink(token);
    const { id, name } = member ?? guest ?? throwInvalidLinkError();
    // A member's link replaces both of the browser's accounts, and a guest's only the guest.
    const accounts = [await findSignedInMember(c, services), c.var.guest].filter((one) => one !== undefined);
    const replaced = member ? accounts : accounts.slice(-1);
    const other = replaced.find((account) => account.id !== id);
    return c.json({
      name,
      platformName: guest?.platformName,
      isSignedIn: replaced.length > 0 && !other,
      otherName: other?.name,
    } satisfies SignInPreview);
  });
  app.post('/api/sign-in', limitBody, async (c) => {
    const token = await readLinkToken(c);
    // Anyone can call this, so only a valid link may cause a write.
    const member =
      (await store.previewSignInLink(token, now())) && (await store.redeemSignInLink(token, now()));
    if (member) {
      await endGuestSession(c, services);
      await writeMemberCookie(c, services, member);
      // The operator made the link, and a browser that has lost one cookie has lost both.
      if (services.token) await setAccessCookie(c, services, services.token);
      return c.json({ path: '' });
    }
    const { sessionToken, path } = (await guestSessions?.redeemLink(token)) ?? throwInvalidLinkError();
    await endGuestSession(c, services);
    writeGuestCookie(c, services, sessionToken);
    return c.json({ path });
  });
  app.post('/api/sign-out', async (c) => {
    await endGuestSession(c, services);
    deleteGuestCookie(c, services);
    return c.json({});
  });
  // An erasure ends a guest's session, so this can't depend on one. It tells nothing to someone who lacks an account's id.
  app.post('/api/account-change', limitBody, async (c) => {
    const { id } = await readAccountCheck(c);
    const account = typeof id === 'string' ? await store.findAccount(id) : undefined;
    if (account === 'erased') return c.json({ isErased: true } satisfies AccountChange);
    return c.json({ mergedInto: account?.id === id ? undefined : account?.id } satisfies AccountChange);
  });
}
