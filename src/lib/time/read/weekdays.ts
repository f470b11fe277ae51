/** Reads a set of weekdays. */
import { countBy, difference, range, uniq, uniqBy } from 'es-toolkit';
import { ALL_DAYS_OF_WEEK, formatWeekdays, SHORT_WEEKDAY_NAMES } from '../format.ts';
import { findWeekday } from './calendar-names.ts';
import { type Reading, readPhrase } from './reading.ts';

type Weekdays = readonly number[];

/**
 * Reads `Mon/Wed/Fri`, `Tues & Thurs`, `MWF`, `Mon through Fri` or `weekdays except Friday` as sorted weekdays
 * from 1 (Monday) to 7 (Sunday). Empty text is every day.
 */
export const readWeekdays = (input: string): Reading<Weekdays> =>
  readPhrase(
    input,
    (phrase) =>
      (input.trim() === '' ? [ALL_DAYS_OF_WEEK] : listWeekdaySets(phrase)).map((value) => ({
        value,
        label: `\`${formatWeekdays(value)}\``,
      })),
    {
      verdict: "isn't a day of the week or a list of days",
      advice: 'Use a format like `mon-fri`, `mon wed fri`, or `every day`.',
    },
  );

const EXCEPT =
  /\b(?:except(?: for)?|but(?: not)?|excluding|excl|other than|apart from|minus|without|ausser|exceto|menos)\b|(?<=.)\b(?:not|no)\b/;

/** Lists what a cleaned phrase may mean. */
export function listWeekdaySets(phrase: string): Weekdays[] {
  const [included = '', excluded, ...extra] = phrase.split(EXCEPT);
  // In `weekdays but also Sat`, what follows is no exception.
  if (extra.length > 0 || /\b(?:also|plus|too)\b/.test(excluded ?? '')) return [];
  const wholes = excluded !== undefined && included === '' ? [ALL_DAYS_OF_WEEK] : listUnions(included);
  const exceptions = excluded === undefined ? [[]] : listUnions(excluded);
  const sets = wholes.flatMap((whole) => exceptions.map((days) => difference(whole, days).sort()));
  return uniqBy(sets, String).filter((days) => days.length > 0);
}

/** Phrases for several days, and the ranges that they stand for. */
const GROUPS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:week ?-?ends?|wknds?|wochenende|fi(?:m|ns) de semana)\b/g, 'sat-sun'],
  [/\b(?:(?:week|work|working|business) ?-?days?|work ?week|wochentags|werktags|dias uteis)\b/g, 'mon-fri'],
  [
    /\b(?:(?:every|each|all(?: 7| seven)?) ?days?(?: of the week)?|(?:7|seven) days(?: a week)?|daily|always|taglich|jeden tag|todos os dias|todo dia)\b|^all\W*$/g,
    'mon-sun',
  ],
];
const WHOLE_WEEK = /\b(?:all|whole|entire) week\b(?! ?-?(?:day|end))/;
const RANGE_WORDS =
  /\b(?:through to|to|through|thru|till?|until|bis|ate)\b|(?<=\w) a (?=\w)|-+>?|\.{2,}|[~→]/g;
const FILLER = /^(?:and|n|plus|also|every|each|all|on|only|just|both|from|the|inclusive|und|von|e|y|et|de)$/;

/** Lists what a list of days and ranges may mean. There are several meanings only if it has a bare `T` or `S`, numbers or `all week`. */
function listUnions(text: string): Weekdays[] {
  if (WHOLE_WEEK.test(text))
    return ['mon-fri', 'mon-sun'].flatMap((days) => listUnions(text.replace(WHOLE_WEEK, days)));
  const marked = GROUPS.reduce((rest, [pattern, days]) => rest.replace(pattern, `{${days}}`), text)
    // `Every day from Monday to Friday` is only those days.
    .replace(/^ ?\{mon-sun\}[ ,(]+(?!and|plus|also)(?=[a-z{])/, '')
    .replace(/^am |[- ]feiras?\b|'s\b/g, '')
    // Portuguese numbers the days from Sunday, so `2ª` is Monday.
    .replace(/\b([2-6])a\b/g, (_all, n: string) => SHORT_WEEKDAY_NAMES[Number(n) - 2]?.toLowerCase() ?? n)
    .replace(/\bbetween (\w+) and /, '$1-')
    .replace(RANGE_WORDS, '-')
    .replace(/\.? *- */g, '-');
  if (/\}-|-\{/.test(marked)) return [];
  const items = marked.split(/[ ,;+&/\\|.(){}·•]+/).filter((item) => item !== '' && !FILLER.test(item));
  // Some countries count from Monday, and others from Sunday. A lone digit may be a count, and one among names an hour.
  if (/^[1-7](?:[ -][1-7])+$/.test(items.join(' ')))
    return [1, 2].flatMap((offset) =>
      listUnions(text.replace(/\d/g, (n) => SHORT_WEEKDAY_NAMES.at(Number(n) - offset)?.toLowerCase() ?? n)),
    );
  const days: Weekdays[] = [];
  const rangeEnds = new Set<number>();
  for (const item of items) {
    const words = item.split('-').map(splitDays);
    if (words.some((word) => word.length === 0 || (words.length > 1 && word.length > 1))) return [];
    days.push(...words.flat());
    // `Mon-Wed-Fri` is a list.
    if (words.length === 2) rangeEnds.add(days.length - 1);
  }
  const unclear = days.filter((day) => day.length > 1).length;
  if (days.length === 0 || unclear > 4) return [];
  return listCombinations(days)
    .filter((list) => unclear === 0 || isInWeekOrder(list))
    .map((list) =>
      list.flatMap((day, i) => (rangeEnds.has(i) ? listRange(list[i - 1] ?? day, day).slice(1) : day)),
    )
    .filter(isConsistent)
    .map((list) => uniq(list));
}

/** Days that are named again explain the first ones, so they must be the same, unlike those of `weekend (Fri-Sat)`. */
const isConsistent = (days: Weekdays): boolean => new Set(Object.values(countBy(days, String))).size === 1;

const INITIALS: Readonly<Record<string, Weekdays>> = { m: [1], t: [2, 4], w: [3], r: [4], f: [5], s: [6, 7] };

/** Splits a word such as `Mondays` or `TTh` into its days, each with the weekdays that it may be. */
function splitDays(word: string): Weekdays[] {
  const named = findWeekday(word) ?? (word.length > 3 ? findWeekday(word.replace(/s$/, '')) : undefined);
  if (named !== undefined) return [[named]];
  const initials = word.match(/mon?|tue?|wed?|thu?|fri?|sat?|sun?|[mtwrfs]/g) ?? [];
  if (initials.join('') !== word || initials.length > 7) return [];
  const days = initials.map((initial) => INITIALS[initial] ?? [findWeekday(initial) ?? 0]);
  return listCombinations(days).some(isInWeekOrder) ? days : [];
}

const listCombinations = (days: readonly Weekdays[]): number[][] =>
  days.reduce<number[][]>((lists, day) => lists.flatMap((list) => day.map((one) => [...list, one])), [[]]);

/** A week may start on Monday or on Sunday. */
const isInWeekOrder = (days: Weekdays): boolean =>
  [days, days.map((day) => day % 7)].some((list) => list.every((day, i) => day > (list[i - 1] ?? -1)));

const listRange = (from: number, to: number): number[] =>
  range(((to - from + 7) % 7) + 1).map((i) => ((from - 1 + i) % 7) + 1);
