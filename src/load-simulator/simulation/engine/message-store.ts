// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import { type ComponentVisitTable, VISIT_FOR_QUEUE_MESSAGE } from '../../model/mechanisms/visits.ts';
import { getSubscriptionKey } from '../../model/subscriptions.ts';
import { type CompiledDesign, listCallIndexes } from '../plan.ts';
import { MessageBacklog } from './backlog.ts';
import type { SimulationClock } from './event-loop.ts';

/** This bit in a message's receive count marks it as a poison message, which no consumer can process. */
export const POISON_MESSAGE_FLAG = 2 ** 20;

/** A subscription to a queue has these two backlogs, so that redeliveries come before new messages. */
export const RETURNED_BACKLOG = 0;
export const FRESH_BACKLOG = 1;

export interface MessageStoreListener {
  /**
   * A subscription has a new message, which the listener adds to the right backlog.
   *
   * @param visit The visit that brought the message, or -1 if there is none.
   * @param receives The message's receive count, which is 0 or `POISON_MESSAGE_FLAG`.
   */
  onMessagePublished(subscription: number, visit: number, receives: number): void;
}

interface MessageStoreDependencies {
  readonly clock: Pick<SimulationClock, 'now'>;
  readonly visits: ComponentVisitTable;
  readonly listener: MessageStoreListener;
}

/** Counts what has become of the messages of each component since the start of the run. */
export class MessageCounters {
  /** The accepted messages, counted once for each subscription that should get them. */
  readonly accepted: Float64Array;
  /** The receive requests that returned messages. */
  readonly receives: Float64Array;
  readonly handled: Float64Array;
  readonly deadLettered: Float64Array;
  readonly expired: Float64Array;
  /** The acknowledged messages that were lost with a broker before they were processed. */
  readonly lostWithBroker: Float64Array;
  /** The messages of a queue that are being processed or are hidden after a failure. */
  readonly inFlight: Int32Array;

  constructor(componentCount: number) {
    this.accepted = new Float64Array(componentCount);
    this.receives = new Float64Array(componentCount);
    this.handled = new Float64Array(componentCount);
    this.deadLettered = new Float64Array(componentCount);
    this.expired = new Float64Array(componentCount);
    this.lostWithBroker = new Float64Array(componentCount);
    this.inFlight = new Int32Array(componentCount);
  }
}

/**
 * Holds the messages that wait in queues and streams, and knows their number and age. Each subscription
 * gets every message (or its share of them), and the consumers within a subscription compete for it (see
 * `subscriptions.ts`). `queues.ts` and `streams.ts` deliver them.
 */
export class MessageStore {
  readonly counters: MessageCounters;
  /**
   * The calls that compete for each subscription's messages. A subscription has the index of its first call,
   * and the entries of all other calls are empty.
   */
  readonly subscribers: readonly (readonly number[])[];
  /** The subscription that each call belongs to. */
  readonly subscriptionByCall: Int32Array;
  /** The waiting messages of each subscription. A stream has one backlog per shard. */
  readonly backlogs: readonly (readonly MessageBacklog[])[];
  /** For each component, the greatest age of a message since `startMeasuring`. */
  readonly maxAgeUs: Float64Array;
  /** For each subscription, the greatest age at which it received a message since `startMeasuring`. */
  readonly maxLagUs: Float64Array;
  readonly #plan: CompiledDesign;
  readonly #clock: MessageStoreDependencies['clock'];
  readonly #visits: ComponentVisitTable;
  readonly #listener: MessageStoreListener;
  readonly #subscriptionsByComponent: readonly (readonly number[])[];
  readonly #shareRngs: readonly (() => number)[];

