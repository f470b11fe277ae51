/** Keeps a member's text off the cards that the bot posts by itself, unless they could write there. */

import {
  createRefusalError,
  findOwnPublishRefusal,
  findOwnWriteRefusal,
  isSilenced,
} from '../../../bot/publishing.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { isTeamInterview } from '../rules/design.ts';
import type { RoundSetup } from '../rules/lobby.ts';
import type { InterviewContext } from '../services.ts';
import { loadInterview } from '../store/rounds.ts';

/**
 * A card without a question of their own has none of the member's words, so a read-only channel can still book calls.
 *
 * @throws UserError if the requester may not have this card posted.
 */
export async function assertCanShowSetup(
  { question }: Partial<RoundSetup>,
  place: ChannelRef,
  context: InterviewContext,
): Promise<void> {
  if (question === undefined && !context.user.isRestricted) return;
  const refusal = await findOwnPublishRefusal(place, context);
  if (refusal && (question !== undefined || isSilenced(refusal))) throw createRefusalError(refusal);
}

/**
 * A team's card shows the judge's verdict, which quotes names from the design. Partners on a call need it even in a
 * read-only thread.
 *
 * @throws UserError if the candidate has been silenced there.
 */
export async function assertCanShowDesign(interviewId: number, context: InterviewContext): Promise<void> {
  const { state, channelRef } = await loadInterview(interviewId, context);
  const refusal = isTeamInterview(state) ? await findOwnWriteRefusal(channelRef, context) : undefined;
  if (isSilenced(refusal) || refusal === 'unchecked') throw createRefusalError(refusal);
}
