import type { Database } from '../../infra/db/sql/index.ts';
import { applyPendingMigrations, type RowConversions } from '../../infra/db/sql/migrations.ts';

const ROW_CONVERSIONS: RowConversions = {
  1: async (tx) => (await import('./upgrade-2.0/index.ts')).convertRows(tx),
};

/** Brings a database's schema and rows up to date. See `applyPendingMigrations`. */
export const migrateDatabase = (database: Database): Promise<void> =>
  applyPendingMigrations(database, ROW_CONVERSIONS);
