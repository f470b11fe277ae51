/** Deep check searches an accepted design beyond the bounds of the Races test: with a third client, and with a second fault. */
import { formatCountWithNoun } from '@quorum/util';
import { partition, sortBy, sumBy } from 'es-toolkit';
import { isUndecidable } from '../interpreter/sequential.ts';
import { compileDesign, createRaceVerdict, type JudgeOptions } from '../judge.ts';
import { createSearchBudget } from '../problem/budget.ts';
import { listRequestedOperations, type Scenario, type Specification } from '../problem/specification.ts';
import { ProblemTextError } from '../problem/text/syntax.ts';
import { searchForViolation, type Violation } from '../search/index.ts';
import type { DeepCheck, SearchBounds } from '../verdict/index.ts';

const hasSecondFault = ({ maxFaults }: Scenario): boolean => maxFaults === 2;

/** Says what each of the two searches covered, given the bounds of the scenarios that were searched to the end. */
function describeSearches(
  scenarios: readonly Scenario[],
  searched: ReadonlyMap<Scenario, SearchBounds>,
): string {
  function countSearched(group: readonly Scenario[]): string {
    const count = group.filter((one) => searched.has(one)).length;
    return `${count < group.length ? `${count} of ` : ''}${formatCountWithNoun(group.length, 'scenario')}`;
  }
  const [faulty, crowded] = partition(scenarios, hasSecondFault);
  const clients = formatCountWithNoun(Math.max(1, ...faulty.map((one) => one.clients.length)), 'client');
  const searches = [
    crowded.length > 0 && `${countSearched(crowded)} with 3 clients at a time and no faults`,
    faulty.length > 0 && `${countSearched(faulty)} with up to 2 faults and up to ${clients} at a time`,
  ];
  const states = formatCountWithNoun(
    sumBy([...searched.values()], (bounds) => bounds.states),
    'state',
  );
  return [
    `Deep check searched ${searches.filter(Boolean).join(', and separately ')} (${states} in all, with no pauses).`,
    crowded.length === 0 &&
      'It added no third client, because the rules give three clients nothing to contend for.',
    faulty.length === 0 && 'It injected no faults, because no rule has to survive them.',
  ]
    .filter(Boolean)
    .join(' ');
}

const describeFailure = (violation: Violation): DeepCheck => ({
  result: 'fails',
  headline: `A requirement breaks with ${hasSecondFault(violation.scenario) ? 'two faults in one run' : 'three clients at a time'}. That is beyond the bounds of the Races test, so the design is still accepted.`,
  failure: { ...createRaceVerdict(violation), isDeep: true },
});

/**
 * Searches the larger scenarios of a text problem. This can take minutes of CPU time, so pass `shouldStop`.
 *
 * @param text A design that `judgeDesign` accepts.
 * @returns `fails` for the first counterexample, and `holds` only if every scenario was searched to the end.
 * @example
 * const { result, headline } = deepCheckDesign(specification, text, { shouldStop: () => Date.now() > deadline });
 */
export function deepCheckDesign(
  specification: Specification,
  text: string,
  { shouldStop }: Pick<JudgeOptions, 'shouldStop'> = {},
): DeepCheck {
  const giveUp = (headline: string): DeepCheck => ({ result: 'undecided', headline });
  if (!specification.listDeepScenarios)
    return giveUp('Deep check needs a problem that is written in the problem format and has rules.');
  const program = compileDesign(specification, text);
  if (!program) return giveUp('Deep check needs an accepted design.');
  let generated: readonly Scenario[];
  try {
    generated = specification.listDeepScenarios();
  } catch (error) {
    if (!(error instanceof ProblemTextError)) throw error;
    return giveUp('With a third client, these rules need too many scenarios, so none was searched.');
  }
  // The smallest come first, so that a large one can't use up the time in which another would have failed.
  const scenarios = sortBy(generated, [
    (scenario) => listRequestedOperations(scenario.clients).length + (scenario.maxFaults ?? 0),
  ]);
  if (scenarios.length === 0)
    return giveUp(
      'The rules give three clients nothing to contend for, and none has to survive a fault, so there is nothing more to search.',
    );

  const searched = new Map<Scenario, SearchBounds>();
  for (const scenario of scenarios) {
    if (shouldStop?.()) break;
    try {
      const { violation, bounds } = searchForViolation(program, [scenario], createSearchBudget(shouldStop));
      if (violation) return describeFailure(violation);
      if (bounds) searched.set(scenario, bounds);
    } catch (error) {
      // Each scenario has its own memory budget, so the next may still fit.
      if (!isUndecidable(error)) throw error;
    }
  }
  const searches = describeSearches(scenarios, searched);
  if (searched.size === scenarios.length)
    return { result: 'holds', headline: `No requirement breaks. ${searches}` };
  const reason = shouldStop?.()
    ? 'Time ran out'
    : 'Some scenarios have too many orders of events to try them all';
  return giveUp(`${reason}, and no requirement broke in the runs that were tried. ${searches}`);
}
