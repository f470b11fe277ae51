import { countBlockCharacters, findBlockErrors, findViewErrors, type SlackJson } from './blockkit.ts';
import { type SlackApiCall, SlackRejectionError } from './call.ts';
import contract from './contract.json' with { type: 'json' };
import { buildFilePayload, handleFilesInfo } from './files.ts';
import { buildViewPayload } from './payloads.ts';
import {
  type FakeSlackChannel,
  type FakeSlackMessage,
  type FakeSlackWorkspace,
  generateSlackId,
  SLACK_APP_ID,
} from './workspace.ts';

/** What Slack's reference says about a Web API method: its rate limit tier, scopes and required arguments. */

interface MethodSpec {
  readonly tier: string;
  readonly bot: readonly string[];
  readonly json: boolean;
  readonly required: readonly string[];
  readonly groups: readonly { readonly args: readonly string[] }[];
  readonly noScope?: boolean;
}

export const getSlackMethodSpec = (method: string): MethodSpec | undefined => {
  const methods: Readonly<Record<string, MethodSpec>> = contract.methods;
  return methods[method];
};

/** Returns the OAuth scope that a call needs. For conversation methods, it depends on the kind of channel. */
export function getRequiredScope(
  method: string,
  spec: MethodSpec,
  world: FakeSlackWorkspace,
  args: SlackJson,
): string | undefined {
  if (spec.noScope || spec.bot.length === 0) return undefined;
  if (spec.bot.length === 1) return spec.bot[0];
  const channel = world.channels.get(String(args.channel));
  // To a bot that isn't in it, a group direct message doesn't exist: https://github.com/slackapi/java-slack-sdk/issues/1260
  const isHidden = channel?.kind === 'mpim' && !channel.members.has(world.bot.user);
  const kind = (isHidden ? undefined : channel?.kind) ?? (method === 'conversations.open' ? 'im' : 'public');
  const prefix = { public: 'channels:', private: 'groups:', im: 'im:', mpim: 'mpim:' }[kind];
  return spec.bot.find((scope) => scope.startsWith(prefix));
}

export function findMissingArguments(spec: MethodSpec, args: SlackJson): string[] {
  const has = (name: string) => args[name] !== undefined && args[name] !== '';
  return [
    ...spec.required.filter((name) => !has(name)).map((name) => `[ERROR] missing required field: ${name}`),
    ...spec.groups
      .filter((g) => !g.args.some(has))
      .map((g) => `[ERROR] one of ${g.args.join(', ')} is required`),
  ];
}

/**
 * Lists the warnings that come with a successful call. See https://docs.slack.dev/reference/methods/chat.postMessage#warnings.
 * The one about images is undocumented, and is reported to come with even the smallest valid image block.
 */
export function listWarnings(contentType = '', call: SlackApiCall): string[] {
  const isForm = /form-(?:urlencoded|data)/.test(contentType);
  const hasCharset = contentType.includes('charset=');
  const blocks = (call.json('blocks') ??
    (call.json('view') as SlackJson | undefined)?.blocks ??
    []) as SlackJson[];
  return [
    ...(isForm && hasCharset ? ['superfluous_charset'] : []),
    ...(contentType && !isForm && !hasCharset ? ['missing_charset'] : []),
    ...(blocks.some(({ type }) => type === 'image') ? ['ignored_extra_attributes_for_image_block'] : []),
  ];
}

export const addWarnings = (result: SlackJson, warnings: readonly string[]): SlackJson =>
  warnings.length === 0
    ? result
    : {
        ...result,
        warning: warnings.join(),
        response_metadata: { ...(result.response_metadata as SlackJson), warnings },
      };

/**
 * Validates a message, however it was sent, and returns its blocks with ids.
 *
 * @throws SlackRejectionError if Slack would reject the message.
 */
export function checkSlackMessage(
  world: FakeSlackWorkspace,
  text: unknown,
  blocks: unknown,
  surface: 'message' | 'ephemeral',
): SlackJson[] {
  if (typeof text === 'string' && text.length > 40_000) throw new SlackRejectionError('msg_too_long');
  if (blocks === undefined) {
    if (typeof text !== 'string' || text === '') throw new SlackRejectionError('no_text');
    return [];
  }
  const errors = findBlockErrors(blocks, surface, (file) => world.fileState(file));
  if (errors.length > 0)
    throw new SlackRejectionError('invalid_blocks', {
      errors,
      response_metadata: { messages: errors.map((e) => `[ERROR] ${e}`) },
    });
  if (countBlockCharacters(blocks) > 12_000) throw new SlackRejectionError('msg_blocks_too_long');
  return (blocks as SlackJson[]).map((block) => ({ block_id: generateSlackId('b').slice(0, 5), ...block }));
}

