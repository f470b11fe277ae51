/**
 * A problem's scenarios are small and know nothing of the design, so a constant that is merely larger than a scenario
 * would pass. This takes the bounds of the search from the design instead:
 *
 *   limits.ts        Scales each `limit` and `newest` down to the size of a scenario.
 *   thresholds.ts    Does the same for each number that a counter or a field is compared with.
 *   order.ts         Reverses the rows of each query whose order the store doesn't promise.
 *   readers.ts       Races a reader against each cached read.
 *   steady-reads.ts  Repeats each read that could renew a TTL, until the scenario's deadline.
 *
 * These give variants of the problem and the design, which are searched once the originals have passed. A long TTL or
 * sweep age needs none, because every search checks again after it: see `interpreter/long-deadlines.ts`.
 */

import { formatCountWithNoun, formatRoundedCount, joinWithAnd } from '@quorum/util';
import { groupBy, sumBy, uniq } from 'es-toolkit';
import { compileProgram, type Program } from '../../interpreter/program.ts';
import type { Lineage } from '../../notation/lineage.ts';
import type { Statement } from '../../notation/syntax.ts';
import { createSearchBudget } from '../../problem/budget.ts';
import { READER } from '../../problem/history.ts';
import type { Scenario } from '../../problem/specification.ts';
import { type SimulationOptions, simulate } from '../../simulation/index.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import type { CauseKind } from '../../verdict/bugs.ts';
import type { CounterexampleStep } from '../../verdict/index.ts';
import { getMaxWork } from '../allowance.ts';
import { searchForViolation, type Violation } from '../index.ts';
import { pruneScenarios } from '../pruning.ts';
import { listRowBounds, type RowBound, SCALED_ROWS, scaleDown } from './limits.ts';
import { listUnorderedQueries, reverseQueries } from './order.ts';
import { listReaderRaces } from './readers.ts';
import { listSteadyReads } from './steady-reads.ts';
import { listThresholds, moveThreshold, type Threshold, withoutFaults } from './thresholds.ts';

interface Search {
  readonly program: Program;
  readonly scenarios: readonly Scenario[];
  /** A variant that changes the design is also simulated, within these limits. */
  readonly simulation?: Pick<SimulationOptions, 'strengths' | 'maxFaults' | 'scaledPage'>;
}

/** Returns a violation, if it finds one. */
type Method = (search: Search) => Violation | undefined;

interface Variant extends Search {
  /** A phrase for the bounds of an accepted verdict. */
  readonly summary: string;
  /** A sentence for the headline of a counterexample, which says how this differs from the original. */
  readonly change: string;
  /** The closing steps of a counterexample, which say why the change is fair. */
  readonly reasons: readonly CounterexampleStep[];
  /** The variants that each make only one of this one's changes, and so say more exactly what is wrong. */
  readonly parts?: readonly Variant[];
  /** A violation counts only if these searches find none. Otherwise, it is the change that is to blame. */
  readonly controls?: readonly Search[];
  /**
   * A variant that changes the design has it, because the original has passed: the cause is then the number or the order
   * that was changed, whatever pattern the trace shows.
   */
  readonly classify?: (violation: Violation) => CauseKind | undefined;
}

/** A violation that only a variant has. */
export interface VariantViolation {
  readonly violation: Violation;
  readonly variant: Pick<Variant, 'change' | 'reasons' | 'classify'>;
}

/** If a count runs out only because background work is delivered again, it counts the attempts at that work. */
const hasRedelivery = ({ moves }: Violation): boolean =>
  moves.some(({ events }) => events.some((event) => event.kind === 'crash and retry' && !event.run.request));

