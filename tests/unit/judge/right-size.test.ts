// @module-tag slow

import { estimateRightSizedCost } from '@quorum/judge';
import { expect, it } from 'vitest';
import { requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';

it('gives the same tables and steps one cost, whatever their services and sizes', async () => {
  const { specification, answers } = await requireJudgedTarget('amazon-locker');
  const { text } = answers[1]!;
  const costs = [
    text,
    `api: service, 2 instances\n${text.replace(/^(on change.*):$/m, '$1, in api:')}`,
    text.replace('2 vCPUs', '16 vCPUs, 2 replicas'),
  ].map((design) => estimateRightSizedCost(specification, design));
  expect(costs).toEqual([592, 592, 592]);
});
