import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { toEventData } from './event-data.ts';
import {
  applyNtpOffset,
  computeNtpOffset,
  NO_NTP_CORRECTION,
  type NtpCorrection,
  type NtpMeasurement,
  readCorrectedClockUs,
} from './ntp.ts';
import type { ClocksParams } from './params.ts';

/**
 * Nodes take turns holding a lease (Gray & Cheriton, SOSP 1989) while NTP adjusts their wall clocks.
 *
 *   Acquire  holder → lock   Requests the lease. The holder counts from now, so it expires there first.
 *   Granted  lock → holder   Carries the grant number and duration. It is persisted before it is sent.
 *   Busy     lock → holder   Another node holds the lease.
 *   Poll, Time               See ntp.ts.
 */
export type ClocksLeaseMessage =
  | { readonly type: 'Acquire'; readonly requestId: number }
  | {
      readonly type: 'Granted';
      readonly requestId: number;
      readonly grant: number;
      readonly durationUs: number;
    }
  | { readonly type: 'Busy'; readonly requestId: number }
  | { readonly type: 'Poll'; readonly t0: number }
  | { readonly type: 'Time'; readonly t0: number; readonly t1: number; readonly t2: number };

/** The NTP server, whose clock is the reference for all nodes. */
export const ntpServerProtocol: Protocol<null, ClocksLeaseMessage, never, ClocksParams, 'Poll'> = {
  start: () => [null, setStateLabel('serving time')],
  onMessage: {
    Poll: (state, message, from, ctx) => [
      state,
      send(from, { type: 'Time', t0: message.t0, t1: ctx.clockUs, t2: ctx.clockUs } as const, 'time'),
    ],
  },
  onTimer: {},
};

interface LeaseServerState {
  /** The number of the latest grant, starting at 1. */
  readonly latestGrantNumber: number;
  readonly holder: string | null;
}

/** The lock service grants one lease at a time and times it with its monotonic clock. */
export const leaseServerProtocol: Protocol<
  LeaseServerState,
  ClocksLeaseMessage,
  'leaseExpiry',
  ClocksParams,
  'Acquire'
> = {
  start(ctx, disk) {
    const state = (disk as LeaseServerState | undefined) ?? { latestGrantNumber: 0, holder: null };
    if (!state.holder) return [state, setStateLabel('free')];
    // The server cannot know how long it was down, so it assumes that the lease has only just begun.
    return [
      state,
      setStateLabel(
        'lease granted',
        `${state.holder} #${state.latestGrantNumber}`,
        toEventData({ eventType: 'grant', to: state.holder, grant: state.latestGrantNumber }),
      ),
      setTimer('leaseExpiry', ctx.params.lease * 1000),
    ];
  },
  onMessage: {
    Acquire(state, message, from, ctx) {
      if (state.holder)
        return [state, send(from, { type: 'Busy', requestId: message.requestId } as const, 'busy')];
      const latestGrantNumber = state.latestGrantNumber + 1;
      const durationUs = ctx.params.lease * 1000;
      const next: LeaseServerState = { ...state, latestGrantNumber, holder: from };
      return [
        next,
        setTimer('leaseExpiry', durationUs),
        saveToDisk(next),
        setStateLabel(
          'lease granted',
          `${from} #${latestGrantNumber}`,
          toEventData({ eventType: 'grant', to: from, grant: latestGrantNumber }),
        ),
        send(
          from,
          { type: 'Granted', requestId: message.requestId, grant: latestGrantNumber, durationUs } as const,
          `#${latestGrantNumber}`,
        ),
      ];
    },
  },
  onTimer: {
    leaseExpiry(state) {
      const next: LeaseServerState = { ...state, holder: null };
      return [
        next,
        saveToDisk(next),
        setStateLabel('free'),
        addTraceNote(`expires ${state.holder}’s lease #${state.latestGrantNumber}`),
      ];
    },
  },
};

interface LeaseHolderState {
  readonly correction: NtpCorrection;
  /** The wall-clock time (t0, in µs) at which the outstanding NTP poll was sent. */
  readonly pollSentAtUs: number | null;
  readonly lastMeasurement: NtpMeasurement | null;
  /** The outstanding lease request, with both clock readings at the time it was sent. */
  readonly pendingRequest: {
    readonly requestId: number;
    readonly wallUs: number;
    readonly monotonicUs: number;
  } | null;
  /** The lease that this node believes it holds, with its start time on both clocks. */
  readonly lease: {
    readonly grantNumber: number;
    readonly wallUs: number;
    readonly monotonicUs: number;
    readonly durationUs: number;
  } | null;
  /** The task in progress, with its start time on both clocks. */
  readonly currentTask: {
    readonly taskId: number;
    readonly wallUs: number;
    readonly monotonicUs: number;
  } | null;
  /** The last task that this node completed, and the grant under which it did so. */
  readonly lastTask: { readonly taskId: number; readonly grantNumber: number } | null;
  /** The duration that this node measured for its last task. */
  readonly lastDuration: { readonly taskId: number; readonly durationUs: number } | null;
}

