import { addTraceNote, type Protocol, saveToDisk, send, setStateLabel } from '@quorum/sim';
import { logEvent } from './event-data.ts';
import type { LockParams } from './params.ts';
import type { LockMessage, MessageToFencedStorage } from './protocol.ts';

interface FencedStorageDisk {
  readonly version: number;
  readonly value: number;
  /** The highest fencing token seen on any read or write. */
  readonly highestToken: number;
  /** Each client's latest applied write, so that a duplicate is acknowledged without being applied again. */
  readonly lastRequestIds: Readonly<Record<string, number>>;
  /** Only the property checks use this. */
  readonly lastWrite: {
    readonly client: string;
    readonly token: number;
    readonly baseVersion: number;
    readonly requestId: number;
  } | null;
}

interface FencedStorageState {
  readonly disk: FencedStorageDisk;
}

/** The storage's safety rules. A mutant turns one of them off. */
export interface FencedStorageRules {
  readonly checksTokens: boolean;
  /** Reads also raise the highest token, so that a write with an older token is rejected afterward. */
  readonly fencesReads: boolean;
}

export const DEFAULT_FENCED_STORAGE_RULES: FencedStorageRules = { checksTokens: true, fencesReads: true };

const EMPTY: FencedStorageDisk = {
  version: 0,
  value: 0,
  highestToken: 0,
  lastRequestIds: {},
  lastWrite: null,
};

export function createFencedStorageProtocol(
  rules: FencedStorageRules = DEFAULT_FENCED_STORAGE_RULES,
): Protocol<FencedStorageState, LockMessage, never, LockParams, MessageToFencedStorage['type']> {
  const isStaleToken = (state: FencedStorageState, token: number, params: LockParams) =>
    params.fencing && rules.checksTokens && token < state.disk.highestToken;
  return {
    start(_ctx, disk) {
      const recovered = (disk as FencedStorageDisk | undefined) ?? EMPTY;
      return [{ disk: recovered }, setStateLabel('storage', `value ${recovered.value}`)];
    },
    onMessage: {
      Read(state, { requestId, token }, from, ctx) {
        if (isStaleToken(state, token, ctx.params))
          return [
            state,
            setStateLabel('rejected', `token ${token}`),
            send<LockMessage>(from, { type: 'Fenced', requestId }, `token ${token}`),
          ];
        const highestToken = rules.fencesReads
          ? Math.max(state.disk.highestToken, token)
          : state.disk.highestToken;
        const disk = highestToken === state.disk.highestToken ? state.disk : { ...state.disk, highestToken };
        const { version, value } = disk;
        return [
          { disk },
          saveToDisk(disk),
          send<LockMessage>(from, { type: 'Value', requestId, version, value }, `value ${value}`),
        ];
      },
      Write(state, { requestId, token, baseVersion, value }, from, ctx) {
        if (requestId <= (state.disk.lastRequestIds[from] ?? 0))
          return [state, saveToDisk(state.disk), send<LockMessage>(from, { type: 'Written', requestId })];
        if (isStaleToken(state, token, ctx.params))
          return [
            state,
            setStateLabel('rejected', `token ${token}`),
            logEvent(
              `rejects ${from}’s write with token ${token} because it has seen token ${state.disk.highestToken}`,
              {
                eventType: 'fence',
                highestToken: state.disk.highestToken,
              },
            ),
            send<LockMessage>(from, { type: 'Fenced', requestId }, `token ${token}`),
          ];
        const disk: FencedStorageDisk = {
          version: state.disk.version + 1,
          value,
          highestToken: Math.max(state.disk.highestToken, token),
          lastRequestIds: { ...state.disk.lastRequestIds, [from]: requestId },
          lastWrite: { client: from, token, baseVersion, requestId },
        };
        const losesUpdate = baseVersion !== state.disk.version;
        const traceEffects = losesUpdate
          ? [
              setStateLabel('update lost', `value ${value}`),
              addTraceNote(`writes ${value} for ${from}, overwriting an update that ${from} never read`),
            ]
          : [setStateLabel('storage', `value ${value}`)];
        return [
          { disk },
          saveToDisk(disk),
          ...traceEffects,
          send<LockMessage>(from, { type: 'Written', requestId }),
        ];
      },
    },
    onTimer: {},
  };
}
