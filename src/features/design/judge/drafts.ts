/** Chooses the text that a problem opens with, puts it in chat's form, and adds a drawing's boxes to a draft. */

import { createFollowUpStarter } from '@quorum/judge/notation';
import {
  cacheFormText,
  getFormDraft,
  hashDraftText,
  refreshFormDraft,
  saveChatDraft,
} from '../../../bot/form-drafts.ts';
import { type Button, buttons, code, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { findFlawedDesign } from '../../../content/problems/judged-targets.ts';
import { formatFollowUpSlug, getProblemDraftName } from '../../../lib/drafts.ts';
import type { Drawing } from '../../../lib/drawing.ts';
import { judgeActions } from '../actions.ts';
import type { DesignSubmission, JudgeTarget } from '../api.ts';
import { formatTargetTitle } from '../browser.ts';
import { importDrawingJob } from '../jobs.ts';
import type { JudgeContext } from '../services.ts';
import { isAnswerReserved, type ReservationContext } from './reserved-answers.ts';
import type { ResolvedTarget } from './targets.ts';

export const EDIT_LABEL = 'Edit design';
export const NOTATION_BUTTON: Button = { action: judgeActions.notation.id(), label: 'Notation help' };

export const toActionArgs = ({ problem, followUp }: JudgeTarget) => ({
  problemId: problem,
  part: followUp > 0 ? formatFollowUpSlug(followUp) : undefined,
});

/**
 * Returns the colleague's design that this learner may start from, and records nothing. It is nearly the answer, so a
 * reserved problem withholds it. An assistant writes down the user's own design, so it gets none either.
 */
export async function findOfferedDesign(
  target: JudgeTarget,
  context: ReservationContext,
): Promise<string | undefined> {
  const design = findFlawedDesign(target);
  if (!design || PLATFORM_TRAITS[context.channelRef.platform].isReadByModel) return undefined;
  return (await isAnswerReserved(target.problem, context)) ? undefined : design;
}

/** Returns the text that the form opens with if it shows neither the draft nor a colleague's design. */
export const getInitialFormText = (
  { summary, followUp }: ResolvedTarget,
  submission: DesignSubmission | undefined,
): string =>
  submission && submission.followUp !== followUp
    ? createFollowUpStarter(summary.brief, submission.text)
    : (submission?.text ?? summary.starter);

/** Creates a button that opens the form with a submission's text, or with the starter if there is none. */
export function createWriteButton(
  target: ResolvedTarget,
  submission: DesignSubmission | undefined,
  context: JudgeContext,
  source?: 'draft',
): Button {
  const action = judgeActions.write.id({ ...toActionArgs(target), submissionId: submission?.id, source });
  cacheFormText(action, getInitialFormText(target, submission), context);
  return { action, label: submission ? EDIT_LABEL : 'Write design', style: 'primary' };
}

/** Like `createWriteButton`, but the account's draft comes first, and a colleague's design before the starter. */
export async function createDraftButton(
  target: ResolvedTarget,
  submission: DesignSubmission | undefined,
  context: JudgeContext & ReservationContext,
): Promise<Button> {
  await refreshFormDraft(context.learner.id, getProblemDraftName(target), context);
  const button = createWriteButton(target, submission, context, 'draft');
  const offered = submission ? undefined : await findOfferedDesign(target, context);
  if (offered) cacheFormText(button.action, offered, context);
  return offered || hasDraft(target, context) ? { ...button, label: EDIT_LABEL } : button;
}

export const hasDraft = (target: JudgeTarget, { user }: JudgeContext): boolean =>
  Boolean(getFormDraft(user, getProblemDraftName(target)));

/** A follow-up changes a problem that the learner has solved, so it starts from their solution. */
export async function findLatestSubmission(target: ResolvedTarget, { store, learner }: JudgeContext) {
  const [latest] = await store.designSubmissions.list(learner.id, target, 1);
  if (latest || target.followUp === 0) return latest;
  return store.designSubmissions.findSolution(learner.id, { problem: target.problem, followUp: 0 });
}

/** Adds a drawing's components to the learner's draft. Nothing is judged, because a drawing has no tables or flows. */
export async function importDrawingIntoDraft(
  target: ResolvedTarget,
  drawing: string | Drawing,
  context: JudgeContext & ReservationContext,
): Promise<Reply> {
  const { store, learner, workers } = context;
  const name = getProblemDraftName(target);
  const [draft] = await store.drafts.listVersions(learner.id, name);
  const submission = await findLatestSubmission(target, context);
  const designText = draft?.text ?? getInitialFormText(target, submission);
  const imported = await workers.run(importDrawingJob, { drawing, designText });
  await saveChatDraft(name, imported.text, hashDraftText(designText), context);
  return privateReply(
    heading(`${formatTargetTitle(target)}: your drawing`),
    text(
      'I added its components to your draft. Check their types, and then write the tables and flows, from which the arrows follow. Clients, load balancers and third parties are built in.',
    ),
    code(imported.lines.join('\n')),
    buttons(await createDraftButton(target, submission, context), NOTATION_BUTTON),
  );
}
