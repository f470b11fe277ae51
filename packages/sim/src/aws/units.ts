import { DYNAMODB_CAPACITY_LIMITS } from './dynamodb.ts';

export type DynamoDbReadKind = 'eventual' | 'strong' | 'transactional';
export type DynamoDbWriteKind = 'standard' | 'transactional';

/**
 * Computes the capacity units of a DynamoDB read (AWS, "Read and write operations"). It costs one unit per 4
 * KB, rounded up, halved if eventually consistent and doubled if transactional. An empty item counts as one
 * block.
 */
export function computeDynamoDbReadUnits(sizeKb: number, kind: DynamoDbReadKind, round = Math.ceil): number {
  const blocks = Math.max(1, round(sizeKb / DYNAMODB_CAPACITY_LIMITS.readUnit.value));
  return kind === 'eventual' ? blocks / 2 : kind === 'transactional' ? blocks * 2 : blocks;
}

/** Computes the capacity units of a DynamoDB write: one per KB, rounded up, and doubled if transactional. */
export function computeDynamoDbWriteUnits(
  sizeKb: number,
  kind: DynamoDbWriteKind,
  round = Math.ceil,
): number {
  const blocks = Math.max(1, round(sizeKb / DYNAMODB_CAPACITY_LIMITS.writeUnit.value));
  return kind === 'transactional' ? blocks * 2 : blocks;
}
