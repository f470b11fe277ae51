import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { getElementOrThrow } from '@quorum/util';
import { getDatabaseUnwritableReason } from '../../../chat/index.ts';
import type { Transaction } from './connection.ts';
import type { Database } from './database.ts';
import { isInSharedTransaction } from './shared-transaction.ts';

/** Writing this many answers takes about 50 ms, during which SQLite can do nothing else. */
const MAX_GROUP_SIZE = 200;

export interface GroupCommit<Item, Result> {
  /** Queues an item and resolves with its result after the commit. */
  add(item: Item): Promise<Result>;
  /** Resolves when every item that has been added so far has been committed or has failed. */
  flush(): Promise<void>;
}

/**
 * Writes items that arrive together in a single transaction. An fsync or a round trip costs more than the rows
 * themselves, so items share a transaction if they arrive in the same turn of the event loop or while the previous
 * group is being written. If a group fails, its items are retried one by one, so that a bad item fails alone. An item
 * that is added within a shared transaction is written there instead.
 *
 * @param writeGroup Writes the items and returns one result for each, in the same order.
 */
export function createGroupCommit<Item, Result>(
  database: Database,
  writeGroup: (tx: Transaction, items: readonly Item[]) => Promise<Result[]>,
): GroupCommit<Item, Result> {
  type Group = (PromiseWithResolvers<Result> & { readonly item: Item })[];
  let openGroup: Group | undefined;
  let lastCommit = Promise.resolve();

  async function commit(group: Group): Promise<void> {
    try {
      const items = group.map(({ item }) => item);
      const results = await database.transaction((tx) => writeGroup(tx, items));
      for (const [index, result] of results.entries()) group[index]?.resolve(result);
    } catch (error) {
      if (group.length === 1 || getDatabaseUnwritableReason(error))
        for (const { reject } of group) reject(error);
      else for (const entry of group) await commit([entry]);
    }
  }

  function startGroup(): Group {
    const group: Group = [];
    lastCommit = lastCommit.then(async () => {
      await yieldToEventLoop();
      if (openGroup === group) openGroup = undefined;
      await commit(group);
    });
    return group;
  }

  return {
    add(item) {
      if (isInSharedTransaction())
        return database.transaction(async (tx) => getElementOrThrow(await writeGroup(tx, [item]), 0));
      if (openGroup === undefined || openGroup.length === MAX_GROUP_SIZE) openGroup = startGroup();
      const entry = { item, ...Promise.withResolvers<Result>() };
      openGroup.push(entry);
      return entry.promise;
    },
    // A queued group may be waiting for the caller's own transaction.
    flush: () => (isInSharedTransaction() ? Promise.resolve() : lastCommit),
  };
}
