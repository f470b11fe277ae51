// biome-ignore-all lint/style/noNonNullAssertion: The search loop reads packed state vectors at offsets that it computed.
import { PropertyGhostStateTracker } from './explorer/ghosts.ts';
import { type NodeTransition, NodeTransitionCache } from './explorer/nodes.ts';
import { StateVectorSet } from './explorer/states.ts';
import { validateAndResolveRunConfig } from './run-config.ts';
import type { ModelCheckStep, RunConfig, Scenario } from './scenario.ts';

/**
 * Bounds for the model checker, which tries every event order of a small configuration. Any message in flight
 * may arrive next or never, any timer may fire next, and within the bounds any node may crash, restart, or
 * receive a duplicate. The search is breadth-first, so the first violation found is a shortest one. Time is
 * only an ordering, so the results do not depend on timing.
 *
 * Node states, messages, and property states are interned and each node's reactions are memoized, so a step
 * costs little more than a lookup (as in stateright and TLC; see Holzmann 1997 for the state vector).
 */
export interface ModelCheckBounds {
  /** The maximum number of events on a path. */
  readonly depth: number;
  /** The maximum number of distinct states to store. */
  readonly states: number;
  /** The maximum number of timers fired on a path, which keeps elections from going on forever. */
  readonly timers: number;
  /** The maximum number of crashes on a path. Every crashed node may restart. */
  readonly crashes: number;
  /** The maximum number of duplicate deliveries on a path. */
  readonly duplicates: number;
}

export const DEFAULT_MODEL_CHECK_BOUNDS: ModelCheckBounds = {
  depth: 30,
  states: 300_000,
  timers: 3,
  crashes: 0,
  duplicates: 0,
};

export interface ModelCheckResult {
  /** The number of distinct states found. */
  readonly states: number;
  /** The number of transitions tried, whether they led to new or known states. */
  readonly visited: number;
  /** The length of the longest path explored. */
  readonly depth: number;
  /**
   * True if every state within the bounds was explored. Otherwise `stopReason` explains what stopped the search.
   */
  readonly isExhaustive: boolean;
  readonly stopReason: string;
  readonly properties: readonly string[];
  readonly violation?: { readonly property: string; readonly detail: string; readonly runConfig: RunConfig };
}

/**
 * Model-checks a configuration. `onProgress` periodically receives the number of states and may throw to stop
 * the search.
 * @throws InvalidInputError if the configuration has no property that can be checked.
 */
export function exploreStateSpace(
  scenario: Scenario,
  runConfig: RunConfig,
  bounds: Partial<ModelCheckBounds> = {},
  onProgress: (states: number) => void = () => {},
): ModelCheckResult {
  return new Explorer(scenario, runConfig, { ...DEFAULT_MODEL_CHECK_BOUNDS, ...bounds }, onProgress).walk();
}

/**
 * These are offsets into a state vector: the path's use of each bound, the ghost state, and one record per
 * node. The ids of the messages in flight follow in ascending order.
 */
const TIMERS = 0;
const CRASHES = 1;
const DUPLICATES = 2;
const GHOST = 3;
const RECORDS = 4;
const NONE = -1;

class Explorer {
  readonly #runConfig: RunConfig;
  readonly #bounds: ModelCheckBounds;
  readonly #onProgress: (states: number) => void;
  readonly #nodes: NodeTransitionCache;
  readonly #ghosts: PropertyGhostStateTracker;
  readonly #states = new StateVectorSet();
  /** The offset of the in-flight messages within a state vector. */
  readonly #inFlightOffset: number;
  #visited = 0;
  /** Set when the search stops before its queue is empty. */
  #stop: Pick<ModelCheckResult, 'stopReason' | 'violation'> | undefined;

