import {
  booleanParam,
  createNetworkParams,
  distributionParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const params = {
  replicas: intParam({ description: 'number of replicas', default: 4, min: 3, max: 13, unit: 'nodes' }),
  f: intParam({
    description: 'number of Byzantine replicas to tolerate, which requires 3f + 1 replicas',
    default: 1,
    min: 0,
    max: 4,
    unit: 'nodes',
  }),
  unsafe: booleanParam({ description: 'allow fewer than 3f + 1 replicas', default: false }),
  ...createNetworkParams({ latency: 'uniform:5:11' }),
  timeout: numberParam({
    description:
      'how long a backup waits for a request to execute before starting a view change (doubles with each attempt)',
    default: 100,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  checkpoint: intParam({
    description: 'number of requests between checkpoints; the log holds at most two such intervals',
    default: 8,
    min: 1,
    max: 1000,
    unit: 'requests',
  }),
  clients: intParam({
    description: 'number of clients, each with one request in flight at a time',
    default: 2,
    min: 1,
    max: 9,
    unit: 'clients',
  }),
  think: distributionParam({
    description: 'client think time between operations',
    default: 'uniform:40:120',
  }),
  writes: fractionParam('fraction of operations that are writes', 0.6),
  retry: numberParam({
    description: 'how long a client waits before broadcasting its request to all replicas',
    default: 80,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  duration: numberParam({ description: 'length of the run', default: 500, min: 10, max: 20_000, unit: 'ms' }),
} as const;

export type PbftParams = ParamValues<typeof params>;

/**
 * Any two quorums of this size share more than f replicas, so at least one honest one. That is 2f + 1 out of
 * 3f + 1. The size is capped at the number that can respond while f are silent, which is why smaller clusters
 * are unsafe.
 */
export const getPbftQuorumSize = (params: PbftParams): number =>
  Math.min(Math.ceil((params.replicas + params.f + 1) / 2), Math.max(1, params.replicas - params.f));

export const hasEnoughPbftReplicas = (params: PbftParams): boolean => params.replicas >= 3 * params.f + 1;

export function validatePbftParams(params: PbftParams): string | undefined {
  if (!hasEnoughPbftReplicas(params) && !params.unsafe)
    return `replicas=${params.replicas} cannot tolerate f=${params.f}. With fewer than ${3 * params.f + 1} replicas, two quorums might overlap only in Byzantine replicas. Set unsafe=on to run it anyway.`;
  if (params.retry > params.timeout * 10)
    return `retry (${params.retry} ms) must be at most ten times timeout (${params.timeout} ms), or backups will not find out that the primary is ignoring a request.`;
  return undefined;
}
