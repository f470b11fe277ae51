import type { ScenarioDisplayConfig, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { countReachableNodes, hasCustomFaults, RESPONSE_STYLE } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { formatCentsAsEuros } from './domain.ts';
import { findEvents } from './event-data.ts';
import type { EventSourcingMetrics } from './metrics.ts';
import type { EventSourcingParams } from './params.ts';
import { BALANCE_PROJECTION_NODE } from './protocol.ts';

const READ_MODEL_SERIES = 'read model';

type Timestamped = { readonly at: number };

export const eventSourcingPresentation: ScenarioDisplayConfig<EventSourcingParams, EventSourcingMetrics> = {
  lanes: ['handler', 'cache', 'store', 'projection', 'mailer', 'provider'],
  states: {
    idle: { tone: 'quiet' },
    loading: { tone: 'strong', legend: 'handling a command', verb: 'loads' },
    reloading: { tone: 'secondary', legend: 'reloading to retry', verb: 'reloads' },
    validating: { tone: 'strong', legend: 'handling a command', verb: 'validates against' },
    upcasting: { tone: 'accent', legend: 'upcasting old events', verb: 'upcasts' },
    appending: { tone: 'strong', legend: 'handling a command', verb: 'appends' },
    log: { tone: 'faded', legend: 'stored data', verb: 'has stored' },
    empty: { tone: 'quiet', legend: 'idle' },
    snapshot: { tone: 'faded', legend: 'stored data', verb: 'has a snapshot of' },
    current: { tone: 'good', legend: 'up to date', verb: 'is up to date at' },
    behind: { tone: 'warning', legend: 'catching up', verb: 'is behind, at event' },
    replaying: { tone: 'warning', legend: 'catching up', verb: 'is replaying, at event' },
    sent: { tone: 'faded', legend: 'stored data', verb: 'has sent' },
  },
  messages: {
    Command: { style: 'request', legend: 'request', noun: 'command' },
    Result: { style: 'reply', legend: 'response', noun: 'command result' },
    Busy: RESPONSE_STYLE,
    Get: { style: 'request', legend: 'request', noun: 'snapshot request' },
    Cached: { style: 'reply', legend: 'response', noun: 'snapshot response' },
    Put: { style: 'request', legend: 'request', noun: 'snapshot' },
    Read: { style: 'request', legend: 'request', noun: 'stream read' },
    Stream: RESPONSE_STYLE,
    Append: { style: 'request', legend: 'request', noun: 'append' },
    Appended: { style: 'reply', legend: 'response', noun: 'append acknowledgment' },
    Conflict: { style: 'bad', legend: 'version conflict' },
    Subscribe: { style: 'request', legend: 'request', noun: 'subscription request' },
    Events: { style: 'data', legend: 'events', noun: 'event delivery' },
    Query: { style: 'request', legend: 'request', noun: 'query' },
    View: { style: 'reply', legend: 'response', noun: 'query result' },
    Mail: { style: 'request', legend: 'request', noun: 'email request' },
    Mailed: RESPONSE_STYLE,
  },
  charts: [
    {
      title: 'account A balance',
      unit: '€',
      limit: { legend: 'minimum', value: 0 },
      series: [
        { name: 'event store', legend: 'event store', tone: 'strong', chartType: 'step' },
        { name: READ_MODEL_SERIES, legend: 'read model', tone: 'warning', chartType: 'step' },
      ],
    },
  ],
  headline: formatHeadline,
  span: findHighlightSpan,
  window: (run) => ({ from: 0, to: Math.min(run.durationUs, findLastActivityUs(run) + 25_000) }),
  footer:
    'h1 is a command handler, and c1 is a client. A@2 is version 2 of account A, and “withdraw A=15” takes €15 from it. Real stores are replicated and partitioned, not a single log. Times are scaled down.',
};

/** The headline for each violated property, in order of priority. */
const VIOLATION_HEADLINES: readonly (readonly [
  property: string,
  formatHeadline: (run: SimulationRun<EventSourcingParams, EventSourcingMetrics>) => string,
])[] = [
  [
    'no overdrafts',
    (run) =>
      `A decision on stale state overdraws the account to ${formatCentsAsEuros((run.metrics.lowest_balance ?? 0) * 100)}`,
  ],
  ['append-only log', () => 'Lost update: an acknowledged event is missing from the log'],
  ['idempotent commands', () => 'One command took effect twice'],
  ['responses match the log', () => 'A client is acknowledged for an event that was not stored'],
  [
    'old events are upcast',
    (run) => `The handler skips ${formatCountWithNoun(countLegacyEvents(run), 'event')} in the old schema`,
  ],
  ['snapshots match the log', () => 'The state loaded from a snapshot does not match the log'],
  [
    'no side effects on replay',
    (run) => `The replay resends ${formatCountWithNoun(run.metrics.mailed_twice ?? 0, 'receipt email')}`,
  ],
  [
    'no duplicate emails',
    (run) => `${formatCountWithNoun(run.metrics.mailed_twice ?? 0, 'receipt email')} sent twice`,
  ],
  ['safe checkpoints', () => 'Checkpointing before applying an event can lose it'],
  ['projections match the log', () => 'An event is applied twice, so the balance is wrong'],
  ['deterministic replay', () => 'The replay produces a different read model'],
  ['projections catch up', () => 'The projection misses an event and never catches up'],
];

const countLegacyEvents = (run: SimulationRun<EventSourcingParams, EventSourcingMetrics>): number =>
  run.metrics.old_events;

function formatHeadline(run: SimulationRun<EventSourcingParams, EventSourcingMetrics>): string {
  const { metrics } = run;
  const { tail_read, most_read = 0, lag_ms = 0 } = metrics;
  for (const [property, formatViolation] of VIOLATION_HEADLINES)
    if (run.verdicts.some((v) => v.property === property && !v.holds)) return formatViolation(run);
  if (countReachableNodes(run, ['store'], ['balances']) === 0)
    return 'The read model stops receiving events from the log';
  if (metrics.replayed > 0) {
    const { mailer } = run.params;
    const events = formatCountWithNoun(metrics.replayed / (mailer ? 2 : 1), 'event');
    return `Replaying ${events} rebuilds the same view${mailer ? ' and sends no emails' : ''}`;
  }
  if (metrics.stale_reads > 0)
    return `Projection lag: ${metrics.stale_reads} of ${metrics.events_stored} reads miss the client’s own write`;
  if (tail_read !== undefined && tail_read < most_read)
    return `A snapshot cuts the replay from ${formatCountWithNoun(most_read, 'event')} to at most ${tail_read}`;
  if (countLegacyEvents(run) > 0)
    return `Upcasting reads ${formatCountWithNoun(countLegacyEvents(run), 'old event')} without rewriting the log`;
  const inDoubtCount = findEvents(run, 'append timed out').length;
  if (inDoubtCount > 0 && hasCustomFaults(run))
    return `No command takes effect twice despite ${formatCountWithNoun(inDoubtCount, 'append timeout')}`;
  if (inDoubtCount > 0)
    return `Each command takes effect once despite ${formatCountWithNoun(inDoubtCount, 'append timeout')}`;
  const duplicateCount = findEvents(run, 'skip').length;
  if (duplicateCount > 0)
    return `The projection skips ${formatCountWithNoun(duplicateCount, 'duplicate event')} after a crash`;
  if (metrics.conflicts > 0)
    return `Optimistic concurrency: ${formatCountWithNoun(metrics.conflicts, 'conflict')} retried, no overdraft`;
  return `The read model lags the log by ${Math.round(lag_ms)} ms on average`;
}

const listSamples = (run: SimulationRun<EventSourcingParams>, series: string) =>
  run.events.filter((e): e is TraceEventOfKind<'sample'> => e.kind === 'sample' && e.series === series);

function findHighlightSpan(run: SimulationRun<EventSourcingParams, EventSourcingMetrics>) {
  const createSpan = (from: Timestamped | undefined, to: Timestamped | undefined, description: string) =>
    from && to && to.at > from.at
      ? { from: from.at, to: to.at, label: `${Math.round((to.at - from.at) / 1000)} ms ${description}` }
      : undefined;
  const findFirstAfter = <E extends Timestamped>(list: readonly E[], at: number | undefined) =>
    at === undefined ? undefined : list.find((e) => e.at > at);
  const findForReadModel = <E extends { readonly node: string }>(events: readonly E[]) =>
    events.find((e) => e.node === BALANCE_PROJECTION_NODE);
  const replay = createSpan(
    findForReadModel(findEvents(run, 'rebuild')),
    findForReadModel(findEvents(run, 'rebuilt')),
    'to rebuild the view',
  );
  if (replay) return replay;
  const fullFold = findEvents(run, 'replay whole stream').at(-1);
  const loadStart =
    fullFold && listStateEvents(run, fullFold.node, 'loading').findLast((e) => e.at < fullFold.at);
  if (fullFold) return createSpan(loadStart, fullFold, 'to load without a snapshot');
  const upcast = run.events.find(
    (e): e is TraceEventOfKind<'state'> => e.kind === 'state' && e.state === 'upcasting',
  );
  const upcastEnd = upcast && findFirstAfter(listStateEvents(run, upcast.node, 'appending'), upcast.at);
  if (upcast && upcastEnd && run.verdicts.every((v) => v.holds))
    return {
      from: upcast.at,
      to: upcastEnd.at,
      label: `${upcast.node} upcasts ${formatCountWithNoun(countLegacyEvents(run), 'old event')} in memory`,
    };
  const [doubt] = findEvents(run, 'append timed out');
  const found = doubt && findEvents(run, 'find own command').find((e) => e.at > doubt.at);
  if (doubt && found) return createSpan(doubt, found, 'to confirm the append');
  const resume = findForReadModel(findEvents(run, 'resume'));
  const lagStart =
    resume && listStateEvents(run, BALANCE_PROJECTION_NODE, 'behind').find((e) => e.at > resume.at);
  if (lagStart)
    return createSpan(
      resume,
      listStateEvents(run, BALANCE_PROJECTION_NODE, 'current').find((e) => e.at > lagStart.at),
      findEvents(run, 'skip').length > 0 ? 'to skip duplicates and catch up' : 'to catch up',
    );
  const [conflict] = findEvents(run, 'conflict');
  if (conflict) {
    const appendAcks = run.events.filter(
      (e): e is TraceEventOfKind<'send'> =>
        e.kind === 'send' && e.type === 'Appended' && e.to === conflict.node,
    );
    return createSpan(
      conflict,
      findFirstAfter(appendAcks, conflict.at),
      `for ${conflict.node} to retry after a conflict`,
    );
  }
  if (run.verdicts.some((v) => v.isGuaranteed && !v.holds)) return undefined;
  const written = listSamples(run, 'event store')[1];
  return createSpan(
    written,
    findFirstAfter(listSamples(run, READ_MODEL_SERIES).slice(1), written?.at),
    'of projection lag',
  );
}

const listStateEvents = (
  run: SimulationRun<EventSourcingParams>,
  node: string,
  state: string,
): TraceEventOfKind<'state'>[] =>
  run.events.filter(
    (e): e is TraceEventOfKind<'state'> => e.kind === 'state' && e.node === node && e.state === state,
  );

/**
 * Returns the time of the last event worth drawing. Projections that merely poll for new events do not count.
 */
function findLastActivityUs(run: SimulationRun<EventSourcingParams>): number {
  let at = 0;
  const subscribeIds = new Set<number>();
  for (const event of run.events) {
    if (event.kind === 'send' && event.type === 'Subscribe') subscribeIds.add(event.id);
    else if ((event.kind === 'deliver' || event.kind === 'drop') && subscribeIds.has(event.id)) continue;
    else if (event.kind !== 'fault') at = event.at;
  }
  return at;
}
