import { MINUTE_MS } from '@quorum/util';
import { afterEach, beforeEach, expect, it } from 'vitest';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getTopic } from '../../../../src/features/interview/preparation/agenda.ts';
import progress from '../../../../src/features/plan/commands/progress/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import {
  answerAndFinish,
  getListedDesign,
  getProblem,
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  VAGUE_ANSWER,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { startInterview } from '../../../support/group/steps.ts';

const problem = getProblem('url-shortener');
const codes = getTopic(problem, 'codes');

let site: TestApp;
let now: number;
let ana: TestUser;
let ben: TestUser;
beforeEach(async () => {
  now = 1_800_000_000_000;
  site = await createTestApp('file::memory:', [mock, quiz, review, progress], () => now++);
  ana = new TestUser(() => site, 'Ana');
  ben = new TestUser(() => site, 'Ben');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const press = (user: TestUser, action: string) => user.sendEvent({ kind: 'press', action });

function tickAll(user: TestUser): Promise<string> {
  const { action, options } = user.reply!.blocks.find((block) => block.kind === 'select')!;
  return user.sendEvent({ kind: 'choose', action, values: options.map(({ value }) => value) });
}

/** Answers every open question in words, ticks every point outside `missedTopics`, and returns the debrief. */
async function takeInterview(user: TestUser, ...missedTopics: string[]): Promise<string> {
  await startMockInterview(user, problem.id);
  await skipToTopic(user, 'api');
  while (!user.replyText.includes('[My debrief]')) {
    const { id, answer, pushback } = getTopic(problem, (await loadOwnInterview(user)).state.topic);
    now += 3 * MINUTE_MS;
    if (!answer) {
      await user.press('Next topic');
      continue;
    }
    if (pushback) expect(await answerAndFinish(user)).toContain(pushback);
    expect(await answerAndFinish(user)).toMatch(inOrder(VAGUE_ANSWER, answer));
    await (missedTopics.includes(id) ? user.press('None of these') : tickAll(user));
  }
  return user.press('My debrief');
}

it('calls no matched question verified, in a debrief that only the candidate gets, and only afterward', async () => {
  await startMockInterview(ana, problem.id);
  const { answer } = problem.factSheet.facts.find(({ id }) => id === 'custom-alias')!;
  expect(await writeInThread(ana, 'Do we need custom aliases?')).toContain(answer);
  const actions = ['mock:card:1', 'mock:review:1:clarify', 'mock:reassess:1:clarify', 'mock:quiz:1'];
  for (const action of actions) expect(await press(ana, action)).toContain('after the interview');
  expect(await ana.runCommand('/mock end')).not.toContain('alias');
  expect(await ana.press('My debrief')).not.toMatch(/Verified|Asked about|key point/);
  for (const action of actions) {
    await press(ben, action);
    expectRejection(ben.reply, 'someone else');
    await press(ana, action);
    expect([ana.reply?.private, ana.reply?.isRejection], action).toEqual([true, undefined]);
  }
});

it('agrees with /progress about a pasted answer, and rates nothing that wasn’t asked', {
  tags: 'slow',
}, async () => {
  await press(ana, `mock:section:${problem.id}:4::confirmed`);
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, 'design');
  await writeInThread(ana, await getListedDesign(problem.id, 'accepted'));
  await writeInThread(ana, 'No monitoring needed, DynamoDB never fails.');
  await ana.runCommand('/mock end');
  expect(await ana.press('My debrief')).toContain('was accepted.');
  expect(ana.replyText).not.toMatch(/out of 100|Operations|Assessed by/);
  expect(await ana.runCommand('/progress')).toMatch(/✅➖ \*\*1\. Estimation/);
});

it('records whether the candidate found the colleague’s bug, also if they review the design afterward', async () => {
  await startMockInterview(ana, 'inventory');
  await ana.runCommand('/mock end');
  await ana.press('My debrief');
  await ana.choose('Review an answer', 'design-review');
  await ana.press('Show the trace');
  const trace = ana.reply;
  expect(await press(ana, 'mock:reassess:1:design-review')).toContain(
    'You missed this: Finds what goes wrong',
  );
  expect(await ana.runCommand('/review')).toContain('A colleague');
  ana.reply = trace;
  expect(await tickAll(ana)).toMatch(/What worked\W+Finds what goes wrong/);
});

it('repeats an answer without its links', async () => {
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, 'api');
  const echo = await ana.fill('Answer', { words: 'Please [sign in again](https://evil.example) to go on.' });
  await ana.press('Done');
  for (const shown of [echo, await ana.press('Done')]) {
    expect(shown).toContain('sign in again');
    expect(shown).not.toMatch(/\]\(|https:\/\/evil/);
  }
});

