import { beforeEach, expect, it } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import type { Question } from '../../../../src/content/questions/index.ts';
import { EXAM_RULES } from '../../../../src/features/exam/rules/item-selection.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { generateStubQuestion } from '../../../support/exam/examinees.ts';
import { allScenarios, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});

const original = sampleBank.get('one-vote')!;
const twin = { ...original, id: 'twin', twinOf: original.id };

const generators = createQuestionGeneratorRegistry(allScenarios, generateStubQuestion);

/** Without generators, the exam can draw only from these questions. */
const replaceBank = (...questions: Question[]) =>
  group.restart({ bank: createQuestionBank(questions), generators: { ...generators, all: [] } });

/** Starts an exam whose first questions are generated, as its rules require, and whose third comes from the pair. */
async function startExam(seenId?: string) {
  const { store } = group;
  await replaceBank(original, twin);
  const learner = await store.learners.getOrCreate(ana.user, group.now);
  if (seenId) await group.services.learning.openSession(learner, 'quiz', [seenId], {}, group.now);
  await group.restart({ bank: createQuestionBank([]), generators });
  const skip = () => {
    group.now += 20_000;
    return ana.press('I don’t know');
  };
  await ana.run('/assess start');
  await ana.press('Start exam');
  await skip();
  await replaceBank(original, twin);
  await skip();
  return { loadThirdItem: async () => (await store.exams.listByLearner(learner.id))[0]!.items[2] };
}

it.each([original.id, twin.id])('asks neither of a pair once the candidate has seen %s', async (id) => {
  const { loadThirdItem } = await startExam(id);
  expect(await loadThirdItem()).toBeUndefined();
});

it.each([
  ['become a twin', { twinOf: 'new' }],
  ['been retired', { retired: true }],
] as const)(
  'accepts the answer to an open question that has since %s at another level',
  async (_name, change) => {
    const { loadThirdItem } = await startExam();
    expect(await loadThirdItem()).toMatchObject({ id: original.id });
    await replaceBank({ ...original, id: 'new' }, { ...original, ...change, level: 1 });
    group.now += 20_000;
    await ana.press('A');
    expect(await loadThirdItem()).toMatchObject({
      id: original.id,
      level: original.level,
      answer: { at: group.now },
    });
  },
);

it.each([true, false])(
  'prefers a pair only if the candidate has never answered it (%s)',
  async (isUnseenPair) => {
    if (!isUnseenPair) {
      await earnPoints(ana);
      group.now += 2 * EXAM_RULES.repeatWindowMs;
    }
    const { loadThirdItem } = await startExam();
    expect(await loadThirdItem()).toMatchObject({ id: original.id, isUnseenPair });
  },
);
