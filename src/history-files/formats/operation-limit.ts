/** Refuses a history that is too long before it is parsed, which would take many seconds and most of a gigabyte. */
import { InvalidInputError } from '@quorum/util';
import { iterateMapTexts } from './entries.ts';
import { iterateRecordTexts } from './json-lines.ts';
import { type HistoryFormat, iterateLines, type SourceLine } from './lines.ts';

const MAX_OPERATIONS = 2_000_000;

export const SHORTER_HISTORY_ADVICE =
  'Record a shorter run, or check each key’s operations in a file of their own.';

interface EventSyntax {
  split(text: string): Iterable<SourceLine>;
  /** Matches a client's invocation or completion, and captures its type. */
  readonly pattern: RegExp;
}

const JEPSEN_TYPE = /\btype"?[\s:,]+"?(invoke|ok|fail|info)\b/;
const NEMESIS = /\bprocess"?[\s:,]+"?nemesis\b/;

const EVENT_SYNTAXES: Readonly<Record<HistoryFormat, EventSyntax>> = {
  'JSON Lines': { split: iterateRecordTexts, pattern: /"(invoke)"\s*:/ },
  'Jepsen EDN': { split: (text) => iterateMapTexts(text, 'EDN'), pattern: JEPSEN_TYPE },
  'Jepsen JSON': { split: (text) => iterateMapTexts(text, 'JSON'), pattern: JEPSEN_TYPE },
  'Jepsen log': { split: iterateLines, pattern: /\d\s+:(invoke|ok|fail|info)\s/ },
};

/** @throws InvalidInputError if the text has more than `limit` operations. */
export function assertWithinOperationLimit(
  text: string,
  format: HistoryFormat,
  limit = MAX_OPERATIONS,
): void {
  // Every operation takes a line of a log or a brace, and counting those is far quicker than splitting the text.
  if (!occursAtLeast(text, format === 'Jepsen log' ? '\n' : '{', limit)) return;
  const { split, pattern } = EVENT_SYNTAXES[format];
  // Some of Elle's histories have only completions.
  const counts = { invocations: 0, completions: 0 };
  for (const { text: entry } of split(text)) {
    const type = pattern.exec(entry)?.[1];
    if (type && !NEMESIS.test(entry) && ++counts[type === 'invoke' ? 'invocations' : 'completions'] > limit)
      throw new InvalidInputError(
        `This file has more than ${limit.toLocaleString('en-US')} operations, which is the most that a history can have. ${SHORTER_HISTORY_ADVICE}`,
      );
  }
}

function occursAtLeast(text: string, character: string, times: number): boolean {
  for (let count = 0, at = -1; count < times; count++) {
    at = text.indexOf(character, at + 1);
    if (at < 0) return false;
  }
  return true;
}
