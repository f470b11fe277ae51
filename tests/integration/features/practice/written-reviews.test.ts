import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import {
  listSketchPoints,
  listSketchQuestions,
} from '../../../../src/features/interview/whiteboard/sketch.ts';
import type { PlanOverview } from '../../../../src/features/plan/api.ts';
import { computeReviewWorkload } from '../../../../src/features/practice/rules/workload.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  // It is 6 p.m. on a Monday in Los Angeles.
  group = await TestGroup.open({ platform: 'page', startsAt: '2027-01-05T02:00Z' });
  ana = group.join('Ana');
  await ana.run('/settings timezone=America/Los_Angeles');
});

/** Ticks every point except the first few. */
async function sketch(problem: string, missedCount = Infinity) {
  const points = listSketchPoints(getProblemCatalog().find(problem)!).slice(missedCount);
  await ana.callEndpoint('mock/model-answer', { problem });
  await ana.callEndpoint('mock/finish-sketch', { problem, pointIds: points.map(({ id }) => id) });
}

it('brings three a day from the weakest problem, starting on the next day, and more on request', async () => {
  await sketch('amazon-locker', 1);
  await sketch('url-shortener');
  await sketch('checkout', 1);
  expect(await ana.run('/review')).toMatch(/No reviews are due.*in 6 hours/);
  await group.advance({ hours: 6 });
  await ana.run('/progress');
  for (const [index, label] of ['Review 3 due', 'Next', 'Next'].entries()) {
    expect(await ana.press(label)).toMatch(new RegExp(`${index + 1} of 3[\\s\\S]*URL shortener`));
    expect(await ana.press('I don’t know')).toContain('due again in 1 day');
  }
  expect(ana.replyText).toContain('You’ve finished today’s reviews. 2 more are spread over about 2 days');
  expect(await ana.press('Keep reviewing')).toContain('1 of 2');
  expect(await ana.run('/progress')).not.toContain(' due]');
});

it('agrees with Weak spots about the weakest problem, which goes by points and not by questions', async () => {
  const problem = 'rate-limiter';
  const questions = listSketchQuestions(getProblemCatalog().find(problem)!);
  const pointIds = questions.flatMap(({ points }) => points.slice(1).map(({ id }) => id));
  await ana.callEndpoint('mock/model-answer', { problem });
  await ana.callEndpoint('mock/finish-sketch', { problem, pointIds });
  await sketch('payments', getProblemCatalog().find('payments')!.rubric.agenda.design.points.length);
  await group.advance({ days: 1 });
  expect(await ana.run('/progress weak')).toContain('1. **Payment system');
  expect(await ana.run('/review')).toContain('Payment system');
});

it('counts three minutes for each in a plan, within half of the day’s time for reviews', async () => {
  await ana.callEndpoint('plan/save', { interviewDate: 'in 3 weeks', level: 4, hoursPerWeek: 7 });
  const findReview = async () =>
    (await ana.callEndpoint<PlanOverview>('plan/today', {})).plan!.open.find(({ kind }) => kind === 'review');
  await sketch('url-shortener');
  expect(await findReview()).toBeUndefined();
  await group.advance({ days: 1 });
  expect(await findReview()).toMatchObject({ title: 'Review 2 questions', minutes: 6 });
  expect(await ana.run('/review')).toContain('1 of 2');
});

it('treats the bank’s free-text questions as written, in a reminder too', async () => {
  const { id } = fullBank.questions.find(({ kind }) => kind === 'text')!;
  await ana.run('/settings remind=08:30');
  await ana.forgePress(`quiz:drill:${id}`);
  expect(await ana.press('I don’t know')).toMatch(/again in 6 hours[\s\S]*1 tomorrow/);
  await group.advance({ hours: 1 });
  expect(await ana.run('/review')).toContain('No reviews are due');
  await group.advance({ hours: 14 });
  expect(toPlainText(ana.messages.at(-1)!.blocks)).toContain(
    'You have 1 review due.** This should take about 3 minutes.',
  );
});

it.each([
  [6, { quick: 6, written: 0 }, Infinity],
  [12, { quick: 6, written: 1 }, 12],
  [40, { quick: 22, written: 3 }, 3],
  [500, { quick: 100, written: 3 }, 2],
])('fills a limit of %i with %j', (maxDailyReviews, dueToday, daysToClearBacklog) => {
  const reviews = { due: { quick: 100, written: 9 }, done: { quick: 0, written: 0 }, forecast: [] };
  expect(
    computeReviewWorkload({ id: 0, name: '', preferences: { maxDailyReviews } }, reviews, 0),
  ).toMatchObject({
    dueToday,
    daysToClearBacklog,
  });
});
