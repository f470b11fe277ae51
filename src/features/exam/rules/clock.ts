/**
 * The exam's clock, which stops while the bot is unreachable.
 *
 * Every request from the candidate, and every tick during which their platform is connected, stores a
 * heartbeat in the attempt. A gap between two heartbeats is an outage, whether the process, the database or the
 * connection to the platform was down. In a cluster, another process takes over the ticks, so there is no gap.
 */

import { MINUTE_MS } from '@quorum/util';
import type { ExamAttempt, ExamAttemptChange } from './records.ts';
import { computeExamResult, getExamDeadline } from './result.ts';

export const EXAM_CLOCK_RULES = {
  warningMs: 5 * MINUTE_MS,
  /** Ticks are a minute apart, so a longer gap means that one was missed. */
  minOutageMs: 1.5 * MINUTE_MS,
  /** After a longer outage, the candidate cannot be expected to be waiting still. */
  maxPauseMs: 15 * MINUTE_MS,
} as const;

/**
 * Brings a running attempt up to date at a moment when the bot is reachable. It is pure.
 *
 * @returns The change to store, with a `notice` if the candidate needs to hear about it.
 */
export function advanceExamClock(attempt: ExamAttempt, now: number): ExamAttemptChange {
  const gapMs = now - (attempt.lastReachableAt ?? now);
  if (gapMs > EXAM_CLOCK_RULES.maxPauseMs) return endAfterLongOutage(attempt, now);
  // The clocks of two processes may differ, and a heartbeat that moved backward would look like an outage.
  const lastReachableAt = Math.max(now, attempt.lastReachableAt ?? now);
  if (gapMs > EXAM_CLOCK_RULES.minOutageMs)
    return { lastReachableAt, outageMs: attempt.outageMs + gapMs, notice: 'paused' };
  const deadline = getExamDeadline(attempt);
  if (now >= deadline) return { endedAt: deadline, notice: 'result' };
  return { lastReachableAt };
}

/** Like `advanceExamClock`, but it also warns of the deadline, once. */
export function advanceExamClockOnTick(attempt: ExamAttempt, now: number): ExamAttemptChange {
  const change = advanceExamClock(attempt, now);
  const shouldWarn = !change.notice && !attempt.warned && isDeadlineNear(attempt, now);
  return shouldWarn ? { ...change, warned: true, notice: 'warning' } : change;
}

/** Sets the total extra time of a running attempt. Time that it has already been given is never taken back. */
export function grantExtraTime(
  attempt: ExamAttempt,
  extraMs: number,
  now: number,
): ExamAttemptChange | undefined {
  if (extraMs <= attempt.extraMs) return undefined;
  const warned = attempt.warned && isDeadlineNear({ ...attempt, extraMs }, now);
  return { extraMs, warned, notice: 'extended' };
}

/** The extra minute makes the warning arrive at least `warningMs` ahead, wherever the ticks fall. */
const isDeadlineNear = (attempt: ExamAttempt, now: number): boolean =>
  getExamDeadline(attempt) - now < EXAM_CLOCK_RULES.warningMs + MINUTE_MS;

/** Voids the attempt, unless the answers so far are enough to pass. An outage must not cost anyone a pass. */
function endAfterLongOutage(attempt: ExamAttempt, now: number): ExamAttemptChange {
  const items = attempt.items.filter(({ answer }) => answer);
  return computeExamResult({ ...attempt, items, endedAt: now }).passed
    ? { items, endedAt: now, cooldownWaiver: 'outage', notice: 'result' }
    : { endedAt: now, voided: true, cooldownWaiver: 'outage', notice: 'result' };
}
