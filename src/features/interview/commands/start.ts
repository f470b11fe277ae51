import { MINUTE_MS } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type ChannelRef,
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
import { getProblemCatalog, INTERVIEW_LEVELS, loadRubric } from '../../../content/problems/index.ts';
import { requireInterviewProblem } from '../access.ts';
import { chooseDeepDives, getTopic, INTERVIEW_DURATION_MS, LEVEL_NAMES } from '../agenda.ts';
import { buildTeamOpening, createInterviewCardSource } from '../card/interview-card.ts';
import { buildInvitationReply, resolveNamedPeople } from '../card/invitation.ts';
import {
  createInterviewState,
  type Interviewer,
  type InterviewState,
  isTeamInterview,
} from '../interview.ts';
import { assignInterviewRoles, INTERVIEW_FORMATS, INTERVIEWER_COUNT_LIMITS } from '../participants.ts';
import { warmUpMatching } from '../reading/index.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import {
  assertThreadIsFree,
  assertThreadIsNotReserved,
  claimThread,
  createInterviewThread,
  findListeningLimit,
  formatHowToAnswer,
} from '../thread.ts';
import { formatPrompt } from '../transitions.ts';
import { buildInterviewControls, formatInterviewTimeLeft } from '../views/interview.ts';
import { buildTeamStatusBlocks } from './card-details.ts';

/** This bounds the query for what a learner has seen. It is more than an interview a day for a year. */
const MAX_REMEMBERED_INTERVIEWS = 500;

export interface StartInterviewOptions {
  readonly format?: string;
  readonly problem?: string;
  readonly level?: number;
  /** The interviewers, as mentions or names. */
  readonly with?: string;
  /** The scheduled meeting that this interview is part of. */
  readonly meetingId?: number;
  /** True if an MCP assistant conducts the interview. */
  readonly isLedByAssistant?: boolean;
}

export async function startInterview(
  request: StartInterviewOptions,
  context: InterviewContext,
): Promise<Reply> {
  const { store, learner } = context;
  const chosenProblem = await chooseInterviewProblem(request, context);
  await assertThreadIsFree(learner.id, context);
  if (request.meetingId === undefined) await assertThreadIsNotReserved(context);
  const listeningLimit = await findListeningLimit(context);
  const namedFormat = parseHumanFormat(request);
  const maxCount =
    request.format?.toLowerCase() === 'solo' ? 0 : INTERVIEWER_COUNT_LIMITS[namedFormat ?? 'panel'].max;
  const interviewers = await resolveNamedPeople(request.with, maxCount, context);
  const format = namedFormat ?? INTERVIEW_FORMATS[Math.min(interviewers.length, 2)];
  const record = await createInterview(
    chosenProblem,
    { ...request, format, interviewers, listeningLimit },
    context,
  );
  if (!record) return buildAlreadyRunningReply(context);
  // A repeated request gets the interview of its first attempt, which may have drawn another problem.
  const problem = requireInterviewProblem(record);
  warmUpMatching(problem, context);
  const thread = {
    title: problem.title,
    subject: String(record.id),
    saveChannel: (opened: ChannelRef) => store.interviews.setChannel(record.id, opened),
  };
  if (isTeamInterview(record.state))
    return buildInvitationReply(createInterviewCardSource(record.id, context), thread, context);
  const buildOpening = (openingLimit: ListeningLimit | undefined) => [
    ...buildOpeningBlocks(record, problem, openingLimit, context),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  ];
  return {
    ...reply(
      text(
        `**${escapeDisplayName(disambiguateName(learner))}** started a mock interview: *${problem.title}*.`,
      ),
    ),
    thread: createInterviewThread(context, { ...thread, listeningLimit, buildOpening }),
  };
}

/** Returns undefined if the learner already has an interview in progress. */
async function createInterview(
  problem: Problem,
  options: StartInterviewOptions & {
    readonly interviewers: readonly number[];
    readonly listeningLimit: ListeningLimit | undefined;
  },
  context: InterviewContext,
): Promise<InterviewRecord | undefined> {
  const { store, learner, channelRef, eventKey } = context;
  const now = context.now();
  const format = parseHumanFormat(options);
  const state = await planInterview(problem, options, context);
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
          text: format ? problem.prompt : `${problem.prompt}\n\n${formatPrompt(state, problem)}`,
          at: now,
        },
      ],
    );
    // The next request in this thread can be handled before `onOpened` is called. An assistant relays messages itself.
    if (record && !options.isLedByAssistant) await claimThread(record, context);
    if (record && format) await seatInterviewers(record.id, options.interviewers, context);
    return record;
  });
}

/** Adds interviewers who were named or matched, and so don't have to join. */
export async function seatInterviewers(
  id: number,
  learners: readonly number[],
  { store: { interviews }, now }: InterviewContext,
): Promise<void> {
  for (const learner of learners)
    await interviews.addParticipant(id, learner, 'interviewer', learners.length, now());
  const unassigned = (await interviews.listParticipants(id)).filter(
    ({ dimensions }) => dimensions.length === 0,
  );
  await interviews.saveAssignments(
    id,
    unassigned.flatMap((one) => assignInterviewRoles([one], id)),
  );
}

