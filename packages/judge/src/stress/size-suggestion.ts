/**
 * Finds sizes with which a design that failed Capacity would pass. It multiplies every size until the load fits, takes
 * back what wasn't needed, and then shrinks what the budget can't pay for. It doesn't promise the lowest possible bill.
 */

import { capitalize, joinWithAnd } from '@quorum/util';
import { isEqual, memoize, once, sortBy, uniq, uniqBy } from 'es-toolkit';
import { estimateDemand } from '../capacity/demand.ts';
import { testCapacity } from '../capacity/index.ts';
import { COMPONENT_SIZES, getCatalog, getSize } from '../catalog/index.ts';
import { compileProgram } from '../interpreter/program.ts';
import { isUndecidable } from '../interpreter/sequential.ts';
import { type JudgeOptions, prepareRaces, runTrafficTests } from '../judge.ts';
import { testFaults } from '../load/faults.ts';
import { testLoad } from '../load/index.ts';
import { readFlowDesign } from '../notation/read.ts';
import { describeEdit, listSizes, type SizeChange, writeSizes } from '../notation/sizes.ts';
import { checkSchema } from '../notation/sql/check.ts';
import type { Component, ComponentSize, FlowDesign } from '../notation/syntax.ts';
import { testPaths } from '../paths/index.ts';
import { createBrief } from '../problem/brief.ts';
import { SearchLimitError } from '../problem/budget.ts';
import type { Specification } from '../problem/specification.ts';
import { getTopology } from '../race-cache.ts';
import { formatBill } from '../units/rounding.ts';
import type { CounterexampleStep, TestName, Verdict } from '../verdict/index.ts';
import { type SampledDesign, sampleDesign } from './index.ts';

/** Sizes are taken back in this order, so that a larger machine is preferred to more machines. */
const SIZE_NAMES = ['shards', 'replicas', 'partitions', 'nodes', 'instances', 'vcpus', 'gigabytes'] as const;

/** The largest sizes aren't always the best, because a query may visit every shard, and each instance has its own cache. */
const GROWTH_FACTORS = [2, 4, 16, 64, 512, 100_000];

/** The smallest size that passes has nothing to spare, so it is multiplied by this if the budget allows. */
const MARGIN = 1.25;

const FULL_SCORE = 3;

/** One number that the search may change. */
interface Setting {
  readonly component: Component;
  readonly name: (typeof SIZE_NAMES)[number];
  readonly written: number;
  readonly min: number;
  readonly max: number;
}

type Sizes = ReadonlyMap<Setting, number>;

interface Suggestion {
  readonly step: CounterexampleStep;
  /** It is absent if the text is laid out so that the sizes can't be written into it. */
  readonly resizedDesign?: string;
}

const getSizesByName = ({ components }: FlowDesign) =>
  new Map(components.map(({ name, size }) => [name, size]));

const resize = (design: FlowDesign, name: string, size: ComponentSize): FlowDesign => ({
  ...design,
  components: design.components.map((one) =>
    one.name === name ? { ...one, size: { ...one.size, ...size } } : one,
  ),
});

const getCount = (sizes: Sizes, setting: Setting): number => sizes.get(setting) ?? setting.written;

const withCount = (sizes: Sizes, setting: Setting, count: number): Sizes =>
  new Map(sizes).set(setting, Math.min(count, setting.max));

/** Whether there is a replica at all is a decision about durability, and the judge sizes a service that states no size. */
const listSettings = ({ components }: FlowDesign): Setting[] =>
  SIZE_NAMES.flatMap((name) =>
    components.flatMap((component) => {
      const range = COMPONENT_SIZES[component.type][name];
      const written = name === 'instances' ? component.size.instances : getSize(component, name);
      return range && written
        ? { component, name, written, min: Math.max(1, range.min), max: range.max }
        : [];
    }),
  );

/** Returns the smallest count from `min` to `max` that passes, given that `max` does. It is usually near `min`. */
function findSmallest(min: number, max: number, passes: (count: number) => boolean): number {
  if (passes(min)) return min;
  let [low, high] = [min + 1, max];
  while (low < high) {
    const count = Math.floor(Math.sqrt(low * high));
    if (passes(count)) high = count;
    else low = count + 1;
  }
  return high;
}

class SizeSearch {
  readonly #sampled: SampledDesign;
  readonly #text: string;
  readonly #options: JudgeOptions;
  readonly #settings: readonly Setting[];

