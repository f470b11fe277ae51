import { requireDefined } from '@quorum/util';
import { type GatewayMessageCreateDispatchData, MessageType } from 'discord.js';
import { decodeDiscordMessage } from '../../../adapters/discord/decode.ts';
import { createWebChannelRef } from '../../../adapters/web/message-writer.ts';
import { toGuestUser } from '../../../src/chat/guest-sessions.ts';
import {
  type AttachmentsByField,
  type ChannelRef,
  type ChatEvent,
  type ChatUser,
  type Form,
  type Reply,
  text,
  toPlainText,
} from '../../../src/chat/index.ts';
import {
  type ChatMessage,
  type Control,
  type FakePlatform,
  getDirectChannel,
  isSameChannel,
  listControls,
} from './chat.ts';
import type { TestGroup } from './index.ts';

/** A whole label, a pattern for one, or a control that was found earlier and may since have left the screen. */
type ControlQuery = string | RegExp | Control;
type FormValues = Readonly<Record<string, string | readonly string[]>>;

const readMessages = (messages: readonly ChatMessage[]) =>
  toPlainText(messages.flatMap(({ blocks }) => blocks));
const matches = (label: string, query: string | RegExp) =>
  typeof query === 'string' ? label === query : query.test(label);

/**
 * One account, looking at one channel, its threads and their direct messages.
 *
 * Each action resolves to the text of the bot's messages that appeared or changed for them. If the bot refuses, it
 * rejects with the bot's words, so a test that expects a refusal uses `rejects.toThrow`.
 */
export class Member {
  readonly user: ChatUser;
  readonly channelRef: ChannelRef;
  /** The bot's reply to their latest action. */
  reply: Reply | undefined;
  /** The event that their latest action sent, which a test can deliver again. */
  lastEvent: ChatEvent | undefined;
  readonly group: TestGroup;
  readonly #chat: FakePlatform;
  #openForm: { form: Form; source?: ChatMessage } | undefined;
  #browser: Member | Promise<Member> | undefined;

  constructor(group: TestGroup, user: ChatUser, channelRef: ChannelRef) {
    this.group = group;
    this.#chat = group.chats[user.platform];
    this.user = { ...user, workspaceId: channelRef.workspaceId };
    this.channelRef = channelRef;
    this.#chat.users.push(this.user);
  }

  /** Returns the same account in another channel or server. */
  visit(place: Partial<ChannelRef>): Member {
    return new Member(this.group, this.user, { ...this.channelRef, ...place });
  }

  openDirectMessages(): Member {
    const { isManager, isModerator, ...user } = this.user;
    return new Member(this.group, user.platform === 'discord' ? user : this.user, getDirectChannel(user));
  }

  /** What they can see, oldest first. */
  get messages(): ChatMessage[] {
    const places = [
      getDirectChannel(this.user),
      ...(this.#chat.nonMembers.has(this.user.id) ? [] : [this.channelRef]),
    ];
    return this.#chat.messages.filter(
      ({ channelRef, onlyFor = this.user.id }) =>
        onlyFor === this.user.id && places.some((place) => isSameChannel(place, channelRef)),
    );
  }

  /** What they can use, starting with the message that changed last. */
  get controls(): Control[] {
    return this.messages.sort((a, b) => b.revision - a.revision).flatMap(listControls);
  }

  get replyText(): string {
    return toPlainText(this.reply?.blocks ?? []);
  }

  /** The buttons of the latest reply, including disabled ones. */
  get buttons() {
    return (this.reply?.blocks ?? []).flatMap((block) => (block.kind === 'buttons' ? block.buttons : []));
  }

  get hasOpenForm(): boolean {
    return this.#openForm !== undefined;
  }