/** Creates an interview's first state. Without a target level, it is held at the one at which the problem is usually asked. */
export async function planInterview(
  problem: Problem,
  options: StartInterviewOptions & { readonly listeningLimit: ListeningLimit | undefined },
  context: Pick<InterviewContext, 'store' | 'now' | 'interviewerModel'> & {
    readonly learner: { readonly id: number };
  },
): Promise<InterviewState> {
  const { store, learner, now, interviewerModel } = context;
  await loadRubric(problem);
  const earlier = await store.interviews.listByLearner(learner.id, MAX_REMEMBERED_INTERVIEWS);
  const level = INTERVIEW_LEVELS.find((one) => one === options.level) ?? problem.level;
  const format = parseHumanFormat(options);
  function chooseInterviewer(): Interviewer {
    // People who conduct an interview have not agreed to have it sent to a model.
    if (format)
      return {
        kind: format,
        cardPosts: { opening: buildTeamOpening(level, problem, options.listeningLimit) },
      };
    if (options.isLedByAssistant) return { kind: 'assistant' };
    return interviewerModel
      ? { kind: 'model', name: interviewerModel.name, hasFailed: false }
      : { kind: 'quorum' };
  }
  const deepDives = chooseDeepDives(
    problem,
    earlier.map(({ state }) => state),
  );
  return createInterviewState(
    { problem: problem.id, level, interviewer: chooseInterviewer(), deepDives },
    now(),
  );
}

function buildOpeningBlocks(
  record: InterviewRecord,
  problem: Problem,
  limit: ListeningLimit | undefined,
  { interviewerModel, now }: InterviewContext,
): MessageBlock[] {
  const privacyNote = record.channelRef.isDirect
    ? ''
    : ' Anyone in this channel can read the interview. For privacy, start it in a direct message.';
  return [
    markChatOnly(heading(problem.title)),
    text(problem.prompt),
    text(getTopic(problem, 'clarify').question),
    markChatOnly((limit ? text : footnote)(formatHowToAnswer(limit))),
    footnote(
      `This ${LEVEL_NAMES[record.state.level]} interview takes ${INTERVIEW_DURATION_MS / MINUTE_MS} minutes.${record.state.interviewer.kind === 'quorum' ? ' After each question, you’ll compare your answer with a strong one.' : ''}${privacyNote}`,
    ),
    ...(interviewerModel && record.state.interviewer.kind === 'model' ? [text(interviewerModel.notice)] : []),
    markChatOnly(footnote(formatInterviewTimeLeft(record.state, now()))),
    buildInterviewControls(record, problem),
  ];
}

/**
 * Returns undefined for a solo interview, and when the first argument is really a problem, as in `/mock start
 * ticket-sales`.
 */
function parseHumanFormat({ format }: StartInterviewOptions): 'pair' | 'panel' | undefined {
  const name = format?.toLowerCase();
  return name === 'pair' || name === 'panel' ? name : undefined;
}

/** A learner can have only one interview at a time. */
async function buildAlreadyRunningReply(context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  const active = await store.interviews.findActive(learner.id);
  const problem = active && getProblemCatalog().find(active.state.problem);
  if (!active || !problem)
    throw new UserError('You already have an interview in progress. You can end it from `/mock history`.');
  return privateReply(
    text(
      `You already have an interview in progress: *${problem.title}*. Continue it, or end it before starting another.`,
    ),
    ...(isTeamInterview(active.state)
      ? await buildTeamStatusBlocks(active, context)
      : [
          footnote(formatInterviewTimeLeft(active.state, now())),
          buildInterviewControls(active, problem, { showsAll: true }),
        ]),
  );
}

/** @throws UserError if no problem has this id, alias or title. */
export function requireProblem(name: string): Problem {
  const { find, suggestId } = getProblemCatalog();
  const problem = find(name);
  if (problem) return problem;
  const suggestion = suggestId(name);
  throw new UserError(
    `Unknown problem \`${name.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Use \`/mock problems\` to see them all.`,
  );
}

/**
 * Returns the named problem, or else a random one, preferring those the learner has not attempted.
 * @throws UserError if no problem matches.
 */
export async function chooseInterviewProblem(
  { format, problem: problemName, level }: StartInterviewOptions,
  context: Pick<InterviewContext, 'store' | 'random'> & {
    readonly learner: Pick<InterviewContext['learner'], 'id'>;
  },
): Promise<Problem> {
  const { problems } = getProblemCatalog();
  const isKnownFormat = INTERVIEW_FORMATS.some((one) => one === format?.toLowerCase());
  const query = [isKnownFormat ? undefined : format, problemName].filter(Boolean).join(' ');
  if (query !== '') return requireProblem(query);
  const matching = problems.filter((problem) => level === undefined || problem.level === level);
  const attemptedIds = (
    await context.store.interviews.listByLearner(context.learner.id, problems.length)
  ).map(({ state }) => state.problem);
  const unattempted = matching.filter(({ id }) => !attemptedIds.includes(id));
  const candidates = unattempted.length > 0 ? unattempted : matching;
  const picked = candidates[Math.floor(context.random() * candidates.length)];
  if (!picked) throw new UserError(`There are no level ${level} problems yet.`);
  return picked;
}
