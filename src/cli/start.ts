import { join } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { projectRoot } from '../infra/content-loader.ts';
import { addJournalPriority, isJournalStream } from '../infra/ops/journal.ts';
import { readConfig } from '../lib/config.ts';
import { EXIT_BAD_INPUT } from './command-line.ts';
import { SETTINGS_FILE } from './settings-file.ts';

export function configureCliCommand(command: Command): void {
  command
    .addHelpText(
      'after',
      `\nSettings come from the environment, and then from ${SETTINGS_FILE ?? '.env in the home folder'}.\nSee ${join(projectRoot, '.env.example')} for the list.`,
    )
    .action(() => startServer({ mcp: false }));
}

/** Starts the application. If that fails, it prints one line and exits with status 2. */
export async function startServer({ mcp }: { readonly mcp: boolean }): Promise<void> {
  try {
    const config = readConfig(process.env);
    // Loading the application takes a second, so a malformed setting is reported first.
    const { startApp } = await import('../app/index.ts');
    await startApp(config, mcp);
  } catch (error) {
    let text = `${(error as Error).message.split('\n')[0]}\n`;
    if (process.env.LOG_LEVEL === 'debug') text += `${(error as Error).stack}\n`;
    process.stderr.write(
      isJournalStream(2, process.env.JOURNAL_STREAM) ? addJournalPriority(text, 'error') : text,
    );
    // Whatever did start, such as a listening socket, would otherwise keep the process alive.
    process.exit(EXIT_BAD_INPUT);
  }
}
