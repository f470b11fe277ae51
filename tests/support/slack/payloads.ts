import type { SlackJson } from './blockkit.ts';
import contract from './contract.json' with { type: 'json' };
import {
  DEFAULT_SLACK_INSTALLATION,
  type FakeSlackChannel,
  type FakeSlackInstallation,
  type FakeSlackMessage,
  type FakeSlackTeam,
  type FakeSlackUser,
  type FakeSlackView,
  generateSlackId,
  SLACK_APP_ID,
} from './workspace.ts';

/**
 * The kinds of payload that Slack delivers. `assertRecordedFields` ensures that the builders below use only
 * fields seen in real deliveries.
 */

export type SlackDeliveryKind = 'events_api' | 'slash_commands' | 'interactive';

/** Returns the content type and body of an HTTP delivery. */
export function encodeHttpDelivery(
  kind: SlackDeliveryKind,
  payload: SlackJson,
): readonly [type: string, body: string] {
  if (kind === 'events_api') return ['application/json', JSON.stringify(payload)];
  const fields =
    kind === 'interactive' ? { payload: JSON.stringify(payload) } : (payload as Record<string, string>);
  return ['application/x-www-form-urlencoded', new URLSearchParams(fields).toString()];
}

const token = 'verification-token-deprecated';
/** The installation that an event belongs to. In a shared channel, `from` is the user's own workspace. */
type EventOrigin = FakeSlackInstallation & { readonly from?: FakeSlackTeam };

const buildTeamRef = ({ id, domain }: FakeSlackTeam) => ({ id, domain });
const buildEnterpriseRef = ({ enterprise: id, name }: FakeSlackTeam) => (id ? { id, name } : null);
const getUserTeam = (origin: EventOrigin) => origin.from ?? origin.team;
const buildUserRef = (user: FakeSlackUser, origin: EventOrigin) => ({
  id: user.id,
  username: user.name.toLowerCase(),
  name: user.name.toLowerCase(),
  team_id: getUserTeam(origin).id,
});

export function buildSlashCommandPayload(options: {
  user: FakeSlackUser;
  channel: FakeSlackChannel;
  text: string;
  trigger: string;
  responseUrl: string;
  at?: EventOrigin;
}): SlackJson {
  const { at: origin = DEFAULT_SLACK_INSTALLATION } = options;
  return assertRecordedFields('slash_command', {
    token,
    team_id: origin.team.id,
    team_domain: origin.team.domain,
    channel_id: options.channel.id,
    channel_name: options.channel.kind === 'private' ? 'privategroup' : options.channel.name,
    user_id: options.user.id,
    user_name: options.user.name.toLowerCase(),
    command: '/quorum',
    text: options.text,
    api_app_id: SLACK_APP_ID,
    is_enterprise_install: 'false',
    response_url: options.responseUrl,
    trigger_id: options.trigger,
  });
}

function buildEventPayload(kind: string, origin: EventOrigin, inner: SlackJson): SlackJson {
  return assertRecordedFields(`event:${kind}`, {
    token,
    // Only `authorizations` identifies the installation: https://github.com/slackapi/bolt-js/issues/687
    team_id: getUserTeam(origin).id,
    api_app_id: SLACK_APP_ID,
    event: inner,
    type: 'event_callback',
    event_id: generateSlackId('Ev'),
    event_time: Math.floor(Date.now() / 1000),
    authorizations: [
      {
        enterprise_id: origin.team.enterprise ?? null,
        team_id: origin.team.id,
        user_id: origin.bot.user,
        is_bot: true,
        is_enterprise_install: false,
      },
    ],
    is_ext_shared_channel: origin.from !== undefined,
    event_context: '4-eyJldCI6ImFwcF9tZW50aW9uIn0',
  });
}

export function buildMentionEvent(
  message: FakeSlackMessage,
  origin: EventOrigin = DEFAULT_SLACK_INSTALLATION,
): SlackJson {
  return buildEventPayload('app_mention', origin, {
    client_msg_id: '5f1b3a0e-0000-4000-8000-000000000000',
    ...buildMessageFields(message),
    type: 'app_mention',
    team: getUserTeam(origin).id,
    channel: message.channel,
    event_ts: message.ts,
  });
}

