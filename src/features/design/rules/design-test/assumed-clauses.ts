/**
 * A line that the member stated often has one clause that they didn't, such as `consistent`. Running the design again
 * without such clauses shows whether they matter.
 */
import type { Verdict } from '@quorum/judge/verdict';
import { isEqual } from 'es-toolkit';
import { isRace } from '../blame.ts';
import type { LineSource } from './attribution.ts';
import { type DesignRun, listSourcesToBlame } from './finding.ts';

/**
 * Lists the lines to run again as they were said. For a race, these are the blamed lines with an assumption, provided
 * that it is only a clause on each. For a design without a race, they are all the lines with such a clause.
 */
function listDoubtfulSources(run: DesignRun): readonly LineSource[] {
  if (run.verdict.passedTests.includes('Races')) return run.written.sources.filter(({ asSaid }) => asSaid);
  const assumed = listSourcesToBlame(run).filter(({ assumption }) => assumption !== undefined);
  return isRace(run.verdict) && assumed.every(({ asSaid }) => asSaid) ? assumed : [];
}

/** Returns the design to run again, if that can show anything. */
export function removeAssumedClauses(run: DesignRun): string | undefined {
  const sources = listDoubtfulSources(run);
  if (sources.length === 0) return undefined;
  return run.written.text
    .split('\n')
    .map((code, i) => {
      const asSaid = sources.find(({ line }) => line === i + 1)?.asSaid;
      return asSaid ? code.replace(/\S.*/, () => asSaid) : code;
    })
    .join('\n');
}

const identifyFailure = ({ test, requirement, causeKind, counterexample }: Verdict) => [
  test,
  requirement,
  causeKind,
  counterexample.find(({ cause }) => cause)?.line,
];

/** @param asSaid The verdict on the result of `removeAssumedClauses`. */
export function weighAssumedClauses(run: DesignRun, asSaid: Verdict): DesignRun {
  if (!isRace(asSaid)) return run;
  if (isRace(run.verdict))
    return { ...run, failsAsSaid: isEqual(identifyFailure(run.verdict), identifyFailure(asSaid)) };
  const blamed = listSourcesToBlame({ ...run, verdict: asSaid }).find((source) => source.asSaid);
  return { ...run, decisiveAssumption: blamed?.assumption };
}
