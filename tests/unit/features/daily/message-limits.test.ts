import { join } from 'node:path';
import { createRandomStream, generateRunQuestion } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { encodeDiscordReply as encodeForDiscord } from '../../../../adapters/discord/encode.ts';
import { DISCORD_LIMITS } from '../../../../adapters/discord/limits.ts';
import {
  encodeSlackBlocks as encodeForSlack,
  packBlocksIntoSlackMessages,
} from '../../../../adapters/slack/encode.ts';
import type { MessageBlock } from '../../../../src/chat/index.ts';
import { loadQuestionBank } from '../../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import type { LearnerResponse, Question } from '../../../../src/content/questions/question.ts';
import {
  buildClosedPostBlocks,
  buildDailyPostBlocks,
  scoreDailyAnswers,
} from '../../../../src/features/daily/present.ts';
import { buildDailyResultAnnouncement } from '../../../../src/features/daily/result.ts';
import type { DailyAnswerWithLearnerName } from '../../../../src/features/daily/store/daily-answers.ts';
import type { DailyPost } from '../../../../src/features/daily/store/daily-posts.ts';
import { loadScenarios, projectRoot } from '../../../../src/infra/content-loader.ts';
import { sampleSweep } from '../../../support/sweep.ts';
import { createFakeWorkers } from '../../../support/workers.ts';

/**
 * A daily post is edited in place when it closes, so content that overflowed one message would be posted
 * repeatedly.
 */
const dailyPost: DailyPost = {
  id: 12_345_678,
  schedule: 1,
  day: '2026-11-22',
  at: 0,
  closesAt: 1_795_348_800_000,
  question: 'x',
  leaseExpiresAt: 0,
  attemptCount: 0,
  messageId: 'm',
};

const createResponse = (question: Question): LearnerResponse => {
  switch (question.kind) {
    case 'choice':
      return { kind: 'choice', option: 0 };
    case 'multi':
      return { kind: 'multi', options: [0, 1] };
    case 'order':
      return { kind: 'order', order: question.items.map((_, i) => i) };
    case 'number':
      return { kind: 'number', value: question.answer.value, rawText: 'it' };
    case 'text':
      return { kind: 'text', text: 'words '.repeat(300), covered: [] };
  }
};
const createAnswers = (question: Question): DailyAnswerWithLearnerName[] =>
  Array.from({ length: 40 }, (_, i) => ({
    postId: dailyPost.id,
    learner: i,
    response: createResponse(question),
    at: 0,
    day: dailyPost.day,
    changeCount: 0,
    name: `A person with a rather long name ${i}`,
    hidden: i % 9 === 0,
  }));

function expectSingleMessage(blocks: readonly MessageBlock[]): void {
  const { parts } = encodeForDiscord(blocks, { extras: 'first', dedupeKey: 'd2026-11-22-12345678' });
  expect(parts).toHaveLength(1);
  expect(parts[0]!.body.content.length).toBeLessThanOrEqual(DISCORD_LIMITS.text);
  expect(packBlocksIntoSlackMessages(encodeForSlack(blocks, () => 'F1'))).toHaveLength(1);
}

describe('a daily question fits in one message on every platform, both open and closed', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  const scenarios = await loadScenarios();
  const workers = createFakeWorkers(scenarios);
  const services = { workers };
  const previousResult = { postId: 1, tally: { answerCount: 40, correctCount: 12 } };
  it.each(sampleSweep(bank.questions, 60).map((question) => ({ id: question.id, question })))(
    'for the bank question $id',
    async ({ question }) => {
      expectSingleMessage(await buildDailyPostBlocks(dailyPost, question, previousResult, services));
      expectSingleMessage(
        await buildClosedPostBlocks(dailyPost, question, createAnswers(question), 'abcdefg', services),
      );
      expectSingleMessage(
        await buildDailyResultAnnouncement(
          dailyPost,
          question,
          scoreDailyAnswers(question, createAnswers(question)),
          services,
        ),
      );
    },
  );

  const generators = createQuestionGeneratorRegistry(scenarios, async (scenario, id, seed) =>
    generateRunQuestion(scenarios.get(scenario), id, seed),
  );
  it.each(sampleSweep(generators.all, 8))('for the generated question $id', async ({ id }) => {
    const questionId = await generators.createInstanceId(id, createRandomStream(7, id));
    const question = questionId === undefined ? undefined : await generators.getQuestion(questionId);
    expect(['choice', 'number']).toContain(question?.kind);
    expectSingleMessage(await buildDailyPostBlocks(dailyPost, question!, previousResult, services));
    expectSingleMessage(
      await buildClosedPostBlocks(dailyPost, question!, createAnswers(question!), 'abcdefg', services),
    );
  });
});
