import type { OperationValue } from '@quorum/sim';
import type { HistoryOperation, IsolationLevel, TransactionAnomaly } from '@quorum/sim/checkers';
import type * as z from 'zod';
import type { MaelstromSettings } from './settings.ts';
import { formatJsonExcerpt, type MaelstromBody } from './wire.ts';

/** A request, the schema of its reply, and how both appear in the history and the timeline. */
export interface WorkloadRequest<R> {
  readonly body: MaelstromBody & { readonly type: string };
  /** The schema of the fields in `<type>_ok`. */
  readonly reply: z.ZodType<R>;
  readonly key?: string;
  readonly value?: OperationValue;
  formatResult?(reply: R): OperationValue;
  /** The reply to substitute for a "key does not exist" error, if that error is a normal result. */
  readonly missingKeyReply?: R;
}

/**
 * An operation in the history, with the messages that were exchanged. Its process has the form `c1@n0`,
 * meaning client and node.
 */
export interface WorkloadCall<R = unknown> extends HistoryOperation {
  readonly node: string;
  readonly return: number;
  /** Present exactly when the outcome is `ok`. */
  readonly reply?: R;
  /** The body of an error response. If there is neither an error nor a reply, the request timed out. */
  readonly error?: MaelstromBody;
}

/** A client sends one request at a time, always to the same node. */
export interface WorkloadClient {
  /** The client's zero-based index. */
  readonly index: number;
  readonly node: string;
  readonly random: () => number;
  send<R>(request: WorkloadRequest<R>): Promise<WorkloadCall<R>>;
  /** Retries a few times if necessary, and returns the last attempt. */
  sendWithRetries<R>(request: WorkloadRequest<R>): Promise<WorkloadCall<R>>;
}

export interface WorkloadViolation {
  readonly detail: string;
  readonly offendingOps: readonly HistoryOperation[];
  readonly isolationViolation?: IsolationViolation;
}

/** A transaction anomaly, and the requested level that prohibits it. */
export interface IsolationViolation {
  readonly isolation: IsolationLevel;
  readonly anomaly: TransactionAnomaly;
}

export interface WorkloadCheck {
  /** An `eventually` check applies only to a run that reached its end. */
  readonly kind: 'always' | 'eventually';
  readonly description: string;
  /** @throws SubmittedProgramError if the checker cannot decide the history. */
  findViolation(): WorkloadViolation | undefined;
}

/** The clients' side of one run. It records their responses and checks them. */
export interface WorkloadSession {
  /** A request that is sent to every node after `init`. */
  readonly setup?: WorkloadRequest<unknown>['body'];
  sendNextRequest(client: WorkloadClient): Promise<void>;
  /** Called once for each node after the recovery period. */
  readFinalState?(client: WorkloadClient): Promise<void>;
  readonly checks: Readonly<Record<string, WorkloadCheck>>;
  /** Returns the measurements that are specific to this workload. */
  computeMetrics?(): Record<string, number>;
  /** Returns an observation that is worth reporting but does not fail the run. */
  getWarning?(): string | undefined;
}

export interface MaelstromWorkload {
  readonly title: string;
  /** The settings for which this workload overrides `DEFAULT_MAELSTROM_SETTINGS`. */
  readonly defaults?: Partial<MaelstromSettings>;
  /** Whether all clients send every other request at the same moment, so that requests overlap even at a low rate. */
  readonly sendsBursts?: boolean;
  /** Whether the Gossip Glomers efficiency targets apply. */
  readonly hasEfficiencyTargets?: boolean;
  createSession(settings: MaelstromSettings): WorkloadSession;
}

export const defineSafetyCheck = (
  description: string,
  findViolation: WorkloadCheck['findViolation'],
): WorkloadCheck => ({
  kind: 'always',
  description,
  findViolation,
});
export const defineLivenessCheck = (
  description: string,
  findViolation: WorkloadCheck['findViolation'],
): WorkloadCheck => ({
  kind: 'eventually',
  description,
  findViolation,
});
export const createWorkloadViolation = (
  detail: string,
  ...offendingOps: HistoryOperation[]
): WorkloadViolation => ({ detail, offendingOps });

/** Returns the violation of the first item that has one. */
export function findFirstWorkloadViolation<T>(
  items: Iterable<T>,
  find: (item: T) => WorkloadViolation | false | undefined,
): WorkloadViolation | undefined {
  for (const item of items) {
    const result = find(item);
    if (result) return result;
  }
  return undefined;
}

/** Describes a request at the end of the run that failed even when it was retried. */
export const createFailedFinalReadViolation = (call: WorkloadCall): WorkloadViolation =>
  createWorkloadViolation(
    `${call.node} could not serve a ${call.f} at the end of the run. The last attempt ${call.error ? `got ${formatJsonExcerpt(call.error)}` : 'timed out'}.`,
    call,
  );
