/** Derives the card and the invitation of a pair or panel interview from its state. */

import { formatVerdictTitle } from '@quorum/judge/report';
import { formatCountWithNoun, joinWithAnd, MINUTE_MS } from '@quorum/util';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { getProblemCatalog, INTERVIEW_STAGE_IDS, type Problem } from '../../../content/problems/index.ts';
import { buildJudgeText } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { loadInterviewDisplayNames } from '../display-names.ts';
import { getInterviewTimeLeft, type InterviewState } from '../interview.ts';
import {
  getVotingDeadline,
  INTERVIEWER_COUNT_LIMITS,
  type InterviewParticipant,
  listPendingVoters,
} from '../participants.ts';
import { formatRubricDimensionNames, RUBRIC_DIMENSIONS } from '../rubric.ts';
import type { InterviewServices } from '../services.ts';
import { INTERVIEW_DURATION_MS, INTERVIEW_STAGES, LEVEL_NAMES } from '../stages.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { canEnterDesign } from '../submissions.ts';
import { formatGivens, isFaultRunHidden } from '../transitions.ts';
import {
  createAnswerButton,
  createButtonFactory,
  createDesignButton,
  createNextButton,
} from '../views/interview.ts';
import { buildMentionBlocks } from './invitation.ts';
import { buildCardButtons, type CardSource } from './live-card.ts';
import type { Card } from './posts.ts';

type StoreServices = Pick<InterviewServices, 'store'>;

export interface TeamInterview extends InterviewRecord {
  readonly problem: Problem;
  readonly candidate: { readonly learner: number; readonly name: string };
  readonly interviewers: readonly InterviewParticipant[];
  readonly observers: readonly InterviewParticipant[];
}

export async function loadTeamInterview(
  record: InterviewRecord,
  problem: Problem,
  services: StoreServices,
): Promise<TeamInterview> {
  const { candidate, participants } = await loadInterviewDisplayNames(record, services);
  return {
    ...record,
    problem,
    candidate: { learner: record.learner, name: candidate },
    interviewers: participants.filter(({ role }) => role !== 'observer'),
    observers: participants.filter(({ role }) => role === 'observer'),
  };
}

export const createInterviewCardSource = (id: number, services: StoreServices): CardSource => ({
  key: `card-${id}`,
  async load() {
    const record = await services.store.interviews.get(id);
    const problem = record && getProblemCatalog().find(record.state.problem);
    if (!record || !problem) return undefined;
    const team = await loadTeamInterview(record, problem, services);
    const build = {
      waiting: buildLobbyCard,
      running: buildSectionCard,
      paused: buildSectionCard,
      over: buildClosingCard,
    }[record.state.clock.status];
    return {
      channelRef: record.channelRef,
      card: await build(team, services),
      invitation: buildInvitation(team),
      posts: record.state.cardPosts ?? {},
    };
  },
  save: (cardPosts) =>
    services.store.interviews.applyUpdate(id, 'card', ({ state }) => ({
      state: { ...state, cardPosts },
      lines: [],
    })),
});

export const buildTeamOpening = (
  { level }: InterviewState,
  problem: Problem,
  limit: ListeningLimit | undefined,
): MessageBlock[] => [
  markChatOnly(heading(problem.title)),
  text(problem.prompt),
  footnote(
    `This ${LEVEL_NAMES[level]} interview takes ${INTERVIEW_DURATION_MS / MINUTE_MS} minutes. Talk here or on a call. The votes will be posted here.${limit ? ` ${limit.reason}` : ''}`,
  ),
];

const formatNames = (...people: readonly { readonly name: string }[]): string =>
  joinWithAnd(people.map(({ name }) => `**${escapeDisplayName(name)}**`));

const formatSubject = (people: readonly InterviewParticipant[]): string =>
  `${formatNames(...people)} ${people.length === 1 ? 'is' : 'are'}`;

/** More names than this would crowd out the rest of the card. */
const MAX_NAMED_OBSERVERS = 3;

export function describePeople({ candidate, interviewers, observers }: TeamInterview): string {
  const roles =
    interviewers.length > 0
      ? `${formatSubject(interviewers)} interviewing ${formatNames(candidate)}.`
      : `${formatNames(candidate)} is the candidate.`;
  if (observers.length === 0) return roles;
  return `${roles} ${observers.length > MAX_NAMED_OBSERVERS ? `${observers.length} people are` : formatSubject(observers)} observing.`;
}

