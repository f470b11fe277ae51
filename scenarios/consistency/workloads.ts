import type { NodeContext, OperationValue } from '@quorum/sim';
import { pickRandomElement } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { ConsistencyParams } from './params.ts';

/** The get or put that a client will issue next, chosen from what it has read so far. */
export interface PlannedSessionOperation {
  readonly f: 'put' | 'get';
  readonly key: string;
}

export interface SessionWorkloadProgress {
  /** The number of operations started so far. */
  readonly startedCount: number;
  /** The last value read for each key. */
  readonly lastValueByKey: Readonly<Record<string, OperationValue>>;
  readonly writtenKeys: readonly string[];
  /** The number of gets since the client last wrote or found a new key. */
  readonly consecutivePollCount: number;
}

const KEYS = ['x', 'y', 'z', 'u', 'v', 'w'];
/** A reader stops waiting for the post or the reply after this many gets. */
const MAX_POLLS = 9;
/** A reader that has seen the reply reads the post this many times. */
const POST_READS = 1;

export const getSessionClientIndex = (ctx: NodeContext<ConsistencyParams>): number =>
  Number(ctx.nodeId.slice(1)) - 1;

export function chooseNextSessionOperation(
  progress: SessionWorkloadProgress,
  ctx: NodeContext<ConsistencyParams>,
): PlannedSessionOperation | undefined {
  const { program, operations, clients } = ctx.params;
  const clientIndex = getSessionClientIndex(ctx);
  switch (program) {
    case 'mixed': {
      if (progress.startedCount >= operations) return undefined;
      const key = pickRandomElement(ctx, KEYS.slice(0, ctx.params.keys));
      const isWrite = ctx.random() < ctx.params.writes && clientIndex < ctx.params.writers;
      return { f: isWrite ? 'put' : 'get', key };
    }
    case 'flags':
      if (progress.startedCount >= operations) return undefined;
      return progress.startedCount % 2 === 0
        ? { f: 'put', key: getElementOrThrow(KEYS, clientIndex) }
        : { f: 'get', key: getElementOrThrow(KEYS, (clientIndex + 1) % clients) };
    case 'own':
      if (progress.startedCount >= operations) return undefined;
      return {
        f: progress.startedCount % 2 === 0 ? 'put' : 'get',
        key: getElementOrThrow(KEYS, clientIndex),
      };
    case 'reply':
      return chooseReplyOperation(progress, clientIndex);
  }
}

/**
 * The first client posts, the second replies once it sees the post, and the others read the post once they
 * see the reply.
 */
function chooseReplyOperation(
  progress: SessionWorkloadProgress,
  clientIndex: number,
): PlannedSessionOperation | undefined {
  if (clientIndex === 0) return progress.startedCount === 0 ? { f: 'put', key: 'post' } : undefined;
  if (clientIndex === 1) {
    if (progress.writtenKeys.includes('reply')) return undefined;
    if (progress.lastValueByKey.post != null) return { f: 'put', key: 'reply' };
    return progress.consecutivePollCount < MAX_POLLS ? { f: 'get', key: 'post' } : undefined;
  }
  if (progress.lastValueByKey.reply == null)
    return progress.consecutivePollCount < MAX_POLLS ? { f: 'get', key: 'reply' } : undefined;
  return progress.consecutivePollCount < POST_READS ? { f: 'get', key: 'post' } : undefined;
}