/**
 * The methods that work in a public channel that the bot has not joined. The chat:write.public scope allows
 * posting, and chat.update, chat.delete, chat.getPermalink and conversations.members document no `not_in_channel`
 * error. All others need membership, including files.completeUploadExternal (https://github.com/getnao/nao/issues/1372).
 * https://docs.slack.dev/reference/scopes/chat.write.public
 */
const ALLOWED_WITHOUT_MEMBERSHIP: Readonly<Record<string, (scopes: readonly string[]) => boolean>> = {
  'chat.postMessage': (scopes) => scopes.includes('chat:write.public'),
  'chat.update': () => true,
  'chat.delete': () => true,
  'chat.getPermalink': () => true,
  'conversations.members': () => true,
};

function requireChannel(call: SlackApiCall, method: string, name = call.text('channel')): FakeSlackChannel {
  const { world, scopes } = call;
  const isRead = method.startsWith('conversations.') || method === 'chat.getPermalink';
  const channel =
    method === 'chat.postMessage' && world.users.has(name) ? world.im(name) : world.channels.get(name);
  const isMember = channel?.members.has(call.world.bot.user) ?? false;
  if (!channel || (channel.kind !== 'public' && !isMember))
    throw new SlackRejectionError('channel_not_found');
  if (!isRead && channel.archived) throw new SlackRejectionError('is_archived');
  if (!isMember && !ALLOWED_WITHOUT_MEMBERSHIP[method]?.(scopes))
    throw new SlackRejectionError('not_in_channel');
  return channel;
}

function refuseDeniedImages({ deniesFiles }: FakeSlackChannel, blocks: readonly SlackJson[]): void {
  if (deniesFiles && blocks.some(({ type }) => type === 'image'))
    throw new SlackRejectionError('posting_to_channel_denied');
}

function parseMetadata(call: SlackApiCall): SlackJson | undefined {
  const metadata = call.json('metadata') as SlackJson | undefined;
  if (metadata === undefined) return undefined;
  if (typeof metadata.event_type !== 'string' || typeof metadata.event_payload !== 'object')
    throw new SlackRejectionError('invalid_metadata_format');
  if (JSON.stringify(metadata).length > 16_000) throw new SlackRejectionError('metadata_too_large');
  return metadata;
}

function buildMessagePayload(m: FakeSlackMessage, world: FakeSlackWorkspace): SlackJson {
  const { team, bot, files } = world;
  return {
    type: 'message',
    user: m.user,
    ts: m.ts,
    text: m.text,
    team: team.id,
    blocks: m.blocks,
    // https://docs.slack.dev/reference/events/message/file_share
    ...(m.files.length > 0 && { files: m.files.map((file) => buildFilePayload(world, files.get(file)!)) }),
    ...(m.byBot && { bot_id: bot.id, app_id: SLACK_APP_ID }),
    ...(m.thread && { thread_ts: m.thread, parent_user_id: m.user }),
  };
}

function paginateMessages(call: SlackApiCall, list: readonly FakeSlackMessage[]): SlackJson {
  const all = call.arg('include_all_metadata');
  const oldest = Number(call.arg('oldest') ?? 0);
  const limit = Math.min(Number(call.arg('limit') ?? 100), call.world.unlisted ? 15 : 999);
  const from = Number(call.arg('cursor') || 0);
  const found = list.filter((m) => Number(m.ts) > oldest);
  const hasMore = found.length > from + limit;
  return {
    messages: found.slice(from, from + limit).map((m) => ({
      ...buildMessagePayload(m, call.world),
      ...(m.metadata && (all === 'true' || all === true) && { metadata: m.metadata }),
    })),
    has_more: hasMore,
    response_metadata: { next_cursor: hasMore ? String(from + limit) : '' },
  };
}

