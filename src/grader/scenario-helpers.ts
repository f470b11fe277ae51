import type { Actor, NetworkConfig, PlannedFault, SimulationRun } from '@quorum/sim';
import {
  createNetworkParams,
  distributionParam,
  getNetworkConfig,
  type NodeContext,
  numberParam,
  type ParamValues,
  parseDistribution,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow, truncate } from '@quorum/util';

/**
 * This file has what the exercises' scenarios share: network and disk parameters, fault
 * schedules and the presentation of failures.
 */

/** Defines the network and disk parameters for a run of the given default length. */
export const defineNetworkAndDiskParams = (durationMs: number, fsync = 'uniform:1:4') => ({
  ...createNetworkParams({ latency: 'uniform:5:15' }),
  fsync: distributionParam({ description: 'latency of a disk write', default: fsync }),
  duration: numberParam({
    description: 'duration of the run',
    default: durationMs,
    min: 1,
    max: 600_000,
    unit: 'ms',
  }),
});

/** The parameter of a scenario whose runs can end with an audit of what was acknowledged. */
export const auditParams = {
  audit: numberParam({
    description: 'time after the end of the run in which clients only read back what was acknowledged',
    default: 0,
    min: 0,
    max: 60_000,
    unit: 'ms',
  }),
};

/** Returns whether a client should now be reading back what was acknowledged. */
export const isAuditing = ({ uptimeUs, params }: NodeContext<{ readonly duration: number }>): boolean =>
  uptimeUs > params.duration * US_PER_MS;

// This is an interface because type inference would take a type alias for the scenario's complete set of
// parameters.
export interface NetworkAndDiskParams extends ParamValues<ReturnType<typeof defineNetworkAndDiskParams>> {}

interface NetworkParams
  extends Pick<NetworkAndDiskParams, 'latency'>,
    Partial<Omit<NetworkAndDiskParams, 'latency'>> {}

export const createExerciseNetwork = (params: NetworkParams): NetworkConfig => ({
  ...getNetworkConfig(params),
  disk: params.fsync,
});

/**
 * Returns a network factory in which clients have a fixed latency to every node, so their requests arrive in
 * the order in which they were sent.
 */
export const createFixedClientLatencyNetwork = (latencyMs: number, role = 'client') => {
  const near = { [role]: parseDistribution(`fixed:${latencyMs}`) };
  return (params: NetworkParams): NetworkConfig => ({
    ...createExerciseNetwork(params),
    latencyByRole: near,
  });
};

/**
 * A slow node cannot be told from a dead one, so progress is required only if messages arrive reliably and
 * quickly. A slow disk counts as a slow network, because messages wait for earlier writes.
 */
export const isNetworkReliableAndFast = (params: NetworkAndDiskParams): boolean =>
  params.loss === 0 && params.latency.mean <= 20 && params.fsync.mean <= 5;

/** Creates actors named with a prefix and a number, such as `n1` and `n2`. */
export const createNumberedActors = (prefix: string, count: number, role: string): Actor[] =>
  Array.from({ length: count }, (_, i) => ({ id: `${prefix}${i + 1}`, role }));

/** Crashes the nodes together and restarts them after `durationMs`. */
export const planCrashAndRestart = (
  atMs: number,
  durationMs: number,
  nodes: readonly string[],
): PlannedFault[] => [
  { at: atMs, fault: 'crash', nodes },
  { at: atMs + durationMs, fault: 'restart', nodes },
];

/** Crashes the nodes one after another and restarts each after 5 ms. */
export const planRollingReboots = (
  fromMs: number,
  intervalMs: number,
  toMs: number,
  nodes: readonly string[],
): PlannedFault[] =>
  Array.from({ length: Math.floor((toMs - fromMs) / intervalMs) }, (_, i) =>
    planCrashAndRestart(fromMs + i * intervalMs, 5, [getElementOrThrow(nodes, i % nodes.length)]),
  ).flat();

/** Partitions the nodes from the other nodes in the timeline for `durationMs`. */
export const planNetworkPartition = (
  atMs: number,
  durationMs: number,
  nodes: readonly string[],
): PlannedFault[] => [
  { at: atMs, fault: 'partition', groups: [nodes, ['@rest']] },
  { at: atMs + durationMs, fault: 'heal' },
];

/** Formats a value from a submission as JSON, truncated to fit into a sentence. */
export function formatSubmissionValue(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return truncate(text, 40);
}

/**
 * Returns a headline function for violations of the form `what happened: the evidence`. It uses the first
 * half, or `successHeadline` if every property held.
 */
export const createViolationHeadlineGetter =
  (successHeadline: string) =>
  (run: SimulationRun): string =>
    run.verdicts.find((v) => !v.holds)?.detail.split(': ')[0] ?? successHeadline;
