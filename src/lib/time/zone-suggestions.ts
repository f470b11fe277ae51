/** Suggests time zones for text that is misspelled or still being typed. */
import { findClosestMatch } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import { findCitiesByPrefix, findPlaceZones, listLargeCityNames, normalizePlaceName } from './places.ts';
import { formatTimezoneCity, listTimeZones } from './zones.ts';

const getZoneCity = (zone: string): string => normalizePlaceName(formatTimezoneCity(zone));

const findZoneForCity = (city: string): string | undefined =>
  listTimeZones().find((zone) => getZoneCity(zone) === city) ?? findPlaceZones(city)[0]?.timezone;

/** Suggests the zone that the user may have meant, by city and then by spelling. */
export function suggestTimeZone(input: string): string | undefined {
  const name = getZoneCity(input);
  // The right city on the wrong continent is a better match than the reverse.
  if (input.includes('/')) return findZoneForCity(name) ?? findClosestMatch(input.trim(), listTimeZones());
  // Very short input is close to everything, and `UTC+20` resembles UTC only in spelling.
  if (name.length < 4 || /\d/.test(name)) return undefined;
  const city = findClosestMatch(name, [...listTimeZones().map(getZoneCity), ...listLargeCityNames()]);
  return city === undefined ? undefined : findZoneForCity(city);
}

/**
 * Returns autocomplete options: first the zones named after a matching city, then other cities by size, then
 * any zone that contains the input.
 */
export function listTimeZoneCompletions(input: string, limit = 25): { label: string; value: string }[] {
  const words = input
    .trim()
    .replace(/[\s_]+/g, ' ')
    .toLowerCase();
  const toOptions = (list: readonly string[]) => list.map((zone) => ({ value: zone, label: zone }));
  const options = [
    ...toOptions(listTimeZones().filter((zone) => formatTimezoneCity(zone).toLowerCase().startsWith(words))),
    ...findCitiesByPrefix(input, limit).map(({ timezone, label }) => ({
      value: timezone,
      label: `${label} (${timezone})`.slice(0, 100),
    })),
    ...toOptions(listTimeZones().filter((zone) => zone.toLowerCase().includes(words.replaceAll(' ', '_')))),
  ];
  return uniqBy(options, ({ value }) => value).slice(0, limit);
}
