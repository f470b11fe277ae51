import {
  addTraceNote,
  cancelTimer,
  type NodeContext,
  type Protocol,
  saveToDisk,
  send,
  setTimer,
} from '@quorum/sim';
import { createInitialEventLog, formatStreamVersion, type StoredAccountEvent } from './domain.ts';
import { logEvent } from './event-data.ts';
import type { EventSourcingParams } from './params.ts';
import {
  applyEventToBalanceView,
  canAnswerBalanceQuery,
  describeFinishedReplay,
  EMPTY_BALANCE_ROW,
  getLastContiguousPosition,
  getNextEventToApply,
  type PendingBalanceQuery,
  type ProjectionDurableState,
  type ProjectionEffect,
  type ProjectionHandlerResult,
  type ProjectionMessage,
  type ProjectionRules,
  type ProjectionState,
  type ProjectionTimer,
  recordBalanceChartSample,
  scheduleResubscribe,
  sendBalanceQueryResult,
  showProjectionStatus,
  subscribeToEventStore,
} from './projection-state.ts';
import { MAIL_PROVIDER_NODE } from './protocol.ts';
import { CATCH_UP_BATCH_SIZE } from './store.ts';

/**
 * Creates a projection: a view folded from the log, plus a checkpoint. Delivery is at least once and
 * unordered, so events are applied in position order and deduplicated by (stream, version). The checkpoint
 * never gets ahead of the view.
 */
export function createProjectionProtocol(
  rules: ProjectionRules,
): Protocol<
  ProjectionState,
  ProjectionMessage,
  ProjectionTimer,
  EventSourcingParams,
  'Events' | 'Query' | 'Mailed'
