import { expect, it } from 'vitest';
import { listExamAnswers, listMissedLessons } from '../../../../src/features/exam/views/answers.ts';
import { updateStudyPlan } from '../../../../src/features/plan/flows/plan.ts';
import { setTaskSkipped, tradeBasics } from '../../../../src/features/plan/flows/skip.ts';
import { isProblemTask } from '../../../../src/features/plan/rules/task.ts';
import type { PlanContext } from '../../../../src/features/plan/services.ts';
import { describeTrade } from '../../../../src/features/plan/views/plan.ts';
import { openExamGroup, takeExam } from '../../../support/exam/examinees.ts';

it('names the lessons behind missed questions, and adds no reviews or points', async () => {
  const group = await openExamGroup();
  const { services, store } = group;
  const ana = group.join('Ana');
  const missed = listMissedLessons(listExamAnswers([await takeExam(ana, 0)], services));
  expect(missed.length).toBeGreaterThan(5);
  for (const { lesson } of missed) expect(ana.replyText).toContain(lesson.id);
  const id = await ana.getLearnerId();
  expect(await store.cards.listByLearner(id)).toEqual([]);
  expect(await store.answers.listByLearner(id)).toEqual([]);
});

it('lets a plan trade its lessons and readings for problems, but only after a pass', async () => {
  const group = await openExamGroup();
  const ana = group.join('Ana');
  await ana.run('/settings interview=in 4 weeks');
  const getContext = async () =>
    ({ ...group.services, learner: await ana.loadLearner() }) as unknown as PlanContext;
  async function readPlan() {
    const plan = (await updateStudyPlan(await getContext()))!;
    const tasks = plan.days.flatMap((day) => day.tasks);
    const basics = tasks.filter(({ kind }) => kind === 'lesson' || kind === 'reading').map(({ id }) => id);
    return { offer: describeTrade(plan), basics, problemCount: tasks.filter(isProblemTask).length };
  }
  const before = await readPlan();
  await tradeBasics(await getContext());
  expect(await readPlan()).toEqual({ ...before, offer: undefined });

  await takeExam(ana, 5);
  expect((await readPlan()).offer).toContain('more problems');
  await tradeBasics(await getContext());
  const after = await readPlan();
  expect(after).toMatchObject({ offer: undefined, basics: ['interview-method', 'leadership-principles'] });
  expect(after.problemCount).toBeGreaterThan(before.problemCount);
  await setTaskSkipped('lesson_dynamodb', false, await getContext());
  expect((await readPlan()).basics).toContain('dynamodb');
});
