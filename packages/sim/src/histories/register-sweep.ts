// biome-ignore-all lint/style/noNonNullAssertion: The sweep indexes parallel arrays with one entry per operation.
/**
 * Checks a register whose values repeat by sweeping through time and tracking every configuration that it
 * could be in. Operations are placed only when a return forces it ("just-in-time linearization," Lowe 2017).
 *
 * A depth-first search finds a valid order faster, but to prove that none exists, it must try every subset
 * of the operations with unknown outcomes. The sweep sees all alternatives at once, so it can discard any
 * configuration that has no advantage over another.
 */
import type { SequentialSpec } from './models.ts';
import type { TimeBudget } from './operation.ts';
import { type RankedHistory, UNKNOWN_OUTCOME_END_RANK } from './order.ts';
import { encodeRegisterValues, isRegisterOperation, type RegisterValues } from './register-machine.ts';
import { assignSlots, type SearchOutcome } from './search.ts';

/** The number of steps between two looks at the time budget. */
const STEPS_PER_TIME_CHECK = 4_096;
/** Comparing two configurations costs about this fraction of a placement. */
const STEPS_PER_COMPARISON = 1 / 8;

/** A pessimistic run keeps this many configurations per unit of width. */
const CONFIGURATIONS_PER_WIDTH = 12;
/** An optimistic run has no bound on its configurations, so it may only multiply the steps so far by this. */
const OPTIMISTIC_STEP_FACTOR = 3;

/** A register's history, with its values numbered and a bit assigned to each operation in progress. */
export interface RegisterHistory extends RankedHistory, RegisterValues {
  readonly slots: Int32Array;
}

/** Prepares one key's history for the sweep, or returns undefined if the key is not used as a register. */
export function toRegisterHistory(
  history: RankedHistory,
  model: SequentialSpec,
): RegisterHistory | undefined {
  if (!history.ops.every(isRegisterOperation)) return undefined;
  return {
    ...history,
    ...encodeRegisterValues(history.ops, model),
    slots: assignSlots(history, false).slots,
  };
}

/**
 * Checks whether the `required` operations (indexes in ascending order) can be linearized. Each of the other
 * writes may take effect while it is in progress, or not at all, and any that finished before the first
 * required operation may have left its value. With fewer required operations, there are only more valid
 * orders, so a violation here proves that the whole history has one.
 */
export function sweepRegisterHistory(
  history: RegisterHistory,
  required: readonly number[],
  maxSteps: number,
  isOutOfTime?: TimeBudget,
): SearchOutcome {
  const budget = { steps: 0, nextTimeCheck: STEPS_PER_TIME_CHECK, isOutOfTime };
  const sweep = new RegisterSweep(history, required, budget);
  // There can be exponentially many configurations, so each round tracks only some of them. A pessimistic
  // run can prove that there is a valid order, and an optimistic one can prove that there is none.
  for (let width = 1; ; width *= 4) {
    const pessimistic = sweep.run(width, 'pessimistic', maxSteps);
    if (pessimistic.holds !== false || sweep.isExact) return pessimistic;
    const stepLimit = Math.min(maxSteps, OPTIMISTIC_STEP_FACTOR * budget.steps);
    for (const window of iterateWindows(required, pessimistic.blockingOpIndex)) {
      const optimistic = new RegisterSweep(history, window, budget).run(width, 'optimistic', stepLimit);
      if (optimistic.holds === false) return optimistic;
      if (optimistic.holds === undefined) break;
    }
  }
}

/**
 * Yields ever longer runs of `indexes` around `center`, and finally all of them. Most violations are local,
 * so a short run usually proves them at a fraction of the cost.
 */
export function* iterateWindows(indexes: readonly number[], center: number): Generator<readonly number[]> {
  const at = indexes.findLastIndex((i) => i <= center);
  for (let radius = 2; radius < indexes.length; radius *= 4)
    yield indexes.slice(Math.max(0, at - radius), at + radius);
  yield indexes;
}

/** The work done so far, which all runs of one check share. */
interface SweepBudget {
  steps: number;
  nextTimeCheck: number;
  readonly isOutOfTime: TimeBudget | undefined;
}

/** One state that the register and the operations in progress could be in. The bigints are bit sets. */
interface RegisterSweepState {
  readonly value: number;
  /** The slots of the operations that must still take effect. */
  pendingSlots: bigint;
  /** The slots of the writes that have taken effect. */
  appliedSlots: bigint;
  /** The writes with unknown outcomes that have taken effect, and their number. */
  readonly appliedUnknownWrites: bigint;
  readonly appliedUnknownWriteCount: number;
}

