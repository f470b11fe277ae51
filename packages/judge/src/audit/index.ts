/** Shows the author of a problem what its rules catch and what they miss, by judging the mutants of an accepted design. */
import { sortBy, uniq } from 'es-toolkit';
import { isUndecidable } from '../interpreter/sequential.ts';
import { compileDesign, createRaceVerdict, type JudgeOptions, judgeDesign } from '../judge.ts';
import { createBrief } from '../problem/brief.ts';
import { createSearchBudget } from '../problem/budget.ts';
import type { Rule, Specification } from '../problem/specification.ts';
import { getMaxWork } from '../search/allowance.ts';
import { searchForViolation, type Violation } from '../search/index.ts';
import type { CounterexampleStep, ProblemAudit, Verdict } from '../verdict/index.ts';
import { listConstantReplies, listMutants, type Mutant } from './mutants.ts';

type AuditOptions = Pick<JudgeOptions, 'shouldStop'>;

interface JudgedMutant extends Mutant {
  readonly verdict: Verdict;
}

/** Searches a design with other rules in place of each scenario's own. Work that never finishes breaks none of them. */
function searchWithRules(
  specification: Specification,
  text: string,
  replaceRules: (rules: readonly Rule[]) => Rule[],
  { shouldStop }: AuditOptions,
): Violation | 'holds' | 'undecided' {
  const program = !shouldStop?.() && compileDesign(specification, text);
  if (!program) return 'undecided';
  const scenarios = specification.scenarios
    .map((scenario) => ({ ...scenario, rules: replaceRules(scenario.rules) }))
    .filter(({ rules }) => rules.length > 0);
  try {
    const { violation } = searchForViolation(program, scenarios, createSearchBudget(shouldStop), {
      maxWork: getMaxWork('scenarios', 1),
    });
    if (!violation) return 'holds';
    return violation.broken ? violation : 'undecided';
  } catch (error) {
    if (!isUndecidable(error)) throw error;
    return 'undecided';
  }
}

/** Returns a rule that is broken as soon as the given one applies, so that a search stops there. */
const toApplicationProbe = (rule: Rule): Rule => ({
  ...rule,
  findViolation: (history) => (rule.appliesTo?.(history) ?? true) && 'The rule applies.',
});

/** A mutant's text has its own layout, which the author never sees. */
function restoreLines({ verdict, mapLines }: JudgedMutant): Verdict {
  const lines = mapLines();
  const restoreStep = <Step extends Pick<CounterexampleStep, 'line' | 'citedLines'>>(step: Step): Step => ({
    ...step,
    line: step.line && lines.get(step.line),
    ...(step.citedLines && { citedLines: step.citedLines.flatMap((line) => lines.get(line) ?? []) }),
  });
  return {
    ...verdict,
    headline: verdict.headline.replace(/(?<= on line )\d+/g, (line) =>
      String(lines.get(Number(line)) ?? line),
    ),
    counterexample: verdict.counterexample.map(restoreStep),
    ...(verdict.foldedSteps && { foldedSteps: verdict.foldedSteps.map(restoreStep) }),
  };
}

/**
 * Judges each weakened version of a design. This takes as long as dozens of verdicts, so a server must call it in a worker.
 *
 * @param acceptedText A design that `judgeDesign` accepts.
 * @returns What was found by the time that `shouldStop` returned true, if it did.
 * @example
 * console.log(formatProblemAudit(auditProblem(specification, text)));
 */
export function auditProblem(
  specification: Specification,
  acceptedText: string,
  options: AuditOptions = {},
): ProblemAudit {
  const allRules =
    specification.requirements?.filter(({ isImplied }) => !isImplied) ??
    specification.scenarios.flatMap(({ rules }) => rules);
  const searchRule = (text: string, requirement: string, transform = (rule: Rule) => rule) =>
    searchWithRules(
      specification,
      text,
      (rules) => rules.filter((rule) => rule.requirement === requirement).map(transform),
      options,
    );
  const rules = uniq(allRules.map(({ requirement }) => requirement)).map((requirement) => ({
    requirement,
    isApplied: searchRule(acceptedText, requirement, toApplicationProbe) !== 'holds',
  }));

  const brief = createBrief(specification);
  const mutants = [...listMutants(brief, acceptedText), ...listConstantReplies(brief, acceptedText)];
  const judged = mutants
    .flatMap((mutant) =>
      options.shouldStop?.()
        ? []
        : {
            ...mutant,
            verdict: judgeDesign(specification, mutant.text, { ...options, alwaysFinishesRaces: true }),
          },
    )
    .filter(({ verdict }) => verdict.verdict !== 'not-judged');

  function findExample(requirement: string): JudgedMutant | undefined {
    const races = judged.filter(({ verdict }) => verdict.test === 'Races');
    // A flow that does nothing has the shortest counterexample, but shows little of what a rule is for.
    const [shortest] = sortBy(
      races.filter(({ verdict }) => verdict.requirement === requirement),
      [({ kind }) => Number(kind === 'constant reply'), ({ verdict }) => verdict.counterexample.length],
    );
    if (shortest) return shortest;
    // A verdict names only the first rule that breaks, which can hide this one.
    for (const mutant of races) {
      const result = searchRule(mutant.text, requirement);
      if (typeof result === 'object') return { ...mutant, verdict: createRaceVerdict(result) };
    }
    return undefined;
  }
  return {
    rules: rules.map((rule) => {
      const mutant = findExample(rule.requirement);
      return mutant
        ? { ...rule, example: { line: mutant.line, change: mutant.change, verdict: restoreLines(mutant) } }
        : rule;
    }),
    survivors: judged.flatMap(({ line, change, verdict }) =>
      verdict.verdict === 'accepted' ? { line, change } : [],
    ),
    triedCount: judged.length,
    totalCount: mutants.length,
  };
}
