/**
 * Turns the results of checks into a scorecard. Only what code has verified counts toward the score. Scorecards
 * are stored as JSON, so renaming a field requires an upgrade in `store/legacy-interviews.ts`.
 */

import { sum } from 'es-toolkit/math';
import {
  INTERVIEW_STAGE_IDS,
  type InterviewStageId,
  type LearningResourceRef,
  type Problem,
  type RubricPoint,
} from '../../content/problems/index.ts';
import { countMissedQuestions } from './conversation/next-question.ts';
import {
  type InterviewCheckResult,
  type InterviewState,
  isFullyRead,
  isPointChecked,
  isPractice,
  type Reviewer,
} from './interview.ts';
import {
  CONTRADICTION_PENALTY,
  CREDIT_BY_HINT_COUNT,
  DESIGN_WEIGHT,
  DIMENSION_RATING_THRESHOLDS,
  getDesignCredit,
  MAX_UNVERIFIED_SHARE,
  RUBRIC_DIMENSIONS,
  type RubricLevel,
  WRONG_ANSWER_PENALTY,
} from './rubric.ts';
import { findRubricPoint, INTERVIEW_STAGES, listExpectedPoints } from './stages.ts';
import { hasDesignTask, hasPassedDesign, recordPassedDesign } from './submissions.ts';

export interface Scorecard {
  readonly problem: string;
  /**
   * The verified score from 0 to 100. It is absent when people conducted the interview, because the bot then asks
   * no checks.
   */
  readonly score?: number;
  /** Set if an MCP assistant conducted the interview, which therefore has no score either. */
  readonly isPractice?: true;
  /** Set if answers may be in what the bot couldn't read. A score would count them as missed, so there is none. */
  readonly isPartlyRead?: true;
  /** How many checks were passed. It is absent from older scorecards, whose score came from matching keywords. */
  readonly checks?: CheckTally;
  /** The score once the points that each reviewer vouches for are added. Nothing else may depend on these. */
  readonly reviewedScores?: Readonly<Partial<Record<Reviewer | 'model', number>>>;
  /** There is one entry for each of `RUBRIC_DIMENSIONS`. */
  readonly dimensions: readonly { readonly level: RubricLevel; readonly checks?: CheckTally }[];
  readonly hints: number;
  readonly nextSteps: readonly RecommendedNextStep[];
}

export interface CheckTally {
  readonly passed: number;
  /** The number of checks that counted, including those that the interview did not get to. */
  readonly total: number;
}

interface RecommendedNextStep {
  /** What to do next time. */
  readonly point: string;
  /** Absent if no resource teaches this point. */
  readonly lesson?: LearningResourceRef;
  /** The id of a related question, which is added to the candidate's reviews. */
  readonly question?: string;
}

/** Returns the score unless people conducted the interview, or it is an old estimate from matching keywords. */
export const getVerifiedScore = (card: Scorecard | undefined): number | undefined =>
  card?.checks ? card.score : undefined;

/** A longer list of recommendations would be ignored. */
const MAX_NEXT_STEPS = 3;

export function scoreInterview(interview: InterviewState, problem: Problem): Scorecard {
  const stages = scoreStages(interview, problem);
  const score = computeScore(stages);
  return {
    problem: problem.id,
    ...(isPractice(interview)
      ? { isPractice: true }
      : isPartlyRead(interview, problem)
        ? { isPartlyRead: true }
        : !interview.format && { score, reviewedScores: computeReviewedScores(score, interview, problem) }),
    checks: addTallies(stages),
    dimensions: RUBRIC_DIMENSIONS.map((dimension) => {
      const own = stages.filter(({ stage }) => dimension.stages.includes(stage));
      const share = computeWeightedShare(own);
      const wasAssessed =
        !interview.format &&
        !own.some(({ hasUnreadGaps }) => hasUnreadGaps) &&
        interview.checks.some(({ stage }) => dimension.stages.includes(stage));
      const level = wasAssessed ? (DIMENSION_RATING_THRESHOLDS.find(([min]) => share >= min)?.[1] ?? 1) : 0;
      return { level, checks: addTallies(own) };
    }),
    hints: sum(Object.values(interview.hints)),
    nextSteps: recommendNextSteps(interview, problem),
  };
}

