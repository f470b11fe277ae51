/**
 * The debrief: the interviewers' own words, the costliest miss, what code verified, what someone assessed, and one thing
 * to practice. It is computed from the interview each time, and calls nothing a miss that nobody assessed.
 */

import { findBug } from '@quorum/judge/bugs';
import { formatHeadline } from '@quorum/judge/report';
import { formatCountWithNoun, joinWithAnd, joinWithOr, truncateAtWord } from '@quorum/util';
import { uniq, uniqBy } from 'es-toolkit';
import { createContinueButton } from '../../../bot/links.ts';
import { buttons, footnote, heading, type MessageBlock, markChatOnly, text } from '../../../chat/index.ts';
import {
  findInterviewProblem,
  type Problem,
  type RubricPoint,
  type Topic,
} from '../../../content/problems/index.ts';
import { buildJudgeText, type DesignSubmission } from '../../design/index.ts';
import { requireInterviewProblem } from '../access.ts';
import { mockInterviewActions } from '../actions.ts';
import { buildStoryDebrief } from '../amazon/debrief.ts';
import { formatFactSubject } from '../conversation/facts.ts';
import { isCompleted } from '../credit/outcome.ts';
import { SOLO_RULE_TEXT, TEAM_RULE_TEXT } from '../credit/rules.ts';
import { summarizeVerdict } from '../design/task.ts';
import { buildDebriefDrawingBlocks } from '../drawing/views.ts';
import { buildFeedbackBlocks } from '../feedback/view.ts';
import {
  formatPoint,
  getTopicTitle,
  LEVEL_NAMES,
  listEstimates,
  OPENING_TOPIC_IDS,
} from '../preparation/agenda.ts';
import { NO_VETTED_ANSWER_TEXT } from '../preparation/general-problems.ts';
import { getModelReview, type InterviewState, isTeamInterview } from '../running/interview.ts';
import { isFeedbackClosed, owesFeedback } from '../running/participants.ts';
import { canSelfAssess } from '../running/state-machine.ts';
import type { PointResult } from '../running/ticks.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { buildComparison } from '../views/effects.ts';
import { buildTickControls, createButtonFactory } from '../views/interview.ts';
import { describeBar, findCostliestGap, rankPointResults } from './gaps.ts';
import { chooseNextStep } from './next-step.ts';
import { listAskedTopics, listQuestionResults } from './results.ts';

/** Slack allows an option's label 75 characters. */
export const MAX_OPTION_LENGTH = 72;
const MAX_EARLIER_BUGS = 2;
/** Further missed points are only named, so that the debrief fits on one screen. */
const MAX_EXPLAINED_GAPS = 2;
const MAX_NAMED_POINTS = 8;

export async function buildDebriefBlocks(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { state } = record;
  const problem = findInterviewProblem(state);
  const isWaiting =
    !isFeedbackClosed(state, context.now()) &&
    (await context.store.interviews.listParticipants(record.id, { includesFormer: true })).some(owesFeedback);
  return [
    {
      role: 'debrief',
      ...heading(
        `Debrief: ${state.stories ? 'Amazon round, ' : ''}${problem?.title ?? state.problem}, ${LEVEL_NAMES[state.level]}`,
      ),
    },
    ...(await buildFeedbackBlocks(record, context)),
    ...(isWaiting
      ? [markChatOnly(footnote('Feedback is still to come. I’ll mention you in the thread when it arrives.'))]
      : []),
    ...(await buildResultBlocks(record, context)),
  ];
}

