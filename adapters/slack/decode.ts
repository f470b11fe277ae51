import { tryParseJson } from '@quorum/util';
import type {
  BlockAction,
  BlockElementAction,
  SlackEventMiddlewareArgs,
  SlashCommand,
  types,
  ViewSubmitAction,
} from '@slack/bolt';
import type { ChannelRef, ChatEvent, ChatUser } from '../../src/chat/index.ts';
import { removeMention } from '../../src/chat/mentions.ts';
import { SLACK_ADAPTER_ELEMENT_IDS, stripActionIdSuffix } from './encode.ts';
import type { SlackAttachments } from './files.ts';
import { SLACK_LIMITS } from './limits.ts';
import { decodeSlackText } from './mrkdwn.ts';

/** A decoded Slack payload: the chat event, and the information needed to reply to it. */
export interface DecodedSlackPayload {
  readonly event: ChatEvent;
  readonly surface: SlackReplyContext;
  /** True if the message is relevant only when the bot follows the thread. */
  readonly overheard?: true;
  /** True if the event is recovered so long after it arrived that its response URL has expired. */
  readonly isExpired?: boolean;
}

/** Describes where a reply can be displayed. It is stored as JSON in the inbox. */
interface SlackReplyContext {
  /** A URL that posts without channel membership. It is also the only way to edit an ephemeral message. */
  readonly responseUrl?: string;
  /** The id of the message that contains the button or select menu. */
  readonly message?: string;
  /** That message's current blocks, as reported by Slack. */
  readonly currentBlocks?: readonly types.KnownBlock[];
  /** True if only one user can see that message. */
  readonly ephemeral?: boolean;
  /** True for App Home, which is published as a view rather than posted as a message. */
  readonly home?: boolean;
  /** A trigger id, which can open one form within three seconds. */
  readonly triggerId?: string;
  /** The files uploaded with the form or message. */
  readonly files?: SlackAttachments;
}

type Mention = SlackEventMiddlewareArgs<'app_mention'>['event'];
type AnyMessage = SlackEventMiddlewareArgs<'message'>['event'];
type HomeOpened = SlackEventMiddlewareArgs<'app_home_opened'>['event'];

interface SlackUserFields {
  readonly workspaceId: string;
  readonly userId: string;
  readonly name?: string;
}

const createUser = ({ workspaceId, userId, name }: SlackUserFields): ChatUser => ({
  platform: 'slack',
  workspaceId,
  id: userId,
  name: name || userId,
});

const createChannelRef = (workspaceId: string, channel: string, thread?: string): ChannelRef => ({
  platform: 'slack',
  workspaceId,
  channel,
  ...(thread !== undefined && { thread }),
  ...(channel.startsWith('D') && { isDirect: true }),
});

/**
 * A group direct message can have an ID like a channel's, and is `channel_not_found` to a bot outside it, so only its
 * name tells it apart. An app can't be added to one (https://github.com/slackapi/java-slack-sdk/issues/1511).
 */
const isGroupConversation = (name: string | undefined): boolean => name?.startsWith('mpdm-') === true;

const markAbsence = (channelRef: ChannelRef, isBotAbsent: boolean | undefined): ChannelRef =>
  isBotAbsent ? { ...channelRef, isBotAbsent } : channelRef;

/**
 * Decodes text such as `/quorum simulate raft`. The first word is the command and the rest is its arguments.
 * `/quorum` alone shows help.
 */
