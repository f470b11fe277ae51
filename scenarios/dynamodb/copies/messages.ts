import type { OperationValue } from '@quorum/sim';
import { send } from '@quorum/sim';

/**
 * The messages between an application and DynamoDB in all of the replication scenarios.
 *
 * - Request (app → DynamoDB) is one API call. `serial` identifies the operation and `attempt` counts its
 *   tries.
 * - Answer (DynamoDB → app) returns the result.
 * - Refusal (DynamoDB → app) gives the reason for a failure and may name the leader.
 */
export interface DynamoDbRequest {
  readonly type: 'Request';
  readonly serial: number;
  readonly attempt: number;
  /** The operation. `get` is a strongly consistent read, and `read` is an eventually consistent one. */
  readonly f: DynamoDbOperationName;
  readonly key: string;
  readonly value: OperationValue;
  /** The `ClientRequestToken` that makes a transaction idempotent. */
  readonly token: number;
}
/** Splits a multi-item key such as `A→B` or `A+B+C` into its item keys. */
export const splitMultiItemKey = (key: string): string[] => key.split(/[→+]/);

export type DynamoDbOperationName =
  | 'put'
  | 'get'
  | 'read'
  | 'query'
  | 'transfer'
  | 'transact-get'
  | 'get-each';

export interface DynamoDbResponse {
  readonly type: 'Answer';
  readonly serial: number;
  readonly attempt: number;
  readonly key: string;
  readonly value: OperationValue;
}

export interface DynamoDbRejection {
  readonly type: 'Refusal';
  readonly serial: number;
  readonly attempt: number;
  readonly reason: DynamoDbRejectionReason;
  readonly leader: string | null;
}
/**
 * After `unsure`, the operation may have taken effect. After any other reason, it has not. `elsewhere`
 * redirects to the leader.
 */
export type DynamoDbRejectionReason = 'elsewhere' | 'unavailable' | 'conflict' | 'condition' | 'unsure';

export type DynamoDbApiMessage = DynamoDbRequest | DynamoDbResponse | DynamoDbRejection;

export const sendDynamoDbResponse = (to: string, request: DynamoDbRequest, value: OperationValue) =>
  send<DynamoDbResponse>(
    to,
    { type: 'Answer', serial: request.serial, attempt: request.attempt, key: request.key, value },
    request.f === 'put' || request.f === 'transfer' ? 'ok' : String(value ?? 'nil'),
  );

export const sendDynamoDbRejection = (
  to: string,
  request: DynamoDbRequest,
  reason: DynamoDbRejectionReason,
  leader: string | null = null,
) =>
  send<DynamoDbRejection>(
    to,
    { type: 'Refusal', serial: request.serial, attempt: request.attempt, reason, leader },
    leader ? `try ${leader}` : reason,
  );
