import { zip } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import type { Requester } from './request-context.ts';

const interleave = <T>(lists: readonly T[][]): T[] =>
  zip(...lists)
    .flat()
    .filter((item) => item !== undefined);

/** A two-level round-robin queue. A user's second item waits until every other user has had their first. */
export class FairQueue<T> {
  // A Map preserves insertion order, so reinserting a key moves it to the back of the rotation.
  readonly #groups = new Map<string, Map<string, T[]>>();
  size = 0;

  enqueue([groupKey, userKey]: Requester['fairnessKey'], item: T): void {
    const users = this.#groups.get(groupKey) ?? new Map<string, T[]>();
    this.#groups.set(groupKey, users);
    users.set(userKey, [...(users.get(userKey) ?? []), item]);
    this.size++;
  }

  /** Returns the number of queued items for the whole group and for the individual user. */
  countWaiting([groupKey, userKey]: Requester['fairnessKey']): readonly [number, number] {
    const users = this.#groups.get(groupKey);
    const groupSize = sumBy([...(users?.values() ?? [])], (items) => items.length);
    return [groupSize, users?.get(userKey)?.length ?? 0];
  }

  /** Returns the eligible items in the order in which `dequeue` would. */
  list(isEligible: (item: T) => boolean): T[] {
    return interleave(
      [...this.#groups.values()].map((users) =>
        interleave([...users.values()].map((items) => items.filter(isEligible))),
      ),
    );
  }

  /** Removes and returns the next eligible item. Users who have none are passed over, but keep their place. */
  dequeue(isEligible: (item: T) => boolean = () => true): T | undefined {
    for (const [groupKey, users] of this.#groups)
      for (const [userKey, items] of users) {
        const index = items.findIndex(isEligible);
        if (index === -1) continue;
        const [item] = items.splice(index, 1);
        users.delete(userKey);
        if (items.length > 0) users.set(userKey, items);
        this.#groups.delete(groupKey);
        if (users.size > 0) this.#groups.set(groupKey, users);
        this.size--;
        return item;
      }
    return undefined;
  }

  /** Removes an item and returns true if it was still queued. */
  remove(item: T): boolean {
    for (const [groupKey, users] of this.#groups)
      for (const [userKey, items] of users) {
        const index = items.indexOf(item);
        if (index === -1) continue;
        items.splice(index, 1);
        this.size--;
        if (items.length === 0) users.delete(userKey);
        if (users.size === 0) this.#groups.delete(groupKey);
        return true;
      }
    return false;
  }
}