  /** The form that their latest action opened. */
  get form(): Form {
    return requireDefined(this.#openForm, 'an open form').form;
  }

  /** Returns the text of each message that they can see, oldest first. */
  read(): string[] {
    return this.messages.map(({ blocks }) => toPlainText(blocks));
  }

  /** Returns the text of the latest reply's file whose name ends like this. */
  readFile(extension: string): string {
    const file = this.reply?.blocks
      .filter((block) => block.kind === 'file')
      .find(({ name }) => name.endsWith(extension));
    return new TextDecoder().decode(requireDefined(file, `a ${extension} file in ${this.replyText}`).bytes);
  }

  /** @param within Text that the control's message must contain. */
  findControl(query: ControlQuery, within = ''): Control {
    if (typeof query === 'object' && 'action' in query) return query;
    const found = this.controls.find(
      ({ label, message }) => matches(label, query) && readMessages([message]).includes(within),
    );
    if (found) return found;
    // The details are in the cause, so that this error can't be mistaken for an expected refusal.
    const cause = new Error(
      `${this.user.name} looked for ${query} in:\n${readMessages(this.messages.slice(-4))}`,
    );
    throw new Error('No such control.', { cause });
  }

  run(line: string, files?: AttachmentsByField): Promise<string> {
    return this.#act({ ...parseCommand(line), files });
  }

  /** Writes in the newest thread, or in the direct conversation, without mentioning the bot. */
  async say(words: string): Promise<string> {
    if (this.channelRef.isDirect) return this.mentionBot(words);
    const thread = this.channelRef.thread ?? this.messages.findLast((one) => one.threadTitle)?.messageId;
    const channelRef = { ...this.channelRef, thread };
    await this.#chat.add(channelRef, { blocks: [text(words)] }, { author: this.user.name });
    if (!thread || !(await this.group.bot.isListening(channelRef))) return '';
    return this.#act({ kind: 'message', text: words, overheard: true, channelRef });
  }

  /**
   * Replies to a public message. On Discord, the reply stays beside it and pings its author. Elsewhere, it goes in the
   * message's thread. To name the bot, start with "@Quorum".
   */
  async replyTo(message: ChatMessage, words: string): Promise<string> {
    const { channelRef, messageId } = message;
    if (this.user.platform !== 'discord') {
      const visitor = this.visit({ thread: channelRef.thread ?? messageId });
      const question = words.replace(/^@Quorum /, '');
      const sent = question === words ? visitor.say(words) : visitor.mentionBot(question);
      return sent.finally(() => (this.reply = visitor.reply));
    }
    await this.#chat.add(channelRef, { blocks: [text(words)] }, { author: this.user.name });
    const event = await decodeDiscordReply(message, words);
    this.reply = undefined;
    if (!event || (event.overheard && !(await this.group.bot.isListening(channelRef)))) return '';
    const { overheard, replyTo } = event;
    return this.#act({ kind: 'message', text: event.text, overheard, replyTo, channelRef });
  }

  async mentionBot(words: string): Promise<string> {
    await this.#chat.add(this.channelRef, { blocks: [text(words)] }, { author: this.user.name });
    return this.#act({ kind: 'message', text: words });
  }

  async press(button: ControlQuery, within?: string): Promise<string> {
    const { action, message } = this.findControl(button, within);
    return this.#act({ kind: 'press', action }, message);
  }

  /** Chooses options, by label or value, in the menu with this placeholder. */
  async choose(menu: ControlQuery, ...choices: (string | RegExp)[]): Promise<string> {
    const { action, message, options } = this.findControl(menu);
    return this.#act({ kind: 'choose', action, values: findValues(options, choices) }, message);
  }

  /** Opens a button's form and submits it. */
  async fill(button: ControlQuery, values: FormValues = {}): Promise<string> {
    await this.press(button);
    return this.submit(values);
  }

  /** Submits the open form. Values are keyed by a field's name, and the other fields keep their defaults. */
  async submit(values: FormValues = {}, files?: AttachmentsByField): Promise<string> {
    const { action, fields: shown } = this.form;
    const names = shown.map(({ name }) => name);
    if (Object.keys(values).some((name) => !names.includes(name)))
      throw new Error(`The form has only ${names}.`);
    const fields: Record<string, FormValues[string]> = {};
    for (const field of shown) {
      const value = values[field.name] ?? field.value;
      if (value === undefined && field.required && !files?.[field.name])
        throw new Error(`The form requires ${field.name}.`);
      if (value === undefined) continue;
      const entered = 'options' in field ? findValues(field.options, [value].flat()) : value;
      fields[field.name] = field.kind === 'one' ? (entered[0] ?? '') : entered;
    }
    return this.#act({ kind: 'submit', action, fields, files }, this.#openForm?.source);
  }

  /** Signs in to the web app through the link that Open in browser gives, and returns them as its guest. */
  async openBrowser(): Promise<Member> {
    const sessions = requireDefined(this.group.services.guestSessions, 'a group with a public URL');
    const [linkToken] = /[0-9a-f]{64}/.exec(await this.run('/settings browser'))!;
    const guest = (await sessions.authenticateOrRevoke(
      (await sessions.redeemLink(linkToken))!.sessionToken,
    ))!;
    return new Member(this.group, toGuestUser(guest), createWebChannelRef(`@${guest.id}`));
  }

  /** Calls one of the web app's endpoints. From Discord or Slack, the first call opens the browser. */
  async callEndpoint<Output>(endpoint: string, input: object = {}): Promise<Output> {
    this.#browser ??= ['page', 'mcp'].includes(this.user.platform)
      ? this.openDirectMessages()
      : this.openBrowser();
    const result = await this.group.bot.callEndpoint({
      ...(await this.#browser).createEvent({}),
      endpoint,
      input,
    });
    if ('failure' in result) throw new Error(result.message);
    return result.output as Output;
  }

  /**
   * The escape hatch, for what no screen offers, such as an attack or a button from an older version. It sends a
   * command line, a mention or an event's fields, and returns the reply, even if that is a refusal.
   */
  forge(input: string | object): Promise<Reply | undefined> {
    return this.#send(this.createEvent(typeof input === 'string' ? parseCommand(input) : input));
  }

  /** Forges a press, and returns the reply's text. */
  async forgePress(action: string): Promise<string> {
    return toPlainText((await this.forge({ kind: 'press', action }))?.blocks ?? []);
  }

  createEvent(fields: object): ChatEvent {
    const { channelRef } = this;
    const isRestricted = this.user.platform === 'discord' && this.#chat.writeRefusals.has(this.user.id);
    const user = { ...this.user, ...(isRestricted && { isRestricted }) };
    const timezone = user.platform === 'discord' ? undefined : this.group.timezone;
    return { id: this.group.createEventId(), user, channelRef, timezone, ...fields } as ChatEvent;
  }

  loadLearner() {
    return this.group.store.learners.getOrCreate(this.user, this.group.now);
  }

  async getLearnerId(): Promise<number> {
    return (await this.loadLearner()).id;
  }

  async #act(fields: object, source?: ChatMessage): Promise<string> {
    const { revision } = this.#chat;
    const origin = source && {
      ...(source.channelRef.isDirect && { user: this.openDirectMessages().user }),
      channelRef: source.channelRef,
      message: source.messageId,
      ...(source.onlyFor && { private: true }),
    };
    const event = this.createEvent({ ...fields, ...origin });
    const ackMode = this.group.bot.getAckMode(event);
    this.#openForm =
      ackMode.type === 'form' && event.kind !== 'message' ? { form: ackMode.form, source } : undefined;
    if (this.#openForm) return this.form.title;
    const reply = await this.#send(event, source);
    if (reply?.isRejection)
      throw new Error(reply.private ? toPlainText(reply.blocks) : 'A refusal was public.');
    const shown = readMessages(this.messages.filter((message) => message.revision > revision));
    await this.group.afterStep();
    return shown;
  }

  async #send(event: ChatEvent, source?: ChatMessage): Promise<Reply | undefined> {
    this.lastEvent = event;
    const ackMode = this.group.bot.getAckMode(event);
    const reply = await this.group.bot.handle(event);
    if (reply) await this.#chat.showReply(event, ackMode, reply, source);
    this.reply = reply;
    return reply;
  }
}

/** The real adapter decides whether a reply is meant for the bot. */
function decodeDiscordReply({ channelRef, messageId, author }: ChatMessage, words: string) {
  const botUserId = '1';
  const content = words.replace('@Quorum', `<@${botUserId}>`);
  const raw = {
    type: MessageType.Reply,
    guild_id: channelRef.workspaceId,
    author: {},
    content,
    mentions: author === undefined || content !== words ? [{ id: botUserId }] : [],
    mention_roles: [],
    message_reference: { message_id: messageId },
  };
  return decodeDiscordMessage(raw as unknown as GatewayMessageCreateDispatchData, {
    botUserId,
    getParentChannel: async () => channelRef.thread && channelRef.channel,
    listAliasRoles: async () => [],
    getPermissions: async () => 0n,
  });
}

function parseCommand(line: string) {
  if (!line.startsWith('/')) return { kind: 'message', text: line };
  const [name, ...words] = line.slice(1).split(' ');
  return { kind: 'command', name, argumentText: words.join(' ') };
}

const findValues = (options: Control['options'] = [], choices: readonly (string | RegExp)[]): string[] =>
  choices.map((choice) => {
    const option = options.find(({ label, value }) => value === choice || matches(label, choice));
    return requireDefined(option, `${choice} among ${options.map(({ label }) => label)}`).value;
  });
