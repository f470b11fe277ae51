import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import { S3_GET_NOT_FOUND } from '../values.ts';
import { logEvent } from './event-data.ts';
import {
  ABSENT_OBJECT_METADATA,
  formatObjectListing,
  formatObjectVersions,
  getObjectValueOrNotFound,
  METADATA_INDEX_NODE_ID,
  type ObjectMetadataByKey,
  type ObjectMetadataEntry,
  type S3ReadRequest,
  type S3RegionMessage,
  type S3WriteRequest,
  WITNESS_NODE_ID,
} from './messages.ts';
import type { S3RegionParams } from './params.ts';

/**
 * A front end and its share of the metadata cache. It serves reads from the cache, which also holds 404s.
 * Under strong consistency, it first asks the witness whether the cached version is the latest. If it is not,
 * or if the witness does not respond, the front end reads from the persistence tier.
 */
interface S3FrontEndState {
  readonly cache: ObjectMetadataByKey;
  /** The keys that an eventually consistent LIST returns, as learned from change notices. */
  readonly listing: ObjectMetadataByKey;
  readonly pending: readonly PendingRequest[];
  /** The latest request from each client, which is used to drop duplicates. */
  readonly lastSerialByClient: Readonly<Record<string, number>>;
}

interface PendingRequest {
  readonly id: number;
  readonly clientId: string;
  readonly request: S3ReadRequest | S3WriteRequest;
  /** The cached entry to return if the witness confirms that it is the latest. */
  readonly cachedEntry: ObjectMetadataEntry | null;
}

/** The rules that a correct front end follows. Each mutant turns one of them off. */
export interface S3FrontEndRules {
  /** The front end checks with the witness before it serves a read from its cache. */
  readonly consultsWitness: boolean;
  /** On a cache miss, the front end reads the index even if it has never seen the key. */
  readonly loadsOnCacheMiss: boolean;
  /** The front end updates its cache when it is notified of a write through another front end. */
  readonly appliesChangeNotices: boolean;
}
export const CORRECT_S3_FRONT_END_RULES: S3FrontEndRules = {
  consultsWitness: true,
  loadsOnCacheMiss: true,
  appliesChangeNotices: true,
};

type S3FrontEndTimer = 'check' | 'uploaded';
type FrontEndStep = HandlerResult<S3FrontEndState, S3RegionMessage, S3FrontEndTimer>;
type Context = NodeContext<S3RegionParams>;

const INITIAL_STATE: S3FrontEndState = {
  cache: {},
  listing: {},
  pending: [],
  lastSerialByClient: {},
};
/**
 * Identifies the List request with which a restarted front end reloads its listing. No client is waiting for
 * it.
 */
const STARTUP_LIST_ID = 0;

export function createS3FrontEndProtocol(
  rules: S3FrontEndRules = CORRECT_S3_FRONT_END_RULES,
): Protocol<
  S3FrontEndState,
  S3RegionMessage,
  S3FrontEndTimer,
  S3RegionParams,
  'Read' | 'Write' | 'Checked' | 'Loaded' | 'Listed' | 'Stored' | 'Changed'
