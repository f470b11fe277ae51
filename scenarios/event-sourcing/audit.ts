import type { PureMonitorReducer, StateChange, ViolationMessage } from '@quorum/sim';
import {
  type AccountAggregate,
  applyAccountEvent,
  EMPTY_ACCOUNT,
  type StoredAccountEvent,
  upcastEvent,
} from './domain.ts';
import type { EventSourcingStates } from './roles.ts';

/**
 * The event log as the property checks see it. They fold it independently and compare every other node's
 * state with the result. This copy survives store crashes; events lost in a crash must not have been observed
 * by anyone.
 */
export type AccountEventLog = readonly StoredAccountEvent[];

export function rebuildAccountAtVersion(
  log: AccountEventLog,
  stream: string,
  version: number,
): AccountAggregate {
  let account = EMPTY_ACCOUNT;
  for (const event of log)
    if (event.stream === stream && event.version <= version)
      account = applyAccountEvent(account, upcastEvent(event));
  return account;
}

export const isJsonEqual = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

export interface ObservedEventLogState {
  readonly log: AccountEventLog;
}

/** Builds a property fold that runs `checkEvent` on every newly appended event. */
export const createAppendedEventMonitor =
  (checkEvent: (event: StoredAccountEvent, log: AccountEventLog) => ViolationMessage) =>
  (): PureMonitorReducer<ObservedEventLogState, EventSourcingStates> => ({
    start: { log: [] },
    changed(observed, { role, after }) {
      const log = role === 'store' && after ? after.log : observed.log;
      if (log === observed.log) return observed;
      for (const event of log) {
        const violation = observed.log.includes(event) ? undefined : checkEvent(event, log);
        if (violation) return violation;
      }
      return { log };
    },
  });

/** Builds a property fold that checks each state change of the other nodes against the store's log. */
export const createStateMatchesLogMonitor =
  (checkState: (log: AccountEventLog, change: StateChange<EventSourcingStates>) => ViolationMessage) =>
  (): PureMonitorReducer<ObservedEventLogState, EventSourcingStates> => ({
    start: { log: [] },
    changed(observed, change) {
      const { role, after } = change;
      if (after === undefined) return observed;
      if (role === 'store') {
        const { log } = after;
        return log === observed.log ? observed : { log };
      }
      return checkState(observed.log, change) ?? observed;
    },
  });

/** Returns the command that a handler is working on after the change. */
export const getActiveAccountCommand = ({ role, after }: StateChange<EventSourcingStates>) =>
  role === 'handler' ? after?.activeCommand : undefined;

/** The mailer is a projection too, with an outbox. */
export const isProjectionChange = (change: StateChange<EventSourcingStates>) =>
  change.role === 'projection' || change.role === 'mailer';

/** Returns the highest log position that a node has observed. */
export function getHighestSeenLogPosition(change: StateChange<EventSourcingStates>): number {
  if (isProjectionChange(change))
    return Math.max(change.after?.handledPosition ?? 0, change.after?.unappliedEvents.at(-1)?.position ?? 0);
  if (change.role === 'client') return change.after?.lastResult?.position ?? 0;
  return getActiveAccountCommand(change)?.eventsAfterBase.at(-1)?.position ?? 0;
}
