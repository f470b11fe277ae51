import type { OperationValue } from '@quorum/sim';
import { setStateLabel } from '@quorum/sim';

/**
 * One key-value store with three replication protocols. All of them share the client protocol:
 *
 *    Request  client → replica   A put or a get, with what the session has seen so far.
 *    Answer   replica → client   The result, with what the session has now seen.
 *
 * A replica that is behind the session delays the request until it has caught up. This is how guarantees
 * follow a client between replicas (Terry et al., Session guarantees for weakly consistent replicated data,
 * PDIS 1994).
 *
 * Linearizable (majority-replica.ts) follows Attiya, Bar-Noy & Dolev (J. ACM 1995), with multiple writers as
 * in Lynch & Shvartsman (FTCS 1997).
 *    Query    coordinator → all       Asks for the newest version of a key.
 *    Newest   replica → coordinator   Returns that version.
 *    Store    coordinator → all       Stores a put, or writes back the result of a get.
 *    Stored   replica → coordinator   Confirms that the version is durable.
 *
 * Sequential (sequenced-replica.ts) uses a sequencer and local reads, as in Attiya & Welch, Sequential
 * consistency versus linearizability (ACM TOCS 1994), §4.
 *    Forward  replica → sequencer   Asks for a put to be sequenced.
 *    Log      sequencer → replica   Carries the next log entries.
 *    Have     replica → sequencer   Reports the length of the replica's log.
 *
 * Causal, eventual, and the session guarantees (lazy-replica.ts) send each write to every replica after a lag
 * and retry until it is acknowledged (direct mail in Demers et al., PODC 1987). The higher timestamp wins.
 * With causal consistency, a write waits for its dependencies (Ahamad et al. 1995; Lloyd et al., COPS, SOSP
 * 2011).
 *    Update   replica → replica   Carries one write with its timestamp and dependencies.
 *    Got      replica → replica   Acknowledges the update.
 */
export interface SessionRequest {
  readonly type: 'Request';
  readonly serial: number;
  readonly f: 'put' | 'get';
  readonly key: string;
  readonly value: OperationValue;
  readonly requirements: SessionCatchUpRequirements;
}

export interface SessionResponse {
  readonly type: 'Answer';
  readonly serial: number;
  readonly value: OperationValue;
  /** The timestamp of the version that was written or read. */
  readonly stamp: LamportStamp;
  readonly observed: Partial<Pick<SessionCatchUpRequirements, 'position' | 'dependencies'>>;
}

/** What a session has seen, which a replica must catch up with before it serves the session. */
export interface SessionCatchUpRequirements {
  /** The highest Lamport counter that the session has seen. */
  readonly count: number;
  /** For sequential consistency, the length of the log prefix that the session has seen. */
  readonly position: number;
  /** For causal consistency, how many writes of each replica the session has seen or depends on. */
  readonly dependencies: DependencyVector;
  /** For session guarantees, the oldest version of the requested key that may be returned. */
  readonly minStamp: LamportStamp;
}

export type DependencyVector = Readonly<Record<string, number>>;

/** A Lamport timestamp, ordered by counter and then by the name of the replica that issued it. */
export interface LamportStamp {
  readonly count: number;
  readonly by: string;
}

export const ZERO_LAMPORT_STAMP: LamportStamp = { count: 0, by: '' };
export const isLaterLamportStamp = (a: LamportStamp, b: LamportStamp): boolean =>
  a.count > b.count || (a.count === b.count && a.by > b.by);

export interface LamportStampedValue {
  readonly stamp: LamportStamp;
  readonly value: OperationValue;
}
export const UNWRITTEN_VERSION: LamportStampedValue = { stamp: ZERO_LAMPORT_STAMP, value: null };

export type VersionedKeyValueStore = Readonly<Record<string, LamportStampedValue>>;

/** Formats a store as `x=3 y=1`, with the keys sorted. */
export const formatStoreContents = (
  store: Readonly<Record<string, { readonly value: OperationValue }>>,
): string =>
  Object.entries(store)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, { value }]) => `${key}=${value}`)
    .join(' ');

/** The timeline state label for a replica that holds data. */
export const REPLICA_CONTENTS_LABEL = 'storing';
export const setStoreContentsLabel = (
  store: Readonly<Record<string, { readonly value: OperationValue }>>,
) => {
  const contents = formatStoreContents(store);
  return contents === '' ? setStateLabel('empty') : setStateLabel(REPLICA_CONTENTS_LABEL, contents);
};
