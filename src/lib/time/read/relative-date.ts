/** The grammar of a date that is counted from today. */

import { normalizeNumerals } from '@quorum/util';
import { range } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { addDays, getIsoWeekday } from '../index.ts';
import { listCalendarDates } from './calendar-date.ts';
import { findMonth, findWeekday } from './calendar-names.ts';

const NAMED_DAYS: readonly (readonly [RegExp, number])[] = [
  [/^yesterday$/, -1],
  [/^(?:today|now|heute|hoje)$/, 0],
  [/^(?:tomorrow|tmrw?|morgen|amanha)$/, 1],
  [/^(?:(?:the )?day after (?:tomorrow|tmrw?)|ubermorgen|depois de amanha)$/, 2],
];

/** Reads `today`, `tomorrow` and the like. */
export function findNamedDay(phrase: string, today: string): string | undefined {
  const named = NAMED_DAYS.find(([pattern]) => pattern.test(phrase));
  return named && addDays(today, named[1]);
}

/** Reads a cleaned phrase such as `next Friday`, `in six weeks`, `a week from Monday` or `the 15th`. */
export function findRelativeDate(phrase: string, today: string): string | undefined {
  const text = normalizeNumerals(phrase).replace(/^on /, '').replace(/[,()]/g, '');
  const start = (words: string) => findNamedDay(words, today) ?? findComingWeekday(words, today);
  // `Friday week` and `a week Friday` are British and Australian for a week from Friday.
  const counted = text
    .replace(/^(\w+day|tomorrow) (week|fortnight)$/, 'a $2 from $1')
    .replace(/^a (week|fortnight) (?=\w+day$|tomorrow$)/, 'a $1 from ');
  const [, period = counted, origin = 'today'] = /^(.+?) (?:from|after|on) (.+)$/.exec(counted) ?? [];
  const from = start(origin);
  return (
    start(text) ??
    findDayOfMonth(text, today) ??
    findNthWeekday(text, today) ??
    (from && addPeriod(from, period))
  );
}

/** `Friday` is the first one after today, and `next Friday` is the one in next week, which starts on Monday. */
function findComingWeekday(text: string, today: string): string | undefined {
  const [, before = '', name = '', after = ''] =
    /^(?:(this coming|(?:the )?coming|this|upcoming|next week(?: on)?|next) |the )?([a-z]+)(?: (?:of )?(this week|next week|after next))?$/.exec(
      text,
    ) ?? [];
  const weekday = findWeekday(name);
  if (weekday === undefined || findMonth(name) || (before && after)) return undefined;
  const inThisWeek = weekday - getIsoWeekday(today);
  if (after === 'after next') return addDays(today, inThisWeek + 14);
  if (`${before}${after}`.startsWith('next')) return addDays(today, inThisWeek + 7);
  const canBeToday = before === 'this' || after === 'this week';
  return addDays(today, (inThisWeek + 7) % 7 || (canBeToday ? 0 : 7));
}

/** Reads `the 15th`, `the 15th of next month` or `Friday the 15th`, provided that the next 15th is a Friday. */
function findDayOfMonth(text: string, today: string): string | undefined {
  const [, name, day, month] =
    /^(?:(?:this |next )?(?!the |this |next )([a-z]+) )?(?:the )?(\d\d?)(?:st|nd|rd|th)(?: (?:of )?(this|next) month)?$/.exec(
      text,
    ) ?? [];
  if (day === undefined) return undefined;
  const now = Temporal.PlainDate.from(today);
  const isNextMonth = month === undefined ? Number(day) <= now.day : month === 'next';
  const date = now.add({ months: Number(isNextMonth) }).with({ day: Number(day) || 1 });
  const fits = date.day === Number(day) && (name === undefined || findWeekday(name) === date.dayOfWeek);
  return fits ? date.toString() : undefined;
}

const ORDINALS = ['first|1st', 'second|2nd', 'third|3rd', 'fourth|4th', 'last'];
const NTH_WEEKDAY = new RegExp(`^(?:the )?(${ORDINALS.join('|')}) ([a-z]+) (?:of|in) ([a-z]+(?: \\d{4})?)$`);

/** Reads `the first Monday of March`. */
function findNthWeekday(text: string, today: string): string | undefined {
  const [, ordinal = '', name = '', month] = NTH_WEEKDAY.exec(text) ?? [];
  const [first] = month === undefined ? [] : listCalendarDates(`1 ${month}`, `${today.slice(0, 8)}01`);
  if (first === undefined) return undefined;
  const days = range(Temporal.PlainDate.from(first).daysInMonth)
    .map((i) => addDays(first, i))
    .filter((day) => getIsoWeekday(day) === findWeekday(name));
  return days.at(ordinal === 'last' ? -1 : ORDINALS.findIndex((words) => words.split('|').includes(ordinal)));
}

const UNITS = [
  { pattern: /^(?:d|days?|tagen?|dias?)$/, duration: (n: number) => ({ days: n }) },
  { pattern: /^(?:w|wks?|weeks?|wochen?|semanas?)$/, duration: (n: number) => ({ weeks: n }) },
  { pattern: /^fortnights?$/, duration: (n: number) => ({ weeks: 2 * n }) },
  { pattern: /^(?:mos?|mths?|months?|monat(?:en?)?|mes(?:es)?)$/, duration: (n: number) => ({ months: n }) },
  { pattern: /^(?:yrs?|years?)$/, duration: (n: number) => ({ years: n }) },
];

/** Temporal does the adding, because Chrono takes a month from January 31 to be in March. */
function addPeriod(from: string, text: string): string | undefined {
  const terms = text
    .replace(
      /^(?:(?:in|after|em|daqui a) |\+ ?)?(?:(?:about|around|exactly) )?|(?:'s?)? (?:time|away|out|later)$/g,
      '',
    )
    .replace(/\b(?:a )?couple(?: of)?\b/, '2')
    .replace(/\ban? /g, '1 ')
    .split(/ (?:and )?(?=\d)/);
  let date = Temporal.PlainDate.from(from);
  for (const term of terms) {
    const [, count, name = ''] = /^(\d{1,3}) ?([a-z]+)$/.exec(term) ?? [];
    const unit = UNITS.find(({ pattern }) => pattern.test(name));
    if (unit === undefined) return undefined;
    date = date.add(unit.duration(Number(count)));
  }
  return date.year > 9999 ? undefined : date.toString();
}
