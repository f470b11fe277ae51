import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { type Reply, toPlainText } from '../../../../src/chat/index.ts';
import { evaluateFormula } from '../../../../src/content/problems/index.ts';
import privacy from '../../../../src/features/account/commands/privacy/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { listEstimates } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  getProblem,
  getRequirement,
  startMockInterview,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const problem = getProblem('ticket-sales');
const requirement = getRequirement(problem.id);
const MINUTE_MS = 60_000;
const START = Date.parse('2026-12-17T18:00:00Z');

let folder: string;
let site: TestApp;
let now: number;
let posts: Reply[];
/** Returns a messenger that records the messages the bot posts on its own. */
const getMessenger = () =>
  ({ post: async (_place: unknown, reply: Reply) => posts.push(reply) }) as unknown as Messenger;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'mock-'));
  now = START;
  posts = [];
  await openTestSite();
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true });
  expect(site.errors).toEqual([]);
});
const openTestSite = async () => {
  site = await createTestApp(`file:${join(folder, 'q.db')}`, [mock, privacy], () => now, getMessenger);
};

const createUser = (name: string) => new TestUser(() => site, name);

it('runs an interview from the first question to a debrief and a transcript', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  expect(ana.replyText).toContain(problem.prompt);
  expect(ana.replyText).toContain('5 minutes left in this section, 45 min overall');

  expect(await writeInThread(ana, requirement.question)).toContain(requirement.answer);
  expect(await writeInThread(ana, 'continue')).toMatch(/Estimation.*figures/s);

  now += 3 * MINUTE_MS;
  expect(await writeInThread(ana, 'Hint?')).toMatch(/Hint:.*1 minute left in this section, 42 min overall/s);
  const { calculation, name, formula } = listEstimates(problem)[0]!;
  await ana.press('More');
  await ana.fill('Answer', { words: 'I would like to go one number at a time.' });
  expect(ana.replyText).toMatch(/^> I would like to go one number at a time/);
  const figure0 = evaluateFormula(formula, problem.factSheet.figures).toFixed(0);
  expect(await ana.fill('Enter my figures', { figure0 })).toContain(`${calculation} ✓`);

  await ana.press('More');
  await ana.press('End interview');
  await ana.press('End now');
  const card = await ana.press('My debrief');
  expect(card).toContain(`✓ Estimated correctly: ${name}`);

  expect(ana.reply?.private).toBe(true);

  await ana.press('Details');
  await ana.press('Download transcript');
  expect(ana.file('.txt')).toContain(`Ana, message 1\n${requirement.question}`);
  expect(await ana.runCommand('/mock history')).toContain('didn’t count');
  // The thread is now an ordinary thread again.
  expect(await writeInThread(ana, 'Who wants a coffee?')).toBe('');
});

it('resumes after a restart with the remaining time and offers to deduct the downtime', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  await writeInThread(ana, requirement.question);
  now += 2 * MINUTE_MS;
  await mock.onTick?.(getServices());
  expect(posts).toEqual([]);

  // Simulate a crash: nothing is closed, and another process opens the file.
  const oldSite = site;
  await openTestSite();
  now += 10 * MINUTE_MS;
  await mock.onTick?.(getServices());
  expect(toPlainText(posts[0]?.blocks ?? [])).toMatch(
    /I was offline for 10 minutes[\s\S]*\[Restore lost time\]/,
  );
  ana.reply = posts[0];
  expect(await ana.press('Restore lost time')).toContain('3 minutes left in this section, 43 min overall');
  await oldSite.store.close();
});

const getServices = () => ({ store: site.store, messenger: getMessenger, now: () => now }) as never;

it('survives a long outage and refunds the time even if the candidate speaks first', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  now += MINUTE_MS;
  await mock.onTick?.(getServices());
  now += 100 * MINUTE_MS;
  await writeInThread(ana, requirement.question);
  await ana.press('More');
  await ana.press('Next topic');
  for (let i = 0; i < 3; i++) {
    await mock.onTick?.(getServices());
    now += MINUTE_MS;
  }
  ana.reply = posts[0];
  // One minute passed before the outage and three after it, all three in the new section.
  expect(await ana.press('Restore lost time')).toMatch(
    /Estimation · 1 minute left in this section, 41 min overall/,
  );
});

