/** The parser and the checks report symptoms. This names the mistake behind them, once. */
import { findClosestMatch, joinWithAnd } from '@quorum/util';
import type { Brief } from '../problem/brief.ts';
import { VERBS } from './statements.ts';
import type { NotationError } from './syntax.ts';
import {
  ELSE_IF_WORDS,
  findWord,
  isWord,
  joinTokens,
  type Line,
  type NotationSyntaxError,
  splitIntoLines,
} from './tokens.ts';

export const LOST_LINE_BREAKS_MESSAGE =
  'The line breaks were lost, so the whole design is on one line. Each declaration and statement needs a line of its own.';

const FLOW_WORDS = ['on', 'every', 'workflow', 'steps'];
const STATEMENT_WORDS = [
  ...VERBS,
  ...ELSE_IF_WORDS,
  ...'begin commit rollback else end for declare set'.split(' '),
];

/** This reads the raw text, because a design that starts with a comment becomes one long comment. */
export function findLostLineBreaks({ operations }: Brief, text: string): NotationError | undefined {
  const lines = text.split(/\r\n?|\n/);
  const [only, ...others] = lines.filter((line) => line.trim());
  if (!only || others.length > 0) return undefined;
  const triggers = [...only.trim().matchAll(/(?:\s|\\n)on (\w+)(?:,[^:]{0,60})?:./gi)];
  return triggers.some(([, name = '']) => Object.hasOwn(operations, name.toLowerCase()))
    ? { line: lines.indexOf(only) + 1, message: LOST_LINE_BREAKS_MESSAGE }
    : undefined;
}

const flattenLines = (lines: readonly Line[]): Line[] =>
  lines.flatMap((line) => [line, ...flattenLines(line.block)]);

/** Explains a line that was taken for the rest of the line above it. */
function explainContinuation(lines: readonly Line[], error: NotationSyntaxError): NotationError {
  const { token, keywords = [] } = error.unexpected ?? {};
  if (!token || !isWord(token, ...VERBS, 'begin', 'table', 'cache', 'create')) return error;
  const { tokens = [] } = lines.findLast(({ number }) => number <= token.line) ?? {};
  const before = tokens.filter(({ line }) => line < token.line);
  const line = before.at(-1)?.line;
  if (!line || tokens[before.length]?.column !== token.column) return error;
  if (keywords.includes(':'))
    return { line, message: `This line needs a colon at its end. Write \`${joinTokens(before)}:\`.` };
  if (!error.message.includes('the end of the line')) return error;
  return {
    line: token.line,
    message: `This line is indented more than line ${before[0]?.line}, so it is read as part of that line. Give both the same indentation.`,
  };
}

/** Each entry applies where one of its `words` stands in the place of its `keyword`. */
const AWS_TERMS = [
  {
    words: ['lambda', 'fargate', 'ecs', 'ec2'],
    keyword: 'service',
    advice: 'Write `service` for anything that runs your code. It autoscales unless you give it a size.',
  },
  {
    words: ['partition', 'sort', 'pk', 'sk'],
    keyword: 'index',
    advice: 'Write `key (a, b)`, where `a` is the partition key and `b` is the sort key.',
  },
  { words: ['gsi'], keyword: 'index', advice: 'Write `index (a, b)` for a secondary index.' },
  {
    words: ['put', 'putitem', 'put_item'],
    keyword: 'select',
    advice:
      'Every store takes SQL. Write `insert into TABLE (…) on conflict do update`, or `… on conflict do nothing` for a conditional put.',
  },
  {
    words: ['get', 'getitem', 'get_item', 'query', 'scan'],
    keyword: 'select',
    advice: 'Every store takes SQL. Write `select COLUMNS from TABLE where …`.',
  },
];

function translateAwsTerm({ line, unexpected }: NotationSyntaxError): NotationError | undefined {
  const { token, keywords = [] } = unexpected ?? {};
  const term = AWS_TERMS.find(({ words, keyword }) => isWord(token, ...words) && keywords.includes(keyword));
  return term && { line, message: `The notation has no \`${token?.source.trim()}\`. ${term.advice}` };
}

const LOGICAL_OPERATORS = new Map([
  ['&', 'and'],
  ['|', 'or'],
]);

/** Corrects the habits of programming languages: `&&`, `||`, and a call without `call`. */
function correctCodeSyntax(
  { calls }: Brief,
  { line, unexpected }: NotationSyntaxError,
): NotationError | undefined {
  const { token, keywords = [] } = unexpected ?? {};
  const source = token?.source.trim() ?? '';
  const symbol = source.charAt(0);
  const operator = LOGICAL_OPERATORS.get(symbol);
  if (operator && keywords.includes(operator))
    return { line, message: `Write \`${operator}\` instead of \`${symbol.repeat(2)}\`.` };
  return Object.hasOwn(calls, source) && keywords.includes('call')
    ? { line, message: `Write \`call ${source}\`. A call takes its fields from the flow.` }
    : undefined;
}

/** Rewords the syntax errors that come from indentation or other languages. Statements that have lost theirs are one mistake. */
export function explainSyntaxErrors(
  brief: Brief,
  text: string,
  errors: readonly NotationSyntaxError[],
): NotationError[] {
  if (errors.length === 0) return [];
  const topLevel = splitIntoLines(text);
  const lines = flattenLines(topLevel);
  const explained = errors.map(
    (error) =>
      correctCodeSyntax(brief, error) ?? translateAwsTerm(error) ?? explainContinuation(lines, error),
  );
  const triggers = topLevel.filter(({ tokens }) => isWord(tokens[0], ...FLOW_WORDS));
  const strayNumbers = new Set(
    topLevel
      .filter(({ number }) => number > (triggers[0]?.number ?? Infinity))
      .filter(({ tokens }) => isWord(tokens[0], ...STATEMENT_WORDS))
      .flatMap(({ tokens }) => tokens.map(({ line }) => line)),
  );
  const [first, second] = explained.filter(({ line }) => strayNumbers.has(line));
  if (!first || !second) return explained;
  const { tokens = [] } = triggers.findLast(({ number }) => number < first.line) ?? {};
  const message = `The indentation was lost, so this statement and others belong to no flow. Indent it below \`${joinTokens(tokens)}\`, and do the same for the rest. In a chat message, a code block keeps indentation.`;
  return [{ line: first.line, message }, ...explained.filter(({ line }) => !strayNumbers.has(line))];
}

