/** One candidate's design exam. Chat and the web app's endpoints both call these functions. */
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { getElementOrThrow } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { recordPractice } from '../../practice/index.ts';
import type { DesignExam } from '../api.ts';
import { examBudgetJob, examJudgeJob } from '../jobs.ts';
import { chooseVariantIndex, DESIGN_VARIANTS, type DesignTask } from '../rules/design/variants.ts';
import { findCurrentDesignAttempt, isFreeToRetry, MAX_FREE_UNDECIDED } from '../rules/eligibility.ts';
import type { ExamContext } from '../services.ts';
import { describeAttempt, describeUndecided, describeUngraded, loadDesignExam } from '../views/design.ts';

/** Begins an attempt. If the learner has a current one, it returns that one instead. */
export async function beginDesignExam(context: ExamContext): Promise<DesignExam> {
  const current = await loadDesignExam(context);
  if (current.status !== 'not-started') return current;
  const { store, learner, workers, now, random } = context;
  const previous = (await store.exams.listDesignAttempts(learner.id)).find(({ task }) => task !== null);
  const seed = chooseVariantIndex(previous?.seed, random);
  const variant = getElementOrThrow(DESIGN_VARIANTS, seed);
  const task = { ...variant, monthlyBudget: await workers.run(examBudgetJob, variant) };
  return describeAttempt(
    await store.exams.startDesignAttempt({ learner: learner.id, at: now(), task, seed }),
  );
}

/**
 * Judges a design and, if that decides it, ends the attempt. Repeating a graded submission returns its result.
 *
 * @throws UserError if the task is not the learner's open one, or InvalidInputError if the queue is full.
 */
export async function submitExamDesign(
  taskId: number,
  text: string,
  context: ExamContext,
): Promise<DesignExam> {
  const { store, learner, eventKey, now } = context;
  assertSenderCan('take-design-exam', context);
  let attempt = findCurrentDesignAttempt(await store.exams.listDesignAttempts(learner.id), now());
  if (attempt?.task && attempt.seed === taskId && attempt.passed === null) {
    const verdict = await judgeInWorker(attempt.task, text, context);
    const isUndecided = verdict.verdict === 'not-judged';
    const at = now();
    const saveUngraded = () =>
      store.exams.saveUngradedDesign({ learner: learner.id, event: eventKey, at, text });
    if (isFreeToRetry(verdict)) {
      await saveUngraded();
      return describeUngraded(attempt, text, verdict, 'This didn’t use up your attempt.');
    }
    const open = attempt;
    attempt = await store.transaction(async () => {
      await recordPractice(context, at);
      const updated = await store.exams.updateDesignAttempt(open, at, ({ undecidedCount }) => {
        if (isUndecided && undecidedCount < MAX_FREE_UNDECIDED) return { undecidedCount: undecidedCount + 1 };
        return { at, text, verdict, passed: verdict.verdict === 'accepted' };
      });
      if (updated?.text !== text) await saveUngraded();
      return updated;
    });
    if (attempt?.seed === taskId && attempt.passed === null) return describeUndecided(attempt, text, verdict);
  }
  if (attempt?.seed === taskId && attempt.text === text) return describeAttempt(attempt);
  throw new UserError(
    'That attempt has ended, so nothing was graded. Open the design exam again to continue.',
  );
}

async function judgeInWorker(task: DesignTask, text: string, { workers }: ExamContext): Promise<Verdict> {
  const { monthlyBudget, ...variant } = task;
  // If prices have risen since the task was given, it must still be possible to pass.
  const budget = Math.max(monthlyBudget, await workers.run(examBudgetJob, variant));
  try {
    // Tests aren't reported as they pass, because a candidate could then cancel a failing attempt.
    return await workers.run(examJudgeJob, { task: { ...variant, monthlyBudget: budget }, text });
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return createUnjudgedVerdict(
      'The judge ran out of time or memory. Simplify the design, or try again.',
      [],
    );
  }
}
