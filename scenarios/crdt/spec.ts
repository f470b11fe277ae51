import { sumBy } from 'es-toolkit/math';
import type { CrdtTypeName, LwwRegisterState } from './data-types.ts';
import type { AppliedCrdtUpdate } from './protocol.ts';

/** An update together with the ids of the updates that its replica had already seen. */
export interface RegisteredCrdtUpdate extends AppliedCrdtUpdate {
  readonly observedOps: readonly number[];
}
export type CrdtUpdateRegistry = Readonly<Record<number, RegisteredCrdtUpdate>>;

/**
 * Computes the value that a replica must show after it has seen the given updates. It follows the
 * specification (RR-7506, §3) directly and does no merging.
 */
export function computeExpectedCrdtValue(
  type: CrdtTypeName,
  seen: readonly number[],
  registry: CrdtUpdateRegistry,
): string {
  const updates = seen.flatMap((op) => registry[op] ?? []);
  switch (type) {
    case 'g-counter':
    case 'pn-counter':
      return String(sumBy(updates, (update) => (update.f === 'inc' ? 1 : -1) * Number(update.arg)));
    case 'or-set': {
      // Add wins: an add counts unless a remove of the same element had observed it.
      const removes = updates.filter((update) => update.f === 'remove');
      const live = updates.filter(
        (update) =>
          update.f === 'add' &&
          !removes.some(
            (remove) => remove.arg === update.arg && remove.observedOps.includes(update.operationId),
          ),
      );
      return `{${[...new Set(live.map((update) => String(update.arg)))].sort().join(' ')}}`;
    }
    case 'lww-register': {
      const last = updates.reduce<RegisteredCrdtUpdate | undefined>(
        (best, update) => (best && !isLaterWrite(update, best) ? best : update),
        undefined,
      );
      return last ? String(last.arg) : 'nothing';
    }
  }
}

const isLaterWrite = (a: RegisteredCrdtUpdate, b: RegisteredCrdtUpdate) =>
  a.time > b.time || (a.time === b.time && a.by > b.by);

const areUpdatesConcurrent = (a: RegisteredCrdtUpdate, b: RegisteredCrdtUpdate): boolean =>
  !a.observedOps.includes(b.operationId) && !b.observedOps.includes(a.operationId);

/**
 * Returns `[loser, winner]` if the register's write was replaced by a concurrent one, and otherwise
 * undefined.
 */
export function findConcurrentOverwrite(
  registry: CrdtUpdateRegistry,
  before: LwwRegisterState,
  after: LwwRegisterState,
): readonly [RegisteredCrdtUpdate, RegisteredCrdtUpdate] | undefined {
  if (!before.latest || !after.latest || before.latest.dot === after.latest.dot) return undefined;
  const updates = Object.values(registry);
  const loser = updates.find((update) => update.dot === before.latest?.dot);
  const winner = updates.find((update) => update.dot === after.latest?.dot);
  return loser && winner && areUpdatesConcurrent(loser, winner) ? [loser, winner] : undefined;
}

/** Returns the adds that were concurrent with a remove of the same element and that no remove observed. */
export function findAddsSurvivingConcurrentRemoves(registry: CrdtUpdateRegistry): RegisteredCrdtUpdate[] {
  const updates = Object.values(registry);
  const listRemovesOfElement = (add: RegisteredCrdtUpdate) =>
    updates.filter((remove) => remove.f === 'remove' && remove.arg === add.arg);
  return updates.filter(
    (add) =>
      add.f === 'add' &&
      listRemovesOfElement(add).some((remove) => areUpdatesConcurrent(add, remove)) &&
      !listRemovesOfElement(add).some((remove) => remove.observedOps.includes(add.operationId)),
  );
}