/** Writes with unknown outcomes that do the same thing. They are interchangeable, so the oldest goes first. */
interface UnknownOutcomeWriteGroup {
  readonly expectedValue: number;
  readonly writtenValue: number;
  readonly bits: bigint[];
}

type SweepBias = 'optimistic' | 'pessimistic';

class RegisterSweep {
  /** Whether the last run tracked every configuration. */
  isExact = true;
  readonly #history: RegisterHistory;
  readonly #isRequired: Uint8Array;
  /** Invocations and returns in time order. Operation i's invocation is 2i, and its return is 2i + 1. */
  readonly #events: number[] = [];
  readonly #startValues = new Set<number>();
  readonly #slotBits: bigint[] = [];
  readonly #budget: SweepBudget;
  #maxSteps = 0;
  #maxConfigurations = Infinity;
  /** The writes in progress, in order of return. */
  #pendingWrites: number[] = [];
  #unknownWrites = new Map<number, UnknownOutcomeWriteGroup>();
  /** For each value, the slots of the reads in progress that returned it. */
  #pendingReads = new Map<number, bigint>();
  /** The slots of the writes in progress that expect no particular value. */
  #pendingBlindWrites = 0n;

  constructor(history: RegisterHistory, required: readonly number[], budget: SweepBudget) {
    const { ops, invokeRanks, returnRanks, expectedValues, writtenValues } = history;
    this.#history = history;
    this.#budget = budget;
    this.#isRequired = new Uint8Array(ops.length);
    const from = invokeRanks[required[0] ?? 0]!;
    let to = -1;
    for (const i of required) {
      if (returnRanks[i] === UNKNOWN_OUTCOME_END_RANK) continue;
      this.#isRequired[i] = 1;
      to = Math.max(to, returnRanks[i]!);
    }
    const wasWrittenEarlier = new Uint8Array(history.valueCount);
    const included: number[] = [];
    for (let i = 0; i < ops.length && invokeRanks[i]! < to; i++) {
      if (this.#isRequired[i] === 0 && this.#isRead(i)) continue;
      if (returnRanks[i]! < from) wasWrittenEarlier[writtenValues[i]!] = 1;
      else included.push(i);
    }
    this.#startValues.add(history.initialValue);
    for (const i of included) {
      if (expectedValues[i]! >= 0 && wasWrittenEarlier[expectedValues[i]!] === 1)
        this.#startValues.add(expectedValues[i]!);
      this.#events.push(2 * i);
      if (returnRanks[i]! <= to) this.#events.push(2 * i + 1);
    }
    const getRank = (event: number) => ((event & 1) === 0 ? invokeRanks : returnRanks)[event >> 1]!;
    this.#events.sort((a, b) => getRank(a) - getRank(b));
  }

  /** Sweeps once, tracking at most `width` ways to spend the unknown outcomes per configuration. */
  run(width: number, bias: SweepBias, maxSteps: number): SearchOutcome {
    const { returnRanks, expectedValues, writtenValues, valueCount } = this.#history;
    this.isExact = true;
    this.#maxSteps = maxSteps;
    this.#maxConfigurations = bias === 'pessimistic' ? CONFIGURATIONS_PER_WIDTH * width : Infinity;
    this.#pendingWrites = [];
    this.#unknownWrites = new Map();
    this.#pendingReads = new Map();
    this.#pendingBlindWrites = 0n;
    let unknownBit = 1n;
    let frontier = [...this.#startValues].map(
      (value): RegisterSweepState => ({
        value,
        pendingSlots: 0n,
        appliedSlots: 0n,
        appliedUnknownWrites: 0n,
        appliedUnknownWriteCount: 0,
      }),
    );
    for (const event of this.#events) {
      const i = event >> 1;
      if (returnRanks[i] === UNKNOWN_OUTCOME_END_RANK) {
        const effect = expectedValues[i]! * valueCount + writtenValues[i]!;
        const group = this.#unknownWrites.get(effect) ?? {
          expectedValue: expectedValues[i]!,
          writtenValue: writtenValues[i]!,
          bits: [],
        };
        this.#unknownWrites.set(effect, group);
        group.bits.push(unknownBit);
        unknownBit <<= 1n;
      } else if ((event & 1) === 0) this.#invoke(i, frontier);
      else {
        const next = this.#complete(i, frontier);
        if (!next?.length) return { holds: next && false, blockingOpIndex: i };
        frontier = this.#keepMostPromising(unknownBit === 1n ? next : this.#narrow(next, width, bias));
      }
    }
    return { holds: true, blockingOpIndex: -1 };
  }

