import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean, countMessages } from '@quorum/sim';
import { sum, sumBy } from 'es-toolkit/math';
import type { AccountCommandResult, BalanceRead } from './client.ts';
import { getBalanceDeltaCents, type StoredAccountEvent, upcastEvent } from './domain.ts';
import { BALANCE_PROJECTION_NODE, MAIL_PROVIDER_NODE } from './protocol.ts';
import type { EventSourcingStates } from './roles.ts';
import type { EventStoreState, MailProviderState } from './store.ts';

export const eventSourcingMetrics = {
  events_stored: { unit: 'events', description: 'events appended during the run' },
  declined: { unit: 'commands', description: 'withdrawals declined for insufficient funds' },
  conflicts: {
    title: 'version conflicts',
    unit: 'appends',
    description: 'appends rejected because the expected version was out of date',
    counter: countMessages('Conflict'),
  },
  lowest_balance: { unit: '€', description: 'the lowest balance any account had after any event' },
  events_read: { unit: 'events', description: 'events that handlers read to rebuild account state' },
  most_read: {
    title: 'most events read per command',
    unit: 'events',
    description: 'the most events that a handler read in one load',
  },
  tail_read: { unit: 'events', description: 'the most events that a handler read after loading a snapshot' },
  command_ms: {
    title: 'mean command latency',
    unit: 'ms',
    description: 'mean time from sending a command to receiving its response',
  },
  lag_ms: {
    title: 'mean projection lag',
    unit: 'ms',
    description: 'mean time from when an event is appended until the read model reflects it',
  },
  most_behind: {
    unit: 'events',
    description: 'the largest number of events by which the read model lagged the store',
  },
  stale_reads: {
    title: 'read-your-writes violations',
    unit: 'reads',
    description: 'reads that did not reflect the client’s own command',
  },
  delivered_again: {
    unit: 'events',
    description: 'duplicate events that a projection received and skipped',
  },
  replayed: { unit: 'events', description: 'events reapplied during replays' },
  old_events: { unit: 'events', description: 'events in the log that were written in schema v1' },
  mails: { unit: 'emails', description: 'receipt emails sent' },
  mailed_twice: {
    title: 'duplicate emails',
    unit: 'emails',
    description: 'receipts that were sent more than once',
  },
} satisfies MetricDefinitions;

export function createEventSourcingMetricsCollector() {
  let log: readonly StoredAccountEvent[] = [];
  let initialEventCount = 0;
  const appendedAtUs = new Map<number, number>();
  const projectedAtUs = new Map<number, number>();
  const balances = new Map<string, number>();
  let lowestBalanceCents = Number.POSITIVE_INFINITY;
  let maxLagEvents = 0;
  let handled = 0;
  let replayed = 0;
  const reads = new Map<number, BalanceRead>();
  const results = new Map<string, AccountCommandResult>();
  const loads: { cached: boolean; count: number }[] = [];
  let sentMails: MailProviderState['sentEmails'] = [];
  const duplicateCounts = new Map<string, number>();
  const invokedAtUs = new Map<number, number>();
  const latenciesMs: number[] = [];

  const recordStoreState = (state: EventStoreState, now: number) => {
    if (log.length === 0) initialEventCount = state.log.length;
    log = state.log;
    balances.clear();
    for (const event of log) {
      const cents = (balances.get(event.stream) ?? 0) + getBalanceDeltaCents(upcastEvent(event));
      balances.set(event.stream, cents);
      lowestBalanceCents = Math.min(lowestBalanceCents, cents);
      if (!appendedAtUs.has(event.position)) appendedAtUs.set(event.position, now);
    }
  };

  return {
    eventKinds: ['invoke', 'return'],
    changed({ role, node, before, after }, { now }) {
      if (after === undefined) return undefined;
      if (role === 'store' && after.log !== log) recordStoreState(after, now);
      if (role === 'provider') sentMails = after.sentEmails;
      if (
        role === 'handler' &&
        after.activeCommand?.phase === 'decide' &&
        before?.activeCommand?.phase === 'load'
      ) {
        const { activeCommand } = after;
        loads.push({
          cached: activeCommand.retries === 0 && activeCommand.baseAggregate.version > 0,
          count: activeCommand.eventsAfterBase.length,
        });
      }
      if (role === 'projection' || role === 'mailer') {
        // The counter resets on restart, so only increases are added to the total.
        const newDuplicates = after.duplicateCount - (before?.duplicateCount ?? 0);
        duplicateCounts.set(node, (duplicateCounts.get(node) ?? 0) + Math.max(0, newDuplicates));
        const at = after.handledPosition;
        if (before && at > before.handledPosition && before.replayEndPosition > 0)
          replayed += at - before.handledPosition;
        if (node === BALANCE_PROJECTION_NODE) {
          handled = at;
          for (let position = initialEventCount + 1; position <= at; position++)
            if (!projectedAtUs.has(position)) projectedAtUs.set(position, now);
        }
      }
      maxLagEvents = Math.max(maxLagEvents, log.length - handled);
      if (role !== 'client') return undefined;
      if (after.lastRead) reads.set(after.lastRead.operationId, after.lastRead);
      if (after.lastResult) results.set(after.lastResult.id, after.lastResult);
      return undefined;
    },
    event(event) {
      if (event.kind === 'invoke' && event.f !== 'read') invokedAtUs.set(event.op, event.at);
      if (event.kind === 'return' && event.outcome !== 'unknown') {
        const startUs = invokedAtUs.get(event.op);
        if (startUs !== undefined) latenciesMs.push((event.at - startUs) / 1000);
      }
      return undefined;
    },
    end(world) {
      const lags = [...projectedAtUs].flatMap(([position, at]) => {
        const startUs = appendedAtUs.get(position);
        return startUs === undefined ? [] : [(at - startUs) / 1000];
      });
      const tails = loads.filter((l) => l.cached).map((l) => l.count);
      const duplicateMailCount = sentMails.filter(
        (mail, i) => sentMails.findIndex((x) => x.eventName === mail.eventName) < i,
      ).length;
      return {
        events_stored: log.length - initialEventCount,
        declined: [...results.values()].filter((t) => t.kind === 'Declined').length,
        ...(Number.isFinite(lowestBalanceCents) && { lowest_balance: lowestBalanceCents / 100 }),
        events_read: sumBy(loads, (l) => l.count),
        ...(loads.length > 0 && { most_read: Math.max(...loads.map((l) => l.count)) }),
        ...(tails.length > 0 && { tail_read: Math.max(...tails) }),
        ...(latenciesMs.length > 0 && { command_ms: computeMean(latenciesMs) }),
        ...(lags.length > 0 && { lag_ms: computeMean(lags) }),
        most_behind: maxLagEvents,
        stale_reads: [...reads.values()].filter((r) => r.version < r.requiredVersion).length,
        delivered_again: sum([...duplicateCounts.values()]),
        replayed,
        old_events: log.filter((event) => event.schema === 1).length,
        ...(world.actors.some((a) => a.id === MAIL_PROVIDER_NODE) && {
          mails: sentMails.length,
          mailed_twice: duplicateMailCount,
        }),
      };
    },
  } satisfies MetricsCollector<EventSourcingStates>;
}

export type EventSourcingMetrics = RunMetrics<
  typeof eventSourcingMetrics,
  typeof createEventSourcingMetricsCollector
>;
