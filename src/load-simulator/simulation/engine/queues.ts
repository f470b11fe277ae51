// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { SQS_DEFAULTS } from '@quorum/sim/aws/sqs';
import { OUTCOME_OK } from '../../model/mechanisms/outcomes.ts';
import type { QueueingStationSpec } from '../../model/mechanisms/station.ts';
import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import type { CallSequencer } from './call-sequence.ts';
import type { ComponentModels } from './component-models.ts';
import type { SimulationClock } from './event-loop.ts';
import { VISIBILITY_TIMEOUT_EVENT } from './event-queue.ts';
import { INSTANCE_UP, type InstanceTable } from './instances.ts';
import { FRESH_BACKLOG, type MessageStore, POISON_MESSAGE_FLAG, RETURNED_BACKLOG } from './message-store.ts';
import type { InstanceRegistry } from './registry.ts';

/** A queue pushes messages to its consumers, whereas a stream has shards that consumers poll. */
const isQueue = ({ messageStorage }: QueueingStationSpec): boolean =>
  messageStorage !== undefined && messageStorage.shards === undefined;

/** A failed message needs at least a network round trip before it can be received again. */
const MIN_REDELIVERY_DELAY_US = 10_000;

interface QueueDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'push'>;
  readonly visits: ComponentVisitTable;
  readonly store: Pick<
    MessageStore,
    'counters' | 'subscribers' | 'subscriptionByCall' | 'backlogs' | 'expire' | 'startDelivery' | 'recordAge'
  >;
  readonly instances: Pick<InstanceTable, 'status' | 'countFreeSlots'>;
  readonly registry: Pick<InstanceRegistry, 'countInstances' | 'getInstance'>;
  readonly gates: ComponentModels['gates'];
  readonly sequencer: Pick<CallSequencer, 'sendSingleCall'>;
}

/**
 * Delivers the messages of queues, in any order. A message is delivered when a consumer has a free
 * slot, and redelivered if it is not processed in time.
 */
export class QueueDelivery {
  readonly #plan: CompiledDesign;
  readonly #clock: QueueDependencies['clock'];
  readonly #visits: QueueDependencies['visits'];
  readonly #store: QueueDependencies['store'];
  readonly #instances: QueueDependencies['instances'];
  readonly #registry: QueueDependencies['registry'];
  readonly #gates: QueueDependencies['gates'];
  readonly #sequencer: QueueDependencies['sequencer'];
  /** For each component, the calls through which queues deliver to it. */
  readonly #incomingQueueCalls: readonly (readonly number[])[];
  /** For each call, the consumer instance that is offered messages first next time. */
  readonly #nextConsumer: Int32Array;
  /** For each subscription, the position of the subscriber that is offered messages first next time. */
  readonly #nextSubscriber: Int32Array;

