import type { NodeContext } from '@quorum/sim';
import { createRandomStream } from '@quorum/sim';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import type { TableCapacityParams } from './params.ts';

/**
 * Draws the random attributes of requests. Each attribute has its own stream and is drawn once per request,
 * so two table configurations see the same arrival times, keys, operations and item sizes.
 */
export interface TableRequestSampler {
  /** Returns the time until the next request, or undefined if there are no more. */
  drawGapUs(): number | undefined;
  drawKey(): number;
  drawSuffix(): number;
  drawIsWrite(): boolean;
  drawIndexKey(): number;
  /** Sizes from an unbounded distribution are capped at DynamoDB's maximum item size. */
  drawSizeKb(): number;
  /** Places items in the hash key space. */
  readonly hashRng: () => number;
  readonly indexHashRng: () => number;
  /** Supplies uniform values for backoff jitter. */
  readonly jitterRng: () => number;
}

export function createTableRequestSampler(ctx: NodeContext<TableCapacityParams>): TableRequestSampler {
  const { params } = ctx;
  const seed = ctx.randomInt(0, 2 ** 31 - 1);
  const createStream = (name: string) => createRandomStream(seed, name);
  const [keyRng, suffixRng, kindRng, sizeRng] = [
    createStream('keys'),
    createStream('suffixes'),
    createStream('kinds'),
    createStream('sizes'),
  ];
  const drawKey = params.skew.start(params.keys);
  const drawIndexKey = params.indexKeys > 1 ? params.indexSkew.start(params.indexKeys) : () => 0;
  const indexKeyRng = createStream('index keys');
  const hasFixedSize = params.itemSize.text.startsWith('fixed:');
  return {
    drawGapUs: params.arrivals.start(createStream('arrivals')),
    drawKey: () => drawKey(keyRng),
    drawSuffix: params.suffixes === 1 ? () => 0 : () => Math.floor(suffixRng() * params.suffixes),
    drawIsWrite:
      params.writeShare >= 1
        ? () => true
        : params.writeShare <= 0
          ? () => false
          : () => kindRng() < params.writeShare,
    drawIndexKey: () => drawIndexKey(indexKeyRng),
    drawSizeKb: hasFixedSize
      ? () => params.itemSize.mean
      : () => Math.min(DYNAMODB_CAPACITY_LIMITS.itemMax.value, params.itemSize.sample(sizeRng)),
    hashRng: createStream('places'),
    indexHashRng: createStream('index places'),
    jitterRng: createStream('jitter'),
  };
}
