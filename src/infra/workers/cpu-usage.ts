/** Decides whose job gives way, from the CPU time that each user's jobs have taken lately, whatever their kind. */
import { LRUCache } from 'lru-cache';

/** Beyond this, a user gives way to a newcomer. Most verdicts need less, so ordinary users don't interrupt each other. */
export const HEAVY_USAGE_MS = 2000;
/** An interrupted job starts over, so turns have to grow for either of two long jobs to finish. */
const TURN_GROWTH = 2;
const HALF_LIFE_MS = 20_000;
const MAX_USERS = 1000;

/** Each user's recent CPU time, which decays exponentially. */
export class RecentCpuUsage {
  readonly #byUser = new LRUCache<string, { readonly ms: number; readonly at: number }>({ max: MAX_USERS });

  charge(user: string, cpuMs: number, now: number): void {
    this.#byUser.set(user, { ms: this.getMs(user, now) + cpuMs, at: now });
  }

  getMs(user: string, now: number): number {
    const usage = this.#byUser.peek(user);
    return usage ? usage.ms / 2 ** ((now - usage.at) / HALF_LIFE_MS) : 0;
  }
}

/**
 * Returns the CPU time that a user may still take before giving way to a rival. It is infinite if there is no rival, and
 * negative if that is overdue, which it never is for the user who has had the least.
 */
export const computeAllowanceMs = (usedMs: number, usedByRivalsMs: readonly number[]): number =>
  Math.max(HEAVY_USAGE_MS, TURN_GROWTH * Math.min(...usedByRivalsMs)) - usedMs;
