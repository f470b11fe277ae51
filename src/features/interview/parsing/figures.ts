/** Grades a figure that was entered in its own field. Prose is never searched, because a number in it may be about anything. */

import { InvalidInputError, splitIntoLowercaseWords } from '@quorum/util';
import {
  type ExpectedEstimate,
  evaluateFormula,
  type Problem,
  type QuantityUnit,
} from '../../../content/problems/index.ts';
import { type NumericQuestion, numericQuestionHandler } from '../../../content/questions/index.ts';
import { parseQuantity } from '../../../lib/units.ts';

/** An estimate may be off by this share of the worked figure. */
export const ESTIMATE_TOLERANCE = 0.5;

/** Says what a field accepts, without an example that would give away the magnitude. */
export function describeFigureFormat(unit: QuantityUnit): string {
  if (unit === 'bytes per second') return 'Enter one number with a unit, from KB/s to TB/s.';
  if (unit.startsWith('bytes')) return 'Enter one number with a unit, from KB to EB.';
  const suffix = unit === 'count' ? '' : `, ${unit.startsWith('per') ? unit : `in ${unit}`}`;
  return `Enter one number${suffix}. Words such as thousand and million work.`;
}

/** The grader takes a bare size as bytes and ignores an unknown word after a count, either of which could misread it. */
function hasClearUnit(input: string, { unit, name, question }: ExpectedEstimate): boolean {
  const entered = parseQuantity(input).unit;
  if (unit.startsWith('bytes')) return entered !== '';
  // In “40m per second,” the grader would take the letter for what is being counted.
  if (unit.startsWith('per')) return !/^(?:[bgmt]|mm|[mt]n|[bm]ln|[bm]ill?)\b/i.test(entered);
  if (unit !== 'count' && unit !== 'dollars') return true;
  const known = splitIntoLowercaseWords(`${name} ${question} ${unit}`);
  return splitIntoLowercaseWords(entered).every((word) => known.includes(word));
}

/** @throws InvalidInputError that says what is accepted, unless `entry` is one number in a unit that fits. */
export function isFigureRight(entry: string, estimate: ExpectedEstimate, problem: Problem): boolean {
  // The facts say “a day,” so candidates do too, but the grader knows only “per day.”
  const input = entry.replace(/ (?:an?|each|every) (second|minute|hour|day|month|year)\b/i, ' per $1');
  const { name, formula, unit, calculation } = estimate;
  const value = evaluateFormula(formula, problem.factSheet.figures);
  const createQuestion = (tolerance: number): NumericQuestion => ({
    kind: 'number',
    id: name,
    topic: 'estimation',
    level: problem.level,
    // The grader takes the period from a name such as “storage per year,” so both TB and TB per year fit.
    prompt: name,
    answer: { value, unit: unit === 'bytes per day' ? 'bytes' : unit, tolerance, written: calculation },
    explanation: calculation,
    sources: [],
    expectations: [],
    file: `content/problems/${problem.id}/rubric.yaml`,
  });
  // The grader prefers whichever reading is right, and would take 15,000 for 15. With no limit, it takes the likeliest.
  const response = numericQuestionHandler.parseInput(createQuestion(Number.POSITIVE_INFINITY), input);
  if (typeof response === 'string' || !hasClearUnit(input, estimate))
    throw new InvalidInputError(
      `I can’t read your figure for the ${name}, so I saved nothing. ${describeFigureFormat(unit)}`,
    );
  return numericQuestionHandler.score(createQuestion(value * ESTIMATE_TOLERANCE), response).score === 1;
}
