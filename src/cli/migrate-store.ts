import type { Command } from '@commander-js/extra-typings';
import { sumBy } from 'es-toolkit/math';
import { copyStoreToDatabase, removeMovedMarker, StoreCopyIncompleteError } from '../app/store/move.ts';
import { DatabaseOpenError, DatabaseUrlError, isPostgresUrl, redactDatabaseUrl } from '../infra/db/index.ts';
import { getErrorCode } from '../infra/db/sql/errors.ts';
import { restrictDataFilesToOwner } from '../lib/file-permissions.ts';
import { EXIT_FAILURE, resolveDatabaseUrl, UsageError, writeOutput } from './command-line.ts';
import { CLI_UPGRADE_CONTEXT } from './configured-store.ts';

const EXAMPLE = '--from file:./data/quorum.db --to postgres://quorum@host/quorum';
const DETAILS = `
Copies all data into an empty database and verifies each table by row count and checksum. Stop the bot first. The source
keeps its rows, but is marked as moved, and every command refuses it until you pass it to --reuse.

After an interruption, run the same command to resume; the bot refuses to start on the target until the
copy is complete. Use PGPASSWORD to keep a password off the command line.

Example: quorum migrate-store ${EXAMPLE}

Exit status: 0 copied and verified, 1 not finished, 2 refused or bad input.`;

const PROGRESS_INTERVAL_MS = 2000;

export function configureCliCommand(command: Command): void {
  command
    .option('--from <url>', 'the database to copy', resolveDatabaseUrl)
    .option('--to <url>', 'the empty database to fill', resolveDatabaseUrl)
    .option(
      '--reuse <url>',
      'make a database that was moved usable again, and copy nothing',
      resolveDatabaseUrl,
    )
    // Stray arguments are rejected below, because Commander's error would echo a URL with its password.
    .allowExcessArguments()
    .addHelpText('after', DETAILS)
    .action(async ({ from, to, reuse }) => {
      const hasStrayArguments = command.args.length > 0;
      try {
        if (from && to && !reuse && !hasStrayArguments) await migrateStore(from, to);
        else if (reuse && !from && !to && !hasStrayArguments) await reuseStore(reuse);
        else throw new UsageError(`Specify two databases, such as ${EXAMPLE}, or only --reuse URL`);
      } catch (error) {
        if (error instanceof DatabaseUrlError)
          throw new UsageError(`${reuse ? '--reuse' : 'each of --from and --to'} ${error.message}`);
        if (error instanceof DatabaseOpenError) throw new UsageError(error.message);
        if (!(error instanceof StoreCopyIncompleteError)) throw error;
        process.stderr.write(`The migration is incomplete: ${error.message}\n`);
        process.exitCode = EXIT_FAILURE;
      }
    });
}

async function reuseStore(url: string): Promise<void> {
  const target = await removeMovedMarker(url).catch((error) => {
    throw getErrorCode(error)
      ? new UsageError(`Cannot change ${redactDatabaseUrl(url)}: ${error.message}`)
      : error;
  });
  writeOutput(
    target === undefined
      ? `${redactDatabaseUrl(url)} is not marked as moved, so nothing was changed.`
      : `${redactDatabaseUrl(url)} can be used again. It lacks whatever was saved in ${target} after the move.`,
  );
}

async function migrateStore(from: string, to: string): Promise<void> {
  let lastProgressAt = 0;
  const reportProgress = (table: string, copiedRows: number) => {
    if (Date.now() - lastProgressAt < PROGRESS_INTERVAL_MS) return;
    lastProgressAt = Date.now();
    process.stderr.write(`copying ${table}: ${copiedRows} rows\n`);
  };
  const tables = await copyStoreToDatabase(from, to, reportProgress, CLI_UPGRADE_CONTEXT);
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
    `${redactDatabaseUrl(from)} is marked as moved. Delete it${isPostgresUrl(from) ? '' : ' and its automatic backups'} once you are sure, because erased data stays there.`,
    ...(isPostgresUrl(to) ? ['Postgres gets no nightly backups, so schedule `quorum backup`.'] : []),
    'Start the bot with DATABASE_URL set to the new database and the same SECRET_KEY.',
  );
  writeOutput(lines.join('\n'));
}
