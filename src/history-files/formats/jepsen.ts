/** Builds a recording from Jepsen's entries, in which an operation is an invocation and usually a later completion. */

import type { OperationOutcome, OperationValue } from '@quorum/sim';
import { formatJsonValue, type HistoryOperation, READ_OPERATION_NAMES } from '@quorum/sim/checkers';
import type { NumberedRecording, RecordedFault } from '../recording.ts';
import type { HistoryEntry } from './entries.ts';
import { rejectLine } from './lines.ts';

export interface JepsenHistory extends NumberedRecording {
  /** Assumptions that the reader of a verdict should know about. */
  readonly notes: readonly string[];
}

type Operation = { -readonly [Field in keyof HistoryOperation]: HistoryOperation[Field] };

interface JepsenInvocation {
  readonly operation: Operation;
  /** The invocation's value, which the completion's may replace in `operation`. */
  readonly argument: OperationValue;
}

const OUTCOMES = new Map<unknown, OperationOutcome>([
  ['ok', 'ok'],
  ['fail', 'fail'],
  ['info', 'unknown'],
]);

/**
 * Pairs each invocation with its process's next completion. An operation that ends in `:info`, or never ends, has an
 * unknown outcome. Its number is the line of its invocation.
 *
 * @throws InvalidInputError naming the line of an entry that is malformed or has no counterpart.
 */
export function buildJepsenHistory(entries: Iterable<HistoryEntry>): JepsenHistory {
  const calls: JepsenInvocation[] = [];
  const pending = new Map<string, Operation>();
  const nemesisEvents: NemesisEvent[] = [];
  // Until the end, times are positions in the file, counted from 1. This holds each position's `:time`.
  const times = [Number.NEGATIVE_INFINITY];
  let hasInvocations: boolean | undefined;
  let hasProcesses: boolean | undefined;
  let sharesLines = false;
  let lastLine = 0;
  for (const { line, fields } of entries) {
    const { type, key, value = null, time } = fields;
    const position = times.push(typeof time === 'number' ? time : Number.NaN) - 1;
    sharesLines ||= line.number === lastLine;
    lastLine = line.number;
    const reject = (reason: string) => rejectLine(sharesLines ? { ...line, entry: position } : line, reason);
    const outcome = OUTCOMES.get(type);
    if (type !== 'invoke' && !outcome) return reject('type must be invoke, ok, fail or info');
    // Elle's histories often omit the function, because every operation is a transaction.
    const f = fields.f ?? (Array.isArray(value) ? 'txn' : undefined);
    if (fields.process === 'nemesis') {
      nemesisEvents.push({ name: typeof f === 'string' ? f : 'nemesis', time: position });
      continue;
    }
    // Some of Elle's histories name no processes, and each completion directly follows its invocation.
    hasProcesses ??= fields.process !== undefined;
    if (!hasProcesses && fields.process !== undefined)
      return reject('the earlier entries have no process, so this one can’t either');
    const processId = hasProcesses ? fields.process : 0;
    if (typeof processId !== 'number' && typeof processId !== 'string')
      return reject('process must be a number or a name');
    const process = /^\d+$/.test(`${processId}`) ? `p${processId}` : `${processId}`;
    const open = pending.get(process);
    if (open) {
      if (!outcome)
        return reject(
          hasProcesses
            ? `process ${processId} starts a call while its call on line ${open.op} is still in progress`
            : `this call overlaps the one on line ${open.op}, so every entry needs a process`,
        );
      if (f !== undefined && f !== open.f)
        return reject(`this completes a ${open.f} from line ${open.op}, so f must be ${open.f}`);
      pending.delete(process);
      open.outcome = outcome;
      open.return = position;
      if (outcome === 'ok' && (open.f === 'txn' || READ_OPERATION_NAMES.has(open.f))) {
        if (fields.value === undefined) return reject(`a completed ${open.f} needs a value`);
        open.value = value;
      }
      continue;
    }
    if (typeof f !== 'string') return reject('f must name a function, such as read');
    hasInvocations ??= !outcome;
    if (hasInvocations ? outcome : !outcome || f !== 'txn')
      return reject(
        outcome
          ? `${hasProcesses ? `process ${processId} has` : 'there is'} no call in progress to complete`
          : 'the earlier transactions have no invocations, so this one can’t either',
      );
    const operation: Operation = {
      op: line.number,
      process,
      f,
      key: key === undefined ? '' : formatKey(key),
      value,
      outcome: outcome ?? 'unknown',
      // Without invocations, nothing is known about real-time order, so all transactions overlap.
      invoke: outcome ? 0 : position,
      return: outcome ? position : null,
    };
    calls.push({ operation, argument: value });
    if (!outcome) pending.set(process, operation);
  }

  const operations = calls.map(({ operation }) => operation);
  if (sharesLines) for (const op of operations) op.op = op.invoke || (op.return ?? 0);
  const hasTuples = splitIndependentKeys(calls);
  // Jepsen's checkers go by the order of the entries. Timestamps are used only if they give exactly that order.
  const hasTimes = hasInvocations && times.every((time, i) => i === 0 || time > (times[i - 1] ?? time));
  const toTime = (position: number) => (hasTimes ? (times[position] ?? position) : position);
  for (const op of operations) {
    op.invoke = toTime(op.invoke);
    op.return &&= toTime(op.return);
  }
  const faults = buildFaults(nemesisEvents.map(({ name, time }) => ({ name, time: toTime(time) })));
  return {
    recording: { metadata: hasTimes ? { timeUnit: 'ns' } : {}, operations, faults, roles: [] },
    numberedBy: sharesLines ? 'entry' : 'line',
    notes: [
      ...(hasTuples ? ['Values were read as [key value] pairs, with one object for each key.'] : []),
      ...(hasInvocations === false
        ? ['The file has no invocations, so real-time order was not checked.']
        : []),
    ],
  };
}

