import {
  formatCountWithNoun,
  formatDuration,
  formatFractionAsPercent,
  formatRequestRate,
  formatRoundedCount,
  getElementOrThrow,
  requireDefined,
} from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { type Design, type DesignComponent, getDesignComponent } from '../model/design.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { formatComponentKind, inferComponentKindFromName } from '../text/kind-names.ts';
import {
  type BottleneckAnalysis,
  type ComponentFailure,
  computeOwnLatencyByComponent,
  findRootCauseBottleneck,
} from './bottleneck.ts';
import { describeDuplicateWork } from './duplicates.ts';
import type { DesignTargetResult, DesignTargetStatus } from './targets.ts';
import { computeStaleReadRate } from './targets.ts';
import type { MultiSeedDesignTrial } from './trial.ts';

/** A user-facing summary of a trial. The headline describes the trial's first run. */
export interface DesignTrialSummary {
  /** Names the bottleneck, its cause and the components it affected. It has no final period. */
  readonly headline: string;
  readonly analysis?: BottleneckAnalysis;
  /** A queue built up a backlog while every target was met. That is its job, so it is not reported as a failure. */
  readonly isBacklogAbsorbed: boolean;
  /** The outcome of all targets together. */
  readonly outcome: DesignOutcome | undefined;
}

/** The outcome of a whole design's targets. The field names appear in the JSON output. */
export interface DesignOutcome {
  /** It is `missed` if any target was missed, and otherwise `undetermined` if any target is. */
  readonly status: DesignTargetStatus;
  /** Whether every target was met. */
  readonly isMet: boolean;
  /** A label such as `1 of 2 SLOs missed`. */
  readonly description: string;
}

export function summarizeDesignTrial({
  design,
  runs,
  targetResults: results,
}: MultiSeedDesignTrial): DesignTrialSummary {
  const [run] = runs;
  const analysis = findRootCauseBottleneck(design, run);
  const outcome = summarizeTargets(results);
  const isBacklogAbsorbed =
    outcome !== undefined &&
    results.every((one) => one.isMetAsSimulated) &&
    analysis?.bottleneck.cause === 'backlog';
  const finding = !analysis
    ? describeHealthyRun(design, run, results)
    : isBacklogAbsorbed
      ? describeAbsorbedBacklog(design, run, analysis.bottleneck)
      : describeBottleneck(design, run, analysis, results);
  // A definite miss matters more than a doubt about another target.
  const doubt = outcome?.status === 'undetermined' ? results.find((one) => one.isInDoubt)?.reason : undefined;
  const headline = doubt === undefined ? finding : qualifyHeadline(finding, doubt);
  return { headline, ...(analysis && { analysis }), isBacklogAbsorbed, outcome };
}

const ALL_MET_LABELS: readonly (string | undefined)[] = [undefined, 'SLO met', 'both SLOs met'];

function summarizeTargets(results: readonly DesignTargetResult[]): DesignOutcome | undefined {
  if (results.length === 0) return undefined;
  const missed = results.filter(({ status }) => status === 'missed').length;
  const undetermined = results.filter(({ status }) => status === 'undetermined').length;
  const total = formatCountWithNoun(results.length, 'SLO');
  if (missed > 0)
    return {
      status: 'missed',
      isMet: false,
      description: `${missed} of ${total} missed${undetermined > 0 ? `, ${undetermined} undetermined` : ''}`,
    };
  if (undetermined > 0)
    return { status: 'undetermined', isMet: false, description: `${undetermined} of ${total} undetermined` };
  return {
    status: 'met',
    isMet: true,
    description: ALL_MET_LABELS[results.length] ?? `all ${results.length} SLOs met`,
  };
}

