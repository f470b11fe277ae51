/**
 * Faults that depend on a message's type. They let a grader aim at one step of a protocol, such as its
 * acknowledgments, without knowing what the types mean.
 */

import { createRandomStream } from './random.ts';
import type { PlannedFault } from './run-types.ts';
import type { ResolvedFault } from './trace.ts';

export interface DeliveryOutcome {
  latencyUs: number;
  lost: boolean;
  /** The latency of a second copy, if the network duplicates the message. */
  duplicateLatencyUs: number | undefined;
}

type MessagePolicy = Extract<ResolvedFault, { fault: 'message-policy' }>;

/** Holds the policies that are in force and the faults that are waiting for a message. */
export class MessageFaults {
  readonly #random: () => number;
  /** The newest policy comes last, so it overrides an older one with the same effect. */
  #policies: (MessagePolicy & { readonly untilUs: number })[] = [];
  #waiting: { readonly fault: PlannedFault; readonly messageType: string; readonly untilUs: number }[] = [];

  constructor(seed: number) {
    this.#random = createRandomStream(seed, 'message faults');
  }

  addPolicy(policy: MessagePolicy, nowUs: number): void {
    this.#policies = [
      ...this.#policies.filter(({ untilUs }) => untilUs > nowUs),
      { ...policy, untilUs: nowUs + policy.durationMs * 1000 },
    ];
  }

  /** Holds a fault until a message of the type is sent, and drops it if none is sent by `untilUs`. */
  addWaitingFault(fault: PlannedFault, messageType: string, untilUs: number): void {
    this.#waiting.push({ fault, messageType, untilUs });
  }

  /**
   * Changes the outcome of a message. A policy replaces the link's own loss, duplication or latency instead of
   * adding to it, so the two together never exceed a limit that each respects.
   */
  applyPolicies(outcome: DeliveryOutcome, from: string, to: string, type: string, nowUs: number): void {
    for (const policy of this.#policies) {
      if (policy.messageType !== type || policy.untilUs <= nowUs) continue;
      if (from === to || !policy.from.includes(from) || !policy.to.includes(to)) continue;
      const isAffected = this.#random() < policy.rate;
      const lateUs = Math.ceil((1 + this.#random()) * policy.byMs * 500);
      if (policy.effect === 'loss') outcome.lost = isAffected;
      else if (policy.effect === 'duplicate') outcome.duplicateLatencyUs = isAffected ? lateUs : undefined;
      else if (isAffected) outcome.latencyUs = lateUs;
    }
  }

  /** Removes and returns the oldest fault that a message of the type triggers. */
  takeTriggeredFault(type: string, nowUs: number): PlannedFault | undefined {
    if (this.#waiting.length === 0) return undefined;
    this.#waiting = this.#waiting.filter(({ untilUs }) => untilUs > nowUs);
    const index = this.#waiting.findIndex(({ messageType }) => messageType === type);
    return index < 0 ? undefined : this.#waiting.splice(index, 1)[0]?.fault;
  }
}
