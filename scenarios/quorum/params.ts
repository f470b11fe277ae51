import {
  booleanParam,
  choiceParam,
  distributionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

const defineLatencyParam = (what: string, defaultValue: string) =>
  distributionParam({ description: what, default: defaultValue, max: 60_000 });

export const quorumParams = {
  n: intParam({
    description: 'replication factor; every write is sent to all N replicas',
    default: 3,
    min: 1,
    max: 9,
  }),
  r: intParam({
    description: 'read quorum: the number of responses that a read waits for',
    unit: 'replicas',
    default: 1,
    min: 1,
    max: 9,
  }),
  w: intParam({
    description: 'write quorum: the number of acknowledgments needed to commit a write',
    unit: 'replicas',
    default: 1,
    min: 1,
    max: 9,
  }),
  writeLatency: defineLatencyParam(
    'one-way latency of a write request, sampled per replica and operation (W in WARS)',
    'exp:20',
  ),
  ackLatency: defineLatencyParam('one-way latency of a write acknowledgment (A in WARS)', 'exp:4'),
  readLatency: defineLatencyParam('one-way latency of a read request (R in WARS)', 'exp:4'),
  replyLatency: defineLatencyParam('one-way latency of a read response (S in WARS)', 'exp:4'),
  readAfter: numberParam({
    description: 'time from the last commit to the start of the read',
    unit: 'ms',
    default: 5,
    min: 0,
    max: 60_000,
  }),
  writes: intParam({ description: 'number of sequential writes', default: 1, min: 1, max: 6 }),
  writeEvery: numberParam({
    description: 'time between the starts of consecutive writes',
    unit: 'ms',
    default: 60,
    min: 1,
    max: 60_000,
  }),
  writers: intParam({ description: 'number of clients that take turns writing', default: 1, min: 1, max: 3 }),
  readers: intParam({
    description: 'number of additional clients that read from the start of the run',
    default: 0,
    min: 0,
    max: 3,
  }),
  reads: intParam({
    description: 'reads per reader, or by the last writer if there are no readers',
    default: 1,
    min: 1,
    max: 10,
  }),
  readEvery: numberParam({
    description: 'time from the end of one read to the start of the next',
    unit: 'ms',
    default: 30,
    min: 0,
    max: 60_000,
  }),
  versions: choiceParam({
    description:
      'how writes are versioned: clock uses the client’s wall clock (last write wins), and ask queries R replicas and increments the highest version',
    choices: ['clock', 'ask'],
    default: 'clock',
  }),
  readRepair: booleanParam({
    description: 'whether a read repairs stale replicas, including those that respond late',
    default: false,
  }),
  writeBack: booleanParam({
    description:
      'whether a read writes its result back to W replicas before returning (Attiya, Bar-Noy & Dolev)',
    default: false,
  }),
  sloppy: booleanParam({
    description: 'whether to use a sloppy quorum, in which a fallback node replaces an unresponsive replica',
    default: false,
  }),
  spares: intParam({ description: 'number of fallback nodes', unit: 'nodes', default: 0, min: 0, max: 5 }),
  suspectAfter: numberParam({
    description: 'timeout after which a replica is presumed down (with sloppy=on)',
    unit: 'ms',
    default: 25,
    min: 1,
    max: 60_000,
  }),
  handoff: numberParam({
    description: 'how often a fallback node attempts hinted handoff; 0 disables it',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 60_000,
  }),
  timeout: numberParam({
    description: 'operation timeout; 0 disables it',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 60_000,
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run for read repair and hinted handoff',
    unit: 'ms',
    default: 100,
    min: 0,
    max: 60_000,
  }),
};

export type QuorumParams = ParamValues<typeof quorumParams>;

/** The simulation time at which the first operation starts. */
export const FIRST_OPERATION_AT_MS = 5;

/** Returns whether every read quorum intersects every write quorum (r + w > n). */
export const doQuorumsOverlap = (params: QuorumParams): boolean => params.r + params.w > params.n;

/**
 * Returns whether write timestamps follow real time. That holds for a single writer, or when writers first
 * query an overlapping quorum.
 */
export const doWriteStampsFollowRealTime = (params: QuorumParams): boolean =>
  params.versions === 'ask' ? doQuorumsOverlap(params) : params.writers === 1;

export function validateQuorumParams(params: QuorumParams): string | undefined {
  for (const name of ['r', 'w'] as const)
    if (params[name] > params.n)
      return `${name} (${params[name]}) must be at most n (${params.n}), because only ${params.n} replica${params.n === 1 ? '' : 's'} can respond.`;
  if (params.sloppy && params.spares === 0)
    return 'sloppy=on needs fallback nodes. Set spares to 1 or more, or use sloppy=off.';
  if (params.handoff > 0 && !params.sloppy)
    return 'handoff requires sloppy=on, because only a sloppy quorum creates hints.';
  return undefined;
}
