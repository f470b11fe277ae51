import type { CorrectnessProperty } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import {
  formatSubmissionValue,
  isNetworkReliableAndFast,
  type NetworkAndDiskParams,
} from '../../../src/grader/scenario-helpers.ts';
import { type CompletedClientCall, createClientCallMonitor } from '../../../src/grader/script.ts';

/**
 * The length of a lease. A server may keep refusing for the grace period after it, which includes a request's
 * travel time.
 */
const LEASE_US = 500_000;
const GRACE_US = 120_000;
/** When three clients ask at once, two are correctly refused before the third receives its grant. */
const REFUSAL_THRESHOLD = 4;

const isGrant = ({ f, answer }: CompletedClientCall) => f === 'acquire' && typeof answer === 'number';
const startsLease = (call: CompletedClientCall) =>
  isGrant(call) || (call.f === 'renew' && call.answer === true);
/** A response that arrives after its lease has expired does not make the client a holder. */
const isLeaseValid = (lease: CompletedClientCall, now: number) => now < lease.at + LEASE_US;

export const oneLockHolderProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'No two clients hold a valid lease at the same time (Gray & Cheriton 1989).',
  monitor() {
    let currentLease: CompletedClientCall | undefined;
    return createClientCallMonitor({
      onInvoke({ f, process }) {
        if (f === 'release' && currentLease?.process === process) currentLease = undefined;
      },
      onComplete(call) {
        if (!startsLease(call) || !isLeaseValid(call, call.endUs)) return undefined;
        if (currentLease && currentLease.process !== call.process && isLeaseValid(currentLease, call.endUs))
          return [
            `${currentLease.process} and ${call.process} both hold the lock: ${call.process}’s ${call.f} succeeded at ${formatUsAsMs(call.endUs)}, but ${currentLease.process}’s lease was valid until ${formatUsAsMs(currentLease.at + LEASE_US)}`,
            currentLease,
          ];
        currentLease = call;
        return undefined;
      },
    });
  },
};

export const fencingTokensIncreaseProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'Each new lock holder gets a higher token than the previous holder (Kleppmann 2016).',
  monitor() {
    let last: CompletedClientCall | undefined;
    return createClientCallMonitor({
      onComplete(call) {
        const { f, answer, process } = call;
        if (f !== 'acquire' || answer === undefined || answer === null || answer === false) return undefined;
        if (!Number.isInteger(answer) || Number(answer) < 1)
          return `${process} got an invalid token: acquire must return a positive integer or null, but it returned ${formatSubmissionValue(answer)}`;
        if (!isLeaseValid(call, call.endUs)) return undefined;
        if (last && Number(answer) <= Number(last.answer))
          return [
            `${process} got token ${answer} after ${last.process} had token ${last.answer}: tokens must increase so that the store can identify the latest holder`,
            last,
          ];
        last = call;
        return undefined;
      },
    });
  },
};

