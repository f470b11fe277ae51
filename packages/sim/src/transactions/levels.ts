/** Which isolation levels prohibit which anomalies (Adya 1999, chapters 3 and 4; Cerone and Gotsman 2016). */

/** `repeatable-read` is Adya's PL-2.99. PostgreSQL's level of that name is `snapshot-isolation`. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export const READ_COMMITTED_AND_ABOVE = ISOLATION_LEVELS.slice(1);
const ABOVE_READ_COMMITTED = ISOLATION_LEVELS.slice(2);
const STRICT_ONLY = ['strict-serializable'] as const;

/** The levels that prohibit each anomaly. Results list anomalies in this order. */
export const PROHIBITING_LEVELS = {
  'garbage-read': ISOLATION_LEVELS,
  'duplicate-elements': ISOLATION_LEVELS,
  G0: ISOLATION_LEVELS,
  G1a: READ_COMMITTED_AND_ABOVE,
  G1b: READ_COMMITTED_AND_ABOVE,
  G1c: READ_COMMITTED_AND_ABOVE,
  internal: READ_COMMITTED_AND_ABOVE,
  'incompatible-order': READ_COMMITTED_AND_ABOVE,
  // An instance rules out fewer levels if the search for a weaker level ran out of budget.
  'unexplained-read': READ_COMMITTED_AND_ABOVE,
  'lost-update': ABOVE_READ_COMMITTED,
  'G-single': ABOVE_READ_COMMITTED,
  'non-repeatable-read': ABOVE_READ_COMMITTED,
  'G-nonadjacent': ABOVE_READ_COMMITTED,
  'G2-item': ['repeatable-read', 'serializable', 'strict-serializable'],
  'future-read': STRICT_ONLY,
  'G0-realtime': STRICT_ONLY,
  'G1c-realtime': STRICT_ONLY,
  'G-single-realtime': STRICT_ONLY,
  'G-nonadjacent-realtime': STRICT_ONLY,
  'G2-item-realtime': STRICT_ONLY,
} as const satisfies Record<string, readonly IsolationLevel[]>;
export type AnomalyType = keyof typeof PROHIBITING_LEVELS;