export function decodeSlashCommand(body: SlashCommand): DecodedSlackPayload {
  const text = decodeSlackText(body.text ?? '').trim();
  const [, first = '', rest = ''] = /^(\S*)\s*([\s\S]*)$/.exec(text) ?? [];
  return {
    event: {
      kind: 'command',
      // A redelivery has the same trigger id, and each newly typed command has a different one.
      id: `command:${body.trigger_id}`,
      channelRef: markAbsence(
        createChannelRef(body.team_id, body.channel_id),
        isGroupConversation(body.channel_name),
      ),
      user: createUser({ workspaceId: body.team_id, userId: body.user_id, name: body.user_name }),
      name: first.replace(/^\//, '').toLowerCase() || 'help',
      argumentText: rest,
    },
    surface: { responseUrl: body.response_url, triggerId: body.trigger_id },
  };
}

export function decodeSlackMention(
  event: Mention,
  workspaceId: string,
  botUserId: string,
): DecodedSlackPayload | undefined {
  const { user } = event;
  return user === undefined ? undefined : decodeMessage({ ...event, user }, workspaceId, botUserId, false);
}

/**
 * Decodes a direct message to the bot, a message in a thread, or an edit of either. It returns undefined for
 * top-level channel messages, joins, bot messages and mentions, which arrive as a separate event.
 */
export function decodeSlackDmOrThreadMessage(
  event: AnyMessage,
  workspaceId: string,
  botUserId: string,
): DecodedSlackPayload | undefined {
  if (event.subtype === 'message_changed') return decodeEdit(event, workspaceId, botUserId);
  if (!isWrittenByUser(event, botUserId)) return undefined;
  const overheard = event.channel_type !== 'im';
  if (overheard && (getParentThread(event) === undefined || event.text?.includes(`<@${botUserId}`)))
    return undefined;
  return decodeMessage(event, workspaceId, botUserId, overheard);
}

function decodeMessage(
  event: UserMessage | (Mention & { user: string }),
  workspaceId: string,
  botUserId: string,
  overheard: boolean,
): DecodedSlackPayload {
  return {
    event: {
      kind: 'message',
      id: getMessageEventId(event.channel, event.ts),
      channelRef: createChannelRef(workspaceId, event.channel, getParentThread(event)),
      user: createUser({ workspaceId, userId: event.user }),
      text: decodeMessageText(event.text ?? '', botUserId),
      ...(overheard && { overheard }),
      ...(hasAttachment(event) && { ignoredContent: 'attachment' }),
    },
    surface: decodeMessageFiles(event),
    ...(overheard && { overheard }),
  };
}

const decodeMessageText = (text: string, botUserId: string): string =>
  decodeSlackText(removeMention(text, new RegExp(`<@${botUserId}(?:\\|[^>]*)?>`)));

type UserMessage =
  | types.GenericMessageEvent
  | types.FileShareMessageEvent
  | types.ThreadBroadcastMessageEvent;

const isWrittenByUser = (message: AnyMessage, botUserId: string): message is UserMessage =>
  (message.subtype === undefined ||
    message.subtype === 'file_share' ||
    message.subtype === 'thread_broadcast') &&
  message.user !== botUserId &&
  !('bot_id' in message && message.bot_id);

/** A thread's root message names itself as the thread, but it belongs to the channel. */
const getParentThread = ({ thread_ts: thread, ts }: UserMessage | Mention) =>
  thread === ts ? undefined : thread;

/** Slack delivers a forwarded message in `attachments`, and anything that was uploaded in `files`. */
const hasAttachment = (message: {
  readonly files?: readonly unknown[];
  readonly attachments?: readonly unknown[];
}): boolean => Boolean(message.files?.length || message.attachments?.length);

/** A file from another organization's member arrives with nothing but its ID. */
function decodeMessageFiles({
  files = [],
}: {
  readonly ts: string;
  readonly files?: readonly { readonly id: string; readonly name?: string | null; readonly size?: number }[];
}): SlackReplyContext {
  const file = files.map(({ id, name, size = 0 }) => ({ id, name: name ?? '', size }));
  return file.length > 0 ? { files: { file } } : {};
}

function decodeEdit(
  { message, previous_message: previous, channel, event_ts: editedAt }: types.MessageChangedEvent,
  workspaceId: string,
  botUserId: string,
): DecodedSlackPayload | undefined {
  if (!isWrittenByUser(message, botUserId)) return undefined;
  // Slack also reports a change when it adds a link preview or counts a reply, which leaves the text alone.
  if (!previous || !('text' in previous) || previous.text === message.text) return undefined;
  return {
    event: {
      kind: 'message',
      id: getMessageEventId(channel, editedAt),
      channelRef: createChannelRef(workspaceId, channel, getParentThread(message)),
      user: createUser({ workspaceId, userId: message.user }),
      text: '',
      overheard: true,
      ignoredContent: 'edit',
    },
    surface: {},
    overheard: true,
  };
}

/**
 * Identifies a message by its channel and timestamp. Slack's event id can differ between deliveries of the
 * same message (https://github.com/slackapi/node-slack-sdk/issues/2141).
 */
const getMessageEventId = (channel: string, ts: string) => `say:${channel}:${ts}`;
export const getMessageTimestamp = (eventId: string): string => eventId.slice(eventId.lastIndexOf(':') + 1);

export function decodeHomeOpened(
  event: HomeOpened,
  workspaceId: string,
  eventId: string,
): DecodedSlackPayload | undefined {
  if (event.tab !== 'home') return undefined;
  return {
    event: {
      kind: 'home',
      id: `event:${eventId}`,
      channelRef: createChannelRef(workspaceId, event.channel),
      user: createUser({ workspaceId, userId: event.user }),
    },
    surface: { home: true },
  };
}

/**
 * Decodes a button click or selection. It returns undefined for actions that only change Slack's own UI
 * state.
 */
export function decodeBlockAction(body: BlockAction, workspaceId: string): DecodedSlackPayload | undefined {
  const element = body.actions[0];
  if (!element || element.action_id.startsWith(SLACK_ADAPTER_ELEMENT_IDS.multiSelectPrefix)) return undefined;
  const {
    channel_id: inChannel,
    message_ts: message,
    thread_ts: thread,
    is_ephemeral: ephemeral,
  } = body.container;
  const channel: unknown = body.channel?.id ?? inChannel;
  const isOnAppHome = typeof channel !== 'string';
  const common = {
    id: `action:${body.trigger_id}`,
    channelRef: isOnAppHome
      ? { ...createChannelRef(workspaceId, body.user.id), isDirect: true }
      : // A thread's root message names itself as the thread, but it belongs to the channel.
        markAbsence(
          createChannelRef(
            workspaceId,
            channel,
            typeof thread === 'string' && thread !== message ? thread : undefined,
          ),
          isGroupConversation(body.channel?.name),
        ),
    user: createUser({ workspaceId, userId: body.user.id, name: body.user.username ?? body.user.name }),
    ...(typeof message === 'string' && { message }),
    ...(ephemeral === true && { private: true }),
  };
  const surface: SlackReplyContext = {
    triggerId: body.trigger_id,
    ...(body.response_url && { responseUrl: body.response_url }),
    ...(typeof message === 'string' && { message }),
    ...(Array.isArray(body.message?.blocks) && { currentBlocks: body.message.blocks }),
    ...(ephemeral === true && { ephemeral: true }),
    ...(isOnAppHome && { home: true }),
  };
  const id = stripActionIdSuffix(element.action_id);
  if (id.startsWith(SLACK_ADAPTER_ELEMENT_IDS.sendButtonPrefix)) {
    const action = id.slice(SLACK_ADAPTER_ELEMENT_IDS.sendButtonPrefix.length);
    const block = SLACK_ADAPTER_ELEMENT_IDS.multiSelectPrefix + action + element.action_id.slice(id.length);
    return {
      event: { ...common, kind: 'choose', action, values: getMultiSelectValues(body, block, action) },
      surface,
    };
  }
  const values = getSelectedValues(element);
  return {
    event: values
      ? { ...common, kind: 'choose', action: id, values }
      : { ...common, kind: 'press', action: id },
    surface,
  };
}

function getSelectedValues(element: BlockElementAction): readonly string[] | undefined {
  if (element.type === 'static_select') return element.selected_option ? [element.selected_option.value] : [];
  return undefined;
}

/** Returns the options that were checked in a multi-select when its Send button was clicked. */
function getMultiSelectValues(body: BlockAction, block: string, action: string): readonly string[] {
  const value = body.state?.values[block]?.[SLACK_ADAPTER_ELEMENT_IDS.multiSelectPrefix + action];
  return (value?.selected_options ?? []).map((o) => o.value);
}

/** Records where a form was opened, because a Slack modal does not belong to any channel. */
interface SlackModalOrigin {
  readonly channel: string;
  readonly thread?: string;
  readonly isBotAbsent?: boolean;
  readonly message?: string;
  readonly responseUrl?: string;
  readonly ephemeral?: boolean;
  readonly home?: boolean;
}

export function serializeModalMetadata({ event, surface }: DecodedSlackPayload): string {
  const origin: SlackModalOrigin = {
    channel: event.channelRef.channel,
    ...(event.channelRef.thread !== undefined && { thread: event.channelRef.thread }),
    ...(event.channelRef.isBotAbsent && { isBotAbsent: true }),
    ...(surface.message !== undefined && { message: surface.message }),
    ...(surface.responseUrl !== undefined && { responseUrl: surface.responseUrl }),
    ...(surface.ephemeral && { ephemeral: true }),
    ...(surface.home && { home: true }),
  };
  const json = JSON.stringify(origin);
  return json.length <= SLACK_LIMITS.privateMetadata
    ? json
    : JSON.stringify({ ...origin, responseUrl: undefined });
}

/** Returns undefined for a view that this bot did not create. */
export function decodeViewSubmission(
  body: ViewSubmitAction,
  workspaceId: string,
): DecodedSlackPayload | undefined {
  const origin = parseFormOrigin(body.view.private_metadata);
  if (!origin) return undefined;
  const fields: Record<string, string | readonly string[]> = {};
  const files: Record<string, SlackAttachments[string]> = {};
  for (const block of Object.values(body.view.state.values))
    for (const [name, value] of Object.entries(block))
      if (value.type === 'file_input')
        files[name] = (value.files ?? []).map(({ id, name: fileName, size = 0 }) => ({
          id,
          name: fileName,
          size,
        }));
      else fields[name] = getInputValue(value);
  const selectedUsers = Object.values(body.view.state.values)
    .flatMap((block) => Object.values(block))
    .flatMap((value) => value.selected_users ?? [])
    .map((user) => ({ id: user, name: user }));
  const channelRef = markAbsence(
    createChannelRef(workspaceId, origin.channel, origin.thread),
    origin.isBotAbsent,
  );
  return {
    event: {
      kind: 'submit',
      // Submitting a slow form twice produces a new trigger id, but the view's id and hash stay the same.
      id: `submit:${body.view.id}:${body.view.hash}`,
      channelRef: origin.home ? { ...channelRef, isDirect: true } : channelRef,
      user: createUser({ workspaceId, userId: body.user.id, name: body.user.name }),
      action: body.view.callback_id,
      fields,
      ...(selectedUsers.length > 0 && { selectedUsers }),
      ...(origin.message !== undefined && { message: origin.message }),
      ...(origin.ephemeral && { private: true }),
    },
    surface: {
      ...(body.trigger_id && { triggerId: body.trigger_id }),
      ...(origin.responseUrl !== undefined && { responseUrl: origin.responseUrl }),
      ...(origin.message !== undefined && { message: origin.message }),
      ...(origin.ephemeral && { ephemeral: true }),
      ...(origin.home && { home: true }),
      files,
    },
  };
}

type Input = ViewSubmitAction['view']['state']['values'][string][string];

function getInputValue(value: Input): string | readonly string[] {
  switch (value.type) {
    case 'multi_static_select':
      return (value.selected_options ?? []).map((o) => o.value);
    case 'multi_users_select':
      return value.selected_users ?? [];
    case 'conversations_select':
      return value.selected_conversation ?? '';
    case 'static_select':
      return value.selected_option?.value ?? '';
    default:
      return value.value ?? '';
  }
}

function parseFormOrigin(metadata: string): SlackModalOrigin | undefined {
  const origin = tryParseJson(metadata);
  return typeof origin === 'object' && origin !== null && 'channel' in origin
    ? (origin as SlackModalOrigin)
    : undefined;
}