/** Puts a doubt in front of a headline. Headlines are also drawn in images, where Markdown has no effect. */
const qualifyHeadline = (headline: string, reason: string): string =>
  `Undetermined because ${reason.replace(/`([^`]*)`/g, '“$1”')}. As simulated, ${headline
    .replace(/^Bottleneck:/, 'the bottleneck is')
    .replace(/^No bottleneck/, 'there is no bottleneck')
    .replace(/^./, (first) => first.toLowerCase())}`;

/**
 * Returns text such as `Bottleneck: the seats database. Its connection pool (10) ran out at 14 s. Error
 * rate: 31%`.
 */
function describeBottleneck(
  design: Design,
  run: DesignRunMetrics,
  { bottleneck, affected }: BottleneckAnalysis,
  results: readonly DesignTargetResult[],
): string {
  const metrics = requireDefined(
    run.components.find((c) => c.name === bottleneck.name),
    "the bottleneck's metrics",
  );
  const component = getDesignComponent(design, bottleneck.name);
  return `Bottleneck: ${describeComponent(component)}. ${describeCause(bottleneck, metrics, run, design)}${describeAffected(bottleneck, affected)}. ${describeImpact(bottleneck, run, results)}`;
}

function describeAbsorbedBacklog(design: Design, run: DesignRunMetrics, { name }: ComponentFailure): string {
  const oldestMs = run.components.find((c) => c.name === name)?.messages?.maxAgeMs ?? 0;
  return `Excess load was buffered in ${describeComponent(getDesignComponent(design, name))}, where messages waited up to ${formatDuration(oldestMs)}. ${describeAvailabilityAndLatency(run)}`;
}

const describeAvailabilityAndLatency = (run: DesignRunMetrics): string =>
  `Availability was ${formatFractionAsPercent(computeSuccessRate(run))} and p99 latency was ${formatDuration(Math.max(...run.clients.map((c) => c.latency.p99)))}`;

/** Adds the component's type unless its name already implies one, as `orders-db` does. */
const describeComponent = ({ name, kind }: DesignComponent): string =>
  kind === 'external' || inferComponentKindFromName(name) !== undefined
    ? name
    : `the ${name} ${kind === 'kafka' ? 'Kafka cluster' : formatComponentKind(kind)}`;

function describeAffected({ cause }: ComponentFailure, affected: readonly ComponentFailure[]): string {
  const names = affected.map(({ name }) => name);
  if (names.length === 0) return '';
  return `, ${cause === 'saturated' ? 'and requests backed up into' : 'which also affected'} ${names.length > 2 ? `${names[0]} and ${names.length - 1} other components` : names.join(' and ')}`;
}

/**
 * Describes the impact on users. Behind a queue, requests still succeed, so the impact is the age of the
 * messages.
 */
function describeImpact(
  { cause }: ComponentFailure,
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): string {
  const errorRate = 1 - computeSuccessRate(run);
  if (errorRate > 0.0005) return `Error rate: ${formatFractionAsPercent(errorRate)}`;
  const isMissed = (kind: string) =>
    results.some((result) => result.target.kind === kind && !result.isMetAsSimulated);
  if (cause === 'backlog' || isMissed('latency') || !isMissed('message-age')) return describeTailLatency(run);
  return `Messages waited up to ${formatDuration(Math.max(...run.components.map((c) => c.messages?.maxAgeMs ?? 0)))}`;
}

/** Returns the share of all requests (0 to 1) that were answered. */
export const computeSuccessRate = ({ clients }: DesignRunMetrics): number =>
  sumBy(clients, (c) => c.succeeded) /
  Math.max(
    1,
    sumBy(clients, (c) => c.sent),
  );

const describeTailLatency = ({ clients }: DesignRunMetrics): string =>
  `The p99 latency was ${formatDuration(Math.max(...clients.map((c) => c.latency.p99)))}`;

/**
 * The time includes the warm-up, as it does in the charts and in faults. It is undefined if the component
 * failed from the start.
 */
export const getOnsetMs = (
  { atMs }: ComponentFailure,
  { warmUpSeconds, seconds }: DesignRunMetrics,
): number | undefined => (atMs / 1000 - warmUpSeconds > seconds * 0.03 ? atMs : undefined);

function describeCause(
  failure: ComponentFailure,
  metrics: DesignComponentMetrics,
  run: DesignRunMetrics,
  design: Design,
): string {
  const component = getDesignComponent(design, failure.name);
  const onsetMs = getOnsetMs(failure, run);
  const onset = onsetMs === undefined ? '' : ` at ${formatDuration(onsetMs)}`;
  const arrivalRate = formatRequestRate(metrics.requestCount / run.seconds);
  const throughput = formatRequestRate(metrics.completed / run.seconds);
  if (component.kind === 'websocket' && failure.cause === 'saturated' && metrics.waiting.max === 0)
    return describeConnectionShortage(component, metrics, onset);
  switch (failure.cause) {
    case 'saturated':
      return `${describeSaturation(component, metrics)}${onset}${describeDownstreamWait(metrics, run, design)}${metrics.requestCount > 1.03 * metrics.completed ? `, limiting throughput to ${throughput} of ${arrivalRate}` : ''}`;
    case 'throttled':
      return `${hasHotPartition(component) ? 'Its hottest partition' : 'It'} hit its rate limit${onset} and throttled ${formatFractionAsPercent(metrics.throttled / Math.max(1, metrics.requestCount))} of its ${arrivalRate} load`;
    case 'errors':
      return `It started failing${onset} and returned errors for ${formatFractionAsPercent(metrics.errors / Math.max(1, metrics.requestCount))} of its requests${describeShortTimeout(metrics, run, design)}`;
    case 'backlog':
      return `Its consumers fell behind${onset} under a load of ${arrivalRate}, and messages waited up to ${formatDuration(metrics.messages?.maxAgeMs ?? 0)}`;
    case 'down':
      return metrics.series.instances.includes(0)
        ? `It went down${onset}`
        : `It lost most of its instances${onset}`;
  }
}

/** Names a timeout that is shorter than what its callee typically takes. */
function describeShortTimeout(
  { name }: DesignComponentMetrics,
  run: DesignRunMetrics,
  design: Design,
): string {
  for (const { from, to, timeout } of design.calls) {
    const medianMs = run.components.find((callee) => callee.name === to)?.latency.p50 ?? 0;
    if (from === name && timeout !== undefined && timeout < medianMs)
      return `, because its ${formatDuration(timeout)} timeout is below the ${formatDuration(medianMs)} median of ${to}`;
  }
  return '';
}

/** Checks whether one key's share of the requests makes a partition's limit the first to be reached. */
const hasHotPartition = ({ kind, settings: { keys } }: DesignComponent): boolean =>
  (kind === 'dynamodb' || kind === 'stream') &&
  typeof keys === 'object' &&
  /^hot:(?!0$)[^:]+$/.test(keys.text);

function describeConnectionShortage(
  { settings }: DesignComponent,
  { series }: DesignComponentMetrics,
  onset: string,
): string {
  const demand = Number(settings.connections);
  const capacity = Math.min(...series.instances) * Number(settings.maxConnections);
  return capacity < demand
    ? `It had room for only ${capacity.toLocaleString('en-US')} of ${demand.toLocaleString('en-US')} connections${onset}`
    : `It lost an instance${onset}, and messages failed until the reconnect storm was over`;
}

/** Slots may be occupied by requests that wait for a callee, even one with spare capacity. */
function describeDownstreamWait(
  { name, latency, requestCount }: DesignComponentMetrics,
  run: DesignRunMetrics,
  design: Design,
): string {
  const waits = run.calls
    .filter((call, i) => call.from === name && !getElementOrThrow(design.calls, i).async)
    .map(({ to, firstAttempts }) => {
      const callee = run.components.find((c) => c.name === to);
      return { to, ms: (firstAttempts * (callee?.latency.mean ?? 0)) / Math.max(1, requestCount) };
    });
  const longestWait = waits.toSorted((a, b) => b.ms - a.ms)[0];
  return longestWait && longestWait.ms > 0.6 * latency.mean ? ` while waiting for ${longestWait.to}` : '';
}

/** Load counts as uneven if the average instance has less than this share of the busiest one's. */
const UNEVEN_LOAD_RATIO = 0.7;

/** Cores and row locks come first, because requests that wait for them also use up the slots. */
function describeSaturation(
  { kind, settings: { instances, concurrency, connections, shards, capacity } }: DesignComponent,
  { saturatedResource, cpu }: DesignComponentMetrics,
): string {
  if (saturatedResource === 'row-lock') return 'Lock contention on its hottest row serialized its writes';
  if (saturatedResource === 'cpu' && cpu !== undefined) {
    const resource = kind === 'cache' ? 'single thread was' : capacity ? 'stated capacity was' : 'CPUs were';
    return cpu.mean < UNEVEN_LOAD_RATIO * cpu.busiest
      ? `While the average node was ${Math.round(cpu.mean * 100)}% busy, its hottest node’s ${resource} saturated`
      : `Its ${resource} saturated`;
  }
  if (typeof connections === 'number' && typeof shards === 'number' && shards > 1)
    return `The connection pool (${formatRoundedCount(connections)}) of its busiest shard ran out`;
  if (typeof connections === 'number')
    return `Its connection pool (${formatRoundedCount(connections)}) ran out`;
  if (typeof instances === 'number' && typeof concurrency === 'number')
    return `It reached its concurrency limit (${formatRoundedCount(instances * concurrency)})`;
  return 'It reached 100% utilization';
}

/** Describes a run without a bottleneck, including the component that is closest to saturation. */
function describeHealthyRun(
  design: Design,
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): string {
  const failed = results.filter(({ isMetAsSimulated }) => !isMetAsSimulated);
  const worst = failed.find(({ status }) => status === 'missed') ?? failed[0];
  if (worst !== undefined) return explainMissWithoutBottleneck(design, run, worst);
  const busiest = run.components.reduce((a, b) => (b.utilization > a.utilization ? b : a));
  return `No bottleneck. ${describeAvailabilityAndLatency(run)}. The busiest component is ${busiest.name}, at ${Math.round(busiest.utilization * 100)}% utilization`;
}

function explainMissWithoutBottleneck(
  design: Design,
  run: DesignRunMetrics,
  { target, description, observed, status, isInDoubt, measured }: DesignTargetResult,
): string {
  const isLatency = target.kind === 'latency' || target.kind === 'mean-latency';
  const [slowest] = computeOwnLatencyByComponent(design, run);
  if (isLatency && slowest !== undefined && measured !== undefined && measured.value > target.ms)
    return `Latency is too high, although no component is saturated. The slowest is ${slowest.name}, at ${formatDuration(slowest.ms)} per request${describeTailAmplification(getDesignComponent(design, slowest.name))}`;
  const outcome = status === 'missed' || isInDoubt ? `was missed: ${observed}` : 'was missed in some runs';
  const cause = isLatency || target.kind === 'availability' ? describeMainErrorSource(run) : '';
  return `${description} ${outcome}${cause}`;
}

const describeTailAmplification = ({ kind, settings: { shards } }: DesignComponent): string =>
  kind === 'search' && Number(shards) > 1
    ? `, because each query waits for the slowest of ${shards} shards`
    : '';

/** Names the most frequent type of failure as a sentence to append, or returns nothing if no request failed. */
function describeMainErrorSource({ clients, components, calls }: DesignRunMetrics): string {
  const sources: (readonly [count: number, description: string])[] = [
    ...components.flatMap(({ name, errors, refused, throttled }) => [
      [throttled, `requests that ${name} throttled`] as const,
      [refused, `requests that ${name} rejected because its queue was full`] as const,
      [errors, `errors in ${name}`] as const,
    ]),
    ...calls.map(({ from, to, timedOut }) => [timedOut, `timeouts of calls from ${from} to ${to}`] as const),
    ...clients.map(({ name, failed }) => [failed.timedOut, `timeouts at ${name}`] as const),
  ];
  const [count = 0, description] = sources.toSorted((a, b) => b[0] - a[0])[0] ?? [];
  return count > 0 ? `. Most failures were ${description}` : '';
}

/** A stale read rate below this value is not worth a warning. */
const STALE_READ_THRESHOLD = 0.0005;

/** Returns one sentence for each important finding of the run that no target covers. */
export function collectDesignRunWarnings({
  design,
  runs,
}: Pick<MultiSeedDesignTrial, 'design' | 'runs'>): readonly string[] {
  const [run] = runs;
  const hasStaleTarget = design.targets.some(({ kind }) => kind === 'stale-reads');
  const staleWarnings = run.components.flatMap(({ name, replicas }) =>
    !hasStaleTarget && replicas !== undefined && computeStaleReadRate(replicas) >= STALE_READ_THRESHOLD
      ? [
          `${formatFractionAsPercent(computeStaleReadRate(replicas))} of reads from the \`${name}\` replicas were stale. If that matters, add an SLO such as \`at most 1% stale reads\`.`,
        ]
      : [],
  );
  return [...staleWarnings, ...describeDuplicateWork(design, run)];
}
