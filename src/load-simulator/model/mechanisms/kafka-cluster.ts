// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { KeyDistribution } from '@quorum/sim';
import type { AdmissionGate } from './gates.ts';
import { OUTCOME_ERROR, OUTCOME_THROTTLED } from './outcomes.ts';

interface KafkaClusterSpec {
  readonly brokers: number;
  readonly partitions: number;
  /** The number of replicas of each partition, which must not exceed `brokers`. */
  readonly replicationFactor: number;
  readonly acks: 'all' | '1' | '0';
  readonly keys: KeyDistribution;
  readonly electionMs: number;
  /** The records per second that a partition accepts. */
  readonly recordsPerPartition: number;
  /** The records per second that fit into a broker's byte limit, as a leader or as a follower. */
  readonly recordsPerBroker: number;
}

/**
 * We assume that a record takes this long to become visible to consumers, which only read what every in-sync
 * replica has. With `acks=1`, an acknowledged record is at risk for the same time.
 */
export const KAFKA_VISIBILITY_DELAY_US = 20_000;
/** We assume that waiting for the followers adds this much to a write with `acks=all`. */
export const FOLLOWER_ACK_MS = 3;
/** We assume that writes spread over at least this many distinct keys. */
const MIN_KEY_COUNT = 10_000;
/** A partition or broker absorbs a burst of this much work before it throttles producers. */
const BURST_US = 1_000_000;

/**
 * The brokers and partitions of a Kafka cluster. As a gate, it enforces their write throughput, and its resource id
 * is the record's partition. Partition `p` has its replicas on consecutive brokers, starting at `p % brokers`,
 * and the first one that is up leads it.
 */
export class KafkaCluster implements AdmissionGate {
  resourceId = -1;
  readonly billableUsage = {};
  /** The partitions come first, followed by the brokers. */
  readonly usedCapacity: Float64Array;
  readonly #spec: KafkaClusterSpec;
  /** When each partition and broker will have finished the writes that it has accepted. */
  readonly #busyUntilUs: Float64Array;
  /** When each partition has a leader again, or `Infinity` while all of its replicas are down. */
  readonly leaderReadyAtUs: Float64Array;
  readonly #isBrokerDown: Uint8Array;
  readonly #sampleKey: (rng: () => number) => number;
  readonly #rng: () => number;

  constructor(spec: KafkaClusterSpec, rng: () => number) {
    this.#spec = spec;
    this.usedCapacity = new Float64Array(spec.partitions + spec.brokers);
    this.#busyUntilUs = new Float64Array(spec.partitions + spec.brokers);
    this.leaderReadyAtUs = new Float64Array(spec.partitions);
    this.#isBrokerDown = new Uint8Array(spec.brokers);
    const keyCount = spec.partitions * Math.ceil(MIN_KEY_COUNT / spec.partitions);
    this.#sampleKey = spec.keys.start(keyCount);
    this.#rng = rng;
  }

  admit(nowUs: number, previousResourceId: number): number {
    const { partitions, brokers, replicationFactor, acks, recordsPerPartition, recordsPerBroker } =
      this.#spec;
    const partition = previousResourceId >= 0 ? previousResourceId : this.#sampleKey(this.#rng) % partitions;
    this.resourceId = partition;
    let liveReplicas = 0;
    let busyUntilUs = this.#busyUntilUs[partition]!;
    for (let replica = 0; replica < replicationFactor; replica++) {
      const broker = (partition + replica) % brokers;
      if (this.#isBrokerDown[broker] === 1) continue;
      liveReplicas++;
      busyUntilUs = Math.max(busyUntilUs, this.#busyUntilUs[partitions + broker]!);
    }
    // `min.insync.replicas` is 2 wherever that still tolerates a failure, as Amazon MSK recommends.
    const requiredReplicas = acks === '0' ? 0 : acks === 'all' && replicationFactor >= 3 ? 2 : 1;
    if (liveReplicas < requiredReplicas) return -OUTCOME_ERROR;
    if (busyUntilUs > nowUs + BURST_US) return -OUTCOME_THROTTLED;
    this.#charge(partition, 1 / recordsPerPartition, nowUs);
    for (let replica = 0; replica < replicationFactor; replica++) {
      const broker = (partition + replica) % brokers;
      if (this.#isBrokerDown[broker] === 0) this.#charge(partitions + broker, 1 / recordsPerBroker, nowUs);
    }
    if (acks === '0') return 0;
    // A producer retries on its own until the partition has a new leader.
    const electionWaitMs = Math.max(0, this.leaderReadyAtUs[partition]! - nowUs) / 1000;
    return electionWaitMs + (acks === 'all' && liveReplicas > 1 ? FOLLOWER_ACK_MS : 0);
  }

  leave(): void {}

  #charge(resource: number, seconds: number, nowUs: number): void {
    this.usedCapacity[resource]! += seconds;
    this.#busyUntilUs[resource] = Math.max(nowUs, this.#busyUntilUs[resource]!) + seconds * 1e6;
  }

  /** Checks whether a record that is written now vanishes, because its producer does not wait for a leader. */
  isWriteLost(partition: number, nowUs: number): boolean {
    const readyAtUs = this.leaderReadyAtUs[partition]!;
    return readyAtUs > nowUs && (this.#spec.acks === '0' || readyAtUs === Number.POSITIVE_INFINITY);
  }

  /**
   * Takes a broker down together with its disk, and starts elections for the partitions that it led.
   *
   * @returns The partitions that lose acknowledged records, each with the time from which they are lost.
   */
  failBroker(broker: number, nowUs: number): { partition: number; sinceUs: number }[] {
    const { partitions, acks, electionMs } = this.#spec;
    const led = Array.from({ length: partitions }, (_, p) => p).filter((p) => this.#findLeader(p) === broker);
    this.#isBrokerDown[broker] = 1;
    return led.flatMap((partition) => {
      const isOffline = this.#findLeader(partition) < 0;
      this.leaderReadyAtUs[partition] = isOffline ? Number.POSITIVE_INFINITY : nowUs + electionMs * 1000;
      if (isOffline) return { partition, sinceUs: 0 };
      return acks === 'all' ? [] : { partition, sinceUs: nowUs - KAFKA_VISIBILITY_DELAY_US };
    });
  }

  restoreBroker(broker: number, nowUs: number): void {
    this.#isBrokerDown[broker] = 0;
    for (let partition = 0; partition < this.#spec.partitions; partition++)
      if (this.#findLeader(partition) === broker)
        this.leaderReadyAtUs[partition] = Math.min(nowUs, this.leaderReadyAtUs[partition]!);
  }

  /** Returns the first broker that has a replica of the partition and is up, or -1 if there is none. */
  #findLeader(partition: number): number {
    for (let replica = 0; replica < this.#spec.replicationFactor; replica++) {
      const broker = (partition + replica) % this.#spec.brokers;
      if (this.#isBrokerDown[broker] === 0) return broker;
    }
    return -1;
  }
}