  /** @param resolutionUs The precision with which the age of waiting messages is tracked. */
  constructor(
    plan: CompiledDesign,
    seed: number,
    resolutionUs: number,
    { clock, visits, listener }: MessageStoreDependencies,
  ) {
    const { design, stations, calls } = plan;
    this.#plan = plan;
    this.#clock = clock;
    this.#visits = visits;
    this.#listener = listener;
    this.counters = new MessageCounters(stations.length);
    this.maxAgeUs = new Float64Array(stations.length);
    this.maxLagUs = new Float64Array(calls.length);
    const keys = calls.map(({ callerIndex, indexInDesign }, callIndex) =>
      stations[callerIndex]!.messageStorage === undefined
        ? callIndex
        : `${callerIndex} ${getSubscriptionKey(design, design.calls[indexInDesign]!)}`,
    );
    this.subscriptionByCall = Int32Array.from(keys, (key) => keys.indexOf(key));
    const subscribers = keys.map((): number[] => []);
    for (const [callIndex, subscription] of this.subscriptionByCall.entries())
      subscribers[subscription]!.push(callIndex);
    this.subscribers = subscribers;
    this.#subscriptionsByComponent = stations.map((_, component) =>
      listCallIndexes(plan, component).filter((callIndex) => subscribers[callIndex]!.length > 0),
    );
    this.backlogs = calls.map(({ callerIndex }, subscription) => {
      if (subscribers[subscription]!.length === 0) return [];
      const length = stations[callerIndex]!.messageStorage?.shards ?? FRESH_BACKLOG + 1;
      return Array.from({ length }, () => new MessageBacklog(resolutionUs));
    });
    this.#shareRngs = calls.map(({ call }) =>
      createRandomStream(seed, `${call.from} → ${call.to}: messages`),
    );
  }

  listSubscriptions(component: number): readonly number[] {
    return this.#subscriptionsByComponent[component]!;
  }

  /** Copies the message that a visit brought to each subscription that should get it. */
  publish(component: number, visit: number): void {
    for (const subscription of this.listSubscriptions(component)) {
      const { share } = this.#plan.calls[subscription]!.call;
      if (share < 1 && this.#shareRngs[subscription]!() >= share) continue;
      this.counters.accepted[component]!++;
      this.#listener.onMessagePublished(subscription, visit, 0);
    }
  }

  /** Gives every subscription a message that no consumer can process. */
  publishPoisonMessage(component: number): void {
    for (const subscription of this.listSubscriptions(component)) {
      this.counters.accepted[component]!++;
      this.#listener.onMessagePublished(subscription, -1, POISON_MESSAGE_FLAG);
    }
  }

  /** Drops the messages that have exceeded the retention period. */
  expire(backlog: MessageBacklog, component: number): void {
    const cutoffUs = this.#clock.now - this.#plan.stations[component]!.messageStorage!.retention * 1000;
    for (; backlog.oldest < cutoffUs; backlog.removeOldest()) this.counters.expired[component]!++;
  }

  /** Returns a new visit that carries a backlog's oldest message over a call. The message stays in the backlog. */
  startDelivery(callIndex: number, backlog: MessageBacklog): number {
    const visits = this.#visits;
    const message = visits.allocate(this.#plan.calls[callIndex]!.callerIndex, backlog.oldest);
    visits.state[message] = VISIT_FOR_QUEUE_MESSAGE;
    visits.call[message] = callIndex;
    this.recordAge(message, this.#clock.now);
    return message;
  }

  /** Records that a message is still unprocessed at the given time. */
  recordAge(message: number, atUs: number): void {
    const visits = this.#visits;
    const ageUs = atUs - visits.startedAtUs[message]!;
    const component = visits.component[message]!;
    const subscription = this.subscriptionByCall[visits.call[message]!]!;
    this.maxAgeUs[component] = Math.max(this.maxAgeUs[component]!, ageUs);
    this.maxLagUs[subscription] = Math.max(this.maxLagUs[subscription]!, ageUs);
  }

  /** Forgets the ages that messages reached during the warm-up. */
  startMeasuring(): void {
    this.maxAgeUs.fill(0);
    this.maxLagUs.fill(0);
  }

  /** Returns the number of messages that wait for a subscription, and the age of the oldest one. */
  getBacklog(subscription: number): { size: number; ageUs: number } {
    const backlogs = this.backlogs[subscription]!;
    return {
      size: backlogs.reduce((sum, { size }) => sum + size, 0),
      ageUs: backlogs.reduce((max, { oldest }) => Math.max(max, this.#clock.now - oldest), 0),
    };
  }

  countWaitingMessages(component: number): number {
    return this.listSubscriptions(component).reduce((sum, one) => sum + this.getBacklog(one).size, 0);
  }

  /** Returns the age of the oldest message that a consumer could receive now, or 0 if there is none. */
  getOldestVisibleAgeUs(component: number): number {
    return Math.max(0, ...this.listSubscriptions(component).map((one) => this.getBacklog(one).ageUs));
  }

  /**
   * Returns the age of the oldest unprocessed message, or 0 if there is none. As in CloudWatch, this includes
   * messages that are in flight or hidden after a failure (Amazon SQS Developer Guide, "Available CloudWatch
   * metrics"). Unlike CloudWatch, it keeps counting after three receives.
   */
  getOldestAgeUs(component: number): number {
    const visits = this.#visits;
    const { now } = this.#clock;
    let oldest = now - this.getOldestVisibleAgeUs(component);
    if (this.counters.inFlight[component]! > 0)
      for (let visit = 0; visit < visits.rowCount; visit++)
        if (visits.state[visit] === VISIT_FOR_QUEUE_MESSAGE && visits.component[visit] === component)
          oldest = Math.min(oldest, visits.startedAtUs[visit]!);
    return now - oldest;
  }
}
