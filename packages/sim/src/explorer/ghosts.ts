import { InvalidInputError } from '@quorum/util';
import { findExemptionReason } from '../exemptions.ts';
import type { Actor, AnyParamDefinitions, ParamValues, PureMonitorReducer, Scenario } from '../scenario.ts';
import { ValueInterner } from './interner.ts';
import type { NodeTransition } from './nodes.ts';

export interface PropertyViolation {
  readonly property: string;
  readonly detail: string;
}

/**
 * Tracks what the properties have observed along a path (ghost state, in verification terms) and encodes it
 * as one number.
 */
export class PropertyGhostStateTracker {
  readonly properties: readonly string[];
  readonly start: number;
  readonly #actors: readonly Actor[];
  readonly #folds: readonly { readonly name: string; readonly fold: PureMonitorReducer }[];
  readonly #foldStates = new ValueInterner();
  readonly #combinedStates = new ValueInterner();
  /** Indexed by ghost state and then by move id. */
  readonly #transitionCache: Map<number, number | PropertyViolation>[] = [];

  /** @throws InvalidInputError if no property is defined as a fold. */
  constructor(scenario: Scenario, actors: readonly Actor[], params: ParamValues<AnyParamDefinitions>) {
    this.#actors = actors;
    this.#folds = Object.entries(scenario.properties).flatMap(([name, property]) =>
      property.fold &&
      property.kind === 'always' &&
      (property.isChecked?.(params) ?? true) &&
      findExemptionReason(scenario, property, params, []) === undefined
        ? [{ name, fold: property.fold(params) }]
        : [],
    );
    if (this.#folds.length === 0)
      throw new InvalidInputError(
        `${scenario.id} has no property that the model checker can verify in this configuration.`,
      );
    this.properties = this.#folds.map((f) => f.name);
    this.start = this.#combinedStates.intern(this.#folds.map((f) => this.#foldStates.intern(f.fold.start)));
  }

  applyMove(
    ghost: number,
    { id, nodeIndex, stateBefore: before, record }: NodeTransition,
  ): number | PropertyViolation {
    if (before === record.state) return ghost;
    this.#transitionCache[ghost] ??= new Map();
    const cached = this.#transitionCache[ghost];
    let next = cached.get(id);
    if (next === undefined) {
      next = this.applyChange(ghost, nodeIndex, before, record.state);
      cached.set(id, next);
    }
    return next;
  }

  // biome-ignore-start lint/style/noNonNullAssertion: This runs per transition, over parallel arrays with one entry per fold.
  applyChange(ghost: number, nodeIndex: number, before: unknown, after: unknown): number | PropertyViolation {
    const foldStateIds = this.#combinedStates.values[ghost] as readonly number[];
    const { id, role } = this.#actors[nodeIndex]!;
    const change = { role, node: id, before, after };
    let next: number[] | undefined;
    for (let f = 0; f < foldStateIds.length; f++) {
      const { name, fold } = this.#folds[f]!;
      const foldState = this.#foldStates.values[foldStateIds[f]!];
      const nextFoldState = fold.changed(foldState, change);
      if (typeof nextFoldState === 'string') return { property: name, detail: nextFoldState };
      if (nextFoldState === foldState) continue;
      next ??= [...foldStateIds];
      next[f] = this.#foldStates.intern(nextFoldState);
    }
    return next ? this.#combinedStates.intern(next) : ghost;
  }
  // biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.
}
