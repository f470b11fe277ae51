/** The candidate's unsubmitted design, which the room and chat's form both edit. It is one of their account's drafts. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import type { DesignDraft } from '../api.ts';
import type { InterviewContext } from '../services.ts';
import { isInterviewOver } from '../state/design.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** Returns the draft's newest version. Until it has a text, that is the design last entered, or else the starter. */
export async function loadDesignDraft(
  { id, learner, state }: InterviewRecord,
  starter: string,
  { store, learner: viewer }: InterviewContext,
): Promise<DesignDraft & { readonly version?: string }> {
  // The draft can still be saved after the interview, and what it says then is private.
  if (isInterviewOver(state) && viewer.id !== learner) return { text: state.design.latest?.text ?? starter };
  const [newest] = await store.drafts.listVersions(learner, getInterviewDraftName(id));
  const text = newest?.text ?? state.design.latest?.text ?? starter;
  // A draft can be far longer than a design, and everyone in the room downloads this every second.
  return { text: text.slice(0, MAX_DESIGN_LENGTH), version: newest?.version };
}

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
