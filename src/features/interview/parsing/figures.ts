/** Grades a figure that was entered in its own field. Prose is never searched, because a number in it may be about anything. */

import { InvalidInputError } from '@quorum/util';
import { clamp } from 'es-toolkit';
import {
  type ExpectedEstimate,
  evaluateFormula,
  type Problem,
  type QuantityUnit,
} from '../../../content/problems/index.ts';
import { formatAsUnderstood, readNumericAnswer } from '../../../content/questions/index.ts';

/** An estimate may be off by this share of the worked figure. */
export const ESTIMATE_TOLERANCE = 0.5;

/** Says what a field accepts, without an example that would give away the magnitude. */
export function describeFigureFormat(unit: QuantityUnit): string {
  if (unit === 'bytes per second') return 'Enter one number with a unit, from KB/s to TB/s.';
  if (unit.startsWith('bytes')) return 'Enter one number with a unit, from KB to EB.';
  const suffix = unit === 'count' ? '' : `, ${unit.startsWith('per') ? unit : `in ${unit}`}`;
  return `Enter one number${suffix}. Words such as thousand and million work.`;
}

export interface GradedFigure {
  readonly isRight: boolean;
  /** The entry, with what it was understood as if that isn't plain to see. */
  readonly shown: string;
}

const SIZE_UNITS = ['bytes', 'KB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** @throws InvalidInputError that says what is accepted, unless `entry` is one number in a unit that fits. */
export function gradeFigure(entry: string, estimate: ExpectedEstimate, problem: Problem): GradedFigure {
  const { name, question, formula, unit } = estimate;
  const worked = evaluateFormula(formula, problem.factSheet.figures);
  const isRight = (value: number) => Math.abs(value - worked) <= worked * (ESTIMATE_TOLERANCE + 1e-9);
  const isSize = unit.startsWith('bytes');
  const options = {
    unit,
    question: `${name}. ${question}`,
    // For a name such as “storage per year,” both TB and TB per year fit.
    totalOver: /\bper (day|week|month|year)\b/.exec(name)?.[1],
    isUnitRequired: isSize,
  };
  const reading = readNumericAnswer(entry, options, isRight);
  if ('problem' in reading)
    throw new InvalidInputError(
      `I can’t read your figure for the ${name}, so I saved nothing. ${reading.problem} ${describeFigureFormat(unit)}`,
    );
  const { value } = reading;
  const power = isSize ? clamp(Math.floor(Math.log10(value || 1) / 3) || 0, 0, SIZE_UNITS.length - 1) : 0;
  const shownUnit = unit === 'count' ? '' : unit.replace('bytes', SIZE_UNITS[power] ?? 'bytes');
  return { isRight: isRight(value), shown: formatAsUnderstood(entry, value / 1000 ** power, shownUnit) };
}
