import { describe, expect, it } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import type { ScheduleSettings } from '../../../../src/features/daily/rules/schedule.ts';
import { findNextUnclaimedOccurrence } from '../../../../src/features/daily/rules/timing.ts';
import { addDays, localTimeToEpochMs, toLocalTimeMs } from '../../../../src/lib/time/index.ts';
import { findOutdatedTimeZones } from '../../../../src/lib/time/outdated-zones.ts';
import { listTimeZoneCompletions } from '../../../../src/lib/time/zone-suggestions.ts';
import { listTimeZones, resolveTimeZone } from '../../../../src/lib/time/zones.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { chooseSweepSize } from '../../../support/runner/sweep.ts';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const FROM = Date.UTC(2026, 0, 1);
const YEARS = chooseSweepSize({ quick: 1, full: 10 });
const TO = Date.UTC(2026 + YEARS, 0, 1);

/** These formatters compute wall-clock time independently of the code under test. */
const formats = new Map<string, Intl.DateTimeFormat>();
const formatWallTime = (zone: string, at: number): string => {
  let format = formats.get(zone);
  if (!format) {
    format = new Intl.DateTimeFormat('sv-SE', { timeZone: zone, dateStyle: 'short', timeStyle: 'short' });
    formats.set(zone, format);
  }
  return format.format(at);
};

interface ZoneHistory {
  readonly zone: string;
  /** The instants at which the UTC offset changes, to the minute. */
  readonly changes: readonly number[];
  /** Zones with the same signature show the same time at every instant. */
  readonly signature: string;
}

/** Every zone with its transitions. Weekly sampling suffices because no zone changes twice within a week. */
const allZones: readonly ZoneHistory[] = listTimeZones().map((zone) => {
  const changes: number[] = [];
  let signature = '';
  let offset = Number.NaN;
  for (let at = FROM - DAY_MS; at < TO + 7 * DAY_MS; at += 7 * DAY_MS) {
    const now = toLocalTimeMs(zone, at) - at;
    if (now === offset) continue;
    signature += `${at}:${now} `;
    if (!Number.isNaN(offset)) {
      let [low, high] = [at - 7 * DAY_MS, at];
      while (high - low > MINUTE_MS) {
        const middle = Math.floor((low + high) / 2 / MINUTE_MS) * MINUTE_MS;
        if (toLocalTimeMs(zone, middle) - middle === offset) low = middle;
        else high = middle;
      }
      changes.push(high);
    }
    offset = now;
  }
  return { zone, changes, signature };
});
const zonesWithTransitions = allZones.filter((z) => z.changes.length > 0);
/** One zone for each signature. */
const distinctZones = [...new Map(zonesWithTransitions.map((z) => [z.signature, z])).values()];
const FIXED_ZONES = [
  'UTC',
  'Asia/Kolkata',
  'Asia/Kathmandu',
  'Pacific/Kiritimati',
  'Pacific/Pago_Pago',
  'Africa/Lagos',
];

/** Returns a minute of the day that the zone skips in spring, or 09:00 if it skips none. */
const pickTrickiestMinute = ({ zone, changes }: ZoneHistory): number => {
  const spring = changes.find(
    (at) => toLocalTimeMs(zone, at) - toLocalTimeMs(zone, at - MINUTE_MS) > MINUTE_MS,
  );
  if (spring === undefined) return 9 * 60;
  const skipped = toLocalTimeMs(zone, spring) - 17 * MINUTE_MS;
  return (((skipped / MINUTE_MS) % 1440) + 1440) % 1440;
};

