/**
 * Lets a player make the moves that the Races test searches. The machine, the legal moves and the referee are the
 * search's own, so whatever breaks a rule here would have done so there.
 *
 * Three things offer no real choice, and play themselves: the only possible move, a reply that no fault can still
 * prevent, and the rest of a run that breaks a rule in every order.
 */
import { isEqual, meanBy, memoize, once, sortBy, uniqBy } from 'es-toolkit';
import { describeRun } from '../explain/counterexample.ts';
import { listStoredRows } from '../explain/stored-values.ts';
import { createTrace } from '../explain/trace.ts';
import type { Event } from '../interpreter/events.ts';
import { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import { getInstruction, type Program } from '../interpreter/program.ts';
import { ruleOutFailovers } from '../interpreter/replication.ts';
import type { InternedRun } from '../interpreter/run.ts';
import { EndlessWorkError, getLastState } from '../interpreter/sequential.ts';
import { compileDesign, createRaceVerdict } from '../judge.ts';
import { listExpressions, listTerms } from '../notation/queries.ts';
import { createSearchBudget } from '../problem/budget.ts';
import type { Rule, Scenario, Specification } from '../problem/specification.ts';
import { listAllScenarios } from '../search/contention.ts';
import { searchForViolation } from '../search/index.ts';
import {
  FAULT,
  JITTER,
  listApplicableRules,
  listDisturbances,
  listMoves,
  PAUSE,
  setUpScenario,
  TOLERATED,
} from '../search/legal-moves.ts';
import { Referee, type RunFailure } from '../search/referee.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import { getChoiceOrder, isPreliminary, labelChoices, type Offer, placeOffers } from './choices.ts';
import { type AttackButton, type AttackView, IllegalMoveError, MAX_ATTACK_MOVES } from './play.ts';

/** If the rest of a run has more states than this, the player goes on until it has fewer. */
const MAX_LOOKAHEAD_STATES = 400;

/** Only a loop has this many moves in a row that play themselves. */
const MAX_AUTOMATIC_MOVES = 200;

interface Choice {
  readonly move: Move;
  /** The disturbances that the run has had after this move. */
  readonly disturbances: number;
}

/** A moment at which the player has a choice, or the run is over. */
interface Position {
  readonly state: State;
  readonly disturbances: number;
  readonly moves: readonly Move[];
  readonly choices: readonly Choice[];
}

const listOffers = ({ moves, choices }: Position): Offer[] =>
  choices.map(({ move }) => ({ played: moves, move }));

const identify = ({ world, runs }: State, disturbances: number): string =>
  `${disturbances} ${world.id} ${runs.map(({ id }) => id).sort()}`;

const isTimeDependent = (event: Event): boolean =>
  event.kind === 'statement' &&
  listTerms(listExpressions(event.statement)).some(
    ({ kind }) => kind !== 'name' && kind !== 'literal' && kind !== 'uuid',
  );

/**
 * Counts the steps of a counterexample up to the last one that the player has seen. It may leave out steps of the
 * run, and add others, such as those of the setup.
 */
function countSeenSteps(
  counterexample: readonly CounterexampleStep[],
  run: readonly CounterexampleStep[],
  seenCount: number,
): number {
  const shared = counterexample.filter((step) => run.some(({ text }) => text === step.text));
  const matched = run
    .slice(0, seenCount)
    .reduce((count, { text }) => count + Number(shared[count]?.text === text), 0);
  const last = shared[matched - 1];
  return last ? counterexample.indexOf(last) + 1 : 0;
}

/** One design in one scenario. It keeps nothing about a player, so any number of them can share it. */
export class Attack {
  readonly requirement: string;
  readonly #scenario: Scenario;
  readonly #machine: Machine;
  /** The disturbances under which the requirement must hold. Any other would only excuse the design. */
  readonly #tolerated: number;
  readonly #before: readonly Move[];
  readonly #start: Position;
  /** The time limit of the current call. */
  #shouldStop: (() => boolean) | undefined;
  readonly #endings = new Map<string, RunFailure | undefined>();
  readonly #getReferee = memoize(
    (disturbances: number) => new Referee(this.#machine, listApplicableRules(this.#scenario, disturbances)),
  );

  constructor(
    program: Program,
    scenario: Scenario,
    { requirement, holds }: Rule,
    shouldStop?: () => boolean,
  ) {
    this.#shouldStop = shouldStop;
    this.requirement = requirement;
    this.#scenario = scenario;
    this.#tolerated = TOLERATED[holds];
    const budget = createSearchBudget(() => this.#shouldStop?.() ?? false);
    this.#machine = new Machine(program, scenario, budget, (this.#tolerated & FAULT) !== 0);
    const { before, state } = setUpScenario(this.#machine);
    this.#before = before;
    this.#start = this.#advance([], { move: { state, events: [] }, disturbances: 0 });
  }

  /** Whether the design fails in every order, without any fault, so that there is nothing for a player to find. */
  get isTrivial(): boolean {
    return this.#findFailure(this.#start) !== undefined;
  }

  #listChoices(state: State, disturbances: number): Choice[] {
    const machine = this.#machine;
    if (this.#getReferee(disturbances).check(state, disturbances)) return [];
    const ready = machine.listReadyRuns(state);
    // As in the search, jitter is never combined with a pause or a fault.
    const spare = disturbances & JITTER ? 0 : this.#tolerated & ~disturbances & (disturbances ? ~JITTER : ~0);
    const steps = (listMoves(machine, state, ready, disturbances) ?? [])
      .flatMap((move) => this.#skipArrival(move))
      .map((move) => ({ move, disturbances }));
    const returning = spare & FAULT ? undefined : ready.find((run) => this.#isReturning(state, run));
    if (returning) return machine.listSteps(state, [returning]).map((move) => ({ move, disturbances }));
    const others = [PAUSE, JITTER, FAULT]
      .filter((bit) => bit & spare)
      .flatMap((bit) =>
        listDisturbances(machine, state, ready, disturbances, bit)
          .filter((move) => this.#isWorthOffering(state, move))
          .map((move) => ({ move, disturbances: disturbances | bit })),
      );
    // To a player, slow work is a pause of the same length.
    const distinct = uniqBy([...steps, ...others], ({ move, disturbances }) => {
      const [first] = move.events;
      return first?.kind === 'time' && first.delay ? first.seconds : identify(move.state, disturbances);
    });
    return sortBy(distinct, [({ move }) => getChoiceOrder(move)]);
  }

  #isReturning(state: State, run: InternedRun): boolean {
    const instruction = getInstruction(this.#machine.program, run.value);
    const isReturn = instruction.kind === 'statement' && instruction.statement.verb === 'return';
    return isReturn && this.#machine.isIndependent(state, run);
  }

  /** A move in which a run only arrives and works in memory goes on to that run's next statement. */
  #skipArrival(move: Move): Move[] {
    const [first] = move.events;
    const run = move.state.runs.at(-1);
    // Reading the clock or drawing an ID is a step of its own, because it matters when that happens.
    const isArrival = move.events.every((event) => isPreliminary(event) && !isTimeDependent(event));
    if (first?.kind !== 'start' || !isArrival || !run || !isEqual(run.value.start, first.run.start))
      return [move];
    // The player must be able to have the call time out instead.
    if (getInstruction(this.#machine.program, run.value).onTimeout !== undefined) return [move];
    const next =
      this.#machine.listReadyRuns(move.state).includes(run) && run.value.flow === first.run.flow
        ? this.#machine.listSteps(move.state, [run])
        : [];
    return next.length > 0
      ? next.map(({ state, events }) => ({ state, events: [...move.events, ...events] }))
      : [move];
  }

  /** A failover that has nothing to lose would only use up the fault. */
  #isWorthOffering({ world }: State, { state, events }: Move): boolean {
    if (!events.some((event) => 'store' in event)) return true;
    const [before, after] = [world, state.world].map((one) =>
      this.#machine.changeWorld(one, (access) => ruleOutFailovers(this.#machine, access)),
    );
    return before !== after;
  }

  #advance(earlier: readonly Move[], chosen: Choice): Position {
    const moves = [...earlier];
    for (let { move, disturbances } = chosen; ; ) {
      moves.push(move);
      const choices = this.#listChoices(move.state, disturbances);
      const [only] = choices;
      const isAutomatic = choices.length === 1 && only?.disturbances === disturbances;
      if (!isAutomatic || moves.length > earlier.length + MAX_AUTOMATIC_MOVES)
        return { state: move.state, disturbances, moves, choices };
      move = only.move;
    }
  }

  #finish(quiet: State, disturbances: number): RunFailure | undefined {
    const key = identify(quiet, disturbances);
    if (!this.#endings.has(key))
      this.#endings.set(key, this.#getReferee(disturbances).finish(quiet, disturbances).failure);
    return this.#endings.get(key);
  }

  /** Returns one way in which the run fails, if it does so in every order that has no further disturbance. */
  #findFailure({ state: start, disturbances }: Position): RunFailure | undefined {
    const machine = this.#machine;
    const seen = new Set<string>();
    let shortest: RunFailure | undefined;
    const mustFail = (state: State, path: readonly Move[]): boolean => {
      const key = identify(state, disturbances);
      if (seen.has(key)) return true;
      if (seen.add(key).size > MAX_LOOKAHEAD_STATES) return false;
      const broken = this.#getReferee(disturbances).check(state, disturbances);
      const next = broken ? undefined : listMoves(machine, state, machine.listReadyRuns(state), disturbances);
      if (next) return next.every((move) => mustFail(move.state, [...path, move]));
      const failure = broken ? { broken, moves: [], later: [] } : this.#finish(state, disturbances);
      if (failure && path.length + failure.moves.length < (shortest?.moves.length ?? Infinity))
        shortest = { ...failure, moves: [...path, ...failure.moves] };
      return failure !== undefined;
    };
    try {
      // If no order reaches an end, the work never finishes.
      return mustFail(start, []) ? (shortest ?? { moves: [], later: [] }) : undefined;
    } catch (error) {
      if (error instanceof EndlessWorkError) return undefined;
      throw error;
    }
  }

  /**
   * Plays moves from the start, which takes a few milliseconds.
   *
   * @param indexes The index of each move among the choices at its turn.
   * @throws IllegalMoveError if one was not on offer.
   * @throws SearchLimitError if there are too many states, or `shouldStop` returns true. Discard the attack then.
   */
  play(indexes: readonly number[], shouldStop?: () => boolean): AttackView {
    this.#shouldStop = shouldStop;
    const machine = this.#machine;
    const scenario = this.#scenario;
    const before = this.#before;
    let position = this.#start;
    let oldMoves: readonly Move[] = [];
    let places = listOffers(position);
    for (const [turn, index] of indexes.entries()) {
      const choice = turn < MAX_ATTACK_MOVES && position.choices[index];
      if (!choice) throw new IllegalMoveError('That move isn’t possible here. Choose one of those shown.');
      oldMoves = [...before, ...position.moves];
      position = this.#advance(position.moves, choice);
      places = placeOffers(places, listOffers(position));
    }
    const failure = this.#findFailure(position);
    const moves = [...position.moves, ...(failure?.moves ?? [])];
    const later = failure?.later ?? [];
    const told = describeRun(machine, scenario, createTrace(machine, { before, clients: moves, later }));
    const offered = failure || indexes.length === MAX_ATTACK_MOVES ? [] : position.choices;
    const { world } = getLastState(position.state, [...moves, ...later]);
    const steps = told.map(({ step }) => step);
    const firstNewStep = told.findLastIndex(({ move }) => move && oldMoves.includes(move)) + 1;
    const verdict = failure && createRaceVerdict({ ...failure, scenario, machine, before, moves });
    const choices = labelChoices(
      machine,
      before,
      moves,
      offered.map(({ move }) => move),
    );
    const buttons = (failure ? [] : places).flatMap(({ played, move }): AttackButton[] => {
      const index = offered.findIndex((one) => one.move === move);
      const choice = played === position.moves && choices[index];
      return choice ? [{ ...choice, index }] : labelChoices(machine, before, played, [move]);
    });
    return {
      scenario: scenario.title,
      requirement: this.requirement,
      status: failure ? 'broken' : offered.length > 0 ? 'playing' : 'held',
      moveCount: indexes.length,
      // The explanation of a cause refers to the counterexample's own step numbers.
      steps: verdict?.counterexample ?? steps,
      firstNewStep: verdict ? countSeenSteps(verdict.counterexample, steps, firstNewStep) : firstNewStep,
      rows: [...listStoredRows(machine.layout.describe(world)).values()],
      choices,
      buttons,
      ...(verdict && { verdict }),
    };
  }

  /**
   * Finds an attack with the fewest moves, by a breadth-first search of everything that a player is offered, without
   * partial-order reduction. This is for small designs.
   *
   * @throws SearchLimitError if there are too many states.
   */
  readonly findShortest = once((): number[] | undefined => {
    const seen = new Set<string>();
    const queue = [{ position: this.#start, indexes: [] as number[] }];
    for (const { position, indexes } of queue) {
      if (this.#findFailure(position)) return indexes;
      if (indexes.length === MAX_ATTACK_MOVES) continue;
      for (const [index, choice] of position.choices.entries()) {
        const next = this.#advance([], choice);
        const key = identify(next.state, next.disturbances);
        if (!seen.has(key)) queue.push({ position: next, indexes: [...indexes, index] });
        seen.add(key);
      }
    }
    return undefined;
  });

  /**
   * Computes the probability that a player who picks every move at random breaks the design within `maxMoves`.
   *
   * @throws SearchLimitError if there are too many states.
   */
  computeRandomSuccess(maxMoves: number): number {
    const byPosition = { getCacheKey: ({ state, disturbances }: Position) => identify(state, disturbances) };
    const isBroken = memoize((position: Position) => this.#findFailure(position) !== undefined, byPosition);
    const listNext = memoize(
      ({ choices }: Position) => choices.map((choice) => this.#advance([], choice)),
      byPosition,
    );
    const known = new Map<string, number>();
    const getChance = (position: Position, movesLeft: number): number => {
      if (isBroken(position)) return 1;
      if (movesLeft === 0 || position.choices.length === 0) return 0;
      const key = `${movesLeft} ${byPosition.getCacheKey(position)}`;
      const chance = known.get(key) ?? meanBy(listNext(position), (next) => getChance(next, movesLeft - 1));
      known.set(key, chance);
      return chance;
    };
    return getChance(this.#start, maxMoves);
  }
}

/**
 * Sets up an attack on a design, in the scenario that has this title, such as that of a rejection.
 *
 * @returns Undefined if there is nothing for a player to find: no rule breaks there, or every order breaks one.
 * @throws SearchLimitError if the search is too large, or `shouldStop` returns true.
 */
export function openAttack(
  specification: Specification,
  design: string,
  scenarioTitle: string,
  shouldStop?: () => boolean,
): Attack | undefined {
  const program = compileDesign(specification, design);
  if (!program) return undefined;
  const scenarios = listAllScenarios(program).filter(({ title }) => title === scenarioTitle);
  const { violation } = searchForViolation(program, scenarios, createSearchBudget(shouldStop));
  const attack =
    violation?.broken && new Attack(program, violation.scenario, violation.broken.rule, shouldStop);
  return attack?.isTrivial ? undefined : attack;
}
