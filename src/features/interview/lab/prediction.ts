import type { FaultImpact } from '../../../design/verdict/worst-fault.ts';
import { formatPercent } from '../../../lib/format.ts';
import { FAULT_PREDICTION_PROMPT } from '../conversation/questions.ts';
import type { ChoiceQuestion } from '../interview.ts';

/** Nobody can predict which side of a boundary a result falls on when it is within this factor of it. */
const TOLERANCE = 2;

/** Builds a question about a fault's effect on users, whose answer is what the simulation measured. */
export function createPredictionQuestion({ errorRate, slowdown }: FaultImpact): ChoiceQuestion {
  const options = [
    {
      text: 'Users barely notice: under 1% of requests fail, and p99 latency stays below 3x normal',
      errors: [0, 0.01],
      slowdowns: [0, 3],
    },
    {
      text: 'Under 1% of requests fail, but p99 latency rises to more than 3x normal',
      errors: [0, 0.01],
      slowdowns: [3, Infinity],
    },
    { text: 'Between 1% and 25% of requests fail', errors: [0.01, 0.25], slowdowns: [0, Infinity] },
    { text: 'More than 25% of requests fail', errors: [0.25, 1], slowdowns: [0, Infinity] },
  ];
  const isWithin = (value: number, [min = 0, max = 0]: readonly number[], factor: number) =>
    value >= min / factor && value <= max * factor;
  const fits = ({ errors, slowdowns }: (typeof options)[number], factor: number) =>
    isWithin(errorRate, errors, factor) && isWithin(slowdown, slowdowns, factor);
  const latency =
    errorRate < 1 ? `, and p99 latency peaked at ${Number(slowdown.toPrecision(2))}x normal` : '';
  return {
    prompt: `${FAULT_PREDICTION_PROMPT} Consider the time while the fault lasts.`,
    options: options.map((option) => ({ text: option.text, isCorrect: fits(option, TOLERANCE) })),
    solution: options.find((option) => fits(option, 1))?.text ?? '',
    explanation: `During the fault, ${formatPercent(errorRate)} of requests failed${latency}.`,
  };
}