it('reads and stores a 4,000-character answer in full', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  const longAnswer = `${'Let me think about that. '.repeat(158)}${requirement.question}`;
  expect(await writeInThread(ana, longAnswer)).toContain(requirement.answer);
  const { id } = (await site.store.interviews.findActive((await ana.learner()).id))!;
  expect((await site.store.interviews.getTranscript(id))[1]?.text).toBe(longAnswer);
});

it('repeats its reply to a redelivered message without changing state', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  await writeInThread(ana, requirement.question);
  const { id } = (await site.store.interviews.findActive((await ana.learner()).id))!;
  const event = { ...ana.lastEvent!, crashedAttemptCount: 1 };
  const replayed = await site.bot.handle(event);
  expect(toPlainText(replayed?.blocks ?? [])).toContain(requirement.answer);
  expect(
    (await site.store.interviews.getTranscript(id)).filter(({ speaker }) => speaker === 'candidate'),
  ).toHaveLength(1);
});

it('announces when time is up and ends an abandoned interview', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  const advanceMinutes = async (minutes: number) => {
    for (let i = 0; i < minutes; i++) {
      now += MINUTE_MS;
      await mock.onTick?.(getServices());
    }
  };
  await advanceMinutes(6);
  expect(posts.map(({ blocks }) => toPlainText(blocks))).toEqual([
    expect.stringMatching(/Time is up for \*\*Requirements\*\*[\s\S]*\[Add 5 minutes\]/),
  ]);
  ana.reply = posts[0];
  expect(await ana.press('Add 5 minutes')).toContain('5 minutes left in this section, 44 min overall');
  await ana.press('More');
  await ana.press('Pause');
  await advanceMinutes(60);
  expect(posts).toHaveLength(1);
  await ana.press('Resume');
  await advanceMinutes(70);
  await ana.press('More');
  await advanceMinutes(30);
  expect(toPlainText(posts.at(-1)!.blocks)).not.toContain('[My debrief]');
  await advanceMinutes(1);
  expect(toPlainText(posts.at(-1)!.blocks)).toContain('[My debrief]');
});

it('responds to invalid requests with helpful messages', async () => {
  const ana = createUser('Ana');
  expect(await ana.runCommand('/mock problems tiket-sales')).toContain('Did you mean `ticket-sales`?');
  await ana.runCommand('/mock end');
  expectRejection(ana.reply, 'in progress');
  await startMockInterview(ana, problem.id);
  await ana.press('More');
  const hint = ana.button('Hint');
  ana.thread = undefined;
  expect(await ana.runCommand('/mock start payments')).toContain(`interview in progress: *${problem.title}*`);
  expect(await ana.runCommand('/mock status')).toContain('45 min overall');

  const ben = createUser('Ben');
  expect(await ben.sendEvent({ kind: 'press', action: hint.action })).toContain('someone else’s interview');
  expect(await ben.sendEvent({ kind: 'press', action: hint.action.replace('hint', 'card') })).toContain(
    'someone else’s',
  );

  await ana.runCommand('/mock end');
  await ana.sendEvent({ kind: 'press', action: hint.action });
  expectRejection(ana.reply, 'over');
});

it('includes the interview in `/privacy` exports and erases it with the learner', async () => {
  const ana = createUser('Ana');
  await startMockInterview(ana, problem.id);
  await writeInThread(ana, requirement.question);
  ana.thread = undefined;
  await ana.runCommand('/privacy export');
  expect(ana.file('.json')).toContain(requirement.question);
  const { id } = (await site.store.interviews.findActive((await ana.learner()).id))!;
  await site.store.learners.erase((await ana.learner()).id, 'x');
  expect([await site.store.interviews.get(id), await site.store.interviews.getTranscript(id)]).toEqual([
    undefined,
    [],
  ]);
});
