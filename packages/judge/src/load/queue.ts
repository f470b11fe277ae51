/**
 * The Load test's queue model: one first-in, first-out queue in front of servers that take the same time for every
 * request, followed by delays at which nothing waits. With Poisson arrivals, this is an M/D/c queue.
 */
import { createRandomStream, type DistributionSampler } from '@quorum/sim';
import { requireDefined } from '@quorum/util';

/** Every run has this many requests, whatever the real rate, which puts 30 of them beyond the 99th percentile. */
const REQUEST_COUNT = 3000;

/** Something that takes time even when nothing is busy. */
export interface Delay {
  /** In milliseconds. */
  readonly time: DistributionSampler;
  /** The share (0 to 1) of the requests that have this delay. */
  readonly share: number;
}

/** Servers that keep up. Requests arrive at random, so those that come close together wait. */
export interface SteadyQueue {
  /** The work that arrives, as a share (0 to 1) of what the servers can do. */
  readonly utilization: number;
  readonly servers: number;
  /** How long one request keeps a server. */
  readonly holdMs: number;
  /** The share (0 to 1) of the requests that need a server. */
  readonly share: number;
}

/** Servers that fall behind for as long as a spike lasts. */
export interface OverloadedQueue {
  /** The work that arrives, as a multiple of what the servers can do. */
  readonly utilization: number;
  readonly seconds: number;
}

export type Queue = SteadyQueue | OverloadedQueue;

/**
 * Returns a function that gives the wait of each request in turn, starting with idle servers. Every request takes the same time, so the servers
 * are used in rotation. The requests stand for all the work that competes with them, and arrive at the rate of that work.
 */
function createSteadyWaits({ utilization, servers, holdMs, share }: SteadyQueue, random: () => number) {
  const meanGapMs = holdMs / (servers * utilization);
  const freeAtMs: number[] = [];
  let nowMs = 0;
  let turn = 0;
  return (): number => {
    if (random() >= share) return 0;
    nowMs -= meanGapMs * Math.log(1 - random());
    const server = turn++ % servers;
    const startMs = Math.max(nowMs, freeAtMs[server] ?? 0);
    freeAtMs[server] = startMs + holdMs;
    return startMs - nowMs;
  };
}

/** A request that arrives t seconds into a spike finds (utilization − 1) × t seconds of work ahead of it. */
function createBacklogWaits({ utilization, seconds }: OverloadedQueue) {
  let arrivals = 0;
  return (): number => (utilization - 1) * seconds * 1000 * (arrivals++ / REQUEST_COUNT);
}

/**
 * Simulates requests that wait in a queue and then take some delays. The time at the server is not added, because it is
 * one of the delays.
 *
 * @param queue Without one, nothing waits.
 * @returns The time that each request took, in milliseconds and in rising order.
 */
export function simulateLatencies(
  delays: readonly Delay[],
  queue: Queue | undefined,
  seed: number,
): Float64Array {
  const latencies = new Float64Array(REQUEST_COUNT);
  const addToEach = (getMs: () => number) => {
    for (let i = 0; i < REQUEST_COUNT; i++) latencies[i] = (latencies[i] ?? 0) + getMs();
  };
  if (queue)
    addToEach(
      'servers' in queue
        ? createSteadyWaits(queue, createRandomStream(seed, 'arrivals'))
        : createBacklogWaits(queue),
    );
  // The delays have a stream of their own, so a busier queue can never make the same delays look shorter.
  const random = createRandomStream(seed, 'delays');
  let fixedMs = 0;
  for (const { time, share } of delays) {
    if (share === 1 && time.min === time.mean) fixedMs += time.mean;
    else addToEach(() => (random() < share ? time.sample(random) : 0));
  }
  addToEach(() => fixedMs);
  return latencies.sort();
}

/** Returns the 99th percentile of `simulateLatencies`, in milliseconds. */
export const simulateP99 = (delays: readonly Delay[], queue: Queue | undefined, seed: number): number =>
  requireDefined(simulateLatencies(delays, queue, seed)[Math.ceil(0.99 * REQUEST_COUNT) - 1], 'the p99');
