/** The applications that the clients run. Each is correct if its transactions run one at a time. */

import { sumBy } from 'es-toolkit/math';
import type { IsolationLevel } from './database.ts';
import type { ColumnAssignments, Row, RowPredicate, SqlStatement, StatementResult } from './sql.ts';

/** A transaction's statements. A function chooses its statement from the results so far. */
export type Program = readonly (SqlStatement | ((results: readonly StatementResult[]) => SqlStatement))[];

export interface CommittedState {
  readonly rows: readonly Row[];
  /** The results of each client's statements, if its transaction has committed. */
  readonly results: Readonly<Record<string, readonly StatementResult[] | undefined>>;
}

export interface IsolationWorkload {
  readonly table: string;
  readonly rows: readonly Row[];
  /** The programs of T1, T2 and so on. */
  readonly programs: readonly Program[];
  /** The clients' turns by number, such as `1212`. */
  readonly turnOrder: string;
  /** The weakest level at which the invariant holds in every interleaving. */
  readonly weakestSafeLevel: IsolationLevel;
  /** Says in a few words how the application's invariant is broken, or returns false if it holds. */
  findViolation(state: CommittedState): string | false;
}

export const getClientId = (index: number): string => `T${index + 1}`;

/** Returns the statement that follows the results. A program commits after its last one. */
export function getNextStatement(program: Program, results: readonly StatementResult[]): SqlStatement {
  const step = program[results.length] ?? COMMIT;
  return typeof step === 'function' ? step(results) : step;
}

/** Returns whether the statement ended its transaction in a way that another attempt could avoid. */
export const shouldRetry = (statement: SqlStatement, { error }: StatementResult): boolean =>
  error
    ? error === '40001' || error === '40P01'
    : statement.kind === 'rollback' && statement.shouldRetry === true;

const COMMIT: SqlStatement = { kind: 'commit' };
const ROLLBACK: SqlStatement = { kind: 'rollback' };
const select = (columns: string, where: RowPredicate, forUpdate = false): SqlStatement => ({
  kind: 'select',
  columns: columns.split(', '),
  where,
  forUpdate,
});
const update = (set: ColumnAssignments, where: RowPredicate): SqlStatement => ({
  kind: 'update',
  set,
  where,
});
const insert = (row: Row): SqlStatement => ({ kind: 'insert', row });

const readNumber = (result: StatementResult | undefined, column: string) =>
  Number(result?.rows?.[0]?.[column]);
const countRows = (result: StatementResult | undefined) => result?.rows?.length ?? 0;
const sumColumn = (rows: StatementResult['rows'], column: string) =>
  sumBy(rows ?? [], (row) => Number(row[column]));
const countCommits = ({ results }: CommittedState) => Object.keys(results).length;

const TV = { id: 'tv' };
const ALICE = { id: 'alice' };
const BOB = { id: 'bob' };

/** Each client sells one of ten TVs. */
const defineSale = (
  program: Program,
  turnOrder: string,
  weakestSafeLevel: IsolationLevel,
  columns = {},
): IsolationWorkload => ({
  table: 'items',
  rows: [{ ...TV, stock: 10, ...columns }],
  programs: [program, program],
  turnOrder,
  weakestSafeLevel,
  findViolation(state) {
    const [sold, left] = [countCommits(state), sumColumn(state.rows, 'stock')];
    return sold + left !== 10 && `${sold} of 10 TVs are sold, but the stock is ${left}`;
  },
});

const sellOne = (forUpdate: boolean): Program => [
  select('stock', TV, forUpdate),
  ([found]) => update({ stock: readNumber(found, 'stock') - 1 }, TV),
];

const sellIfUnchanged: Program = [
  select('stock, version', TV),
  ([found]) => {
    const version = readNumber(found, 'version');
    return update({ stock: readNumber(found, 'stock') - 1, version: version + 1 }, { ...TV, version });
  },
  ([, updated]) => (updated?.count === 1 ? COMMIT : { kind: 'rollback', shouldRetry: true }),
];

const sellIfInStock: Program = [update({ stock: { add: -1 } }, { ...TV, stock: { atLeast: 1 } })];

const transfer = (amount: number, from: RowPredicate, to: RowPredicate): Program => [
  update({ balance: { add: -amount } }, from),
  update({ balance: { add: amount } }, to),
];

const ACCOUNTS = {
  table: 'accounts',
  rows: [
    { ...ALICE, balance: 50 },
    { ...BOB, balance: 50 },
  ],
};

const goOffCall = (doctor: RowPredicate): Program => [
  select('id', { on_call: true }),
  ([onCall]) => (countRows(onCall) >= 2 ? update({ on_call: false }, doctor) : COMMIT),
];

/** Each client books room 7 if a search finds it free. */
const defineBooking = (
  otherBooking: Row,
  createRow: (guest: string) => Row,
  where: RowPredicate,
  weakestSafeLevel: IsolationLevel,
): IsolationWorkload => ({
  table: 'bookings',
  rows: [otherBooking],
  programs: ['alice', 'bob'].map((guest) => [
    select('id', where),
    ([found]) => (countRows(found) === 0 ? insert(createRow(guest)) : COMMIT),
  ]),
  turnOrder: '121212',
  weakestSafeLevel,
  findViolation: ({ rows }) => rows.length > 2 && 'room 7 is booked twice',
});

