/** The two halves of cache-aside: application servers that read and fill, and a writer that invalidates. */

import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import type { SingleKeyParams } from '../params.ts';
import {
  CACHE_NODE_ID,
  type CacheMessage,
  DATABASE_NODE_ID,
  FIRST_READ_MS,
  hasWriter,
  KEY,
  logEvent,
  NEW_PRICE,
  RETRY_MS,
} from './messages.ts';

interface PendingCacheRead {
  readonly id: number;
  readonly startUs: number;
  /** After a miss, the read waits for a database query, a retry timer, or the cache's reply to the retry. */
  readonly waitsFor?: 'query' | 'timer' | 'cache';
}

interface CacheClientState {
  /** The reads that have not been answered. */
  readonly pendingReads: readonly PendingCacheRead[];
  readonly hasPendingStall: boolean;
}

type CacheClientTimer = 'read' | 'retry' | 'fill';
type AppResult = HandlerResult<CacheClientState, CacheMessage, CacheClientTimer>;
type RowMessage = Extract<CacheMessage, { type: 'Row' }>;

const isWaiting = (reads: CacheClientState['pendingReads']) => reads.some(({ waitsFor }) => waitsFor);

function startWaiting(
  state: CacheClientState,
  request: number,
  waitsFor: PendingCacheRead['waitsFor'],
): AppResult {
  const pendingReads = state.pendingReads.map((read) => (read.id === request ? { ...read, waitsFor } : read));
  return [
    { ...state, pendingReads },
    ...(isWaiting(pendingReads) && !isWaiting(state.pendingReads) ? [setStateLabel('waiting')] : []),
  ];
}

function answerReads(
  state: CacheClientState,
  answered: CacheClientState['pendingReads'],
  { price, isExpired = false }: { price: number; isExpired?: boolean },
  { params, uptimeUs }: NodeContext<SingleKeyParams>,
): AppResult {
  if (answered.length === 0) return [state];
  const pendingReads = state.pendingReads.filter((read) => !answered.includes(read));
  return [
    { ...state, pendingReads },
    ...answered.flatMap(({ id, startUs }) => [
      logEvent(`answers with ${isExpired ? 'the expired ' : ''}$${price}`, {
        eventType: 'answer',
        price,
        latencyUs: uptimeUs - startUs,
        isExpired,
      }),
      ...(hasWriter(params) ? [recordReturn(id, 'ok', price)] : []),
    ]),
    ...(isWaiting(state.pendingReads) && !isWaiting(pendingReads) ? [setStateLabel('idle')] : []),
  ];
}

function fillCache(state: CacheClientState, row: RowMessage, ctx: NodeContext<SingleKeyParams>): AppResult {
  const answered = state.pendingReads.filter(({ id, waitsFor }) =>
    ctx.params.protection === 'coalescing' ? waitsFor === 'query' : id === row.request,
  );
  return [
    ...answerReads(state, answered, row, ctx),
    send(CACHE_NODE_ID, { type: 'Set', price: row.price, lease: row.lease }),
  ];
}

export const appProtocol: Protocol<
  CacheClientState,
  CacheMessage,
  CacheClientTimer,
  SingleKeyParams,
  'Hit' | 'Miss' | 'Wait' | 'Row'
