/** Plays each script twice, with and without crashes, and expects the same replies, screens and stored data. */

import { cloneDeepWith, memoize } from 'es-toolkit';
import { expect, it, vi } from 'vitest';
import type { Bot } from '../../../../src/chat/adapter.ts';
import { type ChatEvent, type Reply, toPlainText } from '../../../../src/chat/index.ts';
import { POSTGRES_UNREACHABLE_CODE } from '../../../../src/infra/db/postgres/errors.ts';
import type { WorkerPool } from '../../../../src/infra/workers/pool.ts';
import { createBot } from '../../../../src/pipeline/index.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import { getListedDesign, getRequirement, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { allCommands, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, play, skipToTopic, startInterview } from '../../../support/group/steps.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';

const REPOSITORIES = ['interviews', 'behavioralRounds', 'threads', 'designSubmissions', 'drafts'] as const;
const REJECTED_DESIGN = await getListedDesign('payments', 'rejected');

const jobResults = new Map<string, Promise<unknown>>();

/** Opens a group that runs each job once, because every attempt would otherwise judge the same design again. */
async function openGroup() {
  const group = await openSampleGroup({ platform: 'page' });
  const run: WorkerPool['run'] = group.workers.run.bind(group.workers);
  const runOnce = memoize((call: Parameters<typeof run>) => run(...call), {
    getCacheKey: (call) => JSON.stringify(call),
    cache: jobResults,
  });
  Object.assign(group.workers, { run: (...call: Parameters<typeof run>) => runOnce(call) });
  return { group, ana: group.join('Ana'), ben: group.join('Ben') };
}

const formatReply = (reply: Reply | undefined) =>
  toPlainText([...(reply?.blocks ?? []), ...(reply?.thread?.firstMessage ?? [])]);

const recover = (bot: Bot, event: ChatEvent) => bot.handle({ ...event, crashedAttemptCount: 1 });

/** Crashes after the first call to the store, then after the second and so on, and finally before the reply is stored. */
async function handleWithCrashes(group: TestGroup, healthyBot: Bot, event: ChatEvent) {
  for (let at = 0; ; at++) {
    const injector = createCrashInjector({ at, after: true });
    const services = { ...group.services, store: injector.store(group.store, REPOSITORIES) };
    const bot = createBot(allCommands, services, createErrorCollectingLog([]), async () => {});
    const reply = await (at === 0 ? bot.handle(event) : recover(bot, event));
    if (injector.dead) continue;
    const recovered = await recover(healthyBot, event);
    expect(formatReply(recovered)).toBe(formatReply(reply));
    return recovered;
  }
}

type Script = (ana: Member, ben: Member) => Promise<unknown>;

async function runScript(script: Script, hasCrashes: boolean) {
  const { group, ana, ben } = await openGroup();
  const { bot } = group;
  const replies: string[] = [];
  async function handle(event: ChatEvent) {
    const reply = await (hasCrashes ? handleWithCrashes(group, bot, event) : bot.handle(event));
    replies.push(formatReply(reply));
    return reply;
  }
  group.bot = { ...bot, handle };
  await script(ana, ben);
  // The next tick repairs a card that a crash left behind.
  await group.advance({ minutes: 1 });

  const learner = await ana.getLearnerId();
  const { interviews, behavioralRounds } = group.store;
  const records = await interviews.listByLearner(learner, 10);
  return {
    replies,
    screens: [ana.read(), ben.read()],
    // In Postgres, an attempt that is rolled back still uses up an ID. So does a repeated edit in the chat.
    // A card's hash covers its buttons, which have the interview's ID.
    records: cloneDeepWith(records, (value, key) =>
      (key === 'id' && typeof value === 'number') || key === 'messageId' || key === 'contentHash'
        ? 0
        : undefined,
    ),
    transcripts: await Promise.all(records.map(({ id }) => interviews.getTranscript(id))),
    rounds: (await behavioralRounds.listByLearner(learner, 10)).map(({ state }) => ({
      ...state,
      handledEvents: state.handledEvents.length,
    })),
  };
}

const SCRIPTS: Readonly<Record<string, Script>> = {
  async 'a random problem, a question and a typed end'(ana) {
    await startInterview(ana, '');
    await ana.say(getRequirement((await loadOwnInterview(ana)).state.problem).question);
    await ana.say('end');
    await ana.press('End now');
  },
  async 'a hedged estimate, an answer and its ticks'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'estimate');
    await ana.say(VAGUE_ANSWER);
    await ana.say('Maybe 2 per second, or 230 per second.');
    await ana.say('done');
    await ana.press('More');
    await ana.fill('Ask', { question: getRequirement('payments').question });
    await ana.fill('Answer', { words: VAGUE_ANSWER });
    await play(ana, 'Done', 'More', 'Already covered', 'None of these');
  },
  async 'a typed design and the answer that releases its verdict'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'design');
    await ana.say(REJECTED_DESIGN);
    await ana.say(VAGUE_ANSWER);
    await play(ana, 'Done', '/mock end');
  },
  async 'a pair that the interviewer joins and ends'(ana, ben) {
    await ana.run('/mock start');
    await ben.press('Join');
    await ana.group.advance({ minutes: 1 });
    await ana.press('Start');
    await play(ben, 'Interviewer guide', 'Full guide', 'Missed the rest');
    await ben.say('What would you like to know?');
    await play(ben, 'End interview', 'End now');
  },
  async 'ending an interview while a behavioral round is open'(ana) {
    await ana.run('/mock start behavioral');
    await ana.say('I once moved our billing to a new database.');
    await ana.say('done');
    await play(ana.visit({ channel: 'other' }), '/mock start payments', '/mock end');
  },
};

it.each(Object.entries(SCRIPTS))(
  'recovers from a crash at any step of %s',
  { tags: 'slow' },
  async (_name, script) => {
    expect(await runScript(script, true)).toEqual(await runScript(script, false));
  },
);

it.each(['payments', 'behavioral'])(
  'does not start %s again if it has ended by the recovery',
  async (args) => {
    const { group, ana } = await openGroup();
    await ana.run(`/mock start ${args}`);
    const start = ana.lastEvent!;
    await ana.run('/mock end');
    await recover(group.bot, start);
    await expect(ana.run('/mock status')).rejects.toThrow('You don’t have an interview in progress');
  },
);

it('gives a recovered command its receipt, although its card has started the interview by then', async () => {
  const { group, ana } = await openGroup();
  await ana.run('/mock start');
  const open = ana.lastEvent!;
  await ana.press('Start');
  expect(formatReply(await recover(group.bot, open))).toContain('I’ve posted your card');
  expect(await ana.run('/mock start')).toContain('You already have an interview in progress');
});

it('waits for the database when it restarts while the thread is being opened', async () => {
  const { group, ana } = await openGroup();
  const outage = Object.assign(new Error('The database is restarting.'), { code: POSTGRES_UNREACHABLE_CODE });
  vi.spyOn(group.store.interviews, 'setChannel').mockRejectedValueOnce(outage);
  await ana.run('/mock start payments');
  expect((await loadOwnInterview(ana)).channelRef.thread).toBe(ana.messages[0]!.messageId);
});

it('moves on by one section if the same Next topic button is pressed twice', async () => {
  const { ana } = await openGroup();
  await play(ana, '/mock start payments', 'More');
  const next = ana.findControl('Next topic');
  await ana.press(next);
  expect(await ana.press(next)).toContain('already moved on');
  expect((await loadOwnInterview(ana)).state.topic).toBe('estimate');
  expect(await play(ana, '/mock status', 'Next topic')).toContain('**API**');
});
