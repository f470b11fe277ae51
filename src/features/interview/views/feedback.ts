/** Words the feedback on a finished interview, keeping what was verified apart from what was only noticed. */

import { capitalize, formatCountWithNoun } from '@quorum/util';
import { groupBy } from 'es-toolkit';
import { type MessageBlock, text } from '../../../chat/index.ts';
import {
  INTERVIEW_STAGE_IDS,
  type InterviewStageId,
  type Problem,
  type RubricPoint,
} from '../../../content/problems/index.ts';
import { findQuote } from '../conversation/next-question.ts';
import { getQuestionKey, type InterviewCheckResult, type InterviewState, isFullyRead } from '../interview.ts';
import { listFalseClaims, listUncheckedPoints, type Scorecard, scoreStage } from '../score.ts';
import { formatCheckTally } from '../scorecard/view.ts';
import { findRubricPoint, INTERVIEW_STAGES, LEVEL_NAMES, listExpectedPoints } from '../stages.ts';
import { hasDesignTask, hasPassedDesign } from '../submissions.ts';

const OUTCOME_LABELS: Readonly<Record<InterviewCheckResult['outcome'], string>> = {
  right: '✓ Right',
  wrong: '✗ Wrong',
  skipped: '– Skipped',
  undetermined: '? Could not be judged',
};

/** A right answer to a stock check says nothing about the candidate's own idea, so each kind says what was done. */
const PASSED_LABELS: Readonly<Record<InterviewCheckResult['kind'], string>> = {
  requirement: '✓ Asked about',
  estimate: '✓ Estimated',
  design: '✓ Judged',
  'follow-up': '✓ Judged',
  prediction: '✓ Predicted',
  question: '✓ General questions answered, apart from your design',
};

/** Builds the scorecard's text: a short paragraph per stage, followed by whatever reviewers have added. */
export function buildFeedbackSummaryBlocks(
  interview: InterviewState,
  card: Scorecard,
  problem: Problem,
): MessageBlock[] {
  const { behavioralAnswer } = interview;
  return [
    ...INTERVIEW_STAGE_IDS.map((stage) => summarizeStage(interview, problem, stage)),
    summarizeModelReview(interview, card, problem),
    summarizeConfirmations(interview, card),
    behavioralAnswer?.quote &&
      `**${behavioralAnswer.principle}**\n> ${behavioralAnswer.quote}\nBehavioral answers aren’t scored. Use \`/mock start format=behavioral\` to practice them.`,
  ].flatMap((paragraph) => (paragraph ? text(paragraph) : []));
}

