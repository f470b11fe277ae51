import { choiceParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { DYNAMODB_REPLICATION_LIMITS } from '@quorum/sim/aws/dynamodb';
import { sharedDynamoDbReplicationParams } from '../params.ts';

export const dynamoDbTransactionParams = {
  ...sharedDynamoDbReplicationParams,
  amount: intParam({
    description: 'amount of each transfer, for copies=transactions',
    default: 10,
    min: 1,
    max: 100,
  }),
  opening: intParam({
    description: 'opening balance of accounts A, B and C, for copies=transactions',
    default: 100,
    min: 0,
    max: 10_000,
  }),
  tokens: choiceParam({
    description: 'whether a retry reuses the original client request token, for copies=transactions',
    choices: ['same', 'new'],
    default: 'same',
  }),
  tokenMinutes: numberParam({
    description: `${DYNAMODB_REPLICATION_LIMITS.tokenMinutes.description} (${DYNAMODB_REPLICATION_LIMITS.tokenMinutes.source}), for copies=transactions; this model counts from the start of the request`,
    default: DYNAMODB_REPLICATION_LIMITS.tokenMinutes.value,
    min: 0,
    max: 1440,
    unit: 'minutes',
  }),
} as const;

export type DynamoDbTransactionParams = ParamValues<typeof dynamoDbTransactionParams>;

/** The keys of the three account items, which are also their node IDs. */
export const ACCOUNT_IDS = ['A', 'B', 'C'];
