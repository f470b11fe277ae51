/** The differences between platforms that affect what the bot tells users. */

import { formatFileHint } from './attachments.ts';
import type { FormField, Platform } from './index.ts';

export const GROUP_CONVERSATION_MESSAGE = 'I can’t join a group conversation. Use a channel instead.';

interface PlatformTraits {
  readonly name: string;
  /** Rewrites a command such as `/quiz` into the form that users type on this platform. */
  formatCommand(command: string): string;
  /**
   * True if the bot shares channels that exist for other purposes. It then keeps its public replies short and can have
   * a home channel. It cannot see users join, so it welcomes them after their first request.
   */
  readonly isBotGuest?: true;
  /** True if any thread may be hidden from members of its channel. Only the platform knows who can read it. */
  readonly hasMembersOnlyThreads?: true;
  /** True if every command, press and form says whether its sender can write in the channel (`ChatUser.isRestricted`). */
  readonly reportsRestrictions?: true;
  /** True if practice in private counts for the member's group. Slack's direct messages already belong to a workspace. */
  readonly creditsMembersGroup?: true;
  /** True if there are no threads, so that what would open one continues in the same conversation. */
  readonly lacksThreads?: true;
  /** True if a workspace has channels for calls, which a form can pick. */
  readonly hasVoiceChannels?: true;
  /** How many members one message can both notify and name, if there is a limit. */
  readonly maxNamedMentions?: number;
  /** True if users can click a command that appears in message text. */
  readonly hasClickableCommands?: true;
  /** True if a language model reads the replies. It needs whole texts where a person gets a summary, a button or a file. */
  readonly isReadByModel?: true;
  /** True if the user is alone there, with no group and no administrator. */
  readonly isSingleUser?: true;
  /** True if messages arrive only while the user's client is open, so that one may wait for a long time. */
  readonly deliversOnlyWhileOpen?: true;
  /** True if the platform doesn't tell the bot a user's time zone. */
  readonly hidesTimezone?: true;
  /** True if the channel sees a command's reply, but not the command or who sent it. */
  readonly hidesCommands?: true;
  /** True if only the sender sees that a request is in progress, so nobody else should hear that it was canceled. */
  readonly hasPrivateProgress?: true;
  /** True if a private reply with an image leaves the channel, and arrives as a direct message. */
  readonly lacksPrivateImages?: true;
  /** True if a reply can't be public where the bot may not post by itself. */
  readonly needsAccessToReply?: true;
  /** True if the bot is absent (`ChannelRef.isBotAbsent`) only from group conversations, to which nobody can add it. */
  readonly isAbsentOnlyFromGroupChats?: true;
  /** True if a message with no control to hide its deduplication key in shows the key, until an edit removes it. */
  readonly showsDedupeKey?: true;
  /** The most characters that a form's text field can hold. */
  readonly maxFieldLength: number;
  /** The most characters in one message, where that is few enough to affect a layout. */
  readonly maxMessageLength?: number;
  /** True if the platform drops whatever exceeds `maxFieldLength`, instead of rejecting the input. */
  readonly truncatesLongFields?: true;
  /** Describes who may change channel-wide settings. */
  readonly managerDescription: string;
  /** True if managing one channel implies managing the whole workspace. */
  readonly isManagerWorkspaceWide: boolean;
  /**
   * The platform's term for a mentionable group, and a pattern for such a mention that captures the group's
   * id.
   */
  readonly mentionableGroup?: { readonly name: string; readonly mentionPattern: RegExp };
}

export const PLATFORM_TRAITS: Readonly<Record<Platform, PlatformTraits>> = {
  page: {
    name: 'the web app',
    creditsMembersGroup: true,
    maxFieldLength: 100_000,
    hasClickableCommands: true,
    formatCommand: (command) => command,
    managerDescription: 'a web app administrator (assigned with `quorum admin`)',
    isManagerWorkspaceWide: true,
  },
  discord: {
    name: 'Discord',
    creditsMembersGroup: true,
    maxFieldLength: 4000,
    maxMessageLength: 4000,
    truncatesLongFields: true,
    formatCommand: (command) => command,
    managerDescription: 'a member with the Manage Channels or Manage Server permission',
    isBotGuest: true,
    hasMembersOnlyThreads: true,
    hasVoiceChannels: true,
    // A mention and a shortened name take up to 50 of a message's characters.
    maxNamedMentions: 78,
    reportsRestrictions: true,
    hidesTimezone: true,
    showsDedupeKey: true,
    mentionableGroup: { name: 'role', mentionPattern: /^<@&(\d{1,20})>$/ },
    isManagerWorkspaceWide: true,
  },
  slack: {
    name: 'Slack',
    hidesCommands: true,
    // The mentions share a section of 3,000 characters.
    maxNamedMentions: 198,
    hasPrivateProgress: true,
    lacksPrivateImages: true,
    needsAccessToReply: true,
    isAbsentOnlyFromGroupChats: true,
    maxFieldLength: 3000,
    truncatesLongFields: true,
    formatCommand: (command) => command.replace(/^\//, '/quorum '),
    managerDescription: 'the channel’s creator or a workspace admin',
    isBotGuest: true,
    mentionableGroup: { name: 'user group', mentionPattern: /^<!subteam\^(\w+)(?:\|[^>]*)?>$/ },
    isManagerWorkspaceWide: false,
  },
  mcp: {
    name: 'your assistant',
    isReadByModel: true,
    isSingleUser: true,
    deliversOnlyWhileOpen: true,
    lacksThreads: true,
    maxFieldLength: 100_000,
    hasClickableCommands: true,
    formatCommand: (command) => command,
    managerDescription: 'the person who runs the assistant',
    isManagerWorkspaceWide: true,
  },
};

/** Returns the text that appears with a form field: its hint, followed by its limits. */
export function formatFieldHint(field: FormField): string | undefined {
  if (field.kind === 'file') return formatFileHint(field);
  return [field.hint, 'limitNotice' in field && field.limitNotice].filter(Boolean).join(' · ') || undefined;
}

/** Formats a command in its usual form, followed by the variants for platforms that differ. */
export function formatCommandForAllPlatforms(command: string): string {
  const others = Object.values(PLATFORM_TRAITS).filter(
    ({ formatCommand }) => formatCommand(command) !== command,
  );
  const variants = others
    .map(({ name, formatCommand }) => `or **${formatCommand(command)}** in ${name}`)
    .join(', ');
  return `**${command}**${variants && ` (${variants})`}`;
}
