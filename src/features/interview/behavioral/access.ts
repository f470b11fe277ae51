/** Authorization policies for behavioral rounds. */

import { assertCanReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../bot/command.ts';
import { getCardAudience } from '../card/posts.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';

type RoundInteraction = Pick<
  ActionInteraction<{ readonly roundId?: number | undefined }>,
  'args' | 'selectedValues'
>;
/** An `onlooker` is in the round's channel but has not joined it. */
export type BehavioralRoundRole = 'candidate' | 'partner' | 'onlooker';

export const createRoundNotFoundError = () =>
  new UserError('That round no longer exists. Use `/mock start round=behavioral` to start a new one.');

/** Loads the round that a button names, or else the one that was chosen in a select. */
export async function loadRound(
  { args, selectedValues }: RoundInteraction,
  { store }: InterviewContext,
): Promise<BehavioralRound> {
  const id = args.roundId ?? Number(selectedValues[0]);
  const round = Number.isSafeInteger(id) ? await store.behavioralRounds.get(id) : undefined;
  if (!round) throw createRoundNotFoundError();
  return round;
}

export function getRoundRole(
  round: BehavioralRound,
  context: InterviewContext,
): BehavioralRoundRole | undefined {
  if (round.learner === context.learner.id) return 'candidate';
  if (round.partner?.learner === context.learner.id) return 'partner';
  if (round.state.otherInterviewers?.includes(context.learner.id)) return 'partner';
  // A round that has moved to a direct message still has buttons in its first channel.
  if (round.channelRef.isDirect) return undefined;
  return isRequestFromChannel(getCardAudience(round.channelRef), context) ? 'onlooker' : undefined;
}

/**
 * @param isShared Whether the action involves the other person. It then requires current access to the channel,
 *   whereas a candidate who has left the channel keeps their own self-assessment.
 */
const createRoundPolicy = (
  audienceDescription: string,
  roles: readonly BehavioralRoundRole[],
  { isShared = true } = {},
): AuthorizationPolicy<InterviewServices, RoundInteraction> => ({
  audienceDescription,
  async check(interaction, context) {
    const round = await loadRound(interaction, context);
    const role = getRoundRole(round, context);
    if (!role || !roles.includes(role))
      throw new UserError(
        role === 'candidate' || role === 'partner'
          ? `Only ${audienceDescription} can do that.`
          : 'This is someone else’s round. Use `/mock start round=behavioral` to start your own.',
      );
    if (isShared && round.partner) await assertCanReadChannel(round.channelRef, context);
  },
});

export const roundAnswerPolicy = createRoundPolicy('the candidate', ['candidate']);
export const selfAssessmentPolicy = createRoundPolicy('the candidate', ['candidate'], { isShared: false });
export const roundControlPolicy = createRoundPolicy('the candidate and their partner', [
  'candidate',
  'partner',
]);
export const roundPartnerPolicy = createRoundPolicy('the candidate’s partner', ['partner']);
/** A round stores one person's feedback, but the whole panel of an Amazon round sees the button. */
export const storyFeedbackPolicy: typeof roundPartnerPolicy = {
  ...roundPartnerPolicy,
  async check(interaction, context) {
    const round = await loadRound(interaction, context);
    if (round.formerPartner?.learner === context.learner.id) {
      // The candidate may have gone on in a direct message, which nobody else can read.
      if (!round.channelRef.isDirect) await assertCanReadChannel(round.channelRef, context);
      return;
    }
    if (round.state.amazon && getRoundRole(round, context) && round.partner?.learner !== context.learner.id)
      throw new UserError(
        'Only the interviewer who joined first can leave feedback on the stories. Share yours in the thread.',
      );
    await roundPartnerPolicy.check(interaction, context);
  },
};
export const joinRoundPolicy = createRoundPolicy('other people in the channel', ['onlooker', 'partner']);
export const roundRoomPolicy = createRoundPolicy('people in its channel', [
  'candidate',
  'partner',
  'onlooker',
]);
