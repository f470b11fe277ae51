/** A checkout's server, and a channel on a local platform where every call takes 200 ms. */
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import {
  type LoadTestChannel,
  type PostedBotMessage,
  type UserAction,
  wrapFakeDiscord,
  wrapFakeSlack,
} from '../../tests/load/platforms.ts';
import { startFakeDiscord } from '../../tests/support/discord/index.ts';
import { waitFor } from '../../tests/support/runner/wait.ts';
import type { SlackTestUser } from '../../tests/support/slack/driver.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer } from '../../tests/support/slack/server.ts';
import { manifestScopes } from '../../tests/support/slack/start.ts';
import { BenchmarkBotProcess } from '../bot-process.ts';
import { startDiscordBot } from '../discord-latency.ts';

const CALL_MS = 200;
export const READING_MS = 5000;
export const ORGANIZER = 'Olga';

export interface Wait {
  readonly ms: number;
  /** The longest series of calls in which each began after the one before it had ended. */
  readonly trips: number;
  /** The time until the member saw anything change. */
  readonly signMs: number;
  readonly message: PostedBotMessage;
}

export class SlowGroup {
  readonly #channel: LoadTestChannel;
  readonly #calls: { readonly startMs: number; readonly endMs: number }[] = [];

  constructor(channel: LoadTestChannel, server: { beforeRequest?: () => Promise<void> }) {
    this.#channel = channel;
    server.beforeRequest = async () => {
      const startMs = performance.now();
      await sleep(CALL_MS);
      this.#calls.push({ startMs, endMs: performance.now() });
    };
  }

  run(name: string, line: string, expected: RegExp): Promise<Wait> {
    return this.#measure(name, (user) => user.command(line), expected);
  }

  /** Sends the bot a direct message. It works only on Slack. */
  write(name: string, text: string, expected: RegExp): Promise<Wait> {
    return this.#measure(name, (user) => (user as SlackTestUser).writeInThread(text), expected);
  }

  press(name: string, message: PostedBotMessage, label: RegExp, expected: RegExp): Promise<Wait> {
    const button = requireDefined(
      message.buttons.find((one) => label.test(one)),
      `${label} among ${message.buttons}`,
    );
    return this.#measure(name, (user) => user.press(message, button), expected);
  }

  /** Opens a form, and submits it. It times only the submission. */
  async fill(
    name: string,
    open: UserAction,
    fields: Record<string, string>,
    expected: RegExp,
  ): Promise<Wait> {
    const member = this.#channel.member(name);
    await member.perform(async (user) => {
      await open(user);
      await user.getOpenForm();
    });
    return this.#measure(name, (user) => user.submit(fields), expected, member);
  }

  /** Lists what a member sees in the channel, and then their direct messages. */
  listMessages(name: string): PostedBotMessage[] {
    const { id, listDirectMessages } = this.#channel.member(name);
    return [...this.#channel.listMessages().filter(({ only = id }) => only === id), ...listDirectMessages()];
  }

  /** Waits for a new or changed message that matches `expected`, which sees each button as `[label]`. */
  async #measure(
    name: string,
    act: UserAction,
    expected: RegExp,
    member = this.#channel.member(name),
  ): Promise<Wait> {
    const format = ({ id, text, buttons }: PostedBotMessage) => `${id} ${text} [${buttons.join('] [')}]`;
    const before = new Set(this.listMessages(name).map(format));
    const listChanges = () => this.listMessages(name).filter((one) => !before.has(format(one)));
    const describe = () => `${expected}. ${name} sees: ${listChanges().map(format).join('\n')}`;
    const options = { timeoutMs: 120_000 };
    const startMs = performance.now();
    await member.perform(act);
    await waitFor(describe, () => listChanges().length > 0, options);
    const signMs = performance.now() - startMs;
    const message = await waitFor(
      describe,
      () => listChanges().find((one) => expected.test(format(one))),
      options,
    );
    return { ms: performance.now() - startMs, trips: this.#countTrips(startMs), signMs, message };
  }

  #countTrips(sinceMs: number): number {
    const call = this.#calls.find(({ startMs }) => startMs >= sinceMs);
    return call ? 1 + this.#countTrips(call.endMs) : 0;
  }
}

export async function withDiscordGroup<T>(root: string, use: (group: SlowGroup) => Promise<T>): Promise<T> {
  const discord = await startFakeDiscord({ messageContent: true });
  const channel = wrapFakeDiscord(discord).channel(ORGANIZER);
  const bot = await startDiscordBot(discord, root);
  try {
    return await use(new SlowGroup(channel, discord.rest));
  } finally {
    bot.stop();
    await discord.close();
  }
}

export async function withSlackGroup<T>(
  root: string,
  use: (group: SlowGroup, slack: FakeSlackServer) => Promise<T>,
): Promise<T> {
  const slack = await FakeSlackServer.start(manifestScopes);
  const channel = wrapFakeSlack(slack).channel(ORGANIZER);
  const bot = await BenchmarkBotProcess.start(root, {
    SLACK_API_URL: slack.apiUrl,
    SLACK_BOT_TOKEN: BOT_TOKEN,
    SLACK_APP_TOKEN: APP_TOKEN,
  });
  try {
    await waitFor('a socket', () => slack.openSockets > 0);
    return await use(new SlowGroup(channel, slack), slack);
  } finally {
    bot.stop();
    await slack.close();
  }
}
