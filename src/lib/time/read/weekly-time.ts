/** Reads a time of day together with the weekdays on which it applies. */
import { formatTimeOfDay, formatWeekdays } from '../format.ts';
import { type Reading, readPhrase } from './reading.ts';
import { listMinutes } from './time-of-day.ts';
import { listWeekdaySets } from './weekdays.ts';

export interface WeeklyTime {
  readonly minuteOfDay: number;
  readonly weekdays?: readonly number[];
}

/** Reads a time with or without days, in either order: `08:30`, `Mon/Wed/Fri 8:30` or `9am on weekdays`. */
export const readWeeklyTime = (input: string): Reading<WeeklyTime> =>
  readPhrase(
    input,
    (phrase) =>
      listWeeklyTimes(phrase).map((value) => ({
        value,
        label: `\`${value.weekdays ? `${formatWeekdays(value.weekdays)} ` : ''}${formatTimeOfDay(value.minuteOfDay)}\``,
      })),
    {
      verdict: "isn't a valid time",
      advice: 'Use a format like `08:30` or `mon-fri 9 pm`, or `off` to turn it off.',
    },
  );

const GAP = /:? (?:- )?|, ?|(?=@)|(?<=[a-z]{3})(?=\d)/g;

function listWeeklyTimes(phrase: string): WeeklyTime[] {
  const alone = listMinutes(phrase);
  if (alone.length > 0) return alone.map((minuteOfDay) => ({ minuteOfDay }));
  const splits = [...phrase.matchAll(GAP)].flatMap(({ index, 0: gap }) => {
    const [before, after] = [phrase.slice(0, index), phrase.slice(index + gap.length)];
    return [
      { days: before, time: after },
      { days: after, time: before },
    ];
  });
  // The longest time comes first, because a list of days may start with the German `am`.
  for (const { days, time } of splits.sort((a, b) => b.time.length - a.time.length)) {
    const found = listMinutes(time).flatMap((minuteOfDay) =>
      listWeekdaySets(days).map((weekdays) => ({ minuteOfDay, weekdays })),
    );
    if (found.length > 0) return found;
  }
  return [];
}
