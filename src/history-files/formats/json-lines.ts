/** Quorum's own file format for a recording: one JSON object per line. */

import type { OperationValue } from '@quorum/sim';
import {
  compareByInvocation,
  formatHistoryOperation,
  formatJsonValue,
  type HistoryOperation,
} from '@quorum/sim/checkers';
import { findClosestMatch, getElementOrThrow, getOrThrow, InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import type {
  NumberedRecording,
  RecordedFault,
  RecordedRole,
  Recording,
  RecordingMetadata,
} from '../recording.ts';
import { iterateMapTexts } from './entries.ts';
import { iterateLines, MAX_DEPTH, rejectLine, type SourceLine } from './lines.ts';
import { canonicalize, compareDecimalStrings, ExactNumber, parseJsonKeepingLongNumbers } from './numbers.ts';

const FIELD_NAMES = ['process', 'f', 'key', 'value', 'outcome', 'invoke', 'return'];

type Time = number | ExactNumber;
type ParsedOperation = Omit<HistoryOperation, 'invoke' | 'return'> & {
  readonly invoke: Time;
  readonly return: Time | null;
};

interface ParsedRecording {
  metadata: RecordingMetadata;
  operations: ParsedOperation[];
  readonly faults: (Omit<RecordedFault, 'from' | 'to'> & { from: Time; to: Time | null })[];
  readonly roles: (Omit<RecordedRole, 'at'> & { at: Time })[];
}

const timeSchema = z.custom<Time>((value) => isTime(value), 'expected a numeric timestamp');
const metadataSchema = z.strictObject({
  metadata: z.strictObject({
    product: z.string().exactOptional(),
    version: z.string().exactOptional(),
    date: z.iso.date('expected YYYY-MM-DD').exactOptional(),
    timeUnit: z.enum(['ns', 'us', 'ms', 's']).exactOptional(),
  }),
});
const faultSchema = z
  .strictObject({
    fault: z.string(),
    from: timeSchema,
    to: timeSchema.nullable().default(null),
    nodes: z.array(z.string()).exactOptional(),
    groups: z.array(z.array(z.string())).exactOptional(),
  })
  .refine(({ from, to }) => to === null || !isEarlier(to, from), 'to is before from');
const roleSchema = z.strictObject({
  node: z.string(),
  role: z.string(),
  at: timeSchema,
  detail: z.string().exactOptional(),
});

/** Formats a recording as JSON Lines. Operations are renumbered by line when the text is read back. */
export function formatRecording({ metadata, operations, faults, roles }: Recording): string {
  const lines = [
    ...(Object.keys(metadata).length > 0 ? [{ metadata }] : []),
    ...faults,
    ...roles,
    ...operations.map(({ op: _, ...fields }) => fields),
  ];
  // JSON.stringify would throw on the bigint that holds a large integer.
  return lines
    .map(
      (line) =>
        `${formatJsonValue(Object.fromEntries(Object.entries(line).filter(([, value]) => value !== undefined)) as OperationValue)}\n`,
    )
    .join('');
}

/** Yields the text of each record. Records may also be in one array, or take several lines each, as `jq` prints them. */
export const iterateRecordTexts = (text: string): Iterable<SourceLine> =>
  /^\s*(?:\[|\{[ \t\r]*\n)/.test(text) ? iterateMapTexts(text, 'JSON') : iterateLines(text);

/**
 * Parses a recording whose records come in any order and look like these. An operation's number is its line number, or
 * its position if records share a line.
 *
 *     {"metadata":{"product":"etcd","version":"3.4.16","date":"2026-01-31","timeUnit":"ms"}}
 *     {"fault":"partition","from":1500,"to":5500,"groups":[["n1","n2"],["n3"]]}
 *     {"node":"n3","role":"leader","detail":"term 2","at":0}
 *     {"process":"c1","f":"write","key":"x","value":1,"outcome":"ok","invoke":0,"return":10}
 *
 * @throws InvalidInputError naming the invalid line and the expected format.
 */
export function parseRecording(text: string): NumberedRecording {
  const parsed: ParsedRecording = { metadata: {}, operations: [], faults: [], roles: [] };
  const positions: number[] = [];
  let position = 0;
  let lastLine = 0;
  let numberedBy: NumberedRecording['numberedBy'] = 'line';
  for (const source of iterateRecordTexts(text)) {
    position++;
    if (source.number === lastLine) numberedBy = 'entry';
    lastLine = source.number;
    const line = numberedBy === 'entry' ? { ...source, entry: position } : source;
    const record = parseObject(line);
    if ('metadata' in record) Object.assign(parsed.metadata, validate(metadataSchema, record, line).metadata);
    else if ('fault' in record) parsed.faults.push(validate(faultSchema, record, line));
    else if ('role' in record) parsed.roles.push(validate(roleSchema, record, line));
    else {
      positions.push(position);
      parsed.operations.push(parseOperation(record, line));
    }
  }
  if (numberedBy === 'entry')
    parsed.operations = parsed.operations.map((op, i) => ({ ...op, op: getElementOrThrow(positions, i) }));
  const hasLongTimes =
    parsed.operations.some((op) => op.invoke instanceof ExactNumber || op.return instanceof ExactNumber) ||
    parsed.faults.some(({ from, to }) => from instanceof ExactNumber || to instanceof ExactNumber) ||
    parsed.roles.some(({ at }) => at instanceof ExactNumber);
  const recording = hasLongTimes ? rankTimes(parsed) : (parsed as Recording);
  assertSequentialProcesses(recording.operations, numberedBy);
  return { recording, numberedBy };
}

function parseObject(line: SourceLine): Record<string, unknown> {
  let parsed: unknown;
  try {
    parsed = parseJsonKeepingLongNumbers(line.text);
  } catch {
    return rejectLine(line, 'expected one JSON object per line');
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed) || parsed instanceof ExactNumber)
    return rejectLine(line, 'expected a JSON object');
  return parsed as Record<string, unknown>;
}

function validate<T>(schema: z.ZodType<T>, record: unknown, line: SourceLine): T {
  const result = schema.safeParse(record);
  if (result.success) return result.data;
  const { path, message } = getElementOrThrow(result.error.issues, 0);
  return rejectLine(line, path.length > 0 ? `${path.join('.')}: ${message}` : message);
}

function parseOperation(record: Record<string, unknown>, line: SourceLine): ParsedOperation {
  const reject = (reason: string) => rejectLine(line, reason);
  for (const name in record)
    if (!FIELD_NAMES.includes(name)) {
      const hint = findClosestMatch(name, FIELD_NAMES);
      reject(
        `unknown field ${name}${hint ? ` (did you mean ${hint}?)` : ''}; the fields are ${FIELD_NAMES.join(', ')}`,
      );
    }
  const { f, outcome, invoke } = record;
  const process = toName(record.process);
  const key = toName(record.key ?? '');
  const returned = record.return ?? null;
  if (process === undefined) return reject('process must be a string or a number');
  if (typeof f !== 'string') return reject('f must name a function, such as read');
  if (key === undefined) return reject('key must be a string or a number');
  if (outcome !== 'ok' && outcome !== 'fail' && outcome !== 'unknown')
    return reject('outcome must be ok, fail or unknown');
  if (!isTime(invoke)) return reject('invoke must be a numeric timestamp');
  if (returned !== null && !isTime(returned))
    return reject('return must be a numeric timestamp, or null if the call never returned');
  if (returned !== null && isEarlier(returned, invoke)) return reject('return is before invoke');
  if (outcome === 'ok' && returned === null)
    return reject('an operation with outcome ok needs a return time; add one, or set the outcome to unknown');
  if (isDeeperThan(record.value, MAX_DEPTH))
    return reject(`values can be nested at most ${MAX_DEPTH} levels deep`);
  const value = canonicalize(record.value ?? null);
  return {
    op: line.number,
    process,
    f,
    key,
    value,
    outcome,
    invoke,
    return: returned,
  };
}

const isDeeperThan = (value: unknown, depth: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (depth === 0 || Object.values(value).some((child) => isDeeperThan(child, depth - 1)));

const toName = (value: unknown): string | undefined =>
  typeof value === 'string'
    ? value
    : typeof value === 'number'
      ? String(value)
      : value instanceof ExactNumber
        ? value.digits
        : undefined;

const isTime = (value: unknown): value is Time =>
  typeof value === 'number'
    ? Number.isFinite(value)
    : value instanceof ExactNumber && Number.isFinite(Number(value.digits));

const isEarlier = (a: Time, b: Time): boolean =>
  typeof a === 'number' && typeof b === 'number'
    ? a < b
    : compareDecimalStrings(toDigits(a), toDigits(b)) < 0;

const toDigits = (time: Time): string => (time instanceof ExactNumber ? time.digits : String(time));

/** Only the order of times matters, so if any time is too long for a double, all are replaced by their ranks. */
function rankTimes({ metadata, operations, faults, roles }: ParsedRecording): Recording {
  const times = [
    ...operations.flatMap((op) => [op.invoke, op.return]),
    ...faults.flatMap(({ from, to }) => [from, to]),
    ...roles.map(({ at }) => at),
  ];
  const texts = new Set(times.filter((time) => time !== null).map(toDigits));
  const ranks = new Map<string, number>();
  let rank = 0;
  let last: string | undefined;
  for (const text of [...texts].sort(compareDecimalStrings)) {
    if (last !== undefined && compareDecimalStrings(last, text) < 0) rank++;
    ranks.set(text, rank);
    last = text;
  }
  const getRank = (time: Time) => getOrThrow(ranks, toDigits(time));
  const getEndRank = (time: Time | null) => (time === null ? null : getRank(time));
  const { timeUnit: _, ...source } = metadata;
  return {
    metadata: source,
    operations: operations.map((op) => ({
      ...op,
      invoke: getRank(op.invoke),
      return: getEndRank(op.return),
    })),
    faults: faults.map((fault) => ({ ...fault, from: getRank(fault.from), to: getEndRank(fault.to) })),
    roles: roles.map((role) => ({ ...role, at: getRank(role.at) })),
  };
}

/**
 * Checks that each process waits for a response before its next call. A process with an unknown outcome and
 * no return time gave up at some unrecorded point and may have continued.
 */
function assertSequentialProcesses(
  ops: readonly HistoryOperation[],
  numberedBy: NumberedRecording['numberedBy'],
): void {
  const ordered = ops.every((op, i) => i === 0 || compareByInvocation(getElementOrThrow(ops, i - 1), op) <= 0)
    ? ops
    : [...ops].sort(compareByInvocation);
  const last = new Map<string, HistoryOperation>();
  for (const op of ordered) {
    const previous = last.get(op.process);
    if (previous && (previous.return ?? op.invoke) > op.invoke)
      throw new InvalidInputError(
        `${numberedBy} ${op.op}: ${op.process} starts a call (${formatHistoryOperation(op)}) while its call ${numberedBy === 'line' ? 'on' : 'in'} ${numberedBy} ${previous.op} is still in progress (${formatHistoryOperation(previous)}). A process makes one call at a time, so use a different process for each overlapping call.`,
      );
    last.set(op.process, op);
  }
}
