/** Tests the design section, in which the candidate submits to the judge. The state machine's tests cover the credit. */

import { createBrief, createStarter } from '@quorum/judge/notation';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import design from '../../../../src/features/design/commands/index.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { listUnseenChecks } from '../../../../src/features/interview/conversation/next-question.ts';
import { getQuestionKey, type InterviewState } from '../../../../src/features/interview/interview.ts';
import { scoreStage } from '../../../../src/features/interview/score.ts';
import { INTERVIEW_STAGES } from '../../../../src/features/interview/stages.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import {
  findOptionLetter,
  finishPredictions,
  getListedDesign,
  getProblem,
  loadOwnInterview,
  skipToStage,
  startMockInterview,
  writeInThread,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const PROBLEM_ID = 'payments';
const brief = createBrief((await loadJudgedProblem(PROBLEM_ID))!.specification);
const ACCEPTED = await getListedDesign(PROBLEM_ID, 'accepted');
const REJECTED = await getListedDesign(PROBLEM_ID, 'rejected');
/** This passed the load test of every problem. */
const SANDBOX_DESIGN = `One server and one database
users: client, 100/s
api: service, 1 instance, concurrency 10,000, 0.5 ms
db: postgres, 10,000 connections, 0.5 ms
users -> api -> db`;

async function startAtDesign(problemId = PROBLEM_ID): Promise<string> {
  await startMockInterview(ana, problemId);
  return skipToStage(ana, 'design');
}

const getDesignButton = () => ana.buttons.find(({ label }) => /^(Enter|Edit) design$/.test(label))!.label;
const handIn = (text: string, next = 'submit') => ana.fill(getDesignButton(), { text, next: [next] });
async function enterDesign(text: string, next = 'submit'): Promise<string> {
  await handIn(text, next);
  return finishPredictions(ana);
}
const readFormText = () => ana.form(getDesignButton()).fields[0]?.value;

async function getDesignShare(): Promise<number> {
  const { state } = await loadOwnInterview(ana);
  return scoreStage(state, getProblem(state.problem), 'design').scoreFraction;
}

async function openScorecard(): Promise<string> {
  await ana.runCommand('/mock end');
  return ana.press('My scorecard');
}

it('gives the brief and the starter in the data model section, and not before', async () => {
  await startMockInterview(ana, PROBLEM_ID);
  const { id } = await loadOwnInterview(ana);
  const opening = ana.reply;
  expect(await ana.sendEvent({ kind: 'press', action: `mock:brief:${id}` })).toContain('no brief');
  const early = { kind: 'submit', action: `mock:drawn:${id}`, fields: { text: ACCEPTED } } as const;
  expect(await ana.sendEvent(early)).toContain('only in these sections');
  ana.reply = opening;
  expect(await skipToStage(ana, 'data')).toContain(brief.always[0]);
  expect(readFormText()).toBe(createStarter(brief));
  expect(await ana.press('Design brief')).toContain(brief.always[0]);
  expect(ana.replyText).not.toContain('Clocks differ');
  expect(await ana.press('Details')).toMatch(/Clocks differ.*Starter/s);
});

it('checks the text for free, counts a rejection, and marks the repaired problem as solved', {
  tags: 'slow',
}, async () => {
  await startAtDesign();
  const mistaken = `${ACCEPTED}\n  frobnicate payments`;
  expect(await enterDesign(mistaken)).toMatch(/Line \d+: .*cost you nothing/s);
  expect(readFormText()).toBe(mistaken);
  expect(await enterDesign(REJECTED, 'check')).toContain('hasn’t been submitted');
  expect((await loadOwnInterview(ana)).state.submissions).toEqual([]);

  expect(await enterDesign(REJECTED)).toMatch(/Rejected by the \w+ test.*earns 80% of the credit/s);
  expect(await writeInThread(ana, `Here is my fix.\n\`\`\`\n${ACCEPTED}\`\`\``)).toMatch(
    /Accepted.*earned 80%/s,
  );
  expect(await skipToStage(ana, 'failure')).toContain('Suppose that');
  expect(await openScorecard()).toContain('design accepted after 1 rejection');
  expect(await site.store.designSubmissions.listProgress((await ana.learner()).id)).toMatchObject([
    { problem: PROBLEM_ID, status: 'solved' },
  ]);
});

it('starts the design from the tables, and asks only the stock checks that fit them', async () => {
  await startMockInterview(ana, PROBLEM_ID);
  await skipToStage(ana, 'data');
  expect(await writeInThread(ana, 'I would keep the purchases in a table of their own.')).toContain(
    'only a design that is written down',
  );
  const tables = 'table payments in dynamodb, key (purchase_id)';
  expect(await ana.fill('Answer', { words: tables })).toContain('Your design now has `payments`');
  await skipToStage(ana, 'design');
  expect(readFormText()).toBe(tables);
  const { state } = await loadOwnInterview(ana);
  const listKeys = (interview: InterviewState) =>
    listUnseenChecks(interview, getProblem(PROBLEM_ID), 'dive').map(getQuestionKey);
  const withQueue = listKeys({ ...state, designFeatures: ['dynamodb', 'queue', 'outbox'] });
  expect(withQueue.length).toBeGreaterThan(listKeys(state).length);
});

