/** What a learner can do with a judged problem. Chat and the web app's endpoints both call these functions. */

import { listProblemHints } from '@quorum/judge/hints';
import { TEST_NAMES, type TestName, type Verdict } from '@quorum/judge/verdict';
import { omit } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import type { JobProgressListener } from '../../../infra/workers/job.ts';
import type {
  DesignSubmission,
  JudgedProblemDetails,
  JudgedProblemSummary,
  JudgeTarget,
  ProblemStatus,
} from '../api.ts';
import { isOwnProblemId } from '../own-problems/rules.ts';
import type { JudgeContext, JudgeViewContext } from '../services.ts';
import type { ProblemProgress } from '../store/submissions.ts';
import { getRecheckState, isSameTarget, isSolved, normalizeDesignText } from './rules.ts';
import { creditSolution } from './scoring.ts';
import { type ResolvedTarget, refreshTarget, type TargetRequest } from './targets.ts';
import { fitRejectedDesign, judgeInWorker } from './verdicts.ts';

/** Returns the status of a problem or follow-up, given the result of `listProgress`. */
const getProblemStatus = (progress: readonly ProblemProgress[], target: JudgeTarget): ProblemStatus =>
  progress.find((one) => isSameTarget(one, target))?.status ?? 'not-started';

export const loadProblemStatus = async (target: JudgeTarget, { store, learner }: JudgeContext) =>
  getProblemStatus(await store.designSubmissions.listProgress(learner.id), target);

/** Lists the tutorials in teaching order, and then the problems by level, with the learner's statuses. */
export async function listJudgedProblems({ store, learner }: JudgeContext): Promise<JudgedProblemSummary[]> {
  const progress = await store.designSubmissions.listProgress(learner.id);
  const solutions = await store.designSubmissions.listSolutions(learner.id);
  const getState = (target: JudgeTarget) =>
    getRecheckState(solutions.find((one) => isSameTarget(one, target)));
  return (await listJudgedTitles()).map((entry) => ({
    ...entry,
    status: getProblemStatus(progress, { problem: entry.id, followUp: 0 }),
    recheckState: getState({ problem: entry.id, followUp: 0 }),
    startedFollowUps: progress
      .filter(({ problem, followUp }) => problem === entry.id && followUp > 0)
      .map((one) => ({ followUp: one.followUp, status: one.status, recheckState: getState(one) })),
  }));
}

/**
 * Resolves a problem's id or alias.
 *
 * @throws InvalidInputError if it can't be judged, or UserError for a follow-up that the learner hasn't unlocked or a
 *   problem that they are being interviewed on.
 */
export async function refreshUnlockedTarget(
  request: TargetRequest,
  context: JudgeContext,
): Promise<ResolvedTarget> {
  const target = await refreshTarget(request, context);
  if (target.own) return target;
  await assertNotInterviewedOn(target.problem, context);
  if (
    target.followUp > 0 &&
    !isSolved(await loadProblemStatus({ problem: target.problem, followUp: 0 }, context))
  )
    throw new UserError(
      `Solve \`${target.problem}\` first to unlock its follow-up${target.followUpNames.length > 1 ? 's' : ''}.`,
    );
  return target;
}

/** @throws UserError if the learner is being interviewed on the problem, whose brief and answers would spoil it. */
export async function assertNotInterviewedOn(
  problemId: string,
  { store, learner }: Pick<JudgeViewContext, 'store' | 'learner'>,
): Promise<void> {
  if ((await store.interviews.findActive(learner.id))?.state.problem === problemId)
    throw new UserError(
      'You’re being interviewed on this problem, so work on it there. You can practice it again once you finish, or end the interview from `/mock history`.',
    );
}

export async function describeJudgedProblem(
  target: ResolvedTarget,
  { store, learner, translatorModel }: JudgeContext,
): Promise<JudgedProblemDetails> {
  const progress = await store.designSubmissions.listProgress(learner.id);
  const { problem, followUp, followUpNames, title, isTutorial, statement } = target;
  const { hints, ...summary } = target.summary;
  const details: JudgedProblemDetails = {
    problem,
    followUp,
    title,
    isTutorial,
    statement,
    ...summary,
    status: getProblemStatus(progress, target),
    hintCount: hints.length,
    hintCountsByTest: Object.fromEntries(
      TEST_NAMES.map((test) => [test, listProblemHints(hints, test).length]),
    ),
    followUps: followUpNames.map((name, i) => ({
      followUp: i + 1,
      name,
      status: getProblemStatus(progress, { problem, followUp: i + 1 }),
    })),
    ...(await store.designSubmissions.listPage(learner.id, target)),
    solution: await store.designSubmissions.findSolution(learner.id, target),
    translationNotice: translatorModel?.translationNotice,
  };
  if (!target.own) return details;
  const isProven = (await store.ownProblems.findProof(target.own)) !== undefined;
  return { ...details, own: { version: target.own.version, isProven } };
}

