import { randomBytes } from 'node:crypto';
import { PLATFORM_DEADLINE_MS } from '../runner/wait.ts';
import type { SlackFileState, SlackJson } from './blockkit.ts';
import { SlackRateLimiter } from './rate-limits.ts';

/** A member of a fake Slack workspace. */

export interface FakeSlackUser {
  readonly id: string;
  readonly name: string;
  readonly admin: boolean;
  /** The user's own workspace, if they take part through a shared channel. */
  team?: FakeSlackTeam;
  home?: SlackJson;
  deactivated?: boolean;
}

export interface FakeSlackChannel {
  readonly id: string;
  readonly name: string;
  readonly kind: 'public' | 'private' | 'im' | 'mpim';
  readonly archived: boolean;
  readonly members: Set<string>;
  readonly creator: string;
  /** Whether only administrators may post in the channel, and whether only they may reply in its threads. */
  isPostingRestricted?: boolean;
  areThreadsRestricted?: boolean;
  /** Whether the channel takes no files or images. See https://docs.slack.dev/reference/methods/chat.postMessage#errors. */
  deniesFiles?: boolean;
  /** Whether a reply to a deleted message is posted in the channel, instead of being refused. Slack has been seen to do both. */
  postsOrphanedReplies?: boolean;
}

export interface FakeSlackMessage {
  readonly channel: string;
  readonly ts: string;
  readonly thread?: string;
  readonly user: string;
  readonly byBot: boolean;
  /** The id of the only user who can see the message, if it is ephemeral. */
  readonly only?: string;
  readonly text: string;
  readonly blocks: SlackJson[];
  readonly metadata?: SlackJson;
  /** The response URL that the message was sent to, if it did not go through the Web API. */
  readonly via?: SlackResponseUrl;
  readonly edited: boolean;
  readonly notified: readonly string[];
  /** When the message was posted or last edited, in epoch milliseconds. */
  readonly since: number;
  readonly gone: boolean;
  /** The values that users selected in the message's inputs. */
  readonly state: Record<string, Record<string, SlackJson>>;
  readonly files: string[];
}

export interface FakeSlackFile {
  readonly id: string;
  readonly name: string;
  title: string;
  readonly alt: string;
  readonly length: number;
  bytes?: Uint8Array;
  /** When Slack finishes processing the file, in epoch milliseconds. */
  readyAt?: number;
  /** How long processing takes, in milliseconds. */
  processing?: number;
  /** Whether the file was deleted by a user or by the workspace's retention policy. */
  deleted?: boolean;
  /** The file's URL, if it is hosted outside Slack. */
  external?: string;
}

export interface FakeSlackView {
  readonly id: string;
  hash: string;
  readonly user: string;
  content: SlackJson;
  open: boolean;
}

export interface SlackResponseUrl {
  readonly channel: string;
  readonly user: string;
  readonly at: number;
  uses: number;
  /** The message that the action came from. A command has none, so it cannot replace a message. */
  readonly message?: FakeSlackMessage;
}

export const DEFAULT_SLACK_TEAM = { id: 'T0QUORUM01', domain: 'study-group', name: 'Study Group' };
export const SLACK_APP_ID = 'A0QUORUM01';
export const DEFAULT_SLACK_BOT = { user: 'U0QUORUMB', id: 'B0QUORUM01', name: 'quorum' };

export type FakeSlackTeam = typeof DEFAULT_SLACK_TEAM & { readonly enterprise?: string };

/** A workspace and the app's bot user in it. */
export interface FakeSlackInstallation {
  readonly team: FakeSlackTeam;
  readonly bot: typeof DEFAULT_SLACK_BOT;
}
export const DEFAULT_SLACK_INSTALLATION: FakeSlackInstallation = {
  team: DEFAULT_SLACK_TEAM,
  bot: DEFAULT_SLACK_BOT,
};

export const generateSlackId = (prefix: string) =>
  prefix + randomBytes(5).toString('hex').slice(0, 9).toUpperCase();

