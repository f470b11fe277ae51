import type { Command } from '@commander-js/extra-typings';
import { formatCountWithNoun } from '@quorum/util';
import { restoreStore } from '../app/store/restore.ts';
import { resolveDatabaseUrl, resolvePathFromCallerDirectory, writeOutput } from './command-line.ts';
import { withConfiguredDeploymentStorage } from './configured-deployment.ts';
import { readDatabaseUrl } from './configured-store.ts';

const DETAILS = `
Verifies the backup, and only then restores it to DATABASE_URL. Stop the bot first, and start it afterward. Erasures and
certificate revocations from the database that it replaces are applied again.

An existing SQLite database is moved to a replaced.* folder beside it. A Postgres database must have no tables, so name
the previous one with --replaces. Use PGPASSWORD to keep its password off the command line.`;

export function configureCliCommand(command: Command): void {
  command
    .argument(
      '<folder>',
      'an automatic backup, or a folder written by `quorum backup`',
      resolvePathFromCallerDirectory,
    )
    .option('--replaces <url>', 'the previous database, if it is not at DATABASE_URL', resolveDatabaseUrl)
    .addHelpText('after', DETAILS)
    .action((folder, { replaces }) =>
      withConfiguredDeploymentStorage(async (target) => {
        const { made, replacedFolder, hasDifferentSecretKey, applied, warnings } = await restoreStore(
          { ...target, url: readDatabaseUrl() },
          folder,
          replaces,
        );
        if (hasDifferentSecretKey)
          process.stderr.write(
            'SECRET_KEY differs from the key used for this backup. Start the bot with the original key, or it cannot decrypt the certificate keys, the Slack tokens and the cookie secret.\n',
          );
        writeOutput(`Restored the backup from ${made}.`);
        if (applied)
          writeOutput(
            `Applied ${formatCountWithNoun(applied.erasureCount, 'erasure')} and ${formatCountWithNoun(applied.revocationCount, 'certificate revocation')} from after the backup.`,
          );
        for (const warning of warnings) writeOutput(warning);
        if (replacedFolder)
          writeOutput(
            `The previous database, with any work done since the backup, is in ${replacedFolder}. Delete it once you are sure, because later erasures don't reach it.`,
          );
      }),
    );
}
