import { join } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { projectRoot } from '../infra/content-loader.ts';
import { addJournalPriority, isJournalStream, type LogSeverity } from '../infra/ops/journal.ts';
import { readConfig } from '../lib/config.ts';
import { EXIT_BAD_INPUT } from './command-line.ts';
import { describeIgnoredSettings, SETTINGS_FILE } from './settings-file.ts';

export const EMPTY_OPTION_DESCRIPTION =
  'start with an empty database in place of a missing one that has backups';

export function configureCliCommand(command: Command): void {
  command
    .option('--empty', EMPTY_OPTION_DESCRIPTION)
    .addHelpText(
      'after',
      `\nSettings come from the environment, and then from ${SETTINGS_FILE ?? '.env in the home folder'}.\nSee ${join(projectRoot, '.env.example')} for the list.`,
    )
    .action(({ empty }) => startServer('start', empty));
}

/** Starts the application. If that fails, it prints one line and exits with status 2. */
export async function startServer(subcommand: 'start' | 'mcp', startsEmpty = false): Promise<void> {
  try {
    // One of these lines may be why a setting is missing, so they come before that error.
    for (const warning of await describeIgnoredSettings()) writeToStderr(`${warning}\n`, 'warn');
    const config = readConfig(process.env);
    // This comes before the database is locked, so that a service that keeps restarting doesn't get in a restore's way.
    const { prepareToStart } = await import('../app/store/lost-database.ts');
    await prepareToStart(config.DATABASE_URL, subcommand, startsEmpty);
    // Loading the application takes a second, so a malformed setting is reported first.
    const { startApp } = await import('../app/index.ts');
    await startApp(config, subcommand === 'mcp', undefined, process.env);
  } catch (error) {
    let text = `${(error as Error).message.split('\n')[0]}\n`;
    if (process.env.LOG_LEVEL === 'debug') text += `${(error as Error).stack}\n`;
    writeToStderr(text, 'error');
    // Whatever did start, such as a listening socket, would otherwise keep the process alive.
    process.exit(EXIT_BAD_INPUT);
  }
}

function writeToStderr(text: string, severity: LogSeverity): void {
  process.stderr.write(
    isJournalStream(2, process.env.JOURNAL_STREAM) ? addJournalPriority(text, severity) : text,
  );
}
