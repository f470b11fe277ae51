import { createHash } from 'node:crypto';
import type { ChannelRef, ChatUser } from '../../chat/index.ts';

/**
 * A platform account. `userIdScope` is the namespace of its id: empty for Discord, the workspace for Slack, and the
 * installation for the web app.
 */
export interface PlatformIdentity {
  readonly platform: ChatUser['platform'];
  readonly userIdScope: string;
  readonly userId: string;
}

/** Returns the `platform:workspace` key that scopes leaderboards and other per-workspace data. */
export const getWorkspaceScope = ({
  platform,
  workspaceId,
}: Pick<ChannelRef, 'platform' | 'workspaceId'>): string => `${platform}:${workspaceId}`;

/** Reverses `getWorkspaceScope`. */
export function parseWorkspaceScope(scope: string): WorkspaceIdentity {
  const [platform, ...rest] = scope.split(':');
  return { platform: platform as ChannelRef['platform'], workspaceId: rest.join(':') };
}

/** Identifies a Discord server, a Slack workspace or the web app. */
export type WorkspaceIdentity = Pick<ChannelRef, 'platform' | 'workspaceId'>;

/** A Discord user has the same ID, and so the same history, on every server. Other IDs are unique per workspace. */
export const toPlatformIdentity = (
  user: Pick<ChatUser, 'platform' | 'workspaceId' | 'id'>,
): PlatformIdentity => ({
  platform: user.platform,
  userIdScope: user.platform === 'discord' ? '' : user.workspaceId,
  userId: user.id,
});

/** Returns the SHA-256 hash by which an erased account is recognized. Hashes are stored, so the input must not change. */
export const hashIdentity = ({ platform, userIdScope, userId }: PlatformIdentity): string =>
  createHash('sha256')
    .update(JSON.stringify([platform, userIdScope, userId]))
    .digest('hex');
