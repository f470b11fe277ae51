import type { NodeContext, ProtocolMessage } from '@quorum/sim';
import type { LockParams } from './params.ts';

/**
 * A lock service with leases, and the storage that the lock protects. Sources: Gray & Cheriton, "Leases"
 * (SOSP 1989); Burrows, "The Chubby Lock Service" (OSDI 2006), section 2.4; Kleppmann, "How to do distributed
 * locking" (2016).
 *
 *   Acquire    client → server   Requests the lock. The lease is counted from when this is sent.
 *   Granted    server → client   Grants it, with a fencing token larger than any earlier one.
 *   Busy       server → client   Another client holds the lock.
 *   Renew      client → server   Asks to extend the lease.
 *   Renewed    server → client   Confirms the extension.
 *   Lost       server → client   The token is no longer current.
 *   Release    client → server   Gives up the lock.
 *   Elsewhere  server → client   This server is not the leader. It names the leader if it can.
 *   Read       client → storage  Carries the fencing token, like every storage request.
 *   Value      storage → client  Returns the value and its version.
 *   Write      client → storage  Stores a new value.
 *   Written    storage → client  Confirms the write.
 *   Fenced     storage → client  Rejects the request because a newer token has been seen.
 *
 * The servers replicate the lock with leader-based Paxos (Lamport 2001), using Prepare, Promise, Accept,
 * Accepted, Nack and Heartbeat. A majority must accept each change before the client is answered.
 */
export interface LockRecord {
  /** The fencing token of the latest grant, or 0 before the first. */
  readonly token: number;
  readonly holder: string | null;
  /** The request that the lock was granted to. */
  readonly requestId: number;
}

export interface AcceptedLockChange {
  readonly ballot: number;
  readonly seq: number;
  readonly lock: LockRecord;
}

type TypedMessage<T extends string, Body = unknown> = ProtocolMessage & { readonly type: T } & Readonly<Body>;

type AcquireLockMessage = TypedMessage<'Acquire', { requestId: number }>;
type RenewLeaseMessage = TypedMessage<'Renew', { requestId: number; token: number }>;
type ReleaseLockMessage = TypedMessage<'Release', { requestId: number; token: number }>;
export type MessageToLockServer =
  | AcquireLockMessage
  | RenewLeaseMessage
  | ReleaseLockMessage
  | TypedMessage<'Prepare', { ballot: number }>
  | TypedMessage<'Promise', { ballot: number; accepted: AcceptedLockChange }>
  | TypedMessage<'Accept', { accepted: AcceptedLockChange }>
  | TypedMessage<'Accepted', { ballot: number; seq: number }>
  | TypedMessage<'Nack', { promised: number }>
  | TypedMessage<'Heartbeat', { ballot: number }>;
export type MessageToLockClient =
  | TypedMessage<'Granted', { requestId: number; token: number }>
  | TypedMessage<'Busy', { requestId: number }>
  | TypedMessage<'Renewed', { requestId: number; token: number }>
  | TypedMessage<'Lost', { token: number }>
  | TypedMessage<'Elsewhere', { requestId: number; leader: string | null }>
  | TypedMessage<'Value', { requestId: number; version: number; value: number }>
  | TypedMessage<'Written', { requestId: number }>
  | TypedMessage<'Fenced', { requestId: number }>;
export type MessageToFencedStorage =
  | TypedMessage<'Read', { requestId: number; token: number }>
  /** `baseVersion` is the version that the value was computed from. It only serves to detect lost updates. */
  | TypedMessage<'Write', { requestId: number; token: number; baseVersion: number; value: number }>;
export type LockMessage = MessageToLockServer | MessageToLockClient | MessageToFencedStorage;

export const STORAGE_NODE_ID = 'storage';

/** Reads a node's monotonic clock. The `drift` parameter makes servers run fast and clients run slow. */
export const readDriftedClockUs = (ctx: NodeContext<LockParams>, role: 'server' | 'client'): number =>
  Math.round(ctx.uptimeUs * getClockRate(ctx.params, role));

/** Converts a duration on a node's drifting clock to the timer delay that it takes. */
export const convertDriftedToTimerDelayUs = (
  ctx: NodeContext<LockParams>,
  role: 'server' | 'client',
  clockUs: number,
): number => Math.ceil(Math.max(0, clockUs) / getClockRate(ctx.params, role));

const getClockRate = (params: LockParams, role: 'server' | 'client') =>
  1 + (role === 'server' ? params.drift : -params.drift) / 1e6;
