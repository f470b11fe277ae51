import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import type { TestChat, TestChatUser, TestUpload, VisibleMessage } from '../platforms/test-chat.ts';
import { waitFor, waitForVisibleMessages } from '../runner/wait.ts';
import { checkSlackView } from './api.ts';
import type { SlackJson } from './blockkit.ts';
import { getBlockText, getButtonLabels, listVisibleMessages } from './client.ts';
import { buildModalState } from './modal.ts';
import {
  buildBlockActionsPayload,
  buildFileShareEvent,
  buildHomeOpenedEvent,
  buildMentionEvent,
  buildMessageChangedEvent,
  buildMessageEvent,
  buildSlashCommandPayload,
  buildThreadBroadcastEvent,
  buildViewSubmissionPayload,
  type SlackDeliveryKind,
} from './payloads.ts';
import type { FakeSlackServer } from './server.ts';
import {
  type FakeSlackChannel,
  type FakeSlackMessage,
  type FakeSlackUser,
  generateSlackId,
} from './workspace.ts';

/** A user of the fake Slack client. */

export interface SlackTestUser extends TestChatUser {
  /** Types a slash command. Like Slack's client, it throws and sends nothing inside a thread. */
  command(line: string, location?: { channel?: string; thread?: string }): Promise<void>;
  /** Sends the bot a direct message, or writes in the given thread of the main channel. */
  writeInThread(content: string, thread?: string, file?: TestUpload): Promise<void>;
  /** Writes in a thread of the main channel with "Also send to channel" checked. */
  broadcastFromThread(content: string, thread: string): Promise<void>;
  /** Edits the user's latest message. Without a text, Slack adds a link preview to it instead. */
  updateLastMessage(content?: string): Promise<void>;
  openHome(): Promise<void>;
  home(): { readonly text: string; readonly buttons: readonly string[] } | undefined;
  pressHome(label: string): Promise<void>;
  readonly user: FakeSlackUser;
}

export interface SlackTestChat extends TestChat {
  readonly server: FakeSlackServer;
  person(name: string): SlackTestUser;
}

export const MAIN_SLACK_CHANNEL_ID = 'C0STUDY0001';

export function createSlackTestChat(
  server: FakeSlackServer,
  adapter: PlatformAdapter,
  cleanUp: () => Promise<void>,
): SlackTestChat {
  const people = new Map<string, SlackTestUser>();
  return {
    adapter,
    server,
    person(name) {
      const existing = people.get(name) ?? createSlackTestUser(server, server.world.user(name));
      people.set(name, existing);
      return existing;
    },
    async close() {
      await adapter.close();
      await cleanUp();
      await server.close();
    },
  };
}

