import type { StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  getFirstNodeIdWithRole,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  pickRandomElement,
  recordInvocation,
  recordReturn,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { logEvent } from './event-data.ts';
import type { RumorMessage, VersionedRumorValue } from './messages.ts';
import type { RumorParams } from './params.ts';

interface RumorNodeState {
  readonly item: VersionedRumorValue | null;
  /** Whether the node is still spreading the rumor ("infective" in Demers et al.). */
  readonly isInfective: boolean;
  /** The highest version that the node has ever had, even if the item has since been deleted. */
  readonly highestVersion: number;
  /** The id of the last write accepted, so that a duplicated request is not applied twice. */
  readonly lastWriteOperationId: number;
}

/** The protocol rules that a mutant can disable. */
export interface RumorNodeRules {
  /** Whether only a newer version can replace the stored one. */
  readonly shouldCompareVersions: boolean;
  /** Whether a deletion is stored as a death certificate instead of simply removing the item. */
  readonly hasDeathCertificates: boolean;
  /** Whether a version number is adopted only together with its value. */
  readonly shouldKeepVersionWithValue: boolean;
  /** Whether a node that learns the rumor spreads it further. */
  readonly shouldForward: boolean;
}

export const DEFAULT_RUMOR_NODE_RULES: RumorNodeRules = {
  shouldCompareVersions: true,
  hasDeathCertificates: true,
  shouldKeepVersionWithValue: true,
  shouldForward: true,
};

type RumorNodeTimer = 'round';
type RumorEffect = ProtocolEffect<RumorMessage, RumorNodeTimer>;
type Transition = readonly [RumorNodeState, ...RumorEffect[]];

const formatItem = (item: VersionedRumorValue) =>
  item.value === null ? `v${item.version}: deleted` : `v${item.version}: ${item.value}`;
const showItem = (item: VersionedRumorValue | null): RumorEffect => {
  if (item === null) return setStateLabel('uninformed');
  if (item.value === null) return setStateLabel('deleted', `v${item.version}`);
  return item.version > 1 ? setStateLabel('updated', `v${item.version}`) : setStateLabel('informed');
};

export function createRumorNodeProtocol(
  rules: RumorNodeRules = DEFAULT_RUMOR_NODE_RULES,
): Protocol<
  RumorNodeState,
  RumorMessage,
  RumorNodeTimer,
  RumorParams,
  'Write' | 'Push' | 'Pull' | 'Swap' | 'News' | 'Known'
> {
  const scheduleNextRound = (ctx: NodeContext<RumorParams>): RumorEffect => {
    const intervalUs = ctx.params.interval * 1000;
    // Aligning to the interval keeps a restarted node in step with the others.
    return setTimer('round', ctx.params.together ? intervalUs - (ctx.uptimeUs % intervalUs) : intervalUs);
  };

  const receiveItem = (state: RumorNodeState, item: VersionedRumorValue, from: string): Transition => {
    const isNew = rules.shouldCompareVersions
      ? item.version > (state.item?.version ?? 0)
      : item.version !== state.item?.version;
    if (!isNew) return [state];
    const stored = item.value === null && !rules.hasDeathCertificates ? null : item;
    const next = {
      ...state,
      item: stored,
      isInfective: rules.shouldForward,
      highestVersion: Math.max(state.highestVersion, item.version),
    };
    return [
      next,
      saveToDisk(stored),
      showItem(stored),
      logEvent(`receives ${formatItem(item)} from ${from}`, { eventType: 'learn value', ...item }),
    ];
  };

  return {
    start(ctx, disk) {
      const item = (disk as VersionedRumorValue | null | undefined) ?? null;
      const state = {
        item,
        isInfective: item !== null,
        highestVersion: item?.version ?? 0,
        lastWriteOperationId: 0,
      };
      const firstRound: RumorEffect = ctx.params.together
        ? scheduleNextRound(ctx)
        : setTimer('round', ctx.randomInt(1, ctx.params.interval * 1000));
      return [state, showItem(item), firstRound];
    },
    onMessage: {
      Write(state, { op, value }, from) {
        if (op <= state.lastWriteOperationId) return [state, send<RumorMessage>(from, { type: 'Done', op })];
        const item: VersionedRumorValue = { version: state.highestVersion + 1, value };
        const stored = value === null && !rules.hasDeathCertificates ? null : item;
        const next = {
          item: stored,
          isInfective: true,
          highestVersion: item.version,
          lastWriteOperationId: op,
        };
        return [
          next,
          saveToDisk(stored),
          showItem(stored),
          value === null
            ? logEvent('deletes the item', { eventType: 'delete', version: item.version })
            : addTraceNote(`writes ${formatItem(item)}`),
          send<RumorMessage>(from, { type: 'Done', op }),
        ];
      },
      Push(state, { item }, from, ctx) {
        const [next, ...effects] = receiveItem(state, item, from);
        const shouldSendFeedback = effects.length === 0 && ctx.params.interest > 0;
        return [
          next,
          ...effects,
          ...(shouldSendFeedback ? [send<RumorMessage>(from, { type: 'Known', version: item.version })] : []),
        ];
      },
      Pull(state, { version }, from) {
        if (state.item && state.item.version > version)
          return [
            state,
            send<RumorMessage>(from, { type: 'News', item: state.item }, `v${state.item.version}`),
          ];
        if (rules.shouldKeepVersionWithValue || version <= (state.item?.version ?? 0)) return [state];
        const mismatchedItem: VersionedRumorValue = { version, value: state.item?.value ?? null };
        return [
          { ...state, item: mismatchedItem, isInfective: true, highestVersion: version },
          showItem(mismatchedItem),
        ];
      },
      Swap(state, { item }, from) {
        const [next, ...effects] = item ? receiveItem(state, item, from) : ([state] as Transition);
        const newerItem = next.item && next.item.version > (item?.version ?? 0) ? next.item : undefined;
        return [
          next,
          ...effects,
          ...(newerItem
            ? [send<RumorMessage>(from, { type: 'News', item: newerItem }, `v${newerItem.version}`)]
            : []),
        ];
      },
      News: (state, { item }, from) => receiveItem(state, item, from),
      Known(state, { version }, _from, ctx) {
        if (
          !state.isInfective ||
          state.item?.version !== version ||
          ctx.randomInt(1, ctx.params.interest) > 1
        )
          return [state];
        return [
          { ...state, isInfective: false },
          setStateLabel('inactive'),
          addTraceNote('stops spreading the rumor'),
        ];
      },
    },
    onTimer: {
      round(state, ctx) {
        const to = pickRandomElement(ctx, ctx.peers);
        const nextRound = scheduleNextRound(ctx);
        switch (ctx.params.exchange) {
          case 'push':
            return state.item && state.isInfective
              ? [
                  state,
                  send<RumorMessage>(to, { type: 'Push', item: state.item }, `v${state.item.version}`),
                  nextRound,
                ]
              : [state, nextRound];
          case 'pull':
            return [
              state,
              send<RumorMessage>(to, { type: 'Pull', version: state.item?.version ?? 0 }),
              nextRound,
            ];
          case 'push-pull':
            return [state, send<RumorMessage>(to, { type: 'Swap', item: state.item }), nextRound];
        }
      },
    },
  };
}

interface RumorWriterState {
  readonly writeCount: number;
  readonly pendingOperationId: number | null;
}

/** The client writes a value at the first node and may later overwrite or delete it. */
const rumorWriterProtocol: Protocol<RumorWriterState, RumorMessage, 'write', RumorParams, 'Done'> = {
  start: (ctx) => [{ writeCount: 0, pendingOperationId: null }, setTimer('write', ctx.params.interval * 600)],
  onMessage: {
    Done(state, { op }) {
      return state.pendingOperationId === op
        ? [{ ...state, pendingOperationId: null }, recordReturn(op, 'ok')]
        : [state];
    },
  },
  onTimer: {
    write(state, ctx) {
      const { story, gap } = ctx.params;
      const op = ctx.nextId();
      const value = state.writeCount === 0 ? 'a' : story === 'delete' ? null : 'b';
      const secondWrite: ProtocolEffect<RumorMessage, 'write'>[] =
        state.writeCount === 0 && story !== 'write' ? [setTimer('write', gap * 1000)] : [];
      return [
        { writeCount: state.writeCount + 1, pendingOperationId: op },
        recordInvocation(op, value === null ? 'delete' : 'put', 'x', value),
        send<RumorMessage>(
          getFirstNodeIdWithRole(ctx, 'node'),
          { type: 'Write', op, value },
          value ?? 'delete',
        ),
        ...secondWrite,
      ];
    },
  },
};

export const rumorRoles = { node: createRumorNodeProtocol(), writer: rumorWriterProtocol };

export type RumorStates = StatesByRole<typeof rumorRoles>;