  /** A compare-and-set that leaves the value unchanged counts as a read. */
  #isRead(i: number): boolean {
    const { expectedValues, writtenValues } = this.#history;
    return writtenValues[i]! < 0 || writtenValues[i] === expectedValues[i];
  }

  #getBit(i: number): bigint {
    const slot = this.#history.slots[i]!;
    this.#slotBits[slot] ??= 1n << BigInt(slot);
    return this.#slotBits[slot];
  }

  /** Marks an operation as in progress, or as no longer in progress. */
  #togglePending(i: number): void {
    const expected = this.#history.expectedValues[i]!;
    const bit = this.#getBit(i);
    if (this.#isRead(i)) {
      this.#pendingReads.set(expected, (this.#pendingReads.get(expected) ?? 0n) ^ bit);
      return;
    }
    if (expected < 0) this.#pendingBlindWrites ^= bit;
    const at = this.#pendingWrites.indexOf(i);
    if (at >= 0) this.#pendingWrites.splice(at, 1);
    else {
      const { returnRanks } = this.#history;
      this.#pendingWrites.splice(
        this.#pendingWrites.findLastIndex((w) => returnRanks[w]! < returnRanks[i]!) + 1,
        0,
        i,
      );
    }
  }

  #invoke(i: number, frontier: readonly RegisterSweepState[]): void {
    this.#togglePending(i);
    if (this.#isRequired[i] === 0) return;
    const bit = this.#getBit(i);
    const satisfyingValue = this.#isRead(i) ? this.#history.expectedValues[i] : -1;
    for (const configuration of frontier)
      if (configuration.value !== satisfyingValue) configuration.pendingSlots |= bit;
  }

  /** Returns the configurations in which operation `i` can return, or undefined if the budget ran out. */
  #complete(i: number, frontier: readonly RegisterSweepState[]): RegisterSweepState[] | undefined {
    const { expectedValues, writtenValues } = this.#history;
    const bit = this.#getBit(i);
    const isRead = this.#isRead(i);
    const finished: RegisterSweepState[] = [];
    const queue: RegisterSweepState[] = [];
    const visited: RegisterSweepState[] = [];
    const visit = (configuration: RegisterSweepState) => {
      const { pendingSlots, appliedSlots } = configuration;
      if (isRead ? (pendingSlots & bit) === 0n : (appliedSlots & bit) !== 0n)
        this.#addUnlessDominated(finished, { ...configuration, appliedSlots: appliedSlots & ~bit });
      else if (this.#addUnlessDominated(visited, configuration)) queue.push(configuration);
    };
    for (const configuration of frontier) {
      visit(configuration);
      // A write that isn't owed may also return without taking effect.
      if (!isRead && ((configuration.pendingSlots | configuration.appliedSlots) & bit) === 0n)
        this.#addUnlessDominated(finished, configuration);
    }
    for (const [position, from] of queue.entries()) {
      if (!this.#hasBudget()) return undefined;
      if (position >= 2 * this.#maxConfigurations && finished.length > 0) {
        this.isExact = false;
        break;
      }
      // Writes that come before a blind write matter only if they help an operation that is still owed.
      if (expectedValues[i]! < 0 && (from.pendingSlots & ~this.#pendingBlindWrites) === 0n) {
        visit(this.#write(from, -1, writtenValues[i]!, bit, 0n));
        continue;
      }
      // Of two blind writes of one value, it is never worse to spend the one that returns first.
      const blindValues: number[] = [];
      for (const w of this.#pendingWrites) {
        const isBlind = expectedValues[w]! < 0;
        if (isBlind ? blindValues.includes(writtenValues[w]!) : expectedValues[w] !== from.value) continue;
        const writeBit = this.#getBit(w);
        if ((from.appliedSlots & writeBit) !== 0n) continue;
        if (isBlind) blindValues.push(writtenValues[w]!);
        visit(this.#write(from, expectedValues[w]!, writtenValues[w]!, writeBit, 0n));
      }
      for (const group of this.#unknownWrites.values()) {
        if (
          group.writtenValue === from.value ||
          (group.expectedValue >= 0 && group.expectedValue !== from.value)
        )
          continue;
        if (group.expectedValue < 0 && blindValues.includes(group.writtenValue)) continue;
        const unknownBit = group.bits.find((candidate) => (from.appliedUnknownWrites & candidate) === 0n);
        if (unknownBit) visit(this.#write(from, group.expectedValue, group.writtenValue, 0n, unknownBit));
      }
    }
    this.#togglePending(i);
    return finished;
  }

  /**
   * Applies a write, which satisfies the reads of its value. After a blind write, the other blind writes in
   * progress are no longer owed, because they could have been overwritten just before anyone saw them.
   */
  #write(
    from: RegisterSweepState,
    expected: number,
    value: number,
    bit: bigint,
    unknownBit: bigint,
  ): RegisterSweepState {
    this.#budget.steps++;
    const settled =
      (expected < 0 ? this.#pendingBlindWrites | bit : bit) | (this.#pendingReads.get(value) ?? 0n);
    return {
      value,
      pendingSlots: from.pendingSlots & ~settled,
      appliedSlots: from.appliedSlots | bit,
      appliedUnknownWrites: unknownBit ? from.appliedUnknownWrites | unknownBit : from.appliedUnknownWrites,
      appliedUnknownWriteCount: from.appliedUnknownWriteCount + (unknownBit ? 1 : 0),
    };
  }

  /** Adds a configuration unless another one dominates it, and removes those that it dominates. */
  #addUnlessDominated(configurations: RegisterSweepState[], added: RegisterSweepState): boolean {
    this.#budget.steps += configurations.length * STEPS_PER_COMPARISON;
    for (const other of configurations) if (dominates(other, added)) return false;
    let keptCount = 0;
    for (const other of configurations) if (!dominates(added, other)) configurations[keptCount++] = other;
    configurations[keptCount] = added;
    if (configurations.length > keptCount + 1) configurations.length = keptCount + 1;
    return true;
  }

  /**
   * Among configurations that differ only in the unknown outcomes that they spent, keeps the `width` most
   * frugal. With an optimistic bias, the last of those stands for the rest and spends only what they all did.
   */
  #narrow(frontier: RegisterSweepState[], width: number, bias: SweepBias): RegisterSweepState[] {
    if (frontier.length <= width) return frontier;
    const groups: RegisterSweepState[][] = [];
    for (const next of frontier.sort((a, b) => a.appliedUnknownWriteCount - b.appliedUnknownWriteCount)) {
      const group = groups.find(
        ([first]) =>
          first!.value === next.value &&
          first!.pendingSlots === next.pendingSlots &&
          first!.appliedSlots === next.appliedSlots,
      );
      if (!group) groups.push([next]);
      else if (group.length < width) group.push(next);
      else {
        this.isExact = false;
        if (bias === 'pessimistic') continue;
        const last = group.pop()!;
        group.push({ ...last, appliedUnknownWrites: last.appliedUnknownWrites & next.appliedUnknownWrites });
      }
    }
    return groups.length === frontier.length ? frontier : groups.flat();
  }

  /**
   * Keeps the configurations that owe and have spent the least. The weights affect only speed. An unknown
   * outcome costs most because it would have stayed available forever.
   */
  #keepMostPromising(frontier: RegisterSweepState[]): RegisterSweepState[] {
    if (frontier.length <= this.#maxConfigurations) return frontier;
    this.isExact = false;
    return frontier
      .map((configuration) => {
        const { pendingSlots, appliedSlots, appliedUnknownWriteCount } = configuration;
        const cost =
          countBits(pendingSlots & ~this.#pendingBlindWrites) +
          2 * countBits(appliedSlots) +
          4 * appliedUnknownWriteCount;
        return { configuration, cost };
      })
      .sort((a, b) => a.cost - b.cost)
      .slice(0, this.#maxConfigurations)
      .map(({ configuration }) => configuration);
  }

  #hasBudget(): boolean {
    const budget = this.#budget;
    if (budget.steps >= this.#maxSteps) return false;
    if (budget.steps < budget.nextTimeCheck) return true;
    if (budget.isOutOfTime?.()) return false;
    budget.nextTimeCheck = budget.steps + STEPS_PER_TIME_CHECK;
    return true;
  }
}

/** Checks whether `a` can do everything that `b` can: it has the same value, owes no more, and spent no more. */
const dominates = (a: RegisterSweepState, b: RegisterSweepState): boolean =>
  a.value === b.value &&
  isSubset(a.pendingSlots, b.pendingSlots) &&
  isSubset(a.appliedSlots, b.appliedSlots) &&
  isSubset(a.appliedUnknownWrites, b.appliedUnknownWrites);

const isSubset = (a: bigint, b: bigint): boolean => (a & b) === a;

function countBits(bits: bigint): number {
  let count = 0;
  for (let rest = bits; rest !== 0n; rest &= rest - 1n) count++;
  return count;
}
