import { DAY_MS } from '@quorum/util';
import { lt, sql } from 'drizzle-orm';
import { type Database, defineTables, fetchFirstRowOrThrow, getUpsertIncomingValue } from '../sql/index.ts';

/** A counter that has not changed for this long belongs to a past day or a finished interview. */
const RETENTION_MS = 30 * DAY_MS;

export const modelUsageTables = defineTables(({ table, integer, text }) => {
  /** The tokens that the language model has used, by day and by interview. It holds nothing that anyone wrote. */
  const modelUsage = table('model_usage', {
    counter: text().primaryKey(),
    tokens: integer().notNull(),
    at: integer().notNull(),
  });

  return { modelUsage };
});

export type ModelUsageRepository = ReturnType<typeof createModelUsageRepository>;

export function createModelUsageRepository(database: Database) {
  const { modelUsage } = modelUsageTables(database);
  return {
    /** Atomically adds to a counter, which starts at zero, and returns its new value. `tokens` may be negative. */
    async add(counter: string, tokens: number, now: number): Promise<number> {
      const row = await database.write((db) =>
        fetchFirstRowOrThrow(
          db
            .insert(modelUsage)
            .values({ counter, tokens, at: now })
            .onConflictDoUpdate({
              target: modelUsage.counter,
              set: {
                tokens: sql`${modelUsage.tokens} + ${getUpsertIncomingValue(modelUsage.tokens)}`,
                at: now,
              },
            })
            .returning({ tokens: modelUsage.tokens }),
        ),
      );
      return row.tokens;
    },
    async prune(now: number): Promise<void> {
      await database.write((db) => db.delete(modelUsage).where(lt(modelUsage.at, now - RETENTION_MS)));
    },
  };
}
