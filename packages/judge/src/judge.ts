/**
 * The judge tells whether a design meets a problem's requirements. It uses no host API, so it also runs in a browser.
 *
 *   problem/     What a problem requires (`specification.ts`), and what a learner is told of it (`brief.ts`).
 *   problem-text/  Reads a problem from its text, and generates its scenarios.
 *   notation/    Turns text into tables and flows (`read.ts`). `sql/` has the spellings that only SQL has.
 *   catalog.ts   What each component can do.
 *   contracts.ts What each store supports, and what it can lose or return late.
 *   paths.ts     Test 1: the data can reach each operation, and the stores support the statements.
 *   pages.ts     Which queries that test holds to the length of a page.
 *   races/       Test 2: the rules hold in every order of events (`search.ts`), at the design's own bounds (`bounds/`).
 *   capacity/    Test 3: the peak load and the bill fit.
 *   load/        Tests 4 and 5: latency targets and deadlines are met (`index.ts`), and failures survived (`faults.ts`).
 *   verdict.ts   The result.
 *   bugs.ts      The name of each cause of a rejection, and the lesson section that explains it.
 *   hints.ts     Hints for each way in which a design can fail.
 *   stress/      What the models of tests 3 to 5 say at more traffic, or with servers killed.
 *   right-size.ts What a design costs at sizes that the judge chooses, by which designs are ranked.
 *   outline.ts   What a design does, whatever its names and layout, by which copies are recognized.
 *   readback/    A design in plain English.
 *   forms/       The menus with which the web app edits a design.
 *   mutants.ts   A design with one part dropped or swapped, by which a problem is tested.
 *   audit.ts     What those mutants show about a problem's rules.
 *   deep-check.ts Test 2 again for an accepted design, with a third client or a second fault.
 *   puzzle/      Design review puzzles, in which a player makes the moves of test 2.
 *   probes.ts    Questions about a design, which an interviewer asks before and after the verdict.
 */

import { formatCountWithNoun } from '@quorum/util';
import { difference, uniq } from 'es-toolkit';
import { estimateDemand } from './capacity/demand.ts';
import { type CapacityResult, testCapacity } from './capacity/index.ts';
import { findLostRecord } from './capacity/retention.ts';
import { sampleVisit, type VisitSample } from './capacity/sample.ts';
import { findSweeperBacklog } from './capacity/sweepers.ts';
import { type Catalog, getCatalog } from './catalog.ts';
import { type Lineage, traceLineage } from './lineage.ts';
import { testFaults } from './load/faults.ts';
import { testLoad } from './load/index.ts';
import { inlineNamedValues } from './notation/named-values.ts';
import { readFlowDesign } from './notation/read.ts';
import type { FlowDesign } from './notation/syntax.ts';
import { testPaths } from './paths.ts';
import { createBrief } from './problem/brief.ts';
import { listRequestedOperations, type Specification } from './problem/specification.ts';
import { searchVariants } from './races/bounds/index.ts';
import { describeDeadlock, describeViolation } from './races/counterexample.ts';
import { compileProgram, type Program } from './races/program.ts';
import { searchForViolation, type Violation } from './races/search.ts';
import { isUndecidable } from './races/sequential.ts';
import { createSearchBudget, SearchLimitError } from './races/state.ts';
import { createUnjudgedVerdict, type TestFailure, type TestName, type Verdict } from './verdict.ts';

export interface JudgeOptions {
  /** Called often, by a search with the bytes that it holds. Once it returns true, the verdict is `not-judged`. */
  readonly shouldStop?: (searchBytes?: number) => boolean;
  /** Replaces the catalog's figures, to see whether a verdict depends on them. */
  readonly catalog?: Catalog;
}

type TestFindings = Partial<CapacityResult> &
  Pick<Verdict, 'bounds' | 'warnings'> &
  Partial<Pick<Verdict, 'notJudged'>>;
type TestResult = { readonly test: TestName } & TestFindings;

/** Yields the result of each test. The caller stops at the first rejection, so the later tests never run. */
function* runTests(
  specification: Specification,
  design: FlowDesign,
  { shouldStop, catalog = getCatalog() }: JudgeOptions,
): Generator<TestResult> {
  const lineage = traceLineage(specification, design);
  yield { test: 'Paths', failure: testPaths(specification, design, lineage) };

  const program = compileProgram(specification, design);
  const budget = createSearchBudget(shouldStop);
  if (specification.scenarios.length > 0)
    yield runWithinLimits('Races', () => {
      const { violation, bounds, deadlock } = searchForViolation(program, specification.scenarios, budget);
      if (violation) return { failure: describeViolation(violation) };
      const { failure, stateCount, summaries } = searchVariants(program, lineage, shouldStop);
      if (failure) return { failure };
      return {
        bounds: bounds && { ...bounds, states: bounds.states + stateCount, variants: summaries },
        warnings: deadlock ? [describeDeadlock(deadlock)] : [],
      };
    });
  yield* runTrafficTests(program, lineage, catalog, shouldStop);
}

