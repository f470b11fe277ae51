/** What depends on the time: the values that a request gets when it is sent, and the runs of a schedule. */
import { range, uniq } from 'es-toolkit';
import { SearchLimitError } from '../budget.ts';
import { type Fields, START_TIME } from '../specification.ts';
import { agreeOn, type Send } from './cast.ts';
import type { Row } from './evaluate.ts';
import type { ProblemModel } from './model.ts';
import type { Declaration } from './syntax.ts';

type Schedule = Declaration<'schedule'>;

/** A request with the time at which it is sent, in seconds from the start. */
export type TimedSend = Send & { readonly seconds: number };

/** A run counts as due this long before its time, which covers the rounding of a design's arithmetic. */
export const ROUNDING_SECONDS = 0.001;

/** The most runs of one request that a check can see. */
const MAX_RUNS = 1000;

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

/** Counts the runs that have come due by this many seconds after the start. */
const countDueRuns = ({ periodSeconds }: Schedule, firstTime: number, seconds: number): number =>
  Math.max(0, Math.floor((START_TIME + seconds + ROUNDING_SECONDS - firstTime) / periodSeconds) + 1);

/**
 * Returns a request's values with the times of its schedule filled in. Those in the text count from when the schedule was
 * first asked for, so a retry has the same. Unless it states a run, a request is about the latest that is due, or else the first.
 */
export function addScheduledTimes(
  model: ProblemModel,
  send: TimedSend,
  earlier: readonly TimedSend[],
): Fields {
  const { schedule } = model;
  const { values, stated = {}, seconds } = send;
  if (!schedule) return values;
  const { startField, timeField, periodSeconds } = schedule;
  const origin = earlier.find(
    ({ operation: { name, identifier = [] }, values: other }) =>
      name === schedule.operation && agreeOn(identifier, other, values),
  );
  const shift = Math.ceil((origin ?? send).seconds);
  const firstTime = Number(values[startField]) + shift;
  const latest = firstTime + Math.max(0, countDueRuns(schedule, firstTime, seconds) - 1) * periodSeconds;
  return {
    ...values,
    [startField]: firstTime,
    [timeField]: timeField in stated ? Number(stated[timeField]) + shift : latest,
  };
}

/** A run that came due this recently is still in the race with the requests that are sent now. */
const RACING_SECONDS = 1;

/**
 * Returns when a run is due, in seconds from the start. It belongs to the request whose next run comes first.
 *
 * @param index How many of that request's runs to skip.
 */
export function findRunSeconds(
  { schedule }: ProblemModel,
  sends: readonly Send[],
  nowSeconds: number,
  index: number,
): number {
  const own = sends.filter(({ operation }) => operation.name === schedule?.operation);
  if (!schedule || own.length === 0) return nowSeconds;
  const next = own.map(({ values }) => {
    const firstTime = Number(values[schedule.startField]);
    const pastCount = countDueRuns(schedule, firstTime, nowSeconds - RACING_SECONDS);
    return firstTime + pastCount * schedule.periodSeconds - START_TIME;
  });
  return Math.max(nowSeconds, Math.min(...next)) + index * schedule.periodSeconds;
}

/** Lists the times at which the runs of these requests come due, until this many seconds after the start. */
export function listScheduledTimes(
  { schedule }: ProblemModel,
  sends: readonly Send[],
  seconds: number,
): number[] | undefined {
  if (!schedule) return undefined;
  const times = sends.flatMap(({ operation, values }) => {
    const firstTime = Number(values[schedule.startField]);
    const count = operation.name === schedule.operation ? countDueRuns(schedule, firstTime, seconds) : 0;
    return range(Math.min(count, MAX_RUNS)).map((index) => firstTime + index * schedule.periodSeconds);
  });
  return uniq(times).sort((a, b) => a - b);
}

/** The rows of a schedule. A check finds its row by identity, so a run is the same object at every moment. */
export class ScheduledRuns<Origin extends Row> {
  readonly #schedule: Schedule;
  readonly #place: (run: Origin, seconds: number) => Origin;
  readonly #runs = new WeakMap<Origin, Origin[]>();

  /** @param place Gives a run, which is a copy of its request's row, the time at which it is due, in seconds from the start. */
  constructor(schedule: Schedule, place: (run: Origin, seconds: number) => Origin) {
    this.#schedule = schedule;
    this.#place = place;
  }

  /**
   * Lists the runs that are due by this many seconds after the start. Each has the outcome of its request.
   *
   * @throws SearchLimitError if a request has too many.
   */
  list(origins: readonly Origin[], seconds: number): Origin[] {
    const { name: table, startField, timeField, periodSeconds } = this.#schedule;
    return origins.flatMap((origin) => {
      const firstTime = Number(origin.values[startField]);
      const count = countDueRuns(this.#schedule, firstTime, seconds);
      if (count > MAX_RUNS)
        throw new SearchLimitError(
          `A scenario has more than ${MAX_RUNS} rows of \`${table}\` for one request. Use shorter times, or a longer period.`,
        );
      const runs = this.#runs.get(origin) ?? [];
      this.#runs.set(origin, runs);
      while (runs.length < count) {
        const time = firstTime + runs.length * periodSeconds;
        const values = { ...origin.values, [timeField]: time };
        runs.push(this.#place({ ...origin, table, values }, time - START_TIME));
      }
      return runs.slice(0, count);
    });
  }
}