/** The protocol rules that a mutant can disable or replace. */
export interface LeaseHolderRules {
  /** Whether the lease is counted from when it was requested, and not from when the grant arrived. */
  readonly shouldStartLeaseAtRequestTime: boolean;
  /** Whether the holder checks for lease expiry before each task. */
  readonly shouldCheckExpiry: boolean;
  /** Whether tasks are timed with the clock that the `timer` parameter selects. */
  readonly shouldUseConfiguredClock: boolean;
  computeOffset(t0: number, t1: number, t2: number, t3: number): number;
}

export const LEASE_HOLDER_RULES: LeaseHolderRules = {
  shouldStartLeaseAtRequestTime: true,
  shouldCheckExpiry: true,
  shouldUseConfiguredClock: true,
  computeOffset: computeNtpOffset,
};

type LeaseHolderTimer = 'acquire' | 'work' | 'checkLeaseExpiry' | 'poll';
type Transition = HandlerResult<LeaseHolderState, ClocksLeaseMessage, LeaseHolderTimer>;
type Effects = ProtocolEffect<ClocksLeaseMessage, LeaseHolderTimer>[];

const RETRY_DELAY_US = 45_000;

export function createLeaseHolderProtocol(
  rules: LeaseHolderRules = LEASE_HOLDER_RULES,
): Protocol<
  LeaseHolderState,
  ClocksLeaseMessage,
  LeaseHolderTimer,
  ClocksParams,
  'Granted' | 'Busy' | 'Time'
