import type { Command } from '@commander-js/extra-typings';
import { sumBy } from 'es-toolkit/math';
import { copyStoreToDatabase, StoreCopyIncompleteError } from '../app/store/move.ts';
import { DatabaseOpenError, DatabaseUrlError, redactDatabaseUrl } from '../infra/db/index.ts';
import { getDataFolder } from '../lib/config.ts';
import { restrictDataFilesToOwner } from '../lib/file-permissions.ts';
import { EXIT_FAILURE, resolvePathFromCallerDirectory, UsageError, writeOutput } from './command-line.ts';

const EXAMPLE = '--from file:./data/quorum.db --to postgres://quorum@host/quorum';
const DETAILS = `
Copies all data into an empty database and verifies each table by row count and checksum. Stop the bot first. The source
keeps its rows. After an interruption, run the same command to resume; the bot refuses to start on the target until the
copy is complete. Use PGPASSWORD to keep a password off the command line.

Example: quorum migrate-store ${EXAMPLE}

Exit status: 0 copied and verified, 1 not finished, 2 refused or bad input.`;

const PROGRESS_INTERVAL_MS = 2000;

export function configureCliCommand(command: Command): void {
  command
    .option('--from <url>', 'the database to copy', resolveDatabaseUrl)
    .option('--to <url>', 'the empty database to fill', resolveDatabaseUrl)
    // Stray arguments are rejected below, because Commander's error would echo a URL with its password.
    .allowExcessArguments()
    .addHelpText('after', DETAILS)
    .action(async ({ from, to }) => {
      if (!from || !to || command.args.length > 0)
        throw new UsageError(`Specify two databases, such as ${EXAMPLE}`);
      try {
        await migrateStore(from, to);
      } catch (error) {
        if (error instanceof DatabaseUrlError)
          throw new UsageError(`each of --from and --to ${error.message}`);
        if (error instanceof DatabaseOpenError) throw new UsageError(error.message);
        if (!(error instanceof StoreCopyIncompleteError)) throw error;
        process.stderr.write(`The migration is incomplete: ${error.message}\n`);
        process.exitCode = EXIT_FAILURE;
      }
    });
}

/** Makes the path in a `file:` URL absolute. Other URLs and `file::memory:` are returned unchanged. */
function resolveDatabaseUrl(url: string): string {
  return url.replace(
    /^file:([^:].*)$/,
    (_url, path: string) => `file:${resolvePathFromCallerDirectory(path)}`,
  );
}

async function migrateStore(from: string, to: string): Promise<void> {
  let lastProgressAt = 0;
  const tables = await copyStoreToDatabase(from, to, (table, copiedRows) => {
    if (Date.now() - lastProgressAt < PROGRESS_INTERVAL_MS) return;
    lastProgressAt = Date.now();
    process.stderr.write(`copying ${table}: ${copiedRows} rows\n`);
  });
  // The source still holds personal data, and no bot will start on it again to tighten its permissions.
  restrictDataFilesToOwner(from);
  const lines = tables.map(({ table, rowCount, checksum, adjustedValueCount }) => {
    const note =
      adjustedValueCount > 0
        ? `  (values adjusted: ${adjustedValueCount}; see docs/operations/postgres.md)`
        : '';
    return `${table.padEnd(20)}${String(rowCount).padStart(12)}  ${checksum.slice(0, 16)}${note}`;
  });
  lines.push(
    `Copied ${sumBy(tables, ({ rowCount }) => rowCount)} rows to ${redactDatabaseUrl(to)}. Row counts and checksums match.`,
    'Start the bot with DATABASE_URL set to the new database and the same SECRET_KEY.',
  );
  if (getDataFolder(from) !== getDataFolder(to))
    lines.push(
      `Certificate signing keys are stored as files. If ${getDataFolder(from)}/certificate-keys exists, copy it into ${getDataFolder(to)} first.`,
    );
  writeOutput(lines.join('\n'));
}
