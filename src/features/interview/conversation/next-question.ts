/**
 * Chooses the interviewer's next question within a stage. Every question has an answer that code can verify: a design,
 * a prediction about that design, an estimate or a stock check. The candidate's prose doesn't steer the choice.
 */

import type { Probe } from '@quorum/judge/probes';
import { createRandomStream } from '@quorum/sim';
import type { InterviewStageId, Problem, RubricPoint } from '../../../content/problems/index.ts';
import { fitsDesign } from '../design/features.ts';
import {
  getQuestionKey,
  type InterviewState,
  isNewQuestion,
  isPointChecked,
  type OpenInterviewQuestion,
} from '../interview.ts';
import { varyEstimate } from '../retakes.ts';
import { findRubricPoint, INTERVIEW_STAGES, listExpectedPoints } from '../stages.ts';
import { hasDesignTask, hasPassedDesign } from '../submissions.ts';

/** Until a design passes, each stage that is about the design counts at least this many predictions. */
const EXPECTED_PROBE_COUNT = 3;

/** Returns the current stage's points of which there is no sign yet, the essential ones first. */
export const listMissingPoints = (interview: InterviewState, problem: Problem): RubricPoint[] =>
  listExpectedPoints(problem, interview.stage, interview.level).filter(
    ({ id }) => !findQuote(interview, id) && !isPointChecked(interview, id),
  );

/** Returns the candidate's words about a point, if the matcher or the language model found any. */
export const findQuote = ({ mentions, modelReview }: InterviewState, pointId: string): string | undefined =>
  [...mentions, ...(modelReview?.judgments ?? [])].find(({ point }) => point === pointId)?.quote;

/** Returns the stage to whose score a prediction belongs. */
export const getProbeStage = ({ isWhatIf, topic }: Probe): InterviewStageId =>
  isWhatIf && topic === 'fault' ? 'failure' : 'dive';

const toQuestion = ({ id }: Probe): OpenInterviewQuestion => ({ kind: 'probe', probe: id });

const listProbes = ({ probes = [] }: InterviewState, stage: InterviewStageId) =>
  probes.filter((probe) => getProbeStage(probe) === stage).map(toQuestion);

/**
 * Returns the question that follows the open one. It is undefined if the stage is finished or, while a verdict is
 * held, if the predictions are.
 */
export function chooseNextQuestion(
  interview: InterviewState,
  problem: Problem,
): OpenInterviewQuestion | undefined {
  const { stage, openQuestion, isDesignLed, probes = [] } = interview;
  const isNew = (question: OpenInterviewQuestion) => isNewQuestion(question, interview);
  if (openQuestion?.kind === 'principle') return undefined;
  if (interview.isVerdictHeld)
    return probes
      .filter(({ isWhatIf }) => !isWhatIf)
      .map(toQuestion)
      .find(isNew);

  const checks = listUnseenChecks(interview, problem, stage);
  const usedCount = listStockChecks(interview, problem, stage).filter((check) => !isNew(check)).length;
  const hasQuota = usedCount + countProtocolPredictions(interview, stage) < getCheckQuota(interview, stage);
  const needsDesign = stage === 'design' && hasDesignTask(problem) && !hasPassedDesign(interview);
  const questions: OpenInterviewQuestion[] = [
    ...(stage === 'data' && isDesignLed ? [{ kind: 'tables' as const }] : []),
    // A design that is submitted late still gets all its what-ifs. The verdict has given the other probes away.
    ...probes
      .filter((probe) => probe.isWhatIf && [getProbeStage(probe), 'failure'].includes(stage))
      .map(toQuestion),
    ...(hasQuota ? checks : []),
    ...(needsDesign ? [{ kind: 'design' as const }] : []),
    ...(stage === 'failure' && interview.followUpChange ? [{ kind: 'follow-up' as const }] : []),
  ];
  return questions.find(isNew);
}

/** Returns the number of estimates or stock checks that a stage asks if it has enough of them. */
function getCheckQuota(interview: InterviewState, stage: InterviewStageId): number {
  const usual = INTERVIEW_STAGES[stage].checkCount[interview.level];
  if (!interview.isDesignLed) return usual;
  if (stage === 'design') return 0;
  if (!interview.probes) return usual;
  if (stage === 'failure') return listProbes(interview, stage).length > 0 ? 0 : 1;
  // One stock check in each of these stages reaches beyond what the judge tests.
  return stage === 'dive' || stage === 'wrap' ? 1 : usual;
}

