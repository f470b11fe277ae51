/** Judges a design by the exam's one extra rule, that every service states its instances, and then as usual. */
import { judgeDesign } from '@quorum/judge';
import { createBrief, type NotationError, readFlowDesign } from '@quorum/judge/notation';
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { createExamSpecification } from './specification.ts';
import type { DesignTask } from './variants.ts';

/** A service that the judge sizes would fit every load, so one design could pass them all. */
export function findTextErrors(task: DesignTask, text: string): readonly NotationError[] {
  const { design, errors } = readFlowDesign(createBrief(createExamSpecification(task)), text);
  if (errors.length > 0) return errors;
  return design.components
    .filter(({ type, size }) => type === 'service' && size.instances === undefined)
    .map(({ name, line }) => ({
      line,
      message: `In the exam, you size every service yourself. Declare this one with a line such as \`${name}: service, 3 instances\`.`,
    }));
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
