/** The parser and the checks report symptoms. This names the mistake behind them, once. */
import { findClosestMatch, formatTruncatedInlineCode, joinWithAnd } from '@quorum/util';
import type { Brief } from '../problem/brief.ts';
import { ELSE_IF_WORDS, flattenLines, type Line } from './lines.ts';
import { VERBS } from './statements.ts';
import { COMPONENT_TYPES, type Mistake, RETRY_STATUS } from './syntax.ts';
import { startsTimeoutClause } from './timeouts.ts';
import type { NotationSyntaxError } from './token-reader.ts';
import { findWord, isWord, joinTokens, type Token } from './tokens.ts';

const FLOW_WORDS = ['on', 'every', 'workflow', 'steps'];
const STATEMENT_WORDS = [...VERBS, ...ELSE_IF_WORDS, ...'begin else end for declare set'.split(' ')];

/**
 * Lists the operations whose flows start in the middle of a text that has one line. This can't use tokens, because a
 * design that starts with a comment becomes one long comment.
 */
function listJoinedOperations(text: string): string[] {
  const line = text.trim();
  const triggers = /[\r\n]/.test(line) ? [] : [...line.matchAll(/(?:\s|\\n)on (\w+)(?:,[^:]{0,60})?:./gi)];
  return triggers.map(([, name = '']) => name.toLowerCase());
}

export const hasLostLineBreaks = (text: string): boolean => listJoinedOperations(text).length > 0;

export function findLostLineBreaks({ operations }: Brief, text: string): Mistake | undefined {
  if (!listJoinedOperations(text).some((name) => Object.hasOwn(operations, name))) return undefined;
  return {
    line: text.slice(0, text.search(/\S/)).split(/\r\n?|\n/).length,
    message:
      'The line breaks were lost, so the whole design is on one line. Each declaration and statement needs a line of its own.',
  };
}

/** Lists the tokens on one line of the text. */
export const listTokensOn = (lines: readonly Line[], number: number): Token[] =>
  flattenLines(lines).flatMap(({ tokens }) => tokens.filter(({ line }) => line === number));

/** Explains a flow or a declaration that has kept the indentation of the statements above it. */
function explainIndentedTopLevel(
  topLevel: readonly Line[],
  { line }: NotationSyntaxError,
): Mistake | undefined {
  if (topLevel.some(({ number }) => number === line)) return undefined;
  const tokens = listTokensOn(topLevel, line);
  const [first, second, third] = tokens;
  const isFlow =
    isWord(first, ...FLOW_WORDS) &&
    isWord(tokens.at(-1), ':') &&
    !isWord(second, 'conflict', 'duplicate', 'replica') &&
    !startsTimeoutClause(tokens) &&
    !(isWord(first, 'on') && findClosestMatch(second?.value ?? '', ['timeout']));
  const isDeclaration =
    (isWord(first, 'table', 'cache') && isWord(third, 'in', 'of')) ||
    (isWord(second, ':') && isWord(third, ...COMPONENT_TYPES));
  if (!isFlow && !isDeclaration) return undefined;
  return {
    line,
    message: `This line ${isFlow ? 'starts a new flow' : 'is a declaration'}, so it can’t be indented. Remove the spaces before \`${first?.source.trim()}\`.`,
  };
}

/** Explains a line that was taken for the rest of the line above it. */
function explainContinuation(lines: readonly Line[], error: NotationSyntaxError): Mistake | undefined {
  const { token, keywords = [], canEnd } = error.unexpected ?? {};
  if (!token || !isWord(token, ...VERBS, 'begin', 'table', 'cache', 'create')) return undefined;
  const { tokens = [] } = lines.findLast(({ number }) => number <= token.line) ?? {};
  const before = tokens.filter(({ line }) => line < token.line);
  const line = before.at(-1)?.line;
  if (!line || tokens[before.length] !== token) return undefined;
  if (keywords.includes(':'))
    return { line, message: `This line needs a colon at its end. Write \`${joinTokens(before)}:\`.` };
  if (!canEnd) return undefined;
  return {
    line: token.line,
    message: `This line is indented more than line ${before[0]?.line}, so it is read as part of that line. Give both the same indentation.`,
  };
}

