import { type HandlerResult, type Protocol, send, setStateLabel, withDurableState } from '@quorum/sim';
import type { KclLease, KclMessage, LeaseWriteKind } from './messages.ts';
import type { KclParams } from './params.ts';

export interface LeaseTableState {
  readonly rows: readonly KclLease[];
  /** The worker that wrote each row's last checkpoint. Only the property checks use it. */
  readonly checkpointWriters: Readonly<Record<string, string>>;
}

/** Each mutant changes one of these rules. */
export interface LeaseTableRules {
  readonly checksConditions: boolean;
}
export const DEFAULT_LEASE_TABLE_RULES: LeaseTableRules = { checksConditions: true };

type TableStep = HandlerResult<LeaseTableState, KclMessage, never>;

/**
 * Creates the DynamoDB lease table. It stores rows and evaluates write conditions, and does not track
 * workers.
 */
export function createLeaseTableProtocol(
  rules: LeaseTableRules,
): Protocol<
  LeaseTableState,
  KclMessage,
  never,
  KclParams,
  'Scan' | 'Create' | 'Take' | 'Renew' | 'Checkpoint'
> {
  const updateLease = (
    state: LeaseTableState,
    from: string,
    kind: LeaseWriteKind,
    shard: string,
    change: (row: KclLease) => KclLease | undefined,
  ): TableStep => {
    const row = state.rows.find((r) => r.shard === shard);
    const next = row && change(row);
    if (!next)
      return [state, send(from, { type: 'Refused', write: kind, row: row ?? null, shard }, 'refused')];
    return [
      {
        rows: state.rows.map((r) => (r.shard === shard ? next : r)),
        checkpointWriters:
          kind === 'Checkpoint' ? { ...state.checkpointWriters, [shard]: from } : state.checkpointWriters,
      },
      ...(next.owner !== row.owner || next.ended ? [showTableStatus(state, next)] : []),
      send(from, { type: 'Written', write: kind, row: next }, kind === 'Take' ? `${shard} granted` : ''),
    ];
  };
  return withDurableState({
    start(_ctx, disk): TableStep {
      return [
        (disk as LeaseTableState | undefined) ?? { rows: [], checkpointWriters: {} },
        setStateLabel('ready'),
      ];
    },
    onMessage: {
      Scan: (state, _m, from) => [state, send(from, { type: 'Rows', rows: state.rows }, '')],
      Create(state, message, from) {
        const existing = state.rows.find((r) => r.shard === message.id);
        if (existing)
          return [
            state,
            send(from, { type: 'Refused', write: 'Create', row: existing, shard: message.id }, 'exists'),
          ];
        const row: KclLease = {
          shard: message.id,
          parents: message.parents,
          owner: null,
          counter: 0,
          epoch: 0,
          checkpoint: 0,
          ended: false,
          children: [],
        };
        const next = { ...state, rows: [...state.rows, row] };
        return [next, showTableStatus(next, row), send(from, { type: 'Written', write: 'Create', row }, '')];
      },
      Take: (state, message, from) =>
        updateLease(state, from, 'Take', message.shard, (row) =>
          row.counter === message.counter && !row.ended
            ? { ...row, owner: from, counter: row.counter + 1, epoch: row.epoch + 1 }
            : undefined,
        ),
      Renew: (state, message, from) =>
        updateLease(state, from, 'Renew', message.shard, (row) =>
          !rules.checksConditions || (row.counter === message.counter && row.owner === from)
            ? { ...row, counter: row.counter + 1 }
            : undefined,
        ),
      Checkpoint: (state, message, from) =>
        updateLease(state, from, 'Checkpoint', message.shard, (row) =>
          !rules.checksConditions || (row.counter === message.counter && row.owner === from)
            ? {
                ...row,
                counter: row.counter + 1,
                checkpoint: message.checkpoint,
                ended: message.ended,
                children: message.children,
              }
            : undefined,
        ),
    },
    onTimer: {},
  });
}

/** Shows the owner of each active shard in the diagram. */
function showTableStatus(state: LeaseTableState, changed: KclLease) {
  const rows = state.rows.map((r) => (r.shard === changed.shard ? changed : r)).filter((r) => !r.ended);
  return setStateLabel('ready', rows.map((r) => `${r.shard} ${r.owner ?? '–'}`).join(', '));
}