/** Builds the part of the debrief that follows the feedback. */
export async function buildResultBlocks(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const problem = findInterviewProblem(record.state);
  const create = createButtonFactory(record.id);
  if (!problem)
    return [
      text('This problem is no longer available, so I can’t show its points.'),
      buttons(create('transcript', 'Download transcript'), createContinueButton()),
    ];
  const { id, learner, state } = record;
  const loaded = await Promise.all(
    state.design.submissions.map((one) => context.store.designSubmissions.get(learner, one.id)),
  );
  const submissions = loaded.filter((one) => one !== undefined);
  const verified = [
    ...describeRequirements(state),
    ...describeEstimates(state, problem),
    ...describeVerdicts(submissions),
  ];
  const hasCounted = isCompleted(record, await context.store.attendance.listByLearner(learner));
  const nextStep = await chooseNextStep(record, problem, submissions.at(-1), hasCounted, context);
  const asked = listAskedTopics(state, problem).filter(({ answer, points }) => answer || points.length > 0);
  const results = rankPointResults(state, problem);
  const gap = findCostliestGap(state, problem);
  const rest = results.filter(({ point }) => point.id !== gap?.point.id);
  const unassessedCount = rest.filter(
    ({ outcome, topic }) => outcome === 'unassessed' && canSelfAssess(state, topic.id),
  ).length;
  const notes = [
    problem.general && NO_VETTED_ANSWER_TEXT,
    unassessedCount > 0 &&
      `Your answers haven’t been compared with ${formatCountWithNoun(unassessedCount, 'key point')} yet. Choose a topic from the menu below, and tick what you said.`,
    !problem.general &&
      listQuestionResults(state, problem).some(({ isRecalled }) => !isRecalled) &&
      'The questions that you missed or needed help with will come back in your reviews.',
    !hasCounted && (isTeamInterview(state) ? TEAM_RULE_TEXT : SOLO_RULE_TEXT),
    state.stories?.areAllTold === false && 'It counts as an Amazon round only if you tell both stories.',
  ].filter(Boolean);
  const hasVerdict = submissions.some(({ verdict }) => verdict.verdict !== 'not-judged');
  const bug = results.find(({ topic }) => topic.id === 'design-review');
  // A partner can assess the colleague's bug without ever posting its trace.
  const offersTrace =
    problem.rubric.designReview &&
    (bug?.outcome === 'unassessed' || (!hasVerdict && !state.hasSeenReviewTrace));
  return [
    ...(gap ? buildGapBlocks(record, gap) : []),
    ...(bug ? [text(`**The colleague’s bug:** ${BUG_OUTCOMES[bug.outcome]}`)] : []),
    ...buildSection('**Verified by Quorum**', verified),
    ...(['model', 'peer', 'candidate'] as const).flatMap((assessor) =>
      describeAssessments(
        state,
        rest.filter((one) => one.assessor === assessor && one !== bug),
        assessor,
      ),
    ),
    ...(getModelReview(state) ? [] : [text(describeBar(problem, state.level))]),
    ...(await buildDebriefDrawingBlocks(record, problem, context)),
    ...(await buildStoryDebrief(record, context)),
    text(`**Practice next:** ${nextStep.advice}`),
    ...(notes.length > 0 ? [footnote(notes.join(' '))] : []),
    buttons({ ...nextStep.button, style: undefined }, createContinueButton()),
    buttons(
      ...(offersTrace ? [create('colleague', 'Review a colleague’s design')] : []),
      ...(problem.general
        ? []
        : [
            create('quiz', 'Optional quiz'),
            { ...create('reference', 'Model answer'), pagePath: `/problems/${problem.id}/answer` },
          ]),
      create('transcript', 'Download transcript'),
    ),
    ...(asked.length > 0
      ? [
          {
            kind: 'select' as const,
            role: 'compact-menu' as const,
            action: mockInterviewActions.review.id({ interviewId: id }),
            placeholder: problem.general ? 'Review an answer' : 'Compare an answer with a strong one',
            options: asked.map((topic) => ({
              value: topic.id,
              label: truncateAtWord(getTopicTitle(topic), MAX_OPTION_LENGTH),
            })),
          },
        ]
      : []),
  ];
}