/** Builds a message event. `kind` is Slack's channel type: `im` for a direct message, or `channel`. */
export function buildMessageEvent(
  message: FakeSlackMessage,
  kind: 'im' | 'channel',
  origin: EventOrigin = DEFAULT_SLACK_INSTALLATION,
): SlackJson {
  return buildEventPayload('message', origin, {
    client_msg_id: '5f1b3a0e-0000-4000-8000-000000000001',
    ...buildMessageFields(message),
    team: getUserTeam(origin).id,
    channel: message.channel,
    event_ts: message.ts,
    channel_type: kind,
  });
}

const buildMessageFields = ({ user, text, ts, thread }: FakeSlackMessage) => ({
  type: 'message',
  user,
  text,
  ts,
  ...(thread && { thread_ts: thread }),
});

export const buildFileShareEvent = (
  message: FakeSlackMessage,
  file: SlackJson,
  origin: EventOrigin,
): SlackJson =>
  buildEventPayload('message.file_share', origin, {
    ...buildMessageFields(message),
    subtype: 'file_share',
    files: [{ id: file.id, name: file.name, size: file.size }],
    channel: message.channel,
    channel_type: 'channel',
    event_ts: message.ts,
  });

/**
 * Builds the event for a thread reply with "Also send to channel". The contract has no recording of one, so it is
 * limited to the fields that it has in common with a file share.
 */
export const buildThreadBroadcastEvent = (message: FakeSlackMessage, origin: EventOrigin): SlackJson =>
  buildEventPayload('message.file_share', origin, {
    ...buildMessageFields(message),
    subtype: 'thread_broadcast',
    channel: message.channel,
    channel_type: 'channel',
    event_ts: message.ts,
  });

/** Builds the event for a change made at the timestamp `ts`. Only a change of the text counts as an edit. */
export const buildMessageChangedEvent = (
  previous: FakeSlackMessage,
  text: string,
  ts: string,
  origin: EventOrigin,
): SlackJson =>
  buildEventPayload('message.message_changed', origin, {
    type: 'message',
    subtype: 'message_changed',
    hidden: true,
    message: {
      ...buildMessageFields({ ...previous, text }),
      ...(text !== previous.text && { edited: { user: previous.user, ts } }),
    },
    previous_message: buildMessageFields(previous),
    channel: previous.channel,
    channel_type: 'channel',
    ts,
    event_ts: ts,
  });

export function buildHomeOpenedEvent(
  user: FakeSlackUser,
  channel: FakeSlackChannel,
  origin: EventOrigin = DEFAULT_SLACK_INSTALLATION,
): SlackJson {
  return buildEventPayload('app_home_opened', origin, {
    type: 'app_home_opened',
    user: user.id,
    channel: channel.id,
    tab: 'home',
    event_ts: String(Date.now() / 1000),
  });
}

export const buildMemberJoinedEvent = (user: string, channel: string): SlackJson =>
  buildEventPayload('member_joined_channel', DEFAULT_SLACK_INSTALLATION, {
    type: 'member_joined_channel',
    user,
    channel,
    channel_type: 'C',
    team: DEFAULT_SLACK_INSTALLATION.team.id,
    event_ts: String(Date.now() / 1000),
  });

export const buildUninstallEvents = (origin: EventOrigin): SlackJson[] => [
  buildEventPayload('app_uninstalled', origin, { type: 'app_uninstalled' }),
  buildEventPayload('tokens_revoked', origin, {
    type: 'tokens_revoked',
    tokens: { oauth: [], bot: [origin.bot.user] },
  }),
];

