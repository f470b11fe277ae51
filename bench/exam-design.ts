import { simulateAndEvaluateDesign } from '../src/design/verdict/evaluate.ts';
import {
  createDesignTaskFaultRunConfig,
  validateAndApplyTaskTargets,
} from '../src/features/exam/design-task.ts';
import {
  computeReferenceSizing,
  createReferenceDesign,
  DESIGN_VARIANT_COUNT,
} from '../src/features/exam/design-variants.ts';
import type { BenchmarkResult } from './result.ts';

const COPIED_DESIGN_COUNT = 36;

/** Grades a design as the learner's submission, under faults that depend on the learner. */
const isPassingDesign = (text: string, learnerId: number): boolean =>
  simulateAndEvaluateDesign(
    createDesignTaskFaultRunConfig(validateAndApplyTaskTargets(text, learnerId), learnerId),
  ).report.targets.every(({ verdict }) => verdict === 'met');

/**
 * Solves every variant of the design task, and measures how often a learner passes by copying all the decisions
 * of the next learner's solution into their own task.
 */
export function benchmarkExamDesignTasks(): BenchmarkResult[] {
  const learnerIds = Array.from({ length: DESIGN_VARIANT_COUNT }, (_, i) => i);
  const solved = learnerIds.filter((id) => isPassingDesign(createReferenceDesign(id), id));
  const copied = learnerIds
    .slice(0, COPIED_DESIGN_COUNT)
    .filter((id) => isPassingDesign(createReferenceDesign(id, computeReferenceSizing(id + 1)), id));
  return [
    {
      name: 'design variants solved by the reference design',
      value: solved.length,
      unit: 'variants',
      target: `${DESIGN_VARIANT_COUNT}`,
      ok: solved.length === DESIGN_VARIANT_COUNT,
    },
    {
      name: 'designs that pass with the sizing of another variant',
      value: copied.length,
      unit: `of ${COPIED_DESIGN_COUNT}`,
    },
  ];
}
