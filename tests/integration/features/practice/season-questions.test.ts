import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getOptionKeys, loadQuestionBank } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { buildExamItemPool } from '../../../../src/features/exam/items.ts';
import { createLearningService } from '../../../../src/features/practice/learning.ts';
import { projectRoot } from '../../../../src/infra/content-loader.ts';
import { createGroupMember, TestStudyGroup } from '../../../support/group.ts';

const bank = await loadQuestionBank(join(projectRoot, 'questions'));
const DAY_MINUTES = 24 * 60;
const ana = createGroupMember('Ana', { isManager: true });
let group: TestStudyGroup;
beforeEach(async () => {
  group = await TestStudyGroup.open();
  Object.assign(group.site.learning, createLearningService({ store: group.site.store, bank }));
});

function press(action: string) {
  group.controls.push({ kind: 'press', action });
  return group.perform(ana, action);
}

it.each(['daily-users-to-rate', 'caching-hourly-spike'])(
  'alternates %s with its twin on one card',
  async (id) => {
    await press(`quiz:drill:${id}`);
    for (const [index, question] of [bank.get(id)!, bank.getTwin(id)!, bank.get(id)!].entries()) {
      const verdict = await press(`quiz:skip:${index + 1}:0`);
      expect(verdict).toContain(question.followUp);
      expect(verdict).toContain('[Read: ');
      await group.advanceMinutes(DAY_MINUTES);
      await group.perform(ana, '/review');
    }
    expect(await group.site.store.cards.listByLearner(await group.getLearnerId(ana))).toMatchObject([
      { question: id, reps: 3 },
    ]);
  },
);

it('ends a post’s verdict with its follow-up, and opens its thread with it', async () => {
  const question = bank.get(listUnits()[0]!.questions[0]!.id)!;
  await group.perform(ana, '/daily post at=18:00 content=season');
  await group.perform(ana, '/daily now');
  expect(await press(`daily:answer:1:${getOptionKeys(question)[0]}`)).toContain(question.followUp);
  await group.perform(createGroupMember('Ben'), 'daily:answer');
  const edit = vi.spyOn(group.platform, 'edit');
  for (let day = 0; day < 4; day++) await group.advanceMinutes(DAY_MINUTES);
  const { posts } = group.platform;
  expect(edit.mock.calls.map(([, { thread }]) => thread?.title)).toContain(question.subject);
  expect(posts.map(({ reply }) => toPlainText(reply.blocks)).join()).toContain(question.followUp);
});

it.each([
  ['checkout-review-bug', true],
  ['key-value-store-review-bug', false],
])(
  'offers the fixes for %s once it is answered, without marking its problem as seen',
  async (id, isJudged) => {
    const recordView = vi.spyOn(group.site.store.designSubmissions, 'recordAnswerView');
    await press(`quiz:drill:${id}`);
    await expect(press('quiz:fix:1:0')).rejects.toThrow('Answer the question first');
    expect(await press('quiz:skip:1:0')).toContain('[Which fix do you approve?]');
    expect(await press('quiz:fix:1:0')).toContain('[C]');
    const result = await press(`quiz:fix:1:0:${getOptionKeys(bank.getFix(id)!)[0]}`);
    expect(result).toMatch(/correct\./i);
    expect(result.includes('The judge')).toBe(isJudged);
    expect(recordView).not.toHaveBeenCalled();
  },
);

it('names the lesson of a section whose heading is as general as “Trade-offs”', async () => {
  await press('quiz:drill:cap-who-may-book');
  expect(await press('quiz:skip:1:0')).toMatch(/\[Read: [^\]]*CAP/);
});

it('explains a fix’s rejection without the names and sizes in its hidden design', async () => {
  const { id } = listUnits()
    .find((unit) => unit.id === 'rate-limits')!
    .questions.at(-1)!;
  await press(`quiz:drill:${id}`);
  await press('quiz:skip:1:0');
  for (const key of getOptionKeys(bank.getFix(id)!))
    expect(await press(`quiz:fix:1:0:${key}`)).not.toMatch(/“db”|\d cores/);
});

it('leaves twins and fixes out of what quizzes, posts and the exam choose from', () => {
  const pool = [...bank.filter({}), ...buildExamItemPool(group.site.learning)];
  expect(pool.filter(({ id }) => bank.get(id)?.twinOf ?? bank.get(id)?.fixFor)).toEqual([]);
});

it('keeps an open post, its season and its card when the syllabus replaces its question', async () => {
  const { questions } = listUnits()[0]!;
  const current = { ...questions[0]! };
  const replaced = bank.get('cache-stampede')!;
  Object.assign(questions[0]!, { id: replaced.id });
  try {
    await group.perform(ana, '/daily post at=18:00 content=season');
    await group.perform(ana, '/daily now');
  } finally {
    Object.assign(questions[0]!, current);
  }
  expect(await press(`daily:answer:1:${getOptionKeys(replaced)[0]}`)).toMatch(/correct/i);
  for (let day = 0; day < 5; day++) await group.advanceMinutes(DAY_MINUTES);
  expect((await group.site.store.dailyPosts.get(2))?.question).toBe(questions[1]!.id);
  expect(await group.perform(ana, '/review')).toContain(replaced.prompt.slice(0, 30));
});
