import { expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import type { Store } from '../../../../src/app/store/index.ts';
import type { Bot } from '../../../../src/chat/adapter.ts';
import type { InterviewRecord } from '../../../../src/features/interview/store/interviews.ts';
import { startFromLobby } from '../../../support/app/interviews.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { chooseSweepSize } from '../../../support/runner/sweep.ts';
import { startSlackOverSocket } from '../../../support/slack/start.ts';

const THREADS = chooseSweepSize({ quick: 2, full: 20 });
/** The number of participants besides the candidate. */
const SEATS = 4;
const WORDS = ['one', 'two', 'three', 'four'];

/** Controls a platform's users and injects network faults between the platform and the bot. */
interface PlatformDriver {
  id(name: string): string;
  startInterview(name: string): Promise<void>;
  /** Sends a message, which the platform delivers twice. */
  sendMessage(name: string, words: string, thread: string): Promise<void>;
  dropConnection(): void;
  close(): Promise<void>;
}

async function createDiscordDriver(bot: Bot): Promise<PlatformDriver> {
  const server = await startFakeDiscord({ messageContent: true });
  const { apiUrl, token, guildId } = server;
  const adapter = await startDiscordAdapter({ bot, log: silentLog, token, apiUrl, guildId });
  return {
    id: (name) => server.person(name).id,
    async startInterview(name) {
      await server.person(name).command(START_COMMAND);
      await startFromLobby(server.person(name), name);
    },
    async sendMessage(name, words, thread) {
      await server.person(name)[/one|three/.test(words) ? 'writeMessage' : 'mention'](words, thread);
      await server.person(name).redeliver();
    },
    dropConnection: () => server.gateway.drop(),
    async close() {
      await adapter.close();
      await server.close();
    },
  };
}

async function createSlackDriver(bot: Bot): Promise<PlatformDriver> {
  const chat = await startSlackOverSocket(bot);
  let messageCount = 0;
  return {
    id: (name) => chat.person(name).user.id,
    async startInterview(name) {
      await chat.person(name).command(START_COMMAND);
      await startFromLobby(chat.person(name), name);
    },
    async sendMessage(name, words, thread) {
      const person = chat.person(name);
      // The fake Slack server makes its four attempts without a pause, and each may hit a dropped connection.
      const retryUntilAcknowledged = (error: Error): Promise<void> =>
        error.message === 'not delivered'
          ? person.redeliver!().catch(retryUntilAcknowledged)
          : Promise.reject(error);
      // Alternate between mentions and plain messages, since Slack delivers both.
      await (messageCount++ % 2 === 0
        ? person.mention(words, thread)
        : person.writeInThread(words, thread)
      ).catch(retryUntilAcknowledged);
      await person.redeliver?.().catch(retryUntilAcknowledged);
    },
    // The acknowledgment is lost with its connection, and Slack redelivers on another one.
    dropConnection: () => chat.server.acksToDrop++,
    close: () => chat.close(),
  };
}

const START_COMMAND = '/mock start problem=ticket-sales';

/** Adds one interviewer and several observers, and has them conduct the interview. */
async function seatParticipants(
  { id, channelRef }: InterviewRecord,
  driver: PlatformDriver,
  { learners, interviews }: Store,
) {
  const now = Date.now();
  const names = Array.from({ length: SEATS }, (_, i) => `Seat ${i} of ${id}`);
  for (const [i, name] of names.entries()) {
    const { platform, workspaceId } = channelRef;
    const learner = await learners.getOrCreate({ platform, workspaceId, id: driver.id(name), name }, now);
    await interviews.addParticipant(id, learner.id, i === 0 ? 'interviewer' : 'observer', SEATS, now);
  }
  await interviews.applyUpdate(id, 'seat', ({ state }) => ({
    state: { ...state, interviewer: { kind: 'pair', cardPosts: {} } },
    lines: [],
  }));
  return names;
}

it.each([
  ['Discord', createDiscordDriver],
  ['Slack, within its rate limits', createSlackDriver],
] as const)(
  `stores each message once and in order in ${THREADS} interviews of five users, despite duplicates and dropped connections: %s`,
  async (_, start) => {
    const group = await openSampleGroup({ startsAt: new Date().toISOString(), messenger: () => undefined });
    const { interviews, learners } = group.store;
    const driver = await start(group.bot);
    try {
      await Promise.all(Array.from({ length: THREADS }, (_, i) => driver.startInterview(`Candidate ${i}`)));
      const listStarted = async () =>
        (await interviews.listActive()).filter(({ channelRef }) => channelRef.thread !== undefined);
      await expect.poll(async () => (await listStarted()).length, { timeout: 120_000 }).toBe(THREADS);

      const namesByInterview = new Map<number, string[]>();
      for (const interview of await listStarted())
        namesByInterview.set(interview.id, [
          // When Slack is slow to return a profile, the bot knows only the lowercase handle.
          (await learners.get(interview.learner))!.name.replace('candidate', 'Candidate'),
          ...(await seatParticipants(interview, driver, group.store)),
        ]);
      const conversations = (await listStarted()).flatMap(({ id, channelRef }) =>
        namesByInterview.get(id)!.map(async (name) => {
          for (const word of WORDS) {
            await driver.sendMessage(name, `${name}: ${word}`, channelRef.thread!);
            if (name.startsWith('Seat 0') && id % 5 === 0) driver.dropConnection();
          }
        }),
      );
      await Promise.all(conversations);

      const loadTranscripts = async () =>
        Promise.all(
          [...namesByInterview.keys()].map(async (id) =>
            (await interviews.getTranscript(id))
              .map(({ text }) => text)
              .filter((words) => /: \w+$/.test(words)),
          ),
        );
      await expect
        .poll(async () => (await loadTranscripts()).flat().length, { timeout: 120_000 })
        .toBeGreaterThanOrEqual(THREADS * (SEATS + 1) * WORDS.length);
      for (const [i, names] of [...namesByInterview.values()].entries()) {
        const lines = (await loadTranscripts())[i]!;
        expect(lines).toHaveLength(names.length * WORDS.length);
        for (const name of names)
          expect(lines.filter((line) => line.startsWith(`${name}: `))).toEqual(
            WORDS.map((word) => `${name}: ${word}`),
          );
      }
    } finally {
      await driver.close();
    }
  },
  300_000,
);
