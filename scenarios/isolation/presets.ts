import type { Mutant, ScenarioPreset } from '@quorum/sim';
import type { ConcurrencyControlRule } from './engine.ts';
import type { isolationParams } from './params.ts';
import { CHECKS } from './properties.ts';
import { createServerProtocol } from './server.ts';

type Params = typeof isolationParams;

/** Each anomaly runs at the strongest level that allows it. */
export const presets: Record<string, ScenarioPreset<Params>> = {
  'write-skew': {
    title: 'Two doctors go off call',
    description:
      'Each transaction checks that two doctors are on call and then takes a different one off call.',
    settings: { workload: 'on-call', level: 'repeatable-read' },
  },
  'dirty-read': {
    title: 'Reading a deposit that is rolled back',
    description: 'T2 reads a balance while T1 is changing it, and T1 then rolls back.',
    settings: { workload: 'canceled-deposit', level: 'read-uncommitted' },
  },
  'non-repeatable-read': {
    title: 'A price changes during checkout',
    description: 'T1 reads a price twice, and T2 commits a new price in between.',
    settings: { workload: 'price-change' },
  },
  'read-skew': {
    title: 'An audit during a transfer',
    description: 'T1 adds up two accounts while T2 moves money from one to the other.',
    settings: { workload: 'audit' },
  },
  'lost-update': {
    title: 'Two sales read the same stock',
    description: 'Each transaction reads the stock, subtracts one and writes the result back.',
    settings: { workload: 'sale' },
  },
  phantom: {
    title: 'A new row appears in a search',
    description: 'T1 searches for large orders twice, and T2 inserts one in between.',
    settings: { workload: 'order-report' },
  },
  'double-booking': {
    title: 'Two guests book the same room',
    description:
      'Each transaction finds no booking for the room and inserts one, so there is no row to lock.',
    settings: { workload: 'booking', level: 'repeatable-read' },
  },
  'read-only-anomaly': {
    title: 'A report on a closed batch',
    description:
      'T1 adds a sale to the open batch, T2 closes that batch, and T3 reports its total before T1 commits.',
    settings: { workload: 'batch', level: 'repeatable-read' },
  },
  deadlock: {
    title: 'Two transfers in opposite directions',
    description: 'Each transfer locks one account and then needs the account that the other has locked.',
    settings: { workload: 'transfers' },
  },
  'select-for-update': {
    title: 'Fix: lock the row when reading it',
    description: 'Each sale reads the stock with SELECT FOR UPDATE, so the second has to wait for the first.',
    settings: { workload: 'locked-sale' },
  },
  'optimistic-version': {
    title: 'Fix: check a version number',
    description: 'Each sale writes only if the version is the one that it read, and otherwise starts over.',
    settings: { workload: 'versioned-sale', retries: 1 },
  },
  'atomic-update': {
    title: 'Fix: check and change in one statement',
    description: 'Two customers want the last TV, and each runs one conditional UPDATE.',
    settings: { workload: 'last-item' },
  },
  'unique-constraint': {
    title: 'Fix: a unique constraint',
    description: 'Both guests find the room free, but the room is the table’s primary key.',
    settings: { workload: 'unique-booking' },
  },
  'serializable-retry': {
    title: 'Fix: serializable with a retry',
    description:
      'Two doctors try to go off call at the serializable level, and an aborted transaction starts over.',
    settings: { workload: 'on-call', level: 'serializable', retries: 1 },
  },
};

const removeRule = (rule: ConcurrencyControlRule) => ({ database: createServerProtocol(rule) });

export const mutants: Record<string, Mutant<Params>> = {
  'snapshot-per-statement': {
    description: 'every statement takes a new snapshot, even at repeatable read',
    breaks: CHECKS.level,
    roles: removeRule('transaction-snapshot'),
    preset: 'read-skew',
    settings: { level: 'repeatable-read' },
  },
  'last-updater-wins': {
    description: 'a transaction may overwrite a row that has changed since its snapshot',
    breaks: CHECKS.level,
    roles: removeRule('first-updater-wins'),
    preset: 'lost-update',
    settings: { level: 'repeatable-read' },
  },
  'no-row-locks': {
    description: 'nobody waits for a row that another transaction has locked',
    breaks: CHECKS.invariant,
    roles: removeRule('row-locks'),
    preset: 'select-for-update',
  },
  'no-recheck': {
    description: 'an update that has waited does not evaluate its condition again',
    breaks: CHECKS.invariant,
    roles: removeRule('recheck'),
    preset: 'atomic-update',
  },
  'no-conflict-tracking': {
    description: 'the serializable level ignores read/write conflicts',
    breaks: CHECKS.serializable,
    roles: removeRule('conflict-tracking'),
    preset: 'serializable-retry',
  },
  'no-predicate-locks': {
    description: 'the serializable level tracks the rows that a search finds, but not the search',
    breaks: CHECKS.serializable,
    roles: removeRule('predicate-locks'),
    preset: 'double-booking',
    settings: { level: 'serializable' },
  },
  'no-deadlock-detection': {
    description: 'the database never looks for a cycle of waits',
    breaks: CHECKS.finishes,
    roles: removeRule('deadlock-detection'),
    preset: 'deadlock',
  },
};
