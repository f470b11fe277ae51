/**
 * Matches practice partners. People whose last meeting fell through go first, followed by those who have
 * waited longest. Each pair has compatible levels and gets the earliest hour that suits both.
 */

import { DAY_MS, getOrThrow, HOUR_MS } from '@quorum/util';
import type { ChannelRef } from '../../../chat/index.ts';
import {
  addDays,
  formatIsoDate,
  getLocalMinuteOfDay,
  localTimeToEpochMs,
  toLocalTimeMs,
} from '../../../lib/time/index.ts';
import type { LastMeetingTimeLookup, NewMeeting } from '../store/meetings.ts';
import type { PracticePartner } from '../store/partners.ts';
import { getHourOfWeek } from './availability.ts';

/** Meetings are scheduled at least this far ahead, so that nobody is interrupted at short notice. */
const MIN_NOTICE_MS = 12 * HOUR_MS;
/** Availability repeats weekly, so people with no common hour in this range will never have one. */
const SEARCH_DAYS = 14;
/** After this wait, a partner one level higher or lower is also acceptable. */
const WIDEN_LEVELS_AFTER_MS = DAY_MS;
/** The minimum time between two meetings of the same pair. */
const MIN_REMATCH_GAP_MS = 12 * HOUR_MS;

/** Returns the times at which a partner can start, each on the hour in their own time zone. */
function listStartTimes({ timezone, availableHours }: PracticePartner, now: number): readonly number[] {
  const today = formatIsoDate(toLocalTimeMs(timezone, now));
  const starts: number[] = [];
  for (let i = 0; i <= SEARCH_DAYS; i++) {
    const day = addDays(today, i);
    for (let hour = 0; hour < 24; hour++) {
      const at = availableHours.includes(getHourOfWeek(day, hour))
        ? localTimeToEpochMs(timezone, day, hour * 60)
        : undefined;
      // An hour skipped by a daylight saving change is not available.
      if (at !== undefined && getLocalMinuteOfDay(timezone, at) === hour * 60) starts.push(at);
    }
  }
  return starts;
}

interface ProposedMeetingTime {
  readonly startsAt: number;
  /** The partner in whose time zone this time is on the hour. */
  readonly anchorPartner: PracticePartner;
}

/**
 * Pairs up waiting people, who must be given in priority order. If their time zones differ by a fraction of
 * an hour, the meeting starts on the hour for one and during an available hour for the other.
 *
 * @param mayAttend Whether a learner can meet in a channel. Two people need a channel that suits both.
 */
export function matchPracticePartners(
  waiting: readonly PracticePartner[],
  getLastMeetingTime: LastMeetingTimeLookup,
  mayAttend: (learner: number, channelRef: ChannelRef) => boolean,
  now: number,
): readonly NewMeeting[] {
  const starts = new Map(waiting.map((partner) => [partner, listStartTimes(partner, now)]));
  /** The quarter hours within each person's availability. Time zone offsets are multiples of 15 minutes. */
  const quarters = new Map(
    [...starts].map(([partner, list]) => [
      partner,
      new Set(list.flatMap((at) => [0, 1, 2, 3].map((i) => at + (i * HOUR_MS) / 4))),
    ]),
  );
  const paired = new Set<PracticePartner>();
  const findCommonStart = (
    partner: PracticePartner,
    other: PracticePartner,
  ): ProposedMeetingTime | undefined => {
    const earliest = Math.max(
      now + MIN_NOTICE_MS,
      (getLastMeetingTime(partner.learner, other.learner) ?? 0) + MIN_REMATCH_GAP_MS,
    );
    const findFirstStart = (
      anchorPartner: PracticePartner,
      counterpart: PracticePartner,
    ): ProposedMeetingTime[] => {
      const startsAt = getOrThrow(starts, anchorPartner).find(
        (start) => start >= earliest && getOrThrow(quarters, counterpart).has(start),
      );
      return startsAt === undefined ? [] : [{ startsAt, anchorPartner }];
    };
    return [...findFirstStart(partner, other), ...findFirstStart(other, partner)].sort(
      (a, b) => a.startsAt - b.startsAt,
    )[0];
  };
  /** Prefers the channel of whoever joined the queue last, because it was active more recently. */
  const findCommonChannel = (partner: PracticePartner, other: PracticePartner): ChannelRef | undefined =>
    orderByWaitingTime(partner, other, now)
      .map(({ channelRef }) => channelRef)
      .findLast(
        (channelRef) => mayAttend(partner.learner, channelRef) && mayAttend(other.learner, channelRef),
      );
  const meetings: NewMeeting[] = [];
  for (const partner of waiting) {
    if (paired.has(partner)) continue;
    const [best] = waiting
      .filter((other) => other !== partner && !paired.has(other) && other.learner !== partner.learner)
      .map((other) => ({ other, levelGap: Math.abs(partner.level - other.level) }))
      .filter(
        ({ other, levelGap }) =>
          levelGap === 0 || (levelGap === 1 && hasWaitedLongEnough(partner, other, now)),
      )
      .flatMap(({ other, levelGap }) => {
        const start = findCommonStart(partner, other);
        const channelRef = findCommonChannel(partner, other);
        return start && channelRef
          ? [
              {
                other,
                start,
                channelRef,
                priorMeetings: getLastMeetingTime(partner.learner, other.learner) ? 1 : 0,
                levelGap,
              },
            ]
          : [];
      })
      .sort(
        (a, b) =>
          a.levelGap - b.levelGap || a.priorMeetings - b.priorMeetings || a.start.startsAt - b.start.startsAt,
      );
    if (!best) continue;
    paired.add(partner).add(best.other);
    meetings.push(
      createPairMeeting(orderByWaitingTime(partner, best.other, now), best.channelRef, best.start, now),
    );
  }
  return meetings;
}

const hasWaitedLongEnough = (partner: PracticePartner, other: PracticePartner, now: number) =>
  [partner, other].some(({ waitingSince = now }) => now - waitingSince >= WIDEN_LEVELS_AFTER_MS);

const orderByWaitingTime = (partner: PracticePartner, other: PracticePartner, now: number) =>
  (partner.waitingSince ?? now) <= (other.waitingSince ?? now) ? [partner, other] : [other, partner];

/** The first of the two partners is the first candidate. */
function createPairMeeting(
  partners: readonly PracticePartner[],
  channelRef: ChannelRef,
  { startsAt, anchorPartner }: ProposedMeetingTime,
  now: number,
): NewMeeting {
  const { timezone } = anchorPartner;
  return {
    kind: 'pair',
    channelRef,
    day: formatIsoDate(toLocalTimeMs(timezone, startsAt)),
    minuteOfDay: getLocalMinuteOfDay(timezone, startsAt),
    timezone,
    at: startsAt,
    createdAt: now,
    guests: partners.map((guest) => ({
      learner: guest.learner,
      user: guest.user,
      timezone: guest.timezone,
      isHost: false,
      isAttending: true,
    })),
  };
}
