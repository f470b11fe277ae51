/**
 * Local time in IANA zones. The Temporal polyfill reads the zone rules from Node's built-in Intl data. A day is
 * a local date such as `2026-11-22`. A minute is a wall-clock time counted from midnight, so 02:30 is 150 on
 * every day.
 *
 * `parse-and-format.ts` handles times and dates as people write them, `cities.ts` maps cities to zones, and
 * `outdated-zones.ts` detects old time zone data.
 */

import { DAY_MS, findClosestMatch, HOUR_MS, MINUTE_MS, WEEK_MS } from '@quorum/util';
import { memoize, once, uniqBy } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { type City, findCitiesByName, findCitiesByPrefix, listLargeCityNames } from './cities.ts';

/**
 * Returns the local wall-clock time at an instant, encoded as if it were UTC in epoch milliseconds, truncated
 * to whole seconds.
 */
export const toLocalTimeMs = (timezone: string, at: number): number =>
  Math.floor(at / 1000) * 1000 + getUtcOffsetMs(timezone, at);

/** Returns the number of minutes since local midnight. */
export const getLocalMinuteOfDay = (timezone: string, at: number): number =>
  Math.floor(toLocalTimeMs(timezone, at) / MINUTE_MS) % 1440;

/**
 * Returns the offset east of UTC. No zone changes its clocks twice in a week, so a week that starts and ends
 * with the same offset has it throughout.
 */
function getUtcOffsetMs(timezone: string, at: number): number {
  const week = Math.floor(at / WEEK_MS);
  const getWeekStartOffsetMs = getWeeklyOffsetLookup(timezone);
  const start = getWeekStartOffsetMs(week);
  return start === getWeekStartOffsetMs(week + 1) ? start : computeUtcOffsetMs(timezone, at);
}

/**
 * Offsets are cached because a Temporal call takes tens of times as long as a lookup, and matching partners or
 * replaying a review history makes thousands of calls on the main thread.
 */
const getWeeklyOffsetLookup = memoize((timezone: string) =>
  memoize((week: number): number => computeUtcOffsetMs(timezone, week * WEEK_MS)),
);

function computeUtcOffsetMs(timezone: string, at: number): number {
  const instant = Temporal.Instant.fromEpochMilliseconds(Math.floor(at));
  try {
    return instant.toZonedDateTimeISO(timezone).offsetNanoseconds / 1e6;
  } catch {
    // The zone was set under a newer Node.js. Falling back to UTC keeps its users' schedules running.
    return 0;
  }
}

export const formatIsoDate = (localTimeMs: number): string =>
  new Date(localTimeMs).toISOString().slice(0, 10);
export const addDays = (day: string, days = 1): string => formatIsoDate(Date.parse(day) + days * DAY_MS);
/** Counts the days from one date to another. The result is negative if `to` is earlier. */
export const countDaysBetween = (from: string, to: string): number =>
  Math.round((Date.parse(to) - Date.parse(from)) / DAY_MS);
/** Returns the weekday of a date, from 1 (Monday) to 7 (Sunday). */
export const getIsoWeekday = (day: string): number => new Date(day).getUTCDay() || 7;

/**
 * Converts a local date and minute to epoch milliseconds. A repeated time resolves to its first occurrence. A
 * skipped time resolves to the next valid minute, or to the date's last minute if the gap extends into the
 * next date. Returns `undefined` for a date that the zone skipped entirely, such as December 30, 2011 in
 * Samoa.
 */
export function localTimeToEpochMs(timezone: string, day: string, minute: number): number | undefined {
  const localTimeMs = Date.parse(day) + minute * MINUTE_MS;
  // Offsets range from -12 to +14 hours, and no zone changes its offset twice within this window.
  const before = getUtcOffsetMs(timezone, localTimeMs - 26 * HOUR_MS);
  const after = getUtcOffsetMs(timezone, localTimeMs + 26 * HOUR_MS);
  if (before === after) return localTimeMs - before;
  const localTime = Temporal.PlainDateTime.from(day).add({ minutes: minute });
  const earlier = localTime.toZonedDateTime(timezone, { disambiguation: 'earlier' });
  if (earlier.toPlainDateTime().equals(localTime)) return earlier.epochMilliseconds;
  // The time was skipped, so `earlier` is just before the clocks change.
  const transition = earlier.getTimeZoneTransition('next');
  const candidates = transition ? [transition, transition.subtract({ minutes: 1 })] : [];
  return candidates.find((time) => time.toPlainDate().equals(day))?.epochMilliseconds;
}

/** Zones that have been renamed but that Node.js still lists under their old names. */
const RENAMED_ZONES: Readonly<Record<string, string>> = {
  'Africa/Asmera': 'Africa/Asmara',
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
  'Pacific/Enderbury': 'Pacific/Kanton',
  'Pacific/Ponape': 'Pacific/Pohnpei',
  'Pacific/Truk': 'Pacific/Chuuk',
};
const toCurrentZoneName = (zone: string): string => RENAMED_ZONES[zone] ?? zone;

/**
 * Abbreviations are ambiguous or cover only part of the year. Each maps to the zone that most people mean by
 * it.
 */
