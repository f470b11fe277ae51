/** Starts a design interview. */

import { formatTruncatedInlineCode, MINUTE_MS } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import {
  footnote,
  heading,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import {
  findInterviewProblem,
  getProblemCatalog,
  loadRubric,
  PAST_PROJECT_ID,
  type ProblemChoice,
} from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { buildTeamOpening } from '../card/design-card.ts';
import { createCardThread } from '../card/sync.ts';
import {
  assertThreadIsFree,
  claimThread,
  createInterviewThread,
  findListeningLimit,
} from '../card/thread.ts';
import {
  chooseDeepDives,
  chooseLevel,
  getTopic,
  type InterviewMinutes,
  LEVEL_NAMES,
} from '../rules/agenda.ts';
import { sayQuestion } from '../rules/cues.ts';
import {
  createInterviewState,
  type Interviewer,
  type InterviewState,
  isTeamInterview,
} from '../rules/design.ts';
import { formatPrompt } from '../rules/design-transitions.ts';
import { getTeamFormat, MAX_INTERVIEWERS } from '../rules/participants.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';
import { formatHowToAnswer } from '../views/controls.ts';
import { buildInterviewControls, formatInterviewTimeLeft } from '../views/design.ts';
import { buildDrawingAdvice, type DrawingPlace } from '../views/drawing.ts';
import { buildGeneralNotices } from '../views/general-problems.ts';
import { endWithTitle, formatRequesterName } from '../views/names.ts';
import { recordPresence } from './attendance.ts';
import { drawProblem } from './choose-problem.ts';
import { warmUpMatching } from './read-message.ts';
import { offerTeamControls } from './team-status.ts';

/** This bounds the query for what a learner has seen. It is more than an interview a day for a year. */
const MAX_REMEMBERED_INTERVIEWS = 500;

export interface StartInterviewOptions {
  readonly problem?: string;
  readonly question?: string;
  readonly level?: number;
  /** The interviewers, as learner ids. Their number decides the format. */
  readonly interviewers?: readonly number[];
  /** True if an MCP assistant conducts the interview. */
  readonly isLedByAssistant?: boolean;
}

/** Starts the requester's system design interview and its timer. By default, it has their level and a problem that suits it. */
export async function startInterview(
  request: StartInterviewOptions,
  context: InterviewContext,
): Promise<Reply> {
  const { learner } = context;
  const level = chooseLevel(request.level, learner);
  const chosenProblem = requireChosenProblem(
    request.problem
      ? { problem: request.problem, question: request.question }
      : await drawProblem(learner.id, level, context, { scope: getWorkspaceScope(context.channelRef) }),
  );
  await assertThreadIsFree(learner.id, context);
  const listeningLimit = await findListeningLimit(context);
  const record = await createInterview(chosenProblem, { ...request, level, listeningLimit }, context);
  if (!record) return offerRunningInterview(context);
  // A repeated request gets the interview of its first attempt, which may have drawn another problem.
  const problem = requireInterviewProblem(record);
  warmUpMatching(problem, context);
  const { title } = problem;
  const buildOpening = (limit: ListeningLimit | undefined) =>
    buildOpeningBlocks(record, problem, limit, context);
  return {
    ...reply(text(`${formatRequesterName(context)} started a mock interview: ${endWithTitle(title)}`)),
    thread: isTeamInterview(record.state)
      ? await createCardThread(record, title, context)
      : createInterviewThread(record, { title, listeningLimit, buildOpening }, context),
  };
}

interface InterviewPlan extends StartInterviewOptions {
  readonly level: InterviewState['level'];
  readonly listeningLimit: ListeningLimit | undefined;
  readonly minutes?: InterviewMinutes;
  readonly stories?: InterviewState['stories'];
  readonly focus?: InterviewState['focus'];
}

/** Stores a running interview for the context's learner, or returns undefined if they already have one in progress. */
export async function createInterview(
  problem: Problem,
  options: InterviewPlan,
  context: InterviewContext,
): Promise<InterviewRecord | undefined> {
  const { store, learner, channelRef, eventKey } = context;
  const now = context.now();
  const planned = await planInterview(problem, options, context);
  const state = isTeamInterview(planned) ? sayQuestion(planned, problem).interview : planned;
  return store.transaction(async () => {
    const record = await store.interviews.create(
      {
        learner: learner.id,
        channelRef,
        state,
        at: now,
      },
      eventKey,
      [
        {
          speaker: 'interviewer',
          text: `${problem.prompt}\n\n${formatPrompt(state, problem)}`,
          at: now,
        },
      ],
    );
    if (!record) return undefined;
    // The next request in this thread can be handled before `onOpened` is called. An assistant relays messages itself.
    if (!options.isLedByAssistant) await claimThread(record, context);
    for (const interviewer of options.interviewers ?? [])
      await store.interviews.addParticipant(record.id, interviewer, 'interviewer', MAX_INTERVIEWERS, now);
    await recordPresence(record, context);
    return record;
  });
}

/** Returns the deep dives of a candidate's next interview on a problem. */
export async function loadDeepDives(
  problem: Problem,
  candidate: number,
  { store }: InterviewContext,
): Promise<string[]> {
  const earlier = await store.interviews.listByLearner(candidate, MAX_REMEMBERED_INTERVIEWS);
  return chooseDeepDives(
    problem,
    earlier.map(({ state }) => state),
  );
}

/** Creates an interview's first state. */
async function planInterview(
  problem: Problem,
  options: InterviewPlan,
  context: InterviewContext,
): Promise<InterviewState> {
  const { learner, now, interviewerModel } = context;
  await loadRubric(problem);
  const deepDives = await loadDeepDives(problem, learner.id, context);
  const { level, interviewers = [], minutes, stories, focus } = options;
  function chooseInterviewer(): Interviewer {
    // People who conduct an interview have not agreed to have it sent to a model.
    if (interviewers.length > 0)
      return {
        kind: getTeamFormat(interviewers.length),
        cardPosts: {
          opening: [
            ...buildTeamOpening(level, problem, options.listeningLimit, toDrawingPlace(context), minutes),
            ...buildGeneralNotices(problem.id, context.channelRef),
          ],
        },
      };
    if (options.isLedByAssistant) return { kind: 'assistant' };
    return interviewerModel
      ? {
          kind: 'model',
          name: interviewerModel.name,
          destination: interviewerModel.destination,
          hasFailed: false,
        }
      : { kind: 'quorum' };
  }

  return createInterviewState(
    {
      problem: problem.id,
      ...(options.question && { question: options.question }),
      level,
      interviewer: chooseInterviewer(),
      deepDives,
      ...(stories && { stories }),
      ...(focus && { focus }),
    },
    now(),
    minutes,
  );
}

/** In the room, sending an answer also finishes it. */
const DONE_HINT = markChatOnly(footnote('Press Done after each answer.'));

export function buildOpeningBlocks(
  record: InterviewRecord,
  problem: Problem,
  limit: ListeningLimit | undefined,
  context: InterviewContext,
): MessageBlock[] {
  const { interviewerModel, guestSessions, now } = context;
  const directions = problem.general
    ? ' After each answer, tick the points that you made.'
    : ' To get a fact, write a question now. Later, you can press More to ask for one, or for a hint. Press Done when you have no more questions. You’ll get to compare each answer with a strong one.';
  const privacyNote =
    record.channelRef.isDirect || problem.id === PAST_PROJECT_ID
      ? ''
      : ' Anyone in this channel can read the interview. For privacy, start it in a direct message.';
  return [
    markChatOnly(heading(problem.title)),
    text(problem.prompt),
    ...buildGeneralNotices(problem.id, record.channelRef),
    text(getTopic(problem, 'clarify').question),
    markChatOnly((limit ? text : footnote)(formatHowToAnswer(limit))),
    ...(record.state.interviewer.kind === 'quorum' ? [DONE_HINT] : []),
    buildDrawingAdvice(
      { isTeam: false, limit },
      toDrawingPlace({ channelRef: record.channelRef, guestSessions }),
    ),
    footnote(
      `This ${LEVEL_NAMES[record.state.level]} interview takes ${record.state.clock.totalMs / MINUTE_MS} minutes.${record.state.interviewer.kind === 'quorum' ? directions : ''}${privacyNote}`,
    ),
    ...(interviewerModel && record.state.interviewer.kind === 'model' ? [text(interviewerModel.notice)] : []),
    markChatOnly(footnote(formatInterviewTimeLeft(record.state, now()))),
    buildInterviewControls(record, problem),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  ];
}

const toDrawingPlace = ({
  channelRef,
  guestSessions,
}: Pick<InterviewContext, 'channelRef' | 'guestSessions'>): DrawingPlace => ({
  channelRef,
  hasBrowserLink: guestSessions !== undefined,
});

/** A learner can have only one interview at a time. */
export async function offerRunningInterview(context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  const active = await store.interviews.findActive(learner.id);
  const problem = active && findInterviewProblem(active.state);
  if (!active || !problem)
    throw new UserError('You already have an interview in progress. You can end it from `/mock history`.');
  return privateReply(
    text(
      `You already have an interview in progress: ${endWithTitle(problem.title)} Continue it, or end it before starting another.`,
    ),
    ...(isTeamInterview(active.state)
      ? await offerTeamControls(active, context)
      : [
          footnote(formatInterviewTimeLeft(active.state, now())),
          buildInterviewControls(active, problem, { showsAll: true }),
        ]),
  );
}

/** Like `requireProblem`, but it also takes a general problem. */
export const requireChosenProblem = (choice: ProblemChoice): Problem =>
  findInterviewProblem(choice) ?? requireProblem(choice.problem);

/** @throws UserError if no problem has this id, alias or title. */
export function requireProblem(name: string): Problem {
  const { find, listNearest } = getProblemCatalog();
  const problem = find(name);
  if (problem) return problem;
  const suggestion = listNearest(name)[0]?.id;
  throw new UserError(
    `Unknown problem ${formatTruncatedInlineCode(name)}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Use \`/mock problems\` to see them all.`,
  );
}
