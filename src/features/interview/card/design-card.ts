/** Derives the card of a pair or panel interview from its state. */

import { joinWithAnd, MINUTE_MS } from '@quorum/util';
import { compact, partition } from 'es-toolkit';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import {
  type Button,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { findInterviewProblem, type Problem } from '../../../content/problems/index.ts';
import { isDrawingEmpty } from '../../../lib/drawing.ts';
import { buildJudgeText } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import {
  getSectionId,
  getTopic,
  getTopicTitle,
  INTERVIEW_DURATION_MS,
  LEVEL_NAMES,
  listTopicIds,
  SECTIONS,
} from '../rules/agenda.ts';
import type { Card, CardCue } from '../rules/card-posts.ts';
import { isLastTopic } from '../rules/checklist.ts';
import { describeOutage, getTimeLeft } from '../rules/clock.ts';
import {
  getCardPosts,
  type InterviewState,
  isInterviewOver,
  isTeamInterview,
  setCardPosts,
} from '../rules/design.ts';
import { isBriefRevealed } from '../rules/design-transitions.ts';
import { formatGivens } from '../rules/facts.ts';
import {
  FEEDBACK_PERIOD_MS,
  FEEDBACK_REMINDER_MS,
  type InterviewParticipant,
  MAX_INTERVIEWERS,
  owesFeedback,
} from '../rules/participants.ts';
import type { InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { highlightFirst } from '../views/controls.ts';
import {
  createAnswerButton,
  createButtonFactory,
  createDesignButton,
  createFeedbackButton,
  createNextButton,
} from '../views/design.ts';
import { buildDrawingAdvice, type DrawingPlace } from '../views/drawing.ts';
import { buildMentionBlocks, formatBoldName, loadInterviewDisplayNames } from '../views/names.ts';
import { explainMissingCredit } from '../views/outcome.ts';
import { loadInterviewDrawing } from '../whiteboard/drawing.ts';
import { findLatestSubmission, isVerdictHeld, summarizeVerdict } from '../whiteboard/submission.ts';
import { buildCardButtons, type CardSource } from './live-card.ts';

type StoreServices = Pick<InterviewServices, 'store'>;

export interface TeamInterview extends InterviewRecord {
  readonly problem: Problem;
  readonly candidate: { readonly learner: number; readonly name: string };
  readonly interviewers: readonly InterviewParticipant[];
  readonly observers: readonly InterviewParticipant[];
  /** The interviewers, including those who have left. */
  readonly feedbackAuthors: readonly InterviewParticipant[];
}

export async function loadTeamInterview(
  record: InterviewRecord,
  problem: Problem,
  services: StoreServices,
): Promise<TeamInterview> {
  const { candidate, participants } = await loadInterviewDisplayNames(record, services, {
    includesFormer: true,
  });
  const [observers, feedbackAuthors] = partition(participants, ({ role }) => role === 'observer');
  return {
    ...record,
    problem,
    candidate: { learner: record.learner, name: candidate },
    interviewers: feedbackAuthors.filter(({ hasLeft }) => !hasLeft),
    observers,
    feedbackAuthors,
  };
}

export const createDesignCardSource = (id: number, services: StoreServices): CardSource => ({
  key: `card-${id}`,
  async load() {
    const record = await services.store.interviews.get(id);
    const problem = record && findInterviewProblem(record.state);
    if (!record || !problem) return undefined;
    const team = await loadTeamInterview(record, problem, services);
    const build = isInterviewOver(record.state) ? buildClosingCard : buildSectionCard;
    return {
      channelRef: record.channelRef,
      card: isTeamInterview(record.state) ? await build(team, services) : undefined,
      posts: getCardPosts(record.state),
    };
  },
  save: (cardPosts) =>
    services.store.interviews.applyUpdate(id, 'card', ({ state }) => ({
      state: setCardPosts(state, cardPosts),
    })),
});

export const buildTeamOpening = (
  level: InterviewState['level'],
  problem: Problem,
  limit: ListeningLimit | undefined,
  place: DrawingPlace,
  amazonDesignMinutes?: number,
): MessageBlock[] => [
  markChatOnly(heading(problem.title)),
  text(problem.prompt),
  footnote(
    // The stories of an Amazon round have had their own opening.
    amazonDesignMinutes
      ? `The design takes ${amazonDesignMinutes} minutes. Afterward, the candidate gets feedback on both parts in private.`
      : `This ${LEVEL_NAMES[level]} interview takes ${INTERVIEW_DURATION_MS / MINUTE_MS} minutes. Talk here or on a call. Afterward, the candidate gets feedback in private.${limit ? ` ${limit.reason}` : ''}`,
  ),
  buildDrawingAdvice({ isTeam: true, limit }, place),
];

const formatNames = (...people: readonly { readonly name: string }[]): string =>
  joinWithAnd(people.map(formatBoldName));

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

export const countInterviewerSeats = ({ interviewer }: InterviewState): number =>
  interviewer.kind === 'panel' ? MAX_INTERVIEWERS : 1;

export function listJoinButtons({ id, state, interviewers }: TeamInterview): Button[] {
  if (state.clock.status === 'over') return [];
  const hasSeat = interviewers.length < countInterviewerSeats(state);
  return (hasSeat ? (['interviewer', 'observer'] as const) : (['observer'] as const)).map((role) => ({
    action: mockInterviewActions.join.id({ interviewId: id, role }),
    label: `Join as ${role}`,
  }));
}

const isTimeUp = ({ clock }: InterviewState): boolean => clock.announcedLimit !== 'none';

/** Lists everything that can be done now, the most useful first, so that the card can show the first few. */
export function listTeamControls(team: TeamInterview): Button[] {
  const { id, state, problem, interviewers } = team;
  const create = createButtonFactory(id);
  const end = create('end', 'End interview');
  const verdict =
    state.design.submissions.length > 0 && !isVerdictHeld(state) && create('verdict', 'Design and verdict');
  const extend = create('extend', 'Add 5 minutes');
  const guide = create('guide', 'Interviewer guide');
  const canDesign = isBriefRevealed(state, problem);
  const waysForward =
    interviewers.length === 0 ? [create('alone', 'Continue alone'), listJoinButtons(team)[0]] : [];
  const controls = {
    paused: [...waysForward, create('resume', 'Resume'), guide, end],
    running: [
      ...waysForward,
      createNextButton(team),
      guide,
      isTimeUp(state) && extend,
      state.clock.downtimeMs > 0 && create('forgive', 'Restore lost time'),
      state.clock.announcedLimit === 'interview' && end,
      state.design.submissions.at(-1)?.topic === state.topic && verdict,
      canDesign && createDesignButton(team, problem),
      canDesign && create('brief', 'Design brief'),
      create('pause', 'Pause'),
      !isLastTopic(state) && end,
      extend,
      createAnswerButton(team, problem),
      verdict,
    ],
    over: [
      state.feedbackStage !== 'closed' &&
        team.feedbackAuthors.some(owesFeedback) &&
        createFeedbackButton(team),
      create('card', 'My debrief'),
      interviewers.length > 0 && {
        action: mockInterviewActions['swap-roles'].id({ interviewId: id }),
        label: 'Swap roles',
      },
    ],
  }[state.clock.status];
  return highlightFirst(...new Set(controls));
}

const buildControls = (team: TeamInterview, extras: readonly Button[] = []): MessageBlock =>
  buildCardButtons(
    [...listTeamControls(team), ...extras],
    mockInterviewActions.more.id({ interviewId: team.id }),
  );

function describeTime(state: InterviewState): string {
  const { clock } = state;
  if (clock.status === 'paused') return 'The interview is paused.';
  if (isTimeUp(state))
    return clock.announcedLimit === 'interview' ? 'Time is up.' : 'Time is up for this section.';
  return `This section ends at ${formatTimeTag(clock.since + getTimeLeft(clock, clock.since).sectionMs)}.`;
}

/** Each cue has the heading of its own topic, because it may be posted late. A fact has no topic. */
function listCardCues({ state, problem }: TeamInterview): CardCue[] {
  const topicIds = listTopicIds(state);
  const cues = (state.postedCues ?? []).map((cue) => ({
    ...cue,
    topic: topicIds.find((topic) => cue.id.startsWith(`${topic}.`)),
  }));
  const firstAfterRequirements = cues.find(({ topic }) => topic && topic !== 'clarify');
  return cues.map((cue) => {
    const needsGivens = cue === firstAfterRequirements || cue.id === 'estimate.question';
    return {
      heading: cue.topic && SECTIONS[getSectionId({ ...state, topic: cue.topic })].title,
      blocks: [...(needsGivens ? formatGivens(state, problem) : []), cue.text].map(text),
    };
  });
}

async function buildSectionCard(team: TeamInterview, services: StoreServices): Promise<Card> {
  const { state, problem, candidate, interviewers, observers, channelRef } = team;
  const {
    topic,
    clock,
    design: { submissions, awaiting },
  } = state;
  const { downtimeMs } = clock;
  const section = getSectionId(state);
  const leftSections = Object.keys(clock.remainingMs ?? {});
  const isFirst = section === 'clarify' && leftSections.length === 0 && !isTimeUp(state);
  const latest = submissions.at(-1);
  const isNews = latest && getSectionId({ ...state, topic: latest.topic }) === section;
  const submission = isNews && (await findLatestSubmission(team, services));
  const topicIds = listTopicIds(state);
  const notes = [
    // The note belongs to the design's question, and would read as part of a pushback or a hint.
    state.postedCues?.at(-1)?.id === 'design.question' &&
      !latest &&
      isBriefRevealed(state, problem) &&
      'Writing the design down is optional.',
    downtimeMs > 0 && `${describeOutage(downtimeMs)} while the timer ran.`,
  ].flatMap((note) => note || []);
  const firstMove = isFirst ? '\nFor interviewers, **Interviewer guide** shows what to ask.' : '';
  const askedIds = (state.postedCues ?? []).flatMap(({ id }) => (id.endsWith('.question') ? id : []));
  const isReturn = askedIds.slice(0, -1).includes(`${topic}.question`);
  return {
    section: `verdict ${submissions.length}${isVerdictHeld(state) ? ' held' : ''}`,
    topic,
    alert: isTimeUp(state) ? clock.announcedLimit : downtimeMs > 0 ? String(downtimeMs) : undefined,
    summary: submission
      ? [buildJudgeText(awaiting.kind === 'prediction' ? awaiting.question : summarizeVerdict(submission))]
      : [],
    cues: listCardCues(team),
    status: [
      ...(await buildMentionBlocks(
        isFirst ? [candidate, ...interviewers, ...observers] : isTimeUp(state) ? interviewers : [],
        channelRef,
        services,
      )),
      ...(isReturn ? [text(`Back to: **${getTopicTitle(getTopic(problem, topic))}**`)] : []),
      ...(notes.length > 0 ? [text(notes.join(' '))] : []),
      markChatOnly(
        text(
          `${describePeople(team)} This is question ${topicIds.indexOf(topic) + 1} of ${topicIds.length}. ${describeTime(state)}${firstMove}`,
        ),
      ),
      { ...buildControls(team), role: 'interview-controls' },
    ],
  };
}

/** Says whose feedback has arrived, and nothing of what is in it. Each arrival, and the reminder, posts the card again. */
async function buildClosingCard(team: TeamInterview, services: StoreServices): Promise<Card> {
  const {
    state: { clock, feedbackStage },
    candidate,
    feedbackAuthors,
    channelRef,
  } = team;
  const { drawing, attachmentUrls } = await loadInterviewDrawing(team, { store: services.store });
  const hasDrawing = !isDrawingEmpty(drawing) || attachmentUrls.length > 0;
  const [owing, authors] = partition(feedbackAuthors, owesFeedback);
  const arrivalTimes = authors.flatMap(({ feedback }) => feedback?.at ?? []);
  const hasLapsed = feedbackStage === 'closed' && owing.length > 0;
  const isReminder =
    feedbackStage === 'reminded' &&
    owing.length > 0 &&
    arrivalTimes.every((at) => at < clock.since + FEEDBACK_REMINDER_MS);
  const hasNews = isReminder || (arrivalTimes.length > 0 && !hasLapsed);
  const wasRemoved = clock.status === 'over' && clock.endReason === 'removed';
  const sentences = compact([
    authors.length > 0 &&
      `Feedback from ${formatNames(...authors)} has arrived in the private debrief of ${formatNames(candidate)}.`,
    hasLapsed && `Feedback has closed, with none from ${formatNames(...owing)}.`,
    !hasLapsed &&
      owing.length > 0 &&
      `${isReminder ? 'A reminder: ' : ''}I’m waiting for feedback from ${formatNames(...owing)} until ${formatTimeTag(clock.since + FEEDBACK_PERIOD_MS)}.`,
  ]);
  return {
    section: 'over',
    alert: hasNews ? String(isReminder ? 'reminder' : arrivalTimes.length) : undefined,
    summary: [
      text(
        wasRemoved
          ? 'The interview ended because I was removed from this channel.'
          : 'That’s the end of the interview.',
      ),
    ],
    status: [
      ...(hasNews ? await buildMentionBlocks(isReminder ? owing : [candidate], channelRef, services) : []),
      ...sentences.map(text),
      ...(await explainMissingCredit(team, services)),
      buildControls(team, hasDrawing ? [createButtonFactory(team.id)('whiteboard', 'Whiteboard')] : []),
    ],
  };
}
