import { resolve } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { formatCountWithNoun } from '@quorum/util';
import { createBackup } from './backup/index.ts';
import { resolvePathFromCallerDirectory, writeOutput } from './command-line.ts';
import { withConfiguredDeploymentStorage } from './configured-deployment.ts';

const DETAILS = `
Copies the database that DATABASE_URL names and the certificate signing keys. The bot can keep running. Postgres needs
pg_dump. SECRET_KEY is not copied, so store it separately.`;

export function configureCliCommand(command: Command): void {
  command
    .argument('[folder]', 'the new folder to write (default: backups/<time>)', resolvePathFromCallerDirectory)
    .addHelpText('after', DETAILS)
    .action((requestedFolder) =>
      withConfiguredDeploymentStorage(async (source) => {
        const now = new Date();
        const folder = requestedFolder ?? resolve('backups', now.toISOString().replace(/:|\.\d+/g, ''));
        const keyCount = await createBackup(source, folder, now.getTime());
        if (keyCount === 0)
          process.stderr.write(
            `No certificate keys were found in ${source.dataFolder}. To back them up too, run this command on the bot's machine.\n`,
          );
        writeOutput(
          `Backed up the database and ${formatCountWithNoun(keyCount, 'certificate key')} to ${folder}`,
        );
      }),
    );
}