describe('local time', () => {
  const cases: readonly [zone: string, day: string, minute: number, at: string | undefined, why: string][] = [
    ['Europe/Lisbon', '2026-03-29', 90, '2026-03-29T01:00Z', 'skipped: 02:00 is the next minute'],
    ['Europe/Lisbon', '2026-10-25', 90, '2026-10-25T00:30Z', 'repeated: the first occurrence'],
    ['America/New_York', '2026-03-08', 150, '2026-03-08T07:00Z', 'skipped'],
    ['America/New_York', '2026-11-01', 90, '2026-11-01T05:30Z', 'repeated'],
    ['Australia/Lord_Howe', '2026-10-04', 135, '2026-10-03T15:30Z', 'half an hour is skipped'],
    ['Asia/Kolkata', '2026-03-29', 540, '2026-03-29T03:30Z', 'a zone that never changes'],
    ['Asia/Beirut', '2026-03-29', 10, '2026-03-28T22:00Z', 'midnight itself is skipped'],
    ['Pacific/Auckland', '2026-09-27', 150, '2026-09-26T14:00Z', 'south of the equator'],
    [
      'America/Nuuk',
      '2026-03-28',
      1410,
      '2026-03-29T00:59Z',
      'skipped at the end of the day: the last valid minute',
    ],
    ['Pacific/Apia', '2011-12-30', 540, undefined, 'a skipped date'],
  ];
  it.each(cases)('resolves %s %s minute %i to %s (%s)', (zone, day, minute, at) => {
    const found = localTimeToEpochMs(zone, day, minute);
    expect(found === undefined ? undefined : `${new Date(found).toISOString().slice(0, 16)}Z`).toBe(at);
  });

  it('resolves the ids that platforms report to their current names', () => {
    expect(resolveTimeZone('europe/lisbon')).toBe('Europe/Lisbon');
    expect(resolveTimeZone('Asia/Calcutta')).toBe('Asia/Kolkata');
    expect(resolveTimeZone('US/Pacific')).toBe('America/Los_Angeles');
    expect(resolveTimeZone('utc')).toBe('UTC');
    expect(resolveTimeZone('EST')).toBeUndefined();
  });

  it('autocompletes a prefix', () => {
    expect(listTimeZoneCompletions('seat')[0]).toEqual({
      value: 'America/Los_Angeles',
      label: 'Seattle, Washington, United States of America (America/Los_Angeles)',
    });
    expect(listTimeZoneCompletions('lisb')[0]).toEqual({ value: 'Europe/Lisbon', label: 'Europe/Lisbon' });
  });

  it('detects a Node version whose time zone data predates the 2026 changes', () => {
    const createZoneRules = (...outdatedCities: readonly string[]) => {
      const hours: Record<string, number> = { Vancouver: -7, Edmonton: -6, Winnipeg: -5, Casablanca: 0 };
      return (zone: string, at: number) => {
        const city = zone.slice(zone.indexOf('/') + 1);
        return at + (hours[city]! + (outdatedCities.includes(city) ? 1 : 0)) * 60 * MINUTE_MS;
      };
    };
    expect(findOutdatedTimeZones(createZoneRules())).toEqual([]);
    expect(findOutdatedTimeZones(createZoneRules('Winnipeg'))).toEqual(['America/Winnipeg']);
    expect(findOutdatedTimeZones().length === 0).toBe(process.versions.tz! >= '2026e');
  });
});

/**
 * One zone for each kind of transition: at 02:00, at midnight, at the end of the day, by half an hour,
 * backward for Ramadan, and none.
 */
const SAMPLE_ZONES = [
  'America/New_York',
  'Asia/Beirut',
  'America/Nuuk',
  'Australia/Lord_Howe',
  'Africa/Casablanca',
  'Asia/Kathmandu',
];

/**
 * Runs the scheduler on a real store, jumping to each minute in which something is due. `onPost` receives
 * every post and returns true to stop that channel.
 */
async function runScheduler(
  schedules: readonly ScheduleSettings[],
  until: number,
  onPost: (channel: string, at: number) => boolean,
): Promise<void> {
  const bank = createQuestionBank([
    parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md'),
    parseQuestion(SAMPLE_QUESTION_SOURCES.multi, 'q.md'),
  ]);
  const group = await openSampleGroup({
    platform: 'page',
    startsAt: new Date(FROM).toISOString(),
    bank,
    commands: [],
  });
  const { store, chat: platform } = group;
  group.join('Ana');
  // Nobody plays here, which would pause every schedule after a week.
  store.dailyPosts.listLatestTurnout = async () => [];
  for (const s of schedules)
    await store.schedules.save(s, findNextUnclaimedOccurrence(s, s.updatedAt, new Set())?.at);
  for (let posted = 0; ; ) {
    const [first] = await store.schedules.listDue('page', Number.MAX_SAFE_INTEGER, 1);
    if (!first?.nextDueAt || first.nextDueAt >= until) break;
    // The scheduler ticks at the start of a minute.
    group.now = Math.ceil(first.nextDueAt / MINUTE_MS) * MINUTE_MS;
    await group.tick();
    for (; posted < platform.posts.length; posted++) {
      const { channelRef, at } = platform.posts[posted]!;
      if (!onPost(channelRef.channel, at)) continue;
      const ended = (await store.schedules.findByChannel(channelRef))!;
      await store.schedules.updateDueTimes([{ id: ended.id, nextDueAt: undefined }]);
    }
  }
}