/** Each entry applies where one of its `words` stands in the place of its `keyword`. */
const AWS_TERMS = [
  {
    words: ['partition', 'sort', 'pk', 'sk'],
    keyword: 'index',
    advice: 'Write `key (a, b)`, where `a` is the partition key and `b` is the sort key.',
  },
  { words: ['gsi'], keyword: 'index', advice: 'Write `index (a, b)` for a secondary index.' },
  {
    words: ['batchwriteitem', 'batchwriteitems', 'batchwrite', 'batch_write_item', 'batch_write'],
    keyword: 'select',
    advice:
      'A batch has no order and can fail in part. Write a `PutItem` or a `DeleteItem` for each item, or one below `for each row in (Query …):`. To write all or none, put them below `TransactWriteItems:`.',
  },
  {
    words: ['put', 'putitem', 'put_item', 'putobject', 'put_object'],
    keyword: 'select',
    advice:
      'Write `PutItem TABLE (:name, column = VALUE)`, which can end with `if attribute_not_exists(column)`.',
  },
  {
    words: ['get', 'getitem', 'get_item', 'getobject', 'get_object', 'query', 'scan'],
    keyword: 'select',
    advice: 'Write `GetItem COLUMNS from TABLE where …`, and the same for `Query`.',
  },
  {
    words: ['conditioncheck'],
    keyword: 'select',
    advice: 'Write `ConditionCheck TABLE where … else return …`.',
  },
];

function translateAwsTerm(
  lines: readonly Line[],
  { line, column, unexpected }: NotationSyntaxError,
): Mistake | undefined {
  // In `files.put(…)` and `:file = get files`, the parser doesn't stop at the verb.
  const verb = listTokensOn(lines, line).find(
    (one, index, tokens) => isWord(one, 'put', 'get') && isWord(tokens[index - 1], '.', '=', 'return'),
  );
  const { token, keywords = [] } = verb ? { token: verb, keywords: ['select'] } : (unexpected ?? {});
  const term = AWS_TERMS.find(({ words, keyword }) => isWord(token, ...words) && keywords.includes(keyword));
  return (
    term && {
      line,
      column,
      message: `The judge can’t read \`${token?.source.trim()}\` in this form. ${term.advice}`,
    }
  );
}

const LOGICAL_OPERATORS = new Map([
  ['&', 'and'],
  ['|', 'or'],
]);

/** Corrects the habits of programming languages: `&&`, `||`, a call without `call`, and `retry` without `return`. */
function correctCodeSyntax(
  { calls }: Brief,
  { line, column, unexpected }: NotationSyntaxError,
): Mistake | undefined {
  const { token, keywords = [] } = unexpected ?? {};
  const source = token?.source.trim() ?? '';
  const symbol = source.charAt(0);
  const operator = LOGICAL_OPERATORS.get(symbol);
  if (operator && keywords.includes(operator))
    return { line, column, message: `Write \`${operator}\` instead of \`${symbol.repeat(2)}\`.` };
  if (isWord(token, RETRY_STATUS) && keywords.includes('return'))
    return { line, column, message: 'Write `return retry`, because `retry` is a reply and not a step.' };
  return Object.hasOwn(calls, source) && keywords.includes('call')
    ? { line, column, message: `Write \`call ${source}\`. A call takes its fields from the flow.` }
    : undefined;
}

/** In SQL, an unexpected word is more often valid SQL that the judge lacks than a typo, so the message says that first. */
function toMistake(
  { line, column, message, kind, verb, unexpected }: NotationSyntaxError,
  usesSql: boolean,
): Mistake {
  if (verb === 'if' && isWord(unexpected?.token, 'return') && message.includes('`:`'))
    return {
      line,
      column,
      message: 'Put a colon after the condition, as in `if found: return …`.',
      kind: 'malformed if',
    };
  const word = usesSql && kind === 'bare' && unexpected?.token?.source.trim();
  return {
    line,
    column,
    message: word
      ? `The judge reads a subset of SQL, which has no ${formatTruncatedInlineCode(word)} here. ${message}`
      : message,
    ...(verb === 'if' && { kind: 'malformed if' }),
  };
}

