/** On platforms that do not report a time zone, users set theirs by picking their current local time. */

import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { footnote, type MessageBlock, text } from '../chat/index.ts';
import type { Learner, LearnerRepository, TransactionalStore } from '../infra/db/index.ts';
import { formatTimeOfDay, SHORT_WEEKDAY_NAMES } from '../lib/time/format.ts';
import { getIsoWeekday, toLocalTimeMs } from '../lib/time/index.ts';
import { formatTimezoneCity } from '../lib/time/zones.ts';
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
