import { judgeExamDesign } from '../src/features/exam/rules/design/grading.ts';
import { DESIGN_VARIANTS } from '../src/features/exam/rules/design/variants.ts';
import {
  computeCostFloor,
  createTask,
  listVariantsAtOrBelow,
  solveVariant,
} from '../tests/support/exam/design-exam.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

/** Solves every variant of the design exam, and computes how many of them any one design could pass. */
export function benchmarkExamDesignTasks(): BenchmarkResult[] {
  const count = DESIGN_VARIANTS.length;
  const solved = DESIGN_VARIANTS.filter(
    (variant) => judgeExamDesign(createTask(variant), solveVariant(variant)).verdict === 'accepted',
  );
  const bound = Math.max(
    ...DESIGN_VARIANTS.map(
      (highest) =>
        listVariantsAtOrBelow(highest).filter(
          (one) => createTask(one).monthlyBudget >= computeCostFloor(highest),
        ).length,
    ),
  );
  return [
    {
      name: 'design variants solved by the reference design',
      value: solved.length,
      unit: 'variants',
      target: `${count}`,
      ok: solved.length === count,
    },
    {
      name: 'the most design variants that one design could pass',
      value: bound,
      unit: `of ${count}`,
      target: `at most ${count / 10}`,
      ok: bound <= count / 10,
    },
  ];
}
