import {
  addTraceNote,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  pickRandomElement,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { toEventData } from './event-data.ts';
import type { ClocksParams } from './params.ts';
import {
  CLOCK_ALGORITHMS,
  type ClockAlgorithm,
  type ClockTimestamp,
  formatClockTimestamp,
  type NodeTimestampInputs,
} from './timestamps.ts';

/**
 * Processes perform local events and exchange messages, and every event gets a timestamp (Lamport, CACM
 * 1978).
 *
 *   Event  process → process   Carries the timestamp of its send event.
 */
export interface TimestampedMessage {
  readonly type: 'Event';
  readonly stamp: ClockTimestamp;
}

export interface TimestampingProcessState {
  readonly stamp: ClockTimestamp;
}

/** These state labels appear in the timeline. The happens-before oracle also reads them as event kinds. */
export const LOCAL_EVENT_LABEL = 'local event';
export const SEND_EVENT_LABEL = 'send event';
export const RECEIVE_EVENT_LABEL = 'receive event';
export const REFUSED_EVENT_LABEL = 'rejected event';

/**
 * The protocol rules that a mutant can disable or replace. By default, the `clock` parameter selects the
 * algorithm.
 */
export interface TimestampingProcessRules {
  readonly algorithm: ClockAlgorithm | undefined;
  /** Whether a timestamp is persisted before any other node sees it. */
  readonly shouldPersist: boolean;
  /** Whether a timestamp too far ahead of the local wall clock is rejected. */
  readonly shouldEnforceMaxOffset: boolean;
}

export const TIMESTAMPING_PROCESS_RULES: TimestampingProcessRules = {
  algorithm: undefined,
  shouldPersist: true,
  shouldEnforceMaxOffset: true,
};

export const getLocalClockInputs = (ctx: NodeContext<ClocksParams>): NodeTimestampInputs => ({
  physicalTimeMs: Math.floor(ctx.clockUs / 1000),
  nodeIndex: [...ctx.peers, ctx.nodeId].sort().indexOf(ctx.nodeId),
});

export function createTimestampingProcessProtocol(
  rules: TimestampingProcessRules = TIMESTAMPING_PROCESS_RULES,
): Protocol<TimestampingProcessState, TimestampedMessage, 'nextEvent', ClocksParams> {
  const describeStamp = (stamp: ClockTimestamp, ctx: NodeContext<ClocksParams>) => {
    const text = formatClockTimestamp(stamp, ctx.params.clock);
    return [text, toEventData({ eventType: 'timestamp', stamp, label: text })] as const;
  };
  const getClockAlgorithm = (ctx: NodeContext<ClocksParams>) =>
    rules.algorithm ?? CLOCK_ALGORITHMS[ctx.params.clock];
  const scheduleNextEvent = (ctx: NodeContext<ClocksParams>) =>
    setTimer('nextEvent', ctx.sampleUs(ctx.params.think));
  /** Persists the timestamp before showing the event, so that a crash cannot undo a visible event. */
  const recordEvent = (
    stamp: ClockTimestamp,
    label: string,
    ctx: NodeContext<ClocksParams>,
  ): [TimestampingProcessState, ...ProtocolEffect<TimestampedMessage, 'nextEvent'>[]] => {
    const next: TimestampingProcessState = { stamp };
    const display = setStateLabel(label, ...describeStamp(stamp, ctx));
    return rules.shouldPersist ? [next, saveToDisk(next), display] : [next, display];
  };
  return {
    start(ctx, disk) {
      const initialStamp = getClockAlgorithm(ctx).createInitial(ctx.peers.length + 1);
      const state = (disk as TimestampingProcessState | undefined) ?? {
        stamp: initialStamp,
      };
      return [state, scheduleNextEvent(ctx)];
    },
    onMessage: {
      Event(state, message, from, ctx) {
        const local = getLocalClockInputs(ctx);
        const aheadMs = message.stamp[0] - local.physicalTimeMs;
        if (rules.shouldEnforceMaxOffset && ctx.params.clock === 'hybrid' && aheadMs > ctx.params.maxAhead)
          return [
            state,
            setStateLabel(REFUSED_EVENT_LABEL, formatClockTimestamp(message.stamp, 'hybrid')),
            addTraceNote(`rejects a timestamp from ${from} that is ${aheadMs} ms ahead of its own clock`),
          ];
        const stamp = getClockAlgorithm(ctx).receive(state.stamp, message.stamp, local);
        return [
          ...recordEvent(stamp, RECEIVE_EVENT_LABEL, ctx),
          addTraceNote(describeReceive(ctx.params.clock, from, state.stamp, message.stamp, stamp, local)),
        ];
      },
    },
    onTimer: {
      nextEvent(state, ctx) {
        if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return [state];
        const stamp = getClockAlgorithm(ctx).tick(state.stamp, getLocalClockInputs(ctx));
        if (ctx.random() < ctx.params.local)
          return [...recordEvent(stamp, LOCAL_EVENT_LABEL, ctx), scheduleNextEvent(ctx)];
        const to = pickRandomElement(ctx, ctx.peers);
        const sendEffect = send<TimestampedMessage>(
          to,
          { type: 'Event', stamp },
          ...describeStamp(stamp, ctx),
        );
        return [...recordEvent(stamp, SEND_EVENT_LABEL, ctx), sendEffect, scheduleNextEvent(ctx)];
      },
    },
  };
}

/** Describes the inputs and result of a receive event, so that a learner can follow the clock's rule. */
function describeReceive(
  clock: ClocksParams['clock'],
  from: string,
  localStamp: ClockTimestamp,
  remoteStamp: ClockTimestamp,
  next: ClockTimestamp,
  local: NodeTimestampInputs,
): string {
  const formatForClock = (stamp: ClockTimestamp) => formatClockTimestamp(stamp, clock);
  switch (clock) {
    case 'vector':
      return `merges ${formatForClock(remoteStamp)} from ${from} with its own ${formatForClock(localStamp)} to get ${formatForClock(next)}`;
    case 'hybrid':
      return `receives timestamp ${formatForClock(remoteStamp)} from ${from} at wall time ${local.physicalTimeMs} and advances its clock from ${formatForClock(localStamp)} to ${formatForClock(next)}`;
    case 'lamport':
      return `receives timestamp ${formatForClock(remoteStamp)} from ${from} and advances its clock from ${formatForClock(localStamp)} to ${formatForClock(next)}`;
    default:
      return `receives a message at ${formatForClock(next)} that ${from} sent at ${formatForClock(remoteStamp)}`;
  }
}
