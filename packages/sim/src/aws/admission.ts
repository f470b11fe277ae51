import { ThroughputAllowance } from './allowance.ts';
import { MAX_DYNAMODB_PARTITIONS } from './partitions.ts';

/**
 * The throughput limits of a DynamoDB table, in units per second. Fields are named after the scenario's
 * parameters.
 */
export interface DynamoDbTableThroughput {
  readonly mode: 'provisioned' | 'on-demand';
  readonly readCapacity: number;
  readonly writeCapacity: number;
  readonly partitionReads: number;
  readonly partitionWrites: number;
  readonly tableQuota: number;
  /**
   * How many seconds of unused capacity can be saved. `burstAtStart` is how many are saved when the run
   * starts.
   */
  readonly burstSeconds: number;
  readonly burstAtStart: number;
  /** Whether a partition may use the table's spare capacity. */
  readonly adaptive: boolean;
}

/** Every rule holds in DynamoDB. A mutant turns one of them off. */
export interface DynamoDbAdmissionRules {
  /** Unused capacity is saved only up to the burst limit. */
  readonly capsBurst: boolean;
  /** No partition serves more than its maximum throughput. */
  readonly enforcesPartitionLimit: boolean;
  /** Adaptive capacity gives a busy partition the capacity that others leave unused. */
  readonly sharesCapacity: boolean;
  readonly enforcesQuota: boolean;
}

export const DYNAMODB_ADMISSION_RULES: DynamoDbAdmissionRules = {
  capsBurst: true,
  enforcesPartitionLimit: true,
  sharesCapacity: true,
  enforcesQuota: true,
};

export const DYNAMODB_READ = 0;
export const DYNAMODB_WRITE = 1;
export type DynamoDbAccessType = typeof DYNAMODB_READ | typeof DYNAMODB_WRITE;

/**
 * Decides whether a request fits in the current second. It checks the partition's limit, then the table's
 * capacity or quota.
 */
export class DynamoDbAdmissionController {
  /** Flags the partitions that have reached their limit since the caller last cleared this array. */
  readonly saturated: Uint8Array;
  readonly #throughput: DynamoDbTableThroughput;
  readonly #rules: DynamoDbAdmissionRules;
  /** The table's read and write allowances. Without adaptive capacity, each partition has its own instead. */
  readonly #table: readonly [ThroughputAllowance, ThroughputAllowance];
  #perPartition: (readonly [ThroughputAllowance, ThroughputAllowance])[] = [];
  /** The units consumed in the current second, per partition. */
  readonly #used: readonly [reads: Float64Array, writes: Float64Array];
  readonly #usedByTable: [reads: number, writes: number] = [0, 0];
  readonly #dividesCapacity: boolean;

  constructor(throughput: DynamoDbTableThroughput, rules: DynamoDbAdmissionRules, partitions: number) {
    // The arrays leave room for the partitions that splits add.
    const size = Math.max(partitions, MAX_DYNAMODB_PARTITIONS);
    this.saturated = new Uint8Array(size);
    this.#used = [new Float64Array(size), new Float64Array(size)];
    this.#throughput = throughput;
    this.#rules = rules;
    this.#table = this.#createAllowances(1);
    this.#dividesCapacity =
      throughput.mode === 'provisioned' && !(throughput.adaptive && rules.sharesCapacity);
    this.divide(partitions);
  }

  #createAllowances(partitionCount: number): readonly [ThroughputAllowance, ThroughputAllowance] {
    const { readCapacity, writeCapacity, burstSeconds, burstAtStart } = this.#throughput;
    const { capsBurst } = this.#rules;
    return [
      new ThroughputAllowance(readCapacity / partitionCount, burstSeconds, burstAtStart, capsBurst),
      new ThroughputAllowance(writeCapacity / partitionCount, burstSeconds, burstAtStart, capsBurst),
    ];
  }

  /** Without adaptive capacity, each partition gets an equal share, so a split makes every share smaller. */
  divide(partitions: number): void {
    if (!this.#dividesCapacity) return;
    while (this.#perPartition.length < partitions)
      this.#perPartition.push(this.#createAllowances(partitions));
    for (const [reads, writes] of this.#perPartition) {
      reads.rate = this.#throughput.readCapacity / partitions;
      writes.rate = this.#throughput.writeCapacity / partitions;
    }
  }

  /** Returns the limit that throttles a request, or undefined if the request is admitted. */
  getThrottleReason(
    partition: number,
    access: DynamoDbAccessType,
    units: number,
  ): 'partition' | 'capacity' | 'quota' | undefined {
    const throughput = this.#throughput;
    const ceiling = access === DYNAMODB_WRITE ? throughput.partitionWrites : throughput.partitionReads;
    // biome-ignore lint/style/noNonNullAssertion: This runs per request, and the array covers every partition.
    if (this.#used[access][partition]! + units > ceiling) {
      this.saturated[partition] = 1;
      if (this.#rules.enforcesPartitionLimit) return 'partition';
    }
    if (throughput.mode === 'on-demand')
      return this.#rules.enforcesQuota && this.#usedByTable[access] + units > throughput.tableQuota
        ? 'quota'
        : undefined;
    return this.#getAllowance(partition, access).has(units) ? undefined : 'capacity';
  }

  /** Consumes the units of an admitted request. */
  take(partition: number, access: DynamoDbAccessType, units: number): void {
    if (this.#throughput.mode === 'provisioned') this.#getAllowance(partition, access).take(units);
    // biome-ignore lint/style/noNonNullAssertion: This runs per request, and the array covers every partition.
    this.#used[access][partition]! += units;
    this.#usedByTable[access] += units;
  }

  /**
   * Consumes units for a throttled request if enough are available. This models a table that charges for
   * rejected requests.
   */
  chargeThrottled(partition: number, access: DynamoDbAccessType, units: number): boolean {
    if (this.#throughput.mode === 'on-demand') return false;
    const limit = this.#getAllowance(partition, access);
    if (!limit.has(units)) return false;
    limit.take(units);
    return true;
  }

  /** Starts a new second. */
  tick(): void {
    for (const [reads, writes] of [this.#table, ...this.#perPartition]) {
      reads.tick();
      writes.tick();
    }
    this.#used[DYNAMODB_READ].fill(0);
    this.#used[DYNAMODB_WRITE].fill(0);
    this.#usedByTable.fill(0);
  }

  /** Returns the saved burst capacity, in seconds of throughput. */
  getBurstSeconds(access: DynamoDbAccessType): number {
    const allowances =
      this.#perPartition.length > 0 ? this.#perPartition.map((pair) => pair[access]) : [this.#table[access]];
    const rate = allowances.reduce((sum, a) => sum + a.rate, 0);
    return allowances.reduce((sum, a) => sum + a.saved, 0) / rate;
  }

  #getAllowance(partition: number, access: DynamoDbAccessType): ThroughputAllowance {
    return (this.#perPartition[partition] ?? this.#table)[access];
  }
}
