/** Reads days off: dates, ranges of dates, and dates that repeat every year. */
import { formatTruncatedInlineCode } from '@quorum/util';
import { range } from 'es-toolkit';
import { addDays, countDaysBetween, isIsoDate } from '../index.ts';
import { listCalendarDates } from './calendar-date.ts';
import { toDateChoice } from './date.ts';
import { chooseOrAsk, cleanPhrase, MAX_PHRASE_LENGTH, type Reading } from './reading.ts';
import { findNamedDay } from './relative-date.ts';

/** The limit applies to each schedule. */
const MAX_HOLIDAYS = 200;

/** Commas part the items, but a range of dates such as `Friday, March 12, 2027` spans this many pieces. */
const MAX_PIECES_PER_ITEM = 5;

/** Besides punctuation, a space parts two dates that have the form which Quorum shows. */
const SEPARATOR = / ?[,;&] ?(?:and )?| and |(?<=\d-\d\d) (?=\d+-\d)/;
const RANGE_MARK = / ?\.{2,} ?| (?:to|through|thru|till?|until|bis|a) | ?- ?/g;
const YEARLY =
  /^(?:every|each) (?!year)|^(?:every|each) year (?:on )?| (?:every year|each year|yearly|annually)$/;

/** The first and the last day of an item. */
type Span = readonly [string, string];

const refuse = (message: string): Reading<never> => ({ kind: 'not-understood', message });

/**
 * Reads `2026-12-24..2027-01-02, 05-01` or `Dec 24 - Jan 2 and every May 1` as a sorted list of days. A yearly one has
 * the form `MM-DD`. Any other date without a year is its next occurrence.
 */
export function readDateList(input: string, today: string): Reading<readonly string[]> {
  const pieces = input
    .split('\n')
    .flatMap((line) => cleanPhrase(line).split(SEPARATOR))
    .filter((piece) => !/^(?:none|off)?$/.test(piece));
  const unclear = pieces.find(
    (piece, i) => /^\d\d? ?- ?\d\d?$/.test(piece) && /[a-z]{3}/.test(pieces[i - 1] ?? ''),
  );
  if (unclear)
    return refuse(
      `${formatTruncatedInlineCode(unclear)} could be more days of the month before it, or a month and a day. Name its month, as in \`Aug 10-12\` or \`every Oct 12\`.`,
    );
  const days = new Set<string>();
  while (pieces.length > 0) {
    const item = takeItem(pieces, today);
    if (item.kind !== 'understood') return item;
    for (const day of item.value) days.add(day);
    if (days.size > MAX_HOLIDAYS)
      return refuse(
        `You can set at most ${MAX_HOLIDAYS} days off. For a longer break, pause until a specific date.`,
      );
  }
  return { kind: 'understood', value: [...days].sort() };
}

/** Removes the longest item from the start of the pieces, and returns its days. */
function takeItem(pieces: string[], today: string): Reading<readonly string[]> {
  const [first = ''] = pieces;
  if (/^\d\d-\d\d$/.test(first)) {
    pieces.shift();
    // Validating against the leap year 2024 allows February 29.
    return isIsoDate(`2024-${first}`)
      ? { kind: 'understood', value: [first] }
      : refuse(
          `${formatTruncatedInlineCode(first)} isn't a valid date. Enter the month and day, such as 12-25.`,
        );
  }
  for (let count = Math.min(MAX_PIECES_PER_ITEM, pieces.length); count > 0; count--) {
    const text = pieces.slice(0, count).join(', ');
    // In `24 Dec, 26`, the last figures are more likely a day than a year.
    if (text.length > MAX_PHRASE_LENGTH || /, \d\d$/.test(text)) continue;
    const spans = listSpans(text.replace(YEARLY, '').replace(/^from /, ''), today);
    if (spans.length === 0) continue;
    pieces.splice(0, count);
    const forward = spans.filter(([from, to]) => from <= to);
    if (forward.length === 0)
      return refuse(`The range ${formatTruncatedInlineCode(text)} ends before it starts.`);
    return chooseOrAsk(
      text,
      forward.map(([from, to]) => ({
        value: range(Math.min(countDaysBetween(from, to), MAX_HOLIDAYS) + 1).map((i) =>
          addDays(from, i).slice(YEARLY.test(text) ? 5 : 0),
        ),
        label: from === to ? toDateChoice(from).label : `\`${from}..${to}\``,
      })),
    );
  }
  return refuse(
    `${formatTruncatedInlineCode(first)} isn't a valid date. Enter a date (2026-12-25), a range (2026-12-24..2027-01-02), or a yearly date (12-25).`,
  );
}

function listSpans(text: string, today: string): Span[] {
  // Periods and bare weekdays are left out, because as days off, `2 weeks` and `Sat` don't mean one date.
  const listDates = (words: string, earliest: string): string[] => {
    const named = findNamedDay(words, today);
    return named ? [named] : listCalendarDates(words, earliest);
  };
  const single = listDates(text, today);
  if (single.length > 0) return single.map((day) => [day, day]);
  const whole = text
    .replace(/^([a-z]+\.? )(\d\d?[a-z]{0,2}) ?(?:-|to) ?(\d\d?[a-z]{0,2}(?:,? \d{4})?)$/, '$1$2 to $1$3')
    .replace(/^(\d\d?[a-z.]{0,2}) ?(?:-|to) ?(\d\d?[a-z.]{0,2})( [a-z].*)$/, '$1$3 to $2$3');
  return [...whole.matchAll(RANGE_MARK)].flatMap(({ index, 0: mark }) => {
    const [start, end] = [whole.slice(0, index), whole.slice(index + mark.length)];
    // An end without a year follows a start that has one, and otherwise the start goes by the end.
    const datedStart = /\d{4}/.test(start) ? listDates(start, today)[0] : undefined;
    return listDates(end, datedStart ?? today).flatMap((to) =>
      listDates(start, addDays(to, -364)).map((from): Span => [from, to]),
    );
  });
}