/**
 * Returns the points that the candidate's last design would have added, if the judge couldn't decide it. They are
 * reported instead of being left out of the total, because anyone can write a design that exhausts the search.
 */
export function countUnjudgedPoints(interview: InterviewState, problem: Problem): number {
  if (
    interview.format ||
    isPartlyRead(interview, problem) ||
    interview.submissions.at(-1)?.result !== 'not-judged' ||
    hasPassedDesign(interview)
  )
    return 0;
  return (
    computeScore(scoreStages(recordPassedDesign(interview), problem)) -
    computeScore(scoreStages(interview, problem))
  );
}

const scoreStages = (interview: InterviewState, problem: Problem): StageScore[] =>
  INTERVIEW_STAGE_IDS.filter((stage) => !interview.uncheckedStages?.includes(stage)).map((stage) =>
    scoreStage(interview, problem, stage),
  );

const isPartlyRead = (interview: InterviewState, problem: Problem): boolean =>
  scoreStages(interview, problem).some(({ hasUnreadGaps }) => hasUnreadGaps);

const computeScore = (stages: readonly StageScore[]): number =>
  Math.round(100 * computeWeightedShare(stages));

interface StageScore extends CheckTally {
  readonly stage: InterviewStageId;
  /** The share of the stage's weight that was earned. It is at most 1, and negative if most answers were wrong. */
  readonly scoreFraction: number;
  /** True if the stage has checks without an answer, and the candidate sent something that the bot couldn't read. */
  readonly hasUnreadGaps: boolean;
}

export function scoreStage(interview: InterviewState, problem: Problem, stage: InterviewStageId): StageScore {
  const results = interview.checks.filter((check) => check.stage === stage);
  const counted = results.filter(({ outcome }) => outcome !== 'undetermined');
  const answers = counted.filter(({ kind }) => kind !== 'design');
  const design = results.find(({ kind }) => kind === 'design');
  // Only the load test that the judge replaced could leave a design undetermined.
  const countsDesign = design
    ? design.outcome !== 'undetermined'
    : stage === 'design' && hasDesignTask(problem);
  const answerCount = answers.length + countMissedQuestions(interview, problem, stage);
  const possible = answerCount + (countsDesign ? DESIGN_WEIGHT : 0);
  const total = answerCount + Number(countsDesign);
  const hasUnreadGaps = total > counted.length && interview.unreadStages?.includes(stage) === true;
  return {
    stage,
    hasUnreadGaps,
    passed: counted.filter(({ outcome, unscoredReason }) => outcome === 'right' && !unscoredReason).length,
    total: interview.format || hasUnreadGaps ? counted.length : total,
    scoreFraction: sum(counted.map(computeCredit)) / Math.max(1, possible),
  };
}

function computeCredit({
  kind,
  outcome,
  hints,
  rejections,
  penalty = 0,
  unscoredReason,
}: InterviewCheckResult): number {
  // It stays in the total, or a bad design would be a way to avoid the hardest questions.
  if (unscoredReason) return 0;
  if (outcome === 'right')
    return kind === 'design'
      ? DESIGN_WEIGHT * getDesignCredit(rejections)
      : (CREDIT_BY_HINT_COUNT[hints] ?? 0);
  return outcome === 'wrong' && kind === 'question' ? -WRONG_ANSWER_PENALTY : -penalty;
}

/** A stage in which nothing could be judged is left out. */
function computeWeightedShare(stages: readonly StageScore[]): number {
  const getWeight = ({ stage, total }: StageScore) => (total === 0 ? 0 : INTERVIEW_STAGES[stage].scoreWeight);
  return Math.max(
    0,
    sum(stages.map((one) => one.scoreFraction * getWeight(one))) / Math.max(1, sum(stages.map(getWeight))),
  );
}

const addTallies = (tallies: readonly CheckTally[]): CheckTally => ({
  passed: sum(tallies.map(({ passed }) => passed)),
  total: sum(tallies.map(({ total }) => total)),
});

