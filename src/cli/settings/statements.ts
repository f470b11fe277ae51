/** Splits the text of `.env` into statements with line numbers, which Node's parser doesn't report. */
import { parseEnv } from 'node:util';

/** A line that is neither blank nor a comment. A value in quotation marks can continue it on the next lines. */
export interface Statement {
  /** Lines are numbered from 1. */
  readonly line: number;
  readonly text: string;
  /** Whatever precedes the first `=`, or nothing if there is none. It can be part of a secret. */
  readonly name: string;
  /** Whatever follows the first `=`, including quotation marks and a comment. */
  readonly source: string;
  readonly value: string;
}

/** A quoted value must end its line. Otherwise, a forgotten mark would swallow the settings up to the next one. */
const STATEMENT = /^[^=#\n]*=[ \t]*(?:"[^"]*"|'[^']*'|`[^`]*`)[ \t]*(?:#[^\n]*)?$|[^\n]+/gm;

export function parseStatements(fileText: string): Statement[] {
  return [...fileText.matchAll(STATEMENT)].flatMap(({ 0: match, index }) => {
    const text = match.trimStart();
    if (text === '' || text.startsWith('#')) return [];
    const [, typedName = '', source = ''] = /^(?:export\s+)?([^=]*)=(.*)$/s.exec(text) ?? [];
    return {
      line: fileText.slice(0, index).split('\n').length,
      text,
      // Windows ignores the case of a variable's name.
      name: (process.platform === 'win32' ? typedName.toUpperCase() : typedName).trim(),
      source,
      value: parseEnv(`VALUE=${source.replace(/^[ \t]+/, '')}\n`).VALUE ?? '',
    };
  });
}

/** Returns the statement that decides each name, which is its last. */
export const findDecidingStatements = (statements: readonly Statement[]): ReadonlyMap<string, Statement> =>
  new Map(statements.filter(({ name }) => name).map((statement) => [statement.name, statement]));
