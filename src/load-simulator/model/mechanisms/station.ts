import type { ArrivalProcess, DistributionSampler } from '@quorum/sim';
import type { CacheModel } from './cache-models.ts';
import type { AdmissionGate } from './gates.ts';
import type { InstanceHealthView, KeyRouter } from './key-routers.ts';
import type { ReplicationLagModel } from './replication-lag.ts';
import type { TrafficSchedule } from './traffic-schedule.ts';

/**
 * Describes a component as a station in a queueing network. Each kind derives this from its settings. Times
 * are in milliseconds, and an omitted field imposes no limit.
 */
export interface QueueingStationSpec {
  /** The number of instances at the start. The default is 1. */
  readonly instances?: number;
  /** The number of requests that one instance processes concurrently. */
  readonly concurrency?: number;
  /** The number of requests that may wait at one instance. Further requests are refused. */
  readonly queueLimit?: number;
  /** A request that has waited longer than this for a slot is refused, which sheds load. */
  readonly maxQueueDelayMs?: number;
  /** The time spent on a request before making calls. Without it, the request is forwarded immediately. */
  readonly serviceTime?: DistributionSampler;
  /** A write takes this many times the service time. The default is 1. */
  readonly writeTimeFactor?: number;
  /**
   * The cores of each instance, and the mean time for which a request occupies one. That time is part of the
   * service time, or all of it if `timeMs` is absent. A write occupies one for `writeTimeMs`, if that is given.
   */
  readonly cpu?: { readonly cores: number; readonly timeMs?: number; readonly writeTimeMs?: number };
  /** A write locks the row that the key router drew for it, for the whole of its service time. */
  readonly locksRows?: boolean;
  /** Creates the router that picks a data store's instances by key and operation, in place of balancing. */
  readonly createKeyRouter?: (health: InstanceHealthView, rng: () => number) => KeyRouter;
  /** The share of requests (0 to 1) that fail in the component itself. */
  readonly errorRate?: number;
  /** The component passes downstream outcomes, including rejections, through to its caller. */
  readonly isProxy?: boolean;
  /** After its filter calls, the component makes only one of its other calls, chosen at random by their shares. */
  readonly choosesOneCall?: boolean;
  /**
   * How the component, as a caller, balances requests over instances, and how long it takes to detect a
   * failure or recovery.
   */
  readonly balancing?: { readonly algorithm: LoadBalancingPolicy; readonly detectionDelayMs: number };
  /**
   * How a component with `choosesOneCall` picks among its healthy endpoints, and for how long callers cache its
   * choice (see `routing.ts`).
   */
  readonly routing?: { readonly policy: 'weighted' | 'failover' | 'latency'; readonly ttlMs: number };
  /**
   * The component scales out to at most `maxInstances`, each of which takes `startupTime` milliseconds to start.
   */
  readonly autoscaling?: {
    readonly maxInstances: number;
    readonly startupTime: number;
    readonly targetUtilization: number;
  };
  /**
   * The instances form `shards` groups of equal size, each with one primary (see `findShardOfPrimary`). A
   * failed primary is replaced after `failover` milliseconds, if at all.
   */
  readonly primary?: { readonly shards: number; readonly failover: number };
  /** Creates the model that decides which replica reads are stale. */
  readonly createReplicationModel?: (rng: () => number) => ReplicationLagModel;
  /** Creates additional admission control, such as a rate limit, partitions or execution environments. */
  readonly createGate?: (rng: () => number) => AdmissionGate;
  /** Creates the cache model. The component answers hits itself and makes its calls only on a miss. */
  readonly createCache?: (rng: () => number) => CacheModel;
  /** The component stores messages until a consumer has processed them. */
  readonly messageStorage?: MessageStorageSpec;
  /** The component is a stream processor, whose results are the messages that it stores. */
  readonly streamJob?: StreamJobSpec;
  /** For a client, the requests that it sends. */
  readonly workload?: ClientWorkloadSpec;
  /** For a stream consumer, the time between two polls for new records. */
  readonly pollIntervalMs?: number;
  /** The memory per slot, for the cost estimate. */
  readonly memoryGigabytes?: number;
  /** The component is a managed multi-zone service, so it survives the loss of a zone. */
  readonly isManaged?: boolean;
}

/** Lower numbers are served first. This is the priority of messages and of clients that state none. */
export const NORMAL_PRIORITY = 2;

interface ClientWorkloadSpec {
  /** The arrivals at the base rate. */
  readonly arrivals: ArrivalProcess;
  /** The time after which the client gives up on a request. */
  readonly timeoutMs: number;
  /** The share of requests (0 to 1) that are reads. Without it, requests have no class. */
  readonly readShare?: number;
  /** The priorities of reads and of writes. Requests without a class use the first. */
  readonly priorities?: readonly [reads: number, writes: number];
  /** Changes the rate over time. It also tells the mean rate of a run and when the last change ends. */
  readonly schedule?: TrafficSchedule;
}

export interface StreamJobSpec {
  /** The length of the aggregation window, or 0 if every record yields a result. */
  readonly windowMs: number;
  /** The number of equally popular keys that records are grouped by. */
  readonly keyCount: number;
  readonly checkpointIntervalMs: number;
  readonly restartMs: number;
}

interface MessageStorageSpec {
  /** The visibility timeout in milliseconds, after which an unprocessed message is delivered again. */
  readonly visibilityTimeout: number;
  /** The number of receives after which a message is dead-lettered, or 0 for no limit. */
  readonly maxReceives: number;
  /** The time in milliseconds after which a message is deleted, even if it was never processed. */
  readonly retention: number;
  /** The number of messages that a consumer receives at once. The default is 1. */
  readonly batch?: number;
  /**
   * The number of shards, each of which is delivered in order. Without shards, messages go to any free
   * consumer in any order.
   */
  readonly shards?: number;
}

export type LoadBalancingPolicy = 'round-robin' | 'least-outstanding' | 'two-choices' | 'random';

/** The requests per second, by class, that reach a component on a normal day. */
export interface UsualRequestsPerSecond {
  readonly reads: number;
  readonly writes: number;
  readonly unclassified: number;
}
