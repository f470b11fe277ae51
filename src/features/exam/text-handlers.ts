/** Implements the jobs of the design exam. The main thread never parses a text that a candidate wrote. */
import { BudgetExhaustedError } from '../../infra/workers/errors.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { examBudgetJob, examJudgeJob } from './jobs.ts';
import { computeBudget } from './rules/design/budget.ts';
import { findTextErrors, judgeExamDesign } from './rules/design/grading.ts';

export const examTextJobHandlers: readonly JobHandler[] = [
  defineJobHandler(examBudgetJob, computeBudget),
  defineJobHandler(examJudgeJob, ({ task, text }, { readText, isExhausted }) => {
    // The tests poll the budget, but the parser cannot, so the text first has to prove that it parses in time.
    readText(() => findTextErrors(task, text));
    const verdict = judgeExamDesign(task, text, isExhausted);
    // An interrupted search must not be cached as a verdict. The pool retries it with a longer budget.
    if (verdict.verdict === 'not-judged' && isExhausted()) throw new BudgetExhaustedError();
    return verdict;
  }),
];
