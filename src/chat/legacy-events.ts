/** Converts the events, replies, channels and users that earlier versions stored. Current values stay as they are. */
import { renameLegacyFields, renameLegacyTag } from '@quorum/util';
import type { ChannelRef, ChatEvent, ChatUser, MessageBlock, Reply } from './index.ts';

export const upgradeChannelRef = (stored: ChannelRef): ChannelRef =>
  renameLegacyFields(stored, { space: 'workspaceId', direct: 'isDirect', guest: 'isBotAbsent' });

export const upgradeChatUser = <User extends Partial<ChatUser>>(stored: User): User =>
  renameLegacyFields(stored, {
    space: 'workspaceId',
    manages: 'isManager',
    channelOnly: 'managesChannelOnly',
  });

export function upgradeChatEvent(stored: ChatEvent): ChatEvent {
  const event = renameLegacyFields(stored, {
    place: 'channelRef',
    person: 'user',
    source: 'networkId',
    ends: 'crashedAttemptCount',
    sub: 'subcommand',
    line: 'argumentText',
    people: 'selectedUsers',
    unread: 'ignoredContent',
  });
  return {
    ...event,
    kind: renameLegacyTag(event.kind, { say: 'message' }),
    channelRef: upgradeChannelRef(event.channelRef),
    user: upgradeChatUser(event.user),
  } as ChatEvent;
}

const upgradeBlock = (stored: MessageBlock) =>
  ({
    ...renameLegacyFields(stored, { people: 'users' }),
    kind: renameLegacyTag(stored.kind, { aside: 'footnote' }),
  }) as MessageBlock;

export const upgradeReply = (stored: Reply): Reply => ({
  ...renameLegacyFields(stored, { refused: 'isRejection', marker: 'dedupeKey' }),
  blocks: stored.blocks.map(upgradeBlock),
});
