// @module-tag slow

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { getTopic, listTopicIds } from '../../../src/features/interview/rules/agenda.ts';
import type { InterviewState } from '../../../src/features/interview/rules/design.ts';
import { getProblem, startFromLobby } from '../../support/app/interviews.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import { type ScriptedTurn, startScriptedModelServer } from '../../support/models/llm-server.ts';
import type { TestChatUser } from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { createSlackTestChat, type SlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import { joinWebAppOverHttp } from '../../support/web/web-http-user.ts';
import { WebUser } from '../../support/web/web-user.ts';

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
  start: () =>
    slack
      .person(name)
      .command(START_COMMAND)
      .then(() => startFromLobby(slack.person(name), name)),
  sendMessage: (text, thread) => slack.person(name).writeInThread(text, thread),
  countBotMessages: async (thread) =>
    slack.server.world.messages.filter((m) => m.byBot && !m.gone && m.thread === thread).length,
});
const createDiscordCandidate = (name: string): Candidate => ({
  name,
  start: () =>
    discord
      .person(name)
      .command(`/${START_COMMAND}`)
      .then(() => startFromLobby(discord.person(name), name)),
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
  readonly id: number;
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
      'select i.id, l.name, i.at, i.channelRef, i.state from interviews i join learners l on l.id = i.learner',
    )
    .all() as { id: number; name: string; at: number; channelRef: string; state: string }[];
  const lines = db.prepare(
    'select speaker as by, text as words from transcript_lines where interview = ? order by position',
  );
  const entries = rows.map(({ id, name, at, channelRef, state }): [string, StoredInterview] => [
    name,
    {
      id,
      name,
      at,
      thread: JSON.parse(channelRef).thread,
      state: JSON.parse(state),
      lines: lines.all(id) as StoredInterview['lines'],
    },
  ]);
  db.close();
  return new Map(entries);
}

/** The delay between candidates, so that the kill comes at a different moment for each. */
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
      sent.push(sendAndRecord(candidate, `${candidate.name} in round ${round}: how many users are there?`));
      await sleep(STAGGER_MS + round * 50);
    }
    await quorum.kill();
    const before = loadStoredInterviews();
    // Users do not know that the bot is down, so they keep writing.
    sent.push(
      ...order
        .slice(-3)
        .map((candidate) =>
          sendAndRecord(candidate, `${candidate.name} adds in round ${round}: how fast must it be?`),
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
              return state.pending === undefined && candidateLines.length >= sentMessages.get(name)!.length;
            })
            .map(({ name }) => name)
            .sort(),
        { timeout: 60_000 },
      )
      .toEqual(candidates.map(({ name }) => name).sort());

    const after = loadStoredInterviews();
    for (const { name, countBotMessages } of candidates) {
      const { lines, state, thread } = after.get(name)!;
      expect(lines.filter(({ by }) => by === 'candidate').map(({ words: text }) => text)).toEqual(
        sentMessages.get(name),
      );
      // The timer started once and was never reset, so the remaining time is unaffected.
      expect(state.clock, name).toMatchObject({
        status: 'running',
        elapsedMs: 0,
        since: threads.get(name)!.state.clock.since,
      });
      const answers = lines.filter(({ by }) => by === 'interviewer').length;
      await expect.poll(() => countBotMessages(thread), { message: name, timeout: 60_000 }).toBe(answers);
    }
    const omitLastSeen = ({ state }: StoredInterview) => ({
      ...state,
      clock: { ...state.clock, lastSeenAt: 0 },
    });
    expect(omitLastSeen(after.get(silent.name)!)).toEqual(omitLastSeen(before.get(silent.name)!));
  }
}, 300_000);

const MINUTE_MS = 60_000;

