/** Serves the interview room, which browsers poll. Everything comes from the database, so any process can answer. */

import { UserError } from '../../../../bot/command.ts';
import { type ChannelRef, toPlainText } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { INTERVIEW_STAGE_IDS } from '../../../../content/problems/index.ts';
import { createInterviewNotFoundError, loadInterview } from '../../access.ts';
import type { BehavioralRoom, DesignDraft, InterviewApi, InterviewRoom, InterviewVenue } from '../../api.ts';
import { findQuestion } from '../../behavioral/question-bank.ts';
import { getCurrentStory, isRoundOver, STORIES_PER_ROUND } from '../../behavioral/round.ts';
import { loadInterviewDisplayNames } from '../../display-names.ts';
import { getInterviewElapsedMs, type InterviewState, isInterviewOver } from '../../interview.ts';
import { DESIGN_STAGES, getReferenceDesign } from '../../lab/design-check.ts';
import { draftDesignFromComponents } from '../../lab/design-draft.ts';
import type { InterviewContext } from '../../services.ts';
import { INTERVIEW_DURATION_MS, INTERVIEW_STAGES, LEVEL_NAMES } from '../../stages.ts';
import { assertCanMove } from '../../state-machine.ts';
import type { BehavioralRound } from '../../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../../store/interviews.ts';
import { requireInterviewProblem } from '../../turn.ts';
import { playMove } from '../moves.ts';

/** Before the design stage, the candidate has to ask for the traffic and SLOs, so the starter must not reveal them. */
const NEUTRAL_STARTER = `My design
users: client, 100/s
api: service, 4 instances, concurrency 100, 10 ms
users -> api`;

export async function describeRoom(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<InterviewRoom> {
  const { id, state, draft } = record;
  const problem = requireInterviewProblem(record);
  const { candidate, participants } = await loadInterviewDisplayNames(record, context);
  const people = [{ learner: record.learner, name: candidate, role: 'candidate' as const }, ...participants];
  const stageIndex = INTERVIEW_STAGE_IDS.indexOf(state.stage);
  const starter =
    stageIndex < INTERVIEW_STAGE_IDS.indexOf('design')
      ? NEUTRAL_STARTER
      : draftDesignFromComponents(state.componentCodes ?? '', getReferenceDesign(problem, context));
  const submission = describeSubmission(state);
  return {
    id,
    problemId: problem.id,
    title: problem.title,
    levelName: LEVEL_NAMES[state.level],
    format: state.format ?? 'solo',
    role: people.find(({ learner }) => learner === context.learner.id)?.role ?? 'onlooker',
    people: people.map(({ name, role }) => ({ name, role })),
    venue: describeVenue(record.channelRef, context),
    stages: INTERVIEW_STAGE_IDS.map((stage) => INTERVIEW_STAGES[stage].title),
    stageIndex,
    clock: {
      status: state.clock.status,
      elapsedMs: getInterviewElapsedMs(state, context.now()),
      stageEndMs: state.stageStartMs + state.stageDurationMs,
      totalMs: INTERVIEW_DURATION_MS + state.extensionMs,
    },
    draft: draft ?? { text: submission?.text ?? starter, revision: 0 },
    starter,
    acceptsDesign: DESIGN_STAGES.includes(state.stage) && !isInterviewOver(state),
    submission,
  };
}

function describeSubmission({ design, designSource, checks }: InterviewState): InterviewRoom['submission'] {
  if (design === undefined) return undefined;
  const outcome = checks.find(({ kind }) => kind === 'design')?.outcome;
  return {
    text: designSource ?? design,
    outcome: outcome === 'right' ? 'met' : outcome === 'wrong' ? 'missed' : 'undetermined',
  };
}

function describeVenue(channelRef: ChannelRef, { outbox }: InterviewContext): InterviewVenue {
  const { platform, channel, thread } = channelRef;
  return platform === 'page'
    ? { channel, thread }
    : { platformName: PLATFORM_TRAITS[platform].name, url: outbox(platform)?.getChannelUrl?.(channelRef) };
}

export function describeBehavioralRoom(
  { state, channelRef }: BehavioralRound,
  context: InterviewContext,
): BehavioralRoom {
  const getTitle = (number: number) =>
    findQuestion(state.stories.findLast((story) => story.number === number)?.questionId ?? '')?.principle
      .name ?? `Story ${number}`;
  return {
    venue: describeVenue(channelRef, context),
    stages: Array.from({ length: STORIES_PER_ROUND }, (_, i) => getTitle(i + 1)),
    stageIndex: getCurrentStory(state).number - 1,
    isOver: isRoundOver(state, context.now()),
  };
}

/** @throws UserError if the interview is over. */
export async function saveDesignDraft(
  { interviewId, text, baseRevision }: InterviewApi['mock/save-draft']['input'],
  context: InterviewContext,
): Promise<DesignDraft> {
  if (isInterviewOver((await loadInterview(interviewId, context)).state))
    throw new UserError('This interview is over, so its design can no longer be changed.');
  const draft = await context.store.interviews.saveDraft(interviewId, text, baseRevision);
  if (!draft) throw createInterviewNotFoundError();
  return draft;
}

/** @throws UserError or InvalidInputError if the current stage accepts no design, or the design cannot run. */
export async function submitDesign(
  { interviewId, text }: InterviewApi['mock/submit-design']['input'],
  context: InterviewContext,
): Promise<{ message: string }> {
  const { state } = await loadInterview(interviewId, context);
  assertCanMove(state, 'submit-design');
  // Chat offers its form only in these stages. An earlier load test would reveal the problem's traffic and SLOs.
  if (!DESIGN_STAGES.includes(state.stage))
    throw new UserError(
      `You can submit a design only in these sections: ${DESIGN_STAGES.map((stage) => INTERVIEW_STAGES[stage].title).join(', ')}.`,
    );
  const { blocks } = await playMove(interviewId, { type: 'submit-design', text }, context);
  return { message: toPlainText(blocks.filter(({ kind }) => kind === 'text' || kind === 'footnote')) };
}
