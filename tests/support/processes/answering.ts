/**
 * Answers questions forever and writes each answer's event id to stdout once it is stored. It runs as a
 * separate process so that a test can kill it: `node answering.mjs <database url> <run>`.
 */

import { openStore } from '../../../src/app/store/index.ts';
import { createQuestionBank } from '../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../src/content/questions/parse.ts';
import { createLearningService } from '../../../src/features/practice/flows/learning.ts';
import { SAMPLE_QUESTION_SOURCES } from '../app/questions.ts';

const [url = '', run = ''] = process.argv.slice(2);
const store = await openStore(url);
const bank = createQuestionBank([parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md')]);
const learning = createLearningService({ store, bank });
const person = { platform: 'page', workspaceId: 'page', id: 'ana', name: 'Ana' } as const;
const learner = await store.learners.getOrCreate(person, 0);

for (let i = 0; ; i++) {
  const now = Number(run) * 86_400_000 + i * 1000;
  const item = await learning.startDrill(learner, ['one-vote'], now);
  if (!item) throw new Error('nothing to answer');
  const eventKey = `${run}-${i}`;
  // Each answer is delivered twice, as a platform does when it misses an acknowledgment.
  for (let delivery = 0; delivery < 2; delivery++) {
    await learning.submitAnswer(
      item,
      { kind: 'choice', option: i % 3 },
      { learner, scope: 'page:page', eventKey, now },
    );
    process.stdout.write(`${eventKey}\n`);
  }
}