/** Rewords the syntax errors that come from indentation or other languages. Statements that have lost theirs are one mistake. */
export function explainSyntaxErrors(
  brief: Brief,
  {
    lines: topLevel,
    errors,
    usesSql,
    usesAws,
  }: { lines: readonly Line[]; errors: readonly NotationSyntaxError[]; usesSql: boolean; usesAws: boolean },
): Mistake[] {
  if (errors.length === 0) return [];
  const lines = flattenLines(topLevel);
  const explained = errors.map(
    (error) =>
      correctCodeSyntax(brief, error) ??
      translateAwsTerm(topLevel, error) ??
      explainContinuation(lines, error) ??
      explainIndentedTopLevel(topLevel, error) ??
      toMistake(error, usesSql && !usesAws),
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
function correctFailureTest(
  lines: readonly Line[],
  { line, kind, subject, closest }: Mistake,
): string | undefined {
  const siblings = lines.find(({ block }) => block.some(({ number }) => number === line))?.block ?? [];
  const index = siblings.findIndex(({ number }) => number === line);
  const { tokens = [], block = [] } = siblings[index] ?? {};
  const end = findWord(tokens, [':', 'then', 'return']);
  const condition = tokens.slice(1, end);
  const words = condition.map(({ value }) => value);
  if (!isWord(tokens[0], 'if') || !FAILURE_TEST.test(words.join(' '))) return undefined;
  // The mistake may instead be in the branch, or in a comparison with a real name.
  const isAboutCondition =
    kind === 'malformed if' ||
    (kind === 'unknown name'
      ? subject === words[0] && !closest
      : condition[0]?.kind !== 'name' && words.includes(subject ?? ''));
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
export function correctFailureTests(topLevel: readonly Line[], mistakes: readonly Mistake[]): Mistake[] {
  const lines = flattenLines(topLevel);
  const corrections = new Map<number, string | undefined>();
  for (const mistake of mistakes)
    corrections.set(mistake.line, corrections.get(mistake.line) ?? correctFailureTest(lines, mistake));
  return mistakes.map((mistake) => {
    const message = corrections.get(mistake.line);
    return message ? { line: mistake.line, message } : mistake;
  });
}

const UNKNOWN_NAME_KINDS: readonly Mistake['kind'][] = [
  'unknown table',
  'unknown component',
  'unknown column',
  'unknown name',
  'unread queue',
  'refused spelling',
];

/** Drops the mistakes that follow from another, and reports an unknown name only where it is first used. */
export function mergeSymptoms(mistakes: readonly Mistake[]): Mistake[] {
  const listSubjects = (kind: Mistake['kind']) =>
    mistakes.flatMap((one) => (one.kind === kind && one.subject) || []);
  const meantQueues = new Map(
    listSubjects('unread queue').map((name) => [name, findClosestMatch(name, listSubjects('unsent queue'))]),
  );
  const isSymptom = ({ kind, subject = '', closest = '' }: Mistake) =>
    (kind === 'unknown name' && listSubjects('unknown column').includes(closest)) ||
    (kind === 'column without a row' && listSubjects('not a condition').includes(subject)) ||
    (kind === 'unsent queue' && [...meantQueues.values()].includes(subject));
  const merged = new Map<string, Mistake & { otherLines: string[] }>();
  for (const mistake of mistakes.filter((one) => !isSymptom(one))) {
    const { kind, subject = '', line } = mistake;
    const meant = kind === 'unread queue' && meantQueues.get(subject);
    const message = meant
      ? `Nothing receives from \`${subject}\`. Did you mean \`${meant}\`?`
      : mistake.message;
    const key = UNKNOWN_NAME_KINDS.includes(kind) ? message : `${line} ${message}`;
    const first = merged.get(key);
    if (!first) merged.set(key, { ...mistake, message, otherLines: [] });
    else if (line !== first.line) first.otherLines.push(String(line));
  }
  return [...merged.values()].map(({ otherLines, ...mistake }) => ({
    ...mistake,
    message:
      otherLines.length > 0
        ? `${mistake.message} The same goes for ${otherLines.length > 1 ? 'lines' : 'line'} ${joinWithAnd(otherLines)}.`
        : mistake.message,
  }));
}

/** Returns the column of a mistake: where the parser stopped, or else its subject, or else the start of its line. */
export function findColumn(lines: readonly Line[], { line, column, kind, subject }: Mistake): number {
  const tokens = listTokensOn(lines, line);
  // A column and a name are often spelled alike, as in `seat = :seat`.
  const blamed = tokens.find(
    (token) => token.value === subject && (token.kind === 'name') === (kind === 'unknown name'),
  );
  return column ?? (blamed ?? tokens[0])?.column ?? 1;
}