> = {
  start(ctx) {
    const { requests, servers, interval } = ctx.params;
    const index = ctx.nodesWithRole('app').indexOf(ctx.nodeId);
    const delaysUs = Array.from(
      { length: requests },
      (_, i) => (FIRST_READ_MS + i * interval) * US_PER_MS - ctx.uptimeUs,
    ).filter((delayUs, i) => i % servers === index && delayUs > 0);
    return [
      { pendingReads: [], hasPendingStall: index === 0 },
      setStateLabel('idle'),
      ...delaysUs.map((delayUs) => scheduleUncancelableTimer('read', delayUs)),
    ];
  },
  onMessage: {
    Hit: (state, hit, _, ctx) =>
      answerReads(
        state,
        state.pendingReads.filter(({ id }) => id === hit.request),
        hit,
        ctx,
      ),
    Miss: (state, { request, lease }, _, { params }) => [
      ...startWaiting(state, request, 'query'),
      params.protection === 'coalescing' && isWaiting(state.pendingReads)
        ? addTraceNote('misses and waits for its running query')
        : send(DATABASE_NODE_ID, { type: 'Query', request, lease }),
    ],
    Wait(state, { request }) {
      // A duplicated reply must not start a second retry loop.
      const read = state.pendingReads.find(({ id }) => id === request);
      if (!read || read.waitsFor === 'timer' || read.waitsFor === 'query') return [state];
      return [
        ...startWaiting(state, request, 'timer'),
        scheduleUncancelableTimer('retry', RETRY_MS * US_PER_MS, request),
      ];
    },
    Row(state, row, _, ctx) {
      const stallUs = state.hasPendingStall ? ctx.sampleUs(ctx.params.stall) : 0;
      if (stallUs === 0) return fillCache(state, row, ctx);
      return [
        { ...state, hasPendingStall: false },
        addTraceNote(`reads $${row.price} from the database and stalls`),
        setStateLabel('stalled'),
        setTimer('fill', stallUs, row),
      ];
    },
  },
  userRequests: { timer: 'read', operations: ['get'], isIdle: () => true },
  onTimer: {
    read(state, ctx) {
      const id = ctx.nextId();
      return [
        { ...state, pendingReads: [...state.pendingReads, { id, startUs: ctx.uptimeUs }] },
        ...(hasWriter(ctx.params) ? [recordInvocation(id, 'get', KEY)] : []),
        send(CACHE_NODE_ID, { type: 'Get', request: id }),
      ];
    },
    retry: (state, _, request) => [
      ...startWaiting(state, request as number, 'cache'),
      send(CACHE_NODE_ID, { type: 'Get', request: request as number }),
    ],
    fill: (state, ctx, row) => fillCache(state, row as RowMessage, ctx),
  },
};

interface PriceWriterState {
  /** The id of the write in progress. */
  readonly pendingOperationId?: number;
}

/** A writer that deletes the key first takes this long to commit, which is when a reader can refill it. */
const TRANSACTION_MS = 80;

const updateDatabase = send<CacheMessage>(DATABASE_NODE_ID, { type: 'Update' });
const deleteKey = send<CacheMessage>(CACHE_NODE_ID, { type: 'Delete' });
const finishWrite = ({
  pendingOperationId,
}: PriceWriterState): HandlerResult<PriceWriterState, CacheMessage, never> =>
  pendingOperationId === undefined
    ? [{}]
    : [{}, recordReturn(pendingOperationId, 'ok'), setStateLabel('idle')];

/** Writes once and never retries, so a crash or a lost message can leave the key cached. */
export const writerProtocol: Protocol<
  PriceWriterState,
  CacheMessage,
  'write' | 'update',
  SingleKeyParams,
  'Updated' | 'Deleted'
> = {
  start({ params, uptimeUs }) {
    const delayUs = params.writeAt * US_PER_MS - uptimeUs;
    return [{}, setStateLabel('idle'), ...(delayUs > 0 ? [setTimer('write', delayUs)] : [])];
  },
  onMessage: {
    Updated: (state, _, __, { params }) =>
      params.invalidate === 'after' ? [state, deleteKey] : finishWrite(state),
    Deleted: (state, _, __, { params }) =>
      params.invalidate === 'after'
        ? finishWrite(state)
        : [state, setTimer('update', TRANSACTION_MS * US_PER_MS)],
  },
  onTimer: {
    update: (state) => [state, updateDatabase],
    write(_, ctx) {
      const pendingOperationId = ctx.nextId();
      return [
        { pendingOperationId },
        recordInvocation(pendingOperationId, 'put', KEY, NEW_PRICE),
        setStateLabel('waiting'),
        ctx.params.invalidate === 'after' ? updateDatabase : deleteKey,
      ];
    },
  },
};