export class FakeSlackWorkspace implements FakeSlackInstallation {
  readonly team: FakeSlackTeam;
  readonly bot: typeof DEFAULT_SLACK_BOT;
  /** The bot token, while the app is installed. */
  token: string | undefined;
  scopes: readonly string[] = [];
  /**
   * Whether the app comes from another workspace and is not in the Marketplace. Such an app can read history
   * once a minute, 15 messages at a time:
   * https://api.slack.com/changelog/2025-05-terms-rate-limit-update-and-faq
   */
  unlisted = false;
  readonly rates = new SlackRateLimiter();
  readonly users = new Map<string, FakeSlackUser>();
  readonly channels = new Map<string, FakeSlackChannel>();
  readonly messages: FakeSlackMessage[] = [];
  /** Every change to a message, in order. An entry without text is a deletion. */
  readonly changes: { readonly message: FakeSlackMessage; readonly text?: string }[] = [];
  readonly files = new Map<string, FakeSlackFile>();
  /**
   * The edits that named an upload which no new message in their conversation has shown. Slack accepts them, but shows
   * a broken image: https://github.com/slackapi/java-slack-sdk/issues/1441
   */
  readonly brokenImages: string[] = [];
  /** The messages that each file was in when they were posted. */
  private readonly shares = new Map<string, FakeSlackMessage[]>();
  /** The base URL for file downloads. */
  fileHost = '';
  readonly views = new Map<string, FakeSlackView>();
  readonly triggers = new Map<string, { readonly user: string; readonly at: number; used: boolean }>();
  readonly responseUrls = new Map<string, SlackResponseUrl>();
  /**
   * The range of milliseconds for which Slack processes a file after files.completeUploadExternal. Blocks
   * that reference it earlier are rejected. Slack's staff say "a few seconds":
   * https://github.com/slackapi/java-slack-sdk/issues/1349
   */
  processing: readonly [least: number, most: number] = [1000, 3000];
  /** How long a trigger id stays valid. */
  triggerLifetimeMs = PLATFORM_DEADLINE_MS;
  private last = 0;
  private uploads = 0;

  constructor(installed = DEFAULT_SLACK_INSTALLATION) {
    this.team = installed.team;
    this.bot = installed.bot;
    for (const [channel, name, kind, archived, bot] of [
      ['C0STUDY0001', 'study', 'public', false, true],
      ['C0OTHER0001', 'elsewhere', 'public', false, false],
      ['C0OLD000001', 'old', 'public', true, true],
      ['G0SECRET001', 'secret', 'private', false, false],
    ] as const)
      this.channels.set(channel, {
        id: channel,
        name,
        kind,
        archived,
        members: new Set(bot ? [this.bot.user] : []),
        creator: 'U0FOUNDER1',
      });
  }

  /** Creates a direct message channel between two users, without the bot. */
  createUserDm(a: FakeSlackUser, b: FakeSlackUser): FakeSlackChannel {
    const channel: FakeSlackChannel = {
      id: generateSlackId('D'),
      name: 'directmessage',
      kind: 'im',
      archived: false,
      members: new Set([a.id, b.id]),
      creator: a.id,
    };
    this.channels.set(channel.id, channel);
    return channel;
  }

  /**
   * Creates a group direct message without the bot. Its ID can look like a channel's
   * (https://github.com/sweatco/archie-hq/pull/223), so only its name tells it apart.
   */
  createGroupDm(...users: [FakeSlackUser, ...FakeSlackUser[]]): FakeSlackChannel {
    const channel: FakeSlackChannel = {
      id: generateSlackId('C'),
      name: `mpdm-${users.map(({ name }) => name.toLowerCase()).join('--')}-1`,
      kind: 'mpim',
      archived: false,
      members: new Set(users.map(({ id }) => id)),
      creator: users[0].id,
    };
    this.channels.set(channel.id, channel);
    return channel;
  }

  user(name: string): FakeSlackUser {
    const existing = [...this.users.values()].find((u) => u.name === name);
    if (existing) return existing;
    const user: FakeSlackUser = { id: generateSlackId('U'), name, admin: name === 'Admin' };
    this.users.set(user.id, user);
    for (const channel of this.channels.values()) if (channel.kind === 'public') channel.members.add(user.id);
    return user;
  }

