import { beforeEach, expect, it, vi } from 'vitest';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import { getOptionKeys } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { buildExamItemPool } from '../../../../src/features/exam/rules/items.ts';
import { generateStubQuestion } from '../../../support/exam/examinees.ts';
import {
  allScenarios,
  fullBank,
  type Member,
  openSampleGroup,
  type TestGroup,
} from '../../../support/group/index.ts';
import { answerQuestion, play } from '../../../support/group/steps.ts';

const bank = fullBank;
let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ bank });
  ana = group.join('Ana', { isManager: true });
});

/** Only a debrief or a list of weak spots offers a particular question. */
const drill = (id: string) => ana.forgePress(`quiz:drill:${id}`);

it.each(['daily-users-to-rate', 'caching-hourly-spike'])(
  'alternates %s with its twin on one card',
  async (id) => {
    await drill(id);
    for (const question of [bank.get(id)!, bank.getTwin(id)!, bank.get(id)!]) {
      const verdict = await answerQuestion(ana, false);
      expect(verdict).toContain(question.followUp);
      expect(verdict).toContain('[Read: ');
      expect(verdict).not.toContain(question.strongAnswer);
      expect(await ana.press('Show a strong answer')).toContain(question.strongAnswer);
      await group.advance({ days: 1 });
      await ana.run('/review');
    }
    expect(await group.store.cards.listByLearner(await ana.getLearnerId())).toMatchObject([
      { question: id, reps: 3 },
    ]);
  },
);

it.each([
  ['checkout-review-bug', true],
  ['key-value-store-review-bug', false],
])('offers the fixes for %s once it is answered, without opening a model answer', async (id, isJudged) => {
  const recordView = vi.spyOn(group.store.designSubmissions, 'recordAnswerView');
  await drill(id);
  expect(await ana.forgePress('quiz:fix:1:0')).toContain('Answer the question first');
  expect(await ana.press('I don’t know')).toContain('[Which fix do you approve?]');
  expect(await ana.press('Which fix do you approve?')).toContain('[C]');
  const result = await ana.press('A');
  expect(result).toMatch(/correct\./i);
  expect(result.includes('The judge')).toBe(isJudged);
  expect(recordView).not.toHaveBeenCalled();
});

it('leads from a missed question to the section that teaches its answer', async () => {
  await drill('s3-writers-of-an-invoice');
  await ana.press('I don’t know');
  expect(await ana.press(/^Read: /)).toContain('A PUT is atomic');
});

it('offers no section if none teaches the answer', async () => {
  await drill('restore-across-shards');
  const verdict = await ana.press('I don’t know');
  expect(verdict).toContain('Snapshot payments first');
  expect(verdict).not.toContain('[Read: ');
});

it('names the lesson of a section whose heading is as general as “Trade-offs”', async () => {
  await drill('cap-who-may-book');
  expect(await ana.press('I don’t know')).toMatch(/\[Read: [^\]]*CAP/);
});

it('explains a fix’s rejection without the names and sizes in its hidden design', async () => {
  const { id } = listUnits()
    .find((unit) => unit.id === 'rate-limits')!
    .questions.at(-1)!;
  await drill(id);
  await ana.press('I don’t know');
  await ana.press('Which fix do you approve?');
  for (const fix of ['A', 'B', 'C'].map((letter) => ana.findControl(letter)))
    expect(await ana.press(fix)).not.toMatch(/“db”|\d cores/);
});

it('leaves twins and fixes out of what quizzes, posts and the exam choose from', () => {
  const pool = [...bank.filter({}), ...buildExamItemPool(group.services.learning)];
  expect(pool.filter(({ id }) => bank.get(id)?.twinOf ?? bank.get(id)?.fixFor)).toEqual([]);
});

it('keeps an open post, its season and its card when the syllabus replaces its question', async () => {
  const { questions } = listUnits()[0]!;
  const current = { ...questions[0]! };
  const replaced = bank.get('cache-stampede')!;
  Object.assign(questions[0]!, { id: replaced.id });
  try {
    await ana.run('/daily post at=18:00 content=season');
    await ana.run('/daily now');
  } finally {
    Object.assign(questions[0]!, current);
  }
  expect(await ana.press('A')).toMatch(/correct/i);
  await group.advance({ days: 5 });
  expect((await group.store.dailyPosts.get(2))?.question).toBe(questions[1]!.id);
  expect(await ana.run('/review')).toContain(replaced.prompt.slice(0, 30));
});

const loadStrongAnswer = (member: Member, fixKey?: string) =>
  member.callEndpoint('quiz/strong-answer', { sessionId: 1, position: 0, fixKey });

it('shows a strong answer only to its learner, after the answer and outside an exam', async () => {
  const { id, strongAnswer } = bank.get('caching-hourly-spike')!;
  expect(await drill(id)).not.toContain('strong answer');
  expect(await ana.forgePress('quiz:strong:1:0')).toContain('Answer the question first');
  await expect(loadStrongAnswer(ana)).rejects.toThrow('Answer the question first');
  await answerQuestion(ana);
  expect(await loadStrongAnswer(ana)).toEqual({ markdown: strongAnswer });
  expect(await group.join('Ben').forgePress('quiz:strong:1:0')).toContain('someone else');
  await group.restart({ generators: createQuestionGeneratorRegistry(allScenarios, generateStubQuestion) });
  await play(ana, '/assess start', 'Start exam');
  await expect(ana.press('Show a strong answer')).rejects.toThrow('during an exam');
  await expect(loadStrongAnswer(ana)).rejects.toThrow('during an exam');
});

it('offers the strong answer on the back of a flashcard', async () => {
  await drill('daily-users-to-rate');
  await ana.press('I don’t know');
  await group.advance({ days: 1 });
  expect(await play(ana, '/review', 'Show answer', 'Show a strong answer')).toContain(
    bank.getTwin('daily-users-to-rate')!.strongAnswer,
  );
});

it('offers a fix’s strong answer only with the right fix', async () => {
  const fix = bank.getFix('key-value-store-review-bug')!;
  await drill(fix.fixFor!);
  await play(ana, 'I don’t know', 'Which fix do you approve?');
  expect(await answerQuestion(ana, false)).not.toContain('strong answer');
  const wrongKey = getOptionKeys(fix).find((_, i) => fix.kind === 'choice' && !fix.options[i]!.isCorrect);
  await expect(loadStrongAnswer(ana, wrongKey)).rejects.toThrow('the right fix');
  await answerQuestion(ana);
  expect(await ana.press('Show a strong answer')).toContain(fix.strongAnswer);
});

it.each([
  ['R=3', '**Correct'],
  ['read quorum: about 3', '**Correct'],
  ['R = 4', '**Incorrect'],
  ['R = 3 or 4', 'single number'],
  ['R=3, W=3', 'single number'],
  ['R != 3', 'single number'],
])('reads a number that comes with its name: %s', async (number, expected) => {
  await drill('quorum-minimum-read');
  expect(await ana.fill('Answer', { number }).catch(String)).toContain(expected);
});
