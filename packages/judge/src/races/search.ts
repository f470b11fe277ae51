/**
 * The Races test: a breadth-first search of every order in which a scenario's steps can happen, with up to one fault
 * and one pause. Runs with fewer of those are searched first, so a counterexample has no more than it needs.
 *
 * Three reductions make it fast without changing any verdict:
 * - Symmetry: if clients A and B do the same things, a state and its mirror image are one.
 * - Partial order: a step that commutes with all others, such as a reply, is taken at once.
 * - Subsumption: a state is skipped if it was already searched with more faults or pauses to spare.
 */

import { getElementOrThrow } from '@quorum/util';
import { isEqual, sumBy } from 'es-toolkit';
import { listStatements } from '../notation/names.ts';
import type { Observations } from '../problem/history.ts';
import type { Rule, Scenario, Script } from '../problem/specification.ts';
import { Machine, type Move } from './machine.ts';
import type { Program } from './program.ts';
import {
  EndlessWorkError,
  findUsefulTick,
  getEndTime,
  getLastState,
  runScripts,
  runUntilQuiet,
} from './sequential.ts';
import { CLIENT_SUFFIX, type Interned, type Run, type SearchBudget, type State } from './state.ts';

/** The disturbances that a run has had, as bits. */
const FAULT = 1;
const PAUSE = 2;

/** The order in which the sets of disturbances are searched. Each comes after its subsets. */
const DISTURBANCE_ORDER = [0, PAUSE, FAULT, FAULT | PAUSE];

const BYTES_PER_NODE = 400;

const NO_NODES: readonly Node[] = [];

export interface Violation {
  readonly scenario: Scenario;
  readonly machine: Machine;
  /** The rule that was broken, and how. This is absent if the work never finishes. */
  readonly broken?: { readonly rule: Rule; readonly message: string };
  readonly before: readonly Move[];
  readonly moves: readonly Move[];
  readonly later: readonly Move[];
}

interface Node extends Move {
  readonly parent?: Node;
  readonly depth: number;
  /** The nodes with the same disturbances from which one move leads here. */
  predecessors: readonly Node[];
  canFinish: boolean;
  /** Nothing can happen until time passes. */
  isQuiet: boolean;
}

/** The states that have been reached with one set of disturbances. */
interface Layer {
  readonly nodes: Map<string, Node>;
  readonly byDepth: Node[][];
}

/** Whether exchanging A and B maps the scenario onto itself, and the design cannot tell them apart. */
function isSymmetric(
  { design }: Program,
  { clients, later = [], clientFields, refusedCalls }: Scenario,
): boolean {
  const swap = ([client, ...requests]: Script): Script => [
    ({ A: 'B', B: 'A', C: 'C' } as const)[client],
    ...requests,
  ];
  const scripts = [clients, later];
  return (
    !clientFields &&
    !refusedCalls &&
    !JSON.stringify(scripts).match(CLIENT_SUFFIX) &&
    scripts.every((phase) => phase.every((script) => phase.some((other) => isEqual(other, swap(script))))) &&
    // Taking the first rows favors A, whose keys sort first.
    !listStatements(design).some((statement) => 'limit' in statement && statement.limit !== undefined)
  );
}

class ScenarioSearch {
  stateCount = 0;
  readonly #scenario: Scenario;
  readonly #machine: Machine;
  readonly #isReduced: boolean;
  readonly #allowedDisturbances: number;
  readonly #layers = DISTURBANCE_ORDER.map((): Layer => ({ nodes: new Map(), byDepth: [] }));
  readonly #brokenRules = new Map<string, Violation['broken']>();
  #isSymmetric = false;
  #before: readonly Move[] = [];

  constructor(program: Program, scenario: Scenario, budget: SearchBudget, isReduced: boolean) {
    const canFail = scenario.rules.some(({ holds }) => holds === 'always');
    this.#scenario = scenario;
    this.#machine = new Machine(program, scenario, budget, canFail);
    this.#isReduced = isReduced;
    // A deadline can't be kept during a pause of any length, so a scenario that has one gets no pause.
    this.#allowedDisturbances = canFail ? FAULT | (scenario.withinSeconds === undefined ? PAUSE : 0) : 0;
  }

