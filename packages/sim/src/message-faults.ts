/**
 * Faults that depend on a message's type. They let a grader aim at one step of a protocol, such as its
 * acknowledgments, without knowing what the types mean.
 */

import { createRandomStream } from './random.ts';
import type { MessageTypeRange, PlannedFault } from './run-types.ts';
import type { ResolvedFault, TraceEvent } from './trace.ts';

export interface DeliveryOutcome {
  latencyUs: number;
  lost: boolean;
  /** The latency of a second copy, if the network duplicates the message. */
  duplicateLatencyUs: number | undefined;
}

type MessageTypes = string | MessageTypeRange;
type MessagePolicy = Omit<
  Extract<ResolvedFault, { fault: 'message-policy' }>,
  'fault' | 'nodes' | 'messageType'
> & { readonly messageType: MessageTypes };
type ActivePolicy = MessagePolicy & { readonly untilUs: number; readonly recordedTypes: Set<string> };

/** A program can give every message a type of its own, which must not flood the list of faults. */
const MAX_RECORDED_TYPES = 16;

/** Holds the policies that are in force and the faults that are waiting for a message. */
export class MessageFaults {
  readonly #seed: number;
  readonly #random: () => number;
  readonly #record: (event: TraceEvent) => void;
  readonly #positionByType = new Map<string, number>();
  /** The newest policy comes last, so it overrides an older one with the same effect. */
  #policies: ActivePolicy[] = [];
  #waiting: { readonly fault: PlannedFault; readonly messageType: MessageTypes; readonly untilUs: number }[] =
    [];

  constructor(seed: number, record: (event: TraceEvent) => void) {
    this.#seed = seed;
    this.#record = record;
    this.#random = createRandomStream(seed, 'message faults');
  }

  addPolicy(policy: MessagePolicy, nowUs: number): void {
    this.#policies = [
      ...this.#policies.filter(({ untilUs }) => untilUs > nowUs),
      { ...policy, untilUs: nowUs + policy.durationMs * 1000, recordedTypes: new Set() },
    ];
  }

  /** Holds a fault until a message of the type is sent, and drops it if none is sent by `untilUs`. */
  addWaitingFault(fault: PlannedFault, messageType: MessageTypes, untilUs: number): void {
    this.#waiting.push({ fault, messageType, untilUs });
  }

  /**
   * Changes the outcome of a message. A policy replaces the link's own loss, duplication or latency instead of
   * adding to it, so the two together never exceed a limit that each respects.
   */
  applyPolicies(outcome: DeliveryOutcome, from: string, to: string, type: string, nowUs: number): void {
    for (const policy of this.#policies) {
      if (policy.untilUs <= nowUs || !this.#includes(policy.messageType, type)) continue;
      if (from === to || !policy.from.includes(from) || !policy.to.includes(to)) continue;
      const isAffected = this.#random() < policy.rate;
      const lateUs = Math.ceil((1 + this.#random()) * policy.byMs * 500);
      if (isAffected && typeof policy.messageType !== 'string') this.#recordOnce(policy, type, nowUs);
      if (policy.effect === 'loss') outcome.lost = isAffected;
      else if (policy.effect === 'duplicate') outcome.duplicateLatencyUs = isAffected ? lateUs : undefined;
      else if (isAffected) outcome.latencyUs = lateUs;
    }
  }

  /** A policy for a range appears in the trace once for each type, when it first affects one. */
  #recordOnce(active: ActivePolicy, messageType: string, at: number): void {
    if (active.recordedTypes.has(messageType) || active.recordedTypes.size >= MAX_RECORDED_TYPES) return;
    const { recordedTypes, untilUs, ...policy } = active;
    recordedTypes.add(messageType);
    const durationMs = Math.ceil((untilUs - at) / 1000);
    this.#record({
      at,
      kind: 'fault',
      fault: 'message-policy',
      nodes: [],
      ...policy,
      messageType,
      durationMs,
    });
  }

  #includes(types: MessageTypes, type: string): boolean {
    if (typeof types === 'string') return types === type;
    let position = this.#positionByType.get(type);
    if (position === undefined) {
      position = createRandomStream(this.#seed, `message type:${type}`)();
      this.#positionByType.set(type, position);
    }
    return position >= types.start && position < types.start + types.share;
  }

  /** Removes and returns the oldest fault that a message of the type triggers. */
  takeTriggeredFault(from: string, to: string, type: string, nowUs: number): PlannedFault | undefined {
    if (this.#waiting.length === 0) return undefined;
    this.#waiting = this.#waiting.filter(({ untilUs }) => untilUs > nowUs);
    const index = this.#waiting.findIndex(
      ({ messageType, fault: { after } }) =>
        this.#includes(messageType, type) &&
        (after?.from?.includes(from) ?? true) &&
        (after?.to?.includes(to) ?? true),
    );
    return index < 0 ? undefined : this.#waiting.splice(index, 1)[0]?.fault;
  }
}