export const WORKLOADS = {
  'canceled-deposit': {
    table: 'accounts',
    rows: [{ ...ALICE, balance: 50 }],
    programs: [[update({ balance: { add: 100 } }, ALICE), ROLLBACK], [select('balance', ALICE)]],
    turnOrder: '1212',
    weakestSafeLevel: 'read-committed',
    findViolation: ({ results: { T2 } }) =>
      T2 !== undefined && readNumber(T2[0], 'balance') !== 50 && 'T2 reports a deposit that never committed',
  },
  'price-change': {
    table: 'items',
    rows: [{ ...TV, price: 400 }],
    programs: [[select('price', TV), select('price', TV)], [update({ price: 500 }, TV)]],
    turnOrder: '12211',
    weakestSafeLevel: 'repeatable-read',
    findViolation({ results: { T1 } }) {
      const [quoted, charged] = [readNumber(T1?.[0], 'price'), readNumber(T1?.[1], 'price')];
      return T1 !== undefined && quoted !== charged && `T1 quotes ${quoted} but charges ${charged}`;
    },
  },
  audit: {
    ...ACCOUNTS,
    programs: [[select('balance', ALICE), select('balance', BOB)], transfer(30, ALICE, BOB)],
    turnOrder: '122211',
    weakestSafeLevel: 'repeatable-read',
    findViolation({ results: { T1 } }) {
      const total = readNumber(T1?.[0], 'balance') + readNumber(T1?.[1], 'balance');
      return T1 !== undefined && total !== 100 && `T1 finds a total of ${total} instead of 100`;
    },
  },
  sale: defineSale(sellOne(false), '121212', 'repeatable-read'),
  'locked-sale': defineSale(sellOne(true), '121122', 'read-uncommitted'),
  'versioned-sale': defineSale(sellIfUnchanged, '121122222', 'read-committed', { version: 1 }),
  'last-item': {
    table: 'items',
    rows: [{ ...TV, stock: 1 }],
    programs: [sellIfInStock, sellIfInStock],
    turnOrder: '1212',
    weakestSafeLevel: 'read-uncommitted',
    findViolation: ({ rows }) => sumColumn(rows, 'stock') < 0 && 'the last TV is sold twice',
  },
  'on-call': {
    table: 'doctors',
    rows: [
      { ...ALICE, on_call: true },
      { ...BOB, on_call: true },
    ],
    programs: [goOffCall(ALICE), goOffCall(BOB)],
    turnOrder: '12121222',
    weakestSafeLevel: 'serializable',
    findViolation: ({ rows }) => !rows.some((row) => row.on_call) && 'no doctor is left on call',
  },
  'order-report': {
    table: 'orders',
    rows: [{ id: 'o1', total: 120 }],
    programs: [
      [select('id', { total: { atLeast: 100 } }), select('id', { total: { atLeast: 100 } })],
      [insert({ id: 'o2', total: 150 })],
    ],
    turnOrder: '12211',
    weakestSafeLevel: 'repeatable-read',
    findViolation({ results: { T1 } }) {
      const [first, second] = [countRows(T1?.[0]), countRows(T1?.[1])];
      return first !== second && `the same search finds ${first} order and then ${second}`;
    },
  },
  booking: defineBooking({ id: 'carol', room: 3 }, (id) => ({ id, room: 7 }), { room: 7 }, 'serializable'),
  'unique-booking': defineBooking(
    { id: 'room3', guest: 'carol' },
    (guest) => ({ id: 'room7', guest }),
    { id: 'room7' },
    'read-uncommitted',
  ),
  // T1 adds a sale to the open batch, T2 closes that batch, and T3 reports it (Ports and Grittner, section 2.1.2).
  batch: {
    table: 'ledger',
    rows: [
      { id: 'open_batch', value: 12 },
      { id: 'total_12', value: 100 },
      { id: 'total_13', value: 0 },
    ],
    programs: [
      [
        select('value', { id: 'open_batch' }),
        ([open]) => update({ value: { add: 30 } }, { id: `total_${readNumber(open, 'value')}` }),
      ],
      [update({ value: 13 }, { id: 'open_batch' })],
      [
        select('value', { id: 'open_batch' }),
        ([open]) => (readNumber(open, 'value') > 12 ? select('value', { id: 'total_12' }) : COMMIT),
      ],
    ],
    turnOrder: '12233311',
    weakestSafeLevel: 'serializable',
    findViolation({ rows, results: { T3 } }) {
      const [reported, actual] = [T3?.[1]?.rows?.[0]?.value, rows.find(({ id }) => id === 'total_12')?.value];
      return (
        reported !== undefined &&
        reported !== actual &&
        `a closed batch changes from ${reported} to ${actual}`
      );
    },
  },
  transfers: {
    ...ACCOUNTS,
    programs: [transfer(10, ALICE, BOB), transfer(20, BOB, ALICE)],
    turnOrder: '12121222',
    weakestSafeLevel: 'read-uncommitted',
    findViolation: ({ rows }) => sumColumn(rows, 'balance') !== 100 && 'the balances no longer add up to 100',
  },
} satisfies Record<string, IsolationWorkload>;
