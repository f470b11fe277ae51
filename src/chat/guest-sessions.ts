/**
 * Signing in to the web app from Discord or Slack. A link that the bot creates on request starts a guest session, in
 * which the person is their own learner but not a member of the web app: they have no access token, no shared channels
 * and no administrator rights. `SECURITY.md` has the threat model.
 */
import type { ChannelRef, ChatUser, NamedUser } from './index.ts';

/** The page that a link opens, relative to the web app's root. The link's token is in the URL's fragment. */
export const SIGN_IN_PAGE = 'open';

/** Whether a user id of the web app is a guest's. A guest's rights follow from the id alone. */
export const isGuestId = (id: string): boolean => /^guest-[0-9a-f]{16}$/.test(id);

export const isGuest = ({ platform, id }: Pick<ChatUser, 'platform' | 'id'>): boolean =>
  platform === 'page' && isGuestId(id);

/**
 * A guest's private channel is a workspace of its own, like a direct message on Discord. That keeps them apart from the
 * leaderboards and everything else that the web app's members share.
 */
export const toWebAccount = (id: string): Pick<ChatUser, 'platform' | 'workspaceId' | 'id'> => ({
  platform: 'page',
  workspaceId: isGuestId(id) ? `@${id}` : 'page',
  id,
});

export const toGuestUser = ({ id, name }: NamedUser): ChatUser => ({ ...toWebAccount(id), name });

/** Each method resolves to undefined for a token that is forged, expired, used or revoked, without saying which. */
export interface GuestSessions {
  /** Returns the address of a page, given its path from the web app's root. It signs nobody in, so it can be shared. */
  getPageUrl(path: string): string;
  /**
   * Returns the URL of a new link, which replaces any that the learner has not used.
   *
   * @param path The page to open, relative to the web app's root.
   */
  createLink(learner: number, user: ChatUser, channelRef: ChannelRef, path: string): Promise<string>;
  /** Says whom a link signs in, without using it up. The id is absent until the learner has used a link. */
  previewLink(
    linkToken: string,
  ): Promise<{ readonly id?: string; readonly name: string; readonly platformName: string } | undefined>;
  /** Uses up a link and starts a session. Of several concurrent calls in any processes, one succeeds. */
  redeemLink(
    linkToken: string,
  ): Promise<{ readonly sessionToken: string; readonly path: string } | undefined>;
  /** Returns the session's guest. Once an hour, it checks that they are still in their workspace, and ends it if not. */
  authenticateOrRevoke(sessionToken: string): Promise<NamedUser | undefined>;
  endSession(sessionToken: string): Promise<void>;
}
