import type {
  CorrectnessProperty,
  LiveSimulationState,
  MetricDefinitions,
  MetricsCollector,
  PropertyMonitor,
  RunMetrics,
} from '@quorum/sim';
import type { AsyncInvocationStates } from './events/roles.ts';
import type { LambdaFunctionParams } from './params.ts';
import type { LambdaRequestStates } from './requests/roles.ts';

/** Properties and metrics that apply to every invocation, whatever its source. */

/** A run has the roles of only one of the two variants that share these checks. */
type InvocationStates = Partial<LambdaRequestStates & AsyncInvocationStates>;

/** Returns the auditor and statistics, which are kept by whichever node of the run plays Lambda itself. */
const getRecorders = (world: LiveSimulationState<InvocationStates>) =>
  (world.getState('front') ?? world.getState('fleet') ?? world.getState('function'))?.runtime;

/** Creates a monitor that checks the audit at every sample and state event, and at the end of the run. */
const createAuditMonitor = (name: string): (() => PropertyMonitor<InvocationStates>) => {
  const findViolation = (world: LiveSimulationState<InvocationStates>) =>
    getRecorders(world)?.audit.violations.get(name);
  return () => ({
    event: (e, world) => (e.kind === 'sample' || e.kind === 'state' ? findViolation(world) : undefined),
    end: findViolation,
  });
};

export const invocationProperties: Readonly<
  Record<string, CorrectnessProperty<LambdaFunctionParams, InvocationStates>>
> = {
  'concurrency limit respected': {
    kind: 'always',
    description:
      'In-flight requests and a function’s execution environments never exceed the concurrency limit (Lambda quotas).',
    monitor: createAuditMonitor('concurrency limit respected'),
  },
  'one request per environment': {
    kind: 'always',
    description:
      'An execution environment never handles two requests at once (Understanding Lambda function scaling).',
    monitor: createAuditMonitor('one request per environment'),
  },
  'every request is accounted for': {
    kind: 'always',
    description: 'Every request has finished, is in flight, or was throttled with a 429.',
    monitor: createAuditMonitor('every request is accounted for'),
  },
  'scaling rate respected': {
    kind: 'always',
    description:
      'Execution environments are added no faster than the scaling rate allows (Lambda scaling behavior).',
    monitor: createAuditMonitor('scaling rate respected'),
  },
  'reserved concurrency respected': {
    kind: 'always',
    description:
      'The function never exceeds its reserved concurrency, and other functions never use it (Configuring reserved concurrency).',
    isChecked: (params) => params.reserved >= 0,
    monitor: createAuditMonitor('reserved concurrency respected'),
  },
  'provisioned environments stay warm': {
    kind: 'always',
    description:
      'No request has a cold start while a provisioned environment is available (Configuring provisioned concurrency).',
    isChecked: (params) => params.provisioned > 0,
    monitor: createAuditMonitor('provisioned environments stay warm'),
  },
  'a cold start occurs': {
    kind: 'sometimes',
    description: 'A request arrives when no environment is idle.',
    monitor: () => ({
      end: (world) => ((getRecorders(world)?.stats.coldStarts ?? 0) > 0 ? 'cold' : undefined),
    }),
  },
  'a request is throttled': {
    kind: 'sometimes',
    description: 'A request is throttled with a 429.',
    monitor: () => ({
      end: (world) => ((getRecorders(world)?.stats.throttled ?? 0) > 0 ? '429' : undefined),
    }),
  },
};

export const invocationMetrics = {
  cold_share: {
    title: 'cold starts',
    unit: 'share',
    description: 'fraction of served requests that had a cold start',
  },
  throttled_share: {
    title: 'requests throttled',
    unit: 'share',
    description: 'fraction of requests throttled with a 429',
  },
  requests: { unit: 'requests', description: 'requests received after the warm-up' },
  served: { unit: 'requests', description: 'requests that ran in an execution environment' },
  cold_starts: { unit: 'requests', description: 'requests that had a cold start' },
  throttled_concurrency: {
    unit: 'requests',
    description: 'requests throttled by the account concurrency limit or by reserved concurrency',
  },
  throttled_scaling: {
    unit: 'requests',
    description: 'requests throttled because environments could not be added fast enough',
  },
  throttled_rate: {
    unit: 'requests',
    description: 'requests throttled because the request rate exceeded ten times the concurrency limit',
  },
  latency_mean_ms: { unit: 'ms', description: 'mean latency of served requests, including cold starts' },
  latency_p50_ms: {
    title: 'median latency',
    unit: 'ms',
    description: 'median latency of served requests (accurate to 1%)',
  },
  latency_p90_ms: { unit: 'ms', description: 'p90 latency (accurate to 1%)' },
  latency_p99_ms: { title: 'p99 latency', unit: 'ms', description: 'p99 latency (accurate to 1%)' },
  latency_p999_ms: { unit: 'ms', description: 'p99.9 latency (accurate to 1%)' },
  concurrency_peak: {
    title: 'peak concurrency',
    unit: 'requests in flight',
    description: 'peak concurrency, including other functions',
  },
  concurrency_mean: { unit: 'requests in flight', description: 'concurrency averaged over time' },
  spillover_share: {
    unit: 'share',
    description: 'fraction of served requests that spilled over provisioned concurrency',
  },
  neighbour_throttled_share: {
    title: 'other function’s requests throttled',
    unit: 'share',
    description: 'fraction of the other function’s requests throttled with a 429',
  },
  timed_out: { unit: 'requests', description: 'requests that hit the function timeout' },
} satisfies MetricDefinitions;

export const collectInvocationMetrics = (world: LiveSimulationState<InvocationStates>) => {
  const account = getRecorders(world);
  return account?.stats.toMetrics(world.now, account.audit.peak);
};

export const createInvocationMetricsCollector = () =>
  ({
    end: collectInvocationMetrics,
  }) satisfies MetricsCollector<InvocationStates>;

export type InvocationMetrics = RunMetrics<typeof invocationMetrics, typeof createInvocationMetricsCollector>;
