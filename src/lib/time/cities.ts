/** Looks up cities and their time zones in the city-timezones package. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { getElementOrThrow } from '@quorum/util';
import { memoize } from 'es-toolkit';

export interface City {
  readonly name: string;
  /** The normalized country name, such as `united states of america`. */
  readonly country: string;
  /** The province and country, such as `Washington, United States`. */
  readonly region: string;
  /** The IANA zone name at the time the data was compiled. */
  readonly timezone: string;
  readonly population: number;
}

/** Common names that are missing from the data. */
const CITY_ALIASES: Readonly<Record<string, string>> = {
  bangalore: 'bengaluru',
  'bay area': 'san francisco',
  bellevue: 'seattle',
  bombay: 'mumbai',
  calcutta: 'kolkata',
  'ho chi minh': 'ho chi minh city',
  gurgaon: 'delhi',
  gurugram: 'delhi',
  kiev: 'kyiv',
  la: 'los angeles',
  madras: 'chennai',
  'mountain view': 'san francisco',
  'new york city': 'new york',
  noida: 'delhi',
  nyc: 'new york',
  'palo alto': 'san francisco',
  peking: 'beijing',
  redmond: 'seattle',
  saigon: 'ho chi minh city',
  'saint petersburg': 'st petersburg',
  sf: 'san francisco',
  'silicon valley': 'san francisco',
  'tel aviv': 'tel aviv yafo',
  'washington dc': 'washington d c',
};

/** Normalizes a name so that `São Paulo`, `sao_paulo` and `Sao Paulo` are equal. */
function normalizeName(name: string): string {
  const lower = name.trim().toLowerCase();
  // This fast path matters because thousands of names are normalized while a user waits.
  if (/^[a-z]+$/.test(lower)) return lower;
  const letters = lower.normalize('NFD').replace(/\p{M}/gu, '');
  return letters.replace(/[^\p{L}\p{N}]+/gu, ' ').trim();
}

/** Returns cities by normalized name, largest first. The two-megabyte file is loaded on first use. */
const getCityIndex = memoize((): ReadonlyMap<string, readonly City[]> => {
  const path = createRequire(import.meta.url).resolve('city-timezones/data/cityMap.json');
  const rows = JSON.parse(readFileSync(path, 'utf8')) as {
    readonly city: string;
    readonly province: string | null;
    readonly country: string;
    readonly pop: number;
    readonly timezone: string | null;
  }[];
  const index = new Map<string, City[]>();
  const normalizeCountry = memoize(normalizeName);
  for (const { city: name, province, country, pop: population, timezone } of rows.sort(
    (a, b) => b.pop - a.pop,
  )) {
    if (timezone === null) continue;
    const region = [province, country].filter((part) => part && part !== name).join(', ');
    const key = normalizeName(name);
    const city = { name, country: normalizeCountry(country), region, timezone, population };
    // Most names belong to one city, and `push` would reserve room for 16 more.
    index.set(key, (index.get(key) ?? []).concat(city));
  }
  return index;
});

/** A city smaller than this fraction of its largest namesake is not matched by name alone. */
const MIN_POPULATION_RATIO = 0.1;

/**
 * Finds the cities that a city or country name may refer to, largest first. A qualifier, as in `Hyderabad,
 * Pakistan`, narrows the result, and an unknown one such as `WA` is ignored.
 */
export function findCitiesByName(input: string): readonly City[] {
  const comma = input.indexOf(',');
  if (comma > 0) {
    const candidates = findCitiesByName(input.slice(0, comma));
    const qualifier = normalizeName(input.slice(comma + 1));
    const inRegion = candidates.filter(({ region }) => normalizeName(region).includes(qualifier));
    return inRegion.length > 0 ? inRegion : candidates;
  }
  const name = normalizeName(input);
  const matches =
    getCityIndex().get(CITY_ALIASES[name] ?? name) ??
    [...getCityIndex().values()]
      .flat()
      .filter(({ country }) => country === name)
      .sort((a, b) => b.population - a.population);
  return matches.filter(
    (city) => city.population >= MIN_POPULATION_RATIO * getElementOrThrow(matches, 0).population,
  );
}

/** Finds cities whose name starts with the input, largest first. */
export function findCitiesByPrefix(input: string, limit: number): readonly City[] {
  const prefix = normalizeName(input);
  if (prefix === '') return [];
  const aliases = Object.keys(CITY_ALIASES).filter((name) => name.startsWith(prefix));
  return [...getCityIndex()]
    .flatMap(([name, list]) =>
      name.startsWith(prefix) || aliases.some((a) => CITY_ALIASES[a] === name) ? list : [],
    )
    .sort((a, b) => b.population - a.population)
    .slice(0, limit);
}

/** Lists the cities that are large enough to suggest for a misspelled name. */
export const listLargeCityNames = (): readonly string[] =>
  [...getCityIndex()].flatMap(([name, [largest]]) => (largest && largest.population > 300_000 ? [name] : []));
