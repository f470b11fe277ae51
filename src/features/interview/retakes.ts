/**
 * Makes a retake measure learning rather than memory. What a learner has seen is derived from their earlier interviews,
 * so it is exported, merged and erased with them.
 */
import {
  type ExpectedEstimate,
  evaluateFormula,
  listFormulaFigures,
  type Problem,
  type QuantityUnit,
} from '../../content/problems/index.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import type { InterviewHistory, InterviewState } from './interview.ts';
import { scaleBytes } from './reading/quantities.ts';

/** Decides what a solo interview asks, given the learner's earlier interviews on any problem. */
export async function planSoloInterview(
  problem: Problem,
  earlier: readonly InterviewState[],
): Promise<Pick<InterviewState, 'isDesignLed' | 'history' | 'isFollowUpTask'>> {
  const history = summarizeHistory(problem, earlier);
  const specification = (await loadJudgedProblem(problem.id))?.specification;
  return {
    ...(specification && { isDesignLed: true }),
    ...(history && { history }),
    ...(history?.seenKeys.includes('design') && specification?.followUps && { isFollowUpTask: true }),
  };
}

/** The second attempt has the follow-up as a new task. From the third on, the task repeats, and a copy would pass it. */
export const requiresNewDesign = ({ history }: InterviewState): boolean => (history?.attemptCount ?? 0) >= 2;

/** Returns what a learner has seen of a problem, or undefined if this is their first attempt at it. */
function summarizeHistory(
  { id, aliases }: Problem,
  interviews: readonly InterviewState[],
): InterviewHistory | undefined {
  const attempts = interviews.filter(
    // An old interview may refer to its problem by a former id.
    ({ problem, stage, messageCount }) =>
      [id, ...aliases].includes(problem) && (messageCount > 0 || stage !== 'clarify'),
  );
  if (attempts.length === 0) return undefined;
  const keys = attempts.flatMap(({ askedQuestionKeys, checks }) => [
    ...askedQuestionKeys,
    ...checks.map(({ key }) => key),
  ]);
  return { attemptCount: attempts.length, seenKeys: [...new Set(keys)] };
}

/** Each is far enough from 1 and from the others that a remembered answer is wrong. */
const WHAT_IF_FACTORS = [3, 0.2, 10, 0.05, 30];
/** A smaller figure, such as a number of replicas, would become a fraction. */
const MIN_REDUCED_FIGURE = 10;

export interface EstimateVariant {
  readonly estimate: ExpectedEstimate;
  /** The problem with the changed figure, against which an answer is read. */
  readonly problem: Problem;
  /** The expected result, such as `690 per second`. */
  readonly solution: string;
}

/**
 * Returns an estimate as a what-if question, in which one figure is changed.
 *
 * @param variant 0 is the estimate as it is written, and each higher number changes the figure by another factor.
 * @returns Undefined if the estimate has no such variant.
 */
export function varyEstimate(
  estimate: ExpectedEstimate,
  problem: Problem,
  variant = 0,
): EstimateVariant | undefined {
  const { factSheet } = problem;
  const solve = (figures: typeof factSheet.figures) =>
    formatFigure(evaluateFormula(estimate.formula, figures), estimate.unit);
  if (variant === 0) return { estimate, problem, solution: solve(factSheet.figures) };
  const name = listFormulaFigures(estimate.formula).find((one) => factSheet.figures[one]?.unit !== 'share');
  const figure = factSheet.figures[name ?? ''];
  // A share can't be multiplied freely.
  if (name === undefined || !figure || estimate.unit === 'share') return undefined;
  const factors = WHAT_IF_FACTORS.filter((one) => one > 1 || figure.value * one >= MIN_REDUCED_FIGURE);
  const factor = factors[variant - 1];
  if (factor === undefined) return undefined;
  const value = figure.value * factor;
  const text = formatFigure(value, figure.unit);
  const figures = { ...factSheet.figures, [name]: { value, unit: figure.unit, text } };
  const solution = solve(figures);
  return {
    estimate: {
      ...estimate,
      question: `I gave you this figure: ${figure.text}. Suppose that it is **${text}** instead. ${estimate.question}`,
      calculation: `With the original figure: ${estimate.calculation} With the new one, it is about ${solution}.`,
    },
    problem: { ...problem, factSheet: { ...factSheet, figures } },
    solution,
  };
}

function formatFigure(value: number, unit: QuantityUnit): string {
  const format = (amount: number) =>
    amount.toLocaleString('en-US', {
      maximumSignificantDigits: 3,
      ...(amount >= 1e6 && { notation: 'compact', compactDisplay: 'long' }),
    });
  if (unit === 'share') return `${format(100 * value)}%`;
  if (!unit.startsWith('bytes')) return unit === 'count' ? format(value) : `${format(value)} ${unit}`;
  const size = scaleBytes(value);
  return `${format(size.amount)} ${unit.replace('bytes', size.unit)}`;
}
