import { DesignEventQueue } from '../event-queue.ts';
import { TICK_US } from './estimators.ts';
import { type LoadVerdict, NOISE_ALLOWANCE } from './fluid-queue.ts';

/**
 * The sample's share of all slots of a component. Sampled requests hold these slots for as long as real ones
 * would, so a slow dependency exhausts them just as it exhausts a thread pool.
 *
 * The share can be small or fractional, and a small pool is full by chance far more often than a large one.
 * So the pool saves up the slot time that it does not use and lends it as extra slots. It runs out only if
 * demand exceeds its share on average.
 */
export class SlotPool {
  /** The sampled requests that hold a slot, and those that wait for one. */
  busySlots = 0;
  waiting = 0;
  /** The requests among `busySlots` that are still in a computed wait, and a heap of the times when those end. */
  #delayedCount = 0;
  readonly #delayEnds = new DesignEventQueue();
  #slots = Number.POSITIVE_INFINITY;
  /** The extra slots on loan. It is negative after the pool has used more than its share. */
  #borrowableSlots = Number.POSITIVE_INFINITY;
  #maxBorrowableSlots = Number.POSITIVE_INFINITY;
  #timeInSlotUs = TICK_US;
  #updatedAtUs = 0;
  #verdict: LoadVerdict = 'stable';

  /** @param holdUs The mean time for which a request holds a slot. */
  configure(nowUs: number, slots: number, holdUs: number, verdict: LoadVerdict): void {
    this.#accrue(nowUs);
    this.#slots = slots;
    this.#timeInSlotUs = Math.max(1, holdUs);
    // An idle pool may be woken only by the next tick, so it can save a tick's worth of requests as well.
    const perTick = Math.min(1, slots) * (TICK_US / this.#timeInSlotUs);
    this.#maxBorrowableSlots =
      NOISE_ALLOWANCE + 3 * Math.sqrt(slots) + Math.min(perTick, 10 * NOISE_ALLOWANCE);
    const hasBecomeOverloaded = verdict === 'overloaded' && this.#verdict !== 'overloaded';
    this.#borrowableSlots = Math.min(
      this.#borrowableSlots,
      hasBecomeOverloaded ? 0 : this.#maxBorrowableSlots,
    );
    this.#verdict = verdict;
  }

  /** Whether every instance is down. */
  get isEmpty(): boolean {
    return this.#slots === 0;
  }

  countFreeSlots(nowUs: number): number {
    this.#accrue(nowUs);
    return this.#slots > 0 ? Math.ceil(this.#slots + this.#borrowableSlots - this.#countInUse()) : 0;
  }

  /** Sets the number of slots in use. */
  setBusy(nowUs: number, busy: number): void {
    this.#accrue(nowUs);
    this.busySlots = busy;
  }

  /** Admits a request that starts to use its slot only after a computed wait. */
  take(nowUs: number, waitUs: number): void {
    this.setBusy(nowUs, this.busySlots + 1);
    if (waitUs === 0) return;
    this.#delayedCount++;
    this.#delayEnds.push(nowUs + waitUs, 0, 0);
  }

  #countInUse(): number {
    return Math.max(0, this.busySlots - this.#delayedCount);
  }

  #accrue(nowUs: number): void {
    if (nowUs === this.#updatedAtUs) return;
    for (; this.#delayedCount > 0 && this.#delayEnds.peekTime() <= nowUs; this.#delayedCount--)
      this.#delayEnds.pop();
    const credit =
      this.#borrowableSlots +
      ((this.#slots - this.#countInUse()) * (nowUs - this.#updatedAtUs)) / this.#timeInSlotUs;
    // Debt is limited so that a sudden slowdown, during which the hold time is underestimated, is forgotten.
    this.#borrowableSlots = Math.max(
      -Math.max(1, this.#slots / 4, this.#maxBorrowableSlots / 4),
      Math.min(this.#maxBorrowableSlots, credit),
    );
    this.#updatedAtUs = nowUs;
  }
}
