import { formatCountWithNoun } from '../../src/lib/format.ts';
import {
  addTraceNote,
  cancelTimer,
  type NodeContext,
  type Protocol,
  send,
  setStateLabel,
  setTimer,
} from '../../src/sim/protocol.ts';
import {
  type AccountAggregate,
  applyAccountEvent,
  decideAccountEvent,
  EMPTY_ACCOUNT,
  formatCentsAsEuros,
  formatStreamVersion,
  upcastEvent,
} from './domain.ts';
import { logEvent } from './facts.ts';
import {
  type ActiveAccountCommand,
  beginAccountCommand,
  type CommandHandlerEffect,
  type CommandHandlerMessage,
  type CommandHandlerRules,
  type CommandHandlerState,
  type CommandHandlerTimer,
  type CommandHandlerTransition,
  createStreamLoadedTraceNotes,
  getEventStoreRequestId,
  type QueuedAccountCommand,
  requestEventAppend,
  requestStreamEvents,
  sendCommandResult,
} from './handler-state.ts';
import type { EventSourcingParams } from './params.ts';
import { SNAPSHOT_CACHE_NODE } from './protocol.ts';

/**
 * Creates a command handler. It reads the stream, folds it, decides, and appends with the expected version.
 * It persists nothing: everything it needs, including command ids, is in the events, so a crash costs only
 * time.
 */
export function createCommandHandlerProtocol(
  rules: CommandHandlerRules,
): Protocol<
  CommandHandlerState,
  CommandHandlerMessage,
  CommandHandlerTimer,
  EventSourcingParams,
  'Command' | 'Cached' | 'Stream' | 'Appended' | 'Conflict'
