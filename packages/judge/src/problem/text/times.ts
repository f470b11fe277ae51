/** The values that depend on when a request is sent. */
import { type Fields, START_TIME } from '../specification.ts';
import type { Send } from './cast.ts';
import type { ProblemModel } from './model.ts';

/** Returns what gives a request the number of the current second, or of another period, if it has such a field and states no value. */
export function createClockReader(
  model: ProblemModel,
  { operation, stated = {} }: Send,
): ((time: number) => Fields) | undefined {
  const periods = operation.fields.flatMap((name) => {
    const seconds = model.fields.get(name)?.periodSeconds;
    return seconds && !(name in stated) ? { name, seconds } : [];
  });
  if (periods.length === 0) return undefined;
  // The numbers start at 1, because the judge would take one that is as large as the clock for a deadline.
  return (time) =>
    Object.fromEntries(
      periods.map(({ name, seconds }) => [
        name,
        Math.floor(time / seconds) - Math.floor(START_TIME / seconds) + 1,
      ]),
    );
}
