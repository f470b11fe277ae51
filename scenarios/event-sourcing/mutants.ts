import type { Mutant } from '@quorum/sim';
import { type StoredAccountEvent, upcastEvent } from './domain.ts';
import { createCommandHandlerProtocol } from './handler.ts';
import { DEFAULT_COMMAND_HANDLER_RULES } from './handler-state.ts';
import type { eventSourcingParams } from './params.ts';
import { createProjectionProtocol } from './projection.ts';
import { DEFAULT_PROJECTION_RULES } from './projection-state.ts';
import { createEventStoreProtocol, DEFAULT_EVENT_STORE_RULES } from './store.ts';

/** A faulty upcaster that skips every event written in an older schema. */
const upcastCurrentSchemaOnly = (event: StoredAccountEvent) =>
  event.schema === 2 ? upcastEvent(event) : undefined;

const MAILER_RULES = { ...DEFAULT_PROJECTION_RULES, sendsReceipts: true };

/** Each mutant removes one rule from the correct implementation. */
export const mutants: Readonly<Record<string, Mutant<typeof eventSourcingParams>>> = {
  'no-expected-version': {
    description: 'the store accepts an append without checking the expected version',
    breaks: 'no overdrafts',
    roles: { store: createEventStoreProtocol({ ...DEFAULT_EVENT_STORE_RULES, onVersionMismatch: 'append' }) },
    preset: 'concurrency-conflict',
  },
  overwrites: {
    description: 'the store uses an unconditional put, so a later writer overwrites an earlier event',
    breaks: 'append-only log',
    roles: {
      store: createEventStoreProtocol({ ...DEFAULT_EVENT_STORE_RULES, onVersionMismatch: 'overwrite' }),
    },
    preset: 'concurrency-conflict',
  },
  'retries-without-revalidating': {
    description:
      'after a version conflict, the handler retries the same event without revalidating the command',
    breaks: 'no overdrafts',
    roles: {
      handler: createCommandHandlerProtocol({
        ...DEFAULT_COMMAND_HANDLER_RULES,
        onConflict: 'append-anyway',
      }),
    },
    preset: 'concurrency-conflict',
  },
  'responds-before-append': {
    description: 'the handler responds to the client before the event is stored',
    breaks: 'responses match the log',
    roles: {
      handler: createCommandHandlerProtocol({ ...DEFAULT_COMMAND_HANDLER_RULES, respondsWhen: 'decided' }),
    },
    preset: 'concurrency-conflict',
  },
  'acknowledges-before-disk': {
    description: 'the store acknowledges an append before writing it to disk',
    breaks: 'append-only log',
    roles: { store: createEventStoreProtocol({ ...DEFAULT_EVENT_STORE_RULES, savesBeforeReplying: false }) },
    preset: 'store-crash',
  },
  'no-command-deduplication': {
    description: 'the handler does not check whether a command ID is already in the stream',
    breaks: 'idempotent commands',
    roles: {
      handler: createCommandHandlerProtocol({
        ...DEFAULT_COMMAND_HANDLER_RULES,
        deduplicatesCommands: false,
      }),
    },
    preset: 'store-crash',
  },
  'double-applies': {
    description: 'the projection applies every event it receives without checking its stream version',
    breaks: 'projections match the log',
    roles: { projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, isIdempotent: false }) },
    preset: 'projection-crash',
  },
  'checkpoint-first': {
    description: 'the projection saves its checkpoint before it applies the event',
    breaks: 'safe checkpoints',
    roles: {
      projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, checkpointTiming: 'before' }),
    },
    preset: 'projection-crash',
  },
  'never-resubscribes': {
    description: 'the projection subscribes once and never recovers lost events',
    breaks: 'projections catch up',
    roles: { projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, resubscribes: false }) },
    preset: 'append-and-project',
    settings: { loss: 0.15 },
  },
  'snapshot-off-by-one': {
    description: 'a snapshot is labeled with a version that is one too low',
    breaks: 'snapshots match the log',
    roles: {
      handler: createCommandHandlerProtocol({ ...DEFAULT_COMMAND_HANDLER_RULES, snapshotVersionOffset: -1 }),
    },
    preset: 'snapshot',
  },
  'snapshot-without-tail': {
    description: 'the handler treats a snapshot as current and ignores the events after it',
    breaks: 'snapshots match the log',
    roles: {
      handler: createCommandHandlerProtocol({
        ...DEFAULT_COMMAND_HANDLER_RULES,
        readsEventsAfterSnapshot: false,
      }),
    },
    preset: 'snapshot',
  },
  'replay-resends-emails': {
    description:
      'the mailer resends emails during a replay, after the provider’s idempotency keys have expired',
    breaks: 'no side effects on replay',
    roles: { mailer: createProjectionProtocol({ ...MAILER_RULES, suppressesMailOnReplay: false }) },
    preset: 'replay',
    settings: { idempotencyKeyTtl: 60 },
  },
  'new-key-per-retry': {
    description: 'each email retry uses a new idempotency key, so the provider cannot detect duplicates',
    breaks: 'no duplicate emails',
    roles: { mailer: createProjectionProtocol({ ...MAILER_RULES, idempotencyKeySource: 'fresh' }) },
    preset: 'replay',
    settings: { loss: 0.2 },
  },
  'reads-the-clock': {
    description: 'the projection timestamps rows with its own clock instead of the event time',
    breaks: 'deterministic replay',
    roles: { projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, timestampSource: 'own' }) },
    preset: 'replay',
  },
  'drops-v1': {
    description: 'events in the old schema are skipped instead of upcast',
    breaks: 'old events are upcast',
    roles: {
      handler: createCommandHandlerProtocol({
        ...DEFAULT_COMMAND_HANDLER_RULES,
        upcast: upcastCurrentSchemaOnly,
      }),
      projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, upcast: upcastCurrentSchemaOnly }),
    },
    preset: 'upcast',
  },
  'ignores-version': {
    description: 'the read model responds immediately, ignoring the version that the client requested',
    breaks: 'read-your-writes',
    roles: {
      projection: createProjectionProtocol({ ...DEFAULT_PROJECTION_RULES, waitsForMinVersion: false }),
    },
    preset: 'projection-lag',
    settings: { wait: true },
  },
};

export const mailerProtocol = createProjectionProtocol(MAILER_RULES);
