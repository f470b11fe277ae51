/** Implements the sign-in links and guest sessions that `src/chat/guest-sessions.ts` describes. */

import { createHmac, randomBytes } from 'node:crypto';
import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { canOpenInBrowser } from '../../../bot/links.ts';
import { type GuestSessions, isGuestId, SIGN_IN_PAGE } from '../../../chat/guest-sessions.ts';
import type { Reply } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { LINK_LIFETIME_MINUTES, SESSION_LIFETIME_DAYS } from '../rules/credentials.ts';
import type { AccountContext, AccountServices } from '../services.ts';
import type { GuestSessionRow } from '../store/guest-sessions.ts';
import { buildChatOnlySignInReply, buildNoSignInReply, buildSignInLinkReply } from '../views/credentials.ts';
import { hasLeftWorkspace, MEMBERSHIP_CHECK_INTERVAL_MS } from '../views/membership.ts';

/** Hexadecimal needs no escaping in any platform's Markdown. */
const createToken = () => randomBytes(32).toString('hex');

/** @param webApp The values of `PUBLIC_URL` and `WEB_TOKEN`. */
export function createGuestSessions(
  webApp: { readonly publicUrl: string; readonly accessToken: string },
  { store, now, messenger, allowlist }: Pick<AccountServices, 'store' | 'now' | 'messenger' | 'allowlist'>,
): GuestSessions {
  // The access token is the key, so changing it ends every link and session. The purpose keeps a link from being
  // used as a session, and the reverse.
  const hashToken = (purpose: 'link' | 'session', token: string) =>
    createHmac('sha256', webApp.accessToken).update(`${purpose}\n${token}`).digest('hex');

  async function findRow(purpose: 'link' | 'session', token: string) {
    const row = await store.guestSessions.find(hashToken(purpose, token), now());
    return row && (await allowlist?.isExcluded(row.chatUserId, row.channelRef)) ? undefined : row;
  }

  const findGuestId = async (learner: number) =>
    (await store.learners.listIdentities(learner)).find(
      ({ platform, userId }) => platform === 'page' && isGuestId(userId),
    )?.userId;

  /** Deletes the link or session of someone who has left their workspace, and returns whether it did. */
  async function endIfDeparted(row: GuestSessionRow): Promise<boolean> {
    const hasLeft = await hasLeftWorkspace(row, messenger);
    if (hasLeft) await store.guestSessions.delete(row.tokenHash);
    return hasLeft;
  }

  const getPageUrl = (path: string) => `${webApp.publicUrl.replace(/\/+$/, '')}/${path}`;

  return {
    getPageUrl,
    async createLink(learner, user, channelRef, path) {
      const token = createToken();
      await store.guestSessions.saveLink(
        {
          tokenHash: hashToken('link', token),
          learner,
          chatUserId: user.id,
          channelRef,
          path,
          checkedAt: now(),
          expiresAt: now() + LINK_LIFETIME_MINUTES * MINUTE_MS,
        },
        now(),
      );
      // A browser sends the fragment to no server, so the token stays out of access logs and link previews.
      return getPageUrl(`${SIGN_IN_PAGE}#${token}`);
    },
    async previewLink(linkToken) {
      const link = await findRow('link', linkToken);
      if (!link) return undefined;
      const platformName = PLATFORM_TRAITS[link.channelRef.platform].name;
      return { id: await findGuestId(link.learner), name: link.name, platformName };
    },
    async redeemLink(linkToken) {
      const link = await findRow('link', linkToken);
      if (!link || (await endIfDeparted(link))) return undefined;
      const sessionToken = createToken();
      const isRedeemed = await store.guestSessions.redeemLink(link, {
        tokenHash: hashToken('session', sessionToken),
        // A learner keeps their id, because a browser stores its unsaved drafts under it.
        guestId: (await findGuestId(link.learner)) ?? `guest-${randomBytes(8).toString('hex')}`,
        checkedAt: now(),
        expiresAt: now() + SESSION_LIFETIME_DAYS * DAY_MS,
      });
      return isRedeemed ? { sessionToken, path: link.path } : undefined;
    },
    async authenticateOrRevoke(sessionToken) {
      const session = await findRow('session', sessionToken);
      if (!session?.guestId) return undefined;
      if (now() - session.checkedAt >= MEMBERSHIP_CHECK_INTERVAL_MS) {
        if (await endIfDeparted(session)) return undefined;
        await store.guestSessions.markChecked(session.tokenHash, now());
      }
      return { id: session.guestId, name: session.name };
    },
    endSession: (sessionToken) => store.guestSessions.delete(hashToken('session', sessionToken)),
  };
}

/** @param path The page to open, relative to the web app's root. */
export async function issueSignInLink(path: string, context: AccountContext): Promise<Reply> {
  const { guestSessions, learner, user, channelRef } = context;
  if (!guestSessions) return buildNoSignInReply();
  if (!canOpenInBrowser(context)) return buildChatOnlySignInReply();
  return buildSignInLinkReply(await guestSessions.createLink(learner.id, user, channelRef, path));
}
