/** Explains why two writes got the same `now`, which otherwise looks like a mistake of the judge's. */

import type { Machine } from '../interpreter/machine.ts';
import { findSharedClock, listOrderingTimes } from '../interpreter/timestamps.ts';
import { isStatementEvent, type TraceEvent } from './trace.ts';

export interface EqualTimes {
  /** It doesn't blame the tie, because the judge hasn't tried the run without it. */
  readonly explanation: string;
  /** The later requests begin between the two writes, so no time can be said to pass before them. */
  readonly spansPhases: boolean;
}

/** Finds two requests that write the same time to a column that puts rows in order. */
export function findEqualTimes(
  { program, layout }: Machine,
  shown: readonly TraceEvent[],
): EqualTimes | undefined {
  // A tie between timestamps has a step of its own.
  const times = listOrderingTimes(program.design).filter(({ moment }) => !program.timestamps.has(moment));
  const writes = shown.filter(isStatementEvent).flatMap(({ event, world, phase, attempt }) =>
    times
      .filter(({ statement }) => statement === event.statement)
      // A write that was refused, perhaps because of the tie, may have no values.
      .map((one) => ({
        ...one,
        phase,
        origin: attempt?.origin,
        time: event.values?.[one.column] ?? layout.describe(world).now,
      })),
  );
  for (const { statement, column, time, origin, phase } of writes) {
    const other = writes.findLast(
      (one) =>
        one.origin !== origin &&
        one.statement.table === statement.table &&
        one.column === column &&
        one.time === time,
    );
    if (!other) continue;
    const skew = findSharedClock(program.design, statement) ? '' : ', or run on servers whose clocks differ';
    return {
      explanation: `Two writes get the same \`now\` for \`${column}\`. That can happen even if one follows the other, because they can fall in the same clock tick${skew}.`,
      spansPhases: phase !== 'later' && other.phase === 'later',
    };
  }
  return undefined;
}

/** Returns the words that introduce the later requests. */
export const describeGap = (equalTimes?: EqualTimes): string =>
  equalTimes?.spansPhases ? 'Immediately afterward' : 'Later';
