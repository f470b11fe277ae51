/** Implements the jobs that parse a candidate's design. */
import { defineTextJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { chooseInitialDesign, validateAndApplyTaskTargets } from './design-task.ts';
import { chooseInitialDesignJob, validateExamDesignJob } from './jobs.ts';

export const examTextJobHandlers: readonly JobHandler[] = [
  defineTextJobHandler(validateExamDesignJob, ({ text, learnerId }) =>
    validateAndApplyTaskTargets(text, learnerId),
  ),
  defineTextJobHandler(chooseInitialDesignJob, ({ previousText, learnerId }) =>
    chooseInitialDesign(previousText, learnerId),
  ),
];
