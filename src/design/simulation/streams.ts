// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { LAMBDA_ASSUMPTIONS } from '@quorum/sim/aws/lambda';
import { componentKinds } from '../model/kinds/index.ts';
import { KAFKA_VISIBILITY_DELAY_US, KafkaCluster } from '../model/mechanisms/kafka-cluster.ts';
import { OUTCOME_OK } from '../model/mechanisms/outcomes.ts';
import { VISIT_FOR_QUEUE_MESSAGE } from '../model/mechanisms/visits.ts';
import { MessageBacklog } from './backlog.ts';
import { SHARD_READ_EVENT } from './event-queue.ts';
import type { CompiledDesign } from './plan.ts';
import { EngineMessageQueueLayer, POISON_MESSAGE_FLAG } from './queues.ts';

/** The delay before a consumer retries a record that it failed to process. */
const RETRY_DELAY_US = Number(LAMBDA_ASSUMPTIONS.streamBackoff.value) * 1000;

/**
 * The engine layer for Kinesis and Kafka. Each consumer group processes the records of each shard or partition
 * in order. A failing record is retried and blocks the records behind it (head-of-line blocking). Kinesis
 * consumers poll at an interval, whereas Kafka consumers use long polling and get records once they are visible.
 */
export abstract class EngineStreamLayer extends EngineMessageQueueLayer {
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
  /** Flags the components whose instances own partitions. Data stores route a record by their own rules. */
  readonly #ownsPartitions: Uint8Array;

