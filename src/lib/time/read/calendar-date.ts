/** The grammar of a date that names its day and month, in figures or in words. */
import { createRequire } from 'node:module';
import { once, uniq } from 'es-toolkit';
import { addDays, getIsoWeekday, isIsoDate } from '../index.ts';
import { findMonth, findWeekday } from './calendar-names.ts';

/** The parser takes about 10 MB, so it is loaded for the first date that has a month's name. */
const loadChrono = once((): typeof import('chrono-node/en') =>
  createRequire(import.meta.url)('chrono-node/en'),
);

const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

interface DateFields {
  readonly year?: number | undefined;
  readonly month: number;
  readonly day: number;
}

/**
 * Lists the days that a cleaned phrase may mean. A weekday picks among the readings of `3/4`. One that contradicts its
 * date adds the nearest day that it fits, so that the phrase has two readings.
 *
 * @param earliest The first day that a date without a year can be.
 */
export function listCalendarDates(phrase: string, earliest: string): string[] {
  const weekdays: number[] = [];
  const words = phrase
    .replace(/[- ]feira\b/, '')
    .replace(
      /^(?:(\d{4}) ?年 ?)?(\d\d?) ?月 ?(\d\d?) ?[日号]$/,
      (_all, year = '', month, day) => `${MONTHS[month - 1]} ${day} ${year}`,
    )
    .replace(/^am |\b(?:on|the|of|de|den)\b|[(),]/g, ' ')
    .replace(/(?<![\da-z])[a-z]+\.?/g, (word) => {
      const name = word.replace('.', '');
      // `mar` is also a Tuesday in Spanish.
      const weekday = findMonth(name) === undefined ? findWeekday(name) : undefined;
      if (weekday === undefined) return word;
      weekdays.push(weekday);
      return ' ';
    })
    .replace(/ +/g, ' ')
    .replace(/^[ -]+|[ .-]+$/g, '');
  if (weekdays.length > 1) return [];
  const [weekday] = weekdays;
  const date = weekday === undefined ? words : words.replace(/^(?:this |next |coming )+/, '');
  const days = uniq((listNumericDates(date) ?? listNamedDates(date)).flatMap((one) => toDay(one, earliest)));
  if (weekday === undefined) return days;
  const fitting = days.filter((day) => getIsoWeekday(day) === weekday);
  return fitting.length > 0
    ? fitting
    : days.flatMap((day) => [day, addDays(day, ((weekday - getIsoWeekday(day) + 10) % 7) - 3)]);
}

function toDay({ year, month, day }: DateFields, earliest: string): string[] {
  const monthAndDay = `${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')}`;
  const date = `${year ?? Number(earliest.slice(0, 4)) + Number(monthAndDay < earliest.slice(5))}-${monthAndDay}`;
  return isIsoDate(date) ? [date] : [];
}

/** Figures are read in both orders, because `3/4` is March 4 in the United States and April 3 elsewhere. */
function listNumericDates(text: string): DateFields[] | undefined {
  const figures = text.replace(/ ?([-/.]) ?/g, '$1');
  const yearFirst =
    /^(\d{4})[-/. ](\d\d?)[-/. ](\d\d?)$/.exec(figures) ?? /^(20\d\d)(\d\d)(\d\d)$/.exec(figures);
  if (yearFirst)
    return [{ year: Number(yearFirst[1]), month: Number(yearFirst[2]), day: Number(yearFirst[3]) }];
  const [, first, , second, yearText] =
    /^(\d\d?)([-/. ])(\d\d?)(?:(?:\2| (?=\d{4}))(\d{4}|\d\d))?$/.exec(figures) ?? [];
  if (first === undefined) return undefined;
  const year = yearText === undefined ? undefined : Number(yearText.padStart(4, '20'));
  return [
    { year, month: Number(first), day: Number(second) },
    { year, month: Number(second), day: Number(first) },
  ];
}

function listNamedDates(text: string): DateFields[] {
  const english = text
    .replace(/(?<=\d) (?=st\b|nd\b|rd\b|th\b)/, '')
    .replace(/[a-z]+/g, (word) => (findMonth(word) ? ` ${MONTHS[(findMonth(word) ?? 0) - 1]} ` : word))
    .replace(/'(\d\d)$/, ' 20$1')
    .replace(/[ ./]+|-(?= )|(?<= )-/g, ' ')
    .replace(/ +/g, ' ')
    .trim()
    // Two figures are a year only after a day and a month, because `Dec 24, 27` may be two days.
    .replace(/^(\d\d?[a-z]* [a-z]{3}) (\d\d)$/, '$1 20$2')
    .replace(/^(\d{4}) (.+)/, '$2 $1');
  if (!MONTHS.some((month) => english.includes(month))) return [];
  // The reference is in a leap year, so that February 29 is a date.
  const [result] = loadChrono().strict.parse(english, new Date(2028, 5, 30));
  if (result?.text !== english || result.end) return [];
  const { start } = result;
  if (!start.isCertain('day') || start.isCertain('hour') || start.isCertain('timezoneOffset')) return [];
  const [day, month] = [start.get('day') ?? 0, start.get('month') ?? 0];
  const year = start.isCertain('year') ? (start.get('year') ?? undefined) : undefined;
  // Chrono also matches figures that it then leaves out, or uses in another way.
  const figures = (english.match(/\d+/g) ?? []).map(Number);
  const isAccountedFor =
    figures.every((n) => n === day || n === year) && (year === undefined || figures.includes(year));
  return isAccountedFor ? [{ year, month, day }] : [];
}
