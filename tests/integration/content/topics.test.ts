// @module-tag slow

import { join } from 'node:path';
import { createScenarioRegistry } from '@quorum/sim';
import { expect, it } from 'vitest';
import exampleScenario from '../../../docs/example-scenario/scenario.ts';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { findUnknownTopics } from '../../../tools/content/lessons.ts';

it('the content check rejects an unknown topic and lists the valid ones', async () => {
  const bank = await loadQuestionBank(join(projectRoot, 'questions'));
  const check = (topic: string) =>
    findUnknownTopics({ lessons: [] }, createScenarioRegistry([{ ...exampleScenario, topic }]), bank);
  expect(check(exampleScenario.topic)).toEqual([]);
  expect(check('messaging')).toEqual([expect.stringMatching(/`messaging`.*\bpatterns\b/)]);
});
