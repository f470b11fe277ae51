import { resolve } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { assertDatabaseIsNotLost } from '../app/store/lost-database.ts';
import { createBackup } from '../infra/backup/index.ts';
import { isPostgresUrl, redactDatabaseUrl } from '../infra/db/index.ts';
import { openDatabaseForReading } from '../infra/db/inspect.ts';
import { toSqlitePath } from '../infra/db/open.ts';
import { assertNotMoved, assertNotRestoring, assertUpgradable } from '../infra/db/sql/migrations.ts';
import { resolvePathFromCallerDirectory, writeOutput } from './command-line.ts';
import { withConfiguredDeploymentStorage } from './configured-deployment.ts';
import { readDatabaseUrl } from './configured-store.ts';

const DETAILS = `
Copies the database that DATABASE_URL names, with its certificate keys. The bot can keep running. Postgres needs
pg_dump. SECRET_KEY is not copied, so store it separately.`;

export function configureCliCommand(command: Command): void {
  command
    .argument('[folder]', 'the new folder to write (default: backups/<time>)', resolvePathFromCallerDirectory)
    .addHelpText('after', DETAILS)
    .action((requestedFolder) =>
      withConfiguredDeploymentStorage(async (source) => {
        const url = readDatabaseUrl();
        await assertDatabaseIsNotLost(url);
        const database = await openDatabaseForReading(url);
        await database
          .read(assertNotMoved)
          .then(() => database.read(assertNotRestoring))
          .then(() => database.read(assertUpgradable))
          .finally(() => database.close());
        const now = new Date();
        const folder = requestedFolder ?? resolve('backups', now.toISOString().replace(/:|\.\d+/g, ''));
        await createBackup(source, folder, now.getTime());
        const name = isPostgresUrl(url)
          ? `Postgres database ${redactDatabaseUrl(url)}`
          : `SQLite database ${toSqlitePath(url)}`;
        writeOutput(`Backed up the ${name} to ${folder}`);
      }),
    );
}
