import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  send,
  setStateLabel,
  setTimer,
  withDurableState,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import {
  createEqualRangeShards,
  findOpenShardForHashKey,
  hashPartitionKey,
  type KinesisShardInfo,
  mergeShardWithUpperNeighbor,
  type ReshardingRules,
  splitShard,
} from '../shards.ts';
import type { KclMessage, KinesisRecord, ShardLineage } from './messages.ts';
import type { KclParams } from './params.ts';

interface RecordedShard extends KinesisShardInfo {
  readonly records: readonly KinesisRecord[];
  /**
   * The number of records delivered to a consumer. The shard's iterator age is measured from the last of
   * them.
   */
  readonly readCount: number;
  /** The calendar second in which `getRecordsCallsThisSecond` GetRecords calls were counted. */
  readonly rateLimitSecond: number;
  readonly getRecordsCallsThisSecond: number;
}

interface KclSourceStreamState {
  readonly shards: readonly RecordedShard[];
  readonly wasResharded: boolean;
}

type StreamTimer = 'reshard' | 'report';
type StreamStep = HandlerResult<KclSourceStreamState, KclMessage, StreamTimer>;

const createEmptyShard = (info: KinesisShardInfo): RecordedShard => ({
  ...info,
  records: [],
  readCount: 0,
  rateLimitSecond: -1,
  getRecordsCallsThisSecond: 0,
});
const toLineage = ({ id, parents, open }: KinesisShardInfo): ShardLineage => ({ id, parents, open });

/** Creates a stream for small runs, which keeps every record individually. */
export function createKclSourceStreamProtocol(
  rules: ReshardingRules,
): Protocol<
  KclSourceStreamState,
  KclMessage,
  StreamTimer,
  KclParams,
  'PutRecord' | 'ListShards' | 'GetRecords'
> {
  const replaceShard = (state: KclSourceStreamState, shard: RecordedShard): KclSourceStreamState => ({
    ...state,
    shards: state.shards.map((s) => (s.id === shard.id ? shard : s)),
  });
  const showOpenShards = (state: KclSourceStreamState): ProtocolEffect<never, never> =>
    setStateLabel(
      'open',
      state.shards
        .filter((s) => s.open)
        .map((s) => s.id)
        .join(' '),
    );
  const sampleIteratorAges = (
    state: KclSourceStreamState,
    ctx: NodeContext<KclParams>,
  ): ProtocolEffect<never, never>[] =>
    state.shards.flatMap((s) => {
      if (s.records.length === 0 && !s.open) return [];
      const isBehind = s.readCount < s.records.length;
      if (!s.open && !isBehind) return [];
      const since = s.records[Math.max(0, s.readCount - 1)]?.at ?? ctx.uptimeUs;
      return [recordSample(`age ${s.id}`, isBehind ? Math.round((ctx.uptimeUs - since) / 1e4) / 100 : 0)];
    });

  return withDurableState({
    start(ctx, disk): StreamStep {
      const params = ctx.params;
      const state = (disk as KclSourceStreamState | undefined) ?? {
        shards: createEqualRangeShards(params.shards).map(createEmptyShard),
        wasResharded: false,
      };
      const untilReshardUs = Math.max(0, params.reshardAt * 1e6 - ctx.uptimeUs);
      return [
        state,
        showOpenShards(state),
        ...(params.reshard === 'none'
          ? []
          : [recordSample('open', state.shards.filter((s) => s.open).length)]),
        ...(params.reshard !== 'none' && !state.wasResharded ? [setTimer('reshard', untilReshardUs)] : []),
        setTimer('report', REPORT_INTERVAL_US),
      ];
    },
    onMessage: {
      PutRecord(state, message, from, ctx) {
        const shard =
          findOpenShardForHashKey(state.shards, hashPartitionKey(message.key)) ??
          getElementOrThrow(state.shards, -1);
        const record = { key: message.key, keyOrdinal: message.keyOrdinal, at: ctx.uptimeUs };
        const next = replaceShard(state, { ...shard, records: [...shard.records, record] });
        return [next, send(from, { type: 'Stored', requestId: message.requestId }, '')];
      },
      ListShards: (state, _m, from) => [
        state,
        send(from, { type: 'Shards', shards: state.shards.map(toLineage) }, ''),
      ],
      GetRecords(state, message, from, ctx) {
        const shard = state.shards.find((s) => s.id === message.shard);
        if (!shard) return [state];
        const rateLimitSecond = Math.floor(ctx.uptimeUs / 1e6);
        const calls = shard.rateLimitSecond === rateLimitSecond ? shard.getRecordsCallsThisSecond : 0;
        if (calls >= ctx.params.readsPerSecond)
          return [
            state,
            send(from, { type: 'Exceeded', shard: message.shard, requestId: message.requestId }, 'exceeded'),
          ];
        const records = shard.records.slice(message.from, message.from + ctx.params.maxRecords);
        const until = message.from + records.length;
        const end = !shard.open && until >= shard.records.length;
        const children = state.shards.filter((s) => s.parents.includes(message.shard)).map(toLineage);
        const next = replaceShard(state, {
          ...shard,
          readCount: Math.max(shard.readCount, until),
          rateLimitSecond,
          getRecordsCallsThisSecond: calls + 1,
        });
        const label = records.length > 0 ? formatRecordRange(message.from, until) : end ? 'end' : '';
        return [
          next,
          send(
            from,
            {
              type: 'Records',
              shard: message.shard,
              requestId: message.requestId,
              from: message.from,
              records,
              end,
              children: end ? children : [],
            },
            label,
          ),
        ];
      },
    },
    onTimer: {
      reshard(state, ctx): StreamStep {
        const operation = ctx.params.reshard;
        if (operation === 'none' || state.wasResharded) return [state];
        const first = getElementOrThrow(state.shards, 0).id;
        const applyReshard = operation === 'split' ? splitShard : mergeShardWithUpperNeighbor;
        const next = {
          shards: applyReshard(state.shards, first, createEmptyShard, rules),
          wasResharded: true,
        };
        const closed = state.shards.filter((s) => !next.shards.find((n) => n.id === s.id)?.open);
        const children = next.shards.slice(state.shards.length);
        const formatShardIds = (list: readonly KinesisShardInfo[]) => list.map((s) => s.id).join(' and ');
        return [
          next,
          showOpenShards(next),
          addTraceNote(
            `${operation === 'split' ? 'splits' : 'merges'} ${formatShardIds(closed)} into ${formatShardIds(children)} with ${countUnread(closed)} records still unread`,
          ),
          recordSample('open', next.shards.filter((s) => s.open).length),
        ];
      },
      report: (state, ctx) => [
        state,
        ...sampleIteratorAges(state, ctx),
        setTimer('report', REPORT_INTERVAL_US),
      ],
    },
  });
}

const REPORT_INTERVAL_US = 250_000;
const countUnread = (shards: readonly RecordedShard[]) =>
  shards.reduce((n, s) => n + s.records.length - s.readCount, 0);
export const formatRecordRange = (from: number, until: number): string =>
  until - from === 1 ? `#${until}` : `#${from + 1}–${until}`;
