/** Reports the work that a run did more than once because of retries and redeliveries. */

import { formatDuration, formatFractionAsPercent, formatRoundedCount, getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { type Design, type DesignCall, getDesignComponent } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { getStorageType } from '../model/storage.ts';
import type { DesignCallMetrics, DesignRunMetrics } from '../simulation/metrics.ts';

interface MeasuredCall {
  readonly call: DesignCall;
  readonly metrics: DesignCallMetrics;
}

/** A smaller share of jobs that outlast their visibility timeout is not worth a warning. */
const MIN_REDELIVERED_SHARE = 0.001;

/** Returns a warning for each queue that redelivers running jobs, and for each third party that acts twice. */
export function describeDuplicateWork(design: Design, run: DesignRunMetrics): readonly string[] {
  const calls = design.calls.map((call, i) => ({ call, metrics: getElementOrThrow(run.calls, i) }));
  return calls.flatMap((one) => [
    ...describeExpiredJobs(design, one),
    ...describeRepeatedEffects(design, run, calls, one),
  ]);
}

function describeExpiredJobs(design: Design, { call, metrics }: MeasuredCall): readonly string[] {
  const { visibilityTimeout } = getDesignComponent(design, call.from).settings;
  const { timedOut, succeeded, failed } = metrics;
  if (typeof visibilityTimeout !== 'number' || timedOut === 0) return [];
  const share = timedOut / (timedOut + succeeded + failed);
  if (share < MIN_REDELIVERED_SHARE) return [];
  const limit =
    call.timeout !== undefined && call.timeout < visibilityTimeout
      ? `the ${formatDuration(call.timeout)} timeout of its consumer`
      : `its ${formatDuration(visibilityTimeout)} visibility timeout`;
  const consequence =
    succeeded === 0
      ? `Every job in \`${call.from}\` outlasts ${limit}, so every job runs at least twice and is never deleted as done`
      : `${formatFractionAsPercent(share)} of the jobs in \`${call.from}\` outlasted ${limit}, so they ran again`;
  return [`${consequence}. Make the timeout longer than the slowest job in \`${call.to}\`.`];
}

/** Duplicates inside the system can be undone, but a third party's charge or email cannot. */
function describeRepeatedEffects(
  design: Design,
  run: DesignRunMetrics,
  calls: readonly MeasuredCall[],
  effect: MeasuredCall,
): readonly string[] {
  const { from, to, idempotent } = effect.call;
  if (idempotent || componentKinds[getDesignComponent(design, to).kind].isThirdParty !== true) return [];
  const advice = 'If it deduplicates requests, mark the call `idempotent`.';
  const { duplicates, succeeded, timedOut } = effect.metrics;
  const warnings =
    duplicates > 0
      ? [
          `\`${to}\` processed ${formatRoundedCount(duplicates)} of the requests from \`${from}\` twice, because they were retried after the first attempt had succeeded. ${advice}`,
        ]
      : [];
  // The search goes from the third party toward the clients. `unfinished` counts the requests that failed after
  // the third party had acted, which includes calls to it that timed out.
  const steps = new Map([[effect, Math.min(timedOut, countFinalFailures(effect))]]);
  for (const [step, earlier] of steps) {
    const laterCalls = calls
      .slice(calls.indexOf(step) + 1)
      .filter(({ call }) => call.from === step.call.from && !call.isOptional && isAwaited(design, call));
    const unfinished = (isAwaited(design, step.call) ? earlier : 0) + sumBy(laterCalls, countFinalFailures);
    for (const incoming of calls.filter(({ call }) => call.to === step.call.from)) {
      const { call, metrics } = incoming;
      const isDelivery = storesMessages(design, call.from);
      // An idempotent callee recognizes a repeated request and does not act on it again.
      if (call.idempotent) continue;
      const interrupted = Math.min(unfinished, metrics.failed) + metrics.timedOut;
      if (!isDelivery && !steps.has(incoming)) steps.set(incoming, interrupted);
      const repeats = isDelivery
        ? Math.max(0, interrupted - countDeadLetters(run, call.from))
        : Math.min(interrupted, metrics.retries) + metrics.hedges;
      const total = succeeded + timedOut;
      const count = Math.round(repeats * Math.min(1, total / Math.max(1, metrics.succeeded + interrupted)));
      if (count === 0) continue;
      const cause = isDelivery
        ? `\`${call.from}\` redelivered messages that \`${call.to}\` had not finished`
        : `\`${call.from}\` repeated calls that \`${call.to}\` had not finished`;
      warnings.push(
        `About ${formatRoundedCount(count)} of the ${formatRoundedCount(total)} requests that \`${to}\` processed were duplicates, such as a second charge, because ${cause}. ${advice}`,
      );
    }
  }
  return warnings;
}

const countDeadLetters = ({ components }: DesignRunMetrics, queue: string): number =>
  components.find(({ name }) => name === queue)?.messages?.deadLettered ?? 0;

const storesMessages = (design: Design, name: string): boolean => getStorageType(design, name) === 'messages';

/** A caller waits for a queue to accept a message, although the call counts as asynchronous. */
const isAwaited = (design: Design, { async, to }: DesignCall): boolean =>
  !async || storesMessages(design, to);

/** Counts the calls that failed without being retried. */
const countFinalFailures = ({ metrics: { failed, timedOut, rejected, retries } }: MeasuredCall): number =>
  Math.max(0, failed + timedOut + rejected - retries);
