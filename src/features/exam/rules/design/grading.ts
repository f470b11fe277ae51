/** Judges a design by the exam's three extra rules, and then as usual. */
import { judgeDesign, listAmbiguousUpdates } from '@quorum/judge';
import {
  createBrief,
  flattenStatements,
  type NotationError,
  normalizeDesign,
  readFlowDesign,
} from '@quorum/judge/notation';
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { createExamSpecification } from './specification.ts';
import type { DesignTask } from './variants.ts';

/**
 * Two rules keep one design from fitting every load. A service that the judge sizes would grow with it, and the judge
 * estimates background work low, which could hide the CPU time of `verify`. The third settles what each `update` means
 * before any test runs. The judge would ask only once it had found a bug, which would make a wrong design free to try.
 */
export function findTextErrors(task: DesignTask, text: string): readonly NotationError[] {
  const brief = createBrief(createExamSpecification(task));
  const { design, errors } = readFlowDesign(brief, text);
  if (errors.length > 0) return errors;
  const unsized = design.components
    .filter(({ type, size }) => type === 'service' && size.instances === undefined)
    .map(({ name, line }) => ({
      line,
      message: `In the exam, you size every service yourself. Declare this one with a line such as \`${name}: service, 3 instances\`.`,
    }));
  const misplaced = design.flows
    .filter(({ trigger }) => trigger.kind !== 'operation' || trigger.operation !== 'vote')
    .flatMap(({ statements }) => flattenStatements(statements))
    .filter(({ verb }) => verb === 'call')
    .map(({ line }) => ({
      line,
      message: 'The reply to a vote depends on `verify`, so only `on vote` may call it.',
    }));
  return [...unsized, ...misplaced, ...listAmbiguousUpdates(normalizeDesign(brief, design))];
}

/** It can take seconds of CPU time, so a server must call it in a worker. */
export function judgeExamDesign(task: DesignTask, text: string, shouldStop?: () => boolean): Verdict {
  const specification = createExamSpecification(task);
  const errors = findTextErrors(task, text);
  return errors.length > 0
    ? {
        ...createUnjudgedVerdict('No test runs until the text is corrected.', specification.notJudged),
        errors,
      }
    : judgeDesign(specification, text, { shouldStop });
}