  im(user: string): FakeSlackChannel {
    const existing = [...this.channels.values()].find(
      (c) => c.kind === 'im' && c.members.has(user) && c.members.has(this.bot.user),
    );
    if (existing) return existing;
    const channel: FakeSlackChannel = {
      id: generateSlackId('D'),
      name: 'directmessage',
      kind: 'im',
      archived: false,
      members: new Set([user, this.bot.user]),
      creator: user,
    };
    this.channels.set(channel.id, channel);
    return channel;
  }

  /** Returns a unique timestamp in Slack's format, which is seconds with six decimal places. */
  nextTimestamp(): string {
    this.last = Math.max(Date.now() * 1000, this.last + 1);
    return `${Math.floor(this.last / 1_000_000)}.${String(this.last % 1_000_000).padStart(6, '0')}`;
  }

  add(
    message: Omit<FakeSlackMessage, 'ts' | 'edited' | 'notified' | 'since' | 'gone' | 'state' | 'files'> & {
      files?: string[];
    },
  ): FakeSlackMessage {
    const now = { ts: this.nextTimestamp(), edited: false, since: Date.now(), gone: false, state: {} };
    // The words of rich text are never read as markup.
    const parsedBlocks = message.blocks.filter(({ type }) => type !== 'rich_text');
    const mentions = JSON.stringify([message.text, parsedBlocks]).match(/(?<=<@|<!subteam\^)\w+/g);
    // A mention doesn't notify a user who hasn't joined the channel.
    const isReached = (id: string) =>
      !this.users.has(id) || this.channels.get(message.channel)?.members.has(id);
    const notified = message.only ? [] : [...new Set(mentions)].filter(isReached);
    const added = { files: [], ...message, ...now, notified };
    this.messages.push(added);
    for (const file of [...added.files, ...listImageFiles(added.blocks)])
      this.shares.set(file, [...(this.shares.get(file) ?? []), added]);
    this.changes.push({ message: added, text: added.text });
    return added;
  }

  change(message: FakeSlackMessage, to: Pick<FakeSlackMessage, 'text' | 'blocks' | 'metadata'>): void {
    const isVisible = (share: FakeSlackMessage) =>
      share === message || (share.channel === message.channel && !share.gone);
    for (const file of listImageFiles(to.blocks))
      if (!this.shares.get(file)?.some(isVisible)) this.brokenImages.push(`${file} in “${to.text}”`);
    Object.assign(message, { ...to, edited: true, since: Date.now() });
    this.changes.push({ message, text: to.text });
  }

  remove(message: FakeSlackMessage): void {
    Object.assign(message, { gone: true });
    this.changes.push({ message });
  }

  message(channel: string, ts: string): FakeSlackMessage | undefined {
    return this.messages.find((m) => m.channel === channel && m.ts === ts && !m.gone);
  }

  trigger(user: string): string {
    const trigger = `${Date.now()}.${this.team.id.length}${Math.floor(Math.random() * 1e9)}.${randomBytes(16).toString('hex')}`;
    this.triggers.set(trigger, { user, at: Date.now(), used: false });
    return trigger;
  }

  /**
   * Starts processing a file. The durations are spread evenly over the range and are the same in every run.
   */
  process(file: FakeSlackFile): void {
    const [min, max] = this.processing;
    const share = (0.5 + ++this.uploads * 0.618_034) % 1;
    file.processing = min + share * (max - min);
    file.readyAt = Date.now() + file.processing;
  }

  fileState(file: string): SlackFileState {
    const existing = this.files.get(file);
    if (existing?.readyAt === undefined || existing.deleted) return 'unknown';
    return Date.now() >= existing.readyAt ? 'ready' : 'processing';
  }
}

const listImageFiles = (blocks: readonly SlackJson[]): string[] =>
  blocks.flatMap(({ slack_file: file }) => (file ? String((file as SlackJson).id) : []));

export function detectImageType(bytes: Uint8Array | undefined): string {
  const head = Buffer.from(bytes ?? []).toString('latin1', 0, 6);
  return head.startsWith('\x89PNG')
    ? 'image/png'
    : head.startsWith('GIF8')
      ? 'image/gif'
      : 'application/octet-stream';
}
