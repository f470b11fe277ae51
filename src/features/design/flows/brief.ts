/** What is saved before a problem is shown: new verdicts for old solutions, and the texts that its forms open with. */

import type { Reply } from '../../../chat/index.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import type { DesignContext } from '../services.ts';
import { buildBriefReply, buildFlawedDesignReply } from '../views/brief.ts';
import { EDIT_LABEL } from '../views/buttons.ts';
import { findLatestSubmission, findOfferedDesign, hasDraft } from '../views/drafts.ts';
import { buildProblemListReply } from '../views/problem-list.ts';
import { cacheDescriptionForm } from './design-test/chat.ts';
import { cacheDraftForm, cacheWriteForm } from './drafts.ts';
import { recheckSolutions } from './submissions.ts';

export async function recheckAndListProblems(context: DesignContext): Promise<Reply> {
  await recheckSolutions(context);
  return buildProblemListReply(context);
}

export async function recheckAndOfferBrief(target: ResolvedTarget, context: DesignContext): Promise<Reply> {
  await recheckSolutions(context, target);
  const writeButton = await cacheDraftForm(target, await findLatestSubmission(target, context), context);
  // The brief then offers to start from scratch too.
  if (writeButton.label === EDIT_LABEL) cacheWriteForm(target, undefined, context);
  await cacheDescriptionForm(target, context);
  return buildBriefReply(target, writeButton, context);
}

/** Opens a problem on a colleague's design, or on its brief if there is none or the learner has a design of their own. */
export async function offerProblem(target: ResolvedTarget, context: DesignContext): Promise<Reply> {
  if (!(await findOfferedDesign(target, context)) || (await findLatestSubmission(target, context)))
    return recheckAndOfferBrief(target, context);
  // This loads the draft that `hasDraft` looks for.
  const editButton = await cacheDraftForm(target, undefined, context);
  if (hasDraft(target, context)) return recheckAndOfferBrief(target, context);
  cacheWriteForm(target, undefined, context);
  return buildFlawedDesignReply(target, editButton, await cacheDescriptionForm(target, context));
}
