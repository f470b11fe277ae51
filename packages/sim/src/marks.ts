/** Finds the events that a diagram numbers, so that a lesson can explain a run step by step. */

import { InvalidInputError, readQuantity } from '@quorum/util';
import type { SimulationRun } from './scenario.ts';
import { formatVirtualTime, TraceNarrator } from './summary.ts';

const MAX_MARKS = 6;

export interface ResolvedMark {
  /** The time in µs. */
  readonly atUs: number;
  /** The index of the matching trace event. A mark given as a time has none. */
  readonly eventIndex?: number;
}

/**
 * Resolves each mark, which is either a time (`430 ms`, `26 s`) or text from a line of the run's event log.
 * Text is matched case-insensitively against the first unmarked line at or after the previous mark. If no
 * line of the log matches, the events that appear only when stepping, such as state changes and messages, are
 * searched too.
 * @throws InvalidInputError if a mark matches nothing or there are too many marks.
 * @example
 * resolveMarks(run, ['crashes', 'is now candidate', '700 ms']);
 */
export function resolveMarks(run: SimulationRun, marks: readonly string[]): ResolvedMark[] {
  if (marks.length > MAX_MARKS)
    throw new InvalidInputError(
      `A diagram can have at most ${MAX_MARKS} marks, but ${marks.length} were given.`,
    );
  const narrator = new TraceNarrator(run);
  const resolved: ResolvedMark[] = [];
  for (const mark of marks)
    resolved.push(resolveTimeMark(run, mark) ?? resolveTextMark(run, narrator, mark, resolved));
  return resolved;
}

function resolveTimeMark(run: SimulationRun, mark: string): ResolvedMark | undefined {
  const time = readQuantity(mark, { hasDecimalPoint: true, hasOwnNounsOnly: true });
  if (time.status !== 'ok' || time.unit !== 's' || !/^\s*\d/.test(mark)) return undefined;
  const atUs = Math.round(time.value * 1e6);
  if (atUs > run.durationUs)
    throw new InvalidInputError(
      `The mark \`${mark}\` is after the end of the run, which lasts ${formatVirtualTime(run.durationUs)}.`,
    );
  return { atUs };
}

function resolveTextMark(
  { events }: SimulationRun,
  narrator: TraceNarrator,
  mark: string,
  earlier: readonly ResolvedMark[],
): ResolvedMark {
  const text = normalize(mark);
  const notBefore = earlier.at(-1)?.atUs ?? 0;
  for (const isInLog of text === '' ? [] : [true, false]) {
    const eventIndex = events.findIndex(
      (event, i) =>
        event.at >= notBefore &&
        event.kind !== 'sample' &&
        narrator.isStoryEvent(event) === isInLog &&
        !earlier.some((other) => other.eventIndex === i) &&
        normalize(`${formatVirtualTime(event.at)} ${narrator.describe(event)}`).includes(text),
    );
    const event = events[eventIndex];
    if (event) return { atUs: event.at, eventIndex };
  }
  const range = earlier.length > 0 ? ` at or after ${formatVirtualTime(notBefore)}` : '';
  throw new InvalidInputError(
    `The mark \`${mark}\` matches no event${range}. Use a time such as \`430 ms\` or text from the run's event log.`,
  );
}

const normalize = (text: string): string => text.trim().replace(/\s+/g, ' ').toLowerCase();