/** Yields the results of Capacity, Load and Faults, as far as the problem has them. */
export function* runTrafficTests(
  program: Program,
  lineage: Lineage,
  catalog: Catalog,
  shouldStop?: () => boolean,
): Generator<TestResult> {
  const { specification } = program;
  if (specification.traffic.length === 0) return;

  let visits: VisitSample[] = [];
  yield runWithinLimits('Capacity', () => {
    visits = specification.traffic.map((traffic) =>
      sampleVisit(program, traffic, createSearchBudget(shouldStop)),
    );
    const failure = findLostRecord(program, lineage, createSearchBudget(shouldStop));
    if (failure) return { failure: { ...failure, mistake: 'data-model' } };
    const result = testCapacity(program, estimateDemand(program, lineage, visits, catalog), catalog);
    const overload = result.failure ?? findSweeperBacklog(program, lineage, visits);
    return { ...result, ...(overload ? { failure: overload } : reportUnservedLoad(specification, visits)) };
  });
  if (specification.sizingOnly) return;

  yield { test: 'Load', failure: testLoad(program, lineage, visits, catalog, shouldStop) };
  if (specification.faults.length > 0)
    yield { test: 'Faults', failure: testFaults(program, lineage, visits, catalog) };
}

/** A request that is turned away costs next to nothing, so it says nothing about the capacity for one that succeeds. */
function reportUnservedLoad({ notJudged }: Specification, visits: readonly VisitSample[]): TestFindings {
  const served = visits.flatMap(({ servedOperations }) => servedOperations);
  if (served.length === 0) {
    const headline =
      'No request of the load succeeds, so there is no capacity to check. Either the design refuses too much, or the load needs other values or an earlier request.';
    return { failure: { isUndecided: true, headline, counterexample: [] } };
  }
  const sent = uniq(visits.flatMap(({ traffic }) => listRequestedOperations(traffic.clients)));
  const gaps = difference(sent, served).map(
    (name) => `the capacity for \`${name}\` (it never succeeds in the load)`,
  );
  return { notJudged: [...notJudged, ...gaps] };
}

function runWithinLimits(test: TestName, run: () => TestFindings): TestResult {
  try {
    return { test, ...run() };
  } catch (error) {
    if (!isUndecidable(error)) throw error;
    const counterexample = error instanceof SearchLimitError ? error.causes : [];
    const failure: TestFailure = { isUndecided: true, headline: error.message, counterexample };
    return { test, failure };
  }
}

function addFailure(verdict: Verdict, test: TestName, failure: TestFailure): Verdict {
  const {
    isUndecided,
    headline,
    scenario,
    requirement = null,
    mistake,
    causeKind,
    counterexample,
    foldedSteps,
  } = failure;
  return {
    ...verdict,
    verdict: isUndecided ? 'not-judged' : 'rejected',
    test,
    headline,
    ...(scenario && { scenario }),
    requirement,
    ...(mistake && { mistake }),
    ...(causeKind && { causeKind }),
    counterexample,
    ...(foldedSteps && { foldedSteps }),
  };
}

/** Returns the rejection for a violation that a search outside `judgeDesign` has found. */
export const createRaceVerdict = (violation: Violation): Verdict =>
  addFailure(createUnjudgedVerdict('', []), 'Races', describeViolation(violation));

/** Prepares a design for a search. Returns undefined if its text has mistakes or it fails the Paths test. */
export function compileDesign(specification: Specification, text: string): Program | undefined {
  const brief = createBrief(specification);
  const { design: written, errors } = readFlowDesign(brief, text);
  if (errors.length > 0) return undefined;
  const design = inlineNamedValues(brief, written);
  const failure = testPaths(specification, design, traceLineage(specification, design));
  return failure ? undefined : compileProgram(specification, design);
}

/**
 * Judges a design. This is deterministic, and can take seconds of CPU time, so a server must call it in a worker.
 *
 * @returns The first test that fails, or `accepted`. Mistakes in the text, and a search that runs out of memory or is
 *   stopped, give `not-judged`, unless a later test rejects the design.
 * @example
 * const { verdict, headline, counterexample } = judgeDesign(payments, text);
 */
export function judgeDesign(specification: Specification, text: string, options: JudgeOptions = {}): Verdict {
  const brief = createBrief(specification);
  const { design, errors } = readFlowDesign(brief, text);
  const mistakes = `The text has ${formatCountWithNoun(errors.length, 'mistake')}, so no test has run.`;
  let verdict: Verdict = { ...createUnjudgedVerdict(mistakes, specification.notJudged), errors };
  if (errors.length > 0) return verdict;

  let undecided: Verdict | undefined;
  for (const { test, failure, ...figures } of runTests(
    specification,
    inlineNamedValues(brief, design),
    options,
  )) {
    verdict = { ...verdict, ...figures };
    if (!failure) verdict = { ...verdict, passedTests: [...verdict.passedTests, test] };
    else if (!failure.isUndecided) return addFailure(verdict, test, failure);
    else {
      undecided ??= addFailure(verdict, test, failure);
      // A design with too many orders to search can still be shown not to carry the load.
      if (test !== 'Races' || options.shouldStop?.()) break;
    }
  }
  if (undecided) return undecided;
  return specification.sizingOnly
    ? { ...verdict, headline: `The sizes fit. ${specification.sizingOnly.reason}` }
    : { ...verdict, verdict: 'accepted', headline: 'The design meets every requirement that is judged.' };
}
