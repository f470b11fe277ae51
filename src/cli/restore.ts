import type { Command } from '@commander-js/extra-typings';
import { openDatabaseForReading } from '../infra/db/inspect.ts';
import { assertUpgradable } from '../infra/db/sql/migrations.ts';
import { restoreBackup } from './backup/index.ts';
import { resolvePathFromCallerDirectory, writeOutput } from './command-line.ts';
import { withConfiguredDeploymentStorage } from './configured-deployment.ts';
import { readDatabaseUrl } from './configured-store.ts';

const DETAILS = `
Verifies the backup and restores it to DATABASE_URL, which must be a file that doesn't exist yet or a Postgres database
without tables. Nothing is ever overwritten. Start the bot afterward.`;

export function configureCliCommand(command: Command): void {
  command
    .argument('<folder>', 'a folder written by `quorum backup`', resolvePathFromCallerDirectory)
    .addHelpText('after', DETAILS)
    .action((folder) =>
      withConfiguredDeploymentStorage(async (target) => {
        const { made, hasDifferentSecretKey } = await restoreBackup(target, folder);
        if (hasDifferentSecretKey)
          process.stderr.write(
            'SECRET_KEY differs from the key used for this backup. Start the bot with the original key, or it cannot decrypt the Slack tokens and the cookie secret.\n',
          );
        writeOutput(
          `Restored the backup from ${made}. Any deletions and revocations since then have been undone. See docs/operations/backups.md.`,
        );
        // A backup that is too old is still restored, because that is the first step of upgrading it.
        const database = await openDatabaseForReading(readDatabaseUrl());
        await database.read(assertUpgradable).finally(() => database.close());
      }),
    );
}