export const SLACK_API_METHODS: Readonly<Record<string, (call: SlackApiCall) => SlackJson>> = {
  'auth.test': (call) => ({
    url: `https://${call.world.team.domain}.slack.com/`,
    team: call.world.team.name,
    user: call.world.bot.name,
    team_id: call.world.team.id,
    user_id: call.world.bot.user,
    bot_id: call.world.bot.id,
    is_enterprise_install: false,
  }),

  'chat.postMessage'(call) {
    const { world } = call;
    const channel = requireChannel(call, 'chat.postMessage');
    const isOrphaned = channel.postsOrphanedReplies && !world.message(channel.id, call.text('thread_ts'));
    const thread = isOrphaned ? '' : call.text('thread_ts');
    if (thread === '' && channel.isPostingRestricted) throw new SlackRejectionError('restricted_action');
    if (thread !== '' && !world.message(channel.id, thread))
      throw new SlackRejectionError('thread_not_found');
    const blocks = checkSlackMessage(world, call.arg('text'), call.json('blocks'), 'message');
    refuseDeniedImages(channel, blocks);
    const metadata = parseMetadata(call);
    const message = world.add({
      channel: channel.id,
      user: call.world.bot.user,
      byBot: true,
      text: call.text('text'),
      blocks,
      ...(thread !== '' && { thread }),
      ...(metadata && { metadata }),
    });
    return { channel: channel.id, ts: message.ts, message: buildMessagePayload(message, world) };
  },

  'chat.postEphemeral'(call) {
    const { world } = call;
    const channel = requireChannel(call, 'chat.postEphemeral');
    const user = call.text('user');
    if (!channel.members.has(user)) throw new SlackRejectionError('user_not_in_channel');
    const thread = call.text('thread_ts');
    const blocks = checkSlackMessage(world, call.arg('text'), call.json('blocks'), 'ephemeral');
    const message = world.add({
      channel: channel.id,
      user: call.world.bot.user,
      byBot: true,
      only: user,
      text: call.text('text'),
      blocks,
      ...(thread !== '' && { thread }),
    });
    return { message_ts: message.ts };
  },

  'chat.update'(call) {
    const { world } = call;
    const channel = requireChannel(call, 'chat.update');
    const message = world.message(channel.id, call.text('ts'));
    if (!message || message.only !== undefined) throw new SlackRejectionError('message_not_found');
    if (!message.byBot) throw new SlackRejectionError('cant_update_message');
    const blocks = checkSlackMessage(world, call.arg('text'), call.json('blocks'), 'message');
    refuseDeniedImages(channel, blocks);
    const metadata = parseMetadata(call) ?? message.metadata;
    world.change(message, { text: call.text('text'), blocks, metadata });
    return {
      channel: channel.id,
      ts: message.ts,
      text: message.text,
      message: buildMessagePayload(message, world),
    };
  },

  'chat.delete'(call) {
    const channel = requireChannel(call, 'chat.delete');
    const message = call.world.message(channel.id, call.text('ts'));
    if (!message || message.only !== undefined) throw new SlackRejectionError('message_not_found');
    if (!message.byBot) throw new SlackRejectionError('cant_delete_message');
    call.world.remove(message);
    return { channel: channel.id, ts: message.ts };
  },

  'chat.getPermalink'(call) {
    const channel = requireChannel(call, 'chat.getPermalink');
    if (!call.world.message(channel.id, call.text('message_ts')))
      throw new SlackRejectionError('message_not_found');
    const ts = call.text('message_ts').replace('.', '');
    return {
      channel: channel.id,
      permalink: `https://${call.world.team.domain}.slack.com/archives/${channel.id}/p${ts}`,
    };
  },

  'conversations.open'(call) {
    if (call.text('channel')) return { channel: { id: requireChannel(call, 'conversations.open').id } };
    const user = call.text('users');
    if (user === '') throw new SlackRejectionError('users_list_not_supplied');
    if (!call.world.users.has(user)) throw new SlackRejectionError('user_not_found');
    return { channel: { id: call.world.im(user).id } };
  },

  'conversations.info'(call) {
    const channel = call.world.channels.get(call.text('channel'));
    const isMember = channel?.members.has(call.world.bot.user) ?? false;
    if (!channel || (channel.kind !== 'public' && !isMember))
      throw new SlackRejectionError('channel_not_found');
    return {
      channel: {
        id: channel.id,
        name: channel.name,
        is_channel: channel.kind === 'public',
        is_group: channel.kind === 'private',
        is_im: channel.kind === 'im',
        is_private: channel.kind !== 'public',
        is_archived: channel.archived,
        is_member: isMember && !channel.archived,
        creator: channel.creator,
        ...((channel.isPostingRestricted || channel.areThreadsRestricted) && {
          properties: {
            ...(channel.isPostingRestricted && { posting_restricted_to: { type: ['admin'] } }),
            ...(channel.areThreadsRestricted && {
              threads_restricted_to: { type: ['admin'], user: [call.world.bot.user] },
            }),
          },
        }),
      },
    };
  },

  'conversations.members'(call) {
    const { members } = requireChannel(call, 'conversations.members');
    return { members: [...members], response_metadata: { next_cursor: '' } };
  },

  'conversations.history'(call) {
    const channel = requireChannel(call, 'conversations.history');
    const list = call.world.messages.filter(
      (m) => m.channel === channel.id && m.only === undefined && m.thread === undefined && !m.gone,
    );
    return paginateMessages(call, list.reverse());
  },

  'conversations.replies'(call) {
    const channel = requireChannel(call, 'conversations.replies');
    const ts = call.text('ts');
    if (!call.world.message(channel.id, ts)) throw new SlackRejectionError('thread_not_found');
    const list = call.world.messages.filter(
      (m) => m.channel === channel.id && m.only === undefined && (m.ts === ts || m.thread === ts) && !m.gone,
    );
    return paginateMessages(call, list);
  },

  'files.getUploadURLExternal'(call) {
    const length = Number(call.text('length'));
    if (!Number.isInteger(length) || length <= 0) throw new SlackRejectionError('invalid_arguments');
    if (call.text('alt_txt').length > 1000) throw new SlackRejectionError('alt_txt_too_large');
    const file = generateSlackId('F');
    call.world.files.set(file, {
      id: file,
      name: call.text('filename'),
      title: call.text('filename'),
      alt: call.text('alt_txt'),
      length,
    });
    return { upload_url: `${call.base}/upload/${file}/${call.world.team.id}`, file_id: file };
  },

  'files.completeUploadExternal'(call) {
    const { world } = call;
    const uploads = (call.json('files') as { id: string; title?: string }[]).map((f) => {
      const file = world.files.get(f.id);
      if (!file?.bytes || file.readyAt !== undefined) throw new SlackRejectionError('file_not_found');
      return { file, title: f.title };
    });
    const shared = call.text('channel_id');
    const channel = shared === '' ? undefined : requireChannel(call, 'files.completeUploadExternal', shared);
    if (channel?.deniesFiles) throw new SlackRejectionError('posting_to_channel_denied');
    const thread = call.text('thread_ts');
    for (const { file, title } of uploads) {
      file.title = title ?? file.name;
      world.process(file);
    }
    if (channel)
      world.add({
        channel: channel.id,
        user: call.world.bot.user,
        byBot: true,
        text: '',
        blocks: [],
        files: uploads.map(({ file }) => file.id),
        ...(thread !== '' && { thread }),
      });
    return { files: uploads.map(({ file }) => ({ id: file.id, title: file.title })) };
  },

  'files.delete'(call) {
    const file = call.world.files.get(call.text('file'));
    if (file?.readyAt === undefined) throw new SlackRejectionError('file_not_found');
    if (file.deleted) throw new SlackRejectionError('file_deleted');
    file.deleted = true;
    return {};
  },

  'files.info': handleFilesInfo,

  'users.info'(call) {
    const user = call.world.users.get(call.text('user'));
    if (!user) throw new SlackRejectionError('user_not_found');
    return {
      user: {
        id: user.id,
        team_id: (user.team ?? call.world.team).id,
        name: user.name.toLowerCase(),
        real_name: `${user.name} Real`,
        locale: 'en-US',
        tz: 'Europe/Lisbon',
        deleted: user.deactivated ?? false,
        is_admin: user.admin,
        is_owner: false,
        profile: { display_name: user.name, real_name: `${user.name} Real` },
      },
    };
  },

  'views.open'(call) {
    const { world } = call;
    const content = call.json('view') as SlackJson;
    const trigger = world.triggers.get(call.text('trigger_id'));
    if (!trigger) throw new SlackRejectionError('invalid_trigger_id');
    if (trigger.used) throw new SlackRejectionError('exchanged_trigger_id');
    if (Date.now() - trigger.at >= world.triggerLifetimeMs)
      throw new SlackRejectionError('expired_trigger_id');
    checkSlackView(world, content, 'modal', call.scopes);
    trigger.used = true;
    const view = {
      id: generateSlackId('V'),
      hash: `${Date.now()}.${generateSlackId('h')}`,
      user: trigger.user,
      content,
      open: true,
    };
    world.views.set(view.id, view);
    return { view: buildViewPayload(view, world) };
  },

  'views.publish'(call) {
    const content = call.json('view') as SlackJson;
    const user = call.world.users.get(call.text('user_id'));
    if (!user) throw new SlackRejectionError('invalid_arguments');
    checkSlackView(call.world, content, 'home');
    user.home = content;
    return {
      view: buildViewPayload(
        { id: generateSlackId('V'), hash: '1', user: user.id, content, open: true },
        call.world,
      ),
    };
  },
};

export function checkSlackView(
  world: FakeSlackWorkspace,
  view: SlackJson,
  type: 'modal' | 'home',
  scopes: readonly string[] = [],
): void {
  const errors = findViewErrors(view, (file) => world.fileState(file));
  if (view.type !== type) errors.push('unsupported type [json-pointer:/view/type]');
  // Slack is known to reject this, but the error code is a guess:
  // https://github.com/soxtoby/SlackNet/pull/215
  if (JSON.stringify(view.blocks).includes('"file_input"') && !scopes.includes('files:read'))
    throw new SlackRejectionError('missing_scope', { needed: 'files:read', provided: scopes.join(',') });
  if (errors.length > 0)
    throw new SlackRejectionError('invalid_arguments', {
      response_metadata: { messages: errors.map((e) => `[ERROR] ${e}`) },
    });
}
