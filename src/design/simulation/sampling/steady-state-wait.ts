/** Computes from queueing theory how long requests wait at a resource that is keeping up with its load. */
import type { LoadBalancingPolicy } from '../../model/mechanisms/station.ts';

/** The formulas diverge at full utilization, where the backlog of a `FluidQueue` takes over. */
const MAX_UTILIZATION = 0.98;
/** Above this many servers, the Erlang C formula is replaced by its limit for large pools. */
const MAX_EXACT_SERVERS = 256;
/** With this many standard deviations of spare servers, practically no request waits. */
const AMPLE_MARGIN = 5;

/** The queue of each of several identical instances. */
export interface InstanceQueue {
  /** The slots, cores or locks of one instance. */
  readonly servers: number;
  /** The share of the time (0 to 1, or more under overload) that a server is needed. */
  readonly utilization: number;
  readonly meanServiceUs: number;
  /** The variance of the service time divided by its squared mean: 0 if constant and 1 if exponential. */
  readonly serviceVariability: number;
  readonly instanceCount: number;
  readonly balancing: LoadBalancingPolicy;
}

/** A request waits with this probability, and then for an exponentially distributed time with this mean. */
export interface WaitDistribution {
  readonly probability: number;
  readonly meanUs: number;
}

export const NO_WAIT: WaitDistribution = { probability: 0, meanUs: 0 };

export function drawWaitUs({ probability, meanUs }: WaitDistribution, rng: () => number): number {
  if (probability === 0) return 0;
  const draw = rng();
  return draw < probability ? meanUs * Math.log(probability / (draw || probability)) : 0;
}

/**
 * The result is exact for random routing and exponential service times (M/M/c). Other service times use the
 * approximation of Allen and Cunneen, and least-outstanding routing acts as one shared queue.
 */
export function computeSteadyStateWait(queue: InstanceQueue): WaitDistribution {
  const { servers, meanServiceUs, serviceVariability, instanceCount, balancing } = queue;
  const utilization = Math.min(MAX_UTILIZATION, queue.utilization);
  if (!(utilization > 0) || (1 - utilization) * Math.sqrt(servers) > AMPLE_MARGIN) return NO_WAIT;
  if (balancing === 'two-choices' && instanceCount > 2) {
    const { probability, position } = solveTwoChoices(servers, utilization);
    return { probability, meanUs: ((position * meanServiceUs) / servers) * ((1 + serviceVariability) / 2) };
  }
  const isShared = balancing === 'two-choices' || balancing === 'least-outstanding';
  const pooledServers = isShared ? servers * instanceCount : servers;
  // Taking every nth request of a Poisson stream divides the variability of the gaps by n.
  const turns = balancing === 'round-robin' ? instanceCount : 1;
  const arrivalVariability = 1 / turns;
  const decay = solveQueueDecay(utilization, turns);
  // Smoother arrivals act like a larger pool at the same utilization (Hayward's approximation).
  const equivalentServers = Math.round((2 * pooledServers) / (1 + arrivalVariability));
  return {
    probability: pooledServers === 1 ? decay : computeErlangC(equivalentServers, utilization),
    meanUs:
      (meanServiceUs / (pooledServers * (1 - decay))) *
      ((arrivalVariability + serviceVariability) / (arrivalVariability + 1)),
  };
}

/**
 * Returns the factor by which each further place in the queue is less likely to be occupied, for an instance that
 * gets every `turns`th request. It is the root of the GI/M/c equation (Kendall 1953) for Erlang arrivals.
 */
function solveQueueDecay(utilization: number, turns: number): number {
  if (turns === 1) return utilization;
  let [low, high] = [0, utilization];
  for (let step = 0; step < 16; step++) {
    const middle = (low + high) / 2;
    if ((1 + (1 - middle) / (turns * utilization)) ** -turns > middle) low = middle;
    else high = middle;
  }
  return low;
}

/** Returns the probability that a request finds every server busy. */
function computeErlangC(servers: number, utilization: number): number {
  const margin = (1 - utilization) * Math.sqrt(servers);
  if (margin > AMPLE_MARGIN) return 0;
  // The probability depends almost only on the margin (Halfin and Whitt 1981), so a smaller pool can stand in.
  if (servers > MAX_EXACT_SERVERS)
    return computeErlangC(MAX_EXACT_SERVERS, 1 - margin / Math.sqrt(MAX_EXACT_SERVERS));
  const load = servers * utilization;
  let blocking = 1;
  for (let n = 1; n <= servers; n++) blocking = (load * blocking) / (n + load * blocking);
  return blocking / (1 - utilization * (1 - blocking));
}

/**
 * Solves the mean-field model of "the power of two choices" (Mitzenmacher 1996) for instances with several slots.
 * If s(k) is the share of instances that hold at least k requests, a request joins such an instance with
 * probability s(k)², and the flows between neighboring values of k balance.
 *
 * @returns The probability of waiting, and the mean queue position of the requests that wait.
 */
function solveTwoChoices(servers: number, utilization: number): { probability: number; position: number } {
  const load = servers * utilization;
  const isTooHigh = (fullShare: number): boolean => {
    let [share, above] = [fullShare, utilization * fullShare ** 2];
    for (let k = servers; k > 0 && share <= 1; k--)
      [share, above] = [Math.sqrt(share ** 2 + (k * (share - above)) / load), share];
    return share > 1;
  };
  let [low, high] = [0, 1];
  for (let step = 0; step < 12; step++) {
    const middle = (low + high) / 2;
    if (isTooHigh(middle)) high = middle;
    else low = middle;
  }
  if (low === 0) return { probability: 0, position: 0 };
  let meanPosition = 0;
  for (let share = low; share > 1e-6; share = utilization * share ** 2) meanPosition += share ** 2;
  return { probability: low ** 2, position: meanPosition / low ** 2 };
}

/**
 * Returns the probability that a request finds `queueLimit` others waiting and is refused. It is exact for
 * M/M/c/K queues, including Erlang's loss formula for a limit of 0.
 *
 * @param gapUs The mean time between two departures from a full instance.
 */
export function computeRefusalProbability(wait: WaitDistribution, gapUs: number, queueLimit: number): number {
  if (wait.probability === 0) return 0;
  const ratio = Math.max(0, 1 - gapUs / wait.meanUs);
  const tail = wait.probability * ratio ** queueLimit;
  return (tail * (1 - ratio)) / (1 - tail * ratio);
}