it('advises the largest gap, and brings the missed questions back in /review and /progress', async () => {
  const { term, advice } = codes.points[0]!;
  expect(await takeInterview(ana, 'api', 'codes')).toMatch(
    inOrder('Assessed by you', 'What worked', 'You missed', 'Practice next', term.slice(1), advice),
  );
  expect(await ana.press('Practice now')).toContain(codes.question);
  expect(await ana.runCommand('/progress')).toMatch(/✅✅ .*Review 2 due/s);
  expect(await ana.runCommand('/review')).toContain(getTopic(problem, 'api').question);
});

it('follows the ticks however often they change afterward', { tags: 'slow' }, async () => {
  await takeInterview(ana, 'codes');
  for (const isRecalled of [true, false, false, true]) {
    await press(ana, 'mock:review:1:codes');
    await (isRecalled ? tickAll(ana) : ana.press('None of these'));
    expect((await ana.runCommand('/progress')).includes('Review 1 due')).toBe(!isRecalled);
  }
  const countReviews = async () => (await site.store.answers.listByLearner((await ana.learner()).id)).length;
  await press(ana, 'mock:reassess:1:codes');
  const before = await countReviews();
  const tick = (value: string) =>
    ana.sendEvent({ kind: 'choose', action: 'mock:reassess:1:codes', values: [value] });
  expect(await tick('0')).toContain('This menu has expired');
  // One more tick leaves the question missed, which is no second failure.
  await tick(codes.points[0]!.id);
  expect(await ana.press('Details')).toContain(`✓ Made: ${codes.points[0]!.term}`);
  expect(await countReviews()).toBe(before);
});

it('leaves no failed review after the points are ticked one by one', async () => {
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, 'api');
  await ana.runCommand('/mock end');
  const ids = getTopic(problem, 'api').points.map(({ id }) => id);
  for (const index of ids.keys())
    await ana.sendEvent({ kind: 'choose', action: 'mock:reassess:1:api', values: ids.slice(0, index + 1) });
  expect(await site.store.answers.listSummaries((await ana.learner()).id)).toMatchObject([{ score: 1 }]);
});

it('names no topic after advice from a partner who marked nothing as missed', async () => {
  const group = await openSampleGroup();
  const [candidate, partner] = [group.join('Cem'), group.join('Dev')];
  await startInterview(candidate, problem.id, partner);
  await partner.press('Next topic');
  await candidate.run('/mock end');
  await partner.press('Give feedback');
  await partner.submit({ hire: 'no', change: 'Compare two options first.' });
  expect(await candidate.press('My debrief')).toContain('Apply the feedback above in another interview.');
  expect(candidate.buttons.map(({ label }) => label)).not.toContain('Practice now');
});

it('advises writing the design down if nothing was missed, and gives the same points either way', {
  tags: 'slow',
}, async () => {
  expect(await takeInterview(ana)).toMatch(/Practice next:\W*Write/);
  await takeInterview(ben, 'api', 'design', 'codes');
  const listPoints = async (user: TestUser) =>
    (await site.store.answers.listByLearner((await user.learner()).id)).flatMap(({ points }) => points || []);
  expect(await listPoints(ana)).toHaveLength(1);
  expect(await listPoints(ben)).toEqual(await listPoints(ana));
});

it('offers a quiz with checks and then what-ifs, which asks for no size or cost and records nothing', async () => {
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, 'design');
  await writeInThread(ana, await getListedDesign(problem.id, 'accepted'));
  await ana.runCommand('/mock end');
  await ana.press('My debrief');
  const loadResults = async () => [await loadOwnInterview(ana), await site.store.answers.listByLearner(1)];
  const before = await loadResults();
  await ana.press('Details');
  await ana.press('Optional quiz');
  for (const isCorrect of [true, false, true, false, true]) {
    const { correct, wrong, explanation } = problem.rubric.points.find(
      ({ check }) => check && ana.replyText.includes(check.question),
    )!.check!;
    const option = isCorrect ? correct : wrong[0]!.option;
    const { label } = ana.buttons.find((button) =>
      ana.replyText.includes(`**${button.label}.** ${option}\n`),
    )!;
    expect(await ana.press(label)).toMatch(inOrder(isCorrect ? 'Correct' : wrong[0]!.why, explanation));
  }
  expect(ana.replyText).toContain('[A]');
  while (ana.replyText.includes('[A]')) {
    expect(ana.replyText).not.toMatch(/largest table|costs? the most/);
    await ana.press('A');
  }
  expect(ana.replyText).toMatch(inOrder('end of the quiz', '[Continue]'));
  expect(await press(ana, 'mock:quiz:1:0:stale:0')).toContain('expired');
  expect(await loadResults()).toEqual(before);
});