export function buildBlockActionsPayload(options: {
  user: FakeSlackUser;
  trigger: string;
  action: SlackJson;
  message?: FakeSlackMessage;
  channel?: FakeSlackChannel;
  responseUrl?: string;
  view?: SlackJson;
  at?: EventOrigin;
}): SlackJson {
  const { at: origin = DEFAULT_SLACK_INSTALLATION } = options;
  const { message, channel } = options;
  return assertRecordedFields('block_actions', {
    type: 'block_actions',
    user: buildUserRef(options.user, origin),
    api_app_id: SLACK_APP_ID,
    token,
    container: message
      ? {
          type: 'message',
          message_ts: message.ts,
          channel_id: message.channel,
          is_ephemeral: message.only !== undefined,
          ...(message.thread && { thread_ts: message.thread }),
        }
      : { type: 'view', view_id: options.view?.id },
    trigger_id: options.trigger,
    // This is the workspace that owns the message, regardless of who clicks:
    // https://github.com/slackapi/java-slack-sdk/issues/1041
    team: buildTeamRef(origin.team),
    enterprise: buildEnterpriseRef(origin.team),
    is_enterprise_install: false,
    ...(channel && { channel: { id: channel.id, name: channel.name } }),
    // Slack omits the message if it is ephemeral.
    ...(message &&
      message.only === undefined && {
        message: {
          user: message.user,
          type: 'message',
          ts: message.ts,
          bot_id: origin.bot.id,
          app_id: SLACK_APP_ID,
          text: message.text,
          team: origin.team.id,
          blocks: message.blocks.map(addImageFields),
          ...(message.thread && { thread_ts: message.thread }),
        },
      }),
    ...(options.view && { view: options.view }),
    state: { values: message?.state ?? {} },
    ...(options.responseUrl && { response_url: options.responseUrl }),
    actions: [{ ...options.action, action_ts: String(Date.now() / 1000) }],
  });
}

/**
 * Slack adds fields to image blocks that it rejects if they are sent back:
 * https://github.com/slackapi/bolt-js/issues/1841
 */
const addImageFields = (block: SlackJson): SlackJson =>
  block.type === 'image'
    ? { ...block, image_width: 1200, image_height: 675, image_bytes: 60_000, is_animated: false }
    : block;

export function buildViewSubmissionPayload(
  user: FakeSlackUser,
  view: FakeSlackView,
  state: Record<string, Record<string, SlackJson>>,
  trigger: string,
  origin: EventOrigin = DEFAULT_SLACK_INSTALLATION,
): SlackJson {
  return assertRecordedFields('view_submission', {
    type: 'view_submission',
    // Only the view identifies the installation: https://github.com/slackapi/bolt-js/issues/1614
    team: buildTeamRef(getUserTeam(origin)),
    user: buildUserRef(user, origin),
    api_app_id: SLACK_APP_ID,
    token,
    trigger_id: trigger,
    view: buildViewPayload(view, origin, state),
    is_enterprise_install: false,
    enterprise: buildEnterpriseRef(origin.team),
  });
}

export function buildViewPayload(
  view: FakeSlackView,
  origin: EventOrigin,
  values: Record<string, Record<string, SlackJson>> = {},
): SlackJson {
  return {
    id: view.id,
    team_id: origin.team.id,
    type: view.content.type,
    blocks: view.content.blocks,
    private_metadata: view.content.private_metadata ?? '',
    callback_id: view.content.callback_id ?? '',
    state: { values },
    hash: view.hash,
    ...(view.content.title !== undefined && { title: view.content.title }),
    ...(view.content.submit !== undefined && { submit: view.content.submit }),
    ...(view.content.close !== undefined && { close: view.content.close }),
    clear_on_close: false,
    notify_on_close: false,
    previous_view_id: null,
    root_view_id: view.id,
    app_id: SLACK_APP_ID,
    external_id: '',
    app_installed_team_id: origin.team.id,
    bot_id: origin.bot.id,
  };
}

/** The parts of a payload whose content depends on the app and is therefore not checked. */
const UNCHECKED_PATHS =
  /^(?:message\.blocks|view\.blocks|view\.state|state|event\.blocks)(?:[.[]|$)|^actions\[\]\.selected_options/;

function assertRecordedFields(kind: string, payload: SlackJson): SlackJson {
  const shapes: Readonly<Record<string, readonly string[]>> = contract.payloads;
  const knownFields = new Set(shapes[kind]);
  const walk = (value: unknown, path: string): void => {
    if (UNCHECKED_PATHS.test(path)) return;
    if (path !== '' && !path.endsWith('[]') && !knownFields.has(path))
      throw new Error(`Slack's ${kind} has no field ${path}`);
    if (Array.isArray(value)) for (const v of value) walk(v, `${path}[]`);
    else if (typeof value === 'object' && value !== null)
      for (const [key, v] of Object.entries(value)) walk(v, path === '' ? key : `${path}.${key}`);
  };
  walk(payload, '');
  return payload;
}