function createScaledVariant(original: Program, bounds: readonly RowBound[]): Variant {
  const { specification, design } = original;
  const quote = ({ keyword, rows }: RowBound) => `\`${keyword} ${rows}\``;
  const page = bounds[0]?.page;
  const scaled = bounds.filter(({ rows }) => rows > SCALED_ROWS);
  const changes = joinWithAnd(scaled.map((bound) => `${quote(bound)} on line ${bound.line}`));
  return {
    program: compileProgram(specification, scaleDown(design, bounds)),
    scenarios: page ? [] : specification.scenarios,
    simulation: { scaledPage: page },
    summary: `${joinWithAnd(uniq(bounds.map(quote)))} scaled down to ${formatCountWithNoun(SCALED_ROWS, 'row')}`,
    change:
      scaled.length > 0
        ? `This run scales ${changes} down to ${formatCountWithNoun(SCALED_ROWS, 'row')}.`
        : '',
    reasons: scaled.map((bound) => ({
      text: `The scenario has only a few rows, so the judge scaled ${quote(bound)} down to ${SCALED_ROWS}. The problem allows more than ${formatCountWithNoun(bound.rows, 'row')} of \`${bound.table}\` here, and with that many, the same happens to the design as it is written.`,
      line: bound.line,
    })),
    classify: () => undefined,
    parts: bounds.length > 1 ? bounds.map((bound) => createScaledVariant(original, [bound])) : [],
  };
}

function createReversedVariant(original: Program, queries: readonly Statement[]): Variant {
  const { specification, design } = original;
  return {
    program: compileProgram(specification, reverseQueries(design, queries)),
    scenarios: specification.scenarios,
    simulation: {},
    summary: 'rows in reverse order where there is no `order by`',
    change: `This run reverses the rows of ${joinWithAnd(queries.map(({ line }) => `the query on line ${line}`))}.`,
    reasons: queries.map(({ line }) => ({
      text: 'This query has no `order by`, so the store may return its rows in any order.',
      line,
    })),
    classify: () => undefined,
    parts: queries.length > 1 ? queries.map((query) => createReversedVariant(original, [query])) : [],
  };
}

function* listThresholdVariants(
  { specification, design }: Program,
  threshold: Threshold,
): Generator<Variant> {
  const { value, line, excess, scenarios, simulation, canGoLower, isCount } = threshold;
  const compile = (amount: number) => compileProgram(specification, moveThreshold(design, threshold, amount));
  // A number that can't be raised either is one that the problem needs, such as how many parts make up a whole.
  const raised = { program: compile(value), scenarios: specification.scenarios, simulation: {} };
  const cause = isCount
    ? 'A count can get that far over time, under load, or in the retries of an outage or a failover'
    : 'The problem allows values on both sides of that number';
  const createVariant = (amount: number): Variant => ({
    program: compile(-amount),
    scenarios,
    simulation,
    summary: `the number ${formatRoundedCount(value)} on line ${line} scaled down`,
    change: `This run scales the number ${formatRoundedCount(value)} on line ${line} down to ${value - amount}.`,
    reasons: [
      {
        text: `The scenario is too small to reach ${formatRoundedCount(value)}, so the judge scaled it down to ${value - amount}, along with the numbers that go with it. ${cause}, and then the same happens to the design as it is written.`,
        line,
      },
    ],
    controls: [raised],
    classify: (violation) => (isCount && hasRedelivery(violation) ? 'attempt-limit' : undefined),
  });
  if (excess > 0) yield createVariant(excess);
  if (!canGoLower) return;
  // A counter that is at 0 for the first attempt needs one less for a single fault to use it up. For any other counter,
  // that would leave no attempt at all, which shows in the runs that have no fault.
  const lower = createVariant(excess + 1);
  const faultless = {
    program: lower.program,
    scenarios: withoutFaults(specification.scenarios),
    simulation: { maxFaults: 0 },
  };
  yield isCount ? { ...lower, controls: [faultless, raised] } : lower;
}

