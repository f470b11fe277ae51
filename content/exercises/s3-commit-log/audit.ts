import type {
  LiveSimulationState,
  OperationValue,
  StatesByRole,
  TraceEvent,
  TraceEventOfKind,
} from '@quorum/sim';
import { formatCountWithNoun, getOrThrow, requireDefined } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import {
  type bucketProtocol,
  formatEntry,
  type LogEntry,
  matchEvent,
  type WriteEventData,
} from './bucket.ts';

type AuditedWorld = LiveSimulationState<StatesByRole<{ s3: typeof bucketProtocol }> & SubmissionStates>;
type Entries = ReadonlyMap<number, LogEntry>;

export const REPLY_DEADLINE_MS = 20_000;

export const COMMIT_LOG_RULES = {
  append: {
    'entries never change': 'An entry is never replaced by a different one.',
    'the log has no gaps': 'An entry is created only when the one before it exists.',
    'one entry per append': 'Every entry belongs to an append, and no token has two entries.',
    'appends return their position': 'The response to an append is the position of its entry.',
    'reads return the log':
      'A read returns the log in order, including every entry that a client knew about when it began.',
    'every request gets a response': 'Every request gets a response within 20 s, unless its writer crashes.',
  },
  unknown: {},
  retry: {},
} as const;

interface LogRequest extends TraceEventOfKind<'invoke'> {
  /** How many entries the clients knew about when the request was made. */
  readonly knownEntryCount: number;
}

const getBucket = (world: AuditedWorld) => requireDefined(world.getState('s3'), 'the running bucket');
const describeRequest = ({ f, key, value }: LogRequest) =>
  f === 'read' ? 'a read' : `the append of ${key}=${value}`;

/** Compares what S3 stores with what the clients asked for and were told. */
export class CommitLogRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof COMMIT_LOG_RULES>>;
  readonly #requests = new Map<number, LogRequest>();
  readonly #latestAppendByToken = new Map<string, LogRequest>();
  readonly #positionByToken = new Map<string, number>();
  #highestReturnedPosition = 0;

  constructor(report: ViolationReporter<ExerciseRuleName<typeof COMMIT_LOG_RULES>>) {
    this.#report = report;
  }

  onEvent(event: TraceEvent, world: AuditedWorld): void {
    if (event.kind === 'invoke') {
      const knownEntryCount = Math.max(this.#highestReturnedPosition, getBucket(world).initialEntryCount);
      const request = { ...event, knownEntryCount };
      this.#requests.set(event.op, request);
      if (event.f === 'append') this.#latestAppendByToken.set(event.key, request);
    }
    if (event.kind === 'return') this.#checkReply(event, world);
    const write = matchEvent(event, 'write');
    if (write) this.#checkWrite(write, getBucket(world).entries);
  }

  #checkWrite({ by, position, entry, replaced }: WriteEventData, entries: Entries): void {
    if (replaced?.token === entry.token && replaced.value === entry.value) return;
    const request = this.#latestAppendByToken.get(entry.token);
    const earlierPosition = this.#positionByToken.get(entry.token);
    const action = `${by} wrote ${formatEntry(entry)} to log/${position}`;
    this.#positionByToken.set(entry.token, position);
    if (replaced)
      this.#report(
        'entries never change',
        `An entry was overwritten: ${action}, which held ${formatEntry(replaced)}`,
        request?.op,
      );
    if (position > 1 && !entries.has(position - 1))
      this.#report(
        'the log has no gaps',
        `The log has a gap: ${action}, but log/${position - 1} did not exist`,
        request?.op,
      );
    if (request?.value !== entry.value)
      this.#report(
        'one entry per append',
        `An entry does not match any append: ${action}, but no client sent that token with that value`,
        request?.op,
      );
    else if (earlierPosition !== undefined)
      this.#report(
        'one entry per append',
        `An append was written twice: ${action}, but it was already in log/${earlierPosition}`,
        request.op,
      );
  }

  #checkReply({ op, outcome, value }: TraceEventOfKind<'return'>, world: AuditedWorld): void {
    const request = getOrThrow(this.#requests, op);
    if (outcome === 'unknown') {
      const node = findNodeOwingReply(world, op);
      if (node)
        this.#report(
          'every request gets a response',
          `A request timed out: ${node} did not respond to ${describeRequest(request)} within 20 s`,
          op,
        );
    } else if (request.f === 'read') this.#checkRead(request, value, getBucket(world).entries);
    else this.#checkPosition(request, value, getBucket(world).entries);
  }

  #checkPosition(request: LogRequest, reply: OperationValue, entries: Entries): void {
    const entry = typeof reply === 'number' ? entries.get(reply) : undefined;
    if (entry?.token === request.key) {
      this.#highestReturnedPosition = Math.max(this.#highestReturnedPosition, Number(reply));
      return;
    }
    const position = this.#positionByToken.get(request.key);
    const evidence = position === undefined ? 'it is not in the log' : `its entry is log/${position}`;
    this.#report(
      'appends return their position',
      `An append got the wrong position: ${describeRequest(request)} returned ${formatSubmissionValue(reply)}, but ${evidence}${entry ? `, and log/${reply} holds ${formatEntry(entry)}` : ''}`,
      request.op,
    );
  }

  #checkRead({ op, knownEntryCount }: LogRequest, reply: OperationValue, entries: Entries): void {
    const report = (detail: string) => this.#report('reads return the log', detail, op);
    if (!Array.isArray(reply)) {
      report(`A read did not return an array: it returned ${formatSubmissionValue(reply)}`);
      return;
    }
    const position = 1 + reply.findIndex((value, i) => value !== entries.get(i + 1)?.value);
    const entry = entries.get(position);
    if (position > 0)
      report(
        `A read does not match the log: it returned ${formatSubmissionValue(reply[position - 1])} at position ${position}, but log/${position} ${entry ? `holds ${formatEntry(entry)}` : 'does not exist'}`,
      );
    else if (reply.length < knownEntryCount)
      report(
        `A read was stale: it returned ${formatCountWithNoun(reply.length, 'value')}, but the clients knew about log/${knownEntryCount} before it began`,
      );
    this.#highestReturnedPosition = Math.max(this.#highestReturnedPosition, reply.length);
  }
}
