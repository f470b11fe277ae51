/** Implements the jobs that read what a candidate wrote. */

import { createBrief, isCopyOf, outlineDesign, readFlowDesign } from '@quorum/judge/notation';
import { probeDesign } from '@quorum/judge/probes';
import { requireDefined } from '@quorum/util';
import { getProblemCatalog, type Problem } from '../../content/problems/index.ts';
import { requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import {
  defineJobHandler,
  defineTextJobHandler,
  type JobHandler,
  type WorkerJobDescriptor,
} from '../../infra/workers/job.ts';
import { listDesignFeatures } from './design/features.ts';
import { detectCopyJob, outlineDesignJob, probeDesignJob } from './design/jobs.ts';
import { applyMoveJob, checkEstimateJob } from './jobs.ts';
import { findClarifyingQuestions, listFactTexts } from './reading/clarifying-questions.ts';
import { readEstimateAnswer } from './reading/estimates.ts';
import { listTextsToEmbedJob, matchMessageJob } from './reading/jobs.ts';
import { listRubricTexts, matchRubricPoints } from './reading/rubric-matcher.ts';
import { applyInterviewMove } from './state-machine.ts';

/** Loads the problem first, so that the time that takes is not blamed on the candidate's text. */
function defineProblemHandler<Input extends { readonly problemId: string }, Output>(
  job: WorkerJobDescriptor<Input, Output>,
  read: (input: Input, problem: Problem) => NoInfer<Output>,
): JobHandler {
  return defineJobHandler(job, (input, budget) => {
    const problem = requireDefined(getProblemCatalog().find(input.problemId), 'the problem');
    // The rubric and the fact sheet are loaded on first access.
    void problem.rubric;
    return budget.readText(() => read(input, problem));
  });
}

export const interviewTextJobHandlers: readonly JobHandler[] = [
  defineProblemHandler(listTextsToEmbedJob, ({ message, context }, problem) => ({
    rubricTexts: listRubricTexts(message, problem),
    factTexts: listFactTexts(message, problem, context),
  })),
  defineProblemHandler(matchMessageJob, ({ message, context, rubricVectors, factVectors }, problem) => ({
    ...matchRubricPoints(message, problem, context, rubricVectors),
    questions: findClarifyingQuestions(message, problem, context, factVectors),
  })),
  defineProblemHandler(applyMoveJob, ({ state, move, now }, problem) =>
    applyInterviewMove(state, problem, move, now),
  ),
  defineProblemHandler(checkEstimateJob, ({ quote, estimate, assumptions }, problem) =>
    readEstimateAnswer(quote, estimate, problem, assumptions),
  ),
  defineTextJobHandler(outlineDesignJob, ({ brief, text }) => {
    const { design, errors } = readFlowDesign(brief, text);
    return {
      mistakes: errors,
      tableNames: design.tables.map(({ name }) => name),
      features: listDesignFeatures(design),
    };
  }),
  defineJobHandler(detectCopyJob, async ({ problemId, followUp, text, originals }) => {
    const { specification } = await requireJudgedTarget(problemId, followUp);
    const brief = createBrief(specification);
    const [outline = [], ...others] = [text, ...originals].map((source) => {
      const { design, errors } = readFlowDesign(brief, source);
      return errors.length > 0 ? [] : outlineDesign(specification, design);
    });
    // Either design may be the one that was padded.
    return others.some((other) => other.length > 0 && (isCopyOf(outline, other) || isCopyOf(other, outline)));
  }),
  defineJobHandler(probeDesignJob, async ({ problemId, followUp, text, ...options }, { isExhausted }) => {
    const { specification } = await requireJudgedTarget(problemId, followUp);
    return probeDesign(specification, text, { ...options, shouldStop: isExhausted });
  }),
];
