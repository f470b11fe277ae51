import ICAL from 'ical.js';
import { expect, it } from 'vitest';
import type { Lobby } from '../../../../src/features/interview/rules/lobby.ts';
import { createCalendarFile } from '../../../../src/features/interview/views/calendar.ts';

it('a calendar file follows RFC 5546, and a cancellation refers to the same event', () => {
  const [zoe, jose] = ['Zoë "🙂";\r\nSTATUS:X', 'José, Jr.'] as const;
  const lobby = { id: 7, at: 1000, revision: 0, setup: { isMutual: true } };
  const details = {
    title: `Mock interview: Zoë 🙂, José; ${'Ñandú '.repeat(40)}\nend`,
    startsAt: Date.UTC(2027, 2, 28, 18),
    channelUrl: 'https://example.org/chat/general',
  };
  const parseCalendar = (overrides: Partial<Lobby>, name: string, isCancellation = false) => {
    const user = { platform: 'page', workspaceId: 'page', id: 'p', name } as const;
    const source = new TextDecoder().decode(
      createCalendarFile({ ...lobby, ...overrides } as Lobby, user, { ...details, isCancellation }, 5000)
        .bytes,
    );
    const lines = source.split('\r\n');
    // RFC 5545, section 3.1, limits lines to 75 octets and ends each with CRLF.
    expect(Math.max(...lines.map((line) => Buffer.byteLength(line)))).toBeLessThanOrEqual(75);
    expect(lines.at(-1)).toBe('');
    expect(source).not.toMatch(/[^\r]\n|TZID/);
    const calendar = new ICAL.Component(ICAL.parse(source));
    const event = new ICAL.Event(calendar.getFirstSubcomponent('vevent')!);
    expect([event.uid, event.organizer, event.summary, event.location, event.description]).toEqual([
      'quorum-lobby-rs-7',
      'mailto:organizer@quorum.invalid',
      details.title,
      details.channelUrl,
      expect.stringContaining(details.channelUrl),
    ]);
    expect([event.startDate.toJSDate().getTime(), event.duration.toSeconds()]).toEqual([
      details.startsAt,
      120 * 60,
    ]);
    return [
      calendar.getFirstPropertyValue('method'),
      event.sequence,
      event.component.getFirstPropertyValue('status'),
      event.attendees.map((attendee) => attendee.getParameter('cn')),
      event.component.getAllSubcomponents('valarm').length,
    ];
  };
  expect(parseCalendar({}, zoe)).toEqual(['REQUEST', 0, 'CONFIRMED', ['Zoë "🙂";\nSTATUS:X'], 1]);
  expect(parseCalendar({ revision: 1, stage: 'closed' }, jose, true)).toEqual([
    'CANCEL',
    1,
    'CANCELLED',
    ['José, Jr.'],
    0,
  ]);
  expect(parseCalendar({ revision: 1 }, jose, true)).toEqual(['CANCEL', 1, null, ['José, Jr.'], 0]);
});
