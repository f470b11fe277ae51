/**
 * The ids under which time zones are stored: an IANA name, or a fixed offset such as `+0530`, which has no colon because
 * action ids carry it.
 */
import { once } from 'es-toolkit';
import { getUtcOffsetMs } from './index.ts';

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

/** Lists every named time zone that a user can choose. */
export const listTimeZones = once((): readonly string[] =>
  [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone').map(toCurrentZoneName)])].sort(),
);

/** Turns `America/Los_Angeles` into `Los Angeles`, and `+0530` into `UTC+05:30`. */
export const formatTimezoneCity = (zone: string): string =>
  zone
    .slice(zone.lastIndexOf('/') + 1)
    .replaceAll('_', ' ')
    .replace(/^([+-]\d\d)/, 'UTC$1:');

/**
 * Returns the current form of an id that a platform reports or a button carries. Legacy names such as US/Eastern are
 * accepted. What a person types goes to `readTimeZone` instead.
 */
export function resolveTimeZone(id: string): string | undefined {
  const resolved = listTimeZones().find((zone) => zone.toLowerCase() === id.toLowerCase());
  if (resolved !== undefined) return resolved;
  if (/^[+-](?:0\d|1[0-4])[0-5]\d$/.test(id)) return id;
  // Bare names are rejected because `EST`, for example, is a zone without daylight saving time.
  if (!id.includes('/')) return /^(z|gmt)$/i.test(id) ? 'UTC' : undefined;
  try {
    return toCurrentZoneName(new Intl.DateTimeFormat('en', { timeZone: id }).resolvedOptions().timeZone);
  } catch {
    return undefined;
  }
}

/** Midwinter, midsummer, and a day between the North American and the European clock changes. */
export const SEASON_PROBE_TIMES = [
  Date.UTC(2027, 0, 15),
  Date.UTC(2027, 6, 15),
  Date.UTC(2027, 2, 20),
] as const;

/** Lists a zone's offsets over a year. Zones with equal lists keep the same time, and the least is standard time. */
export const listSeasonalOffsetsMs = (zone: string): number[] =>
  SEASON_PROBE_TIMES.map((at) => getUtcOffsetMs(zone, at));
