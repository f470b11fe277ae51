import type { CorrectnessProperty, OperationValue } from '@quorum/sim';
import { FaultFreePeriodTracker } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import {
  createServedRequestMonitor,
  happenedBefore,
  hasInstantDisk,
  type RequestWithVectorClock,
} from '../../../src/grader/causality.ts';
import { formatSubmissionValue, type NetworkAndDiskParams } from '../../../src/grader/scenario-helpers.ts';
import type { ClientCallViolation } from '../../../src/grader/script.ts';

/**
 * The grader cannot interpret a submission's messages, so it only has bounds on what a replica knows. A
 * replica *can* know a change if a chain of messages leads to it from that change. It *must* know the change
 * if it made it, if a second without faults has passed since, or if an earlier read has no other explanation. A
 * read is a violation only if no knowledge between these bounds explains it.
 */
interface CartRead {
  readonly read: RequestWithVectorClock;
  readonly cart: OperationValue;
  readonly addRequests: readonly RequestWithVectorClock[];
  readonly removeRequests: readonly RequestWithVectorClock[];
  mustHaveSeen(change: RequestWithVectorClock, at: RequestWithVectorClock): boolean;
  /** Returns a remove, or an earlier read without the item, which proves that the add no longer counts. */
  findCancellation(add: RequestWithVectorClock): RequestWithVectorClock | undefined;
}

/** How long a change may take to reach every replica when nothing fails. */
const CONVERGENCE_US = 1_000_000;

const defineReadProperty = (
  description: string,
  createChecker: () => (read: CartRead) => ClientCallViolation,
  { needsStablePeriod = false } = {},
): CorrectnessProperty<NetworkAndDiskParams> => ({
  kind: 'always',
  description,
  monitor(params) {
    const checkRead = createChecker();
    const stablePeriod = new FaultFreePeriodTracker();
    /** For each request, the time before which every change must have reached every replica. */
    const convergedUpToUs = new Map<RequestWithVectorClock, number>();
    let horizonUs = 0;
    /** With a slow disk, a crash may lose a change that was never acknowledged. */
    const possiblyLost = new Set<RequestWithVectorClock>();
    /** For each add, the reads that only it can explain, and the reads that show that it was canceled. */
    const sightings = new Map<RequestWithVectorClock, RequestWithVectorClock[]>();
    const absences = new Map<RequestWithVectorClock, RequestWithVectorClock[]>();
    const findEarlierRead = (reads: RequestWithVectorClock[] | undefined, at: RequestWithVectorClock) =>
      reads?.find(({ node, arrivedAtUs }) => node === at.node && arrivedAtUs < at.arrivedAtUs);
    const mustHaveSeen = (change: RequestWithVectorClock, at: RequestWithVectorClock) =>
      (!possiblyLost.has(change) &&
        change.arrivedAtUs < (change.node === at.node ? at.arrivedAtUs : (convergedUpToUs.get(at) ?? 0))) ||
      findEarlierRead(sightings.get(change), at) !== undefined;
    const recordEvidence = ({ read, cart, addRequests, findCancellation }: CartRead) => {
      const liveAdds = addRequests.filter((add) => happenedBefore(add, read) && !findCancellation(add));
      for (const add of liveAdds) {
        const isKnown = mustHaveSeen(add, read);
        if (!getItems(cart).includes(add.key)) {
          if (isKnown) absences.set(add, [...(absences.get(add) ?? []), read]);
        } else if (!isKnown && liveAdds.every((other) => other === add || other.key !== add.key))
          sightings.set(add, [...(sightings.get(add) ?? []), read]);
      }
    };
    return createServedRequestMonitor(
      (read, cart, all, world) => {
        if (cart === undefined && !hasInstantDisk(params)) possiblyLost.add(read);
        const windowStartUs = read.arrivedAtUs - CONVERGENCE_US;
        if ((stablePeriod.getStableSinceUs(world) ?? world.now) <= windowStartUs)
          horizonUs = Math.max(horizonUs, windowStartUs);
        convergedUpToUs.set(read, Math.min(horizonUs, windowStartUs));
        if (read.f !== 'read' || cart === undefined) return undefined;
        const filterByOperation = (f: string) => all.filter((change) => change.f === f);
        const removeRequests = filterByOperation('remove');
        const findCancellation = (add: RequestWithVectorClock) =>
          removeRequests.findLast(
            (remove) => remove.key === add.key && mustHaveSeen(add, remove) && mustHaveSeen(remove, read),
          ) ?? findEarlierRead(absences.get(add), read);
        const addRequests = filterByOperation('add');
        const cartRead = { read, cart, addRequests, removeRequests, mustHaveSeen, findCancellation };
        const violation = checkRead(cartRead);
        recordEvidence(cartRead);
        return violation;
      },
      {
        onFault: (fault) => stablePeriod.observe(fault),
        wasChecked: () => !needsStablePeriod || horizonUs > 0,
      },
    );
  },
});

