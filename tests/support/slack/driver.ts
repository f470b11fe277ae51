import type { Adapter } from '../../../src/chat/adapter.ts';
import type { Chat, ChatPerson, Seen } from '../../contracts/adapter.ts';
import { checkView } from './api.ts';
import type { Json } from './blockkit.ts';
import { buttonsOf, visible, wordsOf } from './client.ts';
import { stateOf } from './modal.ts';
import {
  blockActions,
  homeOpened,
  type Kind,
  mention,
  slashCommand,
  viewSubmission,
  written,
} from './payloads.ts';
import type { SlackServer } from './server.ts';
import { type Channel, id, type Message, type User } from './world.ts';

/** Slack's client and the people in front of it. */

export interface SlackPerson extends ChatPerson {
  /** types a slash command where it is; Slack's client refuses it inside a thread and sends nothing */
  command(line: string, where?: { channel?: string; thread?: string }): Promise<void>;
  /** writes to the bot directly, or in that thread of the main channel */
  writes(words: string, thread?: string): Promise<void>;
  opensHome(): Promise<void>;
  home(): { readonly text: string; readonly buttons: readonly string[] } | undefined;
  pressHome(label: string): Promise<void>;
  readonly user: User;
}

export interface SlackChat extends Chat {
  readonly server: SlackServer;
  person(name: string): SlackPerson;
}

export const MAIN = 'C0STUDY0001';

export function slackChat(server: SlackServer, adapter: Adapter, after: () => Promise<void>): SlackChat {
  const people = new Map<string, SlackPerson>();
  return {
    adapter,
    server,
    person(name) {
      const known = people.get(name) ?? slackPerson(server, server.world.user(name));
      people.set(name, known);
      return known;
    },
    async close() {
      await adapter.close();
      await after();
      await server.close();
    },
  };
}