/** Creates a user who acts in the channel `main` by default. */
export function createSlackTestUser(
  server: FakeSlackServer,
  user: FakeSlackUser,
  main = MAIN_SLACK_CHANNEL_ID,
  world = server.world,
): SlackTestUser {
  const origin = { team: world.team, bot: world.bot, from: user.team };
  let last: { readonly kind: SlackDeliveryKind; readonly payload: SlackJson } | undefined;
  const deliver = async (kind: SlackDeliveryKind, payload: SlackJson): Promise<SlackJson> => {
    last = { kind, payload };
    return server.deliver(kind, payload);
  };
  const createResponseUrl = (channel: FakeSlackChannel, message?: FakeSlackMessage): string => {
    const key = generateSlackId('R');
    world.responseUrls.set(key, {
      channel: channel.id,
      user: user.id,
      at: Date.now(),
      uses: 0,
      ...(message && { message }),
    });
    return `${server.base}/${message ? 'actions' : 'commands'}/${key}/${world.team.id}`;
  };
  const find = (seen: VisibleMessage): FakeSlackMessage => {
    const message = world.messages.findLast((m) => m.ts === seen.id && !m.gone);
    if (!message) throw new Error(`there is no message ${seen.id}`);
    return message;
  };
  const sendAction = async (message: FakeSlackMessage, action: SlackJson) => {
    const channel = world.channels.get(message.channel)!;
    await deliver(
      'interactive',
      buildBlockActionsPayload({
        at: origin,
        user,
        message,
        channel,
        action,
        trigger: world.trigger(user.id),
        responseUrl: createResponseUrl(channel, message),
      }),
    );
  };
  const element = (message: FakeSlackMessage, matches: (e: SlackJson) => boolean) => {
    for (const block of message.blocks)
      for (const e of [block.element, ...((block.elements as SlackJson[] | undefined) ?? [])] as (
        | SlackJson
        | undefined
      )[])
        if (e && matches(e)) return { block, element: e };
    throw new Error('no such button or select on this message');
  };
  const buildButtonAction = (e: SlackJson, block: SlackJson): SlackJson => ({
    action_id: e.action_id,
    block_id: block.block_id,
    text: e.text,
    type: 'button',
    ...(e.value !== undefined && { value: e.value }),
    ...(e.style !== undefined && { style: e.style }),
  });
  const findOpenView = () => [...world.views.values()].reverse().find((v) => v.user === user.id && v.open);
  /**
   * Escapes text as the client does with `should_escape`: HTML entities are encoded, and channels are
   * replaced by their ids.
   */
  const escapeUserText = (content: string) =>
    content
      .replaceAll('&', '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;')
      .replace(/#([a-z]+)/g, (all, name: string) => {
        const channel = [...world.channels.values()].find((c) => c.name === name);
        return channel ? `<#${channel.id}|${channel.name}>` : all;
      });

  return {
    user,
    async command(line, location = {}) {
      const channel = world.channels.get(location.channel ?? main)!;
      if (location.thread) throw new Error('/quorum is not supported in threads. Sorry!');
      await deliver(
        'slash_commands',
        buildSlashCommandPayload({
          at: origin,
          user,
          channel,
          text: escapeUserText(line.replace(/^\//, '')),
          trigger: world.trigger(user.id),
          responseUrl: createResponseUrl(channel),
        }),
      );
    },
    async press(seen, label) {
      const message = find(seen);
      const { block, element: e } = element(
        message,
        (x) => x.type === 'button' && (x.text as SlackJson | undefined)?.text === label,
      );
      // A form covers the conversation, so a person has to close it to reach a button.
      for (const view of world.views.values()) if (view.user === user.id) view.open = false;
      await sendAction(message, buildButtonAction(e, block));
    },
    async choose(seen, values) {
      const message = find(seen);
      const { block, element: e } = element(
        message,
        (x) =>
          /static_select$/.test(`${x.type}`) && values.every((v) => JSON.stringify(x).includes(`"${v}"`)),
      );
      const all = [
        ...((e.options as SlackJson[] | undefined) ?? []),
        ...((e.option_groups as { options: SlackJson[] }[] | undefined) ?? []).flatMap((g) => g.options),
      ];
      const picked = values.map((value) => {
        const option = all.find((o) => o.value === value);
        if (!option) throw new Error(`no option ${value}`);
        return { text: option.text, value };
      });
      const action: SlackJson = {
        type: e.type,
        action_id: e.action_id,
        block_id: block.block_id,
        placeholder: e.placeholder,
      };
      if (e.type === 'static_select') return sendAction(message, { ...action, selected_option: picked[0] });
      // In a multi-select, each change is reported separately, and the full selection is part of the
      // message's state.
      const state = { type: e.type, selected_options: picked } satisfies SlackJson;
      message.state[String(block.block_id)] = { [String(e.action_id)]: state };
      const send = message.blocks[message.blocks.indexOf(block) + 1]!;
      await sendAction(message, buildButtonAction((send.elements as SlackJson[])[0]!, send));
    },
    async getOpenForm() {
      // The adapter acknowledges a click without its form if that is slow to open, which it can until the trigger expires.
      const expiresAt = performance.now() + world.triggerLifetimeMs;
      await waitFor(
        'a form, or its trigger to expire',
        () => findOpenView() ?? performance.now() > expiresAt,
      );
      const view = findOpenView();
      if (!view) return undefined;
      const blocks = view.content.blocks as SlackJson[];
      return {
        title: String((view.content.title as SlackJson).text),
        about: blocks
          .flatMap((b) => (b.type === 'section' || b.type === 'rich_text' ? getBlockText([b]) : []))
          .join('\n'),
        fields: blocks.filter((b) => b.type === 'input').map((b) => String((b.label as SlackJson).text)),
      };
    },
    async submit(fields, files = {}) {
      const view = await waitFor('a form', findOpenView, { timeoutMs: world.triggerLifetimeMs });
      const values = buildModalState(
        view.content.blocks as SlackJson[],
        fields,
        files,
        (file) => server.files.upload(world, user, file),
        (name) => world.user(name).id,
      );
      const response = await deliver(
        'interactive',
        buildViewSubmissionPayload(user, view, values, world.trigger(user.id), origin),
      );
      if (response.response_action === 'update') {
        checkSlackView(world, response.view as SlackJson, 'modal', world.scopes);
        view.content = response.view as SlackJson;
        view.hash = `${Date.now()}.${generateSlackId('h')}`;
      } else if (response.response_action === 'errors') {
        // Errors are keyed by an input's `block_id`, and the form stays open:
        // https://docs.slack.dev/surfaces/modals#displaying_errors
        const errors = Object.entries(response.errors as SlackJson).filter(([block]) => block in values);
        throw new Error(`the form says: ${errors.map(([, content]) => content).join()}`);
      } else view.open = false;
    },
    async mention(content, thread) {
      const message = world.add({
        channel: main,
        user: user.id,
        byBot: false,
        text: `<@${world.bot.user}> ${escapeUserText(content)}`,
        blocks: [],
        ...(thread && { thread }),
      });
      await deliver('events_api', buildMentionEvent(message, origin));
    },
    async writeInThread(content, thread, file) {
      const message = world.add({
        channel: thread ? main : world.im(user.id).id,
        user: user.id,
        byBot: false,
        text: escapeUserText(content),
        blocks: [],
        ...(thread && { thread }),
      });
      await deliver(
        'events_api',
        file
          ? buildFileShareEvent(message, server.files.upload(world, user, file), origin)
          : buildMessageEvent(message, thread ? 'channel' : 'im', origin),
      );
    },
    async broadcastFromThread(content, thread) {
      const text = escapeUserText(content);
      const message = world.add({ channel: main, user: user.id, byBot: false, text, blocks: [], thread });
      await deliver('events_api', buildThreadBroadcastEvent(message, origin));
    },
    async updateLastMessage(content) {
      const message = world.messages.findLast((m) => m.user === user.id)!;
      const text = content === undefined ? message.text : escapeUserText(content);
      const event = buildMessageChangedEvent(message, text, world.nextTimestamp(), origin);
      world.change(message, { text, blocks: [] });
      await deliver('events_api', event);
    },
    async openHome() {
      await deliver('events_api', buildHomeOpenedEvent(user, world.im(user.id), origin));
    },
    home() {
      const blocks = user.home?.blocks as SlackJson[] | undefined;
      return blocks && { text: getBlockText(blocks), buttons: getButtonLabels(blocks) };
    },
    async pressHome(label) {
      const view = user.home;
      for (const block of (view?.blocks as SlackJson[] | undefined) ?? [])
        for (const e of (block.elements as SlackJson[] | undefined) ?? [])
          if (e.type === 'button' && (e.text as SlackJson).text === label) {
            const action = buildButtonAction(e, { block_id: 'home1' });
            await deliver(
              'interactive',
              buildBlockActionsPayload({
                at: origin,
                user,
                action,
                trigger: world.trigger(user.id),
                view: { id: generateSlackId('V'), team_id: 'T', type: 'home', blocks: view?.blocks },
              }),
            );
            return;
          }
      throw new Error(`no button ${label} on App Home`);
    },
    async redeliver() {
      if (!last) throw new Error('nothing was delivered yet');
      await server.deliver(last.kind, last.payload, 1);
    },
    waitForMessages: (isDone) => waitForVisibleMessages(() => listVisibleMessages(world, user), isDone),
  };
}
