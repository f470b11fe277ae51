/**
 * Shares a fixed amount of work among the scenarios of a search, so that a verdict takes a bounded time and is the same on
 * every machine. A unit is about one state. A scenario that outgrows its share is sampled.
 */
import type { Scenario } from '../problem/specification.ts';

/** The work for a problem's own scenarios, for all the variants of a design, and for its second uses. */
export const MAX_WORK = { scenarios: 350_000, variants: 100_000, secondUses: 150_000 } as const;

/** Most scenarios need far less than an equal share, so each may take this many of what is left. */
const SHARES = { first: 8, second: 4 };

/** The first stage has no fault or pause, and is much the smaller. */
const FIRST_STAGE_PART = 0.6;
const LARGEST_PART = 0.7;

/** A scenario of this size is always searched in full. */
const MIN_WORK = 400;

/** Returns the work for sampling one layer of a scenario that had this much for trying every order. */
export const getSamplingWork = (maxWork: number): number => maxWork / 8;

export class Allowance {
  spent = 0;
  readonly #maxWork: number;
  #unsearchedCount: number;
  /** The work of the first stage, for each scenario that awaits its second. It predicts the size of that. */
  readonly #firstStages = new Map<Scenario, number>();
  #firstStagesWork = 0;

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
        : [this.#maxWork - this.spent, (SHARES.second * first) / this.#firstStagesWork];
    return Math.max(MIN_WORK, left * Math.min(LARGEST_PART, part));
  }

  /** @param work All that the scenario has taken so far. */
  record(scenario: Scenario, work: number, hasSecondStage: boolean): void {
    const first = this.#firstStages.get(scenario);
    this.spent += work - (first ?? 0);
    if (first !== undefined) this.#firstStagesWork -= first;
    else this.#unsearchedCount--;
    if (first !== undefined || !hasSecondStage) return;
    this.#firstStages.set(scenario, work);
    this.#firstStagesWork += work;
  }
}