describe(`time zone transitions from 2026 through ${2025 + YEARS}`, () => {
  it('schedules exactly one instant per local date in every zone, at the closest minute that exists', () => {
    expect(zonesWithTransitions.length).toBeGreaterThan(100);
    for (const { zone, ...rest } of [
      ...distinctZones,
      ...allZones.filter((z) => FIXED_ZONES.includes(z.zone)),
    ]) {
      const settings = createDailySchedule(zone, pickTrickiestMinute({ zone, ...rest }), zone, FROM);
      const timeOfDay = formatMinuteOfDay(settings.minuteOfDay);
      let taken = new Set<string>();
      let last = addDays(formatWallTime(zone, FROM).slice(0, 10), -1);
      let at = FROM;
      while (at < TO) {
        const due = findNextUnclaimedOccurrence(settings, at, taken)!;
        const shown = formatWallTime(zone, due.at);
        const failureMessage = `${zone} ${due.day} ${timeOfDay} is ${shown}`;
        if (shown.slice(0, 10) !== due.day || (due.day !== addDays(last) && taken.size > 0))
          throw new Error(failureMessage);
        if (shown !== `${due.day} ${timeOfDay}`) {
          // If the instant is later than requested, the previous minute must be too early. If it is earlier,
          // the next minute must be on another date.
          const isLate = shown.slice(11) > timeOfDay;
          const adjacentMinute = formatWallTime(zone, isLate ? due.at - MINUTE_MS : due.at + MINUTE_MS);
          if (isLate ? adjacentMinute >= `${due.day} ${timeOfDay}` : adjacentMinute.slice(0, 10) === due.day)
            throw new Error(failureMessage);
        }
        taken = new Set([due.day, last]);
        last = due.day;
        at = due.at;
      }
    }
  });

  // Each zone that changes its clocks does so by the end of April. The next test covers the later transitions.
  it('posts once per local date in every kind of zone', { tags: 'slow' }, async () => {
    const months = 24;
    const until = Date.UTC(2026, months, 1);
    const lastDay = formatWallTime('UTC', until - 2 * DAY_MS).slice(0, 10);
    const chosen = allZones.filter((z) => SAMPLE_ZONES.includes(z.zone));
    expect(chosen).toHaveLength(SAMPLE_ZONES.length);
    const seen = new Map<string, string>();
    const minutes = new Map(chosen.map((z) => [z.zone, pickTrickiestMinute(z)]));
    await runScheduler(
      chosen.map((z) => createDailySchedule(z.zone, pickTrickiestMinute(z), z.zone, FROM)),
      until,
      (zone, at) => {
        const day = formatWallTime(zone, at).slice(0, 10);
        const last = seen.get(zone);
        if (last !== undefined && day !== addDays(last)) throw new Error(`${zone}: ${last}, then ${day}`);
        if (at !== localTimeToEpochMs(zone, day, minutes.get(zone)!))
          throw new Error(`${zone} ${day}: at another time`);
        seen.set(zone, day);
        return false;
      },
    );
    for (const zone of SAMPLE_ZONES) expect(`${zone} ${seen.get(zone)! >= lastDay}`).toBe(`${zone} true`);
  });

  it('posts once per local date around every transition of every distinct zone', {
    tags: 'slow',
  }, async () => {
    const transitions = distinctZones.flatMap((z) => z.changes.map((change) => ({ ...z, change })));
    expect(transitions.length).toBeGreaterThan(30 * YEARS);
    const days = new Map<string, string[]>();
    await runScheduler(
      transitions.map((z) => {
        // Each schedule stays paused until shortly before its transition.
        const pausedUntil = formatWallTime(z.zone, z.change - 2 * DAY_MS).slice(0, 10);
        return createDailySchedule(`${z.zone} ${z.change}`, pickTrickiestMinute(z), z.zone, FROM, {
          pausedUntil,
        });
      }),
      TO,
      (channel, at) => {
        const [zone = '', change] = channel.split(' ');
        days.set(channel, [...(days.get(channel) ?? []), formatWallTime(zone, at).slice(0, 10)]);
        return at > Number(change) + 2 * DAY_MS;
      },
    );
    expect(days.size).toBe(transitions.length);
    for (const [channel, found] of days) {
      const expected = found.map((_, i) => addDays(found[0]!, i));
      expect(`${channel}: ${found}`).toBe(`${channel}: ${expected}`);
      expect(found.length).toBeGreaterThanOrEqual(4);
    }
  });
});

const formatMinuteOfDay = (minute: number) =>
  `${String(Math.floor(minute / 60)).padStart(2, '0')}:${String(minute % 60).padStart(2, '0')}`;