const getLimits = ({ format = 'pair' }: InterviewState) => INTERVIEWER_COUNT_LIMITS[format];

/** Returns a phrase such as `needs 1 more interviewer`, or undefined once the interview can start. */
export function describeVacancies({ state, interviewers }: TeamInterview): string | undefined {
  const count = getLimits(state).min - interviewers.length;
  if (count <= 0) return undefined;
  return `needs ${formatCountWithNoun(count, interviewers.length > 0 ? 'more interviewer' : 'interviewer')}`;
}

/** A pair's seat opens again if its interviewer erases their data, whereas a panel divides the rubric at the start. */
export function listJoinButtons({ id, state, interviewers }: TeamInterview): Button[] {
  if (state.clock.status === 'over') return [];
  const hasSeat =
    interviewers.length < getLimits(state).max &&
    (state.clock.status === 'waiting' || state.format === 'pair');
  return (hasSeat ? (['interviewer', 'observer'] as const) : (['observer'] as const)).map((role) => ({
    action: mockInterviewActions.join.id({ interviewId: id, role }),
    label: `Join as ${role}`,
  }));
}

function buildInvitation(team: TeamInterview): MessageBlock[] {
  const { state, problem, candidate, interviewers } = team;
  const joined = interviewers.length > 0 ? `${formatSubject(interviewers)} interviewing. ` : '';
  const status = {
    waiting: `${joined}It ${describeVacancies(team) ?? 'is ready to start'}.`,
    running: `${joined}It is in progress.`,
    paused: `${joined}It is paused.`,
    over: 'It has ended.',
  }[state.clock.status];
  return [
    text(`${formatNames(candidate)} started a mock interview: *${problem.title}*.`),
    text(status),
    ...(state.clock.status === 'waiting' ? [buttons(...listJoinButtons(team))] : []),
  ];
}

const isTimeUp = ({ announcedTimeLimit, stage }: InterviewState): boolean =>
  announcedTimeLimit === stage || announcedTimeLimit === 'all';

/** Lists everything that can be done now, the most useful first, so that the card can show the first few. */
export function listTeamControls(team: TeamInterview): Button[] {
  const { id, state, problem, interviewers } = team;
  const create = createButtonFactory(id);
  const end = create('end', 'End interview');
  const verdict = state.submissions.length > 0 && create('verdict', 'Design and verdict');
  const simulation = state.faultRun && create('simulation', 'Simulation');
  const extend = create('extend', 'Add 5 minutes');
  const guide = create('kit', 'Interviewer guide');
  const canDesign = canEnterDesign(state, problem);
  const pendingCount = listPendingVoters(interviewers).length;
  const controls = {
    waiting: [
      !describeVacancies(team) && create('begin', 'Start interview'),
      ...listJoinButtons(team),
      guide,
      end,
    ],
    paused: [create('resume', 'Resume'), guide, end],
    running: [
      state.stage === INTERVIEW_STAGE_IDS.at(-1)
        ? { ...createNextButton(id, state), label: 'Finish' }
        : createNextButton(id, state),
      guide,
      isTimeUp(state) && extend,
      state.downtimeMs !== undefined && create('forgive', 'Restore lost time'),
      state.announcedTimeLimit === 'all' && end,
      state.submissions.at(-1)?.stage === state.stage && verdict,
      state.stage === 'failure' && simulation,
      isFaultRunHidden(state) && create('reveal', 'Show result'),
      canDesign && createDesignButton(team, problem),
      canDesign && create('brief', 'Design brief'),
      create('pause', 'Pause'),
      state.stage !== INTERVIEW_STAGE_IDS.at(-1) && end,
      extend,
      createAnswerButton(team, problem),
      verdict,
      simulation,
    ],
    over: [
      pendingCount > 0 && create('ballot', 'Score candidate'),
      pendingCount > 0 && pendingCount < interviewers.length && create('debrief', 'Show debrief now'),
      create('card', 'My scorecard'),
      create('share', 'Share scorecard'),
    ],
  }[state.clock.status];
  return [...new Set(controls.flatMap((button) => button || []))].map((button, i) =>
    i === 0 ? { ...button, style: 'primary' } : button,
  );
}

const buildControls = (team: TeamInterview, usedCount?: number): MessageBlock =>
  buildCardButtons(listTeamControls(team), mockInterviewActions.more.id({ interviewId: team.id }), usedCount);