/** Matches the ways in which people ask whether a statement failed, such as `charge fails` or `not ok`. */
const FAILURE_TEST =
  /^(?:(?!not |no )\w+ (?:(?:is|was|=|\.) )?)?(?:declined|refused|rejected|fail(?:s|ed|ure)?|error|conflict|duplicate|missing|empty)$|^(?:not|no|!) (?:ok|success|rows?)$/;

const FALLIBLE_VERBS = ['call', 'insert', 'update', 'delete', 'select'];

/** Returns the corrected line for an `if` whose condition is a guess at how to test the statement before it. */
function correctFailureTest(lines: readonly Line[], { line, message }: NotationError): string | undefined {
  const siblings = lines.find(({ block }) => block.some(({ number }) => number === line))?.block ?? [];
  const index = siblings.findIndex(({ number }) => number === line);
  const { tokens = [], block = [] } = siblings[index] ?? {};
  const end = findWord(tokens, [':', 'then', 'return']);
  const condition = tokens.slice(1, end);
  const words = condition.map(({ value }) => value);
  if (!isWord(tokens[0], 'if') || !FAILURE_TEST.test(words.join(' '))) return undefined;
  // The mistake may instead be in the branch, or in a comparison with a real name.
  const isAboutCondition =
    message.endsWith('`if CONDITION: STEP; STEP`.') ||
    condition.some(({ value }) => condition[0]?.kind !== 'name' && message.startsWith(`\`${value}\` `)) ||
    message.startsWith(`The flow doesn't know \`:${words[0]}\` here. You`);
  const verbs = words.includes('declined') ? ['call'] : FALLIBLE_VERBS;
  const tested = siblings.slice(0, index).findLast((one) => isWord(one.tokens[0], ...verbs));
  if (!isAboutCondition || !tested || tested.tokens.some((token) => isWord(token, 'else'))) return undefined;
  const inline = tokens.slice(isWord(tokens[end], 'return') ? end : end + 1, findWord(tokens, ['end']));
  const steps = block.some((one) => one.block.length > 0)
    ? '…'
    : [inline, ...block.map((one) => one.tokens)].map(joinTokens).filter(Boolean).join('; ');
  return `A statement handles its own failure with \`else\`. Remove this \`if\`, and write line ${tested.number} as \`${joinTokens(tested.tokens)} else ${steps || '…'}\`.`;
}

/** Replaces the errors of a line such as `if failed:` with the corrected line. */
export function correctFailureTests(text: string, errors: readonly NotationError[]): NotationError[] {
  if (errors.length === 0) return [];
  const lines = flattenLines(splitIntoLines(text));
  const corrections = new Map<number, string | undefined>();
  for (const error of errors)
    corrections.set(error.line, corrections.get(error.line) ?? correctFailureTest(lines, error));
  return errors.map(({ line, message }) => ({ line, message: corrections.get(line) ?? message }));
}

const UNREAD_QUEUE = /^Nothing receives from `(\S+)`/;
const UNSENT_QUEUE = /^No flow that can run has `send to (\S+)`/;
const UNKNOWN_NAME =
  /^(?:There is no (?:table|component)|The flow doesn't know|Nothing receives|`\S+` has no column) /;

/** Drops the errors that follow from another, and reports an unknown name only where it is first used. */
export function mergeSymptoms(errors: readonly NotationError[]): NotationError[] {
  const listNames = (pattern: RegExp) => errors.flatMap(({ message }) => pattern.exec(message)?.[1] ?? []);
  const misspelledColumns = new Set(listNames(/ has no column `(\w+)`/));
  const nonConditions = new Set(listNames(/^`(\w+)` doesn't hold /));
  const unsentQueues = listNames(UNSENT_QUEUE);
  const meantQueues = new Map(
    listNames(UNREAD_QUEUE).map((name) => [name, findClosestMatch(name, unsentQueues)]),
  );
  const merged = new Map<string, NotationError & { otherLines: string[] }>();
  for (const error of errors) {
    const findName = (pattern: RegExp) => pattern.exec(error.message)?.[1] ?? '';
    const isSymptom =
      misspelledColumns.has(findName(/Did you mean `:(\w+)`/)) ||
      nonConditions.has(findName(/^`(\w+)` would be a column/)) ||
      [...meantQueues.values()].includes(findName(UNSENT_QUEUE));
    if (isSymptom) continue;
    const queue = findName(UNREAD_QUEUE);
    const meant = meantQueues.get(queue);
    const message = meant ? `Nothing receives from \`${queue}\`. Did you mean \`${meant}\`?` : error.message;
    const key = UNKNOWN_NAME.test(message) ? message : `${error.line} ${message}`;
    if (merged.has(key)) merged.get(key)?.otherLines.push(String(error.line));
    else merged.set(key, { line: error.line, message, otherLines: [] });
  }
  return [...merged.values()].map(({ line, message, otherLines }) => ({
    line,
    message:
      otherLines.length > 0
        ? `${message} The same goes for ${otherLines.length > 1 ? 'lines' : 'line'} ${joinWithAnd(otherLines)}.`
        : message,
  }));
}
