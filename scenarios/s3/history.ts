import type { OperationValue, PropertyMonitor, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import {
  type Counterexample,
  checkLinearizability,
  createSequentialSpec,
  type HistoryOperation,
} from '@quorum/sim/checkers';
import { formatUsAsDuration, requireDefined } from '@quorum/util';
import { S3_EMPTY_LISTING, S3_GET_NOT_FOUND, S3_OBJECT_KEYS } from './values.ts';

/**
 * One read or write of a single key, in the form that the linearizability checker needs. HEAD and LIST return
 * ETags, which identify the contents, so they count as reads of the keys they cover. A DELETE counts as a
 * write of null. Keys are checked independently because S3 makes no guarantees across keys.
 */
export interface S3KeyOperation {
  readonly historyOperation: HistoryOperation;
  /** The ID of the client operation that this access belongs to. A LIST has one access per key. */
  readonly clientOpId: number;
  /** The client's operation: get, head, list, put, delete or append. */
  readonly operationName: string;
}

/**
 * Returns the time in microseconds at which the client received its response.
 *
 * @throws Error if the access is a write that is still pending. Reads are recorded only once they return.
 */
export const getReturnTimeUs = (access: S3KeyOperation): number =>
  requireDefined(access.historyOperation.return, 'the return time of a completed access');

export class S3KeyOperationRecorder {
  readonly #pendingCalls = new Map<number, TraceEventOfKind<'invoke'>>();
  readonly #byOp = new Map<number, readonly S3KeyOperation[]>();
  #lastAccessId = 0;

  /** Records a trace event. If the event completes a read, returns that read's key accesses. */
  observe(event: TraceEvent): readonly S3KeyOperation[] {
    if (event.kind === 'invoke') {
      this.#pendingCalls.set(event.op, event);
      if (isWrite(event.f))
        this.#byOp.set(event.op, [this.#createAccess(event, event.key, event.value, 'unknown', null)]);
      return [];
    }
    if (event.kind !== 'return') return [];
    const call = this.#pendingCalls.get(event.op);
    if (!call) return [];
    this.#pendingCalls.delete(event.op);
    if (isWrite(call.f)) {
      this.#byOp.set(event.op, [this.#createAccess(call, call.key, call.value, event.outcome, event.at)]);
      return [];
    }
    if (event.outcome !== 'ok') return [];
    const read = parseReadResult(call, event.value).map(([key, value]) =>
      this.#createAccess(call, key, value, 'ok', event.at),
    );
    this.#byOp.set(event.op, read);
    return read;
  }

  #createAccess(
    call: TraceEventOfKind<'invoke'>,
    key: string,
    value: OperationValue,
    outcome: HistoryOperation['outcome'],
    at: number | null,
  ): S3KeyOperation {
    const f = call.f === 'append' ? 'append' : isWrite(call.f) ? 'put' : 'get';
    const op = { process: call.process, f, key, value, outcome, invoke: call.at, return: at };
    return {
      clientOpId: call.op,
      operationName: call.f,
      historyOperation: { ...op, op: ++this.#lastAccessId },
    };
  }

  get all(): S3KeyOperation[] {
    return [...this.#byOp.values()].flat();
  }
  get count(): number {
    return this.#byOp.size;
  }
}

const isWrite = (f: string) => f === 'put' || f === 'delete' || f === 'append';

/** Returns the value that an operation read for each key, with null for a missing object. */
function parseReadResult(
  call: TraceEventOfKind<'invoke'>,
  value: OperationValue,
): [string, OperationValue][] {
  if (call.f !== 'list') return [[call.key, value === S3_GET_NOT_FOUND ? null : value]];
  const listed = new Map<string, OperationValue>();
  if (value !== S3_EMPTY_LISTING)
    for (const entry of String(value).split(' ')) {
      const [key = '', version] = entry.split('=');
      listed.set(key, Number(version));
    }
  return S3_OBJECT_KEYS.map((key) => [key, listed.get(key) ?? null]);
}

/**
 * Returns the latest write that finished before this read started but is not reflected in it, if there is
 * one.
 */
export function findWriteMissedByRead(
  read: S3KeyOperation,
  all: readonly S3KeyOperation[],
): S3KeyOperation | undefined {
  const { historyOperation } = read;
  if (historyOperation.f !== 'get') return undefined;
  const puts = all.filter(
    (access) => access.historyOperation.f === 'put' && access.historyOperation.key === historyOperation.key,
  );
  const sourceWrites = puts.filter(
    (access) =>
      access.historyOperation.value === historyOperation.value &&
      access.historyOperation.invoke < getReturnTimeUs(read),
  );
  // If the same value was written twice, as with two deletes, the read may have seen the later write.
  const writtenAt =
    historyOperation.value === null && sourceWrites.length === 0
      ? 0
      : Math.max(
          -1,
          ...sourceWrites.map((access) => access.historyOperation.return ?? Number.POSITIVE_INFINITY),
        );
  if (writtenAt < 0) return undefined;
  return puts
    .filter(
      (access) =>
        access.historyOperation.outcome === 'ok' &&
        access.historyOperation.invoke >= writtenAt &&
        getReturnTimeUs(access) < historyOperation.invoke &&
        access.historyOperation.value !== historyOperation.value,
    )
    .at(-1);
}

/** A read returned an outdated value (`old`), a false 404 (`missing`), or a deleted object (`deleted`). */
export type S3ReadAnomaly = 'old' | 'missing' | 'deleted';
export const classifyReadAnomaly = (read: S3KeyOperation, write: S3KeyOperation): S3ReadAnomaly =>
  write.historyOperation.value === null
    ? 'deleted'
    : read.historyOperation.value === null
      ? 'missing'
      : 'old';

function describeAnomaly(read: S3KeyOperation, write: S3KeyOperation): string {
  const { process, key, value, invoke } = read.historyOperation;
  const ago = `${formatUsAsDuration(invoke - getReturnTimeUs(write))} earlier`;
  const isListing = read.operationName === 'list';
  switch (classifyReadAnomaly(read, write)) {
    case 'deleted':
      return `${process} ${isListing ? 'listed' : 'read'} ${key}=${value}, which had been deleted ${ago}.`;
    case 'missing':
      return `${process} ${isListing ? 'got a listing without' : 'got a 404 for'} ${key}, which had been written ${ago}.`;
    default:
      return `${process} ${isListing ? 'listed' : 'read'} ${key}=${value}, although ${key}=${write.historyOperation.value} had been written ${ago}.`;
  }
}

/**
 * Checks linearizability after every read while the history is short, so that the first violation gets an
 * exact time.
 */
export function createS3LinearizabilityMonitor(): PropertyMonitor {
  const history = new S3KeyOperationRecorder();
  let counterexample: { readonly ops: readonly number[]; readonly detail: string } | undefined;
  const check = () => {
    const all = history.all;
    const found = checkLinearizability(
      all.map((access) => access.historyOperation),
      createSequentialSpec('map'),
    ).counterexample;
    counterexample = found && explainCounterexample(found, all);
    return counterexample?.detail;
  };
  return {
    eventKinds: ['invoke', 'return'],
    event: (event) => (history.observe(event).length > 0 && history.count <= 70 ? check() : undefined),
    end: check,
    getCounterexample: () => counterexample?.ops,
  };
}

function explainCounterexample(counterexample: Counterexample, all: readonly S3KeyOperation[]) {
  const involved = all.filter((access) => counterexample.ops.includes(access.historyOperation.op));
  const lastRead = involved.filter((access) => access.historyOperation.f === 'get').at(-1);
  const write = lastRead && findWriteMissedByRead(lastRead, all);
  if (lastRead && write)
    return { ops: [write.clientOpId, lastRead.clientOpId], detail: describeAnomaly(lastRead, write) };
  return { ops: [...new Set(involved.map((access) => access.clientOpId))], detail: counterexample.detail };
}