> {
  const readClocks = (state: LeaseHolderState, ctx: NodeContext<ClocksParams>) => ({
    wallUs: readCorrectedClockUs(state.correction, ctx),
    monotonicUs: ctx.uptimeUs,
  });
  /** Returns the time left on the lease according to the configured clock, minus the safety margin. */
  const getRemainingLeaseUs = (state: LeaseHolderState, ctx: NodeContext<ClocksParams>): number => {
    if (!state.lease) return 0;
    const now = readClocks(state, ctx);
    const { timer, margin } = ctx.params;
    const elapsedUs =
      timer === 'wall' ? now.wallUs - state.lease.wallUs : now.monotonicUs - state.lease.monotonicUs;
    return state.lease.durationUs - margin * 1000 - elapsedUs;
  };
  const releaseLease = (state: LeaseHolderState): Transition => [
    { ...state, lease: null, currentTask: null },
    setStateLabel('waiting'),
    ...(state.lease ? [addTraceNote(`considers lease #${state.lease.grantNumber} expired`)] : []),
    setTimer('acquire', RETRY_DELAY_US),
  ];
  const startTask = (state: LeaseHolderState, ctx: NodeContext<ClocksParams>): Transition => {
    const taskId = ctx.nextId();
    return [
      { ...state, currentTask: { taskId, ...readClocks(state, ctx) } },
      setTimer('work', ctx.sampleUs(ctx.params.think), taskId),
    ];
  };
  const isSettling = (ctx: NodeContext<ClocksParams>) =>
    ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000;

  return {
    start: (ctx) => [
      {
        correction: NO_NTP_CORRECTION,
        pollSentAtUs: null,
        lastMeasurement: null,
        pendingRequest: null,
        lease: null,
        currentTask: null,
        lastTask: null,
        lastDuration: null,
      },
      setStateLabel('waiting'),
      setTimer('acquire', ctx.sampleUs(ctx.params.think)),
      setTimer('poll', ctx.params.poll * 1000),
    ],
    onMessage: {
      Granted(state, message, _from, ctx) {
        if (state.pendingRequest?.requestId !== message.requestId) return [state];
        const since = rules.shouldStartLeaseAtRequestTime
          ? { wallUs: state.pendingRequest.wallUs, monotonicUs: state.pendingRequest.monotonicUs }
          : readClocks(state, ctx);
        const lease = { grantNumber: message.grant, durationUs: message.durationUs, ...since };
        const [next, ...effects] = startTask({ ...state, pendingRequest: null, lease }, ctx);
        const remainingUs = getRemainingLeaseUs(next, ctx);
        if (remainingUs <= 0) return releaseLease({ ...state, pendingRequest: null });
        return [
          next,
          setStateLabel(
            'holds the lease',
            `#${message.grant}`,
            toEventData({ eventType: 'hold lease', grant: message.grant }),
          ),
          addTraceNote(`acquires lease #${message.grant}`),
          setTimer('checkLeaseExpiry', remainingUs),
          ...effects,
        ];
      },
      Busy: (state, message) =>
        state.pendingRequest?.requestId === message.requestId
          ? [{ ...state, pendingRequest: null }, setTimer('acquire', RETRY_DELAY_US)]
          : [state],
      Time(state, message, _from, ctx) {
        if (state.pollSentAtUs !== message.t0) return [state];
        const t3 = readClocks(state, ctx).wallUs;
        const offsetUs = rules.computeOffset(message.t0, message.t1, message.t2, t3);
        const roundTripUs = t3 - message.t0 - (message.t2 - message.t1);
        const { next, isStep } = applyNtpOffset(state.correction, offsetUs, ctx);
        const measured: NtpMeasurement = { offsetUs, roundTripUs, activeCorrectionUs: t3 - ctx.clockUs };
        const effects: Effects = [];
        if (isStep) {
          const offsetText = formatUsAsMs(Math.abs(offsetUs));
          effects.push(
            addTraceNote(
              `learns from NTP that it is ${offsetText} ${offsetUs < 0 ? 'ahead' : 'behind'} and steps its wall clock`,
            ),
          );
          if (state.lease)
            effects.push(
              setStateLabel(
                'holds the lease',
                `#${state.lease.grantNumber}, ${offsetUs < 0 ? '−' : '+'}${offsetText}`,
                toEventData({ eventType: 'hold lease', grant: state.lease.grantNumber }),
              ),
            );
        }
        return [{ ...state, pollSentAtUs: null, lastMeasurement: measured, correction: next }, ...effects];
      },
    },
    onTimer: {
      acquire(state, ctx) {
        if (state.lease || isSettling(ctx)) return [state];
        const requestId = ctx.nextId();
        return [
          { ...state, pendingRequest: { requestId, ...readClocks(state, ctx) } },
          send<ClocksLeaseMessage>('lock', { type: 'Acquire', requestId }, 'acquire'),
          // The request is retried in case the response is lost.
          setTimer('acquire', 4 * RETRY_DELAY_US),
        ];
      },
      work(state, ctx, taskId) {
        const { currentTask, lease } = state;
        if (!currentTask || currentTask.taskId !== taskId || !lease) return [state];
        const now = readClocks(state, ctx);
        const monotonicUs = now.monotonicUs - currentTask.monotonicUs;
        const usesWallClock = ctx.params.timer === 'wall' || !rules.shouldUseConfiguredClock;
        const durationUs = usesWallClock ? now.wallUs - currentTask.wallUs : monotonicUs;
        const lastDuration = { taskId: currentTask.taskId, durationUs };
        const notes: Effects =
          durationUs < 0
            ? [
                addTraceNote(
                  `measures a task’s duration as ${formatUsAsMs(durationUs)} on its wall clock and ${formatUsAsMs(monotonicUs)} on its monotonic clock`,
                ),
              ]
            : [];
        const finishedState: LeaseHolderState = { ...state, currentTask: null, lastDuration };
        if (rules.shouldCheckExpiry && getRemainingLeaseUs(finishedState, ctx) <= 0) {
          const [next, ...effects] = releaseLease(finishedState);
          return [next, ...notes, ...effects];
        }
        const recordedState: LeaseHolderState = {
          ...finishedState,
          lastTask: { taskId: currentTask.taskId, grantNumber: lease.grantNumber },
        };
        const [next, ...effects] = startTask(recordedState, ctx);
        return [next, ...notes, ...effects];
      },
      checkLeaseExpiry(state, ctx) {
        if (!state.lease) return [state];
        const remainingUs = getRemainingLeaseUs(state, ctx);
        if (!rules.shouldCheckExpiry) return [state];
        return remainingUs > 0 ? [state, setTimer('checkLeaseExpiry', remainingUs)] : releaseLease(state);
      },
      poll(state, ctx) {
        if (isSettling(ctx)) return [state];
        const t0 = readClocks(state, ctx).wallUs;
        return [
          { ...state, pollSentAtUs: t0 },
          send<ClocksLeaseMessage>('ntp', { type: 'Poll', t0 }, 'poll'),
          setTimer('poll', ctx.params.poll * 1000),
        ];
      },
    },
  };
}
