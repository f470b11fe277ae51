/** A study group on each fake platform, with a real bot process and a clock that can jump ahead. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { toVisibleDiscordMessage } from '../../support/discord/client.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { waitFor } from '../../support/runner/wait.ts';
import { toVisibleSlackMessage } from '../../support/slack/client.ts';
import type { TestDeployment } from '../deployment.ts';
import type { LoadTestChannel, LoadTestUser, PostedBotMessage, UserAction } from '../platforms.ts';

export const ORGANIZER = 'Olga';
/** Its clocks go forward on Sunday, March 9, 2031, near the end of the second week. */
export const TIMEZONE = 'America/New_York';
/** This is a Monday at 09:00 there. */
export const START = Date.parse('2031-02-24T09:00:00-05:00');

/** A whole group's requests can take minutes on a small machine. */
const GROUP_WAIT = { timeoutMs: 3 * 60_000, intervalMs: 100 };
const readRealClock = Date.now;

export interface Group {
  readonly platform: 'Discord' | 'Slack';
  channel: LoadTestChannel;
  /** Deletes the group's channel, and creates another. */
  replaceChannel(): void;
  removeMember(name: string): void;
  /** Moves the clock, which all groups share, ahead by this many milliseconds. */
  wait(ms: number): Promise<void>;
  /** Returns the bot's direct messages, oldest first, by the id of their recipient. */
  listDirectMessages(): ReadonlyMap<string, readonly VisibleMessage[]>;
}

export class Simulation {
  readonly groups: readonly Group[];
  hasFailed = false;
  restartCount = 0;
  readonly #deployment: TestDeployment;
  readonly #cpuSeconds = new Map<ChildProcess, number>();
  #bot: ChildProcess | undefined;
  #lastTick = Promise.resolve();
  #offsetMs = START - readRealClock();

  constructor(deployment: TestDeployment) {
    this.#deployment = deployment;
    // The fake platforms run in this process, and their tokens and rate limits must follow the same clock.
    Date.now = () => readRealClock() + this.#offsetMs;
    const { discord, slack } = deployment;
    this.groups = deployment.platforms.map(
      (platform): Group => ({
        platform: platform.name,
        channel: platform.channel(ORGANIZER),
        replaceChannel() {
          (platform.name === 'Discord' ? discord : slack).world.channels.delete(this.channel.id);
          this.channel = platform.channel(ORGANIZER);
        },
        removeMember(name) {
          if (platform.name === 'Discord') discord.world.home.members.delete(platform.person(name).id);
          else slack.world.user(name).deactivated = true;
        },
        wait: (ms) => this.advanceTo(Date.now() + ms),
        listDirectMessages: () => listDirectMessagesOn(platform.name, deployment),
      }),
    );
  }

  get botCpuSeconds(): number {
    return [...this.#cpuSeconds.values()].reduce((sum, seconds) => sum + seconds, 0);
  }

  async start(): Promise<void> {
    const { discord, slack, url, folder } = this.#deployment;
    const { DISCORD_GUILD_ID: _, ...env } = (await BotProcess.createForPlatforms('', discord, slack)).env;
    this.#bot = fork(join(import.meta.dirname, 'bot.ts'), [String(this.#offsetMs)], {
      cwd: folder,
      env: { ...env, DATABASE_URL: url, LOG_LEVEL: 'error' },
    });
    await this.#waitForBot(this.#bot);
    await waitFor('the connection to Discord', () => discord.gateway.listConnectedShards().length > 0);
  }

  async kill(): Promise<void> {
    if (this.#bot?.kill('SIGKILL')) await once(this.#bot, 'exit');
  }

  /** Kills the bot without warning, and starts it again after `downtimeMs` on the simulated clock. */
  async restart(downtimeMs: number): Promise<void> {
    await this.kill();
    this.restartCount++;
    this.#offsetMs += downtimeMs;
    await this.start();
  }

  /** Moves the clock to a later time in epoch milliseconds, and waits for the scheduler. It never moves back. */
  advanceTo(at: number): Promise<void> {
    // Ticks take turns, because the bot's answer does not say which one it is for.
    this.#lastTick = this.#lastTick.then(() => {
      this.#offsetMs = Math.max(this.#offsetMs, at - readRealClock());
      this.#bot!.send(this.#offsetMs);
      return this.#waitForBot(this.#bot!);
    });
    return this.#lastTick;
  }

  /** Moves the clock to `at`, and kills the bot as soon as `isTime` holds, without waiting for its scheduler. */
  async killDuringTick(at: number, isTime: () => boolean): Promise<void> {
    this.#lastTick = this.advanceTo(at).catch(() => {});
    await waitFor('the moment to kill the bot', isTime, { ...GROUP_WAIT, intervalMs: 1 });
    await this.kill();
  }

  /** Prints a figure, and fails the run unless it is as expected. */
  check(name: string, actual: number | string, expected: number | string): void {
    this.hasFailed ||= actual !== expected;
    console.log(actual === expected ? `✓ ${name}: ${actual}` : `✗ ${name}: ${actual}, expected ${expected}`);
  }

  #waitForBot(bot: ChildProcess): Promise<void> {
    return new Promise((resolve, reject) => {
      const onExit = () => reject(new Error('The bot stopped.'));
      bot.once('exit', onExit).once('message', ({ user, system }: NodeJS.CpuUsage) => {
        bot.off('exit', onExit);
        this.#cpuSeconds.set(bot, (user + system) / 1e6);
        resolve();
      });
    });
  }
}

function listDirectMessagesOn(platform: Group['platform'], { discord, slack }: TestDeployment) {
  const byRecipient = new Map<string, VisibleMessage[]>();
  const add = (id: string, message: VisibleMessage) =>
    byRecipient.set(id, [...(byRecipient.get(id) ?? []), message]);
  if (platform === 'Discord')
    for (const { message } of discord.world.messages.values()) {
      const recipient = discord.world.channels.get(message.channel_id)?.person;
      if (recipient && message.author.bot) add(recipient, toVisibleDiscordMessage(discord.world, message));
    }
  else
    for (const message of slack.world.messages) {
      const { kind, members } = slack.world.channels.get(message.channel)!;
      if (kind === 'im' && message.byBot && !message.gone)
        for (const id of members)
          if (id !== slack.world.bot.user) add(id, toVisibleSlackMessage(slack.world, message));
    }
  return byRecipient;
}

/** A busy machine can miss a platform's three seconds. The member then sees an error, and tries again. */
const performUntilAcknowledged = (member: LoadTestUser, action: UserAction) =>
  waitFor(`an acknowledgment for ${member.name}`, () => member.perform(action), GROUP_WAIT);

/** Has several members act at once, and returns the new private message in the channel that each is waiting for. */
export async function askAll(
  { channel }: Group,
  members: readonly LoadTestUser[],
  getAction: (member: LoadTestUser, index: number) => UserAction,
  isAnswer: (message: VisibleMessage) => boolean,
): Promise<PostedBotMessage[]> {
  const listRecent = () => channel.listMessages(6 * members.length).filter(isAnswer);
  const earlierIds = new Set(listRecent().map(({ id }) => id));
  await Promise.all(
    members.map((member, index) => performUntilAcknowledged(member, getAction(member, index))),
  );
  return waitFor(
    `replies to ${members.map(({ name }) => name)}`,
    () => {
      const recent = listRecent().filter(({ id }) => !earlierIds.has(id));
      const answers = members.flatMap(({ id }) => recent.find(({ only }) => only === id) ?? []);
      return answers.length === members.length && answers;
    },
    GROUP_WAIT,
  );
}
