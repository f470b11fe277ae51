import {
  formatDollars,
  formatDuration,
  formatFractionAsPercent,
  formatRequestRate,
  formatRoundedCount,
  formatTruncatedInlineCode,
  getElementOrThrow,
} from '@quorum/util';
import { sum } from 'es-toolkit/math';
import type { Design, DesignDoubt, DesignTarget } from '../model/design.ts';
import type { DesignClientMetrics, DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { canDoubtAffectTarget } from './doubts.ts';
import { computeFreshnessMs } from './messaging.ts';

/**
 * The result for one target over runs that differ only in their seed.
 */
export interface DesignTargetResult {
  readonly target: DesignTarget;
  /** A description of the target, such as `Latency SLO (p99 < 300 ms)`. */
  readonly description: string;
  readonly status: DesignTargetStatus;
  /** Why the status is `undetermined`, as a clause without a final period. It is absent otherwise. */
  readonly reason?: string;
  /** What the first run measured, such as `p99 was 412 ms`. */
  readonly observed: string;
  /** The number in `observed`. It is absent if nothing was measured. */
  readonly measured?: MeasuredValue;
  /** Whether no run violated the target, regardless of doubts. */
  readonly isMetAsSimulated: boolean;
  /** Whether the status is undetermined for a reason other than that the seeds disagree. */
  readonly isInDoubt: boolean;
}

interface MeasuredValue {
  readonly value: number;
  /** A `ratio` ranges from 0 to 1. */
  readonly unit: 'ms' | 'ratio' | 'requests/s' | 'count' | 'USD/month';
}

/** The part of a result that users see. Its field names appear in the JSON output. */
export interface DesignTargetReport
  extends Pick<DesignTargetResult, 'description' | 'reason' | 'observed' | 'measured'> {
  /** The target's status. */
  readonly verdict: DesignTargetStatus;
}

/**
 * A target is `met` or `missed` only if every seed agrees and nothing that could affect it is in doubt.
 * Otherwise it is `undetermined`.
 */
export type DesignTargetStatus = 'met' | 'missed' | 'undetermined';

/** Whether a target was met in one run, and a description of the measured value. */
export interface TargetCheck {
  readonly isMet: boolean;
  readonly observed: string;
  readonly measured?: MeasuredValue;
  /** Why this run cannot decide the target, as a clause. It makes the status `undetermined`. */
  readonly doubt?: string;
}

/** The metrics of a queue or stream. */
type MessageStoreMetrics = DesignComponentMetrics & Required<Pick<DesignComponentMetrics, 'messages'>>;

/**
 * Evaluates each target over all the runs.
 *
 * @param runs At least one run of the same design and faults, each with a different seed.
 * @param monthlyDollars The estimated monthly cost, which a cost target needs.
 */
export const evaluateDesignTargets = (
  targets: readonly DesignTarget[],
  runs: readonly DesignRunMetrics[],
  monthlyDollars: number | undefined,
): readonly DesignTargetResult[] =>
  targets.map((target) =>
    combineTargetChecks(
      target,
      runs.map((run) => discountAbortedRun(checkTarget(target, run, runs.length, monthlyDollars), run)),
    ),
  );

/** A run is aborted when it is overloaded. What it missed until then stays missed, but it confirms nothing. */
const discountAbortedRun = (check: TargetCheck, { abortReason }: DesignRunMetrics): TargetCheck =>
  abortReason === undefined || !check.isMet
    ? check
    : { ...check, isMet: false, doubt: 'the run stopped early with too many requests in progress' };

export function combineTargetChecks(
  target: DesignTarget,
  checks: readonly TargetCheck[],
): DesignTargetResult {
  const passCount = checks.filter((one) => one.isMet).length;
  const { observed, measured } = getElementOrThrow(checks, 0);
  const doubt = checks.find((one) => one.doubt !== undefined)?.doubt;
  const reason =
    doubt ??
    (passCount > 0 && passCount < checks.length
      ? `it was met in only ${passCount} of ${checks.length} runs`
      : undefined);
  return {
    target,
    description: describeDesignTarget(target),
    status: reason !== undefined ? 'undetermined' : passCount === 0 ? 'missed' : 'met',
    ...(reason !== undefined && { reason }),
    observed,
    ...(measured && { measured }),
    isMetAsSimulated: passCount === checks.length,
    isInDoubt: doubt !== undefined,
  };
}

/** Makes every result that one of the doubts can affect undetermined, whether it was met or missed. */
export const applyDesignDoubts = (
  design: Design,
  results: readonly DesignTargetResult[],
  doubts: readonly DesignDoubt[],
): readonly DesignTargetResult[] =>
  results.map((result) => {
    const doubt = doubts.find((one) => canDoubtAffectTarget(design, one, result.target));
    return doubt === undefined || result.target.kind === 'unrecognized'
      ? result
      : markUndetermined(result, doubt.reason);
  });

/** @param reason A clause that completes "The SLO is undetermined because". */
const markUndetermined = (result: DesignTargetResult, reason: string): DesignTargetResult => ({
  ...result,
  status: 'undetermined',
  reason,
  isInDoubt: true,
});

/** Describes a target without its status. */
function describeDesignTarget(target: DesignTarget): string {
  const scope = 'scope' in target && target.scope !== undefined ? ` for ${target.scope}` : '';
  switch (target.kind) {
    case 'latency':
      return `Latency SLO${scope} (${formatPercentile(target.share)} < ${formatDuration(target.ms)})`;
    case 'mean-latency':
      return `Latency SLO${scope} (mean < ${formatDuration(target.ms)})`;
    case 'throughput':
      return `Throughput SLO${scope} (at least ${formatRequestRate(target.perSecond)})`;
    case 'unrecognized':
      return `SLO ${formatTruncatedInlineCode(target.text)}`;
    case 'availability':
      return `Availability SLO${scope} (${Number((target.share * 100).toPrecision(12))}%)`;
    case 'message-age':
      return `${target.isEndToEnd ? 'Freshness' : 'Message age'} SLO${scope} (under ${formatDuration(target.ms)})`;
    case 'stale-reads':
      return `Freshness SLO${scope} (${target.share === 0 ? 'no' : `at most ${formatFractionAsPercent(target.share)}`} stale reads)`;
    case 'cost':
      return `Budget (${formatDollars(target.dollars)} per month)`;
  }
}

type TargetOf<Type extends DesignTarget['kind']> = Extract<DesignTarget, { kind: Type }>;

/** The requests that a target is about, as seen by a client or by a component. */
interface RequestSample extends Pick<DesignClientMetrics, 'sent' | 'succeeded' | 'latency'> {
  /** The number of requests that started, including those that were still open when the run ended. */
  readonly startedCount: number;
}

/** The run gives no evidence against such a target, so the headline does not report it as missed. */
const createUnmeasuredCheck = (doubt: string): TargetCheck => ({
  isMet: true,
  observed: 'not measured',
  doubt,
});

const NO_REQUESTS = createUnmeasuredCheck('no requests were completed');

/**
 * A run confirms an SLO only if it has so many requests that the SLO allows this many bad ones. With one per run,
 * five runs without a failure give 99% confidence (1 - e^-5). A percentile is a position in the tail, so it needs
 * more than one sample beyond it, which all runs together may supply.
 */
const MIN_ALLOWED_FAILURES = 1;
const MIN_TAIL_SAMPLES = 5;

/** Puts a met target in doubt if the run was too small to tell. A miss needs no such check. */
function requireEnoughRequests(
  check: TargetCheck,
  count: number,
  share: number,
  minBadCount: number,
): TargetCheck {
  const needed = Math.round(minBadCount / (1 - share));
  if (!check.isMet || count >= needed) return check;
  return {
    ...check,
    doubt:
      share === 1
        ? 'no run of limited length can confirm 100%'
        : `a run had only ${formatRoundedCount(count)} requests, and confirming it takes at least ${formatRoundedCount(needed)}`,
  };
}

function checkLatency(
  { share, ms }: TargetOf<'latency'>,
  samples: readonly RequestSample[],
  runCount: number,
): TargetCheck {
  // A request that failed also missed the latency target.
  const getShareInTime = ({ latency, succeeded, sent }: RequestSample) =>
    (latency.getShareWithin(ms) * succeeded) / sent;
  const [worst] = samples
    .filter(({ sent }) => sent > 0)
    .toSorted(
      (a, b) =>
        getShareInTime(a) - getShareInTime(b) || b.latency.quantile(share) - a.latency.quantile(share),
    );
  if (worst === undefined) return NO_REQUESTS;
  const { sent, succeeded, latency } = worst;
  if (succeeded === 0) return { isMet: false, observed: 'no requests succeeded' };
  const isMet = getShareInTime(worst) >= share;
  const percentileMs = latency.quantile(share);
  const observed = `${formatPercentile(share)} was ${formatDuration(percentileMs)}`;
  if (!isMet && percentileMs <= ms && succeeded < sent)
    return {
      isMet,
      observed: `${observed} for successful requests, but ${formatFractionAsPercent(1 - succeeded / sent)} of requests failed`,
      measured: { value: percentileMs, unit: 'ms' },
    };
  const check: TargetCheck = { isMet, observed, measured: { value: percentileMs, unit: 'ms' } };
  return requireEnoughRequests(
    check,
    sum(samples.map((one) => one.sent)),
    share,
    Math.max(MIN_ALLOWED_FAILURES, MIN_TAIL_SAMPLES / runCount),
  );
}

function checkMeanLatency({ ms }: TargetOf<'mean-latency'>, samples: readonly RequestSample[]): TargetCheck {
  if (samples.every(({ sent }) => sent === 0)) return NO_REQUESTS;
  if (samples.some(({ sent, succeeded }) => sent > 0 && succeeded === 0))
    return { isMet: false, observed: 'no requests succeeded' };
  const meanMs = Math.max(...samples.map(({ latency }) => latency.mean));
  return {
    isMet: meanMs <= ms,
    observed: `the mean was ${formatDuration(meanMs)}`,
    measured: { value: meanMs, unit: 'ms' },
  };
}

function checkAvailability(
  { share }: TargetOf<'availability'>,
  samples: readonly RequestSample[],
): TargetCheck {
  const sent = sum(samples.map((one) => one.sent));
  if (sent === 0) return NO_REQUESTS;
  const successRate = sum(samples.map((one) => one.succeeded)) / sent;
  const check: TargetCheck = {
    isMet: successRate >= share,
    observed: `${formatFractionAsPercent(successRate)} of requests succeeded`,
    measured: { value: successRate, unit: 'ratio' },
  };
  return requireEnoughRequests(check, sent, share, MIN_ALLOWED_FAILURES);
}

/** A design keeps up with its load if it completes this share of the requests that start. */
const MIN_COMPLETED_SHARE = 0.99;

function checkThroughput(
  { perSecond }: TargetOf<'throughput'>,
  samples: readonly RequestSample[],
  seconds: number,
): TargetCheck {
  const offered = sum(samples.map((one) => one.startedCount)) / seconds;
  const throughput = sum(samples.map((one) => one.succeeded)) / seconds;
  const isKeepingUp = throughput >= MIN_COMPLETED_SHARE * offered;
  // Arrivals are random, so a client with exactly the required rate sends slightly less in half of all runs.
  const tolerance = Math.max(0.02, 4 / Math.sqrt(perSecond * seconds));
  const isLoadTooLow = offered < perSecond * (1 - tolerance);
  return {
    isMet: throughput >= perSecond || isKeepingUp,
    observed: `throughput was ${formatRequestRate(throughput)}`,
    measured: { value: throughput, unit: 'requests/s' },
    ...(isKeepingUp && isLoadTooLow && { doubt: `the load was only ${formatRequestRate(offered)}` }),
  };
}

function checkTarget(
  target: DesignTarget,
  run: DesignRunMetrics,
  runCount: number,
  monthlyDollars: number | undefined,
): TargetCheck {
  switch (target.kind) {
    case 'latency':
      return checkLatency(target, selectRequests(run, target.scope), runCount);
    case 'mean-latency':
      return checkMeanLatency(target, selectRequests(run, target.scope));
    case 'availability':
      return checkAvailability(target, selectRequests(run, target.scope));
    case 'throughput':
      return checkThroughput(target, selectRequests(run, target.scope), run.seconds);
    case 'unrecognized':
      return createUnmeasuredCheck('it was not understood');
    case 'stale-reads': {
      const replicated = run.components.flatMap(({ name, replicas }) =>
        replicas !== undefined && (target.scope === undefined || name === target.scope) ? [replicas] : [],
      );
      if (replicated.length === 0) return createUnmeasuredCheck('no reads go to replicas');
      const worst = Math.max(0, ...replicated.map(computeStaleReadRate));
      return {
        isMet: worst <= target.share,
        observed: `${formatFractionAsPercent(worst)} of replica reads were stale`,
        measured: { value: worst, unit: 'ratio' },
      };
    }
    case 'message-age':
      return checkMessageAge(target, run);
    case 'cost':
      if (monthlyDollars === undefined) return createUnmeasuredCheck('no cost estimate is available');
      return {
        isMet: monthlyDollars <= target.dollars,
        observed: `the estimated cost is ${formatDollars(monthlyDollars)}`,
        measured: { value: monthlyDollars, unit: 'USD/month' },
      };
  }
}

function checkMessageAge(
  { scope, ms, isEndToEnd }: TargetOf<'message-age'>,
  run: DesignRunMetrics,
): TargetCheck {
  const allStores = selectMessageStores(run, undefined);
  // A consumer's name selects its own lag, even if the consumer stores messages too.
  const consumed = allStores.flatMap((store) =>
    store.messages.consumerLag
      .filter(({ consumers }) => scope !== undefined && consumers.includes(scope))
      .map(({ maxMs }) => ({ store, maxMs })),
  );
  const lags = [
    ...consumed,
    ...selectMessageStores(run, scope).map((store) => ({ store, maxMs: store.messages.maxAgeMs })),
  ];
  if (lags.every(({ store }) => store.requestCount === 0))
    return createUnmeasuredCheck('no messages go through a queue or stream');
  const oldestMs = isEndToEnd
    ? Math.max(
        ...(scope === undefined ? allStores.map(({ name }) => name) : [scope]).map((name) =>
          computeFreshnessMs(run, name),
        ),
      )
    : Math.max(...lags.map(({ maxMs }) => maxMs));
  // A store's series follows its slowest subscription, so it says nothing about a consumer that is well ahead.
  const isGrowing = lags.some(
    ({ store, maxMs }) =>
      maxMs >= (store.series.oldestVisibleAgeMs.at(-1) ?? 0) &&
      isFallingBehind(store.series.oldestVisibleAgeMs),
  );
  return {
    isMet: oldestMs <= ms && !isGrowing,
    measured: { value: oldestMs, unit: 'ms' },
    observed: `${isEndToEnd ? 'results were delayed by up to' : 'the oldest message waited'} ${formatDuration(oldestMs)}${isGrowing && oldestMs <= ms ? ', and the backlog keeps growing' : ''}`,
  };
}

/**
 * Detects a backlog that keeps growing, since a run is too short to show how old messages will get. If the
 * lowest lag in the last third exceeds the lowest lag in the third before it, the consumers are too slow and
 * any age target will eventually be missed.
 */
function isFallingBehind(behind: readonly number[]): boolean {
  const third = Math.floor(behind.length / 3);
  if (third === 0) return false;
  const getMinLag = (from: number) => Math.min(...behind.slice(from, from + third));
  return getMinLag(behind.length - third) > getMinLag(behind.length - 2 * third) + 1000;
}

/** Returns the share of replica reads (0 to 1) that were stale. */
export const computeStaleReadRate = ({
  reads,
  stale,
}: {
  readonly reads: number;
  readonly stale: number;
}): number => (reads === 0 ? 0 : stale / reads);

/** Returns the requests of the named client, component or request class, or those of every client if there is no name. */
function selectRequests(run: DesignRunMetrics, name: string | undefined): readonly RequestSample[] {
  const component = run.components.find((one) => one.name === name);
  if (component !== undefined) {
    const { requestCount, completed, refused, throttled, errors, latency } = component;
    return [
      {
        startedCount: requestCount,
        sent: completed + refused + throttled + errors,
        succeeded: completed,
        latency,
      },
    ];
  }
  if ((name === 'reads' || name === 'writes') && !run.clients.some((client) => client.name === name))
    return run.clients.flatMap(({ [name]: requests, sent, series }) =>
      requests?.sent ? [{ ...requests, startedCount: (sum(series.sent) * requests.sent) / sent }] : [],
    );
  return run.clients
    .filter((client) => name === undefined || client.name === name)
    .map((client) => ({ ...client, startedCount: sum(client.series.sent) }));
}

const selectMessageStores = (run: DesignRunMetrics, name: string | undefined) =>
  run.components.filter(
    (c): c is MessageStoreMetrics => c.messages !== undefined && (name === undefined || c.name === name),
  );
const formatPercentile = (fraction: number) => `p${Number((fraction * 100).toPrecision(12))}`;