it('keeps and shows nothing of the verdict until the candidate has made their predictions', async () => {
  await startAtDesign();
  expect(await handIn(REJECTED)).toMatch(/Before you see the verdict.*Deep dive.*Does your design meet/s);
  const { id, learner } = await loadOwnInterview(ana);
  const question = ana.reply;
  expect(await site.store.designSubmissions.listProgress(learner)).toEqual([]);
  expect(JSON.stringify(await site.store.learners.exportData(learner))).not.toContain('answerIndex');
  const repair = { kind: 'submit', action: `mock:drawn:${id}`, fields: { text: ACCEPTED } } as const;
  expect(await ana.sendEvent(repair)).toContain('Finish your predictions');
  ana.reply = question;
  expect(await ana.press('Next section')).toMatch(
    /what the judge says.*Rejected by.*How would you repair it/s,
  );
});

it('judges a design that was submitted when the interview ends', async () => {
  await startAtDesign();
  await handIn(ACCEPTED);
  expect(await openScorecard()).toContain('design accepted on the first try');
});

/** Handles the last event again, as if the process had died before it stored the reply. */
const recoverLastEvent = async () =>
  toPlainText((await site.bot.handle({ ...ana.lastEvent!, crashedAttemptCount: 1 }))?.blocks ?? []);

it('gives the same replies after a crash, without revealing a held verdict', async () => {
  await startAtDesign();
  const { learner } = await loadOwnInterview(ana);
  expect(await handIn(`${ACCEPTED}\n  frobnicate payments`)).toBe(await recoverLastEvent());
  expect(await handIn(REJECTED)).toBe(await recoverLastEvent());
  expect(await site.store.designSubmissions.listProgress(learner)).toEqual([]);
  expect(await ana.press('Next section')).toBe(await recoverLastEvent());
  expect((await loadOwnInterview(ana)).state.submissions).toHaveLength(1);
});

it('judges a held design if the process dies while the interview is ending', async () => {
  await startAtDesign();
  await handIn(ACCEPTED);
  vi.spyOn(site.store.designSubmissions, 'save').mockRejectedValueOnce(new Error('The process died.'));
  await ana.runCommand('/mock end');
  expect(site.errors.splice(0)).toHaveLength(1);
  await recoverLastEvent();
  const { state } = await loadOwnInterview(ana);
  expect(state.submissions).toMatchObject([{ result: 'accepted' }]);
});

it('asks for the follow-up after the failure section, and makes it the design task of a retake', {
  tags: 'slow',
}, async () => {
  const change = 'A reader can now return a book';
  await startAtDesign();
  await handIn(ACCEPTED);
  while (!ana.replyText.includes(change))
    await ana.press(findOptionLetter((await loadOwnInterview(ana)).state, true));
  expect(readFormText()).toBe(`${ACCEPTED.trim()}\n\non return_book:\n  # Knows :purchase_id, :reader.\n`);
  expect(await handIn(ACCEPTED)).toMatch(/Rejected by.*costs nothing/s);
  const lastVerdict = await writeInThread(ana, await getListedDesign(PROBLEM_ID, 'follow-up'));
  expect(lastVerdict).toMatch(/meets the changed.*Wrap-up/s);
  // The wrap-up takes no design, but the message was one when it arrived.
  expect(await recoverLastEvent()).toBe(lastVerdict);
  const { state: first } = await loadOwnInterview(ana);
  expect(await openScorecard()).toContain('✓ Judged: changed requirement met');

  await startMockInterview(ana, PROBLEM_ID);
  expect(await skipToStage(ana, 'estimate')).toContain('Suppose that it is');
  expect(await skipToStage(ana, 'data')).toContain(change);
  await skipToStage(ana, 'design');
  await handIn(await getListedDesign(PROBLEM_ID, 'follow-up'));
  const { probes = [] } = (await loadOwnInterview(ana)).state;
  expect(probes.filter(({ id }) => first.askedQuestionKeys.includes(`probe:${id}`))).toEqual([]);
  expect(await finishPredictions(ana)).toContain('earned 100%');
});

it('gives nothing for the starter, flows that do no work, nonsense or a sandbox design, on any problem', {
  tags: 'slow',
  timeout: 120_000,
}, async () => {
  for (const { id } of getProblemCatalog().problems) {
    if (!(await loadJudgedProblem(id))) continue;
    await startAtDesign(id);
    const starter = String(readFormText());
    for (const text of [
      starter,
      starter.replace(/^on .*/gm, '$&\n  return ok'),
      starter.replace(/^on .*/gm, '$&\n  return retry'),
      'I like tomatoes.',
      '# Nothing',
      'db: postgres',
      SANDBOX_DESIGN,
    ]) {
      await enterDesign(text);
      expect(await getDesignShare(), `${id}: ${text}`).toBe(0);
    }
    await ana.press('End interview');
  }
});

