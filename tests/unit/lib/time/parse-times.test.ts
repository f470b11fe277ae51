import fc from 'fast-check';
import ICAL from 'ical.js';
import { expect, it } from 'vitest';
import {
  createCalendarFile,
  matchPracticePartners,
  toHoursOfWeek,
  toWeeklyAvailability,
} from '../../../../src/features/interview/scheduling/index.ts';
import type { Meeting, MeetingAttendee } from '../../../../src/features/interview/store/meetings.ts';
import type { PracticePartner } from '../../../../src/features/interview/store/partners.ts';
import {
  formatIsoDate,
  getIsoWeekday,
  getLocalMinuteOfDay,
  toLocalTimeMs,
} from '../../../../src/lib/time/index.ts';

const HOUR_MS = 3_600_000;
const CHANNEL = { platform: 'page', workspaceId: 'page', channel: 'general' } as const;
const ZONES = ['Europe/Lisbon', 'America/New_York', 'Asia/Kolkata', 'Asia/Kathmandu', 'Australia/Lord_Howe'];

it('matched partners are free at that local time, even in weeks with a daylight saving change', () => {
  const hours = fc.uniqueArray(fc.nat(23), { maxLength: 6 });
  const partnerArbitrary = fc.record({
    zone: fc.constantFrom(...ZONES),
    level: fc.constantFrom(3, 4, 5),
    given: fc.record({
      workdayHours: hours,
      weekendHours: hours,
      daysOff: fc.subarray([1, 2, 3, 4, 5, 6, 7]),
    }),
    waited: fc.nat(48),
  });
  // The range covers March 8 and 29, 2026, when New York skips 02:30 and Lisbon skips 01:30.
  const start = fc.nat(24 * 40).map((hour) => Date.UTC(2026, 1, 25) + hour * HOUR_MS);
  fc.assert(
    fc.property(fc.array(partnerArbitrary, { maxLength: 8 }), start, (people, now) => {
      const waiting = people.map(({ zone, level, given, waited }, i): PracticePartner => {
        const user = { platform: 'page', workspaceId: 'page', id: `p${i}`, name: `P${i}` } as const;
        const waitingSince = now - waited * HOUR_MS;
        const availableHours = toHoursOfWeek(given);
        return {
          learner: i,
          user,
          channelRef: CHANNEL,
          level,
          timezone: zone,
          availableHours,
          waitingSince,
          hasPriority: false,
        };
      });
      const pairings = matchPracticePartners(
        waiting,
        () => undefined,
        () => true,
        now,
      );
      const matched = pairings.flatMap(({ guests }) => guests.map(({ learner }) => learner));
      expect(new Set(matched).size).toBe(matched.length);
      for (const { at, guests, day, minuteOfDay, timezone } of pairings) {
        expect(at).toBeGreaterThanOrEqual(now + 12 * HOUR_MS);
        expect([formatIsoDate(toLocalTimeMs(timezone, at)), getLocalMinuteOfDay(timezone, at)]).toEqual([
          day,
          minuteOfDay,
        ]);
        const partners = guests.map(({ learner }) => waiting[learner]!);
        expect(Math.abs(partners[0]!.level - partners[1]!.level)).toBeLessThanOrEqual(1);
        for (const { timezone: zone, availableHours } of partners) {
          const hour = Math.floor(getLocalMinuteOfDay(zone, at) / 60);
          expect(availableHours).toContain(
            (getIsoWeekday(formatIsoDate(toLocalTimeMs(zone, at))) - 1) * 24 + hour,
          );
        }
      }
    }),
  );
});

it('availability round-trips through its weekly representation', () => {
  const given = { workdayHours: [18, 19], weekendHours: [9], daysOff: [3, 7] };
  expect(toWeeklyAvailability(toHoursOfWeek(given))).toEqual(given);
});

it('a calendar file follows RFC 5546, and a cancellation refers to the same event', () => {
  const [zoe, jose] = ['Zoë "🙂";\r\nSTATUS:X', 'José, Jr.'].map(
    (name, i): MeetingAttendee => ({
      learner: i,
      user: { platform: 'page', workspaceId: 'page', id: `p${i}`, name },
      isHost: false,
      isAttending: true,
    }),
  ) as [MeetingAttendee, MeetingAttendee];
  const meeting = {
    id: 7,
    createdAt: 1000,
    kind: 'pair',
    at: Date.UTC(2027, 2, 28, 18),
    revision: 0,
    guests: [zoe, jose],
  };
  const details = {
    title: 'Mock interview: Zoë 🙂, José; and others',
    description: `${'Ñandú '.repeat(40)}\nend`,
    channelUrl: 'https://example.org/chat/general',
  };
  const parseCalendar = (overrides: Partial<Meeting>, recipient: MeetingAttendee) => {
    const source = new TextDecoder().decode(
      createCalendarFile({ ...meeting, ...overrides } as Meeting, recipient, details, 5000).bytes,
    );
    const lines = source.split('\r\n');
    // RFC 5545, section 3.1, limits lines to 75 octets and ends each with CRLF.
    expect(Math.max(...lines.map((line) => Buffer.byteLength(line)))).toBeLessThanOrEqual(75);
    expect(lines.at(-1)).toBe('');
    expect(source).not.toMatch(/[^\r]\n|TZID/);
    const calendar = new ICAL.Component(ICAL.parse(source));
    const event = new ICAL.Event(calendar.getFirstSubcomponent('vevent')!);
    expect([event.uid, event.organizer, event.summary, event.location, event.description]).toEqual([
      'quorum-rs-7',
      'mailto:organizer@quorum.invalid',
      details.title,
      details.channelUrl,
      `${details.description}\n\n${details.channelUrl}`,
    ]);
    expect([event.startDate.toJSDate().getTime(), event.duration.toSeconds()]).toEqual([meeting.at, 90 * 60]);
    return [
      calendar.getFirstPropertyValue('method'),
      event.sequence,
      event.component.getFirstPropertyValue('status'),
      event.attendees.map((attendee) => attendee.getParameter('cn')),
      event.component.getAllSubcomponents('valarm').length,
    ];
  };
  expect(parseCalendar({}, zoe)).toEqual([
    'REQUEST',
    0,
    'CONFIRMED',
    ['Zoë "🙂";\nSTATUS:X', 'José, Jr.'],
    1,
  ]);
  expect(parseCalendar({ revision: 1, endReason: 'cancelled' }, jose)).toEqual([
    'CANCEL',
    1,
    'CANCELLED',
    ['José, Jr.'],
    0,
  ]);
  expect(parseCalendar({ revision: 1 }, { ...jose, isAttending: false })).toEqual([
    'CANCEL',
    1,
    null,
    ['José, Jr.'],
    0,
  ]);
});
