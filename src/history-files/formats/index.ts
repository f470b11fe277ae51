/** Reads a history in any supported format, which is detected from the content. */
import { InvalidInputError, tryParseJson } from '@quorum/util';
import { iterateEntries, iterateMapTexts } from './entries.ts';
import { buildJepsenHistory, type JepsenHistory } from './jepsen.ts';
import { isJepsenLogLine, iterateLogEntries } from './jepsen-log.ts';
import { parseRecording } from './json-lines.ts';
import { type HistoryFormat, iterateLines, rejectLine } from './lines.ts';
import { assertWithinOperationLimit } from './operation-limit.ts';

export interface HistoryFile extends JepsenHistory {
  readonly format: HistoryFormat;
}

/**
 * @throws InvalidInputError naming the first line that doesn't fit the format that the file starts in, or if the file has
 *   no operations or too many.
 */
export function parseHistoryFile(content: string): HistoryFile {
  const text = content.replace(/^\uFEFF/, '');
  if (hasOnlyComments(text)) rejectEmptyHistory();
  const format = detectFormat(text);
  assertWithinOperationLimit(text, format);
  const history = parseHistory(text, format);
  if (history.recording.operations.length === 0) rejectEmptyHistory(format);
  return { format, ...history };
}

function parseHistory(text: string, format: HistoryFormat): JepsenHistory {
  if (format === 'JSON Lines') return { ...parseRecording(text), notes: [] };
  if (format === 'Jepsen log') return buildJepsenHistory(iterateLogEntries(text));
  return buildJepsenHistory(iterateEntries(text, format === 'Jepsen EDN' ? 'EDN' : 'JSON'));
}

/** In EDN, `#` also starts a record's tag, so a line with a map is no comment. */
function hasOnlyComments(text: string): boolean {
  for (const line of iterateLines(text)) if (!/^(?:;|\/\/|#[^{]*$)/.test(line.text)) return false;
  return true;
}

/** An empty history meets every guarantee, so a failed recording would pass. */
function rejectEmptyHistory(format?: HistoryFormat): never {
  throw new InvalidInputError(
    `This file has no operations. ${format === 'Jepsen log' ? 'Expected lines such as `INFO jepsen.util - 0 :invoke :read nil`.' : 'Check that the run was recorded, and that this is the right file.'}`,
  );
}

function detectFormat(text: string): HistoryFormat {
  const [first = { number: 1, text: '' }] = iterateLines(text);
  const start = text.trimStart().slice(0, 10_000);
  if (/^\[\s*\{\s*"/.test(start)) {
    const [firstEntry] = iterateMapTexts(text, 'JSON');
    const fields = tryParseJson(firstEntry?.text ?? '') ?? {};
    const has = (name: string) => Object.hasOwn(fields, name);
    return !has('type') && ['outcome', 'invoke', 'metadata', 'fault', 'role'].some(has)
      ? 'JSON Lines'
      : 'Jepsen JSON';
  }
  if (/^\{\s*"/.test(start)) {
    const firstObject = first.text === '{' ? start : first.text;
    return /"type"\s*:/.test(firstObject) && !/"(?:outcome|invoke)"\s*:/.test(firstObject)
      ? 'Jepsen JSON'
      : 'JSON Lines';
  }
  if (isJepsenLogLine(first.text)) return 'Jepsen log';
  if (/^[[({;#]/.test(start)) return 'Jepsen EDN';
  const expected = 'expected a history as JSON Lines, Jepsen EDN, Jepsen JSON or a Jepsen log';
  if (start.includes('\0'))
    throw new InvalidInputError(
      `line ${first.number}: ${expected}; got binary data. Decompress the file, or convert it to UTF-8.`,
    );
  return rejectLine(first, expected);
}