/** The question about a protocol's run takes the place of a stock check. */
const countProtocolPredictions = ({ checks }: InterviewState, stage: InterviewStageId): number =>
  checks.filter((check) => check.key === 'prediction' && check.stage === stage).length;

/** Lists a stage's estimates and stock checks at every level, in the order in which they are preferred. */
function listStockChecks(
  interview: InterviewState,
  { rubric }: Problem,
  stage: InterviewStageId,
): OpenInterviewQuestion[] {
  const { seed, hints, history } = interview;
  // The seed breaks ties, so that candidates get different questions.
  const computePriority = (point: RubricPoint) =>
    (point.estimates.length > 0 ? 16 : 0) +
    (point.id in hints ? 8 : 0) +
    (point.weight === 'must' ? 1 : 0) +
    // Senior and Principal interviews favor the points that set those levels apart.
    1.5 * (point.level - 3) +
    1.5 * createRandomStream(seed, point.id)();
  return rubric.points
    .filter((point) => getCheckStage(interview, point) === stage)
    .sort((a, b) => computePriority(b) - computePriority(a))
    .flatMap(({ id: point, estimates, check }) => [
      ...estimates.map((_, index) => ({
        kind: 'estimate' as const,
        point,
        index,
        ...(history && { variant: history.attemptCount }),
      })),
      ...(check ? [{ kind: 'check' as const, point }] : []),
    ]);
}

/** When the design leads, its stage is spent entering it, so that stage's stock checks wait for the deep dive. */
export const getCheckStage = ({ isDesignLed }: InterviewState, { stage }: RubricPoint): InterviewStageId =>
  isDesignLed && stage === 'design' ? 'dive' : stage;

/**
 * Lists the estimates and stock checks of a stage that may be scored: those at the interview's level that the learner
 * has not seen in an earlier interview, and that fit their design. The list includes those already asked in this one.
 */
export function listUnseenChecks(
  interview: InterviewState,
  problem: Problem,
  stage: InterviewStageId,
): OpenInterviewQuestion[] {
  const { level, history, designFeatures } = interview;
  return listStockChecks(interview, problem, stage).filter((question) => {
    const point = 'point' in question && findRubricPoint(problem, question.point);
    if (!point || point.level > level) return false;
    if (question.kind === 'estimate') {
      const estimate = point.estimates[question.index];
      return estimate && varyEstimate(estimate, problem, question.variant);
    }
    return (
      !history?.seenKeys.includes(getQuestionKey(question)) &&
      (!designFeatures || fitsDesign(point.check?.question ?? '', designFeatures))
    );
  });
}

/** Checks whether a stage has fewer questions than usual because the learner has seen the others. */
export function hasRunOutOfChecks(interview: InterviewState, problem: Problem): boolean {
  const { stage, history } = interview;
  const countChecks = (state: InterviewState) =>
    Math.min(getCheckQuota(state, stage), listUnseenChecks(state, problem, stage).length);
  return history !== undefined && countChecks(interview) < countChecks({ ...interview, history: undefined });
}

/** Counts the questions of a stage that have no result, but would have one if the candidate had not moved on. */
export function countMissedQuestions(
  interview: InterviewState,
  problem: Problem,
  stage: InterviewStageId,
): number {
  const { checks, level, history, isDesignLed, askedQuestionKeys, finishedStages = [] } = interview;
  const results = checks.filter((check) => check.stage === stage);
  const quota = getCheckQuota(interview, stage);
  if (stage === 'clarify')
    return history
      ? 0
      : Math.max(0, Math.min(quota, listExpectedPoints(problem, stage, level).length) - results.length);

  const hasNoResult = (question: OpenInterviewQuestion) =>
    !checks.some(({ key }) => key === getQuestionKey(question));
  // A later change to the design can make a check fit, which must not reopen a stage that asked all it had.
  const stock = finishedStages.includes(stage)
    ? listStockChecks(interview, problem, stage).filter((one) =>
        askedQuestionKeys.includes(getQuestionKey(one)),
      )
    : listUnseenChecks(interview, problem, stage);
  const stockResultCount = results.filter(({ point, key }) => point || key === 'prediction').length;
  const missedStockCount = Math.max(0, Math.min(quota - stockResultCount, stock.filter(hasNoResult).length));

  const probes = listProbes(interview, stage);
  const expectsProbes =
    isDesignLed && (stage === 'dive' || stage === 'failure') && !hasPassedDesign(interview);
  const absentProbeCount = expectsProbes ? Math.max(0, EXPECTED_PROBE_COUNT - probes.length) : 0;
  return missedStockCount + probes.filter(hasNoResult).length + absentProbeCount;
}
