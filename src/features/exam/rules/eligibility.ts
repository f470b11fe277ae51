/**
 * Decides when a learner may take the exam and which passes count. Everything is derived from the learner's
 * whole history, so the rules also cover attempts that were made on separate accounts before they were linked.
 */

import type { Verdict } from '@quorum/judge/verdict';
import { DAY_MS } from '@quorum/util';
import { EXAM_RULES } from './item-selection.ts';
import type { DesignAttempt, ExamAttempt, HeldCertificate } from './records.ts';
import { computeExamResult } from './result.ts';

/** Returns when the waiting period after these attempts ends, in epoch milliseconds, or 0 if there is none. */
export const getWaitingPeriodEnd = (attempts: readonly ExamAttempt[]): number =>
  Math.max(
    0,
    ...attempts.filter(({ cooldownWaiver }) => !cooldownWaiver).map(({ at }) => at + EXAM_RULES.cooldownMs),
  );

/**
 * Returns the attempts or design submissions that did not begin during the waiting period of an earlier one,
 * newest first. Only a second account can produce the others.
 */
function dropEarlyRetakes<T extends { readonly at: number; readonly cooldownWaiver?: unknown }>(
  attempts: readonly T[],
  cooldownMs: number,
): T[] {
  const kept: T[] = [];
  for (const attempt of [...attempts].sort((a, b) => a.at - b.at)) {
    const [previous] = kept;
    if (!previous || previous.cooldownWaiver || attempt.at >= previous.at + cooldownMs) kept.unshift(attempt);
  }
  return kept;
}

/** Checks whether an attempt began during the waiting period of another of the learner's attempts. */
export const isEarlyRetake = (attempt: ExamAttempt, attempts: readonly ExamAttempt[]): boolean =>
  !dropEarlyRetakes(attempts, EXAM_RULES.cooldownMs).some(({ id }) => id === attempt.id);

type Revocation = Pick<HeldCertificate, 'revokedAt' | 'isRevokedByHolder'>;

/** Returns when an administrator last revoked one of these certificates, or 0 if that never happened. */
export const getLastRevocationTime = (certificates: readonly Revocation[]): number =>
  Math.max(
    0,
    ...certificates.map(({ revokedAt, isRevokedByHolder }) => (isRevokedByHolder ? 0 : (revokedAt ?? 0))),
  );

/** Returns the newest pass that counts toward a certificate. A revocation cancels every pass before it. */
export const findQualifyingAttempt = (
  attempts: readonly ExamAttempt[],
  certificates: readonly Revocation[],
): ExamAttempt | undefined =>
  dropEarlyRetakes(attempts, EXAM_RULES.cooldownMs).find(
    (attempt) => attempt.at > getLastRevocationTime(certificates) && computeExamResult(attempt).passed,
  );

/** The time from a graded design to the next attempt. */
export const DESIGN_WAITING_PERIOD_MS = DAY_MS;

export const findPassedDesignAttempt = (attempts: readonly DesignAttempt[]): DesignAttempt | undefined =>
  dropEarlyRetakes(
    attempts.filter(({ passed }) => passed !== null),
    DESIGN_WAITING_PERIOD_MS,
  ).find(({ passed }) => passed);

/**
 * Returns the pass, or else the attempt whose waiting period is running, or else the open one. If there is none, a new
 * attempt can begin.
 *
 * @param attempts The learner's, newest first.
 */
export const findCurrentDesignAttempt = (
  attempts: readonly DesignAttempt[],
  now: number,
): DesignAttempt | undefined =>
  findPassedDesignAttempt(attempts) ??
  attempts.find(({ passed, at }) => passed !== null && now < at + DESIGN_WAITING_PERIOD_MS) ??
  attempts.find(({ passed }) => passed === null);

/**
 * A design can be written so that wrong sizes leave the judge undecided instead of rejecting it. Without a limit, that
 * would allow any number of guesses.
 */
export const MAX_FREE_UNDECIDED = 2;

export const isFreeToRetry = ({ verdict, test, passedTests }: Verdict): boolean =>
  test === 'Paths' || (verdict === 'not-judged' && !passedTests.includes('Races'));
