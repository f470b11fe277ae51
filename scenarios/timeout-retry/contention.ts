import {
  addTraceNote,
  computeBackoffMs,
  getFirstNodeIdWithRole,
  type Protocol,
  recordInvocation,
  recordReturn,
  recordSample,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import type { TimeoutRetryParams } from './params.ts';
import { CORRECT_RETRY_RULES } from './service.ts';

/**
 * Many clients update one row under optimistic concurrency control. This is the model that the backoff
 * simulator of the AWS Architecture Blog uses.
 *
 * - Read (client → table) asks for the row.
 * - Row (table → client) returns the row's version and count.
 * - Write (client → table) sets the incremented count, provided that the version has not changed.
 * - Written (table → client) confirms the write.
 * - Conflict (table → client) rejects it because another client wrote first.
 */
export type ContendedRowMessage =
  | { readonly type: 'Read' }
  | { readonly type: 'Row'; readonly version: number; readonly count: number }
  | { readonly type: 'Write'; readonly version: number; readonly count: number }
  | { readonly type: 'Written' }
  | { readonly type: 'Conflict' };

interface ContendedRowState {
  readonly version: number;
  readonly count: number;
  readonly successfulWriteCount: number;
  readonly conflictCount: number;
}

export const createContendedRowProtocol = (
  checksVersion: boolean,
): Protocol<ContendedRowState, ContendedRowMessage, never, TimeoutRetryParams, 'Read' | 'Write'> => ({
  start() {
    const state = { version: 0, count: 0, successfulWriteCount: 0, conflictCount: 0 };
    return [state, setStateLabel('serving'), ...sampleWriteTotals(state)];
  },
  onMessage: {
    Read: (state, _message, from) => [
      state,
      send<ContendedRowMessage>(from, { type: 'Row', version: state.version, count: state.count }),
    ],
    Write(state, message, from) {
      const isConflict = message.version !== state.version && checksVersion;
      const next = isConflict
        ? { ...state, conflictCount: state.conflictCount + 1 }
        : {
            ...state,
            version: state.version + 1,
            count: message.count,
            successfulWriteCount: state.successfulWriteCount + 1,
          };
      return [
        next,
        send<ContendedRowMessage>(from, { type: isConflict ? 'Conflict' : 'Written' }),
        ...sampleWriteTotals(next),
      ];
    },
  },
  onTimer: {},
});

/** Running totals show each round of simultaneous retries as one step in the chart. */
const sampleWriteTotals = ({ successfulWriteCount, conflictCount }: ContendedRowState) => [
  recordSample('successful writes', successfulWriteCount),
  recordSample('conflicts', conflictCount),
];

interface ContendingClientState {
  readonly operationId: number;
  /** The number of attempts started so far. */
  readonly attempt: number;
  /** The previous backoff delay, on which decorrelated jitter bases the next one. */
  readonly lastBackoffMs: number;
  readonly done: boolean;
  readonly gaveUp: boolean;
}

/** A client that retries with backoff. */
export const contendingClientProtocol: Protocol<
  ContendingClientState,
  ContendedRowMessage,
  'attempt',
  TimeoutRetryParams,
  'Row' | 'Written' | 'Conflict'
> = {
  start(ctx) {
    const operationId = ctx.nextId();
    return [
      { operationId, attempt: 1, lastBackoffMs: 0, done: false, gaveUp: false },
      recordInvocation(operationId, 'write', 'row'),
      ...sendRead(getFirstNodeIdWithRole(ctx, 'table')),
    ];
  },
  onMessage: {
    Row: (state, message, from) => [
      state,
      send<ContendedRowMessage>(from, { type: 'Write', version: message.version, count: message.count + 1 }),
    ],
    Written: (state) => [
      { ...state, done: true },
      recordReturn(state.operationId, 'ok', formatCountWithNoun(state.attempt, 'attempt')),
      addTraceNote(`succeeds after ${formatCountWithNoun(state.attempt, 'attempt')}`),
    ],
    Conflict(state, _message, _from, ctx) {
      const { params } = ctx;
      if (params.attempts > 0 && state.attempt >= params.attempts)
        return [
          { ...state, gaveUp: true },
          recordReturn(state.operationId, 'fail'),
          addTraceNote(`fails after ${state.attempt} attempts`),
        ];
      const backoffMs = computeBackoffMs(
        params,
        state.attempt,
        state.lastBackoffMs,
        () => ctx.random(),
        CORRECT_RETRY_RULES.capsBackoff,
      );
      return [
        { ...state, lastBackoffMs: backoffMs },
        scheduleUncancelableTimer('attempt', Math.round(backoffMs * 1000)),
      ];
    },
  },
  onTimer: {
    attempt: (state, ctx) => [
      { ...state, attempt: state.attempt + 1 },
      ...sendRead(getFirstNodeIdWithRole(ctx, 'table')),
    ],
  },
};

const sendRead = (to: string) => [send<ContendedRowMessage>(to, { type: 'Read' })];
