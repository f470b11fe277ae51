import type { Actor } from '@quorum/sim';

/** Creates nodes with the IDs `c1`, `c2` and so on for the prefix `c`. */
export const createNumberedNodes = (count: number, prefix: string, role: string): Actor[] =>
  Array.from({ length: count }, (_, i) => ({ id: `${prefix}${i + 1}`, role }));
