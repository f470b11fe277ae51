/** Reads a time zone. */
import { formatTruncatedInlineCode, joinWithOr, MINUTE_MS } from '@quorum/util';
import { range, uniqBy } from 'es-toolkit';
import { formatTimeOfDay } from '../format.ts';
import { findPlaceZones, normalizePlaceName, type PlaceZone } from '../places.ts';
import { findNamedZones } from '../zone-names.ts';
import { suggestTimeZone } from '../zone-suggestions.ts';
import { formatTimezoneCity, listSeasonalOffsetsMs, listTimeZones, resolveTimeZone } from '../zones.ts';
import { type Choice, cleanPhrase, describeStrayWords, MAX_PHRASE_LENGTH, type Reading } from './reading.ts';

const MAX_WORDS = 12;
const MAX_CHOICES = 6;
/** These are also the codes of countries or states, as in `my local time`. */
const ENGLISH_WORD = /^(?:am|as|at|be|by|do|hi|in|is|it|me|my|na|no|oh|ok|or|so|to)$/;

/**
 * Reads an IANA name, an everyday name (`Eastern`, `CET`), a place (`Portland, Maine`, `Brasil`), an offset
 * (`UTC+5:30`), or several of them that agree, as the id of a zone. A choice's label is the name of a place.
 */
export function readTimeZone(input: string): Reading<string> {
  const isShort = input.length <= MAX_PHRASE_LENGTH && input.split(/[^\p{L}\p{N}]+/u).length <= MAX_WORDS;
  const choices = isShort ? listZones(input) : [];
  const [only] = choices;
  if (only && ENGLISH_WORD.test(toNames(cleanPhrase(input))) && !/\b[A-Z]{2}\b/.test(input))
    return ask(`${formatTruncatedInlineCode(input)} may not be a place.`, choices);
  if (only && choices.length === 1) return { kind: 'understood', value: only.value };
  if (only) return ask(`${formatTruncatedInlineCode(input)} can mean more than one time zone.`, choices);
  const inRegion = isShort ? readTownInRegion(input) : undefined;
  if (inRegion) return inRegion;
  const stray = isShort ? describeStrayWords(input, (text) => listZones(text).length > 0) : '';
  const suggestion = isShort && !stray ? suggestTimeZone(input) : undefined;
  return {
    kind: 'not-understood',
    message: `Unknown time zone ${formatTruncatedInlineCode(input)}.${stray}${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Enter a large city near you or an IANA time zone, such as \`Europe/Lisbon\`, \`Asia/Kolkata\` or \`UTC\`.`,
  };
}

function ask(reason: string, all: readonly Choice<string>[]): Reading<string> {
  const choices = all.slice(0, MAX_CHOICES);
  const options = joinWithOr(choices.map(({ value, label }) => `\`${value}\` (${label})`));
  return { kind: 'ambiguous', choices, message: `${reason} Do you mean ${options}?` };
}

const toChoice = ({ timezone, label }: PlaceZone): Choice<string> => ({ value: timezone, label });
const toZoneChoice = (zone: string): Choice<string> => ({ value: zone, label: formatTimezoneCity(zone) });

