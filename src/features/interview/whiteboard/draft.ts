/** The candidate's unsubmitted design, which the room and chat's form both edit. It is one of their account's drafts. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { cacheLearnerFormText, getFormDraft, saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import type { ChatUser, MessageBlock } from '../../../chat/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { saveDesign } from '../../design/index.ts';
import type { DesignDraft } from '../api.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewContext, InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** Returns the draft's newest version. Until it has a text, that is the design last entered, or else the starter. */
export async function loadDesignDraft(
  { id, learner, state }: InterviewRecord,
  starter: string,
  { store, learner: viewer }: InterviewViewContext,
): Promise<DesignDraft & { readonly version?: string }> {
  // The draft can still be saved after the interview, and what it says then is private.
  if (isInterviewOver(state) && viewer.id !== learner) return { text: state.design.latest?.text ?? starter };
  const [newest] = await store.drafts.listVersions(learner, getInterviewDraftName(id));
  const text = newest?.text ?? state.design.latest?.text ?? starter;
  // A draft can be far longer than a design, and everyone in the room downloads this every second.
  return { text: text.slice(0, MAX_DESIGN_LENGTH), version: newest?.version };
}

/** Saves the candidate's design, and returns the ID with which only their own form can open it. */
export async function saveOwnDesign(text: string, context: InterviewContext): Promise<string> {
  const id = await saveDesign(text, context);
  await cacheLearnerFormText(context.learner.id, `design/${id}`, text, context);
  return id;
}

/** A form opens before its policy is checked, so knowing a design's ID must not be enough. */
export const findOwnDesign = (id: string, user: ChatUser): string | undefined =>
  getFormDraft(user, `design/${id}`)?.text;

/**
 * Saves a design that was entered in chat, if the candidate also has a draft from the room. Without one, the room
 * already shows the design last entered.
 *
 * @returns The warning of `saveChatDraftOrWarn`.
 */
export async function saveEnteredDesign(
  interviewId: number,
  text: string,
  openedHash: string | undefined,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const name = getInterviewDraftName(interviewId);
  const [newest] = await context.store.drafts.listVersions(context.learner.id, name);
  return newest?.text === undefined ? [] : saveChatDraftOrWarn(name, text, openedHash, context);
}
