import type { HandlerResult, NodeContext, ProtocolEffect } from '@quorum/sim';
import type { RdsParams } from './params.ts';

/**
 * Amazon RDS and Aurora: how a write becomes durable, and how failover works.
 *
 *   Write, Read      caller → instance         Commits a group of transactions, or reads one row.
 *   Done, Value      instance → caller         Acknowledges the commit, or returns the row.
 *   Refused          instance → caller         Rejects the request, or reports that it is in doubt.
 *   Ship             writer → replicas         Sends log records, checked as in Raft's AppendEntries.
 *   Ack              replicas → writer         Confirms that the log is on disk up to an LSN.
 *   Renew, Lease     writer ↔ rds              Renews the lease, counted from when Renew was sent.
 *   Ask, View        writer ↔ rds              Removes or restores the in-sync standby (mode=instance).
 *   Hello, Assign    restarted instance ↔ rds  Asks for and assigns the instance's role.
 *   Fence, Position  rds or writer ↔ others    Rejects older generations and reports the local log.
 *   Promote(d)       rds ↔ instance            Makes the instance the writer of a generation.
 *   Point(ed)        rds ↔ dns                 Updates the endpoints.
 *   Resolve(d)       caller ↔ dns              Looks up an endpoint. The answer has a TTL.
 *   Who, Role        proxy ↔ instance          Asks whether the instance accepts writes.
 *
 * Sources: RDS User Guide (Concepts.MultiAZ.Failover, multi-az-db-clusters-concepts, USER_ReadRepl); AWS
 * Database Blog, "Amazon RDS Under the Hood: Multi-AZ" (an external observer decides) and "Multi-AZ with two
 * readable standbys: Under the hood"; Verbitski et al., Amazon Aurora, SIGMOD 2017, §2 and §4. AWS does not
 * publish its protocol. Generations, the lease, and the record that opens a generation are one way to build a
 * correct one (Gray & Cheriton 1989; Ongaro & Ousterhout 2014, §5.4.2).
 */
export interface WalRecord {
  /** The log sequence number, which starts at 1 and has no gaps. */
  readonly lsn: number;
  /** The generation of the writer that created the record. Every failover starts a new generation. */
  readonly generation: number;
  /** The id of the caller's request, or 0 for the record that opens a generation. */
  readonly op: number;
  readonly transactionCount: number;
  /** The row that the record sets to `value`. It is empty for a group of application transactions. */
  readonly key: string;
  readonly value: number;
  /** The writer's uptime when it created the record, in µs. */
  readonly at: number;
}

export interface RdsEndpoints {
  readonly version: number;
  readonly writer: string;
  readonly readers: readonly string[];
}

export type RdsMessage =
  | {
      readonly type: 'Write';
      readonly op: number;
      readonly transactionCount: number;
      readonly key: string;
      readonly value: number;
    }
  | { readonly type: 'Done'; readonly op: number }
  | { readonly type: 'Read'; readonly op: number; readonly key: string }
  | { readonly type: 'Value'; readonly op: number; readonly value: number | null; readonly lsn: number }
  | { readonly type: 'Refused'; readonly op: number; readonly isInDoubt: boolean }
  | {
      readonly type: 'Ship';
      readonly generation: number;
      readonly prevLsn: number;
      readonly prevGeneration: number;
      readonly records: readonly WalRecord[];
      /** The end of the writer's own log, from which a replica can tell that it is behind. */
      readonly writerLsn: number;
    }
  | { readonly type: 'Ack'; readonly generation: number; readonly lsn: number; readonly isAccepted: boolean }
  | {
      readonly type: 'Renew';
      readonly generation: number;
      readonly renewalId: number;
      readonly live: readonly string[];
    }
  | { readonly type: 'Lease'; readonly generation: number; readonly renewalId: number }
  | {
      readonly type: 'Ask';
      readonly generation: number;
      readonly view: number;
      readonly isSynchronous: boolean;
    }
  | {
      readonly type: 'View';
      readonly generation: number;
      readonly view: number;
      readonly inSync: readonly string[];
    }
  | { readonly type: 'Hello'; readonly generation: number }
  | {
      readonly type: 'Assign';
      readonly generation: number;
      readonly writer: string;
      readonly view: number;
      readonly inSync: readonly string[];
    }
  | { readonly type: 'Fence'; readonly generation: number }
  | {
      readonly type: 'Position';
      readonly generation: number;
      readonly log: readonly WalRecord[];
    }
  | {
      readonly type: 'Promote';
      readonly generation: number;
      readonly view: number;
      readonly inSync: readonly string[];
    }
  | { readonly type: 'Promoted'; readonly generation: number }
  | { readonly type: 'Point'; readonly record: RdsEndpoints }
  | { readonly type: 'Pointed'; readonly version: number }
  | { readonly type: 'Who' }
  | { readonly type: 'Role'; readonly isWritable: boolean }
  | { readonly type: 'Resolve'; readonly isReaderEndpoint: boolean }
  | { readonly type: 'Resolved'; readonly isReaderEndpoint: boolean; readonly addresses: readonly string[] };

export type RdsNodeContext = NodeContext<RdsParams>;
export type RdsNodeEffects<T extends string> = ProtocolEffect<RdsMessage, T>[];
export type RdsNodeStep<S, T extends string> = HandlerResult<S, RdsMessage, T>;

export const RDS_CONTROL_PLANE_NODE = 'rds';
export const DNS_NODE = 'dns';
export const RDS_PROXY_NODE = 'proxy';