/** Returns the points expected at the interview's level that no check covered. */
export const listUncheckedPoints = (interview: InterviewState, problem: Problem): RubricPoint[] =>
  INTERVIEW_STAGE_IDS.flatMap((stage) => listExpectedPoints(problem, stage, interview.level)).filter(
    ({ id }) => !isPointChecked(interview, id),
  );

/** Returns the language model's findings that a point was contradicted or that a misconception was asserted. */
export const listFalseClaims = ({ modelReview }: InterviewState, problem: Problem) =>
  (modelReview?.judgments ?? []).filter(
    ({ point, verdict }) =>
      (verdict === 'made') === (findRubricPoint(problem, point)?.weight === 'misconception'),
  );

/**
 * Adds credit for the points that no check covered but a reviewer vouches for. The credit is scaled by how well
 * the candidate did on the keyed questions, so that a gullible model cannot lift someone who got those wrong.
 */
function computeReviewedScores(
  score: number,
  interview: InterviewState,
  problem: Problem,
): Scorecard['reviewedScores'] {
  const { checks, confirmed, modelReview } = interview;
  const unchecked = listUncheckedPoints(interview, problem);
  const answers = checks.filter(({ kind }) => kind === 'question');
  const accuracy = Math.max(0, sum(answers.map(computeCredit)) / Math.max(1, answers.length));
  const addCredit = (pointIds: readonly string[], penalty = 0) => {
    const coverage =
      unchecked.filter(({ id }) => pointIds.includes(id)).length / Math.max(1, unchecked.length);
    // The score is a factor too, so that one lucky answer does not unlock the full credit.
    const credit = (100 - score) * MAX_UNVERIFIED_SHARE * coverage * Math.min(accuracy, score / 100);
    return Math.max(0, Math.round(score + credit - penalty));
  };
  const judgments = modelReview?.judgments ?? [];
  const falseClaims = listFalseClaims(interview, problem);
  const madeIds = judgments.flatMap(({ point, verdict }) => (verdict === 'made' ? point : []));
  return {
    ...(confirmed?.candidate && { candidate: addCredit(confirmed.candidate) }),
    ...(confirmed?.peer && { peer: addCredit(confirmed.peer) }),
    ...(judgments.length > 0 && { model: addCredit(madeIds, CONTRADICTION_PENALTY * falseClaims.length) }),
  };
}

/** Recommends what the candidate got wrong, then what they skipped, and then what is known not to have come up. */
function recommendNextSteps(interview: InterviewState, problem: Problem): RecommendedNextStep[] {
  const { checks, possiblyCoveredPoints } = interview;
  const listWithOutcome = (outcome: InterviewCheckResult['outcome']) =>
    problem.rubric.points.filter(({ id }) =>
      checks.some((check) => check.point === id && check.outcome === outcome),
    );
  const confirmedIds = Object.values(interview.confirmed ?? {}).flat();
  // An accepted design may already do what these stages' points advise, or may have no need to.
  const settledStages: InterviewStageId[] = hasPassedDesign(interview) ? ['data', 'design', 'dive'] : [];
  const absent = listUncheckedPoints(interview, problem).filter(
    ({ id, stage }) =>
      !possiblyCoveredPoints.includes(id) && !confirmedIds.includes(id) && !settledStages.includes(stage),
  );
  const computeImportance = ({ weight, learn }: RubricPoint) =>
    (weight === 'should' ? 0 : 2) + (learn.length > 0 ? 1 : 0);
  const points = [
    listWithOutcome('wrong'),
    listWithOutcome('skipped'),
    isFullyRead(interview) ? absent : [],
  ].flatMap((group) => group.toSorted((a, b) => computeImportance(b) - computeImportance(a)));
  const steps: RecommendedNextStep[] = [];
  for (const { advice, learn } of [...new Set(points)].slice(0, MAX_NEXT_STEPS)) {
    const lesson = learn.find(({ id }) => !steps.some((step) => step.lesson?.id === id));
    const question = learn.find(({ kind }) => kind === 'question')?.id;
    steps.push({ point: advice, ...(lesson && { lesson }), ...(question !== undefined && { question }) });
  }
  return steps;
}
