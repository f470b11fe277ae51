import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { encodeDiscordReply } from '../../adapters/discord/encode.ts';
import { encodeToolResult } from '../../adapters/mcp/encode.ts';
import { encodeSlackBlocks } from '../../adapters/slack/encode.ts';
import { encodeWebBlocks } from '../../adapters/web/encode.ts';
import { splitActionId } from '../../src/bot/action-id.ts';
import type { Command } from '../../src/bot/command.ts';
import type { Bot } from '../../src/chat/adapter.ts';
import {
  type ChannelRef,
  type ChatEvent,
  type ChatUser,
  type Form,
  type FormField,
  type MessageBlock,
  toPlainText,
} from '../../src/chat/index.ts';

export interface FuzzedBot {
  readonly bot: Bot;
  readonly commands: readonly Command<never>[];
  /** The messages that the bot has posted on its own and that no session has read yet. */
  readonly posted: MessageBlock[];
}

/** What came of sending an input. */
export interface Outcome {
  /** The reason, if the input was refused. The session's state is then unchanged. */
  readonly refusal?: string;
  /** The action ids of the reply's buttons. */
  readonly buttons: readonly string[];
}

/** A command line, or a pattern for the start of the action id of a button. `Pat: mock:lobby-join` is someone else's step. */
export type Step = string;

/** Each session has a channel of its own, with at most one thread. */
export const THREAD_ID = 'thread';
const SAMPLE_ANSWER = 'I would put a cache in front of the database, because most requests are reads.';
const ENCODERS: readonly ((blocks: readonly MessageBlock[]) => unknown)[] = [
  (blocks) => encodeDiscordReply(blocks, { extras: 'last' }),
  (blocks) => encodeSlackBlocks(blocks, () => 'F1'),
  (blocks) => encodeWebBlocks(blocks, { signingSecret: 'secret', createdAt: 0 }),
  (blocks) => encodeToolResult([{ id: '1', blocks }]),
];

export const getActionName = (action: string): string => action.split(':', 2).join(':');

/** A new member in a channel of their own. They use the web app, whose limits are the highest. */
export class FuzzSession {
  /** The action ids of every button shown so far, oldest first. */
  readonly buttons: string[] = [];
  /** The arguments in those ids, such as `interviewId`, which endpoints take under the same names. */
  readonly args: Record<string, unknown> = {};
  /** The thread that the bot has opened, if any. */
  thread: ChannelRef | undefined;
  readonly channelRef: ChannelRef = { platform: 'page', workspaceId: randomUUID(), channel: randomUUID() };
  readonly member = this.#createUser('Mallory');
  readonly #app: FuzzedBot;

  constructor(app: FuzzedBot) {
    this.#app = app;
  }

  /** Takes a step. A button that opens a form submits it with ordinary values. */
  async take(step: Step): Promise<Outcome> {
    const [, name, input = ''] = /^(?:(\w+): )?(.*)$/.exec(step) ?? [];
    const user = name ? this.#createUser(name) : this.member;
    if (input.startsWith('/')) return this.send({ kind: 'message', text: input, user });
    const action = this.findButton(input);
    if (action === undefined) return { refusal: `There is no button ${input}.`, buttons: [] };
    const form = this.openForm(action);
    return this.send(
      form
        ? { kind: 'submit', action: form.action, fields: fillForm(form), user }
        : { kind: 'press', action, user },
    );
  }

  /** Returns the id of the latest button with this action. */
  findButton(name: string): string | undefined {
    return this.buttons.findLast((action) => new RegExp(`^${name}(?::|$)`).test(action));
  }

  /** Returns the form that a button opens, if it opens one. */
  openForm(action: string): Form | undefined {
    // The bot remembers a form's limits only for whoever opened it, and without them it accepts longer texts.
    const user = this.#createUser('Olive');
    const ackMode = this.#app.bot.getAckMode(this.#createEvent({ kind: 'press', action, user }));
    return ackMode.type === 'form' ? ackMode.form : undefined;
  }

  /** Sends an event as an adapter does, and encodes the reply for every platform. */
  async send(fields: object): Promise<Outcome> {
    const { bot, posted } = this.#app;
    const event = this.#createEvent(fields);
    bot.getAckMode(event);
    const reply = await bot.handle(event);
    const thread = { ...this.channelRef, thread: THREAD_ID };
    await reply?.thread?.onOpened?.(thread);
    if (await bot.isListening(thread)) this.thread = thread;
    const blocks = [...posted.splice(0), ...(reply?.blocks ?? []), ...(reply?.thread?.firstMessage ?? [])];
    for (const encode of ENCODERS) {
      // A real reply is encoded for only one platform, so these times must not add up.
      await setImmediate();
      encode(blocks);
    }
    const buttons = blocks.flatMap((block) =>
      block.kind === 'buttons' ? block.buttons.map(({ action }) => action) : [],
    );
    for (const action of buttons) this.#remember(action);
    return { buttons, ...(reply?.isRejection && { refusal: toPlainText(reply.blocks.slice(0, 1)) }) };
  }

  async call(endpoint: string, input: unknown): Promise<Outcome> {
    const request = { endpoint, input, id: randomUUID(), user: this.member, channelRef: this.channelRef };
    const result = await this.#app.bot.callEndpoint(request);
    JSON.stringify(result);
    return { buttons: [], ...('failure' in result && { refusal: result.message }) };
  }

  #remember(action: string): void {
    const { command, name, segments } = splitActionId(action);
    const definition = this.#app.commands.find((one) => one.name === command)?.actions?.[name]?.definition;
    Object.assign(this.args, definition?.parse(segments));
    this.buttons.push(action);
  }

  #createUser(name: string): ChatUser {
    const { workspaceId } = this.channelRef;
    return { platform: 'page', workspaceId, id: `${name}-${workspaceId}`, name, isManager: true };
  }

  #createEvent(fields: object): ChatEvent {
    return {
      id: randomUUID(),
      channelRef: this.channelRef,
      user: this.member,
      timezone: 'UTC',
      ...fields,
    } as ChatEvent;
  }
}

/** Returns ordinary values for the fields of a form. */
export const fillForm = ({ fields }: Form): Record<string, FormField['value']> =>
  Object.fromEntries(
    fields
      .filter(({ kind }) => kind !== 'file')
      .map((field) => [field.name, field.value ?? inventValue(field)]),
  );

function inventValue(field: FormField): FormField['value'] {
  if ('options' in field) return field.options.slice(0, 1).map(({ value }) => value);
  if (field.kind === 'paragraph') return field.required ? SAMPLE_ANSWER : '';
  if (!field.required) return '';
  return /date/i.test(field.label) ? 'in 4 weeks' : '1';
}