it('reports a long downtime and offers to give the lost time back', async () => {
  const cem = slack.person('Cem');
  await cem.command(START_COMMAND);
  await startFromLobby(cem, 'Cem');
  await expect.poll(() => loadStoredInterviews().get('Cem')?.thread, { timeout: 60_000 }).toBeTruthy();
  await quorum.kill();
  // Pretend that the bot was killed ten minutes ago.
  const { at, state } = loadStoredInterviews().get('Cem')!;
  const earlier = {
    ...state,
    clock: {
      ...state.clock,
      since: at - 10 * MINUTE_MS,
      lastSeenAt: state.clock.lastSeenAt - 10 * MINUTE_MS,
    },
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

interface Member {
  /** Sends a command to the channel, or a message to a thread. */
  send(text: string, thread?: string): Promise<void>;
  list(): Promise<
    { text: string; thread?: string; buttons: readonly string[]; press(label: string): Promise<void> }[]
  >;
  /** Calls an endpoint of the web room. */
  readonly call?: WebUser['call'];
}

const createChatMember = (user: TestChatUser): Member => ({
  send: (text, thread) => (thread ? user.mention(text, thread) : user.command(text)),
  list: async () =>
    (await user.waitForMessages(() => true)).map((message) => ({
      ...message,
      press: (label) => user.press(message, label),
    })),
});

async function createWebMember(name: string): Promise<Member> {
  const user = (await WebUser.join(quorum.url, name)).inChannel('general');
  return {
    send: (text, thread) => user.send(text, thread),
    call: (endpoint, input) => user.call(endpoint, input),
    list: async () =>
      (await user.readMessages()).map((message) => {
        const buttons = message.blocks.flatMap((block) => block.buttons ?? []);
        return {
          ...message,
          text: JSON.stringify(message.blocks),
          buttons: buttons.map(({ label = '' }) => label),
          press: (label) => user.press(buttons.find((button) => button.label === label)!.action),
        };
      }),
  };
}

const MEMBER_FACTORIES = {
  Discord: (name: string) => createChatMember(discord.person(name)),
  Slack: (name: string) => createChatMember(slack.person(name)),
  Web: createWebMember,
};
const ASSESSORS = { quorum: 'you', model: 'a language model', pair: 'your interviewer' };
const WAIT_OPTIONS = { timeout: 60_000, interval: 400 };

const problem = getProblem('ticket-sales');
const central = getTopic(problem, Object.keys(problem.rubric.agenda.deepDives)[0]!);
const madePoint = central.points[0]!;
const CENTRAL_ANSWER = 'I would hold each seat with a conditional write.';
const OTHER_ANSWER = 'I would keep that part as simple as possible.';
const MODEL_PUSHBACK = 'What if that write times out?';

/** Plays an interview up to its central question. The steps that it returns go on either side of a restart. */
async function beginInterview(platform: keyof typeof MEMBER_FACTORIES, kind: keyof typeof ASSESSORS) {
  const name = `${platform} ${kind}`;
  const candidate = await MEMBER_FACTORIES[platform](name);
  const partner = await MEMBER_FACTORIES[platform](`Friend of ${name}`);
  await candidate.send(`/${START_COMMAND}`);
  const findLobby = (member: Member, label: string) =>
    vi.waitUntil(
      async () =>
        (await member.list()).find(({ text, buttons }) => text.includes(name) && buttons.includes(label)),
      WAIT_OPTIONS,
    );
  if (kind === 'pair') await (await findLobby(partner, 'Join')).press('Join');
  await (await findLobby(candidate, kind === 'pair' ? 'Prep sheet' : 'Start')).press('Start');
  const thread = await vi.waitUntil(() => loadStoredInterviews().get(name)?.thread, WAIT_OPTIONS);
  // A Slack user goes by their ID while a lookup is slow, as it can be after a restart.
  const load = () => [...loadStoredInterviews().values()].find((one) => one.thread === thread)!;
  const pollState = () => expect.poll(() => load().state, { ...WAIT_OPTIONS, message: name });
  const list = async (member: Member, text: string) =>
    (await member.list()).filter(
      (one) => one.thread === thread && (one.text.includes(text) || one.buttons.includes(text)),
    );
  const see = (member: Member, text: string) =>
    vi.waitFor(
      async () => requireDefined((await list(member, text)).at(-1), `“${text}” in ${name}`),
      WAIT_OPTIONS,
    );
  const press = async (member: Member, label: string) => (await see(member, label)).press(label);
  const listAnswers = () => load().lines.flatMap(({ by, words }) => (by === 'candidate' ? words : []));
  const sent: string[] = [];
  async function answer(text: string) {
    sent.push(text);
    await candidate.send(text, thread);
    await expect.poll(listAnswers, WAIT_OPTIONS).toEqual(sent);
  }
  const { id: interviewId, state } = load();
  const topics = listTopicIds(state);
  const centralIndex = topics.indexOf(central.id);
  async function advanceTo(end: number) {
    for (let next = topics.indexOf(load().state.topic) + 1; next <= end; next++) {
      if (kind === 'pair')
        await (await see(partner, `(${next} of`)).press(topics[next] ? 'Next topic' : 'Finish');
      else if (kind === 'model' && next >= centralIndex) await answer(OTHER_ANSWER);
      else await candidate.send('next', thread);
      await pollState().toMatchObject(
        topics[next] ? { topic: topics[next] } : { clock: { endReason: 'done' } },
      );
    }
  }

  expect(state.interviewer.kind).toBe(kind);
  if (kind === 'pair') await press(partner, 'Interviewer guide');
  await advanceTo(centralIndex);
  // A team's card has the question too, so the guide is found by its pushback.
  const question = await (kind === 'pair'
    ? see(partner, central.pushback!)
    : see(candidate, central.question));

  async function finish() {
    const pushback = kind === 'model' ? MODEL_PUSHBACK : central.pushback!;
    if (kind === 'quorum') await candidate.send('done', thread);
    await see(kind === 'pair' ? partner : candidate, pushback);
    if (candidate.call)
      expect(await candidate.call('mock/room', { interviewId })).toMatchObject({
        section: 'Deep dives',
        clock: { status: 'running' },
      });
    if (kind === 'quorum') {
      await answer(OTHER_ANSWER);
      await candidate.send('done', thread);
      expect((await see(candidate, 'A strong answer')).text).toContain(CENTRAL_ANSWER);
      await answer('1');
    } else if (kind === 'pair' && partner.call)
      await partner.call('mock/tick', { interviewId, topic: central.id, index: 0, isHeard: true });
    else if (kind === 'pair') {
      await question.press('Full guide');
      const full = await see(partner, 'Tick what you hear');
      await full.press(full.buttons.find((label) => label.startsWith('○'))!);
    }
    if (kind !== 'model')
      await pollState().toHaveProperty(
        kind === 'pair' ? ['peerTicks', central.id] : ['discussions', central.id, 'assessment'],
      );
    await advanceTo(topics.length);

    await press(candidate, 'My debrief');
    await see(candidate, 'Debrief:');
    await press(candidate, 'Details');
    const { text } = await see(candidate, '✓ Made');
    expect(text).toMatch(new RegExp(`Assessed by ${ASSESSORS[kind]}(?![a-z])`));
    expect(text).toMatch(new RegExp(`✓[^✗]*${madePoint.term}`));
    expect(await list(partner, 'Debrief:')).toEqual([]);
    // A partner's guide is private, and any other interviewer pushes back exactly once.
    expect(await list(candidate, pushback), name).toHaveLength(kind === 'pair' ? 0 : 1);
    expect(listAnswers()).toEqual(sent);
  }
  return { answerCentralQuestion: () => answer(CENTRAL_ANSWER), finish };
}

it('takes each kind of interviewer on each platform through a restart to the debrief', async () => {
  let isStalling = false;
  const model = await startScriptedModelServer(({ messages }): ScriptedTurn => {
    const [previous, last] = messages.slice(-2);
    if (isStalling) return undefined;
    if (last!.role === 'tool') return 'Tell me about the next part.';
    if (last!.content.includes('write_debrief')) {
      const points = [{ id: madePoint.id, isMade: true, quote: CENTRAL_ANSWER }];
      return { write_debrief: { summary: 'A sound start.', points, errors: [], nextStep: 'Go deeper.' } };
    }
    return `${previous!.content}${last!.content}`.includes(CENTRAL_ANSWER)
      ? MODEL_PUSHBACK
      : { next_question: {} };
  });
  onTestFinished(model.close);
  const beginEverywhere = (kind: keyof typeof ASSESSORS) =>
    (['Discord', 'Slack', 'Web'] as const).map((platform) => beginInterview(platform, kind));

  // A model leads every solo interview that starts once it is configured, so the others start first.
  const interviews = await Promise.all([...beginEverywhere('quorum'), ...beginEverywhere('pair')]);
  await quorum.kill();
  quorum = new BotProcess({
    ...quorum.env,
    MODEL_URL: model.url,
    MODEL_NAME: 'scripted',
    MODEL_INTERVIEWS: 'on',
  });
  await quorum.start();
  const ledByModel = await Promise.all(beginEverywhere('model'));

  // The kill comes while the model is thinking, and while Quorum is waiting for the others to add to their answers.
  isStalling = true;
  const requestCount = model.requests.length;
  await Promise.all(ledByModel.map((one) => one.answerCentralQuestion()));
  await vi.waitUntil(() => model.requests.length > requestCount, WAIT_OPTIONS);
  await Promise.all(interviews.map((one) => one.answerCentralQuestion()));
  await quorum.kill();
  isStalling = false;
  await quorum.start();

  await Promise.all([...interviews, ...ledByModel].map((one) => one.finish()));
  expect(quorum.output).not.toContain('"err":');
}, 400_000);
