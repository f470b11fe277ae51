/** The trace that a learner reads to debug a run: its messages, timers, faults and printed output, in order. */

import type {
  LiveSimulationState,
  PropertyMonitor,
  PropertyResult,
  SimulationRun,
  TraceEvent,
  TraceEventOfKind,
} from '@quorum/sim';
import { describeFaultEvent, formatOperationCall } from '@quorum/sim';
import { formatCountWithNoun, truncate } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { matchApplyEvent } from './applied-entries.ts';
import { describeNodeReport } from './node-reports.ts';
import type { SubmissionNodeAction, SubmissionNodeEvent, SubmittedProgramError } from './program.ts';

/** One line of a trace. The field names are part of the JSON output. */
export interface RunTraceLine {
  /** The simulated time in microseconds. */
  readonly at: number;
  /** `print` is the submission's own output, and `gap` stands for lines that were left out. */
  readonly kind: Exclude<TraceEvent['kind'], 'sample'> | 'print' | 'timer' | 'persist' | 'failure' | 'gap';
  /** It is empty for a fault, a failure or a gap. */
  readonly node: string;
  readonly text: string;
}

/** A run that exceeds these limits keeps its first and last lines. A Raft run has up to 30,000. */
const TRACE_LIMITS = { lines: 60_000, characters: 6_000_000, firstLines: 500 };
const MAX_LINE_LENGTH = 1100;
const EXCERPT_SIZE = { lines: 25, earlierPrints: 5 };

const DROP_REASONS = {
  loss: 'dropped by the network',
  partition: 'blocked by a partition',
  crashed: 'the receiver is down',
  silenced: 'withheld by the sender',
};

const createGap = (at: number, count: number): RunTraceLine => ({
  at,
  kind: 'gap',
  node: '',
  text: `… ${formatCountWithNoun(count, 'line')} not shown`,
});

/**
 * Builds the trace while a run executes, so that it survives an exception. The simulator's own trace is lost
 * then, and has neither timers nor disk writes.
 */
export class RunTraceRecorder {
  readonly #untilUs: number;
  readonly #first: RunTraceLine[] = [];
  #latest: RunTraceLine[] = [];
  #characters = 0;
  #omittedCount = 0;
  #world: LiveSimulationState | undefined;
  readonly #inFlight = new Map<number, TraceEventOfKind<'send'>>();
  readonly #operations = new Map<number, TraceEventOfKind<'invoke'>>();
  readonly #submissionNodes = new Set<string>();
  readonly #states = new Map<string, string>();
  /** The writes that each node has started since it booted. `at` is in microseconds. */
  readonly #writes = new Map<string, { readonly image: unknown; readonly at: number }[]>();

  /** @param untilUs Later events are left out. */
  constructor(untilUs = Number.POSITIVE_INFINITY) {
    this.#untilUs = untilUs;
  }

  readonly observer: Pick<PropertyMonitor, 'changed' | 'event'> = {
    changed: (_change, world) => {
      this.#world = world;
      return undefined;
    },
    event: (event, world) => {
      this.#world = world;
      this.#recordEvent(event);
      return undefined;
    },
  };

  /** Call it before the submission handles an event. */
  recordCall(node: string, event: SubmissionNodeEvent): void {
    this.#submissionNodes.add(node);
    if (event.kind === 'start') this.#writes.set(node, []);
    if (event.kind === 'restart') this.#recordRestart(node, event.saved);
    if (event.kind === 'timer') this.#add('timer', node, `timer '${event.timer}' fires`);
  }

  recordActions(node: string, actions: readonly SubmissionNodeAction[]): void {
    for (const action of actions)
      if (action.do === 'note') this.#addOutput(node, action.text);
      else if (action.do === 'report') this.#add('note', node, describeNodeReport(action));
      else if (action.do === 'persist') {
        this.#writes.get(node)?.push({ image: action.image, at: this.#world?.now ?? 0 });
        this.#add('persist', node, 'starts a disk write');
      }
  }

  /** Records what a handler printed before it failed. */
  recordInterruptedCall(node: string, { output }: SubmittedProgramError): void {
    for (const text of output) this.#addOutput(node, text);
  }

  /** Returns the lines, ending with `failure` if there was one. */
  finish(failure?: string): RunTraceLine[] {
    const at = Math.min(this.#world?.now ?? 0, this.#untilUs);
    return [
      ...this.#first,
      ...(this.#omittedCount > 0 ? [createGap(this.#latest[0]?.at ?? at, this.#omittedCount)] : []),
      ...this.#latest,
      ...(failure === undefined
        ? []
        : [{ at, kind: 'failure' as const, node: '', text: cleanLine(failure) }]),
    ];
  }

  #recordRestart(node: string, savedImage: unknown): void {
    const writes = this.#writes.get(node) ?? [];
    for (const { at } of writes.slice(writes.findLastIndex(({ image }) => image === savedImage) + 1))
      this.#add('persist', node, `lost the disk write from ${formatTime(at)}, which the crash interrupted`);
    this.#writes.set(node, []);
    this.#states.delete(node);
  }

  #addOutput(node: string, text: string): void {
    for (const line of text.split(/\r?\n/)) this.#add('print', node, line);
  }

