/** Implements the jobs of `jobs.ts`, which read what a candidate wrote. */

import { readFlowDesign } from '@quorum/judge/notation';
import { probeDesign } from '@quorum/judge/probes';
import { requireDefined } from '@quorum/util';
import { getProblemCatalog, type Problem } from '../../content/problems/index.ts';
import { requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import { readDrawing } from '../../drawings/board.ts';
import {
  defineJobHandler,
  defineTextJobHandler,
  type JobHandler,
  type WorkerJobDescriptor,
} from '../../infra/workers/job.ts';
import {
  findMistakesJob,
  listTextsToEmbedJob,
  probeDesignJob,
  readDrawingJob,
  readMessageJob,
} from './jobs.ts';
import { findClarifyingQuestions, listFactTexts } from './parsing/clarifying-questions.ts';

/** Loads the problem first, so that the time that takes is not blamed on the candidate's text. */
function defineProblemHandler<Input extends { readonly problemId: string }, Output>(
  job: WorkerJobDescriptor<Input, Output>,
  read: (input: Input, problem: Problem) => NoInfer<Output>,
): JobHandler {
  return defineJobHandler(job, (input, budget) => {
    const problem = requireDefined(getProblemCatalog().find(input.problemId), 'the problem');
    // A problem's files are parsed on first access.
    void [problem.rubric, problem.modelAnswer];
    return budget.readText(() => read(input, problem));
  });
}

export const interviewJobHandlers: readonly JobHandler[] = [
  defineProblemHandler(listTextsToEmbedJob, ({ message }, problem) => listFactTexts(message, problem)),
  defineProblemHandler(readMessageJob, ({ message, vectors }, problem) => ({
    questions: findClarifyingQuestions(message, problem, vectors),
  })),
  defineTextJobHandler(readDrawingJob, (source) => readDrawing(source)),
  defineTextJobHandler(findMistakesJob, ({ brief, text }) => readFlowDesign(brief, text).errors),
  defineJobHandler(probeDesignJob, async ({ problemId, followUp, text, seed }, { isExhausted }) => {
    const { specification } = await requireJudgedTarget(problemId, followUp);
    return probeDesign(specification, text, { seed, shouldStop: isExhausted });
  }),
];
