/** Reads a time of day. */
import { normalizeNumerals } from '@quorum/util';
import { formatTimeOfDay } from '../format.ts';
import { type Reading, readPhrase } from './reading.ts';

const NOON = 12 * 60;

/**
 * Reads `21:30`, `9.30pm`, `18h30`, `0930`, `noon` or `half past 9 in the evening` as minutes after midnight. Hours
 * with minutes, as in `8:30`, are on the 24-hour clock. A bare `7`, `5:30` or a spoken `half past 9` has two readings.
 */
export const readTimeOfDay = (input: string): Reading<number> =>
  readPhrase(
    input,
    (phrase) => listMinutes(phrase).map((value) => ({ value, label: `\`${formatTimeOfDay(value)}\`` })),
    { verdict: "isn't a valid time", advice: 'Use a format like 09:00, 21:30 or 9:30 pm.' },
  );

/** Each part of the day spans these hours. The night runs past midnight. */
const DAY_PARTS = [
  { words: 'a\\.? ?m\\.?|(?<=\\d)a', from: 0, to: 12 },
  { words: 'p\\.? ?m\\.?|(?<=\\d)p', from: 12, to: 24 },
  { words: 'mornings?|morgens|vormittags|fruh|da manha', from: 0, to: 12 },
  { words: 'afternoons?|arvo|nachmittags|da tarde', from: 12, to: 20 },
  { words: 'evenings?|abends', from: 15, to: 24 },
  { words: 'nights?|tonight|nachts|da noite', from: 18, to: 30 },
  { words: 'noon|nn|midday|mittags?|meio dia', from: 12, to: 13 },
  { words: 'midnight|mitternacht|meia noite', from: 0, to: 1 },
].map(({ words, from, to }) => ({
  pattern: new RegExp(`(?<![a-z])(?:(?:in the|at|every|each) )?(?:${words})(?![a-z])`),
  includes: (minute: number) => [minute, minute + 2 * NOON].some((m) => m >= from * 60 && m < to * 60),
}));

/** A time on a clock's face. */
interface ClockTime {
  readonly minute: number;
  /** Whether its form alone puts it on the 24-hour clock. */
  readonly isExact: boolean;
}

/** Lists the minutes after midnight that a cleaned phrase may mean. */
export function listMinutes(phrase: string): number[] {
  // `10 to 6` may be a span of hours, unlike `ten to six`.
  if (/(?<![\d:.])(?:\d|1[0-2]) (?:to|till?) /.test(phrase)) return [];
  let rest = normalizeNumerals(phrase.replace(/(?<=[a-z])-(?=[a-z])/g, ' '))
    .replace(/\bhalb (?=\d)/, '30 to ')
    .replace(/\bviertel (nach|vor)\b/, (_all, word) => (word === 'vor' ? '15 to' : '15 past'))
    .replace(/(?<=\d) e meia\b/, ' 30');
  const nearNoon = /^(?:at )?(.+ (?:past|after|to|till?|before)) (noon|midday|midnight)$/.exec(rest);
  if (nearNoon) {
    const minute = parseClockTime(`${nearNoon[1]} 12`)?.minute;
    return minute === undefined ? [] : [(minute + (nearNoon[2] === 'midnight' ? NOON : 0)) % (2 * NOON)];
  }
  const parts = DAY_PARTS.filter(({ pattern }) => pattern.test(rest));
  for (const { pattern } of parts) rest = rest.replace(pattern, ' ');
  rest = rest
    .replace(/[ ,()]+/g, ' ')
    .trim()
    .replace(/^(?:(?:at|around|about|um|as) |@ ?)+| sharp$/g, '');
  const namesNoonOrMidnight = parts.some((part) => DAY_PARTS.indexOf(part) >= DAY_PARTS.length - 2);
  const time = parseClockTime(rest === '' && namesNoonOrMidnight ? '12' : rest);
  if (time === undefined) return [];
  const isOnDial = time.minute >= 60 && time.minute < NOON + 60;
  const readings =
    isOnDial && (parts.length > 0 || !time.isExact)
      ? [time.minute % NOON, (time.minute % NOON) + NOON]
      : [time.minute];
  // In `quarter to 12 pm`, the `pm` may describe the hour or the whole time.
  if (/ (?:to|till?|before) 12 ?[ap]\.? ?m/.test(normalizeNumerals(phrase))) return readings;
  // `13pm` is more likely a slip than a 24-hour time, unlike `18:30 pm`.
  if (!isOnDial && !time.isExact && parts.length > 0) return [];
  return readings.filter((minute) => parts.every((part) => part.includes(minute)));
}

const SPOKEN_TIME =
  /^(?:(half)(?: past)?|(?:a )?(quarter|\d\d?)(?: min(?:ute)?s?)? (past|after|to|till?|before)) (\d\d?)(?: o'? ?clock)?$/;
const WRITTEN_TIME =
  /^(\d\d?)(?:(?: ?[:;.h] ?| uhr )?(\d\d)(?::00| ?min)?| (?:oh? (?=\d$)|(?=\d\d$))(\d\d?))? ?(h|hs|hrs?|hours|horas|uhr)?(?: ?o'? ?clock)?$/;

function parseClockTime(text: string): ClockTime | undefined {
  const spoken = SPOKEN_TIME.exec(text);
  if (spoken) {
    const [, half, amount, direction = 'past', hour] = spoken;
    const minutes = half ? 30 : amount === 'quarter' ? 15 : Number(amount);
    if (minutes > 59 || Number(hour) < 1 || Number(hour) > 23) return undefined;
    const minute = Number(hour) * 60 + (/past|after/.test(direction) ? minutes : -minutes);
    return { minute: minute < 60 ? minute + NOON : minute, isExact: Number(hour) > 12 };
  }
  const [, hour, writtenMinutes, spokenMinutes, unit] = WRITTEN_TIME.exec(text) ?? [];
  const minutes = Number(writtenMinutes ?? spokenMinutes ?? 0);
  if (hour === undefined || Number(hour) > 23 || minutes > 59) return undefined;
  return {
    minute: Number(hour) * 60 + minutes,
    // Few people mean the small hours by `5:30`.
    isExact:
      (writtenMinutes !== undefined && !/^[1-6](?:[:;.]|\d\d$)/.test(text)) ||
      unit !== undefined ||
      hour.startsWith('0'),
  };
}
