/** Chooses the text that a problem opens with, and has the form in which a design is written. */

import { createFollowUpStarter, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { InvalidInputError } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import type { FileConstraints } from '../../../chat/attachments.ts';
import type { Button } from '../../../chat/index.ts';
import { buttons, code, type Form, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { findFlawedDesign } from '../../../content/problems/judged-targets.ts';
import { CHAT_DRAWING_FILES } from '../../../drawings/formats.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import { judgeActions, toTarget } from '../actions.ts';
import type { DesignSubmission, JudgeTarget } from '../api.ts';
import { formatFollowUp, formatTargetTitle, type ResolvedTarget } from '../rules/targets.ts';
import type { JudgeViewContext } from '../services.ts';
import { isAnswerReserved, type ReservationViewContext } from './answers.ts';
import { NOTATION_BUTTON } from './buttons.ts';

/**
 * Returns the colleague's design that this learner may start from, and records nothing. It is nearly the answer, so a
 * reserved problem withholds it. An assistant writes down the user's own design, so it gets none either.
 */
export async function findOfferedDesign(
  target: JudgeTarget,
  context: ReservationViewContext,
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

export const hasDraft = (target: JudgeTarget, { user }: JudgeViewContext): boolean =>
  Boolean(getFormDraft(user, getProblemDraftName(target)));

/** A follow-up changes a problem that the learner has solved, so it starts from their solution. */
export async function findLatestSubmission(target: ResolvedTarget, { store, learner }: JudgeViewContext) {
  const latest = await store.designSubmissions.findLatest(learner.id, target);
  if (latest || target.followUp === 0) return latest;
  return store.designSubmissions.findSolution(learner.id, { problem: target.problem, followUp: 0 });
}

export const ACCEPTED_DESIGN_FILES: FileConstraints = {
  ...CHAT_DRAWING_FILES,
  endings: ['.design', ...CHAT_DRAWING_FILES.endings],
};

/** Chat clients discard a command once it is sent, so a rejection returns the only copy. Other errors are rethrown. */
export function rejectWithTypedText(error: unknown, typedText: string): Reply {
  if (typedText === '' || !(error instanceof UserError || error instanceof InvalidInputError)) throw error;
  return { ...privateReply(text(error.message), text('You wrote:'), code(typedText)), isRejection: true };
}

export type WriteArgs = ActionArgs<typeof judgeActions.write>;

export const buildDesignForm = (args: WriteArgs, draft: string): Form => ({
  action: judgeActions.write.id(args),
  title: 'Submit a design',
  about: `Your design for \`${args.problemId}\`${args.part ? ` (${formatFollowUp(toTarget(args).followUp)})` : ''}. Declare components and tables, and indent each flow’s statements below its \`on\` line.`,
  submit: 'Submit',
  fields: [
    { kind: 'paragraph', name: 'design', label: 'Design', maxLength: MAX_DESIGN_LENGTH, value: draft },
    { kind: 'file', name: 'file', label: 'Or upload a file or a drawing', accepts: ACCEPTED_DESIGN_FILES },
  ],
});

/** @param lines Says what became of each of the drawing's boxes. */
export const buildImportReply = (
  target: ResolvedTarget,
  lines: readonly string[],
  editButton: Button,
): Reply =>
  privateReply(
    heading(`${formatTargetTitle(target)}: your drawing`),
    text(
      'I added its components to your draft. Check their types, and then write the tables and flows, from which the arrows follow. Clients, load balancers and third parties are built in.',
    ),
    code(lines.join('\n')),
    buttons(editButton, NOTATION_BUTTON),
  );
