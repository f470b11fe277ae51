/** Reads the operations in Jepsen's `jepsen.log` and `history.txt`. */
import { type HistoryEntry, parseLeadingEdnValue } from './entries.ts';
import { iterateLines, rejectLine } from './lines.ts';

/** Matches a log line up to its message: a level, then the logger's dotted name, as in `INFO  jepsen.util - `. */
const LOG_PREFIX =
  /^.{0,60}?\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b.{0,120}?\s([a-z][\w$-]*(?:\.[\w$-]+)+)(?: -|:)?(?:\s+|$)/;
const OPERATION = /^:?(\d+|nemesis)\s+:(invoke|ok|fail|info)\s+:?(\S+)\s+(\S.*)$/;
const OPERATION_START = /^(?:\d+|:nemesis)\s+:(?:invoke|ok|fail|info)\b/;
const OTHER_FORMAT = /^\[?\{(?:"|.*:type :invoke)/;

export const isJepsenLogLine = (text: string): boolean => LOG_PREFIX.test(text) || OPERATION_START.test(text);

/** Yields a log's operations. Other messages are skipped, along with their continuation lines, such as stack traces. */
export function* iterateLogEntries(text: string): Generator<HistoryEntry> {
  let isInOtherMessage = false;
  for (const line of iterateLines(text)) {
    const [prefix = '', logger] = LOG_PREFIX.exec(line.text) ?? [];
    const message = line.text.slice(prefix.length);
    const [, process, type, f, rest] = OPERATION.exec(message) ?? [];
    if (rest !== undefined) {
      isInOtherMessage = false;
      // The nemesis often logs free text, and its value is never used.
      const value = process === 'nemesis' ? null : parseLeadingEdnValue(rest, line);
      yield { line, fields: { process, type, f, value } };
      continue;
    }
    const isDamaged =
      OPERATION_START.test(message) ||
      (logger !== undefined && 'jepsen.util'.startsWith(logger) && /^(?:\d+\s*(?::|$)|$)/.test(message));
    if (isDamaged || (prefix === '' && (!isInOtherMessage || OTHER_FORMAT.test(message))))
      rejectLine(
        line,
        'expected a Jepsen log line with a process, type, function and value, such as `INFO jepsen.util - 0 :ok :read 1`',
      );
    isInOtherMessage = true;
  }
}
