/** Reads a history in any supported format, which is detected from the content. */
import { InvalidInputError } from '@quorum/util';
import { iterateEntries } from './entries.ts';
import { buildJepsenHistory, type JepsenHistory } from './jepsen.ts';
import { isJepsenLogLine, iterateLogEntries } from './jepsen-log.ts';
import { parseRecording } from './json-lines.ts';
import { iterateLines, rejectLine } from './lines.ts';

export interface HistoryFile extends JepsenHistory {
  readonly format: 'JSON Lines' | 'Jepsen EDN' | 'Jepsen JSON' | 'Jepsen log';
}

/** @throws InvalidInputError naming the first line that doesn't fit the format that the file starts in. */
export function parseHistoryFile(content: string): HistoryFile {
  const text = content.replace(/^\uFEFF/, '');
  const format = detectFormat(text);
  if (format === 'JSON Lines')
    return { format, recording: parseRecording(text), numberedBy: 'line', notes: [] };
  const history = buildJepsenHistory(
    format === 'Jepsen log'
      ? iterateLogEntries(text)
      : iterateEntries(text, format === 'Jepsen EDN' ? 'EDN' : 'JSON'),
  );
  // Any program's log would otherwise pass as an empty history.
  if (format === 'Jepsen log' && history.recording.operations.length === 0)
    throw new InvalidInputError(
      'This log has no operations. Expected lines such as `INFO jepsen.util - 0 :invoke :read nil`.',
    );
  return { format, ...history };
}

function detectFormat(text: string): HistoryFile['format'] {
  const [first] = iterateLines(text);
  if (!first) return 'JSON Lines';
  const start = text.trimStart().slice(0, 10_000);
  if (/^\[\s*\{\s*"/.test(start)) return 'Jepsen JSON';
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