interface SubmissionOptions {
  readonly isTranslated?: boolean;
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
  const prepared = await judgeSubmission(request, text, context, options);
  return prepared.save();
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
  { isTranslated = false, isInInterview = false, onProgress }: SubmissionOptions = {},
) {
  const { store, learner, eventKey, now } = context;
  const target = await refreshTarget(request, context);
  const written = { text, verdict: await judgeInWorker(target, text, context, onProgress) };
  const judged = isTranslated || isInInterview ? await fitRejectedDesign(target, written, context) : written;
  // An interview has its own agenda, which the question would give away, and the listed designs are its answers.
  const verdict = isInInterview ? omit(judged.verdict, ['nextQuestion', 'lowestListedCost']) : judged.verdict;
  const unsaved: Omit<DesignSubmission, 'id' | 'recheck' | 'isDisputed'> = {
    problem: target.problem,
    followUp: target.followUp,
    at: now(),
    // A recheck judges the stored text, so it has the fitted sizes.
    text: judged.text,
    verdict,
    problemVersion: target.own?.version,
    // Earlier submissions were stored with their fitted sizes, so a repeat may match only once it has them too.
    origin: isTranslated ? 'translated' : await findOrigin(target, [text, judged.text], context),
  };
  const save = () =>
    store.transaction(async () => {
      const submission = await store.designSubmissions.save(learner.id, eventKey, unsaved);
      const reward = await creditSolution(target, submission, context);
      return { submission, reward };
    });
  return { unsaved, save };
}

/** A design keeps its origin if it is submitted again, such as from the draft that an assistant left. */
async function findOrigin(
  target: JudgeTarget,
  texts: readonly string[],
  context: JudgeContext,
): Promise<DesignSubmission['origin']> {
  const { store, learner } = context;
  const earlier = await store.designSubmissions.listTexts(learner.id, target);
  const normalized = texts.map(normalizeDesignText);
  const original = earlier.find((one) => one.origin && normalized.includes(normalizeDesignText(one.text)));
  return original?.origin ?? (canSender('compete', context) ? undefined : 'assistant');
}

/** Returns a problem's listed right designs, and records that the learner has seen them. */
export async function revealAnswer(
  target: ResolvedTarget,
  { store, learner, now }: JudgeContext,
): Promise<readonly { title: string; text: string }[]> {
  if (!target.own) await store.designSubmissions.recordAnswerView(learner.id, target, now());
  return target.answers.map(({ title, text }) => ({ title, text }));
}

/**
 * Judges a design from a link, and records that the learner has seen it.
 *
 * @throws UserError if a user wrote the problem, or the judge can't read the design. Nothing is recorded then.
 */
export async function revealSharedDesign(
  target: ResolvedTarget,
  text: string,
  context: JudgeContext,
): Promise<Verdict> {
  if (target.own) throw new UserError('Links are only for built-in problems. Ask for this design as a file.');
  const verdict = await judgeInWorker(target, text, context);
  // The editor parses on the page's own thread, so it gets only a text that a worker has read without mistakes and within its limits.
  const refuse = (reason: string) => new UserError(`${reason}, so it wasn’t opened. Ask for it as a file.`);
  if (verdict.errors.length > 0) throw refuse('The text in this link isn’t a valid design for this problem');
  if (verdict.verdict === 'not-judged' && verdict.test === null)
    throw refuse('This design is beyond the judge’s limits');
  await context.store.designSubmissions.recordAnswerView(context.learner.id, target, context.now());
  return verdict;
}

/** @throws UserError if the problem has fewer hints. */
export function requireHint({ summary }: ResolvedTarget, index: number, test?: TestName): string {
  const hint = listProblemHints(summary.hints, test)[index];
  if (hint === undefined) throw new UserError('This problem has no more hints.');
  return hint;
}

/** @throws UserError if the submission is another learner's or was deleted with its problem. */
export const requireSubmission = async (id: number, { store, learner }: JudgeContext) =>
  assertFound(await store.designSubmissions.get(learner.id, id));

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

function assertFound(submission: DesignSubmission | undefined): DesignSubmission {
  if (submission) return submission;
  throw new UserError(
    'That submission isn’t yours or no longer exists. Use `/design submit` to see your problems.',
  );
}
