/**
 * Splits an EDN or JSON file into its top-level maps and parses them. Neither parser reports positions, and edn-data
 * accepts unbalanced brackets (tools/findings/edn-data-accepts-malformed-input.sh), so the boundaries are found here first.
 */

import type { OperationValue } from '@quorum/sim';
import { formatJsonValue } from '@quorum/sim/checkers';
import { parseEDNString } from 'edn-data';
import { MAX_DEPTH, rejectLine, type SourceLine } from './lines.ts';
import { canonicalize, parseJsonKeepingLongNumbers } from './numbers.ts';

/** One map from a history, such as `{:process 0, :type :ok, :f :read, :value 1}`, with keywords as strings. */
export interface HistoryEntry {
  readonly line: SourceLine;
  readonly fields: Readonly<Record<string, OperationValue | undefined>>;
}

const CLOSING_BRACKETS: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };

/** Yields the parsed maps of a file in Jepsen's EDN or JSON. */
export function* iterateEntries(text: string, syntax: 'EDN' | 'JSON'): Generator<HistoryEntry> {
  for (const line of iterateMapTexts(text, syntax))
    yield { line, fields: syntax === 'EDN' ? parseEdnMap(line) : parseJsonObject(line) };
}

/** Yields the text of each map in a file that holds either a series of them, or one vector or list of them. */
export function* iterateMapTexts(text: string, syntax: 'EDN' | 'JSON'): Generator<SourceLine> {
  // This matches white space, commas, comments and the tags of records, such as `#jepsen.history.Op`.
  const filler = /[\s,]+|;.*|#[a-z][\w./-]*/iy;
  let number = 1;
  let nextNewline = text.indexOf('\n');
  const getLine = (from: number, to?: number): SourceLine => {
    for (; nextNewline >= 0 && nextNewline < from; number++)
      nextNewline = text.indexOf('\n', nextNewline + 1);
    return { number, text: text.slice(from, to ?? (nextNewline < 0 ? undefined : nextNewline)) };
  };
  let state: 'start' | 'series' | 'closed' | ']' | ')' = 'start';
  let last = 0;
  for (let at = 0; at < text.length; ) {
    filler.lastIndex = at;
    if (filler.test(text)) {
      at = filler.lastIndex;
      continue;
    }
    last = at;
    const char = text[at];
    if (char === '{' && state !== 'closed') {
      const end = findCollectionEnd(text, at);
      if (typeof end === 'string') return rejectLine(getLine(at), end);
      yield getLine(at, end);
      if (state === 'start') state = 'series';
      at = end;
      continue;
    }
    if (state === 'start' && (char === '[' || char === '(')) state = char === '[' ? ']' : ')';
    else if (char === state) state = 'closed';
    else
      rejectLine(
        getLine(at),
        state === 'closed'
          ? 'expected nothing after the history’s closing bracket'
          : describeExpected(syntax),
      );
    at++;
  }
  if (state === ']' || state === ')')
    rejectLine(getLine(last), `the file ends without a closing ${state}, so it may be truncated`);
}

const describeExpected = (syntax: 'EDN' | 'JSON') =>
  `expected ${syntax === 'EDN' ? 'an EDN map, such as {:process 0, :type :ok, :f :read, :value 1}' : 'a JSON object, such as {"process":0,"type":"ok","f":"read","value":1}'}`;

/** Returns the index after the bracket that closes the one at `from`, or the reason that there is none. */
function findCollectionEnd(text: string, from: number): number | string {
  const expected: string[] = [];
  let isInString = false;
  for (let at = from; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === '\\') at++;
    else if (char === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (char === ';') at = text.indexOf('\n', at) >>> 0;
    else if (char === '{' || char === '[' || char === '(') {
      if (expected.push(CLOSING_BRACKETS[char] ?? '') > MAX_DEPTH)
        return `values can be nested at most ${MAX_DEPTH} levels deep`;
    } else if (char === '}' || char === ']' || char === ')') {
      if (char !== expected.pop()) return 'the brackets don’t match, so the line may be truncated';
      if (expected.length === 0) return at + 1;
    }
  }
  return 'a bracket or quotation mark is never closed, so the line may be truncated';
}

function parseJsonObject(line: SourceLine): HistoryEntry['fields'] {
  try {
    const fields = parseJsonKeepingLongNumbers(line.text) as Record<string, OperationValue>;
    for (const name of ['value', 'key', 'time'])
      if (name in fields) fields[name] = canonicalize(fields[name]);
    return fields;
  } catch {
    return rejectLine(line, describeExpected('JSON'));
  }
}

function parseEdnMap(line: SourceLine): HistoryEntry['fields'] {
  if (!/^\{\s*[:;]/.test(line.text)) return rejectLine(line, describeExpected('EDN'));
  // edn-data drops a last key that has no value. An extra pair at the end reveals that, because it gets misaligned.
  const map = parseEdn(`${line.text.slice(0, -1)} :$ 0}`, line);
  if (!(map instanceof Map) || map.get('$') !== 0)
    return rejectLine(line, 'every key in a map needs a value');
  const get = (name: string) => (map.has(name) ? toOperationValue(map.get(name)) : undefined);
  return {
    process: get('process'),
    type: get('type'),
    f: get('f'),
    key: get('key'),
    value: get('value'),
    time: get('time'),
  };
}

/** Parses the first EDN value in `text`, which is part of `line`, and ignores whatever follows it. */
export function parseLeadingEdnValue(text: string, line: SourceLine): OperationValue {
  const bracket = /^(?:#[\w./-]*\s*)?[[{(]/.exec(text);
  const end = bracket
    ? findCollectionEnd(text, bracket[0].length - 1)
    : /^(?:"(?:[^"\\]|\\.)*"|[^\s"]+)/.exec(text)?.[0].length;
  if (typeof end !== 'number')
    return rejectLine(line, end ?? 'the value is incomplete, so the line may be truncated');
  return toOperationValue(parseEdn(text.slice(0, end), line));
}

const EDN_OPTIONS = {
  mapAs: 'map',
  setAs: 'set',
  listAs: 'array',
  keywordAs: 'string',
  symbolAs: 'string',
  charAs: 'string',
  tagHandlers: { inst: (value: unknown) => value },
} as const;

function parseEdn(text: string, line: SourceLine): unknown {
  // edn-data rounds 64-bit integers unless they have the suffix N, which could make different values equal.
  const exact = /\d{16}/.test(text)
    ? text.replace(/"(?:[^"\\]|\\.)*"|[^\s,"[\]{}()]+/g, (token) =>
        /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `${token}N` : token,
      )
    : text;
  try {
    return parseEDNString(exact, EDN_OPTIONS);
  } catch {
    return rejectLine(line, 'expected valid EDN');
  }
}

/** Gives equal values the same representation, as `canonicalize` does for JSON. */
function toOperationValue(value: unknown): OperationValue {
  if (typeof value === 'bigint' && Number.isSafeInteger(Number(value))) return Number(value);
  if (typeof value !== 'object' || value === null) return value as OperationValue;
  if (Array.isArray(value)) return value.map(toOperationValue);
  const toText = (item: unknown) =>
    typeof item === 'string' ? item : formatJsonValue(toOperationValue(item));
  const compare = (a: unknown, b: unknown) => (toText(a) < toText(b) ? -1 : 1);
  if (value instanceof Set) return [...value].sort(compare).map(toOperationValue);
  if (value instanceof Map)
    return Object.fromEntries(
      [...value.keys()].sort(compare).map((key) => [toText(key), toOperationValue(value.get(key))]),
    );
  return toOperationValue((value as { val: unknown }).val);
}