  /** Searches the runs that have exactly these disturbances. The sets that come earlier must have been searched. */
  search(disturbances: number): Violation | undefined {
    let current: Node | undefined;
    try {
      if (disturbances === 0) this.#start();
      const { nodes, byDepth } = this.#getLayer(disturbances);
      const added = [PAUSE, FAULT].filter((bit) => bit & disturbances & this.#allowedDisturbances);
      const sources = added.map((bit) => ({ bit, byDepth: this.#getLayer(disturbances & ~bit).byDepth }));
      for (
        let depth = 0;
        [byDepth, ...sources.map((source) => source.byDepth)].some(({ length }) => depth < length);
        depth++
      ) {
        for (current of byDepth[depth] ?? []) {
          const violation = this.#expand(current, disturbances);
          if (violation) return violation;
        }
        for (const source of sources)
          for (const node of source.byDepth[depth] ?? [])
            for (const move of this.#listDisturbances(node, source.bit)) this.#add(move, disturbances, node);
      }
      const trapped = findTrappedNode([...nodes.values()]);
      for (const node of nodes.values()) node.predecessors = NO_NODES;
      return trapped && this.#report(trapped);
    } catch (error) {
      if (!(error instanceof EndlessWorkError)) throw error;
      return { ...this.#report(current), moves: [...listMoves(current), ...error.moves] };
    }
  }

  #getLayer(disturbances: number): Layer {
    return getElementOrThrow(this.#layers, disturbances);
  }

  #start(): void {
    const machine = this.#machine;
    this.#before = runScripts(machine, machine.initialState, 'before');
    const state = machine.startScripts(
      getLastState(machine.initialState, this.#before),
      machine.environment.listScripts('clients'),
    );
    // Work that feeds itself can make new states forever, so one run in a fixed order looks for it first.
    runUntilQuiet(machine, state, getEndTime(machine));
    this.#isSymmetric =
      this.#isReduced &&
      isSymmetric(machine.program, this.#scenario) &&
      this.#getKey(state, false) === this.#getKey(state, true);
    this.#add({ state, events: [] }, 0);
  }

  #getKey({ world, observations, runs }: State, isMirrored: boolean): string {
    const getId = <Value>(part: Interned<Value>) =>
      (isMirrored ? this.#machine.interner.getMirror(part) : part).id;
    return `${getId(world)} ${getId(observations)} ${runs.map(getId).sort((a, b) => a - b)}`;
  }

  /** Returns the node of a move's state, or undefined if a node with fewer disturbances covers it. */
  #add(move: Move, disturbances: number, parent?: Node): Node | undefined {
    const ownKey = this.#getKey(move.state, false);
    const mirrorKey = this.#isSymmetric ? this.#getKey(move.state, true) : ownKey;
    const key = ownKey < mirrorKey ? ownKey : mirrorKey;
    const { nodes, byDepth } = this.#getLayer(disturbances);
    const existing = nodes.get(key);
    if (existing) return existing;
    if (
      this.#isReduced &&
      DISTURBANCE_ORDER.some(
        (fewer) => (fewer & disturbances) === fewer && this.#getLayer(fewer).nodes.has(key),
      )
    )
      return undefined;
    this.#machine.budget.spend(BYTES_PER_NODE);
    this.stateCount++;
    const depth = parent ? parent.depth + 1 : 0;
    const node = {
      state: move.state,
      events: move.events,
      parent,
      depth,
      predecessors: NO_NODES,
      canFinish: false,
      isQuiet: false,
    };
    nodes.set(key, node);
    byDepth[depth] ??= [];
    byDepth[depth].push(node);
    return node;
  }

  #expand(node: Node, disturbances: number): Violation | undefined {
    const machine = this.#machine;
    const { state } = node;
    const broken = this.#findBrokenRule(state.observations, disturbances, 'at every step');
    if (broken) return { ...this.#report(node), broken };

    const ready = machine.listReadyRuns(state);
    const independent = this.#findIndependentRun(state, ready);
    node.isQuiet = ready.length === 0 && !findUsefulTick(machine, state);
    const moves = (independent ? [independent] : ready).flatMap((run) => machine.listSteps(state, run));
    if (moves.length === 0) moves.push(...machine.listDeadlockBreaks(state));
    if (node.isQuiet) {
      const wait = machine.waitForDeadline(state, getEndTime(machine));
      const violation = wait ? undefined : this.#finish(node, disturbances);
      if (violation) return violation;
      if (wait) moves.push(wait);
    } else if (!independent) moves.push(...machine.listTicks(state));

    for (const move of moves) {
      const successor = this.#add(move, disturbances, node);
      // Unlike `push`, which reserves room for 16 more, `concat` allocates only what it needs.
      if (successor && !successor.canFinish) successor.predecessors = successor.predecessors.concat(node);
      else node.canFinish = true;
    }
    return undefined;
  }

  #findIndependentRun(state: State, ready: readonly Interned<Run>[]): Interned<Run> | undefined {
    return this.#isReduced ? ready.find((run) => this.#machine.isIndependent(state, run)) : undefined;
  }

  #listDisturbances({ state, isQuiet }: Node, bit: number): Move[] {
    const machine = this.#machine;
    const ready = machine.listReadyRuns(state);
    // Any other disturbance can just as well come after the independent step.
    const independent = this.#findIndependentRun(state, ready);
    if (bit === PAUSE) return independent || isQuiet ? [] : machine.listPauses(state);
    if (independent) return machine.listRunFaults(state, independent);
    return [...ready.flatMap((run) => machine.listRunFaults(state, run)), ...machine.listRedisFaults(state)];
  }

  /** Makes the later requests in a state in which all is quiet, and checks the result. */
  #finish(node: Node, disturbances: number): Violation | undefined {
    node.canFinish = true;
    const later = runScripts(this.#machine, node.state, 'later');
    for (const [index, { state }] of later.entries()) {
      const broken = this.#findBrokenRule(state.observations, disturbances, 'at every step');
      if (broken) return { ...this.#report(node), broken, later: later.slice(0, index + 1) };
    }
    const { observations, runs } = getLastState(node.state, later);
    const broken = this.#findBrokenRule(observations, disturbances, 'at the end');
    if (broken) return { ...this.#report(node), broken, later };
    const isStillRetrying =
      this.#scenario.withinSeconds === undefined && runs.some(({ value }) => value.isRetry);
    return isStillRetrying ? { ...this.#report(node), later } : undefined;
  }

  #findBrokenRule(
    observations: Interned<Observations>,
    disturbances: number,
    checked: Rule['checked'],
  ): Violation['broken'] {
    const key = `${observations.id} ${disturbances === 0} ${checked}`;
    if (this.#brokenRules.has(key)) return this.#brokenRules.get(key);
    const history = this.#machine.environment.createHistory(observations.value);
    const [broken] = this.#scenario.rules.flatMap((rule) => {
      const message =
        rule.checked === checked &&
        (rule.holds === 'always' || disturbances === 0) &&
        rule.findViolation(history);
      return message ? { rule, message } : [];
    });
    this.#brokenRules.set(key, broken);
    return broken;
  }

  #report(node: Node | undefined): Violation {
    return {
      scenario: this.#scenario,
      machine: this.#machine,
      before: this.#before,
      moves: listMoves(node),
      later: [],
    };
  }
}

function listMoves(last: Node | undefined): Move[] {
  const moves: Move[] = [];
  for (let node = last; node; node = node.parent) moves.push(node);
  return moves.reverse();
}

/** Finds a state from which no sequence of moves reaches the end. */
function findTrappedNode(nodes: readonly Node[]): Node | undefined {
  const finishing = nodes.filter((node) => node.canFinish);
  for (const node of finishing)
    for (const predecessor of node.predecessors) {
      if (!predecessor.canFinish) finishing.push(predecessor);
      predecessor.canFinish = true;
    }
  return nodes.find((node) => !node.canFinish);
}

/**
 * Searches all the scenarios of a problem.
 *
 * @param isReduced False turns the reductions off, which is how the tests check them.
 * @throws SearchLimitError from the budget.
 */
export function searchForViolation(
  program: Program,
  scenarios: readonly Scenario[],
  budget: SearchBudget,
  isReduced = true,
): { violation?: Violation; stateCount: number } {
  const searches = scenarios.map((scenario) => new ScenarioSearch(program, scenario, budget, isReduced));
  let violation: Violation | undefined;
  for (const disturbances of DISTURBANCE_ORDER)
    for (const search of searches) violation ??= search.search(disturbances);
  return { violation, stateCount: sumBy(searches, ({ stateCount }) => stateCount) };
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
  const violation = search.search(0);
  if (violation || disturbance === 'none') return violation;
  return search.search(disturbance === 'fault' ? FAULT : PAUSE);
}
