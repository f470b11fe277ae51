import type { GeneratedQuestion, ScenarioRegistry } from '@quorum/sim';
import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { crossFeatureActions } from '../../../../src/bot/links.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import { trackLesson } from '../../../../src/features/plan/rules/tasks/lessons.ts';
import { loadStudyHistory } from '../../../../src/features/plan/views/history.ts';
import {
  allScenarios,
  fullBank,
  type Member,
  openSampleGroup,
  type TestGroup,
} from '../../../support/group/index.ts';

const RETIRED_IDS = ['hot-key-split', 'burst-length', 'who-is-short', 'transaction-conflict'].map(
  (name) => `dynamodb-${name}`,
);

const QUESTION: GeneratedQuestion = {
  topic: 'aws',
  level: 2,
  prompt: 'How long does the burst capacity last?',
  choices: [],
  answer: '150 s ± 0 s',
  explanation: 'It is a token bucket.',
  sources: ['Amazon DynamoDB Developer Guide'],
};

/** Before the upgrade, the only questions come from generators that no longer exist. */
const earlierScenarios = {
  ids: ['dynamodb'],
  get: () => ({ calculations: RETIRED_IDS.map((id) => ({ id, topic: 'aws', level: 2 })) }),
} as unknown as ScenarioRegistry;

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({
    bank: createQuestionBank([], fullBank.topics),
    scenarios: allScenarios,
    generators: createQuestionGeneratorRegistry(earlierScenarios, async () => QUESTION),
  });
  ana = group.join('Ana', { isManager: true });
});

const upgrade = () => group.restart({ bank: fullBank, generators: undefined });
const answer = (member: Member, number = '150') => member.fill('Answer', { number });

async function takeQuiz(number?: string): Promise<string> {
  await ana.run('/quiz topic=aws count=4');
  for (let i = 0; i < 3; i++) {
    await answer(ana, number);
    await ana.press('Next');
  }
  return answer(ana, number);
}

it('keeps a lesson finished, and the points and the season’s count', async () => {
  const from = group.now;
  expect(await takeQuiz()).toContain('*DynamoDB* counts as read');
  const loadRecords = async () => {
    const learner = (await ana.loadLearner())!;
    const history = await loadStudyHistory({ ...group.services, learner });
    const lesson = getCurriculum(group.services).get('dynamodb')!;
    return [
      trackLesson(lesson, history).completedAt,
      await ana.run('/leaderboard period=all'),
      /You got.*/.exec(
        await ana.forgePress(crossFeatureActions.plan.summary.id({ from, to: from + DAY_MS })),
      )?.[0],
    ];
  };
  const before = await loadRecords();
  expect(before).toEqual([
    from,
    expect.stringContaining('Ana'),
    expect.stringContaining('**4** of 4 answers'),
  ]);
  await upgrade();
  expect(await loadRecords()).toEqual(before);
});

it('leaves its cards out of reviews, reminders, Weak spots and the Anki export', async () => {
  await takeQuiz('1');
  await ana.run('/settings remind=08:30');
  await group.advance({ days: 1 });
  const countReminders = () =>
    ana
      .openDirectMessages()
      .read()
      .filter((text) => /reviews? due/.test(text)).length;
  const countDue = async () => group.services.learning.countDueReviews((await ana.loadLearner())!, group.now);
  expect([countReminders(), await countDue()]).toEqual([1, 4]);

  await upgrade();
  await group.advance({ days: 3 });
  expect([countReminders(), await countDue()]).toEqual([1, 0]);
  for (const command of ['/review', '/progress', '/progress weak', '/plan', '/privacy export'])
    expect(await ana.run(command), command).not.toMatch(/burst|gen\/|Anki|\d reviews?/);
});

it('keeps an open post playable, and promises no review', async () => {
  await ana.run('/daily post at=18:00 content=questions topic=aws runs=100');
  await ana.run('/daily now');
  await upgrade();
  expect(await answer(ana)).toMatch(/Correct.*10 points/s);
  expect(await ana.press('Details')).toContain('won’t ask it again');
});

it('ends an open quiz with its score so far', async () => {
  await ana.run('/quiz topic=aws count=4');
  await answer(ana);
  await ana.press('Next');
  await upgrade();
  expect(await answer(ana)).toMatch(/^That question was withdrawn\.\n.*1 of 1 correct/s);
});