const getItems = (cart: OperationValue): readonly OperationValue[] => (Array.isArray(cart) ? cart : []);

export const noAddLostProperty = defineReadProperty(
  'An item stays in the cart as long as it has an add that no remove has observed (Shapiro et al. 2011, §3.3.5).',
  () =>
    ({ read, cart, addRequests, removeRequests, mustHaveSeen }) => {
      if (!Array.isArray(cart))
        return `${read.node} returned an invalid cart: a read must return an array of items, but it returned ${formatSubmissionValue(cart)}`;
      if (new Set(cart).size < cart.length)
        return `${read.node} returned an item twice: the cart is a set, but the read returned ${formatSubmissionValue(cart)}`;
      const findVisibleRemoves = (add: RequestWithVectorClock) =>
        removeRequests.filter((remove) => remove.key === add.key && happenedBefore(remove, read));
      const lost = addRequests.findLast(
        (add) =>
          !cart.includes(add.key) &&
          mustHaveSeen(add, read) &&
          !findVisibleRemoves(add).some((remove) => happenedBefore(add, remove)),
      );
      if (!lost) return undefined;
      const concurrentRemove = findVisibleRemoves(lost).at(-1);
      const reason = concurrentRemove
        ? `the remove on ${concurrentRemove.node} at ${formatUsAsMs(concurrentRemove.arrivedAtUs)} could not have observed that add`
        : `${read.node} should have received it by ${formatUsAsMs(read.arrivedAtUs)}`;
      return [
        `The ${lost.key} added on ${lost.node} is missing from ${read.node}’s cart: it was added at ${formatUsAsMs(lost.arrivedAtUs)}, and ${reason}`,
        lost,
        concurrentRemove,
      ];
    },
);

export const removedItemsStayRemovedProperty = defineReadProperty(
  'An item leaves the cart once every one of its adds has been observed by a remove.',
  () =>
    ({ read, cart, addRequests, findCancellation }) => {
      for (const item of getItems(cart)) {
        const cancellations = addRequests
          .filter((add) => add.key === item && happenedBefore(add, read))
          .map(findCancellation);
        if (cancellations.includes(undefined)) continue;
        const last = cancellations.at(-1);
        if (last?.f === 'read')
          return [
            `The ${item} came back to ${read.node}’s cart: it was gone at ${formatUsAsMs(last.arrivedAtUs)}, and no new add can explain its return`,
            last,
          ];
        return last
          ? [
              `The ${item} was removed but is still in ${read.node}’s cart: ${last.node} removed it at ${formatUsAsMs(last.arrivedAtUs)}, and every add of that item had been observed by a remove`,
              last,
            ]
          : `${read.node} returned an unexpected item: it could not have received an add for ${formatSubmissionValue(item)}`;
      }
      return undefined;
    },
);

export const replicasAgreeProperty = defineReadProperty(
  'Replicas that have received the same changes return the same cart (Shapiro et al. 2011, §2.3).',
  () => {
    const firstReads = new Map<number, { read: RequestWithVectorClock; items: string[] }>();
    return ({ read, cart, addRequests, removeRequests, mustHaveSeen }) => {
      const changes = [...addRequests, ...removeRequests];
      if (!changes.every((change) => mustHaveSeen(change, read))) return undefined;
      const items = getItems(cart).map(formatSubmissionValue);
      const other = firstReads.get(changes.length) ?? { read, items };
      firstReads.set(changes.length, other);
      const differingItem = [...items, ...other.items].find(
        (item) => items.includes(item) !== other.items.includes(item),
      );
      const [readWithItem, readWithoutItem] =
        differingItem && items.includes(differingItem) ? [read, other.read] : [other.read, read];
      return (
        differingItem && [
          read.node === other.read.node
            ? `The cart changed by itself: two reads of ${read.node} disagree about ${differingItem}, although nothing was added or removed in between`
            : `The replicas did not converge: after a full second without faults, ${readWithItem.node} has ${differingItem} but ${readWithoutItem.node} does not`,
          other.read,
        ]
      );
    };
  },
  { needsStablePeriod: true },
);
