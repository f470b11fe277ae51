/** Exit statuses, error reporting, option parsers and output, shared by `quorum` and the development scripts. */
import { writeFileSync, writeSync } from 'node:fs';
import { constants } from 'node:os';
import { resolve } from 'node:path';
import { CommanderError, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { capitalize, InvalidInputError, parseChoice, readSetting } from '@quorum/util';
import { expandHomePath } from '../../bin/home-path.mjs';
import { ConfigError } from '../lib/config-error.ts';
import { UnreadableTextError } from '../lib/decode-text.ts';

/** A guarantee, target or grade failed. */
export const EXIT_FAILURE = 1;
export const EXIT_BAD_INPUT = 2;

/** Bad input. The message is one line that says what was wrong and what is accepted. */
export class UsageError extends Error {}

/**
 * Parses `args` and runs the selected action, which reports a failure by setting `process.exitCode`. Bad input is reported
 * as one line on stderr and exit status 2. Any other error is a bug and is rethrown.
 */
export async function runCliProgram(
  program: CommandUnknownOpts,
  args: readonly string[] = process.argv.slice(2),
): Promise<void> {
  throwOnUsageErrors(program);
  try {
    assertSupportedNodeVersion(process.versions.node);
    // This makes every new file private, including those of libraries, threads and child processes.
    process.umask(0o077);
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    // Commander throws after printing the help, because it isn't allowed to exit.
    if (error instanceof CommanderError && error.exitCode === 0) return;
    if (!(error instanceof UsageError || error instanceof InvalidInputError || error instanceof ConfigError))
      throw error;
    process.stderr.write(`${error.message.replaceAll('\n', ' ')}\n`);
    process.exitCode = EXIT_BAD_INPUT;
  }
}

/** Before Node 22, better-sqlite3 13 crashes without a message. The npm scripts use a newer one (see bin/node). */
function assertSupportedNodeVersion(version: string): void {
  if (Number.parseInt(version, 10) < 22)
    throw new ConfigError(
      `Quorum needs Node 22 or later, but this is ${version}. Run \`npm start\`, which uses the bundled Node, or use node_modules/.bin/node.`,
    );
}

/** Makes a command and its subcommands throw `UsageError` for a parse error, instead of printing it and exiting. */
export function throwOnUsageErrors(command: CommandUnknownOpts): void {
  command.configureOutput({ writeOut: (text) => writeOutput(text), writeErr() {} }).exitOverride((error) => {
    throw error.exitCode === 0 ? error : new UsageError(describeParseError(command, error));
  });
  for (const subcommand of command.commands) throwOnUsageErrors(subcommand);
}

function describeParseError(command: CommandUnknownOpts, { code, message }: CommanderError): string {
  const help = command.createHelp();
  const problem = capitalize(message.replace(/^error: /, '').replace(/\.$/, ''));
  const visibleCommands = help.visibleCommands(command);
  const subcommands = command.commands
    .filter((subcommand) => visibleCommands.includes(subcommand))
    .map((subcommand) => subcommand.name())
    .join(', ');
  switch (code) {
    case 'commander.help':
      return `Specify one of these commands: ${subcommands}. Use --help for details.`;
    case 'commander.unknownCommand':
      return `${problem}. Available commands: ${subcommands}.`;
    case 'commander.unknownOption': {
      const options = [...help.visibleOptions(command), ...(command.parent?.options ?? [])];
      // The value of a mistyped option may be a database URL with a password.
      const withoutValue = problem.replace(/=.*'/s, "'");
      return `${withoutValue}. Available options: ${options.map((option) => option.long).join(', ')}.`;
    }
    default:
      return `${problem}. Usage: ${help.commandUsage(command)}`;
  }
}

/** @throws UsageError unless `text` is an integer from `min` to `max`, inclusive. */
export function parseInteger(text: string, name: string, min: number, max: number): number {
  const { value, problem } = readSetting(text, { min, max, isWhole: true });
  if (value !== undefined) return value;
  throw new UsageError(
    `${problem}${name} must be a whole number from ${min} to ${max}; got \`${text.slice(0, 40)}\`.`,
  );
}

/** @example command.addOption(createIntegerOption('--runs <n>', 'number of runs', 1, 1000)) */
export function createIntegerOption<Flags extends string>(
  flags: Flags,
  description: string,
  min: number,
  max: number,
) {
  const option = new Option(flags, description);
  return option.argParser((text) => parseInteger(text, `--${option.name()}`, min, max));
}

/** @example command.addOption(createChoiceOption('--model <model>', 'the data type', ['kv', 'set'])) */
export function createChoiceOption<Flags extends string, const T extends string>(
  flags: Flags,
  description: string,
  choices: readonly T[],
) {
  const option = new Option(flags, description);
  return option.choices(choices).argParser((text) => parseChoice(text, `--${option.name()}`, choices));
}

/** Creates `--format`, whose default is the first of the formats. */
export const createFormatOption = <const T extends string>(formats: readonly [T, ...T[]]) =>
  createChoiceOption('--format <format>', 'output format', formats).default(formats[0]);

/** Resolves a path against the directory in which the command was typed. bin/quorum.mjs has since left that directory. */
export function resolvePathFromCallerDirectory(path: string): string {
  return resolve(process.env.QUORUM_CALLER_DIR ?? '.', expandHomePath(path));
}

/** Returns to the caller's directory. Commands that use the data folder must not, because its default is relative. */
export function enterCallerDirectory(): void {
  process.chdir(resolvePathFromCallerDirectory('.'));
}

/** Graded programs run in their own process group, which Ctrl-C doesn't reach. A normal exit runs the hook that kills them. */
export function exitOnSignals(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => process.exit(128 + constants.signals[signal]));
}

/**
 * Ends the process if it is still alive in two seconds. Even `process.exit` waits for every thread, and a thread
 * cannot be stopped inside a built-in such as `new Array(1e9).fill(0)`. Replacing the process keeps the exit status.
 */
export function forceExitIfStuck(): void {
  setTimeout(() => {
    const { execPath, exitCode = 0, pid, platform } = process;
    if (platform !== 'win32') process.execve?.(execPath, [execPath, '--eval', `process.exit(${exitCode})`]);
    process.kill(pid, 'SIGKILL');
  }, 2000).unref();
}

/**
 * Writes to `file`, or to stdout with a final newline. The write is synchronous so that an exit can't truncate it.
 *
 * @throws UsageError if the file can't be written.
 */
export function writeOutput(content: string | Uint8Array, file?: string): void {
  if (file !== undefined) {
    try {
      writeFileSync(file, content);
    } catch (error) {
      throw new UsageError(
        `Cannot write ${file}: ${(error as NodeJS.ErrnoException).code ?? error}. --out must be a file in an existing folder.`,
      );
    }
    return;
  }
  const bytes =
    typeof content === 'string' ? Buffer.from(content.endsWith('\n') ? content : `${content}\n`) : content;
  for (let offset = 0; offset < bytes.length; ) {
    try {
      offset += writeSync(1, bytes, offset);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // A reader such as `head` may close the pipe early, which is not a failure.
      if (code === 'EPIPE') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

/** Replaces the last line on stderr, if that is a terminal. An empty text clears the line. */
export function showProgressLine(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

/** Makes untrusted text safe to print as one line. A terminal would interpret its control characters. */
export const sanitizeForTerminal = (text: string): string => text.replace(/[\p{Cc}\p{Cf}]/gu, ' ').trimEnd();

const READ_ERROR_DESCRIPTIONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
};

/** Says why a file could not be read, as a phrase that follows a colon. */
export function describeReadError(error: unknown): string {
  if (error instanceof UnreadableTextError) return `${error.reason}. Save it as UTF-8 text`;
  const { code, message } = error as NodeJS.ErrnoException;
  return READ_ERROR_DESCRIPTIONS[code ?? ''] ?? code ?? message;
}

/** Makes the path in a `file:` URL absolute. Other URLs and `file::memory:` are returned unchanged. */
export function resolveDatabaseUrl(url: string): string {
  return url.replace(
    /^file:([^:].*)$/,
    (_url, path: string) => `file:${resolvePathFromCallerDirectory(path)}`,
  );
}
