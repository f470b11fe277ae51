// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { LAMBDA_ASSUMPTIONS } from '@quorum/sim/aws/lambda';
import { componentKinds } from '../../model/kinds/index.ts';
import { KAFKA_VISIBILITY_DELAY_US, KafkaCluster } from '../../model/mechanisms/kafka-cluster.ts';
import { OUTCOME_OK } from '../../model/mechanisms/outcomes.ts';
import { type ComponentVisitTable, VISIT_FOR_QUEUE_MESSAGE } from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import type { MessageBacklog } from './backlog.ts';
import { ANY_INSTANCE } from './balancer.ts';
import type { CallSequencer } from './call-sequence.ts';
import type { ComponentModels } from './component-models.ts';
import type { SimulationClock } from './event-loop.ts';
import { SHARD_READ_EVENT } from './event-queue.ts';
import type { InstanceTable } from './instances.ts';
import { type MessageStore, POISON_MESSAGE_FLAG } from './message-store.ts';
import type { InstanceRegistry } from './registry.ts';
import { StreamJob } from './stream-job.ts';

/** The delay before a consumer retries a record that it failed to process. */
const RETRY_DELAY_US = Number(LAMBDA_ASSUMPTIONS.streamBackoff.value) * 1000;

interface StreamDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'push'>;
  readonly visits: ComponentVisitTable;
  readonly store: Pick<
    MessageStore,
    | 'counters'
    | 'subscribers'
    | 'subscriptionByCall'
    | 'backlogs'
    | 'listSubscriptions'
    | 'expire'
    | 'startDelivery'
  >;
  readonly instances: Pick<InstanceTable, 'accumulateLoad' | 'busySlotTimeUs'>;
  readonly registry: InstanceRegistry;
  readonly models: Pick<ComponentModels, 'gates' | 'caches'>;
  readonly sequencer: Pick<CallSequencer, 'sendSingleCall'>;
}

/**
 * Delivers the records of Kinesis and Kafka. Each consumer group processes the records of each shard or partition
 * in order. A failing record is retried and blocks the records behind it (head-of-line blocking). Kinesis
 * consumers poll at an interval, whereas Kafka consumers use long polling and get records once they are visible.
 */
export class StreamDelivery {
  readonly #plan: CompiledDesign;
  readonly #clock: StreamDependencies['clock'];
  readonly #visits: StreamDependencies['visits'];
  readonly #store: StreamDependencies['store'];
  readonly #instances: StreamDependencies['instances'];
  readonly #registry: StreamDependencies['registry'];
  readonly #sequencer: StreamDependencies['sequencer'];
  /** A lane holds the unread records of one shard for one consumer group. */
  readonly #lanes: MessageBacklog[] = [];
  readonly #callByLane: number[] = [];
  /** The first lane of each subscription, or -1 if the call does not start a subscription to a stream. */
  readonly #firstLane: Int32Array;
  /** The polling interval of each lane. */
  readonly #pollIntervalUs: number[] = [];
  readonly #lastPollUs: number[] = [];
  /** The records left from each lane's last poll, or -1 while the lane is idle. */
  readonly #remainingInBatch: number[] = [];
  /** The number of each lane's oldest records that a consumer is processing. */
  readonly #recordsInFlight: number[] = [];
  /** The cluster of each component that is Kafka. */
  readonly #clusters: readonly (KafkaCluster | undefined)[];
  /** The state of each component that is a stream processor. */
  readonly #jobs: readonly (StreamJob | undefined)[];
  /** Flags the components whose instances own partitions. Data stores route a record by their own rules. */
  readonly #ownsPartitions: Uint8Array;

