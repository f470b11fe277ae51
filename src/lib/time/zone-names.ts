/** The everyday names of time zones, such as `Eastern`, `India Standard Time` and `CET`. */
import { once } from 'es-toolkit';
import { normalizePlaceName } from './places.ts';
import { SEASON_PROBE_TIMES } from './zones.ts';

/**
 * The zones that stand for a named time, with the short names that Intl lacks in American English. Intl supplies their
 * full names. A name that several of them have is ambiguous.
 */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  UTC: 'GMT, Zulu, Greenwich Mean, Universal',
  'America/New_York': 'ET, EST, EDT, East Coast',
  'America/Chicago': 'CT, CST, CDT',
  'America/Denver': 'MT, MST, MDT',
  'America/Phoenix': 'MST',
  'America/Los_Angeles': 'PT, PST, PDT, West Coast',
  'America/Anchorage': 'AKST, AKDT',
  'Pacific/Honolulu': 'HST',
  'America/Halifax': 'AST, ADT',
  'America/Puerto_Rico': 'AST',
  'America/St_Johns': 'NST, NDT',
  'America/Sao_Paulo': 'BRT',
  'America/Manaus': '',
  'America/Argentina/Buenos_Aires': 'ART',
  'Asia/Kolkata': 'IST, Indian, Indian Standard',
  'Europe/London': 'BST, British',
  'Europe/Dublin': 'IST, Irish',
  'Europe/Lisbon': 'WET, WEST',
  'Europe/Berlin': 'CET, CEST, MEZ, MESZ, Central Europe, German, Mitteleuropäische Zeit',
  'Europe/Helsinki': 'EET, EEST',
  'Europe/Moscow': 'MSK',
  'Africa/Lagos': 'WAT',
  'Africa/Maputo': 'CAT',
  'Africa/Nairobi': 'EAT',
  'Africa/Johannesburg': 'SAST',
  'Asia/Jerusalem': 'IST, IDT',
  'Asia/Riyadh': 'AST',
  'Asia/Dubai': 'GST',
  'Asia/Karachi': 'PKT',
  'Asia/Kathmandu': 'NPT',
  'Asia/Bangkok': 'ICT',
  'Asia/Jakarta': 'WIB',
  'Asia/Singapore': 'SGT',
  'Asia/Kuala_Lumpur': 'MYT',
  'Asia/Manila': 'PHT, Philippine',
  'Asia/Shanghai': 'CST',
  'Asia/Hong_Kong': 'HKT',
  'Asia/Seoul': 'KST',
  'Asia/Tokyo': 'JST',
  'Australia/Perth': 'AWST',
  'Australia/Adelaide': 'ACST, ACDT',
  'Australia/Darwin': 'ACST',
  'Australia/Sydney': 'AET, AEST, AEDT',
  'Australia/Brisbane': 'AEST',
  'Pacific/Auckland': 'NZT, NZST, NZDT',
};

const getZonesByName = once((): ReadonlyMap<string, readonly string[]> => {
  const zonesByName = new Map<string, string[]>();
  for (const [timeZone, shortNames] of Object.entries(SHORT_NAMES)) {
    const fullNames = (['long', 'longGeneric'] as const).flatMap((timeZoneName) => {
      const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName });
      return SEASON_PROBE_TIMES.map((at) => format.formatToParts(at).at(-1)?.value ?? '');
    });
    const names = [
      ...shortNames.split(', '),
      ...fullNames.filter((name) => !/^(?:Greenwich|GMT)/.test(name)),
    ];
    for (const name of new Set(names.map((one) => normalizePlaceName(one).replace(/ time$/, ''))))
      if (name !== '') zonesByName.set(name, [...(zonesByName.get(name) ?? []), timeZone]);
  }
  return zonesByName;
});

/** @param name A result of `normalizePlaceName`, without the word `time`. */
export const findNamedZones = (name: string): readonly string[] => getZonesByName().get(name) ?? [];
