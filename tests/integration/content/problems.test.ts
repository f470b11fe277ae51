// @module-tag slow

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { getProblemCatalog } from '../../../src/content/problems/index.ts';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import { checkProblemCatalog } from '../../../tools/content/problems.ts';

it('passes `npm run check -- content --problems`', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  const ids = getProblemCatalog().problems.map(({ id }) => id);
  expect((await checkProblemCatalog(bank, await loadScenarios(), ids)).problems).toEqual([]);
});
