/** Serves the interview room, which browsers poll. Everything comes from the database, so any process can answer. */

import { pick } from 'es-toolkit';
import { isGuest } from '../../../../chat/guest-sessions.ts';
import { toPlainText } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { getDirectMessageChannelName, isDirectChannel } from '../../../../chat/web-store.ts';
import type { BehavioralRoom, InterviewRoom, InterviewVenue, RoomSubmission } from '../../api.ts';
import type { RequestedMove } from '../../flows/design-turn.ts';
import { getSectionId, getTopic, LEVEL_NAMES, SECTIONS } from '../../rules/agenda.ts';
import { getCurrentStory, isRoundOver, nameRound } from '../../rules/behavioral.ts';
import { findQuestion } from '../../rules/behavioral-questions.ts';
import { describeStoryTime } from '../../rules/behavioral-timer.ts';
import { listChecklist } from '../../rules/checklist.ts';
import { getElapsedMs } from '../../rules/clock.ts';
import { getDiscussion, getFormat, isInterviewOver } from '../../rules/design.ts';
import { isAssessing } from '../../rules/design-machine.ts';
import { isLobbyOpen } from '../../rules/lobby-rules.ts';
import type { InterviewContext } from '../../services.ts';
import type { BehavioralRound } from '../../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../../store/interviews.ts';
import {
  getRoundKey,
  getRoundRole,
  isDesign,
  loadWholeRound,
  type RoundPart,
  requireInterviewProblem,
} from '../../store/rounds.ts';
import { loadInterviewDisplayNames } from '../../views/names.ts';
import { loadDesignDraft } from '../../whiteboard/draft.ts';
import { findLatestSubmission, findRevealedTask, isVerdictHeld } from '../../whiteboard/submission.ts';
import { playMove } from '../design-moves.ts';

export async function describeRoom(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<InterviewRoom> {
  const { id, state } = record;
  const problem = requireInterviewProblem(record);
  const { candidate, participants } = await loadInterviewDisplayNames(record, context);
  const people = [{ learner: record.learner, name: candidate, role: 'candidate' as const }, ...participants];
  const role = people.find(({ learner }) => learner === context.learner.id)?.role ?? 'onlooker';
  const { brief, starter = '' } = (await findRevealedTask(state, problem)) ?? {};
  const { version, ...draft } = await loadDesignDraft(record, starter, context);
  return {
    id,
    problemId: problem.id,
    title: problem.title,
    levelName: LEVEL_NAMES[state.level],
    format: getFormat(state),
    isAmazonRound: state.stories !== undefined,
    ownTicks: role === 'candidate' ? findOwnTicks(record) : undefined,
    role,
    people: people.map(({ name, role }) => ({ name, role })),
    venue: await describeVenue(record, context),
    section: SECTIONS[getSectionId(state)].title,
    checklist: listChecklist(state, problem, {
      isForInterviewer: role !== 'candidate' && role !== 'onlooker',
    }),
    clock: {
      status: state.clock.status,
      elapsedMs: getElapsedMs(state.clock, context.now()),
      stageEndMs: state.clock.sectionEndMs,
      totalMs: state.clock.totalMs,
    },
    lacksModel: !context.interviewerModel && state.interviewer.kind === 'quorum',
    nextLobbyId: await findNextLobbyId(record, context),
    draft,
    drawingVersion: isInterviewOver(state) ? 'final' : version,
    brief,
    starter,
    acceptsDesign: brief !== undefined && !isInterviewOver(state),
    isVerdictHeld: isVerdictHeld(state),
    submission: await describeSubmission(record, context),
  };
}

function findOwnTicks(record: InterviewRecord): InterviewRoom['ownTicks'] {
  const { state } = record;
  if (!isAssessing(state, state.topic)) return undefined;
  const { answer, assessment } = getDiscussion(state);
  const { points, answer: strongAnswer } = getTopic(requireInterviewProblem(record), state.topic);
  const indexes = points.flatMap(({ id }, index) => (assessment?.made.includes(id) ? index : []));
  return { topic: state.topic, indexes, answer, strongAnswer };
}

async function findNextLobbyId(record: InterviewRecord, { store, now }: InterviewContext) {
  const lobby = isInterviewOver(record.state) && (await store.lobbies.findByRound(getRoundKey(record)));
  return lobby && isLobbyOpen(lobby, now()) ? lobby.id : undefined;
}

async function describeSubmission(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<RoomSubmission | undefined> {
  const kept = !isVerdictHeld(record.state) && (await findLatestSubmission(record, context));
  return kept ? pick(kept, ['id', 'text', 'verdict', 'origin', 'translation', 'isDisputed']) : undefined;
}

async function describeVenue(part: RoundPart, context: InterviewContext): Promise<InterviewVenue> {
  const { store, messenger } = context;
  const { channelRef } = part;
  const { platform, channel, thread } = channelRef;
  if (platform !== 'page')
    return {
      platformName: PLATFORM_TRAITS[platform].name,
      url: messenger(platform)?.getChannelUrl?.(channelRef),
    };
  // A guest's session and a member's browser can share a learner, but not their private channels.
  if (isDirectChannel(channel) && channel !== getDirectMessageChannelName(context.user.id))
    return {
      platformName: isGuest(context.user) ? 'your web app account' : 'the browser that you opened from chat',
    };
  const { first, last, isOver } = await loadWholeRound(part, context);
  const until = isOver && thread ? await store.interviews.findNextStartInThread(thread, last.at) : undefined;
  const lastMoveAt = isDesign(last) ? last.state.clock.since : last.state.activeAt;
  return {
    channel,
    thread,
    roundKey: getRoundKey(part),
    since: first.at,
    endedAt: isOver ? lastMoveAt : undefined,
    until,
  };
}

export async function describeBehavioralRoom(
  round: BehavioralRound,
  context: InterviewContext,
): Promise<BehavioralRoom> {
  const { state, partner } = round;
  const role = getRoundRole(round, context) ?? 'onlooker';
  const getTitle = (number: number) =>
    findQuestion(state.stories.findLast((story) => story.number === number)?.questionId ?? '')?.principle
      .name ?? `Story ${number}`;
  return {
    venue: await describeVenue(round, context),
    role: role === 'partner' ? 'interviewer' : role,
    lacksModel: !context.interviewerModel && !partner,
    title: nameRound(state).title,
    timeText: state.amazon ? describeStoryTime(state, context.now()) : 'No time limit',
    interviewId: state.amazon?.interviewId,
    stages: [...state.plan.map((_, i) => getTitle(i + 1)), ...(state.amazon ? ['System design'] : [])],
    stageIndex: getCurrentStory(state).number - 1,
    isOver: isRoundOver(state, context.now()),
  };
}

/** @throws UserError or InvalidInputError if the move isn't allowed now, or a design is empty or too long. */
export async function playRoomMove(
  interviewId: number,
  move: RequestedMove,
  context: InterviewContext,
): Promise<{ message: string }> {
  // Nothing marks a browser's retry, which must not post the response again.
  const isRetry = (await context.store.interviews.listLinesOfEvent(interviewId, context.eventKey)).length > 0;
  const chatEvent = { ...context.chatEvent, crashedAttemptCount: Number(isRetry) };
  const { blocks } = await playMove(interviewId, move, { ...context, chatEvent });
  return { message: toPlainText(blocks.filter(({ kind }) => kind === 'text' || kind === 'footnote')) };
}