  constructor(plan: CompiledDesign, dependencies: QueueDependencies) {
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#store = dependencies.store;
    this.#instances = dependencies.instances;
    this.#registry = dependencies.registry;
    this.#gates = dependencies.gates;
    this.#sequencer = dependencies.sequencer;
    this.#incomingQueueCalls = plan.stations.map((_, component) =>
      plan.calls.flatMap(({ callerIndex, calleeIndex }, callIndex) =>
        calleeIndex === component && isQueue(plan.stations[callerIndex]!) ? [callIndex] : [],
      ),
    );
    this.#nextConsumer = new Int32Array(plan.calls.length);
    this.#nextSubscriber = new Int32Array(plan.calls.length);
  }

  /** Adds a message to one subscription, and delivers it at once if a consumer is free. */
  enqueue(subscription: number, receives: number): void {
    const pending = this.#store.backlogs[subscription]![receives === 0 ? FRESH_BACKLOG : RETURNED_BACKLOG]!;
    this.#store.expire(pending, this.#plan.calls[subscription]!.callerIndex);
    pending.add(this.#clock.now, receives);
    // If other messages were already waiting, no consumer can be free.
    if (pending.size === 1) this.#offerMessages(subscription);
  }

  /** Lets an instance receive messages until it has no free slot or its queues are empty. */
  fillSlots(component: number, instance: number): void {
    for (const callIndex of this.#incomingQueueCalls[component]!)
      while (
        this.#instances.countFreeSlots(component, instance) > 0 &&
        this.#instances.status[instance] === INSTANCE_UP &&
        this.#receive(callIndex, instance)
      );
  }

  /** All consumers poll, so they take turns at being offered messages first. */
  #offerMessages(subscription: number): void {
    const calls = this.#store.subscribers[subscription]!;
    const first = this.#nextSubscriber[subscription]!;
    this.#nextSubscriber[subscription] = (first + 1) % calls.length;
    for (let i = 0; i < calls.length && this.#hasMessages(subscription); i++)
      this.#offerToInstances(calls[(first + i) % calls.length]!, subscription);
  }

  #hasMessages(subscription: number): boolean {
    const pending = this.#store.backlogs[subscription]!;
    return pending[FRESH_BACKLOG]!.size + pending[RETURNED_BACKLOG]!.size > 0;
  }

  #offerToInstances(callIndex: number, subscription: number): void {
    const component = this.#plan.calls[callIndex]!.calleeIndex;
    const n = this.#registry.countInstances(component);
    const first = this.#nextConsumer[callIndex]!;
    this.#nextConsumer[callIndex] = first + 1 < n ? first + 1 : 0;
    for (let i = 0; i < n && this.#hasMessages(subscription); i++)
      this.fillSlots(component, this.#registry.getInstance(component, (first + i) % n));
  }

  /**
   * Delivers up to one batch of the oldest messages to an instance, or returns false if there are none.
   * Messages without a free slot wait at the instance while their visibility timeout runs.
   */
  #receive(callIndex: number, instance: number): boolean {
    const visits = this.#visits;
    const { callerIndex, calleeIndex } = this.#plan.calls[callIndex]!;
    // A consumer with a gate, such as a Lambda function, would reject messages that exceed its free slots.
    const freeSlots = this.#gates[calleeIndex]
      ? this.#instances.countFreeSlots(calleeIndex, instance)
      : Number.POSITIVE_INFINITY;
    const batchSize = Math.min(this.#plan.stations[callerIndex]!.messageStorage!.batch ?? 1, freeSlots);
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
    this.#store.counters.receives[callerIndex]!++;
    for (let message = first; message >= 0; ) {
      // The message may be processed immediately and its row reused, so the link is read first.
      const nextMessage = visits.next[message]!;
      this.#sequencer.sendSingleCall(message, callIndex, instance);
      message = nextMessage;
    }
    return true;
  }

  /** Takes the oldest message and hides it from other consumers. Returns -1 if there is none. */
  #takeMessage(callIndex: number): number {
    const visits = this.#visits;
    const pending = this.#store.backlogs[this.#store.subscriptionByCall[callIndex]!]!;
    const { callerIndex, timeoutMs } = this.#plan.calls[callIndex]!;
    for (const backlog of pending) this.#store.expire(backlog, callerIndex);
    const backlog = pending[pending[RETURNED_BACKLOG]!.size > 0 ? RETURNED_BACKLOG : FRESH_BACKLOG]!;
    if (backlog.size === 0 || this.#store.counters.inFlight[callerIndex]! >= SQS_DEFAULTS.inFlightLimit.value)
      return -1;
    const message = this.#store.startDelivery(callIndex, backlog);
    // The increment cannot reach the poison flag, because a message is received at most a thousand times.
    visits.priorAttempts[message] = backlog.receives + 1;
    visits.hiddenUntilUs[message] = this.#clock.now + timeoutMs * 1000;
    backlog.removeOldest();
    this.#store.counters.inFlight[callerIndex]!++;
    return message;
  }

  /** Deletes, dead-letters or reschedules a message after the consumer has finished with it. */
  settle(message: number, outcome: number): void {
    const visits = this.#visits;
    const queue = visits.component[message]!;
    const { maxReceives } = this.#plan.stations[queue]!.messageStorage!;
    const receiveCount = visits.priorAttempts[message]! & (POISON_MESSAGE_FLAG - 1);
    if (outcome <= OUTCOME_OK && visits.priorAttempts[message]! < POISON_MESSAGE_FLAG)
      this.#store.counters.handled[queue]!++;
    else if (maxReceives > 0 && receiveCount >= maxReceives) this.#store.counters.deadLettered[queue]!++;
    else {
      const visibleAtUs = Math.max(this.#clock.now + MIN_REDELIVERY_DELAY_US, visits.hiddenUntilUs[message]!);
      // The message is certain to get this old, even if the run ends before it returns.
      this.#store.recordAge(message, visibleAtUs);
      this.#clock.push(visibleAtUs, VISIBILITY_TIMEOUT_EVENT, message);
      return;
    }
    this.#store.counters.inFlight[queue]!--;
    visits.release(message);
  }

  /** Returns a message to the queue after its visibility timeout. */
  makeVisible(message: number): void {
    const visits = this.#visits;
    const subscription = this.#store.subscriptionByCall[visits.call[message]!]!;
    this.#store.counters.inFlight[visits.component[message]!]!--;
    this.#store.backlogs[subscription]![RETURNED_BACKLOG]!.add(
      visits.startedAtUs[message]!,
      visits.priorAttempts[message]!,
    );
    visits.release(message);
    this.#offerMessages(subscription);
  }
}
