import { addTraceNote, type Protocol, send, setStateLabel, setTimer, withDurableState } from '@quorum/sim';
import { getHeartbeatIntervalUs } from '../params.ts';
import {
  type BrokerContext,
  type BrokerResult,
  type BrokerState,
  type BrokerTimer,
  commit,
  createLeadership,
  FETCH_WAIT_US,
  forgetRestartedFollowers,
  handleFetch,
  handleProduce,
  isLeader,
  releaseFetch,
  reviewIsr,
  updateLeadership,
} from './leader.ts';
import type { ReplicationParams } from './params.ts';
import {
  CONTROLLER_ID,
  type FetchResponse,
  formatRecords,
  INITIAL_METADATA,
  type KafkaReplicationMessage,
  type PartitionMetadata,
  type ReplicationRules,
} from './protocol.ts';

const EMPTY_BROKER: BrokerState = {
  log: [],
  highWatermark: 0,
  metadata: { leader: null, epoch: 0, isr: [], version: 0, incarnations: {} },
  incarnation: 0,
  leadership: null,
  fetchId: null,
  isRecovering: false,
};

const labelState = ({ leader, epoch, isr }: PartitionMetadata, id: string) =>
  leader === id
    ? setStateLabel('leader', `epoch ${epoch}`)
    : setStateLabel(isr.includes(id) ? 'in sync' : 'out of sync');

/** Sends the follower's next fetch, which is repeated if no response comes. */
function fetchFromLeader(state: BrokerState, ctx: BrokerContext): BrokerResult {
  const { log, metadata, incarnation } = state;
  if (metadata.leader === null || isLeader(state)) return [state];
  const id = ctx.nextId();
  const request = {
    id,
    incarnation,
    epoch: metadata.epoch,
    offset: log.length,
    lastEpoch: log.at(-1)?.epoch,
  };
  return [
    { ...state, fetchId: id },
    send(metadata.leader, { type: 'Fetch', ...request }),
    setTimer('fetch', FETCH_WAIT_US + ctx.params.latency.mean * 4000),
  ];
}

/** Adopts the controller's metadata, starting to lead or to follow if the role has changed. */
function applyMetadata(
  state: BrokerState,
  metadata: PartitionMetadata,
  ctx: BrokerContext,
  rules: ReplicationRules,
): BrokerResult {
  const isNewEpoch = metadata.epoch > state.metadata.epoch;
  const newLeadership = metadata.leader === ctx.nodeId ? createLeadership(state.log.length, ctx) : null;
  const next = {
    ...state,
    metadata,
    leadership: isNewEpoch ? newLeadership : state.leadership,
    isRecovering: false,
  };
  const label = labelState(metadata, ctx.nodeId);
  if (!isLeader(next))
    return isNewEpoch || state.isRecovering
      ? [...fetchFromLeader({ ...next, fetchId: null }, ctx), label]
      : [next, label];
  // A newer version settles the proposal, and a smaller ISR can commit records that were waiting.
  const proposedIsr = metadata.version > state.metadata.version ? null : next.leadership.proposedIsr;
  const leading = forgetRestartedFollowers({ ...next, fetchId: null }, state.metadata, ctx);
  return [...commit(updateLeadership(leading, { proposedIsr }), ctx, rules), label];
}

function appendFetched(
  state: BrokerState,
  response: FetchResponse,
  _from: string,
  ctx: BrokerContext,
): BrokerResult {
  if (response.id !== state.fetchId) return [state];
  const log = response.entries.length > 0 ? [...state.log, ...response.entries] : state.log;
  return fetchFromLeader({ ...state, log, highWatermark: Math.min(response.highWatermark, log.length) }, ctx);
}

/**
 * Creates a broker that holds one replica. Its log survives a crash, as the page cache survives the broker's
 * process. Kafka does not flush each write, so a power failure can lose more.
 */
export function createBrokerProtocol(
  rules: ReplicationRules,
): Protocol<
  BrokerState,
  KafkaReplicationMessage,
  BrokerTimer,
  ReplicationParams,
  'Produce' | 'Fetch' | 'Records' | 'NoRecords' | 'Diverged' | 'Metadata'
> {
  return withDurableState({
    start(ctx, disk): BrokerResult {
      const heartbeat = setTimer('heartbeat', 0);
      if (ctx.uptimeUs === 0)
        return [...applyMetadata(EMPTY_BROKER, INITIAL_METADATA, ctx, rules), heartbeat];
      const saved = (disk as BrokerState | undefined) ?? EMPTY_BROKER;
      const log = rules.keepsLogOnRestart ? saved.log : saved.log.slice(0, saved.highWatermark);
      return [
        { ...saved, log, incarnation: ctx.nextId(), fetchId: null, isRecovering: true },
        setStateLabel('out of sync'),
        heartbeat,
      ];
    },
    onMessage: {
      Produce: (state, { record }, from, ctx) =>
        isLeader(state) ? handleProduce(state, record, from, ctx, rules) : [state],
      Fetch: (state, request, from, ctx) =>
        isLeader(state) &&
        request.epoch === state.metadata.epoch &&
        request.incarnation === state.metadata.incarnations[from]
          ? handleFetch(state, request, from, ctx, rules)
          : [state],
      Records: appendFetched,
      NoRecords: appendFetched,
      Diverged(state, { id, endOffset }, _from, ctx) {
        if (id !== state.fetchId) return [state];
        const removed = state.log.slice(endOffset).map(({ record }) => record);
        const log = state.log.slice(0, endOffset);
        return [
          ...fetchFromLeader({ ...state, log, highWatermark: Math.min(state.highWatermark, endOffset) }, ctx),
          addTraceNote(`truncates ${formatRecords(removed)} to match the leader`),
        ];
      },
      Metadata(state, { metadata }, _from, ctx) {
        const isNews = metadata.version >= state.metadata.version + (state.isRecovering ? 0 : 1);
        const isRegistered = metadata.incarnations[ctx.nodeId] === state.incarnation;
        return isNews && isRegistered ? applyMetadata(state, metadata, ctx, rules) : [state];
      },
    },
    onTimer: {
      heartbeat: (state, ctx) => [
        ...(isLeader(state) ? reviewIsr(state, ctx, rules) : ([state] as const)),
        send(CONTROLLER_ID, {
          type: 'Heartbeat',
          incarnation: state.incarnation,
          version: state.isRecovering ? 0 : state.metadata.version,
        }),
        setTimer('heartbeat', getHeartbeatIntervalUs(ctx.params)),
      ],
      fetch: fetchFromLeader,
      releaseFetch(state, _ctx, data) {
        const { follower, id } = data as { follower: string; id: number };
        return isLeader(state) && state.leadership.followers[follower]?.heldFetch?.id === id
          ? releaseFetch(state, follower)
          : [state];
      },
    },
  });
}