const ZONE_ABBREVIATIONS: Readonly<Record<string, string>> = {
  aest: 'Australia/Sydney',
  bst: 'Europe/London',
  brt: 'America/Sao_Paulo',
  cest: 'Europe/Berlin',
  cet: 'Europe/Berlin',
  cst: 'America/Chicago',
  cdt: 'America/Chicago',
  ct: 'America/Chicago',
  eet: 'Europe/Helsinki',
  est: 'America/New_York',
  edt: 'America/New_York',
  et: 'America/New_York',
  hkt: 'Asia/Hong_Kong',
  ist: 'Asia/Kolkata',
  jst: 'Asia/Tokyo',
  kst: 'Asia/Seoul',
  mst: 'America/Denver',
  mdt: 'America/Denver',
  msk: 'Europe/Moscow',
  nzst: 'Pacific/Auckland',
  pst: 'America/Los_Angeles',
  pdt: 'America/Los_Angeles',
  pt: 'America/Los_Angeles',
  sgt: 'Asia/Singapore',
  wet: 'Europe/Lisbon',
};

/** Lists every time zone that a user can choose. */
export const listTimeZones = once((): readonly string[] =>
  [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone').map(toCurrentZoneName)])].sort(),
);

const getZoneCity = (zone: string) => zone.slice(zone.lastIndexOf('/') + 1);

/** Returns the current name of a zone. Legacy names such as US/Eastern are accepted. */
function resolveZoneName(name: string): string | undefined {
  const resolved = listTimeZones().find((zone) => zone.toLowerCase() === name.toLowerCase());
  if (resolved !== undefined) return resolved;
  // Bare names are rejected because `EST`, for example, is a zone without daylight saving time.
  if (!name.includes('/')) return /^(z|gmt)$/i.test(name) ? 'UTC' : undefined;
  try {
    return toCurrentZoneName(new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone);
  } catch {
    return undefined;
  }
}

/** A city through which a user can choose a time zone. */
export interface CityTimeZone {
  readonly timezone: string;
  /** The display name, such as `Hyderabad, Sind, Pakistan`. */
  readonly cityName: string;
}

const toCityTimeZone = ({ name, region, timezone }: City): CityTimeZone[] => {
  const resolved = resolveZoneName(timezone);
  return resolved === undefined
    ? []
    : [{ timezone: resolved, cityName: region === '' ? name : `${name}, ${region}` }];
};

/** Finds the cities with this name, one per time zone, largest first. */
export const findCityTimeZones = (input: string): readonly CityTimeZone[] =>
  uniqBy(findCitiesByName(input).flatMap(toCityTimeZone), ({ timezone }) => timezone);

/**
 * Resolves a zone, city or country name to an IANA zone. Returns `undefined` if it is unknown or ambiguous.
 */
export function resolveTimeZone(input: string): string | undefined {
  const name = input.trim().replace(/\s+/g, '_');
  const resolved = resolveZoneName(name);
  if (resolved !== undefined || name.includes('/')) return resolved;
  const [city, ...others] = findCityTimeZones(input);
  // If the largest match has a zone named after it, that zone wins, so Vancouver means the one in Canada.
  const isZoneNamesake =
    city !== undefined && getZoneCity(city.timezone).toLowerCase() === name.toLowerCase();
  return others.length === 0 || isZoneNamesake ? city?.timezone : undefined;
}

const findZoneForCity = (city: string): string | undefined =>
  listTimeZones().find((zone) => getZoneCity(zone).toLowerCase() === city) ??
  findCityTimeZones(city)[0]?.timezone;

/** Suggests the zone that the user may have meant, by abbreviation, then by city, then by spelling. */
export function suggestTimeZone(input: string): string | undefined {
  const word = input.trim().replace(/\s+/g, '_').toLowerCase();
  // The right city on the wrong continent is a better match than the reverse.
  const resolved = ZONE_ABBREVIATIONS[word] ?? findZoneForCity(getZoneCity(word));
  if (resolved !== undefined) return resolved;
  if (word.includes('/')) return findClosestMatch(word, listTimeZones());
  // Very short input is close to everything, and `UTC+2` resembles UTC only in spelling.
  if (word.length < 4 || /\d/.test(word)) return undefined;
  const city = findClosestMatch(word, [
    ...listTimeZones().map((zone) => getZoneCity(zone).toLowerCase()),
    ...listLargeCityNames(),
  ]);
  return city === undefined ? undefined : findZoneForCity(city);
}

/**
 * Returns autocomplete options: first the zones named after a matching city, then other cities by size, then
 * any zone that contains the input.
 */
export function listTimeZoneCompletions(input: string, limit = 25): { label: string; value: string }[] {
  const word = input.trim().replace(/\s+/g, '_').toLowerCase();
  const toOptions = (list: readonly string[]) => list.map((zone) => ({ value: zone, label: zone }));
  const options = [
    ...toOptions(listTimeZones().filter((zone) => getZoneCity(zone).toLowerCase().startsWith(word))),
    ...findCitiesByPrefix(input, limit)
      .flatMap(toCityTimeZone)
      .map(({ timezone, cityName }) => ({
        value: timezone,
        label: `${cityName} (${timezone})`.slice(0, 100),
      })),
    ...toOptions(listTimeZones().filter((zone) => zone.toLowerCase().includes(word))),
  ];
  return uniqBy(options, ({ value }) => value).slice(0, limit);
}
