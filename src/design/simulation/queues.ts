// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import { SQS_DEFAULTS } from '@quorum/sim/aws/sqs';
import { OUTCOME_OK } from '../model/mechanisms/outcomes.ts';
import type { QueueingStationSpec } from '../model/mechanisms/station.ts';
import { VISIT_FOR_QUEUE_MESSAGE } from '../model/mechanisms/visits.ts';
import { getSubscriptionKey } from '../model/subscriptions.ts';
import { MessageBacklog } from './backlog.ts';
import { EngineCallSequenceLayer } from './call-sequence.ts';
import { VISIBILITY_TIMEOUT_EVENT } from './event-queue.ts';
import { INSTANCE_UP } from './instances.ts';
import type { CompiledDesign } from './plan.ts';
import { StreamJob } from './stream-job.ts';

/** This bit in a message's receive count marks it as a poison message, which no consumer can process. */
export const POISON_MESSAGE_FLAG = 2 ** 20;

/** A queue pushes messages to its consumers, whereas a stream has shards that consumers poll. */
const isQueue = ({ messageStorage }: QueueingStationSpec): boolean =>
  messageStorage !== undefined && messageStorage.shards === undefined;

/** A failed message needs at least a network round trip before it can be received again. */
const MIN_REDELIVERY_DELAY_US = 10_000;

const RETURNED = 0;
const FRESH = 1;

/**
 * The engine layer for queues and topics. Each subscription gets every message (or its share of them), and the
 * consumers within a subscription compete for it (see `subscriptions.ts`). Messages are delivered when a
 * consumer has a free slot, and redelivered if they are not processed in time.
 */
export abstract class EngineMessageQueueLayer extends EngineCallSequenceLayer {
  /**
   * These counters are indexed by component. `receives` counts the receive requests that returned messages.
   */
  readonly receives: Float64Array;
  readonly handled: Float64Array;
  readonly deadLettered: Float64Array;
  readonly expired: Float64Array;
  /** The acknowledged messages that were lost with a broker before they were processed. */
  readonly lostWithBroker: Float64Array;
  /** The accepted messages, counted once for each subscription that should get them. */
  readonly accepted: Float64Array;
  /** The greatest age at which a message was delivered since this value was last reset. */
  readonly maxAgeUs: Float64Array;
  /** The messages that are being processed or are hidden after a failure. */
  readonly inFlight: Int32Array;
  /**
   * The calls that compete for each subscription's messages. A subscription has the index of its first call,
   * and the entries of all other calls are empty.
   */
  readonly subscribers: readonly (readonly number[])[];
  /** The greatest age at which each subscription received a message since this value was last reset. */
  readonly maxLagUs: Float64Array;
  /** The subscription that each call belongs to. */
  protected readonly subscriptionByCall: Int32Array;
  /** The state of each component that is a stream processor. */
  protected readonly streamJobs: readonly (StreamJob | undefined)[];
  /** The waiting messages of each subscription. For a queue, redeliveries come before new messages. */
  protected readonly backlogs: MessageBacklog[][];
  /** For each component, the calls through which queues deliver to it. */
  readonly #incomingQueueCalls: readonly (readonly number[])[];
  readonly #shareRngs: (() => number)[];
  /** For each call, the consumer instance that is offered messages first next time. */
  readonly #nextConsumer: Int32Array;
  /** For each subscription, the position of the subscriber that is offered messages first next time. */
  readonly #nextSubscriber: Int32Array;

