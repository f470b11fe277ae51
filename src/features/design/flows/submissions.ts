/** Judges, saves, credits and rechecks submissions. Chat and the web app's endpoints both call these functions. */
import { InvalidInputError } from '@quorum/util';
import { omit } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import type { JobProgressListener } from '../../../infra/workers/job.ts';
import { describeAward } from '../../leaderboard/index.ts';
import { recordFinishedProblem, recordPractice } from '../../practice/index.ts';
import type { DesignSubmission, JudgeTarget } from '../api.ts';
import { isOwnProblemId } from '../rules/own-problems.ts';
import { getRecheckState, normalizeDesignText } from '../rules/submissions.ts';
import { isSameTarget, type ResolvedTarget } from '../rules/targets.ts';
import { describeTranslation, type TranslatedWords } from '../rules/translated-words.ts';
import type { JudgeContext } from '../services.ts';
import { assertFound, requireSubmission } from '../views/access.ts';
import { fitRejectedDesign, judgeInWorker } from '../views/judging.ts';
import { refreshTarget } from './targets.ts';

interface SubmissionOptions {
  /** Set if the design is a translation, or builds on one. */
  readonly translatedFrom?: TranslatedWords | undefined;
  readonly isInInterview?: boolean;
  readonly onProgress?: JobProgressListener;
}

/**
 * Judges a design and keeps it as one of the learner's submissions. A repeated request keeps only one.
 *
 * @returns The submission, and a sentence about what it earned.
 * @throws InvalidInputError if the problem has no specification or the queue is full.
 */
export async function submitDesign(
  request: JudgeTarget,
  text: string,
  context: JudgeContext,
  options?: SubmissionOptions,
): Promise<{ submission: DesignSubmission; reward?: string }> {
  const judged = await judgeSubmission(request, text, context, options);
  return judged.save();
}

/**
 * Does the slow part of `submitDesign`, for a caller that saves the submission together with writes of its own.
 *
 * @returns The `unsaved` submission, and `save`, which keeps it with all of its effects and can join a transaction.
 * @throws InvalidInputError if the problem has no specification or the queue is full.
 */
export async function judgeSubmission(
  request: JudgeTarget,
  text: string,
  context: JudgeContext,
  { translatedFrom, isInInterview = false, onProgress }: SubmissionOptions = {},
) {
  const { store, learner, eventKey, now } = context;
  const target = await refreshTarget(request, context);
  const written = { text, verdict: await judgeInWorker(target, text, context, { onProgress }) };
  const judged =
    translatedFrom || isInInterview ? await fitRejectedDesign(target, written, context) : written;
  // An interview has its own agenda, which the question would give away, and the listed designs are its answers.
  const verdict = isInInterview ? omit(judged.verdict, ['nextQuestion', 'lowestListedCost']) : judged.verdict;
  const { origin, words } = translatedFrom
    ? { origin: 'translated' as const, words: translatedFrom }
    : // Earlier submissions were stored with their fitted sizes, so a repeat may match only once it has them too.
      await findOrigin(target, [text, judged.text], context);
  const unsaved: Omit<DesignSubmission, 'id' | 'recheck' | 'isDisputed'> = {
    problem: target.problem,
    followUp: target.followUp,
    at: now(),
    // A recheck judges the stored text, so it has the fitted sizes.
    text: judged.text,
    verdict,
    problemVersion: target.own?.version,
    origin,
    translation: words && describeTranslation(words, judged),
  };
  const save = () =>
    store.transaction(async () => {
      const submission = await store.designSubmissions.save(learner.id, eventKey, unsaved);
      const reward = await creditSolution(target, submission, context);
      return { submission, reward };
    });
  return { unsaved, save };
}

/**
 * A design keeps its origin if it is submitted again, such as from the draft that an assistant left. A translation also
 * keeps it with the sizes that its verdict advised, which the browser applies in the editor.
 */
async function findOrigin(
  target: JudgeTarget,
  texts: readonly string[],
  context: JudgeContext,
): Promise<{ origin: DesignSubmission['origin']; words?: TranslatedWords }> {
  const { store, learner } = context;
  const earlier = await store.designSubmissions.listTexts(learner.id, target);
  const normalized = texts.map(normalizeDesignText);
  const isSame = (text?: string) => text !== undefined && normalized.includes(normalizeDesignText(text));
  const original = earlier.find((one) => one.origin && isSame(one.text));
  const match = original ?? earlier.find((one) => one.origin === 'translated');
  const related = match?.origin === 'translated' && (await store.designSubmissions.get(learner.id, match.id));
  if (related && (original || isSame(related.verdict.resizedDesign)))
    return { origin: 'translated', words: related.translation };
  return { origin: original?.origin ?? (canSender('compete', context) ? undefined : 'assistant') };
}

/**
 * Saves one of the learner's submissions for the operator, who lists them with `quorum disputes`.
 *
 * @throws UserError if the submission is another learner's, or if a user wrote its problem.
 */
export async function disputeSubmission(id: number, note: string, context: JudgeContext) {
  if (isOwnProblemId((await requireSubmission(id, context)).problem))
    throw new UserError('This verdict can’t be disputed, because the problem is private to its author.');
  return assertFound(await context.store.designSubmissions.dispute(context.learner.id, id, note.trim()));
}

/**
 * Credits a learner's first accepted design for a problem, and returns a sentence about any points. Any other new
 * design only keeps the streak. Calling it again changes nothing.
 */
async function creditSolution(
  target: ResolvedTarget,
  submission: DesignSubmission,
  context: JudgeContext,
): Promise<string | undefined> {
  const { id, problem, followUp, origin, at } = submission;
  const earlier = (await context.store.designSubmissions.listTexts(context.learner.id, target)).filter(
    (one) => one.id < id,
  );
  const isFirstSolution = submission.verdict.verdict === 'accepted' && !earlier.some((one) => one.isAccepted);
  // A tutorial guides you to the answer, and anyone can write a problem that takes no work to solve.
  const isProblem = !target.own && !target.isTutorial && followUp === 0;
  if (isProblem && origin !== 'assistant' && isFirstSolution)
    return describeAward(await recordFinishedProblem(problem, context, at)) || undefined;
  if (!earlier.some(({ text }) => text.trim() === submission.text.trim())) await recordPractice(context, at);
  return undefined;
}

/** A request starts no further solution after this long, and leaves the rest to the next one. */
const RECHECK_TIME_MS = 2000;

/**
 * Judges the solutions that the current version hasn't seen, and keeps each verdict, even an undecided one. That happens
 * in the learner's own request, when they look at their problems, so it waits its turn like a submission, and an upgrade
 * starts no work at all.
 *
 * @param target Limits this to one problem or follow-up.
 */
export async function recheckSolutions(context: JudgeContext, target?: JudgeTarget): Promise<void> {
  const { store, learner, now } = context;
  const deadline = now() + RECHECK_TIME_MS;
  const pending = (await store.designSubmissions.listSolutions(learner.id)).filter(
    (solution) => getRecheckState(solution) === 'pending' && (!target || isSameTarget(solution, target)),
  );
  for (const solution of pending) {
    try {
      const verdict = await judgeInWorker(await refreshTarget(solution, context), solution.text, context);
      await store.designSubmissions.saveRecheck(learner.id, solution.id, verdict);
    } catch (error) {
      // A full queue or a problem that has been removed must not keep the learner from the page that they asked for.
      if (!(error instanceof InvalidInputError)) throw error;
    }
    if (now() >= deadline) return;
  }
}