const BUG_OUTCOMES = {
  made: '✓ You found it.',
  prompted: '✓ You found it with help.',
  missed: '✗ You didn’t find it.',
  unassessed: 'Nobody recorded whether you found it. Press *Review a colleague’s design* to say so.',
};

function buildGapBlocks(
  { id, state }: InterviewRecord,
  { topic, point, assessor }: PointResult,
): MessageBlock[] {
  const isDecisive =
    topic.id === state.deepDives[0] || (point.weight === 'must' && !OPENING_TOPIC_IDS.includes(topic.id));
  const title = `**${isDecisive ? 'What would cost you the offer' : 'Your largest gap'}**`;
  if (assessor)
    return buildSection(`${title} (assessed by ${nameAssessor(state, assessor)})`, [
      `✗ Missed: ${point.text}`,
      point.advice,
    ]);
  const action = mockInterviewActions.review.id({ interviewId: id, topic: topic.id, tag: 'gap' });
  return [
    ...buildSection(`${title}, if you left it out`, [`This wasn’t ticked: ${point.text}`, point.advice]),
    buttons({ action, label: 'Tick it if you said it' }),
  ];
}

/** The lookup can overlook a question, so no requirement is ever called missed on its word. */
function describeRequirements({ askedFacts }: InterviewState): string[] {
  return askedFacts.length > 0 ? [`✓ Asked about: ${askedFacts.map(formatFactSubject).join(', ')}`] : [];
}

function describeEstimates({ estimates }: InterviewState, problem: Problem): string[] {
  const listWith = (outcome: string) =>
    listEstimates(problem).filter(({ name }) =>
      estimates.some((one) => one.name === name && one.outcome === outcome),
    );
  const right = listWith('right').map(({ name }) => name);
  return [
    ...(right.length > 0 ? [`✓ Estimated correctly: ${right.join(', ')}`] : []),
    ...listWith('wrong').map(
      ({ name, calculation }) => `✗ Your estimate of the ${name} was off. ${calculation}`,
    ),
  ];
}

/** Names the first bugs even if they were repaired, because the candidate brought those to the interview. */
function describeVerdicts(submissions: readonly DesignSubmission[]): string[] {
  const last = submissions.at(-1);
  if (!last) return [];
  // A translation that can't run says more about its translator than about the candidate.
  const own = submissions.filter(
    ({ origin, verdict }) => origin !== 'translated' || verdict.test !== 'Paths',
  );
  const earlier = uniqBy(own, ({ verdict }) => verdict.headline).filter(
    ({ verdict }) => verdict.verdict === 'rejected' && verdict.headline !== last.verdict.headline,
  );
  return [...earlier.slice(0, MAX_EARLIER_BUGS), last].map((submission) => {
    const { verdict, isDisputed, origin } = submission;
    const name =
      submission === last ? `Your ${submissions.length > 1 ? 'last ' : ''}design` : 'An earlier design';
    const subject = origin === 'translated' ? `${name}, as it was read back,` : name;
    const bug = findBug(verdict);
    const untested =
      verdict.notJudged.length > 0 ? ` The judge didn’t test ${joinWithOr(verdict.notJudged)}.` : '';
    const line = {
      accepted: `✓ ${subject} was accepted.${untested}`,
      rejected: `✗ ${subject} was rejected${bug ? ` for this bug: **${bug.name}**` : ''}. ${formatHeadline(verdict)}`,
      'not-judged': verdict.headroom ? summarizeVerdict(verdict) : `${subject} got no verdict.`,
    }[verdict.verdict];
    return isDisputed ? `${line} You disputed this.` : line;
  });
}

function nameAssessor({ interviewer }: InterviewState, assessor: PointResult['assessor']): string {
  if (assessor === 'quorum') return 'Quorum';
  if (assessor === 'candidate') return 'you';
  if (assessor === 'peer') return interviewer.kind === 'panel' ? 'your panel' : 'your interviewer';
  return interviewer.kind === 'model' ? `a language model (${interviewer.name})` : 'your assistant';
}

