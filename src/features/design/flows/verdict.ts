/** Submits a design from chat, and caches the forms that a verdict's buttons open. */

import { hasProse } from '@quorum/judge/notation';
import type { AttackView } from '@quorum/judge/puzzle-play';
import { appendBlocks, type Reply } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { isDrawingRatherThanDesign } from '../../../drawings/drawing-or-design.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { DesignSubmission } from '../api.ts';
import { attackJob, toJobInput } from '../jobs.ts';
import { getShownVerdict } from '../rules/submissions.ts';
import type { TargetRequest } from '../rules/targets.ts';
import type { DesignContext } from '../services.ts';
import { buildSubmissionReply, isFixOfColleaguesDesign, type VerdictOptions } from '../views/verdict.ts';
import { cacheDescriptionForm } from './design-test/chat.ts';
import { cacheDraftForm, cacheWriteForm, importDrawingIntoDraft, saveAsDraft } from './drafts.ts';
import { submitDesign } from './submissions.ts';
import { refreshTarget, refreshUnlockedTarget } from './targets.ts';

/**
 * Plays moves against a submission that the Races test rejected. The moves are not stored.
 *
 * @returns Undefined if there is nothing to find, the search is too large, or the learner is in an interview or an exam.
 * @throws InvalidInputError if a move was not on offer, or the queue is full.
 */
export async function attackSubmission(
  submission: DesignSubmission,
  moves: readonly number[],
  context: DesignContext,
): Promise<AttackView | undefined> {
  const { store, workers, learner, now } = context;
  const { verdict, test, scenario } = getShownVerdict(submission);
  if (verdict !== 'rejected' || test !== 'Races' || scenario === undefined) return undefined;
  if ((await store.interviews.findActive(learner.id)) || (await store.exams.isTakingExam(learner.id, now())))
    return undefined;
  const target = await refreshTarget(submission, context);
  if (submission.problemVersion !== target.own?.version) return undefined;
  try {
    return await workers.run(attackJob, { ...toJobInput(target, submission.text), scenario, moves });
  } catch (error) {
    if (error instanceof JobTimeoutError) return undefined;
    throw error;
  }
}

export async function submitFromChat(
  request: TargetRequest,
  source: string,
  context: DesignContext,
  openedHash?: string,
): Promise<Reply> {
  const target = await refreshUnlockedTarget(request, context);
  if (isDrawingRatherThanDesign(source)) return importDrawingIntoDraft(target, source, context);
  const { designText, warning } = await saveAsDraft(target, source, context, openedHash);
  return appendBlocks(
    await offerNewVerdict(await submitDesign(target, designText, context), context),
    warning,
  );
}

export async function offerNewVerdict(
  { submission, reward }: Awaited<ReturnType<typeof submitDesign>>,
  context: DesignContext,
): Promise<Reply> {
  const offersAttack =
    !PLATFORM_TRAITS[context.channelRef.platform].isReadByModel &&
    (await attackSubmission(submission, [], context)) !== undefined;
  return offerVerdict(submission, context, { reward, offersAttack });
}

export async function offerVerdict(
  submission: DesignSubmission,
  context: DesignContext,
  options: VerdictOptions = {},
): Promise<Reply> {
  const target = await refreshTarget(submission, context);
  // A translation doesn't replace the learner's draft.
  const cacheForm = options.showsText || submission.origin === 'translated' ? cacheWriteForm : cacheDraftForm;
  const editButton = await cacheForm(target, submission, context);
  if (isFixOfColleaguesDesign(target, submission)) cacheWriteForm(target, undefined, context);
  if (submission.origin === 'translated' || hasProse(submission.verdict.errors))
    await cacheDescriptionForm(target, context);
  return buildSubmissionReply(target, submission, editButton, context, options);
}
