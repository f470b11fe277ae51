// @module-tag slow

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import type { InterviewState } from '../../../src/features/interview/interview.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import { BotProcess } from '../../support/process.ts';
import { createSlackTestChat, type SlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import { joinWebAppOverHttp } from '../../support/web-http-user.ts';

/**
 * Interviews on all three platforms survive a kill -9 at any moment, without losing or repeating a message.
 */
const folder = mkdtempSync(join(tmpdir(), 'quorum-mock-restart-'));
const file = join(folder, 'quorum.db');
let discord: FakeDiscordServer;
let slack: SlackTestChat;
let quorum: BotProcess;

beforeAll(async () => {
  const server = await FakeSlackServer.start(manifestScopes);
  discord = await startFakeDiscord();
  quorum = await BotProcess.createForPlatforms(file, discord, server);
  slack = createSlackTestChat(server, { async close() {} } as PlatformAdapter, async () => {});
  await quorum.start();
});
afterAll(async () => {
  await quorum?.kill('SIGTERM');
  await slack?.close();
  await discord?.close();
  rmSync(folder, { recursive: true, force: true });
});

interface Candidate {
  readonly name: string;
  start(): Promise<void>;
  sendMessage(text: string, thread: string): Promise<void>;
  /** Counts the bot's messages in the thread. */
  countBotMessages(thread: string): Promise<number>;
}

const START_COMMAND = 'mock start problem=ticket-sales';
const createSlackCandidate = (name: string): Candidate => ({
  name,
  start: () => slack.person(name).command(START_COMMAND),
  sendMessage: (text, thread) => slack.person(name).writeInThread(text, thread),
  countBotMessages: async (thread) =>
    slack.server.world.messages.filter((m) => m.byBot && !m.gone && m.thread === thread).length,
});
const createDiscordCandidate = (name: string): Candidate => ({
  name,
  start: () => discord.person(name).command(`/${START_COMMAND}`),
  sendMessage: (text, thread) => discord.person(name).mention(text, thread),
  countBotMessages: async (thread) =>
    (await discord.person(name).waitForMessages(() => true)).filter((m) => m.thread === thread).length,
});
async function createWebCandidate(name: string): Promise<Candidate> {
  const user = await joinWebAppOverHttp(quorum.url, name);
  return {
    name,
    start: () => user.sendWithRetry(`/${START_COMMAND}`),
    sendMessage: (text, thread) => user.sendWithRetry(text, thread),
    countBotMessages: async (thread) =>
      (await user.messages(thread)).filter((m) => m.from.bot && m.thread === thread).length,
  };
}

interface StoredInterview {
  readonly name: string;
  readonly at: number;
  readonly thread: string;
  readonly state: InterviewState;
  readonly lines: readonly { readonly by: string; readonly words: string }[];
}

/** Reads the interviews directly from the database, so it also works while the bot is down. */
function loadStoredInterviews(): Map<string, StoredInterview> {
  const db = new Database(file, { readonly: true });
  const rows = db
    .prepare(
      'select i.id, l.name, i.at, i.place, i.state from interviews i join learners l on l.id = i.learner',
    )
    .all() as { id: number; name: string; at: number; place: string; state: string }[];
  const lines = db.prepare('select by, words from utterances where interview = ? order by position');
  const entries = rows.map(({ id, name, at, place, state }): [string, StoredInterview] => [
    name,
    {
      name,
      at,
      thread: JSON.parse(place).thread,
      state: JSON.parse(state),
      lines: lines.all(id) as StoredInterview['lines'],
    },
  ]);
  db.close();
  return new Map(entries);
}

/**
 * The delay between candidates. The interviewer replies four seconds after a message, so the kill comes
 * before the reply for some candidates and after it for others.
 */
const STAGGER_MS = 700;
/** Each round ends with a kill. */
const ROUNDS = 3;

it('resumes every interview where it left off, no matter when the bot is killed', async () => {
  const candidates = [
    ...['Slack 1', 'Slack 2', 'Slack 3'].map(createSlackCandidate),
    ...['Discord 1', 'Discord 2', 'Discord 3'].map(createDiscordCandidate),
    await createWebCandidate('Page 1'),
    await createWebCandidate('Page 2'),
  ];
  for (const candidate of candidates) await candidate.start();
  await expect
    .poll(() => [...loadStoredInterviews().values()].filter(({ thread }) => thread).length, {
      timeout: 60_000,
    })
    .toBe(candidates.length);
  const threads = loadStoredInterviews();
  const sentMessages = new Map<string, string[]>(candidates.map(({ name }) => [name, []]));
  const sendAndRecord = async ({ name, sendMessage: speak }: Candidate, text: string) => {
    sentMessages.get(name)!.push(text);
    await speak(text, threads.get(name)!.thread);
  };

  for (let round = 1; round <= ROUNDS; round++) {
    // A different candidate stays silent in each round, and that candidate's state must not change.
    const silent = candidates[round]!;
    const speaking = candidates.filter((candidate) => candidate !== silent);
    const order = speaking.map((_, i) => speaking[(i * 3 + round) % speaking.length]!);
    const sent: Promise<void>[] = [];
    for (const candidate of order) {
      sent.push(
        sendAndRecord(candidate, `${candidate.name} in round ${round}: a queue before the database.`),
      );
      await sleep(STAGGER_MS + round * 50);
    }
    await quorum.kill();
    const before = loadStoredInterviews();
    // Users do not know that the bot is down, so they keep writing.
    sent.push(
      ...order
        .slice(-3)
        .map((candidate) =>
          sendAndRecord(candidate, `${candidate.name} adds in round ${round}: and a cache.`),
        ),
    );
    await quorum.start();
    await Promise.all(sent);
    await expect
      .poll(
        () =>
          [...loadStoredInterviews().values()]
            .filter(({ name, state, lines }) => {
              const candidateLines = lines.filter(({ by }) => by === 'candidate');
              return (
                state.pendingMessages === undefined && candidateLines.length >= sentMessages.get(name)!.length
              );
            })
            .map(({ name }) => name)
            .sort(),
        { timeout: 60_000 },
      )
      .toEqual(candidates.map(({ name }) => name).sort());

    const after = loadStoredInterviews();
    for (const { name, countBotMessages } of candidates) {
      const { lines, state, at, thread } = after.get(name)!;
      expect(lines.filter(({ by }) => by === 'candidate').map(({ words: text }) => text)).toEqual(
        sentMessages.get(name),
      );
      // The timer started once and was never reset, so the remaining time is unaffected.
      expect(state.clock, name).toEqual({ status: 'running', elapsedMs: 0, since: at });
      const answers = lines.filter(({ by }) => by === 'interviewer').length;
      await expect.poll(() => countBotMessages(thread), { message: name, timeout: 60_000 }).toBe(answers);
    }
    const omitLastSeen = ({ state: { lastSeenAt: _, ...state } }: StoredInterview) => state;
    expect(omitLastSeen(after.get(silent.name)!)).toEqual(omitLastSeen(before.get(silent.name)!));
  }
}, 300_000);

const MINUTE_MS = 60_000;

it('reports a long downtime and offers to give the lost time back', async () => {
  const cem = slack.person('Cem');
  await cem.command(START_COMMAND);
  await expect.poll(() => loadStoredInterviews().get('Cem')?.thread, { timeout: 60_000 }).toBeTruthy();
  await quorum.kill();
  // Pretend that the bot was killed ten minutes ago.
  const { at, state } = loadStoredInterviews().get('Cem')!;
  const earlier = {
    ...state,
    lastSeenAt: state.lastSeenAt - 10 * MINUTE_MS,
    clock: { ...state.clock, since: at - 10 * MINUTE_MS },
  };
  const db = new Database(file);
  db.prepare('update interviews set state = ? where at = ?').run(JSON.stringify(earlier), at);
  db.close();
  await quorum.start();
  const isDowntimeNotice = (text: string) => /I was offline for 10 minutes/.test(text);
  const notice = (await cem.waitForMessages((seen) => seen.some(({ text }) => isDowntimeNotice(text)))).find(
    ({ text }) => isDowntimeNotice(text),
  )!;
  expect([notice.thread, notice.buttons]).toEqual([
    loadStoredInterviews().get('Cem')!.thread,
    ['Restore lost time', 'Pause'],
  ]);
  await cem.press(notice, 'Restore lost time');
  const restoredTime = /5 minutes left in this section, 45 min overall/;
  expect(
    (await cem.waitForMessages((seen) => seen.some(({ text }) => restoredTime.test(text)))).some(({ text }) =>
      restoredTime.test(text),
    ),
  ).toBe(true);
}, 120_000);
