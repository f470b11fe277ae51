/** Finds the interviews whose rooms a user can open. */

import { getProblemCatalog } from '../../../../content/problems/index.ts';
import { isOpenWebChannel } from '../../access.ts';
import type { InterviewApi, InterviewInvitation, InterviewSummary } from '../../api.ts';
import { isRoundOver, parseThreadSubject } from '../../behavioral/round.ts';
import { summarizeRound } from '../../behavioral/summary.ts';
import { loadInterviewDisplayNames } from '../../display-names.ts';
import { getVerifiedScore } from '../../score.ts';
import { formatScore } from '../../scorecard/view.ts';
import type { InterviewContext } from '../../services.ts';
import { INTERVIEW_STAGES } from '../../stages.ts';
import type { BehavioralRound } from '../../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../../store/interviews.ts';

const MAX_LISTED_INTERVIEWS = 50;

const formatBehavioralRoomId = (roundId: number): string => `behavioral-${roundId}`;

export async function listInterviews(
  context: InterviewContext,
): Promise<InterviewApi['mock/interviews']['output']> {
  const { store, learner, now } = context;
  const interviews = await store.interviews.listByLearner(learner.id, MAX_LISTED_INTERVIEWS);
  const rounds = await store.behavioralRounds.listByLearner(learner.id, MAX_LISTED_INTERVIEWS);
  const own = [
    ...interviews.map(summarizeInterview),
    ...rounds.map((round) => summarizeBehavioralRound(round, now())),
  ];
  return { own: own.sort((a, b) => b.startedAt - a.startedAt), invitations: await listInvitations(context) };
}

const summarizeInterview = ({ id, state, card, at }: InterviewRecord): InterviewSummary => ({
  roomId: String(id),
  title: getProblemCatalog().find(state.problem)?.title ?? state.problem,
  format: state.by ?? 'solo',
  status: state.clock.is,
  startedAt: at,
  progress: card ? formatScore(card) : INTERVIEW_STAGES[state.stage].title,
  score: getVerifiedScore(card),
});

function summarizeBehavioralRound(round: BehavioralRound, now: number): InterviewSummary {
  const { title, status } = summarizeRound(round, now);
  return {
    roomId: formatBehavioralRoomId(round.id),
    title,
    format: 'behavioral',
    status: isRoundOver(round.state, now) ? 'over' : 'running',
    startedAt: round.at,
    progress: status,
  };
}

/** An interview on another platform is listed only for those who joined it there. */
async function listInvitations(context: InterviewContext): Promise<InterviewInvitation[]> {
  const { store, learner } = context;
  const invitations: InterviewInvitation[] = [];
  for (const record of await store.interviews.listActive()) {
    if (!record.state.by || record.learner === learner.id) continue;
    const { candidate, participants } = await loadInterviewDisplayNames(record, context);
    const hasJoined = participants.some((participant) => participant.learner === learner.id);
    if (hasJoined || isOpenWebChannel(record.place))
      invitations.push({ ...summarizeInterview(record), candidate, hasJoined });
  }
  return invitations.reverse().slice(0, MAX_LISTED_INTERVIEWS);
}

export async function findRoomInThread({
  store,
  place,
  learner,
}: InterviewContext): Promise<{ roomId?: string }> {
  const binding = await store.threads.getOwner(place);
  if (binding?.command !== 'mock') return {};
  const roundId = parseThreadSubject(binding.about);
  if (roundId !== undefined) return { roomId: formatBehavioralRoomId(roundId) };
  const record = await store.interviews.get(Number(binding.about));
  return record && (record.state.by || record.learner === learner.id) ? { roomId: String(record.id) } : {};
}
