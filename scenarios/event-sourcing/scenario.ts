import { defineScenario, exemptWipedDisks, getNetworkConfig, NON_BYZANTINE_FAULTS } from '@quorum/sim';
import { describeNode } from './describe-node.ts';
import { createEventSourcingMetricsCollector, eventSourcingMetrics } from './metrics.ts';
import { mutants } from './mutants.ts';
import { eventSourcingParams, getEventSourcingRunLengthMs } from './params.ts';
import { eventSourcingPresentation } from './presentation.ts';
import { eventSourcingProperties } from './properties.ts';
import {
  BALANCE_PROJECTION_NODE,
  EVENT_STORE_NODE,
  MAIL_PROVIDER_NODE,
  MAILER_NODE,
  SNAPSHOT_CACHE_NODE,
} from './protocol.ts';
import { eventSourcingRoles } from './roles.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

export default defineScenario({
  id: 'event-sourcing',
  title: 'Event sourcing and CQRS',
  summary:
    'Bank accounts stored as event streams, with optimistic concurrency, projections, replay, and snapshots.',
  topic: 'patterns',
  sources: [
    'G. Young: CQRS Documents, 2010; Versioning in an Event Sourced System, 2017',
    'M. Fowler: Event Sourcing, 2005, and CQRS, 2011, martinfowler.com',
    'Kurrent (EventStoreDB) docs: appending events, expected revision, catch-up subscriptions, https://docs.kurrent.io',
    'AWS Prescriptive Guidance: Event sourcing pattern, https://docs.aws.amazon.com/prescriptive-guidance/latest/cloud-design-patterns/event-sourcing.html',
  ],
  params: eventSourcingParams,
  validateParams(params) {
    if (params.idempotencyKeyTtl < 1_000_000 && !params.mailer)
      return `idempotencyKeyTtl (${params.idempotencyKeyTtl} ms) sets how long the email provider keeps idempotency keys, so it requires mailer=on.`;
    const fullReadMs = params.history * params.readEvent;
    if (fullReadMs > params.timeout)
      return `timeout (${params.timeout} ms) must be longer than the time to read a whole stream (history × readEvent = ${fullReadMs} ms).`;
    return undefined;
  },
  presets: {
    'append-and-project': {
      title: 'Append events and query a projection',
      description:
        'Each command appends one event. The read model catches up shortly afterward, and each query waits for the version it needs.',
    },
    'concurrency-conflict': {
      title: 'Optimistic concurrency conflict',
      description:
        'Three concurrent withdrawals compete for a balance that covers only two. The store rejects stale appends, and those handlers reload and revalidate.',
      settings: { clients: 3, handlers: 3, operations: 1, gap: 4, withdraw: 1, amount: 'fixed:40' },
    },
    replay: {
      title: 'Rebuilding the read side by replay',
      description:
        'Both projections restart from position 0. The rebuilt view is identical, and no receipt is emailed twice.',
      settings: { mailer: true, rebuildAt: 480, clients: 1, handlers: 1, operations: 3, history: 3 },
    },
    snapshot: {
      title: 'A snapshot avoids replaying 40 events',
      description:
        'The first command reads the whole stream, and later ones start from a snapshot. When the cache crashes, commands get slower but stay correct.',
      settings: { history: 40, snapshotEvery: 2, readEvent: 1, operations: 3 },
      faults: [{ at: 420, fault: 'crash', nodes: ['snapshots'] }],
    },
    'projection-lag': {
      title: 'Projection lag hides a client’s own withdrawal',
      description:
        'The projection is slow, and the client reads without waiting for its own version. Compare with wait=on.',
      settings: {
        wait: false,
        apply: 'fixed:70',
        clients: 1,
        handlers: 1,
        operations: 3,
        withdraw: 1,
        amount: 'fixed:20',
      },
    },
    upcast: {
      title: 'Upcasting events from an old schema',
      description:
        'The stream was written in schema v1. Its events are upcast when they are read and are never rewritten.',
      settings: { history: 6, oldHistory: true, clients: 2, operations: 2 },
    },
    'projection-crash': {
      title: 'A projection crashes between checkpoints',
      description:
        'The projection resumes from its checkpoint, receives events that it already applied, and skips them.',
      settings: { operations: 3, checkpointEvery: 5, apply: 'fixed:16' },
      faults: [
        { at: 316, fault: 'crash', nodes: ['balances'] },
        { at: 480, fault: 'restart', nodes: ['balances'] },
      ],
    },
    'store-crash': {
      title: 'An append with an unknown outcome',
      description:
        'One response is lost, and then the store crashes during an append. Each time, the handler rereads the stream to see whether the event was stored.',
      settings: { disk: 'uniform:10:20', gap: 200, handlers: 2, operations: 1 },
      faults: [
        { at: 45, fault: 'cut', from: ['store'], to: ['h1'] },
        { at: 110, fault: 'heal' },
        { at: 255, fault: 'crash', nodes: ['store'] },
        { at: 330, fault: 'restart', nodes: ['store'] },
      ],
    },
    'two-withdrawals': {
      title: 'Two withdrawals race for one balance',
      description:
        'The balance covers only one withdrawal. The store rejects the second append, and its handler reloads and declines.',
      settings: { operations: 1, gap: 4, withdraw: 1, amount: 'fixed:70', think: 'fixed:30' },
    },
  },
  stories,
  vocabulary,
  roles: eventSourcingRoles,
  actors: (params) => [
    ...Array.from({ length: params.handlers }, (_, i) => ({ id: `h${i + 1}`, role: 'handler' })),
    ...(params.snapshotEvery > 0 ? [{ id: SNAPSHOT_CACHE_NODE, role: 'cache' }] : []),
    { id: EVENT_STORE_NODE, role: 'store' },
    { id: BALANCE_PROJECTION_NODE, role: 'projection' },
    ...(params.mailer
      ? [
          { id: MAILER_NODE, role: 'mailer' },
          { id: MAIL_PROVIDER_NODE, role: 'provider' },
        ]
      : []),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
  ],
  durationMs: getEventSourcingRunLengthMs,
  network: (params) => ({
    ...getNetworkConfig(params),
    disk: params.disk,
  }),
  targets: {
    appending: (world) =>
      world.listStates('handler').find(({ state }) => state.activeCommand?.phase === 'append')?.id,
  },
  exemptions: [
    exemptWipedDisks(
      /^(store|mailer|provider)$/,
      'Read models can be rebuilt, but the event log and the record of sent emails cannot, and one of them was erased.',
    ),
  ],
  faultModel: [...NON_BYZANTINE_FAULTS, 'delay'],
  properties: eventSourcingProperties,
  mutants,
  metrics: eventSourcingMetrics,
  createMetricsCollector: createEventSourcingMetricsCollector,
  warnings: [
    { metric: 'mailed_twice', text: 'duplicate emails' },
    { metric: 'stale_reads', text: 'stale reads' },
  ],
  describeNode,
  presentation: eventSourcingPresentation,
});
