/** Decides whose job gives way, from the CPU time that each user's jobs have taken lately, whatever their kind. */
import { LRUCache } from 'lru-cache';

/** Most verdicts fit in this, so ordinary users don't interrupt each other. */
const FREE_MS = 2000;
/** An interrupted job starts over, so turns have to grow for either of two long jobs to finish. */
const TURN_GROWTH = 2;
const HALF_LIFE_MS = 20_000;
const MAX_USERS = 1000;

/** Each user's recent CPU time. Background work has an empty key, and neither gives way nor makes others do so. */
export class RecentCpuUsage {
  readonly #byUser = new LRUCache<string, { readonly ms: number; readonly at: number }>({ max: MAX_USERS });

  charge(user: string, cpuMs: number, now: number): void {
    this.#byUser.set(user, { ms: this.#getMs(user, now) + cpuMs, at: now });
  }

  /** Whether a user would have to give way to a newcomer. */
  isHeavy(user: string, now: number): boolean {
    return user !== '' && this.#getMs(user, now) > FREE_MS;
  }

  /**
   * Returns the milliseconds of CPU time that a user may still take before giving way to one of `rivals`. It is
   * negative if that is overdue, which it never is for the user who has had the least, and infinite if there is no rival.
   */
  getAllowanceMs(user: string, rivals: readonly string[], now: number): number {
    const others = user === '' ? [] : rivals.filter((rival) => rival !== user && rival !== '');
    const leastMs = Math.min(...others.map((other) => this.#getMs(other, now)));
    return Math.max(FREE_MS, TURN_GROWTH * leastMs) - this.#getMs(user, now);
  }

  #getMs(user: string, now: number): number {
    const usage = this.#byUser.peek(user);
    return usage ? usage.ms / 2 ** ((now - usage.at) / HALF_LIFE_MS) : 0;
  }
}
