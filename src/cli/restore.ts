import type { Command } from '@commander-js/extra-typings';
import { restoreBackup } from '../infra/backup/index.ts';
import { resolvePathFromCallerDirectory, writeOutput } from './command-line.ts';
import { withConfiguredDeploymentStorage } from './configured-deployment.ts';

const DETAILS = `
Verifies the backup, and only then restores it to DATABASE_URL. Stop the bot first, and start it afterward. An existing
SQLite database is moved to a replaced.* folder beside it. A Postgres database must have no tables.`;

export function configureCliCommand(command: Command): void {
  command
    .argument(
      '<folder>',
      'an automatic backup, or a folder written by `quorum backup`',
      resolvePathFromCallerDirectory,
    )
    .addHelpText('after', DETAILS)
    .action((folder) =>
      withConfiguredDeploymentStorage(async (target) => {
        const { made, replacedFolder, hasDifferentSecretKey } = await restoreBackup(target, folder);
        if (hasDifferentSecretKey)
          process.stderr.write(
            'SECRET_KEY differs from the key used for this backup. Start the bot with the original key, or it cannot decrypt the certificate keys, the Slack tokens and the cookie secret.\n',
          );
        writeOutput(
          `Restored the backup from ${made}. Any deletions and revocations since then have been undone. See docs/operations/backups.md.`,
        );
        if (replacedFolder)
          writeOutput(
            `The previous database is in ${replacedFolder}. Delete it once you are sure, because erased data stays there.`,
          );
      }),
    );
}