async function buildLobbyCard(team: TeamInterview, services: StoreServices): Promise<Card> {
  const { candidate, interviewers, channelRef } = team;
  const vacancies = describeVacancies(team);
  return {
    section: 'lobby',
    alert: vacancies ? undefined : `${interviewers.length} joined`,
    summary: vacancies ? [] : [text('The interview is ready to start.')],
    status: [
      ...(await buildMentionBlocks([candidate, ...interviewers], channelRef, services)),
      text(`${describePeople(team)}${vacancies ? ` The interview ${vacancies}.` : ''}`),
      buildControls(team, listJoinButtons(team).length),
    ],
  };
}

function describeTime(state: InterviewState): string {
  const { clock, announcedTimeLimit } = state;
  if (clock.status === 'paused') return 'The interview is paused.';
  if (isTimeUp(state)) return announcedTimeLimit === 'all' ? 'Time is up.' : 'Time is up for this section.';
  return `This section ends ${formatTimeTag(clock.since + getInterviewTimeLeft(state, clock.since).stageMs)}.`;
}

/** Says nothing about an ordinary interviewer who covers every dimension. */
function describeRole(one: InterviewParticipant): string | false {
  if (one.role === 'bar-raiser')
    return `${formatNames(one)} is the bar raiser and evaluates the whole interview.`;
  return (
    one.dimensions.length < RUBRIC_DIMENSIONS.length &&
    `${formatNames(one)} covers ${formatRubricDimensionNames(one.dimensions)}.`
  );
}

async function buildSectionCard(team: TeamInterview, services: StoreServices): Promise<Card> {
  const { state, problem, learner, candidate, interviewers, observers, channelRef } = team;
  const { stage, submissions, downtimeMs } = state;
  const isFirst = stage === INTERVIEW_STAGE_IDS[0] && !isTimeUp(state);
  const latest = submissions.at(-1);
  const { verdict } =
    (latest?.stage === stage && (await services.store.designSubmissions.get(learner, latest.id))) || {};
  const notes = [
    ...(isFirst ? interviewers.map(describeRole) : []),
    stage === 'design' && !latest && canEnterDesign(state, problem) && 'Writing the design down is optional.',
    stage === 'failure' &&
      state.faultRun &&
      (isFaultRunHidden(state)
        ? 'Open the simulation, and predict what its fault does.'
        : 'The simulation now shows what happened.'),
    downtimeMs !== undefined &&
      `I was offline for ${formatCountWithNoun(Math.round(downtimeMs / MINUTE_MS), 'minute')} while the timer ran.`,
  ].flatMap((note) => note || []);
  const content = [
    ...(stage === 'estimate' ? formatGivens(state, problem).map(text) : []),
    ...(verdict ? [buildJudgeText(`${formatVerdictTitle(verdict)}. ${verdict.headline}`)] : []),
  ];
  return {
    section: `${stage} ${submissions.length}`,
    alert: isTimeUp(state) ? state.announcedTimeLimit : downtimeMs?.toString(),
    summary: [text(`**${INTERVIEW_STAGES[stage].title}**`), ...(isTimeUp(state) ? [] : content)],
    status: [
      ...(await buildMentionBlocks(
        isFirst ? [candidate, ...interviewers, ...observers] : isTimeUp(state) ? interviewers : [],
        channelRef,
        services,
      )),
      ...(notes.length > 0 ? [text(notes.join(' '))] : []),
      markChatOnly(text(`${describePeople(team)} ${describeTime(state)}`)),
      { ...buildControls(team), role: 'interview-controls' },
    ],
  };
}

function buildClosingCard(team: TeamInterview): Card {
  const pending = listPendingVoters(team.interviewers);
  const hasVotes = pending.length < team.interviewers.length;
  const note = hasVotes
    ? `From ${formatTimeTag(getVotingDeadline(team.interviewers))}, anyone who has voted can show the debrief.`
    : 'Scores stay hidden until then, and leaderboard points come with the votes.';
  return {
    section: 'over',
    summary: [text('That’s the end of the interview.')],
    status: [
      ...(pending.length > 0
        ? [
            text(
              `I’m waiting for ${formatNames(...pending)} to score ${formatNames(team.candidate)}. ${note}`,
            ),
          ]
        : []),
      buildControls(team),
    ],
  };
}
