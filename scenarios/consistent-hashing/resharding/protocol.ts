/**
 * Moves one key range from the old owner to the new one while clients use it. The old owner copies a snapshot,
 * stops serving, and hands off what changed since. From then on, it redirects clients whose shard map is stale.
 */

import type { OperationValue, StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  type ClientMessage,
  createRetryingClient,
  createScenarioEventHelpers,
  GET_AND_PUT,
  type HandlerResult,
  type LatestAttemptByClient,
  type NodeContext,
  type OperationRequest,
  type Protocol,
  pickRandomElement,
  type RetryingClientState,
  type RetryingClientTimer,
  recordAttemptIfNew,
  saveToDisk,
  send,
  sendRejection,
  sendResponse,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import type { ReshardingParams } from '../params.ts';

export const OLD_OWNER = 's1';
export const NEW_OWNER = 's2';
export const COPY_STARTS_AT_MS = 150;
const RESEND_MS = 120;

type Data = Readonly<Record<string, OperationValue>>;
/** The serial number of each client's latest write. It moves with the data, so that a retry is applied only once. */
type LastWrites = Readonly<Record<string, number>>;

type ReshardingMessage =
  | ClientMessage
  | { readonly type: 'Snapshot'; readonly data: Data }
  | { readonly type: 'Copied' }
  | { readonly type: 'Handoff'; readonly changes: Data; readonly lastWrites: LastWrites }
  | { readonly type: 'Owned' }
  | { readonly type: 'ShardMap' };

const { logEvent, ...eventQueries } = createScenarioEventHelpers<
  | { readonly eventType: 'block' }
  | { readonly eventType: 'hand-off'; readonly changedKeys: number }
  | { readonly eventType: 'take ownership' }
  | { readonly eventType: 'redirect' }
>();
export const { findEvents, matchEvent } = eventQueries;

/** A server's whole state is durable. */
interface ShardState {
  readonly isServing: boolean;
  readonly data: Data;
  readonly lastWrites: LastWrites;
  readonly latestAttempts: LatestAttemptByClient;
}

const EMPTY_SHARD: ShardState = { isServing: false, data: {}, lastWrites: {}, latestAttempts: {} };

/** Serves a request, or rejects it and names `owner` if there is one. */
function handleRequest<S extends ShardState>(
  previous: S,
  request: OperationRequest,
  client: string,
  owner: string | null,
): HandlerResult<S, ReshardingMessage, never> {
  const latestAttempts = recordAttemptIfNew(previous.latestAttempts, client, request);
  if (!latestAttempts) return [previous];
  const { serial, f, key, value } = request;
  let state = { ...previous, latestAttempts };
  if (!state.isServing) {
    const notes = owner ? [logEvent(`redirects ${client} to ${owner}`, { eventType: 'redirect' })] : [];
    return [state, saveToDisk(state), ...notes, sendRejection(client, request, owner)];
  }
  if (f === 'put' && serial > (state.lastWrites[client] ?? -1))
    state = {
      ...state,
      data: { ...state.data, [key]: value },
      lastWrites: { ...state.lastWrites, [client]: serial },
    };
  return [state, saveToDisk(state), sendResponse(client, serial, state.data[key] ?? null)];
}

interface OldOwnerState extends ShardState {
  readonly phase: 'owner' | 'copying' | 'handing off' | 'moved';
  readonly snapshot: Data;
}

export type ReshardingBug = 'no-catch-up' | 'no-write-block' | 'no-fencing';

type OldOwnerResult = HandlerResult<OldOwnerState, ReshardingMessage, 'copy' | 'send'>;

const labelOldOwner = ({ phase, isServing }: OldOwnerState) =>
  setStateLabel(isServing ? (phase === 'copying' ? phase : 'owner') : phase === 'moved' ? phase : 'blocked');

export function createOldOwnerProtocol(
  bug?: ReshardingBug,
): Protocol<
  OldOwnerState,
  ReshardingMessage,
  'copy' | 'send',
  ReshardingParams,
  'Request' | 'Copied' | 'Owned'
> {
  const listChanges = ({ data, snapshot }: OldOwnerState) =>
    bug === 'no-catch-up' ? [] : Object.entries(data).filter(([key, value]) => snapshot[key] !== value);

  /** Sends the current phase's message, and keeps resending it until the phase ends. */
  function sendToNewOwner(state: OldOwnerState): OldOwnerResult {
    if (state.phase === 'moved') return [state];
    const message: ReshardingMessage =
      state.phase === 'copying'
        ? { type: 'Snapshot', data: state.snapshot }
        : { type: 'Handoff', changes: Object.fromEntries(listChanges(state)), lastWrites: state.lastWrites };
    return [state, saveToDisk(state), send(NEW_OWNER, message), setTimer('send', RESEND_MS * US_PER_MS)];
  }

  const logBlock = (before: OldOwnerState, after: OldOwnerState) =>
    before.isServing && !after.isServing
      ? [logEvent('blocks requests for the range', { eventType: 'block' })]
      : [];

  return {
    start(_, disk) {
      const state = (disk as OldOwnerState | undefined) ?? {
        ...EMPTY_SHARD,
        isServing: true,
        phase: 'owner',
        snapshot: {},
      };
      return [
        state,
        labelOldOwner(state),
        setTimer(state.phase === 'owner' ? 'copy' : 'send', COPY_STARTS_AT_MS * US_PER_MS),
      ];
    },
    onMessage: {
      Request: (state, request, client) =>
        handleRequest(state, request, client, state.phase === 'moved' ? NEW_OWNER : null),
      Copied(previous) {
        if (previous.phase !== 'copying') return [previous];
        const [state, ...effects] = sendToNewOwner({
          ...previous,
          phase: 'handing off',
          isServing: bug === 'no-write-block',
        });
        const changedKeys = listChanges(state).length;
        return [
          state,
          ...logBlock(previous, state),
          labelOldOwner(state),
          logEvent(`hands off the range with ${formatCountWithNoun(changedKeys, 'changed key')}`, {
            eventType: 'hand-off',
            changedKeys,
          }),
          ...effects,
        ];
      },
      Owned(previous) {
        const state: OldOwnerState = { ...previous, phase: 'moved', isServing: bug === 'no-fencing' };
        return previous.phase === 'moved' ? [previous] : [state, saveToDisk(state), labelOldOwner(state)];
      },
    },
    onTimer: {
      copy(previous, { params }) {
        const state: OldOwnerState = {
          ...previous,
          phase: 'copying',
          snapshot: previous.data,
          isServing: params.strategy === 'live',
        };
        return [
          state,
          saveToDisk(state),
          addTraceNote(`starts copying a snapshot to ${NEW_OWNER}`),
          ...logBlock(previous, state),
          labelOldOwner(state),
          setTimer('send', params.copy * US_PER_MS),
        ];
      },
      send: sendToNewOwner,
    },
  };
}

const newOwnerProtocol: Protocol<
  ShardState,
  ReshardingMessage,
  never,
  ReshardingParams,
  'Request' | 'Snapshot' | 'Handoff'
> = {
  start(_, disk) {
    const state = (disk as ShardState | undefined) ?? EMPTY_SHARD;
    return [state, setStateLabel(state.isServing ? 'owner' : 'standby')];
  },
  onMessage: {
    Request: (state, request, client) => handleRequest(state, request, client, null),
    Snapshot(previous, { data }) {
      if (previous.isServing) return [previous];
      const state = { ...previous, data };
      return [state, saveToDisk(state), send(OLD_OWNER, { type: 'Copied' })];
    },
    Handoff(previous, { changes, lastWrites }) {
      const acknowledgment = send<ReshardingMessage>(OLD_OWNER, { type: 'Owned' });
      if (previous.isServing) return [previous, saveToDisk(previous), acknowledgment];
      const state = { ...previous, isServing: true, data: { ...previous.data, ...changes }, lastWrites };
      return [
        state,
        saveToDisk(state),
        setStateLabel('owner'),
        logEvent('takes over the range', { eventType: 'take ownership' }),
        acknowledgment,
        // Some client always misses an update of the shard map. Here it is c2.
        send('c1', { type: 'ShardMap' }),
      ];
    },
  },
  onTimer: {},
};

const SERVERS = [OLD_OWNER, NEW_OWNER];

const retryingClient = createRetryingClient<ReshardingParams>({
  servers: () => SERVERS,
  initialServer: () => OLD_OWNER,
  failover: 'same',
  thinkTime: ({ think }) => think,
  retryMs: () => RESEND_MS,
  timeoutMs: () => 1000,
  userOperations: GET_AND_PUT,
  nextOperation(ctx: NodeContext<ReshardingParams>, _, op) {
    const key = pickRandomElement(ctx, ['x', 'y']);
    return ctx.nodeId === 'c2' ? { f: 'put', key, value: op } : { f: 'get', key, value: null };
  },
});

const shardClientProtocol: Protocol<
  RetryingClientState,
  ReshardingMessage,
  RetryingClientTimer,
  ReshardingParams,
  'Answer' | 'Refusal' | 'ShardMap'
> = {
  ...retryingClient,
  onMessage: {
    ...retryingClient.onMessage,
    ShardMap: (state) => [{ ...state, server: SERVERS.indexOf(NEW_OWNER) }],
  },
};

export const reshardingRoles = {
  oldOwner: createOldOwnerProtocol(),
  newOwner: newOwnerProtocol,
  client: shardClientProtocol,
};

export type ReshardingStates = StatesByRole<typeof reshardingRoles>;
