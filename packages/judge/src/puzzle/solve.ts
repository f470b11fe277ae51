/** Computes a puzzle's answer. No verdict, par or right fix is taken on an author's word. */

import { describeViolation } from '../explain/counterexample.ts';
import { formatNotationErrors, formatVerdict } from '../explain/report.ts';
import { compileDesign, judgeDesign } from '../judge.ts';
import { createSearchBudget } from '../problem/budget.ts';
import type { Requirement, Specification } from '../problem/specification.ts';
import { parseProblem } from '../problem/text/index.ts';
import { searchForViolation } from '../search/index.ts';
import { type Attack, openAttack } from './attack.ts';
import type { Puzzle, PuzzleAnswer } from './play.ts';

type PuzzleText = Pick<Puzzle, 'level' | 'problem' | 'original' | 'design' | 'fixes'>;

/** A hard puzzle takes this many moves, and random play with a few to spare seldom breaks it. */
const HARD = { minPar: 3, spareMoves: 2, maxRandomSuccess: 0.15 };

/** @throws Error if the problem has a mistake. */
export function readPuzzleProblem(text: string): Specification {
  const { problem, errors } = parseProblem(text, { isTrusted: true });
  if (!problem) throw new Error(`The problem has mistakes:\n${formatNotationErrors(errors)}`);
  return problem.specification;
}

export const listStatedRequirements = ({ requirements = [] }: Specification): Requirement[] =>
  requirements.filter(({ isImplied }) => !isImplied);

/** @throws Error if the puzzle's scenario has no attack for a player to find. */
export function openPuzzleAttack(specification: Specification, design: string): Attack {
  const written = specification.scenarios.find(({ isWritten }) => isWritten);
  if (!written) throw new Error('The problem needs a `scenario`, in which the attack takes place.');
  const attack = openAttack(specification, design, written.title);
  if (attack) return attack;
  throw new Error(
    `The design must break in some runs of the written scenario, but not in all. In all scenarios, it gets:\n${formatVerdict(judgeDesign(specification, design))}`,
  );
}

/** A player who calls another requirement must be wrong, in every scenario. */
function assertOthersHold(specification: Specification, design: string, requirement: string): void {
  const program = compileDesign(specification, design);
  const scenarios = specification.scenarios.map((scenario) => ({
    ...scenario,
    rules: scenario.rules.filter((rule) => rule.requirement !== requirement),
  }));
  const violation = program && searchForViolation(program, scenarios, createSearchBudget()).violation;
  if (!violation) return;
  const other = describeViolation(violation);
  throw new Error(`Only “${requirement}” may break, but so does “${other.requirement}” ${other.headline}`);
}

function assertHard(attack: Attack, par: number): void {
  if (par < HARD.minPar) throw new Error(`A hard puzzle needs a par of at least ${HARD.minPar}, not ${par}.`);
  const chance = attack.computeRandomSuccess(par + HARD.spareMoves);
  if (chance > HARD.maxRandomSuccess)
    throw new Error(
      `This puzzle isn’t hard: random moves break it in ${Math.round(100 * chance)}% of tries.`,
    );
}

/**
 * Judges each design of a puzzle, and finds the shortest attack. This takes up to a few seconds.
 *
 * @throws Error, with a message for the author, unless each part has exactly one right answer, and a puzzle
 *   that is labeled hard is hard.
 */
export function solvePuzzle({ level, problem, original, design, fixes }: PuzzleText): PuzzleAnswer {
  const specification = readPuzzleProblem(problem);
  const attack = openPuzzleAttack(specification, design);
  const requirement = listStatedRequirements(specification).findIndex(
    (one) => one.requirement === attack.requirement,
  );
  const shortest = attack.findShortest();
  if (requirement === -1 || !shortest)
    throw new Error(`A player can’t call and break “${attack.requirement}”`);
  assertOthersHold(specification, design, attack.requirement);
  if (level === 'hard') assertHard(attack, shortest.length);

  const originalVerdict = original && judgeDesign(specification, original.design);
  if (originalVerdict && originalVerdict.verdict !== 'accepted')
    throw new Error(`The original design must be accepted:\n${formatVerdict(originalVerdict)}`);

  const verdicts = fixes.map((fix) => judgeDesign(specification, fix.design));
  const fix = verdicts.findIndex(({ verdict }) => verdict === 'accepted');
  const wrong = verdicts.filter(({ verdict, test }) => verdict === 'rejected' && test === 'Races');
  if (fix === -1 || wrong.length !== fixes.length - 1) {
    const report = verdicts.map((verdict, index) => `${fixes[index]?.label}\n${formatVerdict(verdict)}`);
    throw new Error(`One fix must be accepted, and the others rejected by Races:\n\n${report.join('\n\n')}`);
  }
  return { requirement, par: shortest.length, fix };
}
