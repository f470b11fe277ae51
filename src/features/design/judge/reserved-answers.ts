/** An answer opens with one press, unless that would spoil an interview that the learner's group has yet to hold. */
import type { RequestContext } from '../../../bot/command.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { type ExposureServices, loadExposure } from '../../season/index.ts';
import { OPEN_RESERVED_ANSWER_LABEL, RESERVED_ANSWER_QUESTION } from '../browser.ts';

export type ReservationContext = Pick<RequestContext, 'learner' | 'channelRef'> &
  ExposureServices & { now(): number };

/** Whether to ask before opening a problem's answer. Someone who has already seen the problem is never asked. */
export async function isAnswerReserved(problemId: string, context: ReservationContext): Promise<boolean> {
  const { learner, channelRef, now } = context;
  const exposure = await loadExposure({ learner, scope: getWorkspaceScope(channelRef) }, context, now());
  return exposure.reservedProblemIds.has(problemId) && !(await exposure.listSeenProblems()).has(problemId);
}

/** @param action The action id that opens the answer without asking. */
export const askAboutReservedAnswer = (action: string): Reply =>
  privateReply(text(RESERVED_ANSWER_QUESTION), buttons({ action, label: OPEN_RESERVED_ANSWER_LABEL }));
