import type { Command } from '@commander-js/extra-typings';
import { unloadSettings } from './settings-file.ts';
import { EMPTY_OPTION_DESCRIPTION, startServer } from './start.ts';

export function configureCliCommand(command: Command): void {
  command
    .option('--empty', EMPTY_OPTION_DESCRIPTION)
    .addHelpText('after', '\nThe assistant starts this command and talks to it over stdin and stdout.')
    .action(({ empty }) => {
      // If it shared a database with a running bot, each scheduler would claim work that only the other can deliver.
      unloadSettings(['DATABASE_URL']);
      process.env.DATABASE_URL ||= 'file:./data/assistant/quorum.db';
      return startServer('mcp', empty);
    });
}