  constructor(plan: CompiledDesign, seed: number, resolutionUs: number) {
    super(plan, seed, resolutionUs);
    this.#clusters = this.gates.map((gate) => (gate instanceof KafkaCluster ? gate : undefined));
    this.#ownsPartitions = Uint8Array.from(plan.design.components, ({ kind }, component) =>
      Number(componentKinds[kind].stores === undefined && this.caches[component] === undefined),
    );
    this.#firstLane = Int32Array.from(plan.calls, ({ callerIndex, calleeIndex }, callIndex) => {
      const shards = plan.stations[callerIndex]!.messageStorage?.shards;
      if (shards === undefined || this.subscriptionByCall[callIndex] !== callIndex) return -1;
      const first = this.#lanes.length;
      const pollIntervalUs =
        (plan.stations[calleeIndex]!.pollIntervalMs ?? KINESIS_LIMITS.idleTimeBetweenReadsInMillis.value) *
        1000;
      this.backlogs[callIndex] = Array.from({ length: shards }, () => new MessageBacklog(resolutionUs));
      for (const [shard, lane] of this.backlogs[callIndex].entries()) {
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

  protected override enqueue(callIndex: number, visit: number, receives: number): void {
    const first = this.#firstLane[callIndex]!;
    if (first < 0) {
      super.enqueue(callIndex, visit, receives);
      return;
    }
    const shard = visit < 0 ? 0 : this.visits.resourceId[visit]!;
    const { callerIndex } = this.plan.calls[callIndex]!;
    if (this.#clusters[callerIndex]?.isWriteLost(shard, this.now)) {
      this.lostWithBroker[callerIndex]!++;
      return;
    }
    const lane = first + shard;
    this.#lanes[lane]!.add(this.now, receives);
    if (this.#remainingInBatch[lane]! < 0) this.#schedulePoll(lane);
  }

  /** Schedules a read at the lane's next polling time. */
  #schedulePoll(lane: number): void {
    this.#remainingInBatch[lane] = 0;
    if (this.#clusters[this.plan.calls[this.#callByLane[lane]!]!.callerIndex] !== undefined) {
      const visibleAtUs = this.#lanes[lane]!.oldest + KAFKA_VISIBILITY_DELAY_US;
      this.events.push(Math.max(this.now, visibleAtUs), SHARD_READ_EVENT, lane);
      return;
    }
    const pollIntervalUs = this.#pollIntervalUs[lane]!;
    this.#lastPollUs[lane]! +=
      pollIntervalUs * Math.max(1, Math.ceil((this.now - this.#lastPollUs[lane]!) / pollIntervalUs));
    this.events.push(this.#lastPollUs[lane]!, SHARD_READ_EVENT, lane);
  }

  /** Polls a shard, or continues with the next record of the last poll. */
  protected readShard(lane: number): void {
    const { visits, now } = this;
    const records = this.#lanes[lane]!;
    const subscription = this.#callByLane[lane]!;
    const { callerIndex } = this.plan.calls[subscription]!;
    this.expire(records, callerIndex);
    if (records.size === 0) {
      this.#remainingInBatch[lane] = -1;
      return;
    }
    const shard = lane - this.#firstLane[subscription]!;
    const cluster = this.#clusters[callerIndex];
    const callIndex = this.#assignShard(subscription, shard, cluster !== undefined);
    const electionEndUs = cluster?.leaderReadyAtUs[shard] ?? 0;
    const recoveredAtUs = Math.max(
      this.streamJobs[this.plan.calls[callIndex]!.calleeIndex]?.resumesAtUs ?? 0,
      electionEndUs < Number.POSITIVE_INFINITY ? electionEndUs : 0,
    );
    const readyAtUs = this.getReadTimeUs(subscription, shard, records.oldest, recoveredAtUs);
    if (readyAtUs > now) {
      this.targetInstance = -1;
      this.events.push(readyAtUs, SHARD_READ_EVENT, lane);
      return;
    }
    const batchSize = this.plan.stations[callerIndex]!.messageStorage!.batch ?? 1;
    const count =
      batchSize > 1 ? Math.max(1, records.countOldest(now - KAFKA_VISIBILITY_DELAY_US, batchSize)) : 1;
    this.#recordsInFlight[lane] = count;
    if (this.#remainingInBatch[lane] === 0) {
      this.#remainingInBatch[lane] = cluster === undefined ? records.size : count;
      this.receives[callerIndex]!++;
    }
    const message = visits.allocate(callerIndex, records.oldest);
    visits.state[message] = VISIT_FOR_QUEUE_MESSAGE;
    visits.call[message] = callIndex;
    visits.resourceId[message] = lane;
    this.recordDelivery(callerIndex, message);
    this.deliverRecords(message, callIndex, shard, count);
    this.targetInstance = -1;
  }

  /** Returns when a shard's oldest record can be read, given when the shard and its consumer have recovered. */
  protected getReadTimeUs(
    _subscription: number,
    _shard: number,
    _writtenUs: number,
    readyAtUs: number,
  ): number {
    return readyAtUs;
  }

  protected deliverRecords(message: number, callIndex: number, _shard: number, _count: number): void {
    this.sendSingleCall(message, callIndex);
  }

  /** Handles a failed delivery, which holds up the shard's other records. */
  protected onShardStalled(_subscription: number, _shard: number): void {}

  /**
   * Deals the shards out to the group's instances in turn and returns the call to this shard's owner. With
   * `pinsInstance`, it also sets `targetInstance`, so a failed owner stalls the shard until it is deregistered.
   */
  #assignShard(subscription: number, shard: number, pinsInstance: boolean): number {
    const calls = this.subscribers[subscription]!;
    let memberCount = 0;
    for (const callIndex of calls)
      memberCount += this.registeredCount[this.plan.calls[callIndex]!.calleeIndex]!;
    let position = shard % Math.max(1, memberCount);
    for (const callIndex of calls) {
      const { calleeIndex } = this.plan.calls[callIndex]!;
      if (position < this.registeredCount[calleeIndex]!) {
        if (pinsInstance && this.#ownsPartitions[calleeIndex] === 1)
          this.targetInstance = this.registeredInstances[this.instanceOffsets[calleeIndex]! + position]!;
        return callIndex;
      }
      position -= this.registeredCount[calleeIndex]!;
    }
    return subscription;
  }

  protected override onMessageSettled(message: number, outcome: number): void {
    const { visits } = this;
    const lane = visits.resourceId[message]!;
    if (this.#firstLane[this.subscriptionByCall[visits.call[message]!]!]! < 0) {
      super.onMessageSettled(message, outcome);
      return;
    }
    const records = this.#lanes[lane]!;
    const queue = visits.component[message]!;
    const count = this.#recordsInFlight[lane]!;
    this.#recordsInFlight[lane] = 0;
    visits.release(message);
    if (outcome !== OUTCOME_OK || records.receives >= POISON_MESSAGE_FLAG) {
      const subscription = this.#callByLane[lane]!;
      this.onShardStalled(subscription, lane - this.#firstLane[subscription]!);
      this.events.push(this.now + RETRY_DELAY_US, SHARD_READ_EVENT, lane);
      return;
    }
    this.handled[queue]! += count;
    for (let i = 0; i < count; i++) records.removeOldest();
    this.#remainingInBatch[lane] = Math.min(this.#remainingInBatch[lane]! - count, records.size);
    if (this.#remainingInBatch[lane]! > 0) this.events.push(this.now, SHARD_READ_EVENT, lane);
    else if (records.size > 0) this.#schedulePoll(lane);
    else this.#remainingInBatch[lane] = -1;
  }

  /** Returns a shard of which one group is processing two batches, which would break its order, or else -1. */
  findConcurrentlyReadShard(component: number): number {
    const { visits } = this;
    const busyLanes = new Set<number>();
    for (let visit = 0; visit < visits.rowCount; visit++) {
      if (visits.state[visit] !== VISIT_FOR_QUEUE_MESSAGE || visits.component[visit] !== component) continue;
      const first = this.#firstLane[this.subscriptionByCall[visits.call[visit]!]!]!;
      if (first >= 0 && busyLanes.has(visits.resourceId[visit]!)) return visits.resourceId[visit]! - first;
      busyLanes.add(visits.resourceId[visit]!);
    }
    return -1;
  }

  /** Checks whether a broker has failed at a time when that could lose acknowledged records. */
  couldHaveLostRecords(component: number): boolean {
    return this.#clusters[component]?.couldHaveLostRecords === true;
  }

  override killInstances(component: number, instances: readonly number[]): void {
    const cluster = this.#clusters[component];
    const job = this.streamJobs[component];
    if (instances.length > 0) job?.restart(this.now, this.#getMeanUtilization(component));
    if (cluster !== undefined || job !== undefined)
      for (const i of instances) {
        // The leader election or the restart already accounts for the time it takes to notice the failure.
        this.deregister(component, i);
        for (const loss of cluster?.failBroker(i - this.instanceOffsets[component]!, this.now) ?? [])
          this.#destroyRecords(component, loss.partition, loss.sinceUs);
      }
    super.killInstances(component, instances);
  }

  override reviveInstance(component: number, i: number): void {
    const cluster = this.#clusters[component];
    cluster?.restoreBroker(i - this.instanceOffsets[component]!, this.now);
    if (cluster !== undefined || this.streamJobs[component] !== undefined) this.register(component, i);
    super.reviveInstance(component, i);
  }

  /** Drops the records that were written to a partition since `sinceUs` and that no consumer has fetched. */
  #destroyRecords(component: number, partition: number, sinceUs: number): void {
    for (const first of this.#firstLane.subarray(
      this.callOffsets[component],
      this.callOffsets[component + 1],
    )) {
      if (first < 0) continue;
      const lane = first + partition;
      this.lostWithBroker[component]! += this.#lanes[lane]!.removeSince(
        sinceUs,
        this.#recordsInFlight[lane]!,
      );
    }
  }

  /** Returns the mean utilization (0 to 1) of a stream processor's tasks since the start of the run. */
  #getMeanUtilization(component: number): number {
    const [first, end] = [this.instanceOffsets[component]!, this.instanceOffsets[component + 1]!];
    let busyUs = 0;
    for (let i = first; i < end; i++) {
      this.accumulateLoad(i);
      busyUs += this.busySlotTimeUs[i]!;
    }
    return busyUs / (end - first) / Math.max(1, this.now);
  }
}
