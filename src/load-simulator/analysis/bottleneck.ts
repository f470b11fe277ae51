import { getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { type Design, type DesignCall, type DesignComponent, getDesignComponent } from '../model/design.ts';
import { listRequestCalls } from '../model/pushes.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { compileDesignForEngine } from '../simulation/plan.ts';

/** The way in which a component failed. */
type ComponentFailureMode =
  /** All of its slots were busy and requests queued up. */
  | 'saturated'
  /** It rejected requests because of a rate limit. */
  | 'throttled'
  /** Its own work produced errors. */
  | 'errors'
  /** Its messages arrived faster than they were consumed. */
  | 'backlog'
  /** It lost instances. */
  | 'down';

export interface ComponentFailure {
  readonly name: string;
  readonly cause: ComponentFailureMode;
  /** When the failure began, measured from the start of the run. */
  readonly atMs: number;
}

/** The components that failed, in order. The bottleneck causes the failures that propagate to its callers. */
export interface BottleneckAnalysis {
  readonly bottleneck: ComponentFailure;
  /** Direct or indirect callers of the bottleneck that failed after it. */
  readonly affected: readonly ComponentFailure[];
  /** Components that failed but do not call the bottleneck. */
  readonly unrelated: readonly ComponentFailure[];
}

/**
 * An interval is unhealthy if its failures exceed both this share of the visits and a count that chance could
 * explain.
 */
const FAILURE_RATE_THRESHOLD = 0.002;
const FAILURE_COUNT_THRESHOLD = 3;
/** An interval is also unhealthy if utilization reaches this value while requests are waiting. */
const SATURATION_THRESHOLD = 0.98;
/** A single unhealthy interval can be chance, but this many in a row are not. */
const MIN_CONSECUTIVE_INTERVALS = 3;

/**
 * Finds the component that failed first. If two failed at about the same time, it picks the callee, because a
 * caller whose threads all wait for the database is saturated but not at fault.
 */
export function findRootCauseBottleneck(
  design: Design,
  run: DesignRunMetrics,
): BottleneckAnalysis | undefined {
  const failures = run.components.flatMap((metrics) => {
    const component = getDesignComponent(design, metrics.name);
    const failure = detectFailure(component, metrics, run);
    return failure ? [failure] : [];
  });
  if (failures.length === 0) return undefined;
  const interval = (run.sampleTimesMs[1] ?? 0) - (run.sampleTimesMs[0] ?? 0);
  const earliest = Math.min(...failures.map((one) => one.atMs));
  const getCallees = createReachabilityLookup(listRequestCalls(design), 'to');
  const simultaneous = failures.filter((one) => one.atMs <= earliest + 2 * interval);
  const bottleneck =
    simultaneous.find((one) => !simultaneous.some((o) => o !== one && getCallees(one.name).has(o.name))) ??
    getElementOrThrow(simultaneous, 0);
  const callers = createReachabilityLookup(listRequestCalls(design), 'from')(bottleneck.name);
  const others = failures.filter((one) => one !== bottleneck).sort((a, b) => a.atMs - b.atMs);
  return {
    bottleneck,
    affected: others.filter((one) => callers.has(one.name)),
    unrelated: others.filter((one) => !callers.has(one.name)),
  };
}

function detectFailure(
  component: DesignComponent,
  metrics: DesignComponentMetrics,
  { sampleTimesMs }: DesignRunMetrics,
): ComponentFailure | undefined {
  const { series } = metrics;
  const findOnset = (isBad: (i: number) => boolean): number | undefined => {
    for (let i = 0, streak = 0; i < sampleTimesMs.length; i++) {
      streak = isBad(i) ? streak + 1 : 0;
      if (streak === MIN_CONSECUTIVE_INTERVALS) return sampleTimesMs[i - MIN_CONSECUTIVE_INTERVALS + 1];
    }
    return undefined;
  };
  // Instances that autoscaling adds do not count as lost before they start or after they stop.
  const initialInstances = Number(component.settings.instances ?? Number.POSITIVE_INFINITY);
  const perInterval = metrics.requestCount / Math.max(1, sampleTimesMs.length);
  // biome-ignore-start lint/style/noNonNullAssertion: Every series has one value per sample time.
  const hasFailures = (i: number) =>
    series.failed[i]! > Math.max(FAILURE_RATE_THRESHOLD * perInterval, FAILURE_COUNT_THRESHOLD);
  const failing = findOnset(hasFailures) ?? findSustainedThrottling(metrics, sampleTimesMs);
  const onsets: readonly (readonly [ComponentFailureMode, number | undefined])[] = [
    [
      'down',
      findOnset(
        (i) => series.instances[i]! < 0.5 * Math.min(initialInstances, Math.max(...series.instances)),
      ),
    ],
    [
      'backlog',
      series.oldestVisibleAgeMs.length > 0
        ? findOnset(
            (i) =>
              i >= 2 &&
              series.oldestVisibleAgeMs[i]! > 5000 &&
              series.oldestVisibleAgeMs[i]! > series.oldestVisibleAgeMs[i - 2]!,
          )
        : undefined,
    ],
    ['saturated', findOnset((i) => series.utilization[i]! >= SATURATION_THRESHOLD && series.waiting[i]! > 0)],
    [classifyFailures(metrics), failing],
  ];
  // biome-ignore-end lint/style/noNonNullAssertion: Every series has one value per sample time.
  const detected = onsets.filter(
    (cause): cause is readonly [ComponentFailureMode, number] => cause[1] !== undefined,
  );
  if (detected.length === 0) return undefined;
  const [cause, at] = detected.reduce((a, b) => (b[1] < a[1] ? b : a));
  return { name: component.name, cause, atMs: at };
}

/** Throttling is sustained if it occurs in this many consecutive seconds. */
const MIN_THROTTLED_SECONDS = 3;

/**
 * Returns when sustained throttling began. A quota that resets every second throttles only at the end of each
 * second, so with short sampling intervals the unhealthy ones are never consecutive.
 */
function findSustainedThrottling(
  metrics: DesignComponentMetrics,
  sampleTimesMs: readonly number[],
): number | undefined {
  if (
    metrics.throttled <= FAILURE_RATE_THRESHOLD * metrics.requestCount ||
    classifyFailures(metrics) !== 'throttled'
  )
    return undefined;
  const timesMs = sampleTimesMs.filter((_, i) => getElementOrThrow(metrics.series.failed, i) > 0);
  const maxGapMs = 1000 + (sampleTimesMs[1] ?? 0) - (sampleTimesMs[0] ?? 0);
  let onsetMs = Number.NEGATIVE_INFINITY;
  let previousMs = Number.NEGATIVE_INFINITY;
  for (const timeMs of timesMs) {
    if (timeMs - previousMs > maxGapMs) onsetMs = timeMs;
    if (timeMs - onsetMs >= MIN_THROTTLED_SECONDS * 1000) return onsetMs;
    previousMs = timeMs;
  }
  return undefined;
}

/** Classifies a component by its most frequent type of failure. */
const classifyFailures = ({ refused, throttled, errors }: DesignComponentMetrics): ComponentFailureMode =>
  throttled >= refused && throttled >= errors ? 'throttled' : refused >= errors ? 'saturated' : 'errors';

/**
 * Returns a function that lists a component's transitive callees (`to`) or callers (`from`), excluding the
 * component itself.
 */
function createReachabilityLookup(
  calls: readonly DesignCall[],
  end: 'from' | 'to',
): (name: string) => ReadonlySet<string> {
  const start = end === 'to' ? 'from' : 'to';
  return (name) => {
    const seen = new Set<string>();
    const stack = [name];
    for (let current = stack.pop(); current !== undefined; current = stack.pop()) {
      for (const call of calls)
        if (call[start] === current && !seen.has(call[end]) && call[end] !== name) {
          seen.add(call[end]);
          stack.push(call[end]);
        }
    }
    return seen;
  };
}

/**
 * Returns each component's share of a request's latency in milliseconds, excluding the time spent waiting for
 * its calls. The largest comes first.
 */
export function computeOwnLatencyByComponent(
  design: Design,
  run: DesignRunMetrics,
): readonly { readonly name: string; readonly ms: number }[] {
  const requests = sumBy(run.clients, (c) => c.sent);
  const mean = new Map(run.components.map((c) => [c.name, c.latency.mean]));
  // The calls of a scatter-gather overlap, so only one of them counts toward the request's latency.
  const calls = compileDesignForEngine(design).calls.map(({ call, indexInDesign, fanOut }) => {
    const { firstAttempts } = getElementOrThrow(run.calls, indexInDesign);
    return { ...call, firstAttempts, sequentialCount: firstAttempts / Math.max(1, fanOut) };
  });
  return run.components
    .map(({ name, requestCount, latency }) => {
      const downstreamMs = sumBy(
        calls.filter((call) => call.from === name && !call.async),
        ({ to, sequentialCount }) => sequentialCount * (mean.get(to) ?? 0),
      );
      const overlappingVisits = calls
        .filter((call) => call.to === name)
        .reduce((sum, call) => sum + call.firstAttempts - call.sequentialCount, 0);
      const ownMs =
        (requestCount * latency.mean - downstreamMs) * (1 - overlappingVisits / Math.max(1, requestCount));
      return { name, ms: ownMs / Math.max(1, requests) };
    })
    .sort((a, b) => b.ms - a.ms);
}