const OFFSET =
  /(?:\b(?:(?:utc|gmt)[ /]?)+|^|(?<=[( ]))([+-]) ?(\d\d?)(?:[:.h]?([03]0|45)|[.,](5|75))?(?: ?(?:h|hrs?|hours)\b)?(?: (?:utc|gmt)\b)?(?![\w:.])/;

function listZones(input: string): Choice<string>[] {
  const phrase = cleanPhrase(input);
  const id = resolveTimeZone(phrase.replace(/ ?\/ ?/g, '/').replaceAll(' ', '_'));
  if (id !== undefined && !/^[+-]/.test(id)) return [toZoneChoice(id)];
  const offset = OFFSET.exec(phrase);
  if (!offset) return listNamedZones(phrase);
  const [, sign, hours, minutes = 0, fraction = 0] = offset;
  const size = Number(hours) * 60 + Number(minutes) + Number(`0.${fraction}`) * 60;
  if (size > (sign === '+' ? 14 : 12) * 60) return [];
  const rest = phrase.replace(OFFSET, ' ');
  if (/^[ ()]*$/.test(rest))
    return [toZoneChoice(size === 0 ? 'UTC' : `${sign}${formatTimeOfDay(size).replace(':', '')}`)];
  const offsetMs = (sign === '+' ? size : -size) * MINUTE_MS;
  return listNamedZones(rest).filter(({ value }) => listSeasonalOffsetsMs(value).includes(offsetMs));
}

const LEAD_IN =
  /^(?:(?:im|i am|we are|were|i live|living|based|located) )+(?:in|on|near) |^(?:in|same as|horario de) /;

/** Reduces a phrase to the names in it. */
const toNames = (phrase: string): string =>
  normalizePlaceName(phrase)
    .replace(LEAD_IN, '')
    .replace(
      /^(?:the|greater) (?!hague)| (?:time ?zone|(?:local )?time|savings?|metro(?: area)?)\b|(?<!bay) area\b/g,
      '',
    )
    .replace(/\bus (?:and )?canada\b/, 'us');

function listNamedZones(phrase: string): Choice<string>[] {
  const names = toNames(phrase);
  // A symbol is part of no name, so it would otherwise be dropped unread.
  if (names === '' || /[^\p{L}\p{N} ,.'()/_&:;-]/u.test(phrase)) return [];
  const whole = listZonesOfName(names);
  if (whole.length > 0) return whole;
  const words = names.split(' ');
  for (const i of range(1, words.length)) {
    const [before, after] = [words.slice(0, i).join(' '), words.slice(i).join(' ')];
    const found = [...listAgreeingZones(before, after, phrase), ...listAgreeingZones(after, before, phrase)];
    if (found.length > 0) return uniqBy(found, ({ value }) => value);
  }
  return listZoneOfCities(phrase);
}

/** Reads cities that keep the same time, as calendars list them: `Canberra, Melbourne, Sydney`. */
function listZoneOfCities(phrase: string): Choice<string>[] {
  const parts = phrase.split(/[,/]/).map(toNames);
  if (parts.length < 2 || parts.includes('')) return [];
  const zones = parts.map(listZonesOfName);
  const clocks = new Set(zones.flat().map(({ value }) => listSeasonalOffsetsMs(value).join()));
  return clocks.size === 1 && zones.every((one) => one.length === 1) ? zones.flat().slice(0, 1) : [];
}

const findZoneById = (names: string): string | undefined =>
  listTimeZones().find((zone) => normalizePlaceName(zone) === names);

function listZonesOfName(names: string): Choice<string>[] {
  const named = findNamedZones(names);
  if (named.length > 0) return named.map(toZoneChoice);
  const id = findZoneById(names);
  if (id !== undefined) return [toZoneChoice(id)];
  const place = names.replace(/ standard$/, '');
  // The data has Mexico City, but Cebu.
  const found = findPlaceZones(place);
  const rivals = listRivalStateZones(place, found);
  if (rivals.length > 0) return uniqBy([...found, ...rivals].map(toChoice), ({ value }) => value);
  const zones = (found.length > 0 ? found : findPlaceZones(place.replace(/ city\b/, ''))).map(toChoice);
  const isNamesake = (zone: string) => normalizePlaceName(formatTimezoneCity(zone)) === place;
  // If the largest match has a zone named after it, that zone wins, so Vancouver means the one in Canada.
  if (zones[0] && isNamesake(zones[0].value)) return zones.slice(0, 1);
  return zones.length > 0 ? zones : listTimeZones().filter(isNamesake).map(toZoneChoice);
}

/** A larger city is what anyone means by its name and its country's code. */
const MAX_TOWN_POPULATION = 1_000_000;

/** `Salem, IN` may be the city in India, or a town in Indiana that the data lacks. */
function listRivalStateZones(place: string, [city]: readonly PlaceZone[]): PlaceZone[] {
  const [, code] = / ([a-z]{2})$/.exec(place) ?? [];
  if (!code || city?.level !== 'city' || city.population > MAX_TOWN_POPULATION) return [];
  const isCountryCode = findPlaceZones(code).some(
    ({ level, label }) => level === 'country' && city.label.split(', ').at(-1) === label.split(', ').at(-1),
  );
  return isCountryCode ? findPlaceZones(`${code} usa`).filter(({ level }) => level === 'province') : [];
}

const getStandardOffsetMs = (zone: string): number => Math.min(...listSeasonalOffsetsMs(zone));

/** Reads a zone's name beside a place or another name, as in `IST (India)`, `US Eastern` or `PST/PDT`. */
function listAgreeingZones(zoneName: string, other: string, phrase: string): Choice<string>[] {
  const named = findNamedZones(zoneName);
  if (named.length === 0) return [];
  const agrees = (zone: string) =>
    named.some((one) => getStandardOffsetMs(one) === getStandardOffsetMs(zone));
  const otherNamed = [findZoneById(other) ?? findNamedZones(other)].flat();
  // In `GMT/BST`, the other name says more than UTC does.
  if (otherNamed.length > 0)
    return otherNamed.filter((zone) => zone !== 'UTC' && agrees(zone)).map(toZoneChoice);
  // Central Florida and eastern Washington are regions, and not on Central and Eastern Time.
  const mayBeRegion =
    /^(?:central|eastern|mountain|west|(?:east|west) coast)$/.test(zoneName) && !/\btime/.test(phrase);
  const zones = findPlaceZones(other, agrees).filter(({ level }) => !mayBeRegion || level === 'country');
  const exact = zones.filter(({ timezone }) => named.includes(timezone));
  return (exact.length > 0 ? exact : zones).map(toChoice);
}

/**
 * Reads a town that the data lacks by the province or country after it. The town can't be told from a stray word, so
 * this asks, unless it has a known city's name and its whole province keeps one time.
 */
function readTownInRegion(input: string): Reading<string> | undefined {
  const words = input.trim().split(/(?<=,)\s*|\s+/);
  for (const i of range(1, words.length)) {
    const town = words.slice(0, i).join(' ').replace(/,$/, '');
    const regionName = toNames(words.slice(i).join(' '));
    const regions = regionName === '' ? [] : findPlaceZones(regionName);
    const [region] = regions;
    if (region === undefined || (region.level === 'city' && regions.length === 1 && !input.includes(',')))
      continue;
    const isCityName = findPlaceZones(toNames(town)).some(({ level }) => level === 'city');
    // Two letters may also be the code of a province that the data has no code for.
    if (isCityName && regions.length === 1 && region.level === 'province' && regionName.length > 2)
      return { kind: 'understood', value: region.timezone };
    return ask(
      `I don’t know ${formatTruncatedInlineCode(town)} in ${formatTruncatedInlineCode(words.slice(i).join(' '))}.`,
      regions.map(toChoice),
    );
  }
  return undefined;
}
