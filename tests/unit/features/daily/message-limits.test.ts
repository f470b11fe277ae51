import { join } from 'node:path';
import { createRandomStream, generateRunQuestion } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { encodeDiscordReply as encodeForDiscord } from '../../../../adapters/discord/encode.ts';
import { DISCORD_LIMITS } from '../../../../adapters/discord/limits.ts';
import { getDiscordMessageText } from '../../../../adapters/discord/message.ts';
import {
  encodeSlackBlocks as encodeForSlack,
  packBlocksIntoSlackMessages,
} from '../../../../adapters/slack/encode.ts';
import { buttons, type MessageBlock, text } from '../../../../src/chat/index.ts';
import { loadQuestionBank } from '../../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import type { Question } from '../../../../src/content/questions/question.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import {
  buildClosedQuestionBlocks,
  buildOpenQuestionBlocks,
} from '../../../../src/features/daily/present.ts';
import { addSeasonBlocks } from '../../../../src/features/daily/season/present.ts';
import type { DailyPost } from '../../../../src/features/daily/store/daily-posts.ts';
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
  messageId: 'm',
};

function expectSingleMessage(blocks: readonly MessageBlock[]): void {
  const { parts } = encodeForDiscord(blocks, { extras: 'first', dedupeKey: 'd2026-11-22-12345678' });
  expect(parts).toHaveLength(1);
  expect(getDiscordMessageText(parts[0]!.body).length).toBeLessThanOrEqual(DISCORD_LIMITS.text);
  expect(packBlocksIntoSlackMessages(encodeForSlack(blocks, () => 'F1'))).toHaveLength(1);
}

describe('a daily question fits in one message on every platform, both open and closed', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  const scenarios = await loadScenarios();
  const workers = createFakeWorkers(scenarios);
  const services = { workers };
  const result = `12 of 40 got it: ${'A rather long name, '.repeat(8)}and 4 more.`;
  const topThree = `**Top three this week:** ${'A rather long name (100) · '.repeat(5)}`;
  const recap = [
    text(`**Yesterday:** ${result}\n${topThree}\nThe group’s streak is 100 days.`),
    buttons({ action: 'daily:mine:1', label: 'Previous question' }),
  ];
  async function expectBothToFit(question: Question): Promise<void> {
    expectSingleMessage([...(await buildOpenQuestionBlocks(dailyPost, question, 40, services)), ...recap]);
    expectSingleMessage(
      await buildClosedQuestionBlocks(dailyPost, question, { playerCount: 40, result }, services),
    );
  }
  it.each(sampleSweep(bank.questions, 60).map((question) => ({ id: question.id, question })))(
    'for the bank question $id',
    ({ question }) => expectBothToFit(question),
  );

  it.each(sampleSweep(listUnits(), 2))(
    'with what the season adds in the unit $id',
    async ({ id, questions }) => {
      for (const slot of [3, 4]) {
        // After an outage, the design review has the simulation too.
        const post = { ...dailyPost, season: { unitId: id, number: 12, slot, hasSimulation: true } };
        const blocks = await buildOpenQuestionBlocks(post, bank.get(questions[slot]!.id)!, 40, services);
        expectSingleMessage([...(await addSeasonBlocks(blocks, post, { scenarios, workers })), ...recap]);
      }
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
