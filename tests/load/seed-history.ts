/**
 * Seeds the store with earlier answers, so that reviews are due and leaderboards are not empty when a test
 * starts.
 */
import { join } from 'node:path';
import { openStore } from '../../src/app/store/index.ts';
import type { ChatUser } from '../../src/chat/index.ts';
import { loadQuestionBank } from '../../src/content/questions/bank.ts';
import { createLearningService } from '../../src/features/practice/flows/learning.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';

const DAY_MS = 86_400_000;
const CONCURRENCY = 32;
const bank = await loadQuestionBank(join(projectRoot, 'questions'));
/** A pair is left out, because its review has the same options and another answer. */
export const choiceQuestions = bank.questions
  .filter((question) => question.kind === 'choice')
  .filter(({ id }) => !bank.getTwin(id));

/** Records `answers` correct answers for each user, `perDay` per day, ending two months ago. */
export async function seedAnswerHistory(
  url: string,
  people: readonly ChatUser[],
  answers: number,
  perDay = answers,
): Promise<void> {
  const store = await openStore(url);
  const learning = createLearningService({ store, bank });
  const startTime = Date.now() - (60 + answers / perDay) * DAY_MS;
  const learn = async (person: ChatUser) => {
    const learner = await store.learners.getOrCreate(person, Math.round(startTime), () => 'UTC');
    for (let i = 0; i < answers; i++) {
      const { id, options } = choiceQuestions[(i * 37) % choiceQuestions.length]!;
      const now = Math.round(startTime) + Math.floor(i / perDay) * DAY_MS + i * 60_000;
      const drillItem = (await learning.startDrill(learner, [id], now))!;
      await learning.submitAnswer(
        drillItem,
        { kind: 'choice', option: options.findIndex(({ isCorrect }) => isCorrect) },
        {
          learner,
          scope: `${person.platform}:${person.workspaceId}`,
          channel: person.workspaceId,
          eventKey: `past:${person.id}:${i}`,
          now: now + 30_000,
        },
      );
    }
  };
  for (let i = 0; i < people.length; i += CONCURRENCY)
    await Promise.all(people.slice(i, i + CONCURRENCY).map(learn));
  await store.close();
}
