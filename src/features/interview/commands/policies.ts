/** Who may press what, in a design interview, a behavioral round and a lobby. */

import { assertCanReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../bot/command.ts';
import { isGuest } from '../../../chat/guest-sessions.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import type { InterviewIdArgs, MockPress } from '../actions.ts';
import type { DebriefRef, FocusSource } from '../api.ts';
import { createExpiredError, loadLobby, NOT_CANDIDATE_TEXT } from '../lobby/change.ts';
import { getCardAudience } from '../rules/card-posts.ts';
import { isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { isSharedPlace, type Lobby } from '../rules/lobby.ts';
import { isCandidate, isInterviewer } from '../rules/lobby-pairs.ts';
import { listPeople } from '../rules/lobby-rules.ts';
import type { InterviewParticipant } from '../rules/participants.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import {
  type BehavioralRoundRole,
  findOwnParticipant,
  getRoundRole,
  loadInterview,
  loadRound,
} from '../store/rounds.ts';

/** Every member of the web app can read all of it, except for direct messages and private threads. A guest can't. */
export const isOpenWebChannel = (
  { platform, isDirect, isPrivateThread }: ChannelRef,
  { user }: InterviewContext,
): boolean => platform === 'page' && !isDirect && !isPrivateThread && !isGuest(user);

/**
 * Treats a request from an interview's room as if it came from the interview's channel, provided that every member of
 * the web app can read that channel. The browser cannot name the channel, because it knows only the room's id.
 */
export const enterOpenChannel = (channelRef: ChannelRef, context: InterviewContext): InterviewContext =>
  isOpenWebChannel(channelRef, context) && context.channelRef.platform === 'page'
    ? { ...context, channelRef }
    : context;

/** An `onlooker` can read the interview's thread but has not joined it. */
type ViewerRole = 'candidate' | InterviewParticipant['role'] | 'onlooker';

const NOT_YOURS_MESSAGE = 'This is someone else’s interview. Use `/mock start` to start your own.';
const NOT_PARTICIPANT_MESSAGE =
  'You haven’t joined this interview. Press *More*, and then *Join as observer*.';

/**
 * Creates a policy from a function that returns a denial message for a role, or false to allow it. Users who
 * have no role and are outside the channel are always denied, and so are participants who can no longer read it.
 *
 * @param isMove Whether the action changes the interview. A candidate who has left the channel keeps their own
 *   results, but cannot make moves in an interview with other people.
 * @param includesFormer Whether an interviewer who has left still counts as one.
 */
const createRolePolicy = (
  description: string,
  getDenialReason: (role: ViewerRole, interview: InterviewRecord) => string | false,
  { isMove = false, includesFormer = false } = {},
): AuthorizationPolicy<InterviewServices, Pick<ActionInteraction<InterviewIdArgs>, 'args'>> => ({
  audienceDescription: description,
  async check(interaction, context) {
    const interview = await loadInterview(interaction.args.interviewId, context);
    const ownRole =
      interview.learner === context.learner.id
        ? 'candidate'
        : (await findOwnParticipant(interview.id, context, { includesFormer }))?.role;
    const audience = getCardAudience(interview.channelRef);
    const denialReason =
      ownRole || isRequestFromChannel(audience, context)
        ? getDenialReason(ownRole ?? 'onlooker', interview)
        : NOT_YOURS_MESSAGE;
    if (denialReason) throw new UserError(denialReason);
    if (ownRole !== 'candidate' || (isMove && isTeamInterview(interview.state)))
      await assertCanReadChannel(audience, context);
  },
});

export const interviewCandidatePolicy = createRolePolicy(
  'the candidate',
  (role) => role !== 'candidate' && NOT_YOURS_MESSAGE,
);

const debriefPolicy = createRolePolicy(interviewCandidatePolicy.audienceDescription, (role) =>
  role === 'onlooker'
    ? NOT_YOURS_MESSAGE
    : role !== 'candidate' &&
      `The debrief is private to the candidate. Press *More* on the interview’s card for the whiteboard and ${role === 'interviewer' ? 'your feedback' : 'the transcript'}.`,
);

/** The id comes from the selected value if the debrief was chosen from a list. */
export const getDebriefInterviewId = ({ selectedValues, args }: MockPress<'card'>): number =>
  Number(selectedValues[0] ?? args.interviewId);
export const debriefOwnerPolicy: AuthorizationPolicy<InterviewServices, MockPress<'card'>> = {
  audienceDescription: interviewCandidatePolicy.audienceDescription,
  check: (interaction, context) =>
    debriefPolicy.check({ args: { interviewId: getDebriefInterviewId(interaction) } }, context),
};

export const interviewAnswerPolicy = createRolePolicy(
  interviewCandidatePolicy.audienceDescription,
  (role) =>
    role === 'onlooker'
      ? NOT_YOURS_MESSAGE
      : role !== 'candidate' && 'Only the candidate can do that. Ask your questions in the thread.',
  { isMove: true },
);

export const interviewTimerControlPolicy = createRolePolicy(
  'the candidate and the interviewers',
  (role) =>
    role === 'onlooker'
      ? NOT_YOURS_MESSAGE
      : role === 'observer' && 'Only the candidate and the interviewers can control the timer.',
  { isMove: true },
);

export const transcriptAccessPolicy = createRolePolicy(
  'the participants',
  (role) => role === 'onlooker' && 'Only participants can view the transcript.',
);

/** The room shows the candidate's unsubmitted design, which stays private in a solo interview. */
export const interviewRoomPolicy = createRolePolicy(
  'the candidate, and people in the channel of a pair or panel interview',
  (role, { state }) => role !== 'candidate' && !isTeamInterview(state) && NOT_YOURS_MESSAGE,
);

export const joinInterviewPolicy = createRolePolicy(
  'people in its channel',
  (role) => role === 'candidate' && 'You are the candidate, so someone else needs to be the interviewer.',
);

const denyNonParticipant = (role: ViewerRole) =>
  role === 'onlooker'
    ? NOT_PARTICIPANT_MESSAGE
    : role === 'candidate' && 'Only interviewers and observers can see this during the interview.';

export const interviewerGuidePolicy = createRolePolicy('the interviewers and observers', denyNonParticipant);

export const swapRolesPolicy = createRolePolicy(
  'the participants',
  (role) => role === 'onlooker' && NOT_YOURS_MESSAGE,
);

export const referenceAnswerPolicy = createRolePolicy(
  'the interviewers and observers, and everyone in the channel after the interview ends',
  (role, interview) => !isInterviewOver(interview.state) && denyNonParticipant(role),
);

const feedbackAuthorPolicy = createRolePolicy(
  'the interviewers',
  (role) => role !== 'interviewer' && 'Only the interviewers give feedback.',
  { includesFormer: true },
);

export const feedbackPolicy: typeof feedbackAuthorPolicy = {
  ...feedbackAuthorPolicy,
  async check(interaction, context) {
    await feedbackAuthorPolicy.check(interaction, context);
    const { id, state } = await loadInterview(interaction.args.interviewId, context);
    if (!isInterviewOver(state) && (await findOwnParticipant(id, context)))
      throw new UserError('Feedback opens when the interview ends, or when you leave it.');
  },
};

export const leaveInterviewPolicy = createRolePolicy(
  interviewerGuidePolicy.audienceDescription,
  (role) => (role === 'candidate' || role === 'onlooker') && 'Only an interviewer or an observer can leave.',
);

export const interviewTickPolicy = createRolePolicy('the interviewers', (role) =>
  role === 'observer' ? 'Only the interviewers tick what they hear.' : denyNonParticipant(role),
);

export const interviewCuePolicy = createRolePolicy(interviewTickPolicy.audienceDescription, (role) =>
  role === 'observer' ? 'Only the interviewers ask the questions.' : denyNonParticipant(role),
);

interface RoundInteraction {
  readonly args: { readonly roundId?: number };
  readonly selectedValues?: readonly string[];
}

/** Returns the round that a button names, or else the one that was chosen in a select. */
const getRoundId = ({ args, selectedValues }: RoundInteraction): number =>
  args.roundId ?? Number(selectedValues?.[0]);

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
    const round = await loadRound(getRoundId(interaction), context);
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
    const round = await loadRound(getRoundId(interaction), context);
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

/** Those on a card can also act from a notice in a direct message, for as long as they can read its channel. */
const createLobbyPolicy = (
  audienceDescription: string,
  isAllowed: (lobby: Lobby, learner: number) => boolean,
  refusal: string,
): AuthorizationPolicy<InterviewServices, { readonly args: { readonly lobbyId: number } }> => ({
  audienceDescription,
  async check({ args }, context) {
    const lobby = await loadLobby(args.lobbyId, context);
    const isShared = isSharedPlace(lobby.channelRef);
    if (listPeople(lobby).includes(context.learner.id)) {
      if (isShared) await assertCanReadChannel(lobby.channelRef, context);
    } else if (!isShared || !isRequestFromChannel(lobby.channelRef, context)) throw createExpiredError();
    if (!isAllowed(lobby, context.learner.id)) throw new UserError(refusal);
  },
});

export const lobbyCandidatePolicy = createLobbyPolicy('the candidate', isCandidate, NOT_CANDIDATE_TEXT);

export const lobbyInterviewerPolicy = createLobbyPolicy(
  'the interviewers',
  isInterviewer,
  'This is only for interviewers. Anyone but the candidate can press *Join* to become one.',
);

export const lobbyReaderPolicy = createLobbyPolicy('people in its channel', () => true, '');

export const lobbyMemberPolicy = createLobbyPolicy(
  'the candidate and the interviewers',
  (lobby, learner) => listPeople(lobby).includes(learner),
  'You aren’t on this card. If it has a free seat, press *Join* to take part.',
);

export const lobbyJoinPolicy = createLobbyPolicy(
  'people in its channel',
  (lobby, learner) => lobby.learner !== learner,
  'You are the candidate. Press *Start* when you’re ready, with or without others.',
);

export const debriefCandidatePolicy: AuthorizationPolicy<InterviewServices, DebriefRef> = {
  audienceDescription: 'the candidate',
  check: (args, context) =>
    'roundId' in args
      ? selfAssessmentPolicy.check({ args }, context)
      : interviewCandidatePolicy.check({ args }, context),
};

export const focusSourcePolicy: AuthorizationPolicy<InterviewServices, FocusSource> = {
  audienceDescription: 'anyone, or the candidate if it names a debrief',
  async check({ interviewId, roundId }, context) {
    assertSenderCan('use-focus', context);
    if (interviewId !== undefined) await debriefCandidatePolicy.check({ interviewId }, context);
    if (roundId !== undefined) await debriefCandidatePolicy.check({ roundId }, context);
  },
};

export const focusButtonPolicy: AuthorizationPolicy<InterviewServices, { readonly args: FocusSource }> = {
  audienceDescription: focusSourcePolicy.audienceDescription,
  check: ({ args }, context) => focusSourcePolicy.check(args, context),
};