function* listVariants(program: Program, lineage: Lineage): Generator<Variant> {
  const bounds = listRowBounds(program.specification, program.design, lineage);
  for (const group of Object.values(groupBy(bounds, ({ page = '' }) => page)))
    yield createScaledVariant(program, group);
  for (const threshold of listThresholds(program.specification, program.design, lineage))
    yield* listThresholdVariants(program, threshold);
  const unordered = listUnorderedQueries(program.specification, program.design);
  if (unordered.length > 0) yield createReversedVariant(program, unordered);
  for (const race of listReaderRaces(program.specification, program.design))
    yield {
      program: compileProgram(race.specification, race.design),
      scenarios: race.scenarios,
      summary: `one more reader of \`${race.cache}\``,
      change: `Another client, ${READER}, reads through \`${race.cache}\` at the same time.`,
      reasons: [
        {
          text: `${READER} stands for any other \`${race.operation}\` request, of which only the reads and the cache's fill are shown. It can miss \`${race.cache}\` at any moment, because an entry can expire or be evicted.`,
        },
      ],
    };
  for (const { operation, intervalSeconds, scenario } of listSteadyReads(
    program.specification,
    program.design,
  ))
    yield {
      program,
      scenarios: [scenario],
      summary: `steady \`${operation}\` requests`,
      change: `Meanwhile, \`${operation}\` is sent again at intervals of ${formatSpokenDuration(intervalSeconds)}.`,
      reasons: [{ text: `Only the first and the last repeat of \`${operation}\` are shown.` }],
    };
}

function findFirst(
  variants: Iterable<Variant>,
  find: Method,
  findInControl = find,
): VariantViolation | undefined {
  for (const variant of variants) {
    const violation = find(variant);
    if (violation && !variant.controls?.some(findInControl))
      return findFirst(variant.parts ?? [], find) ?? { violation, variant };
  }
  return undefined;
}

/** The variants of a design that has passed the problem's own scenarios. Each method throws SearchLimitError if `shouldStop` returns true. */
export class Variants {
  stateCount = 0;
  /** How many of the variants' scenarios were too large to try every order. */
  sampledCount = 0;
  readonly #workPerScenario: number;
  readonly #variants: readonly Variant[];
  readonly #lineage: Lineage;
  readonly #shouldStop: (() => boolean) | undefined;

  constructor(
    program: Program,
    lineage: Lineage,
    { shouldStop, effort = 1 }: { readonly shouldStop?: () => boolean; readonly effort?: number } = {},
  ) {
    this.#variants = [...listVariants(program, lineage)];
    this.#workPerScenario =
      getMaxWork('variants', effort) / (sumBy(this.#variants, ({ scenarios }) => scenarios.length) || 1);
    this.#lineage = lineage;
    this.#shouldStop = shouldStop;
  }

  get summaries(): string[] {
    return uniq(this.#variants.map(({ summary }) => summary));
  }

  readonly #search: Method = ({ program, scenarios }) => {
    // A variant with one scenario, such as a steady read, needs little of the work.
    const maxWork = this.#workPerScenario * scenarios.length;
    const result = searchForViolation(
      program,
      pruneScenarios(program, scenarios),
      createSearchBudget(this.#shouldStop),
      { maxWork },
    );
    this.stateCount += result.stateCount;
    this.sampledCount += result.bounds?.sampledScenarios ?? 0;
    return result.violation;
  };

  /** @throws SearchLimitError if a variant is too large. */
  search(): VariantViolation | undefined {
    return findFirst(this.#variants, this.#search);
  }

  /** @param seeds How many all the variants get together. */
  simulate(seeds: number): VariantViolation | undefined {
    const variants = this.#variants.filter(({ simulation }) => simulation);
    const options = { seeds: Math.ceil(seeds / variants.length), shouldStop: this.#shouldStop, maxFaults: 1 };
    const run: Method = ({ program, simulation }) =>
      simulate(program, this.#lineage, { ...options, ...simulation }).violation;
    return findFirst(variants, run, (control) => this.#search(control) ?? run(control));
  }
}