> {
  const sendReceipt = (eventName: string, ctx: NodeContext<EventSourcingParams>): ProjectionEffect => {
    const key = rules.idempotencyKeySource === 'event' ? eventName : `${eventName}#${ctx.nextId()}`;
    return send(MAIL_PROVIDER_NODE, { type: 'Mail', eventName, key }, eventName);
  };

  /** Applies one event and returns the effects to emit once the result is on disk. */
  const applyEvent = (
    previous: ProjectionState,
    event: StoredAccountEvent,
    ctx: NodeContext<EventSourcingParams>,
  ): readonly [ProjectionState, ...ProjectionEffect[]] => {
    const isDuplicate =
      event.version <= (previous.disk.balanceByAccount[event.stream] ?? EMPTY_BALANCE_ROW).version;
    const shouldSkip = isDuplicate && rules.isIdempotent;
    const handled = event.position;
    const isCheckpointDue = handled - previous.disk.checkpoint >= ctx.params.checkpointEvery;
    const shouldMail =
      rules.sendsReceipts &&
      !shouldSkip &&
      (handled > previous.disk.highWaterMark || !rules.suppressesMailOnReplay);
    const { balanceByAccount, unconfirmedReceipts } = previous.disk;
    const disk: ProjectionDurableState = {
      ...previous.disk,
      balanceByAccount: shouldSkip
        ? balanceByAccount
        : applyEventToBalanceView(balanceByAccount, event, rules, ctx),
      checkpoint: rules.checkpointTiming === 'after' && isCheckpointDue ? handled : previous.disk.checkpoint,
      highWaterMark: Math.max(previous.disk.highWaterMark, handled),
      unconfirmedReceipts:
        shouldMail && !unconfirmedReceipts.includes(formatStreamVersion(event))
          ? [...unconfirmedReceipts, formatStreamVersion(event)]
          : unconfirmedReceipts,
    };
    const state: ProjectionState = {
      ...previous,
      disk,
      handledPosition: handled,
      unappliedEvents: previous.unappliedEvents.slice(1),
      isApplying: false,
      pendingQueries: previous.pendingQueries.filter((query) => !canAnswerBalanceQuery(query, disk, rules)),
      duplicateCount: previous.duplicateCount + (shouldSkip ? 1 : 0),
      replayEndPosition: handled >= previous.replayEndPosition ? 0 : previous.replayEndPosition,
    };
    return [
      state,
      ...(isDuplicate
        ? [
            shouldSkip
              ? logEvent(`skips duplicate event ${formatStreamVersion(event)}`, { eventType: 'skip' })
              : addTraceNote(`applies ${formatStreamVersion(event)} a second time`),
          ]
        : []),
      ...(previous.replayEndPosition > 0 && state.replayEndPosition === 0
        ? [
            logEvent(describeFinishedReplay(previous.replayEndPosition, disk, rules), {
              eventType: 'rebuilt',
            }),
          ]
        : []),
      showProjectionStatus(state),
      ...recordBalanceChartSample(disk, ctx),
      ...(shouldMail ? [sendReceipt(formatStreamVersion(event), ctx)] : []),
      ...previous.pendingQueries
        .filter((query) => canAnswerBalanceQuery(query, disk, rules))
        .map((query) =>
          sendBalanceQueryResult(query, disk.balanceByAccount[query.account] ?? EMPTY_BALANCE_ROW),
        ),
    ];
  };

  /**
   * Applies the next event and any following events that take no time. They share one disk write, so that an
   * older disk image cannot overwrite a newer one.
   */
  const applyReadyEvents = (
    previous: ProjectionState,
    ctx: NodeContext<EventSourcingParams>,
  ): ProjectionHandlerResult => {
    let state: ProjectionState = { ...previous, isApplying: false };
    const extraEffects: ProjectionEffect[] = [];
    for (let event = getNextEventToApply(state), applyUs = 0; event; event = getNextEventToApply(state)) {
      if (applyUs > 0)
        return [
          { ...state, isApplying: true },
          saveToDisk(state.disk),
          ...extraEffects,
          setTimer('apply', applyUs),
        ];
      const [nextState, ...effects] = applyEvent(state, event, ctx);
      state = nextState;
      extraEffects.push(...effects);
      if (getNextEventToApply(state)) applyUs = ctx.sampleUs(ctx.params.apply);
    }
    return extraEffects.length > 0 ? [state, saveToDisk(state.disk), ...extraEffects] : [state];
  };

  /** Applies the next event if it has arrived, either now or after its processing time. */
  const scheduleNextApply = (
    state: ProjectionState,
    ctx: NodeContext<EventSourcingParams>,
  ): ProjectionHandlerResult => {
    if (state.isApplying || !getNextEventToApply(state)) return [state];
    const applyUs = ctx.sampleUs(ctx.params.apply);
    return applyUs > 0
      ? [{ ...state, isApplying: true }, setTimer('apply', applyUs)]
      : applyReadyEvents(state, ctx);
  };

  return {
    start(ctx, saved) {
      const createInitialDisk = (): ProjectionDurableState => {
        const history = createInitialEventLog(ctx.params);
        const balanceByAccount = history.reduce<ProjectionDurableState['balanceByAccount']>(
          (rows, event) => applyEventToBalanceView(rows, event, rules, ctx),
          {},
        );
        return {
          balanceByAccount,
          checkpoint: history.length,
          highWaterMark: history.length,
          unconfirmedReceipts: [],
          wasRebuilt: false,
        };
      };
      const disk = (saved as ProjectionDurableState | undefined) ?? createInitialDisk();
      const state: ProjectionState = {
        disk,
        handledPosition: disk.checkpoint,
        unappliedEvents: [],
        isApplying: false,
        pendingQueries: [],
        duplicateCount: 0,
        replayEndPosition: 0,
      };
      const { rebuildAt } = ctx.params;
      return [
        state,
        saveToDisk(disk),
        showProjectionStatus(state),
        ...recordBalanceChartSample(disk, ctx),
        ...(saved === undefined
          ? []
          : [
              logEvent(`resumes from its checkpoint at position ${disk.checkpoint}`, {
                eventType: 'resume',
              }),
            ]),
        subscribeToEventStore(disk.checkpoint),
        ...disk.unconfirmedReceipts.map((eventName) => sendReceipt(eventName, ctx)),
        scheduleResubscribe(ctx),
        ...(rebuildAt > 0 && !disk.wasRebuilt
          ? [setTimer<ProjectionTimer>('rebuild', Math.max(0, Math.round(rebuildAt * 1000) - ctx.uptimeUs))]
          : []),
      ];
    },
    onMessage: {
      Events(state, message, _from, ctx) {
        const newEvents = message.events.filter(
          (event) =>
            event.position > state.handledPosition &&
            !state.unappliedEvents.some((x) => x.position === event.position),
        );
        const hasMore = message.events.length === CATCH_UP_BATCH_SIZE;
        if (newEvents.length === 0)
          return [
            { ...state, duplicateCount: state.duplicateCount + message.events.length },
            ...(hasMore ? [subscribeToEventStore(getLastContiguousPosition(state))] : []),
          ];
        const unappliedEvents = [...state.unappliedEvents, ...newEvents].sort(
          (a, b) => a.position - b.position,
        );
        const buffered: ProjectionState = {
          ...state,
          unappliedEvents,
          duplicateCount: state.duplicateCount + message.events.length - newEvents.length,
        };
        const checkpointed: ProjectionState =
          rules.checkpointTiming === 'before'
            ? {
                ...buffered,
                disk: {
                  ...buffered.disk,
                  checkpoint: getLastContiguousPosition(buffered),
                },
              }
            : buffered;
        const [next, ...effects] = scheduleNextApply(checkpointed, ctx);
        return [
          next,
          ...(checkpointed === buffered ? [] : [saveToDisk(checkpointed.disk)]),
          showProjectionStatus(next),
          ...effects,
          ...(hasMore ? [subscribeToEventStore(getLastContiguousPosition(next))] : []),
        ];
      },
      Query(state, message, clientId) {
        const query: PendingBalanceQuery = {
          clientId,
          account: message.account,
          minVersion: message.minVersion,
          requestId: message.requestId,
        };
        if (canAnswerBalanceQuery(query, state.disk, rules))
          return [
            state,
            sendBalanceQueryResult(query, state.disk.balanceByAccount[message.account] ?? EMPTY_BALANCE_ROW),
          ];
        if (state.pendingQueries.some((w) => w.clientId === clientId && w.requestId === message.requestId))
          return [state];
        return [
          { ...state, pendingQueries: [...state.pendingQueries, query] },
          addTraceNote(
            `blocks ${clientId}’s query until it has applied ${formatStreamVersion({ stream: message.account, version: message.minVersion })}`,
          ),
        ];
      },
      Mailed(state, message) {
        if (!state.disk.unconfirmedReceipts.includes(message.eventName)) return [state];
        const disk = {
          ...state.disk,
          unconfirmedReceipts: state.disk.unconfirmedReceipts.filter(
            (eventName) => eventName !== message.eventName,
          ),
        };
        return [{ ...state, disk }, saveToDisk(disk)];
      },
    },
    onTimer: {
      apply: applyReadyEvents,
      resubscribe: (state, ctx) => [
        state,
        ...(rules.resubscribes
          ? [subscribeToEventStore(getLastContiguousPosition(state)), scheduleResubscribe(ctx)]
          : []),
        // A receipt must be on disk before it is sent. Otherwise a crash would cause it to be queued again.
        ...(rules.resubscribes && state.disk.unconfirmedReceipts.length > 0
          ? [
              saveToDisk(state.disk),
              ...state.disk.unconfirmedReceipts.map((eventName) => sendReceipt(eventName, ctx)),
            ]
          : []),
      ],
      rebuild(state, ctx) {
        const disk: ProjectionDurableState = {
          ...state.disk,
          balanceByAccount: {},
          checkpoint: 0,
          wasRebuilt: true,
        };
        const next: ProjectionState = {
          ...state,
          disk,
          handledPosition: 0,
          unappliedEvents: [],
          isApplying: false,
          replayEndPosition: disk.highWaterMark,
        };
        return [
          next,
          // Cancel before the write: the first replayed event may arrive and start its timer while the write
          // is in progress.
          cancelTimer('apply'),
          saveToDisk(disk),
          logEvent('deletes its view and replays from the first event', { eventType: 'rebuild' }),
          showProjectionStatus(next),
          ...recordBalanceChartSample(disk, ctx),
          subscribeToEventStore(0),
        ];
      },
    },
  };
}
