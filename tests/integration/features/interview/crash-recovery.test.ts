/** Plays each script twice, with and without crashes, and expects the same replies and the same stored data. */

import { cloneDeepWith, memoize } from 'es-toolkit';
import { afterEach, expect, it, vi } from 'vitest';
import { createBot } from '../../../../src/bot/index.ts';
import { type ChatEvent, type Reply, toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { POSTGRES_UNREACHABLE_CODE } from '../../../../src/infra/db/postgres/errors.ts';
import type { WorkerPool } from '../../../../src/infra/workers/pool.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import {
  getListedDesign,
  getRequirement,
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  startTeamInterview,
  VAGUE_ANSWER,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';

const REPOSITORIES = ['interviews', 'behavioralRounds', 'threads', 'designSubmissions', 'drafts'] as const;
const REJECTED_DESIGN = await getListedDesign('payments', 'rejected');

const sites: TestApp[] = [];
afterEach(async () => {
  for (const site of sites.splice(0)) {
    await site.store.close();
    expect(site.errors).toEqual([]);
  }
});

const jobResults = new Map<string, Promise<unknown>>();

/** Opens an app that runs each job once, because every attempt would otherwise judge the same design again. */
async function openSite(): Promise<TestApp> {
  const site = await createTestApp('file::memory:', [mock], () => 1_800_000_000_000);
  const run: WorkerPool['run'] = site.workers.run.bind(site.workers);
  const runOnce = memoize((call: Parameters<typeof run>) => run(...call), {
    getCacheKey: (call) => JSON.stringify(call),
    cache: jobResults,
  });
  Object.assign(site.workers, { run: (...call: Parameters<typeof run>) => runOnce(call) });
  sites.push(site);
  return site;
}

const formatReply = (reply: Reply | undefined) =>
  toPlainText([...(reply?.blocks ?? []), ...(reply?.thread?.firstMessage ?? [])]);

const recover = ({ bot }: TestApp, event: ChatEvent) => bot.handle({ ...event, crashedAttemptCount: 1 });

/** Crashes after the first call to the store, then after the second and so on, and finally before the reply is stored. */
async function handleWithCrashes(site: TestApp, event: ChatEvent) {
  for (let at = 0; ; at++) {
    const injector = createCrashInjector({ at, after: true });
    const services = { ...site.services, store: injector.store(site.store, REPOSITORIES) };
    const bot = createBot([mock], services, createErrorCollectingLog([]), async () => {});
    const reply = await (at === 0 ? bot.handle(event) : recover({ ...site, bot }, event));
    if (injector.dead) continue;
    const recovered = await recover(site, event);
    expect(formatReply(recovered)).toBe(formatReply(reply));
    return recovered;
  }
}

type Script = (ana: TestUser, ben: TestUser) => Promise<unknown>;

async function play(script: Script, hasCrashes: boolean) {
  const site = await openSite();

  const replies: string[] = [];
  async function handle(event: ChatEvent) {
    const reply = await (hasCrashes ? handleWithCrashes(site, event) : site.bot.handle(event));
    replies.push(formatReply(reply));
    return reply;
  }
  const getSite = () => ({ ...site, bot: { ...site.bot, handle } });
  const ana = new TestUser(getSite, 'Ana');
  await script(ana, new TestUser(getSite, 'Ben'));

  const { id: learner } = await ana.learner();
  const { interviews, behavioralRounds } = site.store;
  const records = await interviews.listByLearner(learner, 10);
  return {
    replies,
    // In Postgres, an attempt that is rolled back still uses up an ID.
    records: cloneDeepWith(records, (value, key) =>
      key === 'id' && typeof value === 'number' ? 0 : undefined,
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
    await startMockInterview(ana, '');
    await writeInThread(ana, getRequirement((await loadOwnInterview(ana)).state.problem).question);
    await writeInThread(ana, 'end');
    await ana.press('End now');
  },
  async 'a hedged estimate, an answer and its ticks'(ana) {
    await startMockInterview(ana, 'payments');
    await skipToTopic(ana, 'estimate');
    await writeInThread(ana, VAGUE_ANSWER);
    await writeInThread(ana, 'Maybe 2 per second, or 230 per second.');
    await writeInThread(ana, 'done');
    await ana.press('More');
    await ana.fill('Ask', { question: getRequirement('payments').question });
    await ana.fill('Answer', { words: VAGUE_ANSWER });
    await ana.press('Done');
    await ana.press('More');
    await ana.press('Already covered');
    await ana.press('None of these');
  },
  async 'a typed design and the answer that releases its verdict'(ana) {
    await startMockInterview(ana, 'payments');
    await skipToTopic(ana, 'design');
    await writeInThread(ana, REJECTED_DESIGN);
    await writeInThread(ana, VAGUE_ANSWER);
    await ana.press('Done');
    await ana.runCommand('/mock end');
  },
  async 'a pair that the interviewer joins and ends'(ana, ben) {
    await startTeamInterview(ana, 'payments', ben);
    await ben.press('Interviewer guide');
    await ben.press('Full guide');
    await ben.press('Missed the rest');
    await writeInThread(ben, 'What would you like to know?');
    await ben.sendEvent({ kind: 'press', action: `mock:end:${(await loadOwnInterview(ana)).id}` });
    await ben.press('End now');
  },
  async 'ending an interview while a behavioral round is open'(ana) {
    await startMockInterview(ana, 'behavioral');
    await writeInThread(ana, 'I once moved our billing to a new database.');
    await writeInThread(ana, 'done');
    Object.assign(ana, { channel: 'other', thread: undefined });
    await startMockInterview(ana, 'payments');
    await ana.runCommand('/mock end');
  },
};

it.each(Object.entries(SCRIPTS))(
  'recovers from a crash at any step of %s',
  { tags: 'slow' },
  async (_name, script) => {
    expect(await play(script, true)).toEqual(await play(script, false));
  },
);

it.each(['payments', 'behavioral'])(
  'does not start %s again if it has ended by the recovery',
  async (args) => {
    const site = await openSite();
    const ana = new TestUser(() => site, 'Ana');
    await startMockInterview(ana, args);
    const start = ana.lastEvent!;
    await ana.runCommand('/mock end');
    await recover(site, start);
    expect(await ana.runCommand('/mock status')).toContain('You don’t have an interview in progress');
  },
);

it('waits for the database when it restarts while the thread is being opened', async () => {
  const site = await openSite();
  const ana = new TestUser(() => site, 'Ana');
  const outage = Object.assign(new Error('The database is restarting.'), { code: POSTGRES_UNREACHABLE_CODE });
  vi.spyOn(site.store.interviews, 'setChannel').mockRejectedValueOnce(outage);
  await startMockInterview(ana, 'payments');
  expect((await loadOwnInterview(ana)).channelRef.thread).toBe(ana.thread);
});

it('moves on by one section if the same Next topic button is pressed twice', async () => {
  const site = await openSite();
  const ana = new TestUser(() => site, 'Ana');
  await startMockInterview(ana, 'payments');
  await ana.press('More');
  const press = { kind: 'press', action: ana.button('Next topic').action };
  await ana.sendEvent(press);
  expect(await ana.sendEvent(press)).toContain('already moved on');
  expect((await loadOwnInterview(ana)).state.topic).toBe('estimate');
  await ana.runCommand('/mock status');
  expect(await ana.press('Next topic')).toContain('**API**');
});
