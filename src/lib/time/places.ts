/** Looks up cities, provinces and countries, and their time zones, in the city-timezones package. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { maxBy, memoize, once, sumBy, uniq } from 'es-toolkit';
import { CITY_ALIASES, COUNTRY_ALIASES, PROVINCE_ALIASES, SUBURBS } from './place-names.ts';
import { LANGUAGES } from './read/calendar-names.ts';
import { cleanPhrase } from './read/reading.ts';
import { listSeasonalOffsetsMs, resolveTimeZone } from './zones.ts';

interface Place {
  readonly name: string;
  /** Every normalized name and code. */
  readonly names: readonly string[];
}

interface City extends Place {
  readonly province: Place;
  readonly country: Place;
  /** The IANA zone name at the time the data was compiled. */
  readonly timezone: string;
  readonly population: number;
}

/** A place, or the part of it that keeps one time. */
export interface PlaceZone {
  readonly timezone: string;
  /** The display name, such as `Hyderabad, Sind, Pakistan`. */
  readonly label: string;
  readonly level: 'city' | 'province' | 'country';
  readonly population: number;
}

/** Normalizes a name so that `São Paulo`, `sao_paulo` and `Sao Paulo` are equal, as are `St. Louis` and `Saint Louis`. */
export function normalizePlaceName(name: string): string {
  const lower = name.toLowerCase();
  // This fast path matters because thousands of names are normalized at once.
  if (/^[a-z]+(?: [a-z]+)*$/.test(lower) && !/saint|fort/.test(lower)) return lower;
  return cleanPhrase(name)
    .replace(/(?<=\b[a-z])\.(?=[a-z]\b)|'/g, '')
    .replaceAll('&', ' and ')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .replace(/\bsaint\b/, 'st')
    .replace(/\bfort\b/, 'ft')
    .trim();
}

const createPlace = (name: string, aliases = '', ...others: readonly (string | undefined)[]): Place => ({
  name,
  names: uniq(
    [name, ...aliases.split(', '), ...others].flatMap((one) => (one ? normalizePlaceName(one) : [])),
  ),
});

/** The package has no figures for suburbs. This one keeps them level with a namesake of ordinary size. */
const SUBURB_POPULATION = 100_000;

/** Lists the cities, largest first. The two-megabyte file is loaded on first use. */
export const loadCities = once((): readonly City[] => {
  const path = createRequire(import.meta.url).resolve('city-timezones/data/cityMap.json');
  const rows = JSON.parse(readFileSync(path, 'utf8')) as {
    readonly city: string;
    readonly province: string | null;
    readonly state_ansi?: string;
    readonly country: string;
    /** It is -99 for a country without a code. */
    readonly iso2: string | number;
    readonly pop: number;
    readonly timezone: string | null;
  }[];
  const translators = LANGUAGES.map((language) => new Intl.DisplayNames(language, { type: 'region' }));
  const countries = new Map<string, Place>();
  const largestInProvince = new Map<string, City>();
  const aliases = new Map(Object.entries(CITY_ALIASES));
  const cities: City[] = [];
  for (const row of rows.sort((a, b) => b.pop - a.pop)) {
    if (row.timezone === null) continue;
    const code = /^[A-Z]{2}$/.test(String(row.iso2)) ? String(row.iso2) : undefined;
    const country =
      countries.get(row.country) ??
      createPlace(
        row.country,
        COUNTRY_ALIASES[code ?? ''],
        code,
        ...translators.map((names) => code && names.of(code)),
      );
    countries.set(row.country, country);
    const key = `${code ?? row.country} ${row.province}`;
    const province =
      largestInProvince.get(key)?.province ??
      createPlace(
        row.province ?? '',
        PROVINCE_ALIASES[key],
        row.state_ansi,
        row.state_ansi && `${row.province} state`,
      );
    const name = row.city;
    const names = aliases.has(name) ? createPlace(name, aliases.get(name)).names : [normalizePlaceName(name)];
    aliases.delete(name);
    const city = { name, names, province, country, timezone: row.timezone, population: row.pop };
    if (!largestInProvince.has(key)) largestInProvince.set(key, city);
    cities.push(city);
  }
  for (const [key, names] of Object.entries(SUBURBS)) {
    const largest = requireDefined(largestInProvince.get(key), `the province ${key}`);
    for (const name of names.split(', '))
      cities.push({ ...largest, ...createPlace(name), population: SUBURB_POPULATION });
  }
  return cities.sort((a, b) => b.population - a.population);
});

/** An error names its stray word by trying many parts of the text. This spares most of them a search of every city. */
const loadPlaceWords = once((): ReadonlySet<string> => {
  const places = new Set(loadCities().flatMap((city) => [city, city.province, city.country]));
  return new Set([...places].flatMap(({ names }) => names.flatMap((name) => name.split(' '))));
});

const resolveCityZone = memoize(resolveTimeZone);

/** Returns the places that a text names, in any order and each at most once, if it has no other words. */
function matchNames(text: string, places: readonly Place[]): Place[] | undefined {
  for (const place of places)
    for (const name of place.names) {
      if (!text.startsWith(name)) continue;
      if (text.length === name.length) return [place];
      if (text[name.length] !== ' ') continue;
      const rest = matchNames(
        text.slice(name.length + 1),
        places.filter((other) => other !== place),
      );
      if (rest) return [place, ...rest];
    }
  return undefined;
}

/**
 * A part of a place is left out if it has less than this share of the largest part's people. So Spain keeps Madrid's
 * time despite the Canary Islands, while Brazil and Texas each get a question.
 */
const MIN_PART_SHARE = { city: 0, province: 0.015, country: 0.065 };

/** A place is left out if it has less than this share of its largest namesake's people, as Paris, Texas would. */
const MIN_NAMESAKE_SHARE = 0.03;

/**
 * Finds the times that a place keeps, most populous first. Every word must name the city, its province or its country,
 * so `Portland Maine` never finds the one in Oregon.
 *
 * @param text A result of `normalizePlaceName`.
 * @param isWanted Narrows the search to some zones.
 */
export function findPlaceZones(text: string, isWanted: (zone: string) => boolean = () => true): PlaceZone[] {
  if (!text.split(' ').every((word) => loadPlaceWords().has(word))) return [];
  const citiesByPlace = new Map<Place, City[]>();
  let isNamedWithProvince = false;
  for (const city of loadCities()) {
    const levels = [city, city.province, city.country];
    const named = matchNames(text, levels);
    const place = named && levels.find((level) => named.includes(level));
    const timezone = place && resolveCityZone(city.timezone);
    if (!place || !timezone || !isWanted(timezone)) continue;
    isNamedWithProvince ||= place === city && named.includes(city.province);
    const cities = citiesByPlace.get(place) ?? [];
    cities.push({ ...city, timezone });
    citiesByPlace.set(place, cities);
  }
  const places = [...citiesByPlace].map(([place, cities]) => splitByClock(place, cities));
  const largest = maxBy(places, countPeople) ?? [];
  // `LA` is Los Angeles rather than a code of Louisiana or Laos.
  if (text.length <= 2 && largest[0]?.level === 'city') return largest;
  // However small it is, `Ontario, CA` may be the city in California.
  const least = isNamedWithProvince ? 0 : MIN_NAMESAKE_SHARE * countPeople(largest);
  const parts = places.filter((place) => countPeople(place) >= least).flat();
  return groupByClock(parts.sort((a, b) => b.population - a.population)).map((same) =>
    getElementOrThrow(same, 0),
  );
}

const countPeople = (items: readonly { readonly population: number }[]): number =>
  sumBy(items, ({ population }) => population);

const getClock = memoize((zone: string): string => listSeasonalOffsetsMs(zone).join());

const groupByClock = <T extends { readonly timezone: string }>(items: readonly T[]): T[][] => [
  ...Map.groupBy(items, ({ timezone }) => getClock(timezone)).values(),
];

function splitByClock(place: Place, cities: readonly City[]): PlaceZone[] {
  const { province, country } = getElementOrThrow(cities, 0);
  const level = place === country ? 'country' : place === province ? 'province' : 'city';
  const groups = groupByClock(cities);
  const largest = Math.max(...groups.map(countPeople));
  const parts = groups.filter((group) => countPeople(group) >= MIN_PART_SHARE[level] * largest);
  return parts.map((group) => {
    const city = getElementOrThrow(group, 0);
    const name = level === 'province' && country.names.includes('us') ? `${place.name} (state)` : place.name;
    const label =
      level === 'city' || parts.length > 1 ? describeCity(city) : uniq([name, country.name]).join(', ');
    return { timezone: city.timezone, label, level, population: countPeople(group) };
  });
}

const describeCity = ({ name, province, country }: City): string =>
  uniq([name, province.name, country.name]).filter(Boolean).join(', ');

/** Finds cities with a name that starts with the input, largest first. */
export function findCitiesByPrefix(input: string, limit: number): Pick<PlaceZone, 'timezone' | 'label'>[] {
  const prefix = normalizePlaceName(input);
  if (prefix === '') return [];
  return loadCities()
    .filter(({ names }) => names.some((name) => name.startsWith(prefix)))
    .slice(0, limit)
    .flatMap((city) => {
      const timezone = resolveCityZone(city.timezone);
      return timezone === undefined ? [] : { timezone, label: describeCity(city) };
    });
}

/** Lists the cities that are large enough to suggest for a misspelled name. */
export const listLargeCityNames = (): readonly string[] =>
  loadCities().flatMap(({ names, population }) => (population > 300_000 ? names.slice(0, 1) : []));