  #recordEvent(event: TraceEvent): void {
    const { kind } = event;
    if (kind === 'send') {
      this.#inFlight.set(event.id, event);
      const message = `${formatMessage(event)} to ${event.to}`;
      if (event.copyOf === undefined) this.#add(kind, event.from, `sends ${message}`);
      else this.#add(kind, event.from, `the network duplicates #${event.copyOf} as ${message}`);
    } else if (kind === 'deliver' || kind === 'drop') {
      const sent = this.#inFlight.get(event.id);
      if (!sent) return;
      this.#inFlight.delete(event.id);
      const message = `${formatMessage(sent)} from ${sent.from}`;
      if (kind === 'deliver') this.#add(kind, sent.to, `receives ${message}`);
      else this.#add(kind, sent.to, `never receives ${message}: ${DROP_REASONS[event.why]}`);
    } else if (kind === 'invoke') {
      this.#operations.set(event.op, event);
      this.#add(kind, event.process, `requests ${formatOperationCall(event)}`);
    } else if (kind === 'return') {
      const call = this.#operations.get(event.op);
      const outcomes = { ok: `returns ${JSON.stringify(event.value)}`, fail: 'fails', unknown: 'times out' };
      if (call) this.#add(kind, call.process, `${formatOperationCall(call)} ${outcomes[event.outcome]}`);
    } else if (kind === 'state') {
      const text = `is now ${[event.state, event.detail].filter(Boolean).join(', ')}`;
      if (this.#states.get(event.node) !== text) this.#add(kind, event.node, text);
      this.#states.set(event.node, text);
    } else if (kind === 'fault') this.#add(kind, '', describeFaultEvent(event));
    // Except for the entries that it applied, the submission's own notes were recorded with its actions.
    else if (kind === 'note' && (matchApplyEvent(event) || !this.#submissionNodes.has(event.node)))
      this.#add(kind, event.node, event.text);
  }

  #add(kind: RunTraceLine['kind'], node: string, text: string): void {
    const at = this.#world?.now ?? 0;
    if (at > this.#untilUs) return;
    const line = { at, kind, node, text: cleanLine(text) };
    if (this.#first.length < TRACE_LIMITS.firstLines) {
      this.#first.push(line);
      return;
    }
    this.#latest.push(line);
    this.#characters += line.text.length;
    if (this.#latest.length <= TRACE_LIMITS.lines && this.#characters <= TRACE_LIMITS.characters) return;
    const count = Math.ceil(this.#latest.length / 4);
    this.#omittedCount += count;
    this.#latest = this.#latest.slice(count);
    this.#characters = sumBy(this.#latest, (kept) => kept.text.length);
  }
}

const formatTime = (us: number): string => `${(us / 1000).toFixed(2)} ms`;

const formatMessage = ({ id, type, label }: TraceEventOfKind<'send'>): string =>
  `#${id} ${type}${label ? ` (${label})` : ''}`;

/** Control characters are removed so that a submission cannot forge lines or send escapes to a terminal. */
const cleanLine = (text: string): string => truncate(text, MAX_LINE_LENGTH).replace(/\p{Cc}/gu, ' ');

/**
 * Returns when a violation became evident, in microseconds. That is when its check detected it, which can be long
 * after the client of the blamed operation got its response. The exception is a history, which is checked only at the
 * end of a run: its operations contradict each other as soon as the last of them ends.
 */
export function findViolationTimeUs(
  { events, durationUs }: SimulationRun,
  { at = durationUs, ops = [], kind }: PropertyResult,
): number {
  const isHistoryCheck = kind === 'always' && at >= durationUs && ops.length > 1;
  if (!isHistoryCheck) return at;
  return events.findLast((e) => (e.kind === 'invoke' || e.kind === 'return') && ops.includes(e.op))?.at ?? at;
}

/** Returns when a property was violated, in microseconds, with the explanation. */
export function locateViolation(
  run: SimulationRun,
  property: string,
): { readonly at: number; readonly text: string } | undefined {
  const verdict = run.verdicts.find((v) => v.property === property && !v.holds);
  return (
    verdict && {
      at: findViolationTimeUs(run, verdict),
      text: `The check “${property}” failed. ${verdict.detail}`,
    }
  );
}

/** Returns the end of a trace. If the submission printed nothing there, its latest output is included too. */
export function excerptRunTrace(lines: readonly RunTraceLine[]): RunTraceLine[] {
  const start = Math.max(0, lines.length - EXCERPT_SIZE.lines);
  const printIndexes = lines.flatMap(({ kind }, index) => (kind === 'print' ? [index] : []));
  const keptPrints = new Set(printIndexes.slice(-EXCERPT_SIZE.earlierPrints));
  const excerpt: RunTraceLine[] = [];
  let next = 0;
  for (const [index, line] of lines.entries()) {
    if (index < start && !keptPrints.has(index)) continue;
    if (index > next) excerpt.push({ at: line.at, kind: 'gap', node: '', text: '…' });
    excerpt.push(line);
    next = index + 1;
  }
  return excerpt;
}

const LINE_PREFIXES: Partial<Record<RunTraceLine['kind'], string>> = {
  print: '| ',
  fault: 'FAULT: ',
  failure: '✗ ',
};

/**
 * Formats a trace with one event per line, such as `  431.20 ms  n1  | APPLY 3`. If it is longer than `maxBytes`,
 * its earliest lines are left out.
 */
export function formatRunTrace(lines: readonly RunTraceLine[], maxBytes = Number.POSITIVE_INFINITY): string {
  const nodeWidth = lines.reduce((width, { node }) => Math.max(width, node.length), 0);
  const formatLine = ({ at, kind, node, text }: RunTraceLine) =>
    kind === 'gap'
      ? text
      : `${formatTime(at).padStart(12)}  ${node.padEnd(nodeWidth)}  ${LINE_PREFIXES[kind] ?? ''}${text}`;
  const formatted = lines.map(formatLine);
  let remainingBytes = maxBytes;
  const omittedCount =
    formatted.findLastIndex((line) => {
      remainingBytes -= Buffer.byteLength(line) + 1;
      return remainingBytes < 0;
    }) + 1;
  return [
    ...(omittedCount > 0 ? [formatLine(createGap(0, omittedCount))] : []),
    ...formatted.slice(omittedCount),
  ].join('\n');
}