  constructor(
    sampled: SampledDesign,
    text: string,
    options: JudgeOptions,
    canChange = (_setting: Setting) => true,
  ) {
    this.#sampled = sampled;
    this.#text = text;
    this.#options = options;
    this.#settings = listSettings(sampled.program.design).filter(
      (one) => canChange(one) && this.#isValid(this.#apply(withCount(new Map(), one, one.max))),
    );
  }

  /** @throws SearchLimitError once `shouldStop` returns true. */
  suggest(): Suggestion | undefined {
    // Sharding a store is the larger decision, so it comes only if larger machines do less well.
    const unsharded = this.#settings.filter(({ name, written }) => name !== 'shards' || written > 1);
    const starts = [this.#grow(unsharded), this.#grow(this.#settings)];
    const bestScore = Math.max(1, ...starts.map((one) => this.#getScore(one)));
    for (const start of starts.filter((one) => this.#getScore(one) === bestScore)) {
      const sizes = this.#trim(start);
      const suggestion = sizes && this.#verify(sizes);
      if (suggestion) return suggestion;
    }
    return undefined;
  }

  #listChanged(sizes: Sizes): Setting[] {
    return this.#settings.filter((one) => getCount(sizes, one) !== one.written);
  }

  #apply(sizes: Sizes): FlowDesign {
    let { design } = this.#sampled.program;
    for (const [{ component, name, written }, count] of sizes)
      if (count !== written) design = resize(design, component.name, { [name]: count });
    return design;
  }

  /** Transactions, constraints and sequences can rule out shards. */
  #isValid(design: FlowDesign): boolean {
    const { program, lineage } = this.#sampled;
    return (
      design.tables.every((table) => [...checkSchema(design, table)].length === 0) &&
      !testPaths(program.specification, design, lineage)
    );
  }

  /**
   * Tests sizes as if money were no object. The score is how many of Capacity, Load and Faults pass in a row, which takes
   * several times as long to learn as the rest.
   */
  readonly #measure = memoize(
    (sizes: Sizes) => {
      const { shouldStop, catalog = getCatalog() } = this.#options;
      if (shouldStop?.()) throw new SearchLimitError('The search for sizes ran out of time.');
      const { program: original, lineage, visits } = this.#sampled;
      const program = { ...original, design: this.#apply(sizes) };
      const demand = estimateDemand(program, lineage, visits, catalog);
      const { failure, monthlyCost } = testCapacity(program, demand, catalog, Infinity);
      const getScore = once((): number => {
        if (failure) return 0;
        if (program.specification.sizingOnly) return FULL_SCORE;
        if (testLoad(program, lineage, visits, catalog, shouldStop)) return 1;
        return testFaults(program, lineage, visits, catalog) ? 2 : FULL_SCORE;
      });
      return { fits: !failure, cost: monthlyCost ?? 0, getScore };
    },
    { getCacheKey: (sizes: Sizes) => this.#settings.map((one) => getCount(sizes, one)).join() },
  );

  #getScore(sizes: Sizes): number {
    return this.#measure(sizes).getScore();
  }

  /** Returns the smallest multiple of these settings that has the best score. */
  #grow(settings: readonly Setting[]): Sizes {
    let best: Sizes = new Map();
    for (const factor of GROWTH_FACTORS) {
      if (this.#getScore(best) === FULL_SCORE) break;
      const sizes = new Map(settings.map((one) => [one, Math.min(factor * one.written, one.max)]));
      if (this.#getScore(sizes) > this.#getScore(best)) best = sizes;
    }
    return best;
  }

  /** Lowers one setting as far as the score allows, but not below `min`. */
  #shrink(sizes: Sizes, setting: Setting, min: number): Sizes {
    const withOwn = (count: number) => withCount(sizes, setting, count);
    const max = getCount(sizes, setting);
    const fitting = findSmallest(min, max, (count) => this.#measure(withOwn(count)).fits);
    return withOwn(
      findSmallest(fitting, max, (count) => this.#getScore(withOwn(count)) >= this.#getScore(sizes)),
    );
  }

  /** Returns sizes with the same score that are close to the written ones, or undefined if they cost too much. */
  #trim(start: Sizes): Sizes | undefined {
    const { monthlyBudget } = this.#sampled.program.specification;
    const getCost = (sizes: Sizes) => this.#measure(sizes).cost;
    let sizes = start;
    const adopt = (changed: Sizes, maxCost = Infinity) => {
      if (getCost(changed) <= maxCost && this.#getScore(changed) >= this.#getScore(start)) sizes = changed;
    };
    const multiply = (setting: Setting, factor: number) =>
      withCount(sizes, setting, Math.round(factor * getCount(sizes, setting)));

    for (const one of this.#settings) adopt(withCount(sizes, one, one.written));
    for (const one of this.#settings) adopt(this.#shrink(sizes, one, one.written));
    while (getCost(sizes) > monthlyBudget) {
      const costBefore = getCost(sizes);
      for (const one of sortBy(this.#settings, [(one) => getCost(withCount(sizes, one, one.min))])) {
        adopt(this.#shrink(sizes, one, one.min), getCost(sizes) - 1);
        // A larger size can be the cheaper one too, if it takes work off a disk or a store that is billed by use.
        adopt(multiply(one, 2), getCost(sizes) - 1);
        if (getCost(sizes) <= monthlyBudget) break;
      }
      if (getCost(sizes) === costBefore) return undefined;
    }
    // A later saving can make an earlier one unnecessary.
    for (const one of this.#listChanged(sizes)) adopt(withCount(sizes, one, one.written), monthlyBudget);
    for (const one of uniqBy(this.#listChanged(sizes).toReversed(), ({ component }) => component))
      adopt(multiply(one, MARGIN), monthlyBudget);
    return sizes;
  }

  /** Runs the judge's own tests on the resized design, so that the sentence claims only what a verdict would. */
  #verify(sizes: Sizes): Suggestion | undefined {
    const { program: original, lineage } = this.#sampled;
    const { shouldStop, catalog = getCatalog() } = this.#options;
    const design = this.#apply(sizes);
    if (!this.#isValid(design)) return undefined;
    const program = compileProgram(original.specification, design);
    const passed: TestName[] = [];
    let remainder = '';
    for (const { test, failure } of runTrafficTests(program, lineage, catalog, shouldStop)) {
      if (failure) {
        remainder = ` It would need another change to pass ${test}.`;
        break;
      }
      passed.push(test);
    }
    if (passed.length === 0 || shouldStop?.()) return undefined;
    const isSameTopology = isEqual(
      design.components.map(getTopology),
      original.design.components.map(getTopology),
    );
    if (!isSameTopology && prepareRaces(program, lineage, this.#text, this.#options)?.search().failure)
      return undefined;
    const changes = listChanges(sizes, this.#listChanged(sizes));
    const outcome = `With ${joinWithAnd(changes.map(describeChange))}, the design would pass ${joinWithAnd(passed)}, at ${formatBill(this.#measure(sizes).cost)} per month.${remainder}`;
    const { text, edits } = writeSizes(this.#text, changes);
    const reread = readFlowDesign(createBrief(original.specification), text);
    if (
      edits.length === 0 ||
      reread.errors.length > 0 ||
      !isEqual(getSizesByName(reread.design), getSizesByName(design))
    )
      return { step: { text: outcome } };
    return {
      step: {
        text: `${capitalize(joinWithAnd(edits.map(describeEdit)))}. ${outcome}`,
        line: edits.flatMap(({ replacedLines }) => replacedLines)[0],
      },
      resizedDesign: text,
    };
  }
}

function describeChange(change: SizeChange): string {
  const sizes = listSizes(change).map(({ text }) => text);
  return `\`${sizes.join(', ')}\` for \`${change.component.name}\``;
}

const listChanges = (sizes: Sizes, changed: readonly Setting[]): SizeChange[] =>
  uniq(changed.map(({ component }) => component)).map((component) => {
    const own = changed.filter((one) => one.component === component).toReversed();
    return { component, size: Object.fromEntries(own.map((one) => [one.name, getCount(sizes, one)])) };
  });

/**
 * Fits the sizes that a design omits to the load, and adds them to the components' lines. It never changes a stated size
 * or a line's number, and adds no standby or first replica.
 *
 * @param text A design that has reached the Capacity test.
 * @returns The same text if no sizes within the budget do better, or if none are found before `shouldStop` returns true.
 */
export function fitUnstatedSizes(
  specification: Specification,
  text: string,
  options: JudgeOptions = {},
): string {
  const isUnstated = ({ component, name }: Setting) => component.size[name] === undefined;
  try {
    const search = new SizeSearch(sampleDesign(specification, text), text, options, isUnstated);
    return search.suggest()?.resizedDesign ?? text;
  } catch (error) {
    if (!isUndecidable(error)) throw error;
    return text;
  }
}

/**
 * Ends a rejection by the Capacity test with a step that names sizes that would do, within the budget, and the lines
 * to write. `resizedDesign` has them written in. Any other verdict is returned as it is, and so is one for which no sizes
 * are found before `shouldStop` returns true.
 *
 * @example
 * const { counterexample } = addSizeSuggestion(payments, text, judgeDesign(payments, text));
 */
export function addSizeSuggestion(
  specification: Specification,
  text: string,
  verdict: Verdict,
  options: JudgeOptions = {},
): Verdict {
  if (verdict.verdict !== 'rejected' || verdict.test !== 'Capacity' || verdict.monthlyCost === null)
    return verdict;
  try {
    // The verdict has sampled the same visits, so that can't fail or take long.
    const { step, resizedDesign } =
      new SizeSearch(sampleDesign(specification, text), text, options).suggest() ?? {};
    return step ? { ...verdict, counterexample: [...verdict.counterexample, step], resizedDesign } : verdict;
  } catch (error) {
    if (!isUndecidable(error)) throw error;
    return verdict;
  }
}