  constructor(plan: CompiledDesign, seed: number, dependencies: StreamDependencies) {
    const { gates, caches } = dependencies.models;
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#store = dependencies.store;
    this.#instances = dependencies.instances;
    this.#registry = dependencies.registry;
    this.#sequencer = dependencies.sequencer;
    this.#jobs = plan.stations.map(
      ({ streamJob }, component) =>
        streamJob &&
        new StreamJob(
          streamJob,
          createRandomStream(seed, `${plan.design.components[component]!.name}: results`),
        ),
    );
    this.#clusters = gates.map((gate) => (gate instanceof KafkaCluster ? gate : undefined));
    this.#ownsPartitions = Uint8Array.from(plan.design.components, ({ kind }, component) =>
      Number(componentKinds[kind].stores === undefined && caches[component] === undefined),
    );
    this.#firstLane = Int32Array.from(plan.calls, ({ callerIndex, calleeIndex }, callIndex) => {
      const shards = plan.stations[callerIndex]!.messageStorage?.shards;
      if (shards === undefined || this.#store.subscriptionByCall[callIndex] !== callIndex) return -1;
      const first = this.#lanes.length;
      const pollIntervalUs =
        (plan.stations[calleeIndex]!.pollIntervalMs ?? KINESIS_LIMITS.idleTimeBetweenReadsInMillis.value) *
        1000;
      for (const [shard, lane] of this.#store.backlogs[callIndex]!.entries()) {
        this.#lanes.push(lane);
        this.#callByLane.push(callIndex);
        this.#pollIntervalUs.push(pollIntervalUs);
        // Polls are staggered across the shards.
        this.#lastPollUs.push((pollIntervalUs * (shard + 1)) / shards - pollIntervalUs);
        this.#remainingInBatch.push(-1);
        this.#recordsInFlight.push(0);
      }
      return first;
    });
  }

  /** Checks whether a call delivers the records of a stream, as opposed to the messages of a queue. */
  isStreamCall(callIndex: number): boolean {
    return this.#firstLane[this.#store.subscriptionByCall[callIndex]!]! >= 0;
  }

  /** Counts an input record and decides whether it is passed on. Only a stream processor's window holds any back. */
  yieldsMessage(component: number): boolean {
    return this.#jobs[component]?.yieldsResult(this.#clock.now) ?? true;
  }

  /** Appends a record for one subscription, to the shard that the visit wrote to or, if `visit` is -1, the first. */
  append(subscription: number, visit: number, receives: number): void {
    const shard = visit < 0 ? 0 : this.#visits.resourceId[visit]!;
    const { callerIndex } = this.#plan.calls[subscription]!;
    if (this.#clusters[callerIndex]?.isWriteLost(shard, this.#clock.now)) {
      this.#store.counters.lostWithBroker[callerIndex]!++;
      return;
    }
    const lane = this.#firstLane[subscription]! + shard;
    this.#lanes[lane]!.add(this.#clock.now, receives);
    if (this.#remainingInBatch[lane]! < 0) this.#schedulePoll(lane);
  }

  /** Schedules a read at the lane's next polling time. */
  #schedulePoll(lane: number): void {
    this.#remainingInBatch[lane] = 0;
    if (this.#clusters[this.#plan.calls[this.#callByLane[lane]!]!.callerIndex] !== undefined) {
      const visibleAtUs = this.#lanes[lane]!.oldest + KAFKA_VISIBILITY_DELAY_US;
      this.#clock.push(Math.max(this.#clock.now, visibleAtUs), SHARD_READ_EVENT, lane);
      return;
    }
    const pollIntervalUs = this.#pollIntervalUs[lane]!;
    this.#lastPollUs[lane]! +=
      pollIntervalUs * Math.max(1, Math.ceil((this.#clock.now - this.#lastPollUs[lane]!) / pollIntervalUs));
    this.#clock.push(this.#lastPollUs[lane]!, SHARD_READ_EVENT, lane);
  }

  /** Polls a shard, or continues with the next record of the last poll. */
  readShard(lane: number): void {
    const visits = this.#visits;
    const { now } = this.#clock;
    const records = this.#lanes[lane]!;
    const subscription = this.#callByLane[lane]!;
    const { callerIndex } = this.#plan.calls[subscription]!;
    this.#store.expire(records, callerIndex);
    if (records.size === 0) {
      this.#remainingInBatch[lane] = -1;
      return;
    }
    const shard = lane - this.#firstLane[subscription]!;
    const cluster = this.#clusters[callerIndex];
    const { callIndex, instance } = this.#findShardOwner(subscription, shard);
    const { calleeIndex } = this.#plan.calls[callIndex]!;
    const electionEndUs = cluster?.leaderReadyAtUs[shard] ?? 0;
    const readyAtUs = Math.max(
      this.#jobs[calleeIndex]?.resumesAtUs ?? 0,
      electionEndUs < Number.POSITIVE_INFINITY ? electionEndUs : 0,
    );
    if (readyAtUs > now) {
      this.#clock.push(readyAtUs, SHARD_READ_EVENT, lane);
      return;
    }
    const batchSize = this.#plan.stations[callerIndex]!.messageStorage!.batch ?? 1;
    const count =
      batchSize > 1 ? Math.max(1, records.countOldest(now - KAFKA_VISIBILITY_DELAY_US, batchSize)) : 1;
    this.#recordsInFlight[lane] = count;
    if (this.#remainingInBatch[lane] === 0) {
      this.#remainingInBatch[lane] = cluster === undefined ? records.size : count;
      this.#store.counters.receives[callerIndex]!++;
    }
    const message = this.#store.startDelivery(callIndex, records);
    visits.resourceId[message] = lane;
    // A Kafka partition is pinned to its owner, so a failed owner stalls it until the owner is deregistered.
    const isPinned = cluster !== undefined && this.#ownsPartitions[calleeIndex] === 1;
    this.#sequencer.sendSingleCall(message, callIndex, isPinned ? instance : ANY_INSTANCE);
  }

  /** Deals the shards out to the group's instances in turn, and returns this shard's owner and the call to it. */
  #findShardOwner(subscription: number, shard: number): { callIndex: number; instance: number } {
    const calls = this.#store.subscribers[subscription]!;
    let memberCount = 0;
    for (const callIndex of calls)
      memberCount += this.#registry.countInstances(this.#plan.calls[callIndex]!.calleeIndex);
    let position = shard % Math.max(1, memberCount);
    for (const callIndex of calls) {
      const { calleeIndex } = this.#plan.calls[callIndex]!;
      const count = this.#registry.countInstances(calleeIndex);
      if (position < count) return { callIndex, instance: this.#registry.getInstance(calleeIndex, position) };
      position -= count;
    }
    return { callIndex: subscription, instance: ANY_INSTANCE };
  }

  /** Moves past the records that a consumer has processed, or retries them after a failure. */
  settle(message: number, outcome: number): void {
    const visits = this.#visits;
    const lane = visits.resourceId[message]!;
    const records = this.#lanes[lane]!;
    const queue = visits.component[message]!;
    const count = this.#recordsInFlight[lane]!;
    this.#recordsInFlight[lane] = 0;
    visits.release(message);
    if (outcome !== OUTCOME_OK || records.receives >= POISON_MESSAGE_FLAG) {
      this.#clock.push(this.#clock.now + RETRY_DELAY_US, SHARD_READ_EVENT, lane);
      return;
    }
    this.#store.counters.handled[queue]! += count;
    for (let i = 0; i < count; i++) records.removeOldest();
    this.#remainingInBatch[lane] = Math.min(this.#remainingInBatch[lane]! - count, records.size);
    if (this.#remainingInBatch[lane]! > 0) this.#clock.push(this.#clock.now, SHARD_READ_EVENT, lane);
    else if (records.size > 0) this.#schedulePoll(lane);
    else this.#remainingInBatch[lane] = -1;
  }

  /** Returns a shard of which one group is processing two batches, which would break its order, or else -1. */
  findConcurrentlyReadShard(component: number): number {
    const visits = this.#visits;
    const busyLanes = new Set<number>();
    for (let visit = 0; visit < visits.rowCount; visit++) {
      if (visits.state[visit] !== VISIT_FOR_QUEUE_MESSAGE || visits.component[visit] !== component) continue;
      const first = this.#firstLane[this.#store.subscriptionByCall[visits.call[visit]!]!]!;
      if (first >= 0 && busyLanes.has(visits.resourceId[visit]!)) return visits.resourceId[visit]! - first;
      busyLanes.add(visits.resourceId[visit]!);
    }
    return -1;
  }

  /** Starts the leader elections or the restart of a job. Call it before the instances go down. */
  handleInstanceFailure(component: number, instances: readonly number[]): void {
    const cluster = this.#clusters[component];
    const job = this.#jobs[component];
    if (instances.length > 0) job?.restart(this.#clock.now, this.#getMeanUtilization(component));
    if (cluster !== undefined || job !== undefined)
      for (const i of instances) {
        // The leader election or the restart already accounts for the time it takes to notice the failure.
        this.#registry.deregister(component, i);
        for (const loss of cluster?.failBroker(i - this.#plan.instanceOffsets[component]!, this.#clock.now) ??
          [])
          this.#destroyRecords(component, loss.partition, loss.sinceUs);
      }
  }

  /** Lets a broker or a job's task rejoin at once. Call it before the instance comes up. */
  handleInstanceRecovery(component: number, i: number): void {
    const cluster = this.#clusters[component];
    cluster?.restoreBroker(i - this.#plan.instanceOffsets[component]!, this.#clock.now);
    if (cluster !== undefined || this.#jobs[component] !== undefined) this.#registry.register(component, i);
  }

  /** Drops the records that were written to a partition since `sinceUs` and that no consumer has fetched. */
  #destroyRecords(component: number, partition: number, sinceUs: number): void {
    for (const subscription of this.#store.listSubscriptions(component)) {
      const first = this.#firstLane[subscription]!;
      if (first < 0) continue;
      const lane = first + partition;
      this.#store.counters.lostWithBroker[component]! += this.#lanes[lane]!.removeSince(
        sinceUs,
        this.#recordsInFlight[lane]!,
      );
    }
  }

  /** Returns the mean utilization (0 to 1) of a stream processor's tasks since the start of the run. */
  #getMeanUtilization(component: number): number {
    const [first, end] = [this.#plan.instanceOffsets[component]!, this.#plan.instanceOffsets[component + 1]!];
    let busyUs = 0;
    for (let i = first; i < end; i++) {
      this.#instances.accumulateLoad(i);
      busyUs += this.#instances.busySlotTimeUs[i]!;
    }
    return busyUs / (end - first) / Math.max(1, this.#clock.now);
  }
}