export const freeLockGrantedProperty: CorrectnessProperty<NetworkAndDiskParams> = {
  kind: 'eventually',
  description: 'A client can acquire the lock after it is released or its lease expires.',
  isChecked: isNetworkReliableAndFast,
  monitor() {
    let last: CompletedClientCall | undefined;
    let freeAtUs = 0;
    let uncertainUntilUs = 0;
    let refusalCount = 0;
    /** The clients that may have been given a lease without knowing it yet. */
    const contenders = new Set<string>();
    return createClientCallMonitor({
      wasChecked: () => last !== undefined,
      onInvoke({ f, process }) {
        if (f === 'acquire' || f === 'renew') contenders.add(process);
      },
      // A grant may be in flight to a client that crashes, and a restarted server waits for one lease to
      // expire.
      onFault({ at, nodes }) {
        if (nodes.every((id) => id === 'store')) return;
        uncertainUntilUs = at + LEASE_US + GRACE_US;
        refusalCount = 0;
      },
      onComplete(call, world) {
        contenders.delete(call.process);
        if (
          startsLease(call) ||
          (call.f === 'release' && call.answer !== undefined && call.process === last?.process)
        ) {
          last = call;
          freeAtUs = call.endUs + (startsLease(call) ? LEASE_US + GRACE_US : 0);
          refusalCount = 0;
        }
        if (
          call.f !== 'acquire' ||
          call.at < Math.max(freeAtUs, uncertainUntilUs) ||
          !world.isUp('lock') ||
          (++refusalCount < REFUSAL_THRESHOLD && contenders.size > 0)
        )
          return undefined;
        const reason = !last
          ? 'it had never been granted'
          : startsLease(last)
            ? `${last.process}’s lease expired at ${formatUsAsMs(last.endUs + LEASE_US)}`
            : `${last.process} released it at ${formatUsAsMs(last.endUs)}`;
        return [
          `The lock was free but was not granted: ${reason}, and ${call.process} got no token at ${formatUsAsMs(call.endUs)}`,
          last,
        ];
      },
    });
  },
};

export const lockHolderServedProperty: CorrectnessProperty<NetworkAndDiskParams> = {
  kind: 'eventually',
  description:
    'The lock holder can renew, release, read, and write as long as its lease is valid and the server is up.',
  isChecked: isNetworkReliableAndFast,
  monitor() {
    let currentLease: CompletedClientCall | undefined;
    const lastFaultAtUs = new Map<string, number>();
    let wasChecked = false;
    return createClientCallMonitor({
      wasChecked: () => wasChecked,
      onFault({ at, nodes }) {
        for (const id of nodes) lastFaultAtUs.set(id, at);
      },
      onComplete(call, world) {
        const { f, answer, process } = call;
        if (startsLease(call)) currentLease = call;
        if (f === 'acquire' || currentLease?.process !== process || !isLeaseValid(currentLease, call.endUs))
          return undefined;
        const server = f === 'read' || f === 'write' ? 'store' : 'lock';
        if (!world.isUp(server) || (lastFaultAtUs.get(server) ?? -1) >= currentLease.at) return undefined;
        wasChecked = true;
        if (
          f === 'read' ? typeof answer === 'number' : f === 'release' ? answer !== undefined : answer === true
        )
          return undefined;
        return [
          `${process} held the lock, but its ${f} failed: ${server} returned ${formatSubmissionValue(answer)} with ${formatUsAsMs(currentLease.at + LEASE_US - call.endUs)} left on the lease`,
          currentLease,
        ];
      },
    });
  },
};

export const noLostUpdateProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'Every accepted write is based on the previous one and is visible to later reads.',
  monitor() {
    const acceptedWrites: CompletedClientCall[] = [];
    const attemptedValues = new Set<unknown>([0]);
    return createClientCallMonitor({
      onInvoke({ f, value }) {
        if (f === 'write') attemptedValues.add(value);
      },
      onComplete(call) {
        const { f, answer, process, value } = call;
        if (f === 'write' && answer === true) {
          const conflictingWrite = acceptedWrites.find((write) => write.value === value);
          acceptedWrites.push(call);
          return (
            conflictingWrite && [
              `An update was lost when ${conflictingWrite.process} and ${process} both wrote ${value}: both clients read ${Number(value) - 1}, and the store accepted the write with the stale token`,
              conflictingWrite,
            ]
          );
        }
        if (f !== 'read' || typeof answer !== 'number') return undefined;
        if (!attemptedValues.has(answer))
          return `${process} read ${answer}, which was never written: the counter must start at 0`;
        const lost = acceptedWrites.findLast(
          (write) => write.endUs < call.at && Number(write.value) > answer,
        );
        return (
          lost && [
            `The counter went backward from ${lost.value} to ${answer}: ${process} did not see the write that the store accepted from ${lost.process} at ${formatUsAsMs(lost.endUs)}`,
            lost,
          ]
        );
      },
    });
  },
};
