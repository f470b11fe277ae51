/** Explains the lines of `.env` that set nothing. Any part of such a line can be a secret, so it is never quoted. */
import { computeEditDistance, findClosestMatch } from '@quorum/util';
import { SETTING_NAMES } from '../../lib/config.ts';
import { findDecidingStatements, type Statement } from './statements.ts';

/** Postgres's clients, Docker Compose and npm read these, and get them from the same file. */
const OTHER_PROGRAMS_VARIABLE =
  /^(?:(?:PG|COMPOSE_)[A-Z_]+|POSTGRES_PASSWORD|npm_config_\w+|(?:https?|no)_proxy)$/i;
const ENVIRONMENT_ONLY_VARIABLE = /^(?:NODE_[A-Z_]+|QUORUM_HOME|QUORUM_COMMAND)$/;

/** Each of these captures the name that a line was meant to set. */
const OTHER_SYNTAXES: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [/^\$env:(\w+)/i, 'it starts with PowerShell’s $env:'],
  [/^setx?\s+["']?(\w+)/i, 'it starts with a shell’s set command'],
  [/^(?:echo\s+)?["'`“”‘’](\w+)["'`“”‘’]?\s*[=:]/, 'its name is in quotation marks'],
  [/^(?:export\s+)?(\w+)\s*:/, 'it has a colon in place of ='],
  [/^(?:export\s+)?(\w+)[^=]*$/, 'it has no ='],
  [/^[^=]*?[^\w=](\w+)\s*=/, 'it has other text before the name'],
];

/** Other programs' words for what Quorum's settings hold. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^QUORUM_/, ''],
  [/^(?:DB|POSTGRES|SQLITE)_/, 'DATABASE_'],
  [/^(?:OPENAI|ANTHROPIC|GEMINI|GOOGLE|LLM)_(?:API_|BASE_)?/, 'MODEL_'],
  [/SERVER_ID$/, 'GUILD_ID'],
];

/** Returns a sentence or two for each statement that has no effect, in the file's order. */
export function describeIgnoredLines(statements: readonly Statement[], file: string): string[] {
  const deciding = findDecidingStatements(statements);
  return statements.flatMap((statement) => {
    const reason = explainStatement(statement, deciding.get(statement.name));
    return reason ? `Line ${statement.line} of ${file} sets nothing: ${reason}` : [];
  });
}

function explainStatement(statement: Statement, deciding = statement): string | undefined {
  const { name, text, value } = statement;
  // An empty value asks for the default, so only a line with a value can be lost.
  if (SETTING_NAMES.includes(name))
    return value && deciding !== statement
      ? `line ${deciding.line} sets ${name} again, and the last line wins. Remove one of them.`
      : undefined;
  if (OTHER_PROGRAMS_VARIABLE.test(name)) return undefined;
  if (ENVIRONMENT_ONLY_VARIABLE.test(name))
    return value ? `${name} has no effect in this file. Set it in the environment instead.` : undefined;
  if (/^[\w.-]+$/.test(name)) return explainUnknownName(name);
  for (const [pattern, reason] of OTHER_SYNTAXES) {
    const nearest = findNearestName(pattern.exec(text)?.[1] ?? '');
    if (nearest) return `${reason}. Write it as ${nearest}=value.`;
  }
  return 'it is not in the form NAME=value. Start a comment with #.';
}

function explainUnknownName(name: string): string {
  const nearest = findNearestName(name);
  return `Quorum has no setting with that name. ${nearest ? `The nearest is ${nearest}.` : 'See .env.example for the list.'}`;
}

/** Tries a likely typo first, and then the name that shares the most words. */
function findNearestName(typed: string): string | undefined {
  if (typed.length < 3) return undefined;
  const name = SYNONYMS.reduce((text, [pattern, word]) => text.replace(pattern, word), typed.toUpperCase());
  const words = name.split(/[_.-]/);
  const countSharedWords = (setting: string) =>
    setting.split('_').filter((word) => words.includes(word)).length;
  const [bestByWords] = SETTING_NAMES.filter(countSharedWords).sort(
    (a, b) =>
      countSharedWords(b) - countSharedWords(a) ||
      computeEditDistance(name, a) - computeEditDistance(name, b),
  );
  return findClosestMatch(name, SETTING_NAMES) ?? bestByWords;
}
