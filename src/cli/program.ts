import { Command } from '@commander-js/extra-typings';
import { readPackageManifest } from '../infra/installation.ts';
import { throwOnUsageErrors } from './command-line.ts';

interface Subcommand {
  readonly name: string;
  readonly summary: string;
  /** Imports the module that adds the subcommand's arguments, options and action. */
  load(): Promise<{ configureCliCommand(command: Command, args: readonly string[]): void }>;
}

const SUBCOMMANDS_BY_GROUP: Readonly<Record<string, readonly Subcommand[]>> = {
  'Serve:': [
    {
      name: 'setup',
      summary: 'Connect Quorum to Discord, Slack or a language model',
      load: () => import('./setup.ts'),
    },
    {
      name: 'start',
      summary: 'Start the web app, and Discord and Slack if they are configured',
      load: () => import('./start.ts'),
    },
    {
      name: 'mcp',
      summary: 'Serve an AI assistant over the Model Context Protocol',
      load: () => import('./mcp.ts'),
    },
  ],
  'Practice:': [
    { name: 'simulate', summary: 'Run a protocol simulation', load: () => import('./simulate.ts') },
    { name: 'design', summary: 'Judge or load-test a system design', load: () => import('./design.ts') },
    {
      name: 'exercise',
      summary: 'Create a project for a coding exercise, or bundle it for chat',
      load: () => import('./exercise.ts'),
    },
    {
      name: 'grade',
      summary: 'Grade a solution to a coding exercise',
      load: () => import('./grade.ts'),
    },
    {
      name: 'check-history',
      summary: 'Check a recorded history for linearizability or transaction isolation',
      load: () => import('./check-history.ts'),
    },
    {
      name: 'certificate',
      summary: 'Verify or revoke a certificate, or rotate the signing key',
      load: () => import('./certificate.ts'),
    },
  ],
  'Operate:': [
    { name: 'doctor', summary: 'Diagnose the setup', load: () => import('./doctor.ts') },
    { name: 'model', summary: 'Install the optional local model', load: () => import('./model.ts') },
    { name: 'backup', summary: 'Back up the database', load: () => import('./backup.ts') },
    { name: 'restore', summary: 'Restore a backup', load: () => import('./restore.ts') },
    {
      name: 'migrate-store',
      summary: 'Copy all data between SQLite and Postgres',
      load: () => import('./migrate-store.ts'),
    },
    { name: 'admin', summary: "Manage the web app's administrators", load: () => import('./admin.ts') },
    {
      name: 'sign-in',
      summary: 'Print a link that signs a member in to the web app',
      load: () => import('./sign-in.ts'),
    },
    { name: 'export', summary: "Write a member's data to files", load: () => import('./export.ts') },
    {
      name: 'queue',
      summary: 'Inspect the job queue and its dead letters',
      load: () => import('./queue.ts'),
    },
    {
      name: 'reports',
      summary: 'List the questions that learners reported',
      load: () => import('./reports.ts'),
    },
    {
      name: 'disputes',
      summary: "List the judge's verdicts that learners disputed",
      load: () => import('./disputes.ts'),
    },
    { name: 'rebuild', summary: 'Recompute daily activity and streaks', load: () => import('./rebuild.ts') },
  ],
};

/**
 * Creates the `quorum` program. A subcommand's module is imported only when that subcommand runs, so `quorum simulate`
 * doesn't pay for loading a database driver.
 *
 * @param args The arguments that will be parsed, without the Node executable and the script.
 * @example
 * const args = ['simulate', 'raft', '--seed', '7'];
 * await runProgram(createCliProgram(args), args);
 */
export function createCliProgram(args: readonly string[]): Command {
  const program = new Command('quorum')
    .description('Practice for distributed-systems and system-design interviews.')
    .version(readPackageManifest().version, '--version', 'display the version')
    // Commander's `help <command>` skips the hook that loads the subcommand, so it would show no options.
    .helpCommand(false)
    .addHelpText('after', '\nRun `quorum <command> --help` for the options of a command.');
  for (const [group, subcommands] of Object.entries(SUBCOMMANDS_BY_GROUP))
    for (const { name, summary, load } of subcommands) {
      const command = program.command(name).description(`${summary}.`).summary(summary).helpGroup(group);
      program.hook('preSubcommand', async (_program, selected) => {
        if (selected.name() !== name) return;
        (await load()).configureCliCommand(command, args);
        throwOnUsageErrors(command);
      });
    }
  return program;
}
