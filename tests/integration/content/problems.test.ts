import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import { checkProblemCatalog } from '../../../tools/content/problems.ts';

it('passes `npm run check -- content --problems`', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  expect(checkProblemCatalog(bank, await loadScenarios()).problems).toEqual([]);
});
