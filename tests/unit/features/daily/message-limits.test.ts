import { join } from 'node:path';
import { createRandomStream, generateRunQuestion } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { encodeDiscordReply as encodeForDiscord } from '../../../../adapters/discord/encode.ts';
import { toCreateBody } from '../../../../adapters/discord/message.ts';
import {
  encodeSlackBlocks as encodeForSlack,
  packBlocksIntoSlackMessages,
} from '../../../../adapters/slack/encode.ts';
import type { MessageBlock } from '../../../../src/chat/index.ts';
import { loadQuestionBank } from '../../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import type { Question } from '../../../../src/content/questions/question.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import type { DailyPost } from '../../../../src/features/daily/rules/post.ts';
import { buildPostedQuestionBlocks } from '../../../../src/features/daily/views/question.ts';
import { loadScenarios, projectRoot } from '../../../../src/infra/content-loader.ts';
import { createFakeWorkers } from '../../../support/app/workers.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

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
  isDeleted: false,
  messageId: 'm',
};

function expectSingleMessage(blocks: readonly MessageBlock[]): void {
  const { parts } = encodeForDiscord(blocks, { extras: 'first', dedupeKey: 'd2026-11-22-12345678' });
  expect(parts).toHaveLength(1);
  // Only a plain message has content, which is what a push notification shows.
  expect(toCreateBody(parts[0]!)).toHaveProperty('content');
  expect(packBlocksIntoSlackMessages(encodeForSlack(blocks, () => 'F1'))).toHaveLength(1);
}

describe('a daily question fits in one plain message on every platform, both open and closed', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  const scenarios = await loadScenarios();
  const workers = createFakeWorkers(scenarios);
  const services = { workers, scenarios };
  const frame = {
    status: 'Play privately · 300 played · 200 wrote answers · closes <t:1795348800:f>',
    otherButtons: ['Previous', 'Study this unit'].map((label) => ({ action: 'daily:mine:1', label })),
  };
  async function expectBothToFit(question: Question): Promise<void> {
    for (const isOpen of [true, false])
      expectSingleMessage(
        await buildPostedQuestionBlocks(dailyPost, question, { ...frame, isOpen }, services),
      );
  }
  it.each(sampleSweep(bank.questions, 60).map((question) => ({ id: question.id, question })))(
    'for the bank question $id',
    ({ question }) => expectBothToFit(question),
  );

  it.each(sampleSweep(listUnits(), 2))(
    'for the questions and twins of the unit $id',
    async ({ questions }) => {
      for (const question of questions.flatMap(({ id }) => [bank.get(id), bank.getTwin(id)]))
        if (question) await expectBothToFit(question);
    },
  );

  const generators = createQuestionGeneratorRegistry(scenarios, async (scenario, id, seed) =>
    generateRunQuestion(scenarios.get(scenario), id, seed),
  );
  it.each(sampleSweep(generators.all, 8))('for the generated question $id', async ({ id }) => {
    const questionId = await generators.createInstanceId(id, createRandomStream(7, id));
    const question = questionId === undefined ? undefined : await generators.getQuestion(questionId);
    expect(['choice', 'number']).toContain(question?.kind);
    await expectBothToFit(question!);
  });
});