  /** `resolutionUs` is the precision with which the age of waiting messages is tracked. */
  constructor(plan: CompiledDesign, seed: number, resolutionUs: number) {
    super(plan, seed);
    const n = plan.stations.length;
    this.receives = new Float64Array(n);
    this.handled = new Float64Array(n);
    this.deadLettered = new Float64Array(n);
    this.expired = new Float64Array(n);
    this.accepted = new Float64Array(n);
    this.maxAgeUs = new Float64Array(n);
    this.inFlight = new Int32Array(n);
    this.lostWithBroker = new Float64Array(n);
    this.maxLagUs = new Float64Array(plan.calls.length);
    const keys = plan.calls.map(({ callerIndex, indexInDesign }, callIndex) =>
      plan.stations[callerIndex]!.messageStorage === undefined
        ? callIndex
        : `${callerIndex} ${getSubscriptionKey(plan.design, plan.design.calls[indexInDesign]!)}`,
    );
    this.subscriptionByCall = Int32Array.from(keys, (key) => keys.indexOf(key));
    const subscribers = keys.map((): number[] => []);
    for (const [callIndex, subscription] of this.subscriptionByCall.entries())
      subscribers[subscription]!.push(callIndex);
    this.subscribers = subscribers;
    this.#nextSubscriber = new Int32Array(plan.calls.length);
    this.backlogs = subscribers.map((calls) =>
      calls.length === 0 ? [] : [new MessageBacklog(resolutionUs), new MessageBacklog(resolutionUs)],
    );
    this.streamJobs = plan.stations.map(
      ({ streamJob }, component) =>
        streamJob &&
        new StreamJob(
          streamJob,
          createRandomStream(seed, `${plan.design.components[component]!.name}: results`),
        ),
    );
    this.#incomingQueueCalls = plan.stations.map((_, component) =>
      plan.calls.flatMap(({ callerIndex, calleeIndex }, callIndex) =>
        calleeIndex === component && isQueue(plan.stations[callerIndex]!) ? [callIndex] : [],
      ),
    );
    this.#nextConsumer = new Int32Array(plan.calls.length);
    this.#shareRngs = plan.calls.map((planned) =>
      createRandomStream(seed, `${planned.call.from} → ${planned.call.to}: messages`),
    );
  }

  countWaitingMessages(component: number): number {
    let sum = 0;
    for (
      let callIndex = this.callOffsets[component]!;
      callIndex < this.callOffsets[component + 1]!;
      callIndex++
    )
      for (const { size } of this.backlogs[callIndex]!) sum += size;
    return sum;
  }

  /** Returns the number of messages that wait for a subscription, and the age of the oldest one. */
  getBacklog(subscription: number): { size: number; ageUs: number } {
    const backlogs = this.backlogs[subscription]!;
    return {
      size: backlogs.reduce((sum, { size }) => sum + size, 0),
      ageUs: backlogs.reduce((max, { oldest }) => Math.max(max, this.now - oldest), 0),
    };
  }

  /** Returns the age of the oldest message that a consumer could receive now, or 0 if there is none. */
  getOldestVisibleAgeUs(component: number): number {
    let oldest = this.now;
    for (
      let callIndex = this.callOffsets[component]!;
      callIndex < this.callOffsets[component + 1]!;
      callIndex++
    )
      for (const backlog of this.backlogs[callIndex]!) oldest = Math.min(oldest, backlog.oldest);
    return this.now - oldest;
  }

  /**
   * Returns the age of the oldest unprocessed message, or 0 if there is none. As in CloudWatch, this includes
   * messages that are in flight or hidden after a failure (Amazon SQS Developer Guide, "Available CloudWatch
   * metrics"). Unlike CloudWatch, it keeps counting after three receives.
   */
  getOldestAgeUs(component: number): number {
    const { visits } = this;
    let oldest = this.now - this.getOldestVisibleAgeUs(component);
    if (this.inFlight[component]! > 0)
      for (let visit = 0; visit < visits.rowCount; visit++)
        if (visits.state[visit] === VISIT_FOR_QUEUE_MESSAGE && visits.component[visit] === component)
          oldest = Math.min(oldest, visits.startedAtUs[visit]!);
    return this.now - oldest;
  }

  /** Enqueues a message that no consumer can process. */
  injectPoisonMessage(component: number): void {
    for (
      let callIndex = this.callOffsets[component]!;
      callIndex < this.callOffsets[component + 1]!;
      callIndex++
    ) {
      if (this.subscriptionByCall[callIndex] !== callIndex) continue;
      this.accepted[component]!++;
      this.enqueue(callIndex, -1, POISON_MESSAGE_FLAG);
    }
  }

  protected onMessageAccepted(component: number, visit: number): void {
    if (this.streamJobs[component]?.yieldsResult(this.now) === false) return;
    for (
      let callIndex = this.callOffsets[component]!;
      callIndex < this.callOffsets[component + 1]!;
      callIndex++
    ) {
      if (this.subscriptionByCall[callIndex] !== callIndex) continue;
      const { share } = this.plan.calls[callIndex]!.call;
      if (share < 1 && this.#shareRngs[callIndex]!() >= share) continue;
      this.accepted[component]!++;
      this.enqueue(callIndex, visit, 0);
    }
  }

  /**
   * Enqueues a message for one subscription. The visit is the one that brought the message, or -1 if there is
   * none.
   */
  protected enqueue(subscription: number, _visit: number, receives: number): void {
    const pending = this.backlogs[subscription]![receives === 0 ? FRESH : RETURNED]!;
    this.expire(pending, this.plan.calls[subscription]!.callerIndex);
    pending.add(this.now, receives);
    // If other messages were already waiting, no consumer can be free.
    if (pending.size === 1) this.#offerMessages(subscription);
  }

  protected isQueueConsumer(component: number): boolean {
    return this.#incomingQueueCalls[component]!.length > 0;
  }

  protected onSlotFreed(component: number, instance: number): void {
    for (const callIndex of this.#incomingQueueCalls[component]!)
      while (
        this.countFreeSlots(component, instance) > 0 &&
        this.status[instance] === INSTANCE_UP &&
        this.#receive(callIndex, instance)
      );
  }

  /** Drops the messages that have exceeded the retention period. */
  protected expire(backlog: MessageBacklog, component: number): void {
    const cutoffUs = this.now - this.plan.stations[component]!.messageStorage!.retention * 1000;
    for (; backlog.oldest < cutoffUs; backlog.removeOldest()) this.expired[component]!++;
  }

  /** All consumers poll, so they take turns at being offered messages first. */
  #offerMessages(subscription: number): void {
    const calls = this.subscribers[subscription]!;
    const first = this.#nextSubscriber[subscription]!;
    this.#nextSubscriber[subscription] = (first + 1) % calls.length;
    for (let i = 0; i < calls.length && this.#hasMessages(subscription); i++)
      this.#offerToInstances(calls[(first + i) % calls.length]!, subscription);
  }

  #hasMessages(subscription: number): boolean {
    const pending = this.backlogs[subscription]!;
    return pending[FRESH]!.size + pending[RETURNED]!.size > 0;
  }

  #offerToInstances(callIndex: number, subscription: number): void {
    const component = this.plan.calls[callIndex]!.calleeIndex;
    const from = this.instanceOffsets[component]!;
    const n = this.registeredCount[component]!;
    const first = this.#nextConsumer[callIndex]!;
    this.#nextConsumer[callIndex] = first + 1 < n ? first + 1 : 0;
    for (let i = 0; i < n && this.#hasMessages(subscription); i++)
      this.onSlotFreed(component, this.registeredInstances[from + ((first + i) % n)]!);
  }

  /**
   * Delivers up to one batch of the oldest messages to an instance, or returns false if there are none.
   * Messages without a free slot wait at the instance while their visibility timeout runs.
   */
  #receive(callIndex: number, instance: number): boolean {
    const { visits } = this;
    const { callerIndex, calleeIndex } = this.plan.calls[callIndex]!;
    // A consumer with a gate, such as a Lambda function, would reject messages that exceed its free slots.
    const freeSlots = this.gates[calleeIndex]
      ? this.countFreeSlots(calleeIndex, instance)
      : Number.POSITIVE_INFINITY;
    const batchSize = Math.min(this.plan.stations[callerIndex]!.messageStorage!.batch ?? 1, freeSlots);
    const first = this.#takeMessage(callIndex);
    if (first < 0) return false;
    visits.next[first] = -1;
    for (let n = 1, last = first; n < batchSize; n++) {
      const message = this.#takeMessage(callIndex);
      if (message < 0) break;
      visits.next[last] = message;
      visits.next[message] = -1;
      last = message;
    }
    this.receives[callerIndex]!++;
    for (let message = first; message >= 0; ) {
      // The message may be processed immediately and its row reused, so the link is read first.
      const nextMessage = visits.next[message]!;
      this.targetInstance = instance;
      this.sendSingleCall(message, callIndex);
      message = nextMessage;
    }
    this.targetInstance = -1;
    return true;
  }

  /** Takes the oldest message and hides it from other consumers. Returns -1 if there is none. */
  #takeMessage(callIndex: number): number {
    const { visits } = this;
    const pending = this.backlogs[this.subscriptionByCall[callIndex]!]!;
    const { callerIndex, timeoutMs } = this.plan.calls[callIndex]!;
    for (const backlog of pending) this.expire(backlog, callerIndex);
    const backlog = pending[pending[RETURNED]!.size > 0 ? RETURNED : FRESH]!;
    if (
      backlog.size === 0 ||
      this.inFlight[callerIndex]! * this.plan.sampleWeight >= SQS_DEFAULTS.inFlightLimit.value
    )
      return -1;
    const message = visits.allocate(callerIndex, backlog.oldest);
    visits.state[message] = VISIT_FOR_QUEUE_MESSAGE;
    visits.call[message] = callIndex;
    // The increment cannot reach the poison flag, because a message is received at most a thousand times.
    visits.priorAttempts[message] = backlog.receives + 1;
    visits.hiddenUntilUs[message] = this.now + timeoutMs * 1000;
    backlog.removeOldest();
    this.recordDelivery(callerIndex, message);
    this.inFlight[callerIndex]!++;
    return message;
  }

  protected recordDelivery(queue: number, message: number, atUs = this.now): void {
    const ageUs = atUs - this.visits.startedAtUs[message]!;
    const subscription = this.subscriptionByCall[this.visits.call[message]!]!;
    this.maxAgeUs[queue] = Math.max(this.maxAgeUs[queue]!, ageUs);
    this.maxLagUs[subscription] = Math.max(this.maxLagUs[subscription]!, ageUs);
  }

  /** Deletes, dead-letters or reschedules a message after the consumer has finished with it. */
  protected onMessageSettled(message: number, outcome: number): void {
    const { visits } = this;
    const queue = visits.component[message]!;
    const { maxReceives } = this.plan.stations[queue]!.messageStorage!;
    const receiveCount = visits.priorAttempts[message]! & (POISON_MESSAGE_FLAG - 1);
    if (outcome <= OUTCOME_OK && visits.priorAttempts[message]! < POISON_MESSAGE_FLAG) this.handled[queue]!++;
    else if (maxReceives > 0 && receiveCount >= maxReceives) this.deadLettered[queue]!++;
    else {
      const visibleAtUs = Math.max(this.now + MIN_REDELIVERY_DELAY_US, visits.hiddenUntilUs[message]!);
      // The message is certain to get this old, even if the run ends before it returns.
      this.recordDelivery(queue, message, visibleAtUs);
      this.events.push(visibleAtUs, VISIBILITY_TIMEOUT_EVENT, message);
      return;
    }
    this.inFlight[queue]!--;
    visits.release(message);
  }

  /** Returns a message to the queue after its visibility timeout. */
  protected makeVisible(message: number): void {
    const { visits } = this;
    const subscription = this.subscriptionByCall[visits.call[message]!]!;
    this.inFlight[visits.component[message]!]!--;
    this.backlogs[subscription]![RETURNED]!.add(visits.startedAtUs[message]!, visits.priorAttempts[message]!);
    visits.release(message);
    this.#offerMessages(subscription);
  }
}
