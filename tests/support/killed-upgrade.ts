/** Upgrades the 2.0 database whose URL is the argument, and kills itself after it has renamed and converted everything. */
import { convertRows } from '../../src/app/store/upgrade-2.0/index.ts';
import { openDatabase } from '../../src/infra/db/open.ts';
import { applyPendingMigrations } from '../../src/infra/db/sql/migrations.ts';

await openDatabase(process.argv[2]!, (database) =>
  applyPendingMigrations(database, {
    1: async (tx) => {
      await convertRows(tx);
      process.kill(process.pid, 'SIGKILL');
    },
  }),
);