it('scores the sizing of a problem that is never accepted', async () => {
  await startAtDesign('key-value-store');
  expect(await enterDesign(await getListedDesign('key-value-store', 'sized'))).toContain('earned 100%');
  expect(await openScorecard()).toContain('sizing passed on the first try');
});

it('says on the scorecard that a design was not judged, and gives no points for it', async () => {
  await startAtDesign();
  site.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await enterDesign(ACCEPTED)).toContain('costs nothing and earns nothing');
  expect(await openScorecard()).toMatch(/0 out of 100.*If it is right, the score is \d+ points too low/s);
});

it('marks a disputed verdict on the scorecard, even a shared one, and saves it for the operator', async () => {
  await startAtDesign();
  await enterDesign(REJECTED);
  await ana.fill('Dispute', { note: 'This cannot happen.' });
  await ana.runCommand('/mock end');
  expect(await ana.press('Share scorecard')).toMatch(/Disputed:.* 1 verdict/);
  expect(await site.store.designSubmissions.listDisputed()).toMatchObject([{ text: REJECTED }]);
});

it('withholds the problem’s brief, hints, answer and practice verdicts until the interview ends', async () => {
  const attempts = [
    () => ana.runCommand(`/design submit ${PROBLEM_ID}`),
    () => ana.runCommand(`/design submit ${PROBLEM_ID}\n${REJECTED}`),
    () => ana.sendEvent({ kind: 'press', action: `design:hint:${PROBLEM_ID}::0` }),
    () => ana.sendEvent({ kind: 'press', action: `design:answer:${PROBLEM_ID}::confirmed` }),
    () =>
      ana.sendEvent({ kind: 'submit', action: `design:write:${PROBLEM_ID}`, fields: { design: REJECTED } }),
  ];
  await startAtDesign();
  await ana.press('Pause');
  for (const attempt of attempts) expect(await attempt()).toContain('being interviewed');
  await ana.runCommand('/mock end');
  for (const attempt of attempts)
    expect(await attempt()).toMatch(/Estimates|Status:|Rejected by|Hint 1|: answer/);
});

it('shows the brief and the verdict to everyone in a pair interview, without a score', async () => {
  await startMockInterview(ana, `pair ${PROBLEM_ID}`);
  const ben = Object.assign(new TestUser(() => site, 'Ben'), { reply: ana.reply, thread: ana.thread });
  await ben.press('Join as interviewer');
  await ben.press('Start interview');
  ana.reply = ben.reply;
  expect(await skipToStage(ana, 'design')).not.toContain(brief.always[0]);
  ben.reply = ana.reply;
  expect(await ben.press('Design brief')).toContain(brief.always[0]);
  await enterDesign('on nothing at all:');
  expect(ana.reply?.private).toBe(true);
  expect(await enterDesign(REJECTED)).toContain('Rejected by');
  ben.reply = ana.reply;
  const verdict = await ben.press('Design and verdict');
  expect(verdict).toMatch(/Rejected by.*1 submission has been rejected/s);
  expect(verdict).not.toContain('credit');
  expect(await ben.fill('Dispute', { note: '' })).toContain('isn’t yours');
});

/** Replaces the interview's state with one that was stored while the candidate predicted a fault in their design. */
async function storeLoadTestEraState(outcome: 'right' | 'wrong'): Promise<void> {
  const { id } = await loadOwnInterview(ana);
  await site.store.interviews.applyUpdate(
    id,
    'earlier version',
    ({ state: { submissions: _none, isDesignLed: _absent, ...state } }) => ({
      state: {
        ...state,
        stage: 'failure',
        componentCodes: 'sq',
        design: SANDBOX_DESIGN.replace('100/s', '1,200/s'),
        designSource: SANDBOX_DESIGN,
        designId: '9f3k2x7q',
        checks: [{ key: 'design', kind: 'design', stage: 'design', title: 'load test', outcome, hints: 0 }],
        openQuestion: { kind: 'prediction' },
        faultRun: {
          isRevealed: false,
          question: { prompt: 'What next?', options: [], solution: '', explanation: '' },
        },
      } as unknown as InterviewState,
      lines: [],
    }),
  );
}

it('continues an interview that began before the judge, with its text intact', async () => {
  await startAtDesign();
  await storeLoadTestEraState('wrong');
  expect(await ana.runCommand('/mock status')).toContain(INTERVIEW_STAGES.failure.openingPrompts[0]);
  await ana.press('Edit design');
  expect(readFormText()).toBe(SANDBOX_DESIGN);
  expect(await enterDesign(SANDBOX_DESIGN)).toContain('A design has no arrows');
  expect(readFormText()).toBe(SANDBOX_DESIGN);
  expect(await enterDesign(ACCEPTED)).toContain('earned 100%');
});

it('keeps the credit for a load test that passed before the judge', async () => {
  await startAtDesign();
  await storeLoadTestEraState('right');
  await ana.runCommand('/mock status');
  await ana.press('Next section');
  expect(await getDesignShare()).toBeGreaterThan(0);
  expect(await openScorecard()).toContain('Judged: load test');
});
