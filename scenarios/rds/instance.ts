import { setStateLabel } from '@quorum/sim';
import { RDS_LIMITS } from '@quorum/sim/aws/rds';
import {
  DEFAULT_LOG_REPLICATION_RULES,
  type LogReplicationRules,
  type SeenRequestIds,
  type WriteAheadLog,
} from './log.ts';
import { listReadReplicas, type RdsParams } from './params.ts';
import type { RdsNodeContext, RdsNodeEffects, RdsNodeStep } from './protocol.ts';

/** The state that survives a crash. With mode=aurora, the log is stored on the storage nodes instead. */
export interface DbInstanceDurableState {
  readonly generation: number;
  readonly viewNumber: number;
  /** With mode=instance, the instances that hold every acknowledged commit. */
  readonly inSyncReplicas: readonly string[];
  readonly log: WriteAheadLog;
  /**
   * Recent request ids. They stand in for a TCP connection's deduplication, so that a duplicate of a rejected
   * request is never executed.
   */
  readonly seenRequests: SeenRequestIds;
  readonly wasPrimary: boolean;
}

type DbInstanceRole = 'starting' | 'replica' | 'promoting' | 'primary' | 'fenced';

export interface DbInstanceState {
  readonly role: DbInstanceRole;
  readonly disk: DbInstanceDurableState;
  /**
   * The last log record on this instance's disk. With mode=aurora, it is the last one released to the storage
   * nodes.
   */
  readonly flushedLsn: number;
  /** On a reader, the last log record that has been applied and is visible to reads. */
  readonly appliedLsn: number;
  /** On the primary, the last log record that has been acknowledged. */
  readonly committedLsn: number;
  /**
   * On the primary, the first record of its generation. No request is served until that record is committed.
   */
  readonly barrierLsn: number;
  readonly isReady: boolean;
  /** With mode=instance, whether commits wait for the standby. */
  readonly isSynchronous: boolean;
  readonly sentLsn: Readonly<Record<string, number>>;
  readonly ackedLsn: Readonly<Record<string, number>>;
  /**
   * The number of transactions that each asynchronous replica's link may carry now. It is negative after an
   * oversized group.
   */
  readonly sendCreditByReplica: Readonly<Record<string, number>>;
  /** On a replica, the last log position that the writer reported. */
  readonly writerLsn: number;
  /** On a reader, the most recent ReplicaLag measurement. */
  readonly lagSeconds: number;
  /** The uptime at which each replica was last heard from. `lastSentUs` is when it was last sent to. */
  readonly lastHeardUs: Readonly<Record<string, number>>;
  readonly lastSentUs: Readonly<Record<string, number>>;
  readonly pendingCommits: readonly {
    readonly operationId: number;
    readonly clientId: string;
    readonly lsn: number;
  }[];
  readonly leaseExpiresAtUs: number;
  readonly leaseRenewals: readonly { readonly renewalId: number; readonly sentAtUs: number }[];
  readonly lastProgressUs: number;
  readonly isRecovered: boolean;
  readonly logsByStorageNode: Readonly<Record<string, WriteAheadLog>>;
  /** The last read served and the role in which it was served. Only the property checks use it. */
  readonly lastRead: { readonly roleName: string; readonly operationId: number } | null;
}

export type DbInstanceTimer =
  | 'hello'
  | 'flushed'
  | 'resend'
  | 'stream'
  | 'renew'
  | 'lease'
  | 'apply'
  | 'lag'
  | 'promoted'
  | 'retry';

/** Each mutant changes one of these rules. */
export interface DbInstanceRules extends LogReplicationRules {
  /** Whether a commit is acknowledged only after the replicas that the mode requires have stored it. */
  readonly waitsForReplicas: boolean;
  /** Whether a primary stops serving when its lease expires. */
  readonly requiresLease: boolean;
  readonly standbyRejectsReads: boolean;
  /** Whether a promoted reader applies all the log it has received before it accepts writes. */
  readonly appliesLogBeforeOpening: boolean;
  /** With mode=aurora, the number of storage nodes that must acknowledge a write. */
  readonly writeQuorum: number;
}

export const DEFAULT_DB_INSTANCE_RULES: DbInstanceRules = {
  ...DEFAULT_LOG_REPLICATION_RULES,
  waitsForReplicas: true,
  requiresLease: true,
  standbyRejectsReads: true,
  appliesLogBeforeOpening: true,
  writeQuorum: RDS_LIMITS.auroraWrite.value,
};

export type DbInstanceHandlerResult = RdsNodeStep<DbInstanceState, DbInstanceTimer>;
export type DbInstanceEffects = RdsNodeEffects<DbInstanceTimer>;

/** Returns the state to write to disk. With mode=aurora, it excludes the log. */
export const getDbInstanceStateToPersist = (
  state: DbInstanceState,
  params: RdsParams,
): DbInstanceDurableState => (params.mode === 'aurora' ? { ...state.disk, log: [] } : state.disk);

/** Returns what an instance is called when it is not the writer. Only a standby cannot serve reads. */
export function getNonWriterRoleName(self: string, params: RdsParams): 'standby' | 'reader' | 'read replica' {
  if (listReadReplicas(params).includes(self)) return 'read replica';
  return params.mode === 'instance' ? 'standby' : 'reader';
}

export function showInstanceRole(state: DbInstanceState, ctx: RdsNodeContext): DbInstanceEffects {
  const { generation } = state.disk;
  if (state.role === 'replica') return [setStateLabel(getNonWriterRoleName(ctx.nodeId, ctx.params))];
  if (state.role === 'primary' && state.isReady)
    return [
      setStateLabel(
        ctx.params.mode === 'instance' && !state.isSynchronous ? 'primary without standby' : 'primary',
        `generation ${generation}`,
      ),
    ];
  return [setStateLabel(state.role === 'primary' ? 'promoting' : state.role)];
}

/** The in-memory state of an instance that has just started. */
export const INITIAL_DB_VOLATILE_STATE = {
  flushedLsn: 0,
  appliedLsn: 0,
  committedLsn: 0,
  barrierLsn: 0,
  isReady: false,
  isSynchronous: false,
  sentLsn: {},
  ackedLsn: {},
  sendCreditByReplica: {},
  writerLsn: 0,
  lagSeconds: 0,
  lastHeardUs: {},
  lastSentUs: {},
  pendingCommits: [],
  leaseExpiresAtUs: 0,
  leaseRenewals: [],
  lastProgressUs: 0,
  isRecovered: false,
  logsByStorageNode: {},
  lastRead: null,
} as const;
