/** Lets calls to several repositories share one transaction, without each method having to take it as a parameter. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Transaction } from './connection.ts';
import type { Database } from './database.ts';

export interface TransactionalStore {
  /**
   * Commits everything that `work` writes through the store, or nothing. A nested call joins the outer transaction. If any
   * call to the store fails, so does the transaction, even if `work` catches the error.
   *
   * @param work It may run more than once, so it must have no other effects. It holds locks, so it must not wait for a
   *   worker job or the network. Do that first, or save a record of what remains to be done.
   * @example
   * const verdict = await judgeInWorker(target, text, context);
   * await store.transaction(async () => {
   *   const submission = await store.designSubmissions.save(learner.id, eventKey, { ...details, verdict });
   *   await creditSolution(target, submission, context);
   * });
   */
  transaction<T>(work: () => Promise<T>): Promise<T>;
}

interface SharedTransaction {
  readonly database: Database;
  readonly tx: Transaction;
  readonly errors: unknown[];
}

const storage = new AsyncLocalStorage<SharedTransaction>();

/** Checks whether the caller was started by the callback of `TransactionalStore.transaction`. */
export const isInSharedTransaction = (): boolean => storage.getStore() !== undefined;

/** Returns a `transaction` function, and a database whose methods join that transaction when they are called within it. */
export function enableSharedTransactions(database: Database): TransactionalStore & { database: Database } {
  async function join<T>(shared: SharedTransaction, work: (tx: Transaction) => PromiseLike<T>): Promise<T> {
    if (shared.database !== database) throw new Error('a transaction cannot span two databases');
    // After a full disk SQLite has already rolled back, so another write would commit by itself.
    if (shared.errors.length > 0) throw shared.errors[0];
    try {
      return await work(shared.tx);
    } catch (error) {
      shared.errors.push(error);
      throw error;
    }
  }

  function joinOr<T>(work: (tx: Transaction) => PromiseLike<T>, runAlone: () => Promise<T>): Promise<T> {
    const shared = storage.getStore();
    return shared ? join(shared, work) : runAlone();
  }

  return {
    database: {
      ...database,
      read: (work) => joinOr(work, () => database.read(work)),
      write: (work, options) => joinOr(work, () => database.write(work, options)),
      transaction: (work, options) => joinOr(work, () => database.transaction(work, options)),
    },
    transaction: (work) =>
      joinOr(work, () =>
        database.transaction(async (tx) => {
          const errors: unknown[] = [];
          const result = await storage.run({ database, tx, errors }, work);
          if (errors.length > 0) throw errors[0];
          return result;
        }),
      ),
  };
}
