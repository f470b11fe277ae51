/**
 * The metrics of one run, excluding its warm-up. Times are in milliseconds unless stated otherwise, and
 * counts are requests. The same design, seed, duration and faults produce the same metrics on any machine.
 */
export interface DesignRunMetrics {
  readonly seed: number;
  /** The number of simulated seconds that were measured. `warmUpSeconds` came before them. */
  readonly seconds: number;
  readonly warmUpSeconds: number;
  /** There is one entry per client. */
  readonly clients: readonly DesignClientMetrics[];
  /** There is one entry per component other than a client, in the design's order. */
  readonly components: readonly DesignComponentMetrics[];
  /** There is one entry per call, in the design's order. */
  readonly calls: readonly DesignCallMetrics[];
  /** The end of each interval, measured from the start of the run. All series share these times. */
  readonly sampleTimesMs: readonly number[];
  /** Why the run ended early, such as too many open requests. It is absent if the run completed. */
  readonly abortReason?: string;
  /** The components that were waiting for needed instances when the run ended, and when those will be ready. */
  readonly pendingScaleOuts: readonly { readonly component: string; readonly readyAtMs: number }[];
}

export interface DesignClientMetrics {
  readonly name: string;
  /**
   * The number of completed requests, whether answered or failed. Requests still open at the end of the run
   * are excluded.
   */
  readonly sent: number;
  readonly succeeded: number;
  /** Failed requests, by the outcome that the client saw. */
  readonly failed: {
    readonly error: number;
    readonly refused: number;
    readonly throttled: number;
    readonly timedOut: number;
  };
  readonly latency: LatencySummary;
  /** The results for each request class. They are absent if the client does not state its share of reads. */
  readonly reads?: RequestClassMetrics;
  readonly writes?: RequestClassMetrics;
  /** The requests sent and answered in each interval, and the latency of those answered. */
  readonly series: {
    readonly sent: readonly number[];
    readonly succeeded: readonly number[];
    readonly p50: readonly number[];
    readonly p99: readonly number[];
  };
}

export type RequestClassMetrics = Pick<DesignClientMetrics, 'sent' | 'succeeded' | 'latency'>;

/** Latencies in milliseconds, from a histogram with buckets 0.8% wide. */
export interface LatencySummary {
  readonly mean: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
  /** Returns the latency that this share of requests (0 to 1) did not exceed. */
  quantile(share: number): number;
  /** Returns the share of requests that took at most `ms` milliseconds. */
  getShareWithin(ms: number): number;
}

export interface DesignComponentMetrics {
  readonly name: string;
  /** The requests that reached the component, including retries and hedged requests. */
  readonly requestCount: number;
  readonly completed: number;
  /** Requests rejected because the queue was full. Those rejected by a rate limit count as `throttled`. */
  readonly refused: number;
  readonly throttled: number;
  readonly errors: number;
  /** Requests that were completed after the caller had stopped waiting. */
  readonly completedAfterTimeout: number;
  /** The mean utilization (0 to 1) of the slots, cores or hottest row, whichever is highest. Where keys or partitions
   * pick the instance, it describes the busiest one. */
  readonly utilization: number;
  /** The mean utilization of the cores (0 to 1), on the busiest instance and over all that ran anything. */
  readonly cpu?: { readonly busiest: number; readonly mean: number };
  /** The share of the time (0 to 1) for which the most popular row was locked, if rows can be hot. */
  readonly hottestRowUtilization?: number;
  /** The resource that was saturated for longest, if the cores or a row lock ever were. */
  readonly saturatedResource?: 'cpu' | 'row-lock';
  /** The mean and the peak number of requests waiting for a slot, a core or a row lock. */
  readonly waiting: { readonly mean: number; readonly max: number };
  /** The requests that had to wait for a slot, a core or a row lock. */
  readonly waitedCount: number;
  /** The time that requests spent in the component, including its downstream calls. */
  readonly latency: LatencySummary;
  /** The hit rate of a cache or CDN. */
  readonly hitRate?: number;
  /** The reads that a database's replicas served, and how many of them returned stale data. */
  readonly replicas?: { readonly reads: number; readonly stale: number };
  /**
   * For a queue or stream, the greatest message age in milliseconds and the numbers of `lost` messages (expired,
   * or gone with a broker), dead-lettered messages and remaining messages.
   */
  readonly messages?: {
    readonly maxAgeMs: number;
    readonly lost: number;
    readonly deadLettered: number;
    readonly remaining: number;
    /** There is one entry per consumer group or subscription. */
    readonly consumerLag: readonly ConsumerLagMetrics[];
    /** For a stream processor, the aggregation window, which delays its results in addition to `maxAgeMs`. */
    readonly windowMs?: number;
  };
  /** Time series with one value per interval. */
  readonly series: {
    readonly utilization: readonly number[];
    readonly waiting: readonly number[];
    /** The sum of refused, throttled and failed requests. */
    readonly failed: readonly number[];
    readonly instances: readonly number[];
    /**
     * The age, in milliseconds, of the oldest unprocessed message. It is empty for components that store no
     * messages.
     */
    readonly oldestAgeMs: readonly number[];
    /**
     * The age, in milliseconds, of the oldest visible message. Messages in flight or hidden after a failure
     * are excluded.
     */
    readonly oldestVisibleAgeMs: readonly number[];
    readonly billableUsage: readonly DesignComponentMetrics['billableUsage'][];
  };
  /**
   * Resource usage during the measured period, for the cost estimate. `requests` and `instances` (a mean) are
   * always present. The others are `reads` and `writes` (DynamoDB units or S3 requests),
   * `receives` (queue requests that returned messages) and Lambda `GB-seconds`.
   */
  readonly billableUsage: Readonly<Record<string, number>>;
}

/** How far the consumers that share one copy of each message are behind its producers. */
export interface ConsumerLagMetrics {
  readonly consumers: readonly string[];
  /** The longest that a message waited for these consumers. */
  readonly maxMs: number;
  /** The number of messages that were waiting at the end of the run. */
  readonly backlog: number;
}

export interface DesignCallMetrics {
  readonly from: string;
  readonly to: string;
  /** The number of first attempts. */
  readonly firstAttempts: number;
  readonly retries: number;
  readonly hedges: number;
  readonly succeeded: number;
  readonly timedOut: number;
  readonly failed: number;
  /**
   * Calls that were rejected before being sent, by an open circuit breaker, a full bulkhead or an exhausted
   * retry budget.
   */
  readonly rejected: number;
  /** Calls that took effect twice because they were retried or hedged and the callee is not idempotent. */
  readonly duplicates: number;
}