> {
  const finishCommand = (
    state: CommandHandlerState,
    ctx: NodeContext<EventSourcingParams>,
    ...extraEffects: CommandHandlerEffect[]
  ): CommandHandlerTransition => {
    const [next, ...queue] = state.queue;
    const idle: CommandHandlerState = { active: null, queue };
    if (!next)
      return [idle, ...extraEffects, setStateLabel('idle'), cancelTimer('wait'), cancelTimer('think')];
    const [started, ...effects] = beginAccountCommand(idle, next, ctx);
    return [started, ...extraEffects, cancelTimer('wait'), cancelTimer('think'), ...effects];
  };

  const decideCommand = (
    state: CommandHandlerState,
    ctx: NodeContext<EventSourcingParams>,
  ): CommandHandlerTransition => {
    const { active } = state;
    if (!active?.account) return [state];
    const { account, command } = active;
    const processed = rules.deduplicatesCommands ? account.processedCommands[command.id] : undefined;
    if (processed)
      return finishCommand(
        state,
        ctx,
        logEvent(
          `finds that ${command.id} was already stored as ${formatStreamVersion({ stream: command.account, version: processed.version })}`,
          { eventType: 'find stored' },
        ),
        sendCommandResult(active, processed.type, processed.version, processed.position),
      );
    const draft = decideAccountEvent(account, command, ctx.clockUs);
    const [next, ...effects] = requestEventAppend(state, active, draft, account.version, rules, ctx);
    const balanceText = `${command.account} has only ${formatCentsAsEuros(account.cents)}`;
    return draft.type === 'Declined'
      ? [
          next,
          logEvent(`declines the ${formatCentsAsEuros(command.cents)} withdrawal because ${balanceText}`, {
            eventType: 'decline',
          }),
          ...effects,
        ]
      : [next, ...effects];
  };

  /** Retries after a store timeout or a version conflict. */
  const retryCommand = (
    state: CommandHandlerState,
    active: ActiveAccountCommand,
    ctx: NodeContext<EventSourcingParams>,
    reason: CommandHandlerEffect,
  ): CommandHandlerTransition => {
    const tries = active.retries + 1;
    const { id } = active.command;
    if (tries >= ctx.params.attempts)
      return finishCommand(
        state,
        ctx,
        addTraceNote(`fails ${id} after ${tries} attempts`),
        send(active.from, { type: 'Busy', id }, 'busy'),
      );
    // Events are immutable, so the state folded earlier is still valid and only newer events need to be read.
    return requestStreamEvents(
      state,
      { ...active, retries: tries, base: active.account ?? active.base },
      ctx,
      reason,
    );
  };

  /** Returns the active command if the response belongs to its outstanding request. */
  const matchActiveCommand = (
    state: CommandHandlerState,
    requestId: string,
    phase: ActiveAccountCommand['phase'],
  ): ActiveAccountCommand | undefined =>
    state.active?.phase === phase && getEventStoreRequestId(state.active) === requestId
      ? state.active
      : undefined;

  return {
    start: () => [{ active: null, queue: [] }, setStateLabel('idle')],
    onMessage: {
      Command(state, message, from, ctx) {
        const queued: QueuedAccountCommand = { command: message.command, from };
        const isSameCommand = (a: QueuedAccountCommand | null) => a?.command.id === message.command.id;
        if (isSameCommand(state.active) || state.queue.some(isSameCommand)) return [state];
        if (state.active) return [{ ...state, queue: [...state.queue, queued] }];
        return beginAccountCommand(state, queued, ctx);
      },
      Cached(state, message, _from, ctx) {
        const active = matchActiveCommand(state, message.requestId, 'cache');
        return active
          ? requestStreamEvents(state, { ...active, base: message.snapshot ?? EMPTY_ACCOUNT }, ctx)
          : [state];
      },
      Stream(state, message, _from, ctx) {
        const active = matchActiveCommand(state, message.requestId, 'load');
        if (!active || message.after !== active.base.version) return [state];
        const head = message.events.at(-1)?.version ?? active.base.version;
        const tail = message.events.flatMap((e) => rules.upcast(e) ?? []);
        const folded = (rules.readsTail || active.base === EMPTY_ACCOUNT ? tail : []).reduce(
          applyAccountEvent,
          active.base,
        );
        const account: AccountAggregate = { ...folded, version: head };
        const next: CommandHandlerState = { ...state, active: { ...active, phase: 'decide', tail, account } };
        const legacyCount = message.events.filter((e) => e.schema === 1).length;
        const notes = createStreamLoadedTraceNotes(active, message.events.length, legacyCount, rules, ctx);
        const thinkUs = ctx.sampleUs(ctx.params.think);
        if (thinkUs === 0) {
          const [decidedState, ...effects] = decideCommand(next, ctx);
          return [decidedState, ...notes, ...effects];
        }
        return [
          next,
          ...notes,
          legacyCount > 0
            ? setStateLabel('upcasting', formatCountWithNoun(legacyCount, 'event'))
            : setStateLabel('validating', `a balance of ${formatCentsAsEuros(account.cents)}`),
          cancelTimer('wait'),
          setTimer('think', thinkUs),
        ];
      },
      Appended(state, message, _from, ctx) {
        const active = matchActiveCommand(state, message.requestId, 'append');
        if (!active?.account) return [state];
        const event = upcastEvent(message.event);
        const { position, version, stream } = event;
        // A response to a request sent before this handler restarted may report another version. It is valid,
        // but no snapshot can be based on it.
        const isNextVersion = version === active.account.version + 1;
        const snapshotInterval = ctx.params.snapshotEvery;
        const isSnapshotDue =
          isNextVersion && snapshotInterval > 0 && version - active.base.version >= snapshotInterval;
        const snapshot: AccountAggregate = {
          ...applyAccountEvent(active.account, event),
          version: version + rules.snapshotVersionOffset,
        };
        return finishCommand(
          state,
          ctx,
          ...(rules.respondsWhen === 'appended'
            ? [sendCommandResult(active, event.type, version, position)]
            : []),
          ...(isSnapshotDue
            ? [
                addTraceNote(
                  `saves a snapshot of ${formatStreamVersion({ stream, version: snapshot.version })}`,
                ),
                send(
                  SNAPSHOT_CACHE_NODE,
                  { type: 'Put', account: stream, snapshot } as const,
                  formatStreamVersion(message.event),
                ),
              ]
            : []),
        );
      },
      Conflict(state, message, _from, ctx) {
        const active = matchActiveCommand(state, message.requestId, 'append');
        if (!active?.draft) return [state];
        if (rules.onConflict === 'insist') {
          const retryStep = requestEventAppend(
            state,
            active,
            active.draft,
            message.currentVersion,
            rules,
            ctx,
          );
          return [
            retryStep[0],
            logEvent('gets a version conflict and retries the same event without revalidating it', {
              eventType: 'conflict',
            }),
            ...retryStep.slice(1),
          ] as unknown as CommandHandlerTransition;
        }
        const reason = `gets a version conflict, reloads ${active.command.account}, and revalidates the command`;
        return retryCommand(state, active, ctx, logEvent(reason, { eventType: 'conflict' }));
      },
    },
    onTimer: {
      think: (state, ctx) => (state.active?.phase === 'decide' ? decideCommand(state, ctx) : [state]),
      wait(state, ctx) {
        const { active } = state;
        if (!active || active.phase === 'decide') return [state];
        if (active.phase === 'cache')
          return requestStreamEvents(
            state,
            active,
            ctx,
            addTraceNote('times out on the snapshot cache and reads the whole stream'),
          );
        const reason =
          active.phase === 'append'
            ? logEvent('times out on the append and rereads the stream to see if it was stored', {
                eventType: 'doubt',
              })
            : addTraceNote('times out and retries the read');
        return retryCommand(state, active, ctx, reason);
      },
    },
  };
}
