/** Tests what follows an interview: the scorecard, the review of each section and the model answer. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { getProblemCatalog, MODEL_ANSWER_SECTIONS } from '../../../../src/content/problems/index.ts';
import { findListedDesign } from '../../../../src/content/problems/judged.ts';
import { requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { listUncheckedPoints } from '../../../../src/features/interview/score.ts';
import { findRubricPoint, listExpectedPoints } from '../../../../src/features/interview/stages.ts';
import {
  findOptionLetter,
  getProblem,
  getRequirement,
  loadOwnInterview,
  skipToStage,
  startMockInterview,
  VAGUE_ANSWER,
  writeInThread,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const problem = getProblem('web-crawler');
const STAGE_SELECT = 'Compare a section with the model answer';

let site: TestApp;
let ana: TestUser;
let ben: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
  ben = new TestUser(() => site, 'Ben');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** Answers the stage's first check by pressing a button, and returns the point that it was about. */
async function answerFirstCheck(stage: 'api' | 'data' | 'dive', isCorrect: boolean) {
  await skipToStage(ana, stage);
  if (stage === 'data') await ana.press('Skip question');
  if (stage === 'api') await writeInThread(ana, VAGUE_ANSWER);
  const { action } = ana.button(findOptionLetter((await loadOwnInterview(ana)).state, isCorrect));
  await ana.sendEvent({ kind: 'press', action });
  const answered = ana.reply;
  expect(await ana.sendEvent({ kind: 'press', action })).toContain('That question is closed');
  ana.reply = answered;
  return findRubricPoint(problem, (await loadOwnInterview(ana)).state.checks.at(-1)!.point!)!;
}

it('says what was verified, what was wrong and why, and what to do next, but shares only the score', async () => {
  await startMockInterview(ana, `${problem.id} level=5`);
  expect(ana.replyText).toContain('This Principal interview');
  const right = await answerFirstCheck('api', true);
  const wrong = await answerFirstCheck('dive', false);
  await ana.press('End interview');
  const endReply = ana.reply;

  const card = await ana.press('My scorecard');
  for (const part of [
    `✓ General questions answered, apart from your design: ${right.term}`,
    wrong.check!.explanation,
    `1. ${wrong.advice}`,
    'at the Principal level',
  ])
    expect(card).toContain(part);
  expect(await ana.choose(STAGE_SELECT, 'dive')).toContain(`Model answer: ${wrong.text}`);

  ana.reply = endReply;
  const shared = await ana.press('Share scorecard');
  expect(shared).toMatch(/\d+ out of 100/);
  expect(shared).not.toContain(wrong.check!.explanation);
});

it('shows a claim as mentioned, and keeps the candidate’s confirmation apart from the verified score', async () => {
  await startMockInterview(ana, problem.id);
  await writeInThread(
    ana,
    `${getRequirement(problem.id).question} ${getRequirement(problem.id, 1).question}`,
  );
  await answerFirstCheck('api', true);
  await answerFirstCheck('data', true);
  await skipToStage(ana, 'design');
  const points = listExpectedPoints(problem, 'design', problem.level);
  await writeInThread(ana, points.map(({ text }) => text).join(' '));
  expect(await ben.sendEvent({ kind: 'press', action: 'mock:review:1' })).toContain('Only participants');
  const asked = ana.reply;
  expect(await ana.sendEvent({ kind: 'press', action: 'mock:review:1' })).toContain(
    'after the interview ends',
  );
  ana.reply = asked;
  await ana.press('End interview');
  const { scorecard, state } = await loadOwnInterview(ana);
  expect(await ana.press('My scorecard')).toContain('○ Mentioned, not verified: ');
  expect(await ana.choose(STAGE_SELECT, 'design')).toMatch(
    /○ Mentioned, not verified: .*\n> .*\n\nModel answer: /,
  );

  const action = ana.findSelectAction('Confirm the points that you really made');
  const ids = points.map(({ id }) => id);
  // Points of another section and unknown ids cannot be confirmed here.
  const values = [...listUncheckedPoints(state, problem).map(({ id }) => id), 'made-up'];
  expect(await ana.sendEvent({ kind: 'choose', action, values })).toContain(
    `You confirmed ${ids.length} points`,
  );
  const after = await loadOwnInterview(ana);
  expect(after.state.confirmed).toEqual({ candidate: ids });
  expect(after.scorecard).toMatchObject({
    score: scorecard!.score,
    checks: scorecard!.checks,
    dimensions: scorecard!.dimensions,
  });
  expect(after.scorecard!.reviewedScores!.candidate).toBeGreaterThan(scorecard!.score!);

  await ana.sendEvent({ kind: 'choose', action, values: ['none'] });
  expect((await loadOwnInterview(ana)).scorecard!.reviewedScores).toEqual({ candidate: scorecard!.score });
});