const formatKey = (key: OperationValue): string => (typeof key === 'string' ? key : formatJsonValue(key));

const isPair = (value: OperationValue | undefined): value is readonly [OperationValue, OperationValue] =>
  Array.isArray(value) && value.length === 2;

/**
 * Tests that use `jepsen.independent` wrap every value as `[key value]`, which prints like any other vector. The
 * wrapping shows in calls that otherwise take no pair, such as a read that is invoked with `[key nil]`.
 */
function splitIndependentKeys(calls: readonly JepsenInvocation[]): boolean {
  const isWrapped = ({ operation: { f, key }, argument }: JepsenInvocation) => {
    if (key !== '' || !isPair(argument)) return false;
    if (f === 'cas' || f === 'txn') return typeof argument[0] !== 'object' && Array.isArray(argument[1]);
    return READ_OPERATION_NAMES.has(f) || f === 'acquire' || f === 'release';
  };
  if (!calls.some(isWrapped)) return false;
  for (const { operation, argument } of calls) {
    if (!isPair(argument))
      return rejectLine(
        { number: operation.op, text: formatJsonValue(argument) },
        'other calls take a [key value] pair, so this one must too',
      );
    const [key] = argument;
    const { value } = operation;
    if (!isPair(value) || formatKey(value[0]) !== formatKey(key))
      return rejectLine(
        { number: operation.op, text: formatJsonValue(value) },
        `this call must return a [key value] pair for the key ${formatKey(key)}`,
      );
    operation.key = formatKey(key);
    operation.value = value[1];
  }
  return true;
}

interface NemesisEvent {
  readonly name: string;
  readonly time: number;
}

/** Each test names its own nemesis functions, so this goes by the usual names. Any other one is drawn as an instant. */
function buildFaults(events: readonly NemesisEvent[]): RecordedFault[] {
  const faults: RecordedFault[] = [];
  const active = new Map<string, number>();
  const end = (fault: string, to: number | null) => {
    const from = active.get(fault);
    if (from !== undefined) faults.push({ fault, from, to });
    active.delete(fault);
  };
  let invoked: string | undefined;
  for (const { name, time } of events) {
    // The nemesis logs each action twice: when it begins and when it completes.
    invoked = invoked === name ? undefined : name;
    if (invoked === undefined) continue;
    const [, verb = '', object] = /^([a-z]*)(?:-(.+))?/.exec(name) ?? [];
    if (name === 'start' && active.has('kill')) end('kill', time);
    else if (verb === 'resume' && active.has('pause')) end('pause', time);
    else if (['stop', 'heal', 'recover', 'resume', 'restart'].includes(verb))
      for (const fault of object && active.has(object) ? [object] : [...active.keys()]) end(fault, time);
    else if (['start', 'kill', 'pause', 'isolate', 'partition'].includes(verb)) {
      const fault = verb === 'start' ? (object ?? 'nemesis') : name;
      if (!active.has(fault)) active.set(fault, time);
    } else faults.push({ fault: name, from: time, to: time });
  }
  for (const fault of [...active.keys()]) end(fault, null);
  return faults.sort((a, b) => a.from - b.from);
}