> {
  const showCache = (state: S3FrontEndState) => setStateLabel('cache', formatObjectVersions(state.cache));
  const withoutPending = (state: S3FrontEndState, id: number): S3FrontEndState => ({
    ...state,
    pending: state.pending.filter((other) => other.id !== id),
  });
  const cacheIfNewer = (state: S3FrontEndState, key: string, entry: ObjectMetadataEntry): S3FrontEndState =>
    entry.version >= (state.cache[key]?.version ?? 0)
      ? { ...state, cache: { ...state.cache, [key]: entry } }
      : state;
  const reply = (pending: PendingRequest, entry: ObjectMetadataEntry) =>
    send<S3RegionMessage>(
      pending.clientId,
      {
        type: 'Reply',
        serial: pending.id,
        value: getObjectValueOrNotFound(entry),
        etag: entry.value === null ? 0 : entry.version,
      },
      entry.value === null ? S3_GET_NOT_FOUND : `200 ${entry.value}`,
    );
  const loadFromIndex = (state: S3FrontEndState, id: number): FrontEndStep => {
    const pending = state.pending.find((other) => other.id === id);
    if (!pending) return [state];
    const loading = state.pending.map((other) => (other.id === id ? { ...other, cachedEntry: null } : other));
    return [
      { ...state, pending: loading },
      send<S3RegionMessage>(
        METADATA_INDEX_NODE_ID,
        { type: 'Load', id, key: pending.request.key },
        `${pending.request.key}?`,
      ),
    ];
  };

  const handleRead = (
    state: S3FrontEndState,
    message: S3ReadRequest,
    clientId: string,
    ctx: Context,
  ): FrontEndStep => {
    const usesWitness = ctx.params.consistency === 'strong' && rules.consultsWitness;
    const pending: PendingRequest = { id: message.serial, clientId, request: message, cachedEntry: null };
    if (message.f === 'list') {
      if (usesWitness)
        return [
          { ...state, pending: [...state.pending, pending] },
          send<S3RegionMessage>(METADATA_INDEX_NODE_ID, { type: 'List', id: message.serial }, 'list'),
        ];
      const value = formatObjectListing(state.listing);
      return [
        state,
        send<S3RegionMessage>(clientId, { type: 'Reply', serial: message.serial, value, etag: 0 }, value),
      ];
    }
    const cached = state.cache[message.key];
    if (cached && !usesWitness) return [state, reply(pending, cached)];
    if (cached)
      return [
        { ...state, pending: [...state.pending, { ...pending, cachedEntry: cached }] },
        send<S3RegionMessage>(
          WITNESS_NODE_ID,
          { type: 'Check', id: message.serial, key: message.key, version: cached.version },
          `${message.key}=${getObjectValueOrNotFound(cached)}?`,
        ),
        scheduleUncancelableTimer('check', ctx.params.clientTimeout * 200, message.serial),
      ];
    if (!rules.loadsOnCacheMiss && state.listing[message.key] === undefined)
      return [state, reply(pending, ABSENT_OBJECT_METADATA)];
    return loadFromIndex({ ...state, pending: [...state.pending, pending] }, message.serial);
  };

  const forwardWrite = (state: S3FrontEndState, id: number): FrontEndStep => {
    const request = state.pending.find((other) => other.id === id)?.request;
    if (request?.type !== 'Write') return [state];
    const { key, value, condition } = request;
    return [
      state,
      send<S3RegionMessage>(
        METADATA_INDEX_NODE_ID,
        { type: 'Store', id, key, value, condition },
        describeWrite(request),
      ),
    ];
  };

  const handleChangeNotice = (
    state: S3FrontEndState,
    key: string,
    entry: ObjectMetadataEntry,
    delayMs: number,
  ): FrontEndStep => {
    const cached = state.cache[key];
    const listed = state.listing[key];
    const isNewer = entry.version > (listed?.version ?? 0);
    const next: S3FrontEndState = {
      ...state,
      listing: isNewer ? { ...state.listing, [key]: entry } : state.listing,
    };
    if (!cached || cached.version >= entry.version) return [next];
    const updated = cacheIfNewer(next, key, entry);
    return [
      updated,
      showCache(updated),
      addTraceNote(
        `learns about ${key}=${getObjectValueOrNotFound(entry)}, ${Math.round(delayMs)} ms after the write`,
      ),
    ];
  };

  return {
    start: (ctx) => [
      INITIAL_STATE,
      showCache(INITIAL_STATE),
      ...(ctx.uptimeUs > 0
        ? [send<S3RegionMessage>(METADATA_INDEX_NODE_ID, { type: 'List', id: STARTUP_LIST_ID }, 'list')]
        : []),
    ],
    onMessage: {
      Read(state, message, from, ctx) {
        const withRequestSeen = recordIfNewRequest(state, from, message.serial);
        return withRequestSeen ? handleRead(withRequestSeen, message, from, ctx) : [state];
      },
      Write(state, message, clientId, ctx) {
        const withRequestSeen = recordIfNewRequest(state, clientId, message.serial);
        if (!withRequestSeen) return [state];
        const pending: PendingRequest = { id: message.serial, clientId, request: message, cachedEntry: null };
        const next = { ...withRequestSeen, pending: [...withRequestSeen.pending, pending] };
        if (ctx.params.workload !== 'conditional') return forwardWrite(next, message.serial);
        return [next, scheduleUncancelableTimer('uploaded', ctx.sampleUs(ctx.params.upload), message.serial)];
      },
      Checked(state, message) {
        const pending = state.pending.find((other) => other.id === message.id);
        if (!pending?.cachedEntry) return [state];
        if (message.verdict === 'newest')
          return [withoutPending(state, message.id), reply(pending, pending.cachedEntry)];
        const [next, ...effects] = loadFromIndex(state, message.id);
        if (message.verdict === 'unknown') return [next, ...effects];
        const copy = formatObjectVersions({ [pending.request.key]: pending.cachedEntry });
        return [
          next,
          logEvent(`learns from the witness that its cached ${copy} is stale and reads the index`, {
            eventType: 'stale cache',
          }),
          ...effects,
        ];
      },
      Loaded(state, message) {
        const updated = cacheIfNewer(state, message.key, message.entry);
        const pending = state.pending.find((other) => other.id === message.id);
        const next = withoutPending(updated, message.id);
        return [
          next,
          ...(updated === state ? [] : [showCache(next)]),
          ...(pending ? [reply(pending, message.entry)] : []),
        ];
      },
      Listed(state, message) {
        if (message.id === STARTUP_LIST_ID) return [{ ...state, listing: message.contents }];
        const pending = state.pending.find((other) => other.id === message.id);
        if (!pending) return [state];
        const value = formatObjectListing(message.contents);
        return [
          withoutPending(state, message.id),
          send<S3RegionMessage>(
            pending.clientId,
            { type: 'Reply', serial: message.id, value, etag: 0 },
            value,
          ),
        ];
      },
      Stored(state, message) {
        const pending = state.pending.find((other) => other.id === message.id);
        if (message.status !== 200) {
          if (!pending) return [state];
          const { status } = message;
          return [
            withoutPending(state, message.id),
            send<S3RegionMessage>(
              pending.clientId,
              { type: 'Refused', serial: message.id, status },
              `${status}`,
            ),
          ];
        }
        const updated = cacheIfNewer(state, message.key, message.entry);
        const next = withoutPending(updated, message.id);
        const effects: ProtocolEffect<S3RegionMessage, S3FrontEndTimer>[] =
          updated === state ? [] : [showCache(next)];
        if (pending)
          effects.push(
            send(
              pending.clientId,
              { type: 'Reply', serial: message.id, value: null, etag: message.entry.version },
              '200',
            ),
          );
        return [next, ...effects];
      },
      Changed: (state, message) =>
        rules.appliesChangeNotices
          ? handleChangeNotice(state, message.key, message.entry, message.after)
          : [state],
    },
    onTimer: {
      // If the witness does not respond, the cache cannot be trusted, so read from the index instead.
      check: (state, _ctx, id) =>
        state.pending.find((other) => other.id === id)?.cachedEntry
          ? loadFromIndex(state, id as number)
          : [state],
      uploaded: (state, _ctx, id) => forwardWrite(state, id as number),
    },
  };
}

function recordIfNewRequest(
  state: S3FrontEndState,
  from: string,
  serial: number,
): S3FrontEndState | undefined {
  return serial > (state.lastSerialByClient[from] ?? 0)
    ? { ...state, lastSerialByClient: { ...state.lastSerialByClient, [from]: serial } }
    : undefined;
}

function describeWrite({
  key,
  value,
  condition,
}: Pick<S3WriteRequest, 'key' | 'value' | 'condition'>): string {
  const description = value === null ? `delete ${key}` : `put ${key}=${value}`;
  if (condition === null) return description;
  return `${description}, ${condition === 'absent' ? 'if none' : `if v${condition}`}`;
}