it('lets a partner confirm points, which gives the interview no automatic score', async () => {
  await startMockInterview(ana, `pair ${problem.id}`);
  Object.assign(ben, { reply: ana.reply, thread: ana.thread });
  await ben.press('Join as interviewer');
  await ben.press('Start interview');
  await ben.press('End interview');
  await ben.press('More');
  await ben.press('Review answers');
  await ben.choose(STAGE_SELECT, 'dive');
  const { id, term } = listExpectedPoints(problem, 'dive', problem.level)[0]!;
  expect(await ben.choose('Confirm the points that they really made', id)).not.toContain('out of 100');
  expect(await ben.choose(STAGE_SELECT, 'dive')).toContain(`Confirmed by a peer: **${term}**`);
  expect(await ana.sendEvent({ kind: 'press', action: 'mock:card:1' })).toMatch(
    /scored by the interviewers.*Confirmed by a peer:\*\* 1 point\./s,
  );
});

it('shows every page of the model answer, with its figures and the verdicts of its options', {
  tags: 'slow',
}, async () => {
  expect(await ana.runCommand('/mock problems')).toContain(`${problem.title} \`${problem.id}\``);
  await ana.runCommand(`/mock problems ${problem.aliases[0]}`);
  const pages = Object.values(problem.modelAnswer).flat();
  for (const [i, { figure, designPath }] of pages.entries()) {
    if (i > 0) await ana.press(ana.buttons.find(({ label }) => label.startsWith('Next: '))!.label);
    expect(ana.replyText).toContain(`page ${i + 1} of ${pages.length}`);
    expect(ana.replyText).not.toMatch(/sandbox example|\]\(\S+\.(?:svg|design)\)|^\|/m);
    if (figure)
      expect(ana.reply!.blocks).toContainEqual(expect.objectContaining({ alt: figure.description }));
    if (!designPath) continue;
    expect(ana.replyText).toContain(designPath.startsWith('accepted') ? '**Accepted.**' : '**Rejected by');
    const { title } = findListedDesign(problem.id, designPath)!;
    expect(ana.form('Edit a copy').fields[0]).toMatchObject({ value: expect.stringContaining(title) });
  }
  // The copy of an accepted option doesn't count as the reader's own solution.
  const [accepted] = (await requireJudgedTarget(problem.id)).answers;
  expect(await ana.runCommand(`/design submit ${problem.id}\n${accepted!.text}`)).toContain(
    'Solved with help',
  );
});

it('counts the model answer as help only past the estimates, and warns of that first', async () => {
  const target = { problem: problem.id, followUp: 0 };
  const findView = async () =>
    site.store.designSubmissions.findLastAnswerView((await ana.learner()).id, target);
  const warning = 'Reading past the estimates counts as help';
  expect(await ana.runCommand(`/mock problems ${problem.id}`)).toContain(warning);
  expect(await ana.press('Next: Estimates')).toContain(warning);
  for (const forged of ['-1', '99', 'constructor'])
    expect(await ana.choose('Go to a section', forged)).toContain('Model answer, page 1 ');
  expect(await findView()).toBeUndefined();
  await ana.sendEvent({ kind: 'press', action: `mock:section:${problem.id}:4` });
  expect(await findView()).toBeDefined();
});

it('offers an interview instead of the judge for a problem that the judge doesn’t have', async () => {
  // Every problem that we ship has a specification, so this one stands for a problem that is still being written.
  const draft = { ...getProblem('llm-inference'), id: 'draft' };
  const find = vi.spyOn(getProblemCatalog(), 'find').mockReturnValue(draft);
  onTestFinished(() => find.mockRestore());
  const answer = await ana.runCommand('/mock problems draft');
  expect(answer).toContain('Model answer, page 1 ');
  expect(answer).not.toContain('judge');
  expect(await ana.runCommand('/design submit draft')).toContain('`/mock start draft`');
});

it('withholds the model answer only while the reader is being interviewed on that problem', async () => {
  await ana.runCommand(`/mock problems ${problem.id}`);
  const { action } = ana.button(`Next: ${MODEL_ANSWER_SECTIONS[1]}`);
  await startMockInterview(ana, problem.id);
  const refusal = 'The model answer is available once you finish';
  expect(await ana.runCommand(`/mock problems ${problem.id}`)).toContain(refusal);
  expect(await ana.sendEvent({ kind: 'press', action })).toContain(refusal);
  await ana.sendEvent({ kind: 'press', action: 'mock:reference:1' });
  expect(ana.reply?.isRejection).toBe(true);
  expect(await ana.runCommand('/mock problems chat')).toContain('Model answer, page 1');
  expect(await ben.sendEvent({ kind: 'press', action })).toContain('Model answer, page 2');
  await ana.runCommand('/mock end');
  expect(await ana.press('Model answer')).toContain('Model answer, page 1');
});

it('names every kind of check when it explains the score', async () => {
  expect(await ana.sendEvent({ kind: 'press', action: 'mock:rubric' })).toMatch(
    /Requirements.*Estimates.*Your design.*Predictions.*Multiple-choice.*changed requirement/s,
  );
});
