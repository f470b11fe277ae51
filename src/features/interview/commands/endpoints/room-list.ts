/** Finds the interviews whose rooms a user can open. */

import { omit } from 'es-toolkit/object';
import { canReadChannel } from '../../../../bot/access.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import type { InterviewApi, InterviewInvitation, InterviewSummary } from '../../api.ts';
import { drawProblem } from '../../flows/choose-problem.ts';
import { chooseLevel, getSectionId, SECTIONS } from '../../rules/agenda.ts';
import { formatBehavioralRoomId, isRoundOver, parseThreadSubject } from '../../rules/behavioral.ts';
import { getTimeLeft } from '../../rules/clock.ts';
import { getFormat, isInterviewOver, isTeamInterview } from '../../rules/design.ts';
import { isLobbyOpen, lacksChannel, listPeople } from '../../rules/lobby-rules.ts';
import type { InterviewContext } from '../../services.ts';
import type { Attendance } from '../../store/attendance.ts';
import type { BehavioralRound } from '../../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../../store/interviews.ts';
import { isDesign } from '../../store/rounds.ts';
import { isListedAlone, summarizeFeedback } from '../../views/advice.ts';
import { summarizeRound } from '../../views/behavioral-history.ts';
import { formatLobbyTitle } from '../../views/lobby-card.ts';
import { getInterviewTitle, loadDisplayNames, loadInterviewDisplayNames } from '../../views/names.ts';
import { describeOutcome } from '../../views/outcome.ts';
import { isOpenWebChannel } from '../policies.ts';

const MAX_LISTED_INTERVIEWS = 50;

export async function listInterviews(
  context: InterviewContext,
): Promise<InterviewApi['mock/interviews']['output']> {
  const { store, learner, now } = context;
  const interviews = await store.interviews.listByLearner(learner.id, MAX_LISTED_INTERVIEWS);
  const rounds = await store.behavioralRounds.listByLearner(learner.id, MAX_LISTED_INTERVIEWS);
  const attendance = await store.attendance.listByLearner(learner.id);
  const own: InterviewSummary[] = [];
  for (const part of [...interviews, ...rounds.filter(isListedAlone)])
    own.push({
      ...(isDesign(part)
        ? summarizeInterview(part, now(), attendance)
        : summarizeBehavioralRound(part, now(), attendance)),
      feedback: await summarizeFeedback(part, context),
    });
  return {
    ownInterviews: own.sort((a, b) => b.startedAt - a.startedAt),
    invitations: await listInvitations(context),
    lobbies: await listLobbies(context),
  };
}

/** This is apart from `listInterviews`, which is polled, because it may ask a platform about each channel. */
export async function listAttendedInterviews(context: InterviewContext) {
  const latest = (await context.store.interviews.listJoined(context.learner.id))
    .filter(({ state }) => isInterviewOver(state))
    .sort((a, b) => b.at - a.at)
    .slice(0, MAX_LISTED_INTERVIEWS);
  const interviews = [];
  for (const record of latest) {
    const canRead =
      isOpenWebChannel(record.channelRef, context) ||
      (await canReadChannel(record.channelRef, context).catch(() => false));
    if (!canRead) continue;
    const { candidate } = await loadInterviewDisplayNames(record, context);
    // The result is the candidate's alone.
    interviews.push({ ...omit(summarizeInterview(record, context.now()), ['progress']), candidate });
  }
  return { interviews };
}

async function listLobbies(context: InterviewContext) {
  const open = (await context.store.lobbies.listOpen()).filter((lobby) => {
    const { channelRef } = lobby;
    if (!isLobbyOpen(lobby, context.now()) || lacksChannel(lobby)) return false;
    if (listPeople(lobby).includes(context.learner.id))
      return getWorkspaceScope(channelRef) === getWorkspaceScope(context.channelRef);
    // A thread may be private, which a request from it doesn't say.
    return channelRef.thread === undefined && isOpenWebChannel(channelRef, context);
  });
  const latest = open.reverse().slice(0, MAX_LISTED_INTERVIEWS);
  return (await loadDisplayNames(latest, context.channelRef, context)).map(
    ({ id, setup, name, channelRef, startsAt }) => ({
      id,
      title: formatLobbyTitle(setup),
      candidate: name,
      channel: channelRef.channel,
      isDirect: channelRef.isDirect,
      startsAt: startsAt ?? undefined,
    }),
  );
}

export async function listOwnLobbies({
  store,
  learner,
  channelRef,
}: InterviewContext): Promise<InterviewApi['mock/own-lobbies']['output']> {
  const lobbies = (await store.lobbies.listOpen(learner.id))
    .filter((lobby) => getWorkspaceScope(lobby.channelRef) === getWorkspaceScope(channelRef))
    .map(({ id, card }) => ({ id, cardId: card?.message?.messageId }));
  return { lobbies };
}

export async function chooseOwnProblem(
  input: InterviewApi['mock/choose-problem']['input'],
  context: InterviewContext,
) {
  const level = chooseLevel(input.level, context.learner);
  const scope = getWorkspaceScope(context.channelRef);
  const { problem } = await drawProblem(context.learner.id, level, context, { scope });
  return { problem };
}

function summarizeInterview(
  record: InterviewRecord,
  now: number,
  attendance: readonly Attendance[] = [],
): InterviewSummary {
  const { id, state, at } = record;
  return {
    roomId: String(id),
    title: getInterviewTitle(record),
    format: getFormat(state),
    status: state.clock.status,
    startedAt: at,
    progress: isInterviewOver(state)
      ? describeOutcome(record, attendance)
      : SECTIONS[getSectionId(state)].title,
    timeLeftMs: getTimeLeft(state.clock, now).totalMs,
  };
}

function summarizeBehavioralRound(
  round: BehavioralRound,
  now: number,
  attendance: readonly Attendance[],
): InterviewSummary {
  const { title, status } = summarizeRound(round, attendance, now);
  return {
    roomId: formatBehavioralRoomId(round.id),
    title,
    format: 'behavioral',
    status: isRoundOver(round.state, now) ? 'over' : 'running',
    startedAt: round.at,
    progress: status,
  };
}

/** An interview on another platform is listed only for those who joined it there and can still read it. */
async function listInvitations(context: InterviewContext): Promise<InterviewInvitation[]> {
  const { store, learner } = context;
  const invitations: InterviewInvitation[] = [];
  for (const record of await store.interviews.listActive()) {
    if (!isTeamInterview(record.state) || record.learner === learner.id) continue;
    const { candidate, participants } = await loadInterviewDisplayNames(record, context);
    const hasJoined = participants.some((participant) => participant.learner === learner.id);
    if (
      isOpenWebChannel(record.channelRef, context) ||
      (hasJoined && (await canReadChannel(record.channelRef, context).catch(() => false)))
    )
      invitations.push({ ...summarizeInterview(record, context.now()), candidate, hasJoined });
  }
  return invitations.reverse().slice(0, MAX_LISTED_INTERVIEWS);
}

export async function findRoomInThread({
  store,
  channelRef,
  learner,
}: InterviewContext): Promise<{ roomId?: string }> {
  const binding = await store.threads.getOwner(channelRef);
  if (binding?.command !== 'mock') return {};
  const roundId = parseThreadSubject(binding.subject);
  if (roundId !== undefined) return { roomId: formatBehavioralRoomId(roundId) };
  const record = await store.interviews.get(Number(binding.subject));
  return record && (isTeamInterview(record.state) || record.learner === learner.id)
    ? { roomId: String(record.id) }
    : {};
}
