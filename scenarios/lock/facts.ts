import { createScenarioEventHelpers } from '../../src/sim/trace-queries.ts';

/** Structured data attached to the lock scenario's trace events. */
type EventData =
  /** A lock server becomes leader. */
  | { readonly eventType: 'lead' }
  | { readonly eventType: 'grant'; readonly token: number }
  /** A leader extends a lease without asking the other servers. */
  | { readonly eventType: 'renew from memory' }
  /** A new leader waits for the existing lease to expire. */
  | { readonly eventType: 'wait out' }
  | { readonly eventType: 'release' }
  /** The holder stops because the lease has expired by its own clock. */
  | { readonly eventType: 'lapse' }
  /** The holder stops because too little of the lease is left for a write. */
  | { readonly eventType: 'hold back' }
  /** A write is sent after the lease expired. It writes `read` + 1. */
  | { readonly eventType: 'write late'; readonly token: number; readonly read: number }
  /** The storage rejects a write because it has seen a newer fencing token. */
  | { readonly eventType: 'fence'; readonly seen: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<EventData>();
