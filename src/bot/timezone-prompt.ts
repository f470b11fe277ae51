/** On platforms that do not report a time zone, users set theirs by picking their current local time. */

import { getElementOrThrow, InvalidInputError, MINUTE_MS } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { footnote, type MessageBlock, text } from '../chat/index.ts';
import type { Learner, LearnerRepository, TransactionalStore } from '../infra/db/index.ts';
import {
  findCityTimeZones,
  getIsoWeekday,
  resolveTimeZone,
  suggestTimeZone,
  toLocalTimeMs,
} from '../lib/time/index.ts';
import { formatTimeOfDay, SHORT_WEEKDAY_NAMES } from '../lib/time/parse-and-format.ts';
import { getLocalDate } from './learner-days.ts';
import { crossFeatureActions } from './links.ts';
import { SELECT_MENU_LIMITS } from './paged-menu.ts';

/**
 * Ordered by how many interview candidates live in each zone. Among zones with the same local time, the first
 * is chosen.
 */
const COMMON_TIME_ZONES = [
  'Asia/Kolkata',
  'America/Los_Angeles',
  'America/New_York',
  'America/Chicago',
  'America/Denver',
  'Europe/London',
  'Europe/Berlin',
  'Europe/Athens',
  'Europe/Istanbul',
  'Asia/Dubai',
  'Asia/Karachi',
  'Asia/Dhaka',
  'Asia/Jakarta',
  'Asia/Shanghai',
  'Asia/Tokyo',
  'Australia/Sydney',
  'Pacific/Auckland',
  'America/Sao_Paulo',
  'America/Halifax',
  'Australia/Brisbane',
  'Asia/Tehran',
  'Asia/Kathmandu',
  'Australia/Adelaide',
  'Pacific/Honolulu',
  'America/Anchorage',
  'Asia/Yangon',
  'Africa/Lagos',
  'Africa/Johannesburg',
  'Africa/Nairobi',
  'America/Bogota',
  'America/Mexico_City',
  'Asia/Singapore',
  'Asia/Seoul',
] as const;

/**
 * Asks the user for their local time. The select triggers `action` with the matching time zone as its value.
 * Their group's time is offered first.
 */
export function buildTimezonePrompt(
  learner: Pick<Learner, 'preferences'>,
  now: number,
  action = crossFeatureActions.settings.hour.id(),
): MessageBlock[] {
  const groupZone = learner.preferences?.group?.timezone;
  const offeredZones = new Set<string>([...(groupZone ? [groupZone] : []), ...COMMON_TIME_ZONES]);
  const zonesByLocalTime = Map.groupBy(offeredZones, (zone) => toLocalTimeMs(zone, now));
  const options = [...zonesByLocalTime]
    .slice(0, SELECT_MENU_LIMITS.options)
    .sort(([a], [b]) => a - b)
    .map(([localTime, zones]) => ({
      value: getElementOrThrow(zones, 0),
      label: `${formatTimeOfDay(Math.floor(localTime / MINUTE_MS) % 1440)} ${SHORT_WEEKDAY_NAMES[getIsoWeekday(new Date(localTime).toISOString()) - 1]}`,
      description: `Same time as ${zones.slice(0, 3).map(formatTimezoneCity).join(', ')}`,
    }));
  const [groupOptions, otherOptions] = partition(options, ({ value }) => value === groupZone);
  return [
    text(
      '**What time is it where you are?** I use your time zone to schedule reviews and track your streak.',
    ),
    {
      kind: 'select',
      action,
      placeholder: 'Select your local time',
      options: [
        ...groupOptions.map((option) => ({ ...option, label: `${option.label} (your group’s time)` })),
        ...otherOptions,
      ],
    },
    footnote(
      'If your time isn’t listed, or to set an exact time zone, use `/settings timezone=` with your city.',
    ),
  ];
}

/** Turns `America/Los_Angeles` into `Los Angeles`. */
export const formatTimezoneCity = (zone: string): string =>
  zone.slice(zone.lastIndexOf('/') + 1).replaceAll('_', ' ');

/** What changing a learner's time zone writes to. */
export interface TimezoneStore extends TransactionalStore {
  readonly learners: LearnerRepository;
  /** Recomputes the dates of the learner's past answers. */
  readonly answers: { recomputeDates(learner: number, dayOf: (at: number) => string): Promise<void> };
}

/**
 * Sets the time zone for future days. If the learner had none, the dates of past answers are recomputed too.
 */
export async function setLearnerTimezone(
  learner: Pick<Learner, 'id' | 'timezone'>,
  timezone: string,
  store: TimezoneStore,
): Promise<void> {
  await store.transaction(async () => {
    await store.learners.setTimezone(learner.id, timezone);
    if (learner.timezone === undefined)
      await store.answers.recomputeDates(learner.id, (at) => getLocalDate(timezone, at));
  });
}

/**
 * Resolves a city or zone name to an IANA time zone.
 * @throws InvalidInputError with suggestions if the name is unknown or ambiguous.
 */
export function parseTimezoneOrThrow(input: string): string {
  const zone = resolveTimeZone(input);
  if (zone !== undefined) return zone;
  const name = `\`${input.trim().slice(0, 40)}\``;
  const cities = findCityTimeZones(input).slice(0, 5);
  if (cities.length > 1)
    throw new InvalidInputError(
      `More than one city is named ${name}. Use ${cities.map((city) => `\`${city.timezone}\` for ${city.cityName}`).join(', or ')}.`,
    );
  const suggestion = suggestTimeZone(input);
  throw new InvalidInputError(
    `Unknown time zone ${name}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Enter a large city near you or an IANA time zone, such as \`Europe/Lisbon\`, \`Asia/Kolkata\` or \`UTC\`.`,
  );
}
