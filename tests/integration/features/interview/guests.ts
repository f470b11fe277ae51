import type { AppServices } from '../../../../src/app/services.ts';
import { toGuestUser } from '../../../../src/chat/guest-sessions.ts';
import type { ChannelRef, ChatEvent, ChatUser } from '../../../../src/chat/index.ts';
import { createGuestSessions } from '../../../../src/features/account/index.ts';

const createTestGuestSessions = (services: AppServices) =>
  createGuestSessions({ publicUrl: 'https://quorum.test', accessToken: 'token' }, services);

/** Uses a sign-in link that `owner` asked for in `channelRef`, and returns the guest and their private channel. */
export async function signInAsGuest(
  services: AppServices,
  owner: ChatUser,
  channelRef: ChannelRef,
): Promise<Pick<ChatEvent, 'user' | 'channelRef'>> {
  const sessions = createTestGuestSessions(services);
  const learner = await services.store.learners.getOrCreate(owner, services.now());
  const link = new URL(await sessions.createLink(learner.id, owner, channelRef, ''));
  const { sessionToken } = (await sessions.redeemLink(link.hash.slice(1)))!;
  const user = toGuestUser((await sessions.authenticateOrRevoke(sessionToken))!);
  const { platform, workspaceId } = user;
  return { user, channelRef: { platform, workspaceId, channel: workspaceId, isDirect: true } };
}
