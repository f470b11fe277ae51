import { beforeEach, expect, it } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import { buildExamItemPool } from '../../../../src/features/exam/rules/items.ts';
import { trackLesson } from '../../../../src/features/plan/rules/tasks/lessons.ts';
import { loadStudyHistory } from '../../../../src/features/plan/views/history.ts';
import {
  allScenarios,
  fullBank,
  type Member,
  openSampleGroup,
  type TestGroup,
} from '../../../support/group/index.ts';
import { answerPost, answerQuestion } from '../../../support/group/steps.ts';

/** Before the upgrade, the bank has only questions that are now retired, at another level. */
const earlierBank = createQuestionBank(
  fullBank.allQuestions
    .filter(({ id, retired }) => retired && id.startsWith('isolation-'))
    .map((question) => ({ ...question, retired: undefined, level: 1 })),
  fullBank.topics,
);

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ bank: earlierBank, scenarios: allScenarios });
  ana = group.join('Ana', { isManager: true });
});

const upgrade = () => group.restart({ bank: fullBank });

it('never chooses a retired question', async () => {
  await upgrade();
  const pool = [...fullBank.filter({}), ...buildExamItemPool(group.services.learning)];
  expect(pool.filter(({ id }) => earlierBank.get(id))).toEqual([]);
});

it('keeps an open post playable, for the same points', async () => {
  await ana.run('/daily post at=18:00 content=questions');
  await ana.run('/daily now');
  expect(await answerPost(ana)).toMatch(/Correct.*10 points/s);
  await upgrade();
  expect(await answerPost(group.join('Ben'))).toMatch(/Correct.*10 points/s);
  await group.advance({ days: 2 });
  expect(ana.read().join()).not.toContain('withdrawn');
});

it('lets an open quiz be finished, and pass its lesson', async () => {
  await ana.run('/quiz count=4');
  await upgrade();
  for (let i = 0; i < 3; i++) {
    expect(await answerQuestion(ana)).toMatch(/Correct.*won’t ask it again/s);
    await ana.press('Next');
  }
  expect(await answerQuestion(ana)).toContain('counts as read');
  const history = await loadStudyHistory({ ...group.services, learner: await ana.loadLearner() });
  expect(trackLesson(getCurriculum(group.services).get('isolation')!, history).completedAt).toBeDefined();
});

it('keeps cards and points, but leaves the cards out of reviews, counts and reminders', async () => {
  await ana.run('/quiz count=2');
  await answerQuestion(ana);
  await ana.press('Next');
  await answerQuestion(ana, false);
  await ana.run('/settings remind=08:30');
  await group.advance({ days: 1 });
  const listReminders = () =>
    ana
      .openDirectMessages()
      .read()
      .filter((text) => /reviews? due/.test(text));
  expect(listReminders()).toHaveLength(1);
  const learner = (await ana.loadLearner())!;
  const loadRecords = () =>
    Promise.all([group.store.cards.listByLearner(learner.id), ana.run('/leaderboard period=all')]);
  const before = await loadRecords();
  expect(before).toMatchObject([{ length: 2 }, expect.stringContaining('Ana')]);

  await upgrade();
  expect(await loadRecords()).toEqual(before);
  await group.advance({ days: 3 });
  expect(listReminders()).toHaveLength(1);
  const { learning } = group.services;
  expect(await learning.countDueReviews(learner, group.now)).toBe(0);
  expect(await learning.listRecalls(learner, group.now)).toEqual([]);
  expect(await ana.run('/review')).not.toContain('[A]');
  await ana.run('/daily now');
  expect(await answerQuestion(ana)).toContain('[Continue]');
});