  constructor(
    scenario: Scenario,
    runConfig: RunConfig,
    bounds: ModelCheckBounds,
    onProgress: (states: number) => void,
  ) {
    this.#runConfig = runConfig;
    this.#bounds = bounds;
    this.#onProgress = onProgress;
    const { params, actors } = validateAndResolveRunConfig(scenario, runConfig);
    this.#nodes = new NodeTransitionCache(scenario, runConfig.mutant, actors, params);
    this.#ghosts = new PropertyGhostStateTracker(scenario, actors, params);
    this.#inFlightOffset = RECORDS + actors.length;
    const booted = actors.map((_, i) => this.#nodes.boot(i));
    const ghost = booted.reduce((before, { record }, i) => {
      const after = this.#ghosts.applyChange(before, i, undefined, record.state);
      return typeof after === 'number' ? after : before;
    }, this.#ghosts.start);
    const inFlight = booted.flatMap(({ sentEnvelopeIds }) => sentEnvelopeIds).sort((a, b) => a - b);
    const start = [0, 0, 0, ghost, ...booted.map(({ record }) => record.id), ...inFlight];
    this.#states.reserve(start.length).set(start, StateVectorSet.FIRST);
    this.#states.commit(start.length, NONE, NONE);
  }

  walk(): ModelCheckResult {
    const states = this.#states;
    let depth = 0;
    let nextLevelStart = states.end;
    for (
      let state = StateVectorSet.FIRST;
      state < states.end && !this.#stop;
      state = states.nextState(state)
    ) {
      if (state === nextLevelStart) {
        depth++;
        nextLevelStart = states.end;
      }
      if (depth < this.#bounds.depth) this.#expand(state);
      else this.#stop = { stopReason: `some paths reached the depth limit of ${depth} events` };
    }
    return {
      states: states.size,
      visited: this.#visited,
      depth,
      isExhaustive: !this.#stop,
      stopReason: 'every ordering within the bounds was explored',
      properties: this.#ghosts.properties,
      ...this.#stop,
    };
  }

  #expand(state: number): void {
    const nodes = this.#nodes;
    const bounds = this.#bounds;
    const { data } = this.#states;
    const timers = data[state + TIMERS]!;
    const inFlight = state + this.#inFlightOffset;
    const end = state + this.#states.length(state);
    for (let k = inFlight; k < end; k++) {
      const envelope = data[k]!;
      // Identical messages are interchangeable, so only one of them is tried.
      if (k > inFlight && envelope === data[k - 1]) continue;
      const record = nodes.records[data[state + RECORDS + nodes.envelopes[envelope]!.recipientIndex]!]!;
      if (record.state === undefined) continue;
      const move = nodes.deliver(envelope, record, timers);
      this.#applyMove(state, move, NONE, k);
      if (data[state + DUPLICATES]! < bounds.duplicates) this.#applyMove(state, move, DUPLICATES, NONE);
    }
    for (let i = 0; i < this.#inFlightOffset - RECORDS; i++) {
      const record = nodes.records[data[state + RECORDS + i]!]!;
      if (timers < bounds.timers)
        for (let t = 0; t < record.timers.length; t++)
          this.#applyMove(state, nodes.fire(i, record, t, timers), TIMERS, NONE);
      const isDown = record.state === undefined;
      if (isDown || data[state + CRASHES]! < bounds.crashes)
        this.#applyMove(state, nodes.crashOrRestart(i, record, timers), isDown ? NONE : CRASHES, NONE);
    }
  }

  /**
   * `budgetIndex` is the bound that the move counts against. `deliveredIndex` is the position of the message
   * that is no longer in flight.
   */
  #applyMove(state: number, move: NodeTransition, budgetIndex: number, deliveredIndex: number): void {
    if (this.#stop) return;
    this.#visited++;
    const states = this.#states;
    const moveCode = budgetIndex === DUPLICATES ? ~move.id : move.id;
    const ghost = this.#ghosts.applyMove(states.data[state + GHOST]!, move);
    if (typeof ghost !== 'number') {
      const runConfig = { ...this.#runConfig, schedule: this.#buildSchedule(state, moveCode) };
      this.#stop = { stopReason: 'a violation was found', violation: { ...ghost, runConfig } };
      return;
    }
    const { sentEnvelopeIds } = move;
    const length = states.length(state);
    const words = states.reserve(length + sentEnvelopeIds.length);
    const next = states.end;
    let from = state;
    let to = next;
    while (from < state + this.#inFlightOffset) words[to++] = words[from++]!;
    if (budgetIndex !== NONE) words[next + budgetIndex]!++;
    words[next + GHOST] = ghost;
    words[next + RECORDS + move.nodeIndex] = move.record.id;
    let sentIndex = 0;
    for (; from < state + length; from++) {
      while (sentIndex < sentEnvelopeIds.length && sentEnvelopeIds[sentIndex]! < words[from]!)
        words[to++] = sentEnvelopeIds[sentIndex++]!;
      if (from !== deliveredIndex) words[to++] = words[from]!;
    }
    while (sentIndex < sentEnvelopeIds.length) words[to++] = sentEnvelopeIds[sentIndex++]!;
    if (!states.commit(to - next, state, moveCode)) return;
    if (states.size % 4096 === 0) this.#onProgress(states.size);
    if (states.size >= this.#bounds.states)
      this.#stop = {
        stopReason: `the limit of ${this.#bounds.states} states was reached; raise it to explore further`,
      };
  }

  /**
   * A move code is the move's id, or its bitwise complement if the message was delivered and also stays in
   * flight.
   */
  #buildSchedule(state: number, last: number): ModelCheckStep[] {
    const moveCodes = [last];
    for (let at = state; at !== StateVectorSet.FIRST; at = this.#states.parent(at))
      moveCodes.push(this.#states.move(at));
    const { transitions } = this.#nodes;
    return moveCodes
      .reverse()
      .map((moveCode) =>
        moveCode < 0
          ? ({ ...transitions[~moveCode]!.step, do: 'repeat' } as ModelCheckStep)
          : transitions[moveCode]!.step,
      );
  }
}
