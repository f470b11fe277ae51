/** Saves a learner's draft, and caches the text that a form opens with, because a form has no time for a query. */

import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { formatThousands } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import {
  cacheFormText,
  hashDraftText,
  refreshFormDraft,
  saveChatDraft,
  saveChatDraftOrWarn,
} from '../../../bot/form-drafts.ts';
import type { Button, MessageBlock, Reply } from '../../../chat/index.ts';
import { isDrawingRatherThanDesign } from '../../../drawings/drawing-or-design.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import type { Drawing } from '../../../lib/drawing.ts';
import { judgeActions, toActionArgs } from '../actions.ts';
import type { DesignSubmission, JudgeTarget } from '../api.ts';
import { importDrawingJob } from '../jobs.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import type { DesignContext, JudgeContext } from '../services.ts';
import type { ReservationViewContext } from '../views/answers.ts';
import { EDIT_LABEL } from '../views/buttons.ts';
import {
  buildImportReply,
  findLatestSubmission,
  findOfferedDesign,
  getInitialFormText,
  hasDraft,
} from '../views/drafts.ts';

/** Lets the form open with a submission's text, or with the starter if there is none, and returns its button. */
export function cacheWriteForm(
  target: ResolvedTarget,
  submission: DesignSubmission | undefined,
  context: JudgeContext,
  source?: 'draft',
): Button {
  const action = judgeActions.write.id({ ...toActionArgs(target), submissionId: submission?.id, source });
  cacheFormText(action, getInitialFormText(target, submission), context);
  return { action, label: submission ? EDIT_LABEL : 'Write design', style: 'primary' };
}

/** Like `cacheWriteForm`, but the account's draft comes first, and a colleague's design before the starter. */
export async function cacheDraftForm(
  target: ResolvedTarget,
  submission: DesignSubmission | undefined,
  context: JudgeContext & ReservationViewContext,
): Promise<Button> {
  await refreshFormDraft(context.learner.id, getProblemDraftName(target), context);
  const button = cacheWriteForm(target, submission, context, 'draft');
  const offered = submission ? undefined : await findOfferedDesign(target, context);
  if (offered) cacheFormText(button.action, offered, context);
  return offered || hasDraft(target, context) ? { ...button, label: EDIT_LABEL } : button;
}

/** Adds a drawing's components to the learner's draft. Nothing is judged, because a drawing has no tables or flows. */
export async function importDrawingIntoDraft(
  target: ResolvedTarget,
  drawing: string | Drawing,
  context: JudgeContext & ReservationViewContext,
): Promise<Reply> {
  const { store, learner, workers } = context;
  const name = getProblemDraftName(target);
  const [draft] = await store.drafts.listVersions(learner.id, name);
  const submission = await findLatestSubmission(target, context);
  const designText = draft?.text ?? getInitialFormText(target, submission);
  const imported = await workers.run(importDrawingJob, { drawing, designText });
  await saveChatDraft(name, imported.text, hashDraftText(designText), context);
  return buildImportReply(target, imported.lines, await cacheDraftForm(target, submission, context));
}

/** Takes a design out of its code block, saves it as the learner's draft, and returns it with any warning. */
export async function saveAsDraft(
  target: JudgeTarget,
  source: string,
  context: DesignContext,
  openedHash?: string,
): Promise<{ designText: string; warning: MessageBlock[] }> {
  if (isDrawingRatherThanDesign(source))
    throw new UserError(
      'That is a drawing. Import it with `/design submit`, and add its tables and flows first.',
    );
  const designText = extractDesign(source);
  if (designText.length > MAX_DESIGN_LENGTH)
    throw new UserError(
      `A design can have at most ${formatThousands(MAX_DESIGN_LENGTH)} characters. Please shorten it.`,
    );
  const warning = await saveChatDraftOrWarn(getProblemDraftName(target), designText, openedHash, context);
  return { designText, warning };
}

type SavedDesignContext = Pick<DesignContext, 'learner'> & {
  readonly store: Pick<DesignContext['store'], 'designs'>;
};

/** Saves a design's text for the current learner, and returns the short id by which a button or form refers to it. */
export const saveDesign = (text: string, { store, learner }: SavedDesignContext): Promise<string> =>
  store.designs.save(text, learner.id);
