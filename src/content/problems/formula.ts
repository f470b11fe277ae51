/** Formulas multiply and divide figures, numbers and durations, as in `newLinks * 12 * linkSize`. */

import { pickTimeUnits } from '@quorum/util';

const DURATIONS = pickTimeUnits('minute hour day month year');

const parseFactors = (formula: string) =>
  `*${formula}`
    .split(/(?=[*/])/)
    .map((factor) => ({ isDivisor: factor[0] === '/', name: factor.slice(1).trim() }));

/** Returns the names of the figures that a formula depends on. */
export const listFormulaFigures = (formula: string): string[] => [
  ...new Set(
    parseFactors(formula)
      .map(({ name }) => name)
      .filter((name) => !Object.hasOwn(DURATIONS, name) && !(Number(name) > 0)),
  ),
];

/** Evaluates a formula from left to right. The result is `NaN` if a figure is missing. */
export const evaluateFormula = (
  formula: string,
  figures: Readonly<Record<string, { readonly value: number }>>,
): number =>
  parseFactors(formula).reduce((result, { isDivisor, name }) => {
    const value = figures[name]?.value ?? DURATIONS[name] ?? Number(name);
    return isDivisor ? result / value : result * value;
  }, 1);
