/**
 * Shares a fixed amount of work among the scenarios of a search, so that a verdict takes a bounded time and is the same on
 * every machine. A unit is about one state. A scenario that outgrows its share is sampled.
 */
import { clamp } from 'es-toolkit';
import type { Scenario } from '../problem/specification.ts';
import { drawSample } from '../simulation/random.ts';

/** The work for a problem's own scenarios, for all the variants of a design, and for its three kinds of second use. */
const MAX_WORK = {
  scenarios: 420_000,
  variants: 110_000,
  laterRequests: 160_000,
  laterRaces: 90_000,
  staggered: 90_000,
} as const;

/** Below this effort, a search gets no smaller, so that it still covers the usual scenarios in full. */
const MIN_EFFORT = 0.3;

export const getMaxWork = (part: keyof typeof MAX_WORK, effort: number): number =>
  MAX_WORK[part] * Math.max(MIN_EFFORT, effort);

/** Most scenarios need far less than an equal share, so each may take this many of what is left. */
const SHARES = { first: 8, second: 4 };

/** The first stage has no fault or pause, and is much the smaller. */
const FIRST_STAGE_PART = 0.6;
const LARGEST_PART = 0.7;

/**
 * The scenarios that the author wrote come last, and each is about a known mistake. However little is left, each may take
 * this part for its first stage, and those that have a second share the other part for it.
 */
const WRITTEN_PARTS = { first: 0.015, second: 0.12 };

/** A scenario of this size is always searched in full. */
const MIN_SCENARIO_WORK = 550;

/** However great the effort, one scenario must fit in memory. */
const MAX_SCENARIO_WORK = 400_000;

/** Returns the work for sampling one layer of a scenario that had this much for trying every order. */
export const getSamplingWork = (maxWork: number): number => maxWork / 8;

/** Even the smallest share of each of many scenarios is too much, so past a point, only some of the generated ones are searched. */
export function chooseScenarios(scenarios: readonly Scenario[], maxWork: number): readonly Scenario[] {
  const generated = scenarios.filter(({ isWritten }) => isWritten === false);
  const chosen = new Set(drawSample(generated, Math.ceil(maxWork / MIN_SCENARIO_WORK)));
  return scenarios.filter((one) => one.isWritten !== false || chosen.has(one));
}

/** All that the search of a scenario has taken so far. */
interface Progress {
  readonly work: number;
  readonly stateCount: number;
}

export class Allowance {
  spent = 0;
  readonly #maxWork: number;
  #unsearchedCount: number;
  /** The first stage of each scenario that awaits its second. Its states predict the size of that. */
  readonly #firstStages = new Map<Scenario, Progress>();
  #firstStagesStateCount = 0;
  /** How many of the author's scenarios have a second stage. */
  #writtenCount = 0;

  constructor(maxWork: number, scenarios: readonly Scenario[]) {
    this.#maxWork = maxWork;
    this.#unsearchedCount = scenarios.length;
  }

  /** Returns how much work a scenario's next stage may take. */
  take(scenario: Scenario): number {
    const first = this.#firstStages.get(scenario);
    const [left, part] =
      first === undefined
        ? [FIRST_STAGE_PART * this.#maxWork - this.spent, SHARES.first / this.#unsearchedCount]
        : [this.#maxWork - this.spent, (SHARES.second * first.stateCount) / this.#firstStagesStateCount];
    const writtenPart = Math.max(WRITTEN_PARTS.first, first ? WRITTEN_PARTS.second / this.#writtenCount : 0);
    const least = scenario.isWritten ? writtenPart * this.#maxWork : 0;
    const share = Math.max(least, left * Math.min(LARGEST_PART, part));
    return this.#maxWork === Infinity ? Infinity : clamp(share, MIN_SCENARIO_WORK, MAX_SCENARIO_WORK);
  }

  record(scenario: Scenario, { work, stateCount }: Progress, hasSecondStage: boolean): void {
    const first = this.#firstStages.get(scenario);
    this.spent += work - (first?.work ?? 0);
    if (first) this.#firstStagesStateCount -= first.stateCount;
    else this.#unsearchedCount--;
    if (first || !hasSecondStage) return;
    this.#firstStages.set(scenario, { work, stateCount });
    this.#firstStagesStateCount += stateCount;
    if (scenario.isWritten) this.#writtenCount++;
  }
}
