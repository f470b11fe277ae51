/** Authorization policies for interviews. */

import { assertCanReadChannel, isRequestFromChannel } from '../../bot/access.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../bot/command.ts';
import { isGuest } from '../../chat/guest-sessions.ts';
import type { ChannelRef } from '../../chat/index.ts';
import { findInterviewProblem, type Problem } from '../../content/problems/index.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from './actions.ts';
import { getCardAudience } from './card/posts.ts';
import { isInterviewOver, isTeamInterview } from './running/interview.ts';
import type { InterviewParticipant } from './running/participants.ts';
import type { InterviewContext, InterviewServices } from './services.ts';
import type { InterviewRecord, SeatFilter } from './store/interviews.ts';

export const createInterviewNotFoundError = () =>
  new UserError('That interview no longer exists. Use `/mock start` to start a new one.');

export async function loadInterview(id: number, { store }: InterviewContext): Promise<InterviewRecord> {
  const record = Number.isSafeInteger(id) ? await store.interviews.get(id) : undefined;
  if (!record) throw createInterviewNotFoundError();
  return record;
}

export async function loadFinishedInterview(id: number, context: InterviewContext): Promise<InterviewRecord> {
  const record = await loadInterview(id, context);
  if (!isInterviewOver(record.state)) throw new UserError('This is available after the interview ends.');
  return record;
}

export function requireInterviewProblem({ state }: InterviewRecord): Problem {
  const problem = findInterviewProblem(state);
  if (problem) return problem;
  throw new UserError(
    'This interview can’t continue because its problem is no longer available. Your answers are saved in `/mock history`.',
  );
}

export const findOwnParticipant = async (
  id: number,
  { store, learner }: InterviewContext,
  filter?: SeatFilter,
): Promise<InterviewParticipant | undefined> =>
  (await store.interviews.listParticipants(id, filter)).find(
    (participant) => participant.learner === learner.id,
  );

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
export const getDebriefInterviewId = ({
  selectedValues,
  args,
}: ActionInteraction<MockInterviewActionArgs<'card'>>): number =>
  Number(selectedValues[0] ?? args.interviewId);
export const debriefOwnerPolicy: AuthorizationPolicy<
  InterviewServices,
  ActionInteraction<MockInterviewActionArgs<'card'>>
> = {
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
