import type { AnyProtocol, OperationValue } from '@quorum/sim';
import {
  createScenarioEventHelpers,
  type HandlerResult,
  type NodeContext,
  type OperationRequest,
  type ProtocolMessage,
  send,
  sendResponse,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { ThroughputAllowance } from '@quorum/sim/aws/allowance';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import { computeDynamoDbReadUnits } from '@quorum/sim/aws/units';
import { getElementOrThrow } from '@quorum/util';
import * as z from 'zod';
import { SubmittedProgramError } from '../../../src/grader/program.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const { logEvent, matchEvent } = createScenarioEventHelpers<{
  readonly eventType: 'read';
  readonly keys: readonly string[];
  readonly units: number;
}>();

/** Returns the read capacity units that one item costs. Every item is 1 KB. */
export const getItemReadUnits = (consistent: boolean): number =>
  computeDynamoDbReadUnits(1, consistent ? 'strong' : 'eventual');

interface TableState {
  /** The price history of each item, with the time from which every replica has each price. */
  readonly priceHistoryByItem: Map<
    string,
    { readonly value: OperationValue; readonly replicatedAtUs: number }[]
  >;
  /**
   * How many consecutive calls for these keys went unanswered. It never reaches three, so a solution that
   * retries cannot fail by bad luck.
   */
  readonly ignoredCounts: Map<string, number>;
  readonly partitionAllowances: readonly ThroughputAllowance[];
}
type TableContext = NodeContext<{
  readonly hot: boolean;
  readonly hotStart: number;
  readonly hotSeconds: number;
  readonly hotPartition: number;
  readonly silent: number;
}>;

/** This is an assumption. It is far above typical replica lag so that a short run encounters stale reads. */
const REPLICA_LAG_RANGE_MS = [100, 900] as const;

const id = z.union([z.number(), z.string()]);
const consistent = z.boolean().default(false);
const key = z.string().min(1).max(100);
const requestSchemas = {
  GetItem: z.object({ id, key, consistent }),
  BatchGetItem: z.object({
    id,
    keys: z
      .array(key)
      .min(1)
      .max(100)
      .refine((keys) => new Set(keys).size === keys.length, 'keys must be unique'),
    consistent,
  }),
};
type ReadRequest = z.infer<(typeof requestSchemas)[keyof typeof requestSchemas]>;

function handleRead(
  state: TableState,
  call: ReadRequest,
  from: string,
  ctx: TableContext,
): HandlerResult<TableState, ProtocolMessage> {
  const keys = 'key' in call ? [call.key] : call.keys;
  const ignoredCount = state.ignoredCounts.get(keys.join()) ?? 0;
  const isSilent = ignoredCount < 2 && ctx.random() < ctx.params.silent;
  state.ignoredCounts.set(keys.join(), isSilent ? ignoredCount + 1 : 0);
  if (isSilent)
    return [
      state,
      logEvent(`does not respond to a read of ${keys.join(', ')}`, { eventType: 'read', keys, units: 0 }),
    ];
  const unitsPerItem = getItemReadUnits(call.consistent);
  const items: { key: string; value: OperationValue }[] = [];
  const unprocessed: string[] = [];
  for (const key of keys) {
    const partition = getElementOrThrow(state.partitionAllowances, key.length % 2);
    if (!partition.has(unitsPerItem)) {
      unprocessed.push(key);
      continue;
    }
    partition.take(unitsPerItem);
    const isUpToDate = call.consistent || ctx.random() < 0.5;
    const version = state.priceHistoryByItem
      .get(key)
      ?.findLast(({ replicatedAtUs }) => isUpToDate || replicatedAtUs <= ctx.uptimeUs);
    if (version) items.splice(ctx.randomInt(0, items.length), 0, { key, value: version.value });
  }
  const units = (keys.length - unprocessed.length) * unitsPerItem;
  const result =
    units === 0
      ? { type: 'Throttled' }
      : 'key' in call
        ? { type: 'Item', key: call.key, value: items[0]?.value ?? null }
        : { type: 'Items', items, unprocessed };
  const consistencyText = `${call.consistent ? 'strongly' : 'eventually'} consistent`;
  const throttledText = unprocessed.length > 0 ? ` and throttles ${unprocessed.join(', ')}` : '';
  return [
    state,
    logEvent(`receives a read of ${keys.join(', ')} (${consistencyText})${throttledText}`, {
      eventType: 'read',
      keys,
      units,
    }),
    send(from, { ...result, id: call.id }),
  ];
}

/**
 * Returns the partition whose capacity the batch job uses up in the current second. After the first
 * partition, the job rests for one second and then spends one second on the other.
 */
function findHotPartition({ params, uptimeUs }: TableContext): number | undefined {
  const elapsedSeconds = Math.round(uptimeUs / 1e6) - params.hotStart;
  if (!params.hot || elapsedSeconds < 0) return undefined;
  if (elapsedSeconds < params.hotSeconds) return params.hotPartition;
  return elapsedSeconds === params.hotSeconds + 1 ? 1 - params.hotPartition : undefined;
}

function startNextSecond(state: TableState, ctx: TableContext): HandlerResult<TableState, ProtocolMessage> {
  for (const partition of state.partitionAllowances) partition.tick();
  const hotPartition = findHotPartition(ctx);
  if (hotPartition !== undefined)
    getElementOrThrow(state.partitionAllowances, hotPartition).take(
      DYNAMODB_CAPACITY_LIMITS.partitionReads.value,
    );
  return [
    state,
    hotPartition === undefined
      ? setStateLabel('serving')
      : setStateLabel('throttling', 'one of two partitions'),
    setTimer('second', 1000 * US_PER_MS),
  ];
}

function handlePut(
  state: TableState,
  { key, value, serial }: OperationRequest,
  from: string,
  ctx: TableContext,
): HandlerResult<TableState, ProtocolMessage> {
  if (!ctx.nodesWithRole('client').includes(from))
    throw new SubmittedProgramError(
      `${from} has read-only access to the table. Use GetItem or BatchGetItem.`,
    );
  state.priceHistoryByItem.set(key, [
    ...(state.priceHistoryByItem.get(key) ?? []),
    { value, replicatedAtUs: ctx.uptimeUs + ctx.randomInt(...REPLICA_LAG_RANGE_MS) * US_PER_MS },
  ]);
  return [state, sendResponse(from, serial, null)];
}

const readProtocol = withMessageValidation(
  {
    start: (ctx) =>
      startNextSecond(
        {
          priceHistoryByItem: new Map(),
          ignoredCounts: new Map(),
          partitionAllowances: [0, 1].map(
            () => new ThroughputAllowance(DYNAMODB_CAPACITY_LIMITS.partitionReads.value, 0, 0),
          ),
        },
        ctx,
      ),
    onMessage: { GetItem: handleRead, BatchGetItem: handleRead },
    onTimer: { second: startNextSecond },
  },
  requestSchemas,
);

export const priceTableProtocol: AnyProtocol = {
  ...readProtocol,
  onMessage: { ...readProtocol.onMessage, Request: handlePut },
};