/** @param main the channel in front of them */
export function slackPerson(server: SlackServer, user: User, main = MAIN, world = server.world): SlackPerson {
  const at = { team: world.team, bot: world.bot, from: user.team };
  let last: { readonly kind: Kind; readonly payload: Json } | undefined;
  const deliver = async (kind: Kind, payload: Json): Promise<Json> => {
    last = { kind, payload };
    return server.deliver(kind, payload);
  };
  const responseUrl = (channel: Channel, message?: Message): string => {
    const key = id('R');
    world.responseUrls.set(key, {
      channel: channel.id,
      user: user.id,
      at: Date.now(),
      uses: 0,
      ...(message && { message }),
    });
    return `${server.base}/${message ? 'actions' : 'commands'}/${key}/${world.team.id}`;
  };
  const find = (seen: Seen): Message => {
    const message = world.messages.findLast((m) => m.ts === seen.id && !m.gone);
    if (!message) throw new Error(`there is no message ${seen.id}`);
    return message;
  };
  const act = async (message: Message, action: Json) => {
    const channel = world.channels.get(message.channel)!;
    await deliver(
      'interactive',
      blockActions({
        at,
        user,
        message,
        channel,
        action,
        trigger: world.trigger(user.id),
        responseUrl: responseUrl(channel, message),
      }),
    );
  };
  const element = (message: Message, wanted: (e: Json) => boolean) => {
    for (const block of message.blocks)
      for (const e of [block.element, ...((block.elements as Json[] | undefined) ?? [])] as (
        | Json
        | undefined
      )[])
        if (e && wanted(e)) return { block, element: e };
    throw new Error('no such button or select on this message');
  };
  const button = (e: Json, block: Json): Json => ({
    action_id: e.action_id,
    block_id: block.block_id,
    text: e.text,
    type: 'button',
    ...(e.value !== undefined && { value: e.value }),
    ...(e.style !== undefined && { style: e.style }),
  });
  const openView = () => [...world.views.values()].reverse().find((v) => v.user === user.id && v.open);
  /** As the client sends what was typed, with should_escape: entities, channels and members by id. */
  const typed = (words: string) =>
    words
      .replaceAll('&', '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;')
      .replace(/#([a-z]+)/g, (all, name: string) => {
        const channel = [...world.channels.values()].find((c) => c.name === name);
        return channel ? `<#${channel.id}|${channel.name}>` : all;
      });

  return {
    user,
    async command(line, where = {}) {
      const channel = world.channels.get(where.channel ?? main)!;
      if (where.thread) throw new Error('/quorum is not supported in threads. Sorry!');
      await deliver(
        'slash_commands',
        slashCommand({
          at,
          user,
          channel,
          text: typed(line.replace(/^\//, '')),
          trigger: world.trigger(user.id),
          responseUrl: responseUrl(channel),
        }),
      );
    },
    async press(seen, label) {
      const message = find(seen);
      const { block, element: e } = element(
        message,
        (x) => x.type === 'button' && (x.text as Json | undefined)?.text === label,
      );
      await act(message, button(e, block));
    },
    async choose(seen, values) {
      const message = find(seen);
      const { block, element: e } = element(
        message,
        (x) =>
          /static_select$/.test(`${x.type}`) && values.every((v) => JSON.stringify(x).includes(`"${v}"`)),
      );
      const all = [
        ...((e.options as Json[] | undefined) ?? []),
        ...((e.option_groups as { options: Json[] }[] | undefined) ?? []).flatMap((g) => g.options),
      ];
      const picked = values.map((value) => {
        const option = all.find((o) => o.value === value);
        if (!option) throw new Error(`no option ${value}`);
        return { text: option.text, value };
      });
      const action: Json = {
        type: e.type,
        action_id: e.action_id,
        block_id: block.block_id,
        placeholder: e.placeholder,
      };
      if (e.type === 'static_select') return act(message, { ...action, selected_option: picked[0] });
      // Each tick is reported by itself; what is ticked stands in the state of the message.
      const state = { type: e.type, selected_options: picked } satisfies Json;
      message.state[String(block.block_id)] = { [String(e.action_id)]: state };
      const send = message.blocks[message.blocks.indexOf(block) + 1]!;
      await act(message, button((send.elements as Json[])[0]!, send));
    },
    async form() {
      for (let tries = 0; tries < 100 && !openView(); tries++) await pause(20);
      const view = openView();
      if (!view) return undefined;
      const blocks = view.content.blocks as Json[];
      return {
        title: String((view.content.title as Json).text),
        about: blocks
          .flatMap((b) => (b.type === 'section' ? [String((b.text as Json).text)] : []))
          .join('\n'),
        fields: blocks.filter((b) => b.type === 'input').map((b) => String((b.label as Json).text)),
      };
    },
    async submit(fields, files = {}) {
      const view = openView();
      if (!view) throw new Error('no form is open');
      const values = stateOf(
        view.content.blocks as Json[],
        fields,
        files,
        (file) => server.files.handIn(world, user, file),
        (name) => world.user(name).id,
      );
      const answer = await deliver(
        'interactive',
        viewSubmission(user, view, values, world.trigger(user.id), at),
      );
      if (answer.response_action === 'update') {
        checkView(world, answer.view as Json, 'modal', world.scopes);
        view.content = answer.view as Json;
        view.hash = `${Date.now()}.${id('h')}`;
      } else if (answer.response_action === 'errors') {
        // by the block_id of an input; the form stays open: https://docs.slack.dev/surfaces/modals#displaying_errors
        const errors = Object.entries(answer.errors as Json).filter(([block]) => block in values);
        throw new Error(`the form says: ${errors.map(([, words]) => words).join()}`);
      } else view.open = false;
    },
    async mention(words, thread) {
      const message = world.add({
        channel: main,
        user: user.id,
        byBot: false,
        text: `<@${world.bot.user}> ${typed(words)}`,
        blocks: [],
        ...(thread && { thread }),
      });
      await deliver('events_api', mention(message, at));
    },
    async writes(words, thread) {
      const message = world.add({
        channel: thread ? main : world.im(user.id).id,
        user: user.id,
        byBot: false,
        text: typed(words),
        blocks: [],
        ...(thread && { thread }),
      });
      await deliver('events_api', written(message, thread ? 'channel' : 'im', at));
    },
    async opensHome() {
      await deliver('events_api', homeOpened(user, world.im(user.id), at));
    },
    home() {
      const blocks = user.home?.blocks as Json[] | undefined;
      return blocks && { text: wordsOf(blocks), buttons: buttonsOf(blocks) };
    },
    async pressHome(label) {
      const view = user.home;
      for (const block of (view?.blocks as Json[] | undefined) ?? [])
        for (const e of (block.elements as Json[] | undefined) ?? [])
          if (e.type === 'button' && (e.text as Json).text === label) {
            const action = button(e, { block_id: 'home1' });
            await deliver(
              'interactive',
              blockActions({
                at,
                user,
                action,
                trigger: world.trigger(user.id),
                view: { id: id('V'), team_id: 'T', type: 'home', blocks: view?.blocks },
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
    async sees(enough) {
      for (let tries = 0; ; tries++) {
        const seen = visible(world, user);
        if (tries >= 3000 || enough(seen)) return seen;
        await pause(20);
      }
    },
  };
}

const pause = (ms: number) => new Promise((r) => setTimeout(r, ms));
