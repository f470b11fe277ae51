/** Reads and writes `.env` in Quorum's home folder. docs/reference/configuration.md states the rules. */
import { writeFileAtomically } from '../lib/atomic-file.ts';
import { ConfigError } from '../lib/config-error.ts';
import { UnreadableTextError } from '../lib/decode-text.ts';
import { readTextFile } from '../lib/text-file.ts';
import { describeReadError } from './command-line.ts';
import { findDecidingStatements, parseStatements, type Statement } from './settings/statements.ts';
import { describeValueMistake } from './settings/value-mistakes.ts';

/**
 * The absolute path of the file, which need not exist. Only bin/quorum.mjs provides one, so a test or a tool that
 * starts the bundle directly can't read a developer's settings, whatever its working directory is.
 */
export const SETTINGS_FILE = process.env.QUORUM_SETTINGS_FILE || undefined;

/** Node and the launcher have already acted on these, so from the file they would reach only child processes. */
const STARTUP_VARIABLE = /^(NODE|QUORUM)_/;

/** The environment variables whose values came from the file. */
const loadedNames = new Set<string>();

/** A missing file counts as empty. */
function readSettingsText(file: string): string {
  try {
    return readTextFile(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    const advice = error instanceof UnreadableTextError ? '' : ' It must be a file that this user can read.';
    throw new ConfigError(`Cannot read the settings in ${file}: ${describeReadError(error)}.${advice}`);
  }
}

const readStatements = (file: string): Statement[] => parseStatements(readSettingsText(file));
const readDecidingStatements = (file: string): Statement[] => [
  ...findDecidingStatements(readStatements(file)).values(),
];

/**
 * Adds the file's settings to `process.env`. A variable that is already there wins, even if it is empty.
 *
 * @throws ConfigError if the file exists but can't be read, or a setting's value would be misread. Going on could select
 *   the wrong database.
 */
export async function loadSettingsFile(file = SETTINGS_FILE): Promise<void> {
  if (!file) return;
  for (const statement of readDecidingStatements(file)) {
    const { line, name, value } = statement;
    if (name in process.env || STARTUP_VARIABLE.test(name)) continue;
    const mistake = describeValueMistake(statement);
    // Every subcommand runs this, and the quick ones shouldn't wait for the schema to load.
    if (mistake && (await import('../lib/config.ts')).SETTING_NAMES.includes(name))
      throw new ConfigError(`Line ${line} of ${file}: ${name} ${mistake}`);
    if (!value) continue;
    process.env[name] = value;
    loadedNames.add(name);
  }
}

/** Returns a warning for each line of the file that sets nothing. */
export async function describeIgnoredSettings(file = SETTINGS_FILE): Promise<string[]> {
  if (!file) return [];
  const { describeIgnoredLines } = await import('./settings/ignored-lines.ts');
  return describeIgnoredLines(readStatements(file), file);
}

/** Removes settings from `process.env` if they came from the file. The default is all of them. */
export function unloadSettings(names: readonly string[] = [...loadedNames]): void {
  for (const name of names) if (loadedNames.delete(name)) delete process.env[name];
}

/**
 * Returns a warning for each of the file's settings that has another value in the real environment.
 *
 * @param savedNames Settings that were just saved. These count even if they are empty, because they were cleared on purpose.
 */
export function describeOverriddenSettings(file: string, savedNames: readonly string[] = []): string[] {
  return readDecidingStatements(file)
    .filter(({ name, value }) => value || savedNames.includes(name))
    .filter(({ name, value }) => !loadedNames.has(name) && (process.env[name] ?? value) !== value)
    .map(
      ({ line, name }) =>
        `${name} is also set in the environment, which wins. Unset it there to use the value on line ${line} of the file.`,
    );
}

/**
 * Saves settings in one atomic step, for the file's owner only. Other settings and all comments stay.
 *
 * @param settings Values that need no quotation marks.
 * @throws ConfigError if the file can't be read or replaced. It is then unchanged.
 */
export function saveSettings(file: string, settings: Readonly<Record<string, string>>): void {
  let text = readSettingsText(file);
  if (text && !text.endsWith('\n')) text += '\n';
  for (const [name, value] of Object.entries(settings)) {
    const assignment = new RegExp(`^([ \\t]*(?:export +)?${name})[ \\t]*=.*?(?=[ \\t]+#|$)`, 'gm');
    text = assignment.test(text)
      ? text.replace(assignment, (_, start) => `${start}=${value}`)
      : `${text}${name}=${value}\n`;
  }
  try {
    writeFileAtomically(file, text, { mode: 0o600 });
  } catch (error) {
    throw new ConfigError(
      `Cannot save ${file}: ${describeReadError(error)}. Nothing was changed. Its folder must be writable and have free space.`,
    );
  }
}