const buildSection = (title: string, lines: readonly string[]): MessageBlock[] =>
  lines.length > 0 ? [buildJudgeText([title, ...lines].join('\n'))] : [];

function describeAssessments(
  interview: InterviewState,
  results: readonly PointResult[],
  assessor: PointResult['assessor'],
): MessageBlock[] {
  const review = assessor === 'model' ? getModelReview(interview) : undefined;
  const listPoints = (outcome: PointResult['outcome']) =>
    results.flatMap((one) => (one.outcome === outcome ? one.point : []));
  const missed = listPoints('missed');
  const listTerms = (label: string, points: readonly RubricPoint[]) => {
    const terms = points.slice(0, MAX_NAMED_POINTS).map(({ term }) => term);
    const rest = points.length > terms.length ? ` and ${points.length - terms.length} more` : '';
    return terms.length > 0 ? [`${label}: ${terms.join(', ')}${rest}`] : [];
  };
  const points = [
    ...listTerms('✓ Made', listPoints('made')),
    ...listTerms('✓ Made with help', listPoints('prompted')),
    ...missed.slice(0, MAX_EXPLAINED_GAPS).map((point) => `✗ Missed: ${point.text}`),
    ...listTerms('✗ Also missed', missed.slice(MAX_EXPLAINED_GAPS)),
  ];
  const title = `**Assessed by ${nameAssessor(interview, assessor)}**`;
  if (!review) return buildSection(title, points);
  return [
    ...buildSection(title, [review.summary]),
    ...buildSection(
      '*What worked*',
      review.strengths.map(({ quote, comment }) => `- “${quote}”: ${comment}`),
    ),
    ...buildSection(
      '*What cost you*',
      review.errors.map(({ quote, correction }) => `- “${quote}”: ${correction}`),
    ),
    ...buildSection('*Points for this level*', points),
  ];
}

export const buildDesignReviewQuestion = (interviewId: number, { question }: Topic): MessageBlock[] => [
  text(question),
  buttons({
    action: mockInterviewActions.colleague.id({ interviewId, view: 'trace' }),
    label: 'Show the trace',
    style: 'primary',
  }),
];

/** Shows one question in full. */
export function buildTopicReview(record: InterviewRecord, topic: Topic): MessageBlock[] {
  const { id, state } = record;
  if (topic.id === 'design-review') return buildDesignReviewQuestion(id, topic);
  return [
    text(`**${topic.question}**\n${topic.pushback ?? ''}`.trim()),
    ...buildComparison(state, topic),
    ...buildPointReview(record, topic),
  ];
}

/** Lists a topic's points with their results, and the controls for ticking those that nobody else assessed. */
export function buildPointReview(record: InterviewRecord, topic: Topic): MessageBlock[] {
  const { id, state } = record;
  if (topic.points.length === 0) return [];
  const results = rankPointResults(state, requireInterviewProblem(record)).filter(
    (one) => one.topic.id === topic.id,
  );
  const lines = topic.points.map((listed, index) => {
    const {
      point = listed,
      outcome = 'unassessed',
      quote,
    } = results.find((one) => one.point.id === listed.id) ?? {};
    const mark = { made: '✓ ', prompted: '✓ ', missed: '✗ ', unassessed: '' }[outcome];
    return `${index + 1}. ${mark}${formatPoint(point, state.level)}${quote ? ` You said, “${quote}”` : ''}`;
  });
  const assessors = uniq(results.flatMap(({ assessor }) => (assessor ? nameAssessor(state, assessor) : [])));
  const title =
    assessors.length > 0 ? `Assessed by ${joinWithAnd(assessors)}` : 'Which of these did you say?';
  return [
    ...buildSection(`**${title}**`, lines),
    ...(canSelfAssess(state, topic.id) ? buildTickControls('reassess', id, topic) : []),
  ];
}