const formatList = (label: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [`${label}: ${[...new Set(items)].join(', ')}`];

function summarizeStage(interview: InterviewState, problem: Problem, stage: InterviewStageId): string {
  const results = interview.checks.filter((check) => check.stage === stage);
  const checks = results.filter(({ unscoredReason }) => !unscoredReason);
  const tally = scoreStage(interview, problem, stage);
  const isScored = tally.total > 0 && !interview.uncheckedStages?.includes(stage);
  const listTitles = (outcome: InterviewCheckResult['outcome']) =>
    formatList(
      OUTCOME_LABELS[outcome],
      checks.filter((check) => check.outcome === outcome).map(({ title }) => title),
    );
  const lines = [
    ...Object.entries(
      groupBy(
        checks.filter(({ outcome }) => outcome === 'right'),
        ({ kind }) => PASSED_LABELS[kind],
      ),
    ).flatMap(([label, passed]) =>
      formatList(
        label,
        passed.map(({ title }) => title),
      ),
    ),
    ...checks
      .filter(({ outcome }) => outcome === 'wrong')
      .map((check) => formatWrongAnswer(check, interview)),
    ...listTitles('skipped'),
    ...listTitles('undetermined'),
    ...(['rejected', 'copied'] as const).flatMap((reason) =>
      formatList(
        `– Not scored on a ${reason} design`,
        results.filter(({ unscoredReason }) => unscoredReason === reason).map(({ title }) => title),
      ),
    ),
    ...(stage === 'design' ? describeMissingVerdict(interview, problem) : []),
    ...describeUnverifiedPoints(interview, problem, stage),
  ];
  if (lines.length === 0 && !isFullyRead(interview)) return '';
  return [
    `**${INTERVIEW_STAGES[stage].title}**${isScored ? ` · ${formatCheckTally(tally)}` : ''}`,
    ...lines,
  ].join('\n');
}

/** Lists what the candidate said that nothing verified, apart from what they missed. */
function describeUnverifiedPoints(
  interview: InterviewState,
  problem: Problem,
  stage: InterviewStageId,
): string[] {
  const { checks, level, history, possiblyCoveredPoints, confirmed = {}, designFeatures } = interview;
  const confirmedIds = Object.values(confirmed).flat();
  const groups = groupBy(listExpectedPoints(problem, stage, level), ({ id }) => {
    const outcomes = checks.filter(({ point }) => point === id).map(({ outcome }) => outcome);
    if (outcomes.includes('right') || outcomes.includes('wrong')) return 'listed';
    if (findQuote(interview, id) || confirmedIds.includes(id)) return 'said';
    if (outcomes.length > 0) return 'listed';
    // Only points of which there is no sign at all are called missed, because the matcher can overlook one.
    return possiblyCoveredPoints.includes(id) ? 'unclear' : 'missed';
  });
  const listTerms = (points: readonly RubricPoint[] = []) => points.map(({ term }) => term);
  // A retake doesn't record which requirements the candidate asks about.
  const missed = !isFullyRead(interview) || (history && stage === 'clarify') ? [] : (groups.missed ?? []);
  // A design can make a point that no message mentions, so this must not say that the candidate missed it.
  const mayBeInDesign = designFeatures !== undefined && !['clarify', 'estimate', 'wrap'].includes(stage);
  return [
    ...formatList('○ Mentioned, not verified', listTerms(groups.said)),
    ...formatList('? Possibly mentioned', listTerms(groups.unclear)),
    ...formatList(mayBeInDesign ? '– Missed, unless your design covers it' : '– Missed', listTerms(missed)),
    ...missed.slice(0, 1).map((point) => `The model answer also discusses this: ${point.text}`),
  ];
}

function describeMissingVerdict(interview: InterviewState, problem: Problem): string[] {
  const { checks, submissions } = interview;
  if (submissions.at(-1)?.result === 'not-judged' && !hasPassedDesign(interview))
    return [
      '? The judge couldn’t decide your last design, so that submission neither earned nor cost anything.',
    ];
  if (checks.some(({ kind }) => kind === 'design') || interview.format) return [];
  if (interview.isVerdictHeld) return ['– You left before the verdict, so your design wasn’t judged.'];
  return [
    hasDesignTask(problem)
      ? '– You didn’t submit a design.'
      : '– The judge doesn’t have this problem, so the design isn’t scored.',
  ];
}

const findProbe = ({ probes }: InterviewState, key: string) =>
  probes?.find(({ id }) => key === getQuestionKey({ kind: 'probe', probe: id }));

function formatWrongAnswer(
  { key, title, answer, feedback, isDisputed }: InterviewCheckResult,
  interview: InterviewState,
): string {
  const label = `✗ **${capitalize(title)}**${isDisputed ? ' (disputed)' : ''}:`;
  const probe = findProbe(interview, key);
  if (!probe)
    return `${label} ${answer === undefined ? '' : `You answered “${answer.replace(/\.$/, '')}.” `}${feedback}`;
  // An option such as "Only 1 can break" means nothing without its question, which the detailed feedback has.
  const [change] = probe.isWhatIf ? probe.prompt.split(/(?<=\.) /, 1) : [];
  return [label, change ?? [], probe.explanation.split('\n', 1)].flat().join(' ');
}

function summarizeModelReview(
  interview: InterviewState,
  { reviewedScores }: Scorecard,
  problem: Problem,
): string | undefined {
  const { modelReview } = interview;
  if (!modelReview) return undefined;
  const { model, judgments, failures, debrief } = modelReview;
  const falseClaims = listFalseClaims(interview, problem);
  const made = judgments.filter((judgment) => judgment.verdict === 'made' && !falseClaims.includes(judgment));
  return [
    `**Judged by a language model (${model}), not verified**`,
    ...formatList(
      'Made',
      made.flatMap(({ point }) => findRubricPoint(problem, point)?.term ?? []),
    ),
    ...falseClaims.map(({ quote }) => `Judged false: “${quote}”`),
    ...(reviewedScores?.model === undefined
      ? []
      : [`With these judgments, the score would be ${reviewedScores.model} out of 100.`]),
    ...(failures > 0 ? [`Quorum took ${formatCountWithNoun(failures, 'turn')} in its place.`] : []),
    debrief ?? 'It wrote no debrief.',
  ].join('\n');
}

function summarizeConfirmations({ confirmed }: InterviewState, { reviewedScores }: Scorecard): string {
  return (['candidate', 'peer'] as const)
    .flatMap((reviewer) => {
      const count = confirmed?.[reviewer]?.length ?? 0;
      const score = reviewedScores?.[reviewer];
      if (count === 0) return [];
      return `**Confirmed by ${reviewer === 'peer' ? 'a peer' : 'you'}:** ${formatCountWithNoun(count, 'point')}${score === undefined ? '' : `, with which the score would be ${score} out of 100`}.`;
    })
    .join('\n');
}

/** Returns one paragraph for each check and each unchecked point in a stage, beside what a strong answer says. */
export function formatStageFeedback(
  interview: InterviewState,
  problem: Problem,
  stage: InterviewStageId,
): string[] {
  const formatCheck = ({
    key,
    kind,
    point: pointId = '',
    title,
    outcome,
    answer,
    feedback,
    isDisputed,
    unscoredReason,
  }: InterviewCheckResult) => {
    const point = findRubricPoint(problem, pointId);
    return [
      `${OUTCOME_LABELS[outcome]}${isDisputed ? ' (disputed)' : ''}${unscoredReason ? ' (not scored)' : ''}: **${title}**`,
      kind === 'question' && `${point?.check?.question ?? ''}${answer ? ` You chose: *${answer}*` : ''}`,
      findProbe(interview, key)?.prompt,
      answer && kind !== 'question' && `> ${answer}\n`,
      feedback,
      point && point.weight !== 'misconception' && `Model answer: ${point.text}`,
    ];
  };
  const formatPoint = (point: RubricPoint) => {
    const quote = findQuote(interview, point.id);
    return [
      `${describeUncheckedPoint(interview, point)}: **${point.term}**`,
      quote && `> ${quote}\n`,
      `Model answer: ${point.text}`,
      point.alternatives.length > 0 && `Also valid: ${point.alternatives.join(' ')}`,
    ];
  };
  return [
    ...interview.checks.filter((check) => check.stage === stage).map(formatCheck),
    ...listUncheckedPoints(interview, problem)
      .filter((point) => point.stage === stage)
      .map(formatPoint),
  ].map((lines) => lines.filter(Boolean).join('\n'));
}

function describeUncheckedPoint(interview: InterviewState, { id }: RubricPoint): string {
  const { confirmed, modelReview, mentions } = interview;
  if (confirmed?.peer?.includes(id)) return '○ Confirmed by a peer';
  if (confirmed?.candidate?.includes(id)) return '○ Confirmed by the candidate';
  const judgment = modelReview?.judgments.find(({ point }) => point === id);
  if (judgment) return `○ Judged as ${judgment.verdict} by the language model`;
  if (mentions.some(({ point }) => point === id)) return '○ Mentioned, not verified';
  return isFullyRead(interview) ? '· Not detected' : '· Not assessed';
}

/** Says what the score is based on, and how mentions were detected. */
function describeScoring(
  { format, level, matcher, history }: InterviewState,
  { checks, isPractice, isPartlyRead }: Scorecard,
): string {
  if (isPartlyRead)
    return 'I couldn’t read some of what you sent, so this interview has no score, and only what I read is listed.';
  if (isPractice)
    return 'Your assistant conducted this interview and could see the rubric, so it has no verified score.';
  if (!checks)
    return 'This interview was scored by an earlier method that only matched keywords, so don’t rely on the score.';
  const method = matcher === 'embeddings' ? 'by meaning with a local model' : 'by keywords';
  return `${format ? 'The interviewers’ votes are the result of this interview. I list only what I could read, so nothing said on a call is here.' : `The score counts only verified answers, at the ${LEVEL_NAMES[level]} level. It doesn’t measure communication.${history ? ' This was a retake, so it leaves out the requirements and the questions that you had seen.' : ''}`} Mentions were matched ${method}, which can miss or mistake one.`;
}

/** Adds the mark of a translated design to the account of how an interview was scored. */
export const formatScoringMethod = (interview: InterviewState, scorecard: Scorecard): string =>
  `${describeScoring(interview, scorecard)}${interview.isTranslated ? ' The design was translated from the candidate’s words.' : ''}`;
