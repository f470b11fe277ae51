import type { ChannelRef, ChatUser } from '../../chat/index.ts';

/**
 * A platform account. `realm` is the namespace of its id: empty for Discord, the workspace for Slack, and the
 * installation for the web app.
 */
export interface PlatformIdentity {
  readonly platform: ChatUser['platform'];
  readonly realm: string;
  readonly person: string;
}

/** Returns the `platform:workspace` key that scopes leaderboards and other per-workspace data. */
export const getWorkspaceScope = ({ platform, space }: Pick<ChannelRef, 'platform' | 'space'>): string =>
  `${platform}:${space}`;

/** Identifies a Discord server, a Slack workspace or the web app. */
export type WorkspaceIdentity = Pick<ChannelRef, 'platform' | 'space'>;

/** A Discord user has the same ID, and so the same history, on every server. Other IDs are unique per workspace. */
export const toPlatformIdentity = (
  person: Pick<ChatUser, 'platform' | 'space' | 'id'>,
): PlatformIdentity => ({
  platform: person.platform,
  realm: person.platform === 'discord' ? '' : person.space,
  person: person.id,
});
