/**
 * The Races test: a breadth-first search of every order in which a scenario's steps can happen, with up to one fault
 * and one pause. A run that has neither can have slow work, one early or late tick, one slow clock, one stale poll or one collision. Runs with fewer of those are searched first, so a counterexample has no more than it needs.
 *
 * It is fast for two reasons. A state is a few integers (`state-set.ts`) that refer to an interned world (`world.ts`) and
 * interned runs. And a step is executed only once for the values that it reads (`access.ts`), so nearly every move is a
 * lookup.
 *
 * Three reductions make it smaller without changing any verdict:
 * - Symmetry: if clients A and B do the same things, a state and its mirror image are one.
 * - Partial order: a step that commutes with all others, such as a reply, is taken at once.
 * - Subsumption: a state is skipped if it was already searched with more faults or pauses to spare.
 *
 * Past a fixed number of states, the remaining runs of a scenario are sampled: see `allowance.ts`.
 *
 * A partial-order reduction based on the recorded reads removed only a fifth of the states of the largest searches, too
 * few to pay for itself. Two clients mostly contend for the same rows, and a pause can come almost anywhere.
 */

import { getOrThrow, requireDefined } from '@quorum/util';
import { difference, partition, takeWhile } from 'es-toolkit';
import { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import type { Program } from '../interpreter/program.ts';
import type { InternedRun } from '../interpreter/run.ts';
import { EndlessWorkError, getEndTime, runUntilQuiet } from '../interpreter/sequential.ts';
import { FormulaError } from '../interpreter/values.ts';
import type { Flow } from '../notation/syntax.ts';
import { type SearchBudget, SearchLimitError } from '../problem/budget.ts';
import { type Scenario, START_TIME } from '../problem/specification.ts';
import { createRandom, draw, type Random } from '../simulation/random.ts';
import type { SearchBounds } from '../verdict/index.ts';
import { Allowance, chooseScenarios, getSamplingWork } from './allowance.ts';
import {
  FAULT,
  JITTER,
  listApplicableRules,
  listDisturbances,
  listMoves,
  PAUSE,
  setUpScenario,
  TOLERATED,
} from './legal-moves.ts';
import { type BrokenRule, Referee } from './referee.ts';
import { isRepeating } from './repetition.ts';
import { describeBusiestFlows } from './state-explosion.ts';
import { IntList, StateSet } from './state-set.ts';
import { isSymmetric } from './symmetry.ts';

/**
 * The order in which the sets of disturbances are searched. Each comes after its subsets. All the scenarios have the
 * first stage before any has the second, which is far larger, so only one scenario at a time holds that in memory.
 */
const STAGES = [
  [0, JITTER],
  [PAUSE, FAULT, FAULT | PAUSE],
];

const BYTES_PER_NODE = 100;

/** Executing a step takes about as long as this many moves that are looked up. */
const WORK_PER_EXECUTION = 10;

/** A sampled run that is longer than this is left unfinished. */
const MAX_WALK_MOVES = 500;

/** The parent of the first node. */
const NO_NODE = -1;

export interface Violation {
  readonly scenario: Scenario;
  readonly machine: Machine;
  /** The rule that was broken, and how. This is absent if the work never finishes. */
  readonly broken?: BrokenRule;
  readonly before: readonly Move[];
  readonly moves: readonly Move[];
  readonly later: readonly Move[];
  /** Only a simulated run can have more than one pause, and its events don't show where each begins. */
  readonly pauseCount?: number;
  /** The search finds no violation once the plain reads are consistent: see `plain-reads.ts`. */
  readonly needsPlainRead?: boolean;
  /** The flows that a simulated run gave up on. Unless that broke a rule, the design is not judged. */
  readonly endlessFlows?: readonly Flow[];
}

/** The moves to a state in which transactions wait for each other's locks. */
export type Deadlock = Pick<Violation, 'machine' | 'before' | 'moves'>;

type ScenarioBounds = Pick<SearchBounds, 'clients' | 'faults' | 'pauseSeconds' | 'horizonSeconds'>;

/**
 * A node is the number of a state in the `StateSet`, whose label is the disturbances. Those that have the same label are
 * a layer. They are numbered consecutively, in order of depth.
 */
interface Layer {
  readonly start: number;
  readonly end: number;
}

class ScenarioSearch {
  readonly #scenario: Scenario;
  readonly #machine: Machine;
  readonly #isReduced: boolean;
  readonly allowedDisturbances: number;
  spentBytes = 0;
  #moveCount = 0;
  /** The work at which the search stops trying every order. */
  maxWork = Infinity;
  isSampled = false;
  #lastRecheckSeconds = 0;
  readonly #states: StateSet;
  readonly #parents = new IntList();
  readonly #depths = new IntList();
  readonly #layers = new Map<number, Layer>();
  /** The moves within the current layer, as pairs of nodes. A node that is known to finish leads to `NO_NODE`. */
  #edges = new IntList();
  #referee: Referee;
  #disturbances = 0;
  #current = NO_NODE;
  #before: readonly Move[] = [];
  #firstDeadlockedNode: number | undefined;

  constructor(program: Program, scenario: Scenario, budget: SearchBudget, isReduced: boolean) {
    this.allowedDisturbances = scenario.rules.reduce((all, { holds }) => all | TOLERATED[holds], JITTER);
    this.#scenario = scenario;
    const spend = (bytes: number) => {
      this.spentBytes += bytes;
      this.#moveCount++;
      budget.spend(bytes);
    };
    this.#machine = new Machine(program, scenario, { spend }, (this.allowedDisturbances & FAULT) !== 0);
    this.#states = new StateSet(this.#machine);
    this.#isReduced = isReduced;
    this.#referee = new Referee(this.#machine, scenario.rules);
  }

  /** The disturbances of the last layer that this scenario has. */
  get lastDisturbances(): number {
    return this.allowedDisturbances & ~JITTER || JITTER;
  }

  /** The states so far, including those of the requests before and after the race, and the steps that were executed for them. */
  get work(): number {
    return this.#moveCount + WORK_PER_EXECUTION * this.#machine.executionCount;
  }

  get stateCount(): number {
    return this.#states.size;
  }

  get bounds(): ScenarioBounds {
    return {
      clients: new Set(this.#scenario.clients.map(([client]) => client)).size,
      faults: this.allowedDisturbances & FAULT ? 1 : 0,
      pauseSeconds: this.allowedDisturbances & PAUSE ? this.#machine.clock.maxPauseSeconds : 0,
      horizonSeconds: Math.max(this.#lastRecheckSeconds, getEndTime(this.#machine) - START_TIME),
    };
  }

  /** Returns the first deadlock that the search has met, which has the fewest disturbances and then the fewest moves. */
  findDeadlock(): Deadlock | undefined {
    return this.#firstDeadlockedNode === undefined ? undefined : this.#report(this.#firstDeadlockedNode);
  }

  /** Searches the runs that have exactly these disturbances. The sets that come earlier must have been searched. */
  search(disturbances: number): Violation | undefined {
    if (disturbances & ~this.allowedDisturbances) return undefined;
    const rules = listApplicableRules(this.#scenario, disturbances);
    // A later layer has the same rules or fewer, so what has passed stays passed.
    if (rules.length < this.#referee.rules.length)
      this.#referee = new Referee(this.#machine, rules, this.#referee);
    this.#disturbances = disturbances;
    const start = this.#states.size;
    try {
      if (disturbances === 0) this.#start();
      const sources = this.#listSources();
      let next = start;
      for (
        let depth = 0;
        next < this.#states.size || sources.some((source) => source.start < source.end);
        depth++
      ) {
        if (this.work > this.maxWork) return this.#sample(start);
        for (
          ;
          next < this.#states.size && this.#depths.get(next) <= depth && this.work <= this.maxWork;
          next++
        ) {
          const violation = this.#expand(next);
          if (violation) return violation;
        }
        for (const source of sources)
          for (; source.start < source.end && this.#depths.get(source.start) <= depth; source.start++)
            for (const { state } of this.#listDisturbances(source.start, source.bit))
              this.#add(state, source.start);
      }
      const layer = { start, end: this.#states.size };
      this.#layers.set(disturbances, layer);
      const trapped = findTrappedNode(layer, this.#edges);
      this.#edges = new IntList();
      return trapped === undefined ? undefined : this.#report(trapped);
    } catch (error) {
      if (error instanceof SearchLimitError && !(error instanceof FormulaError))
        error.causes = describeBusiestFlows(this.#machine.program, this.#states);
      if (!(error instanceof EndlessWorkError)) throw error;
      return this.#judgeUnfinishedWork(this.#current, error);
    }
  }

  /** Lists the layers from which one more disturbance leads into the current one. */
  #listSources(): { readonly bit: number; start: number; readonly end: number }[] {
    return [JITTER, PAUSE, FAULT]
      .filter((bit) => bit & this.#disturbances)
      .map((bit) => ({ bit, ...getOrThrow(this.#layers, this.#disturbances & ~bit) }));
  }

  /** Finishes the current layer, whose first node is `start`, with random runs in place of all of them. */
  #sample(start: number): Violation | undefined {
    this.isSampled = true;
    const random = createRandom(this.#disturbances);
    const sources = this.#listSources().filter((source) => source.start < source.end);
    const workEnd = this.work + getSamplingWork(this.maxWork);
    for (; this.work < workEnd; this.#moveCount++) {
      const source = draw(random, sources);
      // Without a disturbance, a run begins with the first node.
      let first = this.#disturbances === 0 ? 0 : NO_NODE;
      if (source) {
        const parent = source.start + Math.floor(random() * (source.end - source.start));
        const move = draw(random, this.#listDisturbances(parent, source.bit));
        if (move) first = this.#add(move.state, parent);
      }
      const violation = this.#walk(first, start, random);
      if (violation) return violation;
    }
    this.#layers.set(this.#disturbances, { start, end: this.#states.size });
    this.#edges = new IntList();
    return undefined;
  }

  /** Follows random moves from a node, until the run ends or joins one of an earlier layer. */
  #walk(first: number, layerStart: number, random: Random): Violation | undefined {
    for (
      let node = first, count = 0;
      node >= layerStart && count < MAX_WALK_MOVES;
      count++, this.#moveCount++
    ) {
      const violation = this.#expand(node, random);
      if (violation) return violation;
      node = this.#edges.get(this.#edges.length - 1);
    }
    return undefined;
  }

  /** @throws SearchLimitError unless the work repeats or has broken a rule, since it may only be long. */
  #judgeUnfinishedWork(node: number, { moves, message }: EndlessWorkError): Violation {
    const violation = this.#report(node);
    if (isRepeating(this.#machine, moves)) return { ...violation, moves: [...violation.moves, ...moves] };
    for (const [index, { state }] of moves.entries()) {
      const broken = this.#referee.check(state, this.#disturbances);
      if (broken) return { ...violation, broken, moves: [...violation.moves, ...moves.slice(0, index + 1)] };
    }
    throw new SearchLimitError(message);
  }

  #start(): void {
    const machine = this.#machine;
    const { before, state } = setUpScenario(machine);
    this.#before = before;
    // Work that feeds itself can make new states forever, so one run in a fixed order looks for it first.
    runUntilQuiet(machine, state, getEndTime(machine));
    this.#states.isSymmetric = this.#isReduced && isSymmetric(machine, this.#scenario, state);
    this.#add(state, NO_NODE);
  }

  /** Returns the node of a state, which is in an earlier layer if one with fewer disturbances covers it. */
  #add(state: State, parent: number): number {
    const node = this.#states.add(state, this.#disturbances, this.#isReduced ? this.#disturbances : 0);
    if (node === this.#parents.length) {
      this.#machine.budget.spend(BYTES_PER_NODE);
      this.#parents.push(parent);
      this.#depths.push(parent === NO_NODE ? 0 : this.#depths.get(parent) + 1);
    }
    return node;
  }

  #addEdge(from: number, to: number): void {
    this.#edges.push(from);
    this.#edges.push(to);
  }

  /** @param random With this, it adds only one of the node's moves. */
  #expand(node: number, random?: Random): Violation | undefined {
    this.#current = node;
    const machine = this.#machine;
    const state = this.#states.getState(node);
    const broken = this.#referee.check(state, this.#disturbances);
    if (broken) return { ...this.#report(node), broken };

    const ready = machine.listReadyRuns(state);
    const moves = listMoves(
      machine,
      state,
      ready,
      this.#disturbances,
      this.#findIndependentRun(state, ready),
    );
    if (!moves) return this.#finish(node, state);
    // A cycle of waits takes at least two transactions that hold locks.
    if (moves[1]?.events[0]?.kind === 'deadlock') this.#firstDeadlockedNode ??= node;

    if (random) {
      const move = draw(random, moves);
      this.#addEdge(node, move ? this.#add(move.state, node) : NO_NODE);
    } else for (const move of moves) this.#addEdge(node, this.#add(move.state, node));
    return undefined;
  }

  #findIndependentRun(state: State, ready: readonly InternedRun[]): InternedRun | undefined {
    return this.#isReduced ? ready.find((run) => this.#machine.isIndependent(state, run)) : undefined;
  }

  #listDisturbances(node: number, bit: number): Move[] {
    const state = this.#states.getState(node);
    const ready = this.#machine.listReadyRuns(state);
    const independent = this.#findIndependentRun(state, ready);
    return listDisturbances(this.#machine, state, ready, this.#states.getLabel(node), bit, independent);
  }

  #finish(node: number, quiet: State): Violation | undefined {
    this.#addEdge(node, NO_NODE);
    const { failure, recheckSeconds } = this.#referee.finish(quiet, this.#disturbances);
    this.#lastRecheckSeconds = Math.max(this.#lastRecheckSeconds, recheckSeconds);
    if (!failure) return undefined;
    const violation = this.#report(node);
    return { ...violation, ...failure, moves: [...violation.moves, ...failure.moves] };
  }

  #report(last: number): Violation {
    const moves: Move[] = [];
    for (let node = last; node !== NO_NODE; node = this.#parents.get(node))
      moves.push(this.#findMoveTo(node));
    return {
      scenario: this.#scenario,
      machine: this.#machine,
      before: this.#before,
      moves: moves.reverse(),
      later: [],
    };
  }

  /** Only states are stored, so the move that first led to a node is found again among those of its parent. */
  #findMoveTo(node: number): Move {
    const machine = this.#machine;
    const parent = this.#parents.get(node);
    if (parent === NO_NODE) return { state: this.#states.getState(node), events: [] };
    const state = this.#states.getState(parent);
    const bit = this.#states.getLabel(node) & ~this.#states.getLabel(parent);
    const moves = bit
      ? this.#listDisturbances(parent, bit)
      : listMoves(machine, state, machine.listReadyRuns(state), this.#states.getLabel(parent));
    return requireDefined(
      moves?.find((move) => this.#states.isEqual(node, move.state)),
      'the move to a state that was reached',
    );
  }
}

/** Finds a node from which no sequence of moves reaches the end. The nodes of earlier layers all do. */
function findTrappedNode({ start, end }: Layer, edges: IntList): number | undefined {
  const canFinish = new Uint8Array(end - start);
  // Most moves lead to a later node, so a pass from the back settles nearly all of them.
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (let i = edges.length - 2; i >= 0; i -= 2) {
      const from = edges.get(i) - start;
      const to = edges.get(i + 1) - start;
      if (canFinish[from] || (to >= 0 && !canFinish[to])) continue;
      canFinish[from] = 1;
      hasChanged = true;
    }
  }
  const index = canFinish.indexOf(0);
  return index === -1 ? undefined : start + index;
}

/**
 * Searches all the scenarios of a problem.
 *
 * @param options.isReduced False turns the reductions off, which is how the tests check them.
 * @param options.maxWork About how many states it may visit before it samples. By default, it tries every order.
 * @returns The first violation. If there is none, the bounds that were searched and the first deadlock, if any.
 * @throws SearchLimitError from the budget.
 */
export function searchForViolation(
  program: Program,
  scenarios: readonly Scenario[],
  budget: SearchBudget,
  { isReduced = true, maxWork = Infinity }: { readonly isReduced?: boolean; readonly maxWork?: number } = {},
): { violation?: Violation; stateCount: number; work: number; bounds?: SearchBounds; deadlock?: Deadlock } {
  const unfinished = new Map<Scenario, ScenarioSearch>();
  const scenarioBounds: ScenarioBounds[] = [];
  let stateCount = 0;
  let deadlock: Deadlock | undefined;
  const chosen = chooseScenarios(scenarios, maxWork);
  const allowance = new Allowance(maxWork, chosen);
  const sampled = new Set(difference(scenarios, chosen));

  /** Once a scenario has failed, the others are searched only for a failure with fewer disturbances. */
  function searchStage(group: readonly Scenario[], stage: readonly number[]): Violation | undefined {
    let layers = stage;
    let violation: Violation | undefined;
    let limitError: SearchLimitError | undefined;
    for (const scenario of group) {
      const search =
        layers[0] === 0 ? new ScenarioSearch(program, scenario, budget, isReduced) : unfinished.get(scenario);
      if (!search) continue;
      stateCount -= search.stateCount;
      search.maxWork = search.work + allowance.take(scenario);
      layers = takeWhile(layers, (disturbances) => {
        try {
          const found = search.search(disturbances);
          violation = found ?? violation;
          return !found;
        } catch (error) {
          if (!(error instanceof SearchLimitError)) throw error;
          limitError ??= error;
          return false;
        }
      });
      stateCount += search.stateCount;
      if (search.isSampled) sampled.add(scenario);
      deadlock ??= limitError ? undefined : search.findDeadlock();
      scenarioBounds.push(search.bounds);
      const isUnfinished = layers.length === stage.length && !stage.includes(search.lastDisturbances);
      allowance.record(scenario, search, isUnfinished);
      if (isUnfinished) unfinished.set(scenario, search);
      else {
        unfinished.delete(scenario);
        budget.spend(-search.spentBytes);
      }
    }
    if (limitError && !violation) throw limitError;
    return violation;
  }

  // A scenario without concurrent clients is a long script, so any other counterexample is easier to read, even with a fault.
  // One that has a retry waits too, because a retry counts as a fault.
  for (const group of partition(chosen, ({ clients, retryCount }) => clients.length > 0 && !retryCount))
    for (const stage of STAGES) {
      const violation = searchStage(group, stage);
      if (violation) return { violation, stateCount, work: allowance.spent };
    }
  const getLargest = (key: keyof ScenarioBounds) =>
    Math.max(0, ...scenarioBounds.map((bounds) => bounds[key]));
  const bounds = {
    scenarios: scenarios.length,
    ...(sampled.size > 0 && { sampledScenarios: sampled.size }),
    states: stateCount,
    clients: getLargest('clients'),
    faults: getLargest('faults'),
    pauseSeconds: getLargest('pauseSeconds'),
    horizonSeconds: getLargest('horizonSeconds'),
  };
  return { stateCount, work: allowance.spent, bounds, deadlock };
}

export type Disturbance = 'none' | 'fault' | 'pause';

/**
 * Searches one scenario, with up to one disturbance of one kind.
 *
 * @throws SearchLimitError from the budget.
 */
export function searchScenario(
  program: Program,
  scenario: Scenario,
  disturbance: Disturbance,
  budget: SearchBudget,
): Violation | undefined {
  const search = new ScenarioSearch(program, scenario, budget, true);
  const violation = search.search(0) ?? search.search(JITTER);
  if (violation || disturbance === 'none') return violation;
  return search.search(disturbance === 'fault' ? FAULT : PAUSE);
}
