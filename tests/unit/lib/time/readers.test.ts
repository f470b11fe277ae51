import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatDateRanges, formatTimeOfDay } from '../../../../src/lib/time/format.ts';
import { readAppointmentDate, readDate } from '../../../../src/lib/time/read/date.ts';
import { readDateList } from '../../../../src/lib/time/read/date-list.ts';
import type { Reading } from '../../../../src/lib/time/read/reading.ts';
import { readTimeOfDay } from '../../../../src/lib/time/read/time-of-day.ts';
import { readTimeZone } from '../../../../src/lib/time/read/time-zone.ts';
import { readWeekdays } from '../../../../src/lib/time/read/weekdays.ts';
import { readWeeklyTime } from '../../../../src/lib/time/read/weekly-time.ts';

/** A Tuesday. */
const TODAY = '2027-01-12';

/**
 * Tests a reader on phrases, which are separated by ` | ` and listed under their result. A result of several readings
 * has ` or ` between them.
 */
function testReader<T>(
  read: (text: string) => Reading<T>,
  format: (value: T) => string,
  phrasesByResult: Readonly<Record<string, string>>,
): void {
  const describeResult = (text: string): string => {
    const reading = read(text);
    if (reading.kind === 'not-understood') return 'refused';
    if (reading.kind === 'understood') return format(reading.value);
    const readings = reading.choices.map(({ value }) => format(value));
    return readings.length === 1 ? `${readings[0]}?` : readings.sort().join(' or ');
  };
  const cases = Object.entries(phrasesByResult).map(
    ([result, phrases]) => [result, phrases.split(' | ')] as const,
  );
  const accepted = cases.flatMap(([result, phrases]) => (/refused| or |\?/.test(result) ? [] : phrases));

  it.each(cases)('gives %s', (result, phrases) => {
    expect(phrases.map((text) => `${text}: ${describeResult(text)}`)).toEqual(
      phrases.map((text) => `${text}: ${result}`),
    );
  });

  it('gives the same result with a phone’s spaces, capitals and final period', () => {
    for (const text of accepted)
      expect(describeResult(` ${text.toUpperCase().replaceAll(' ', '\u00a0')}. `), text).toBe(
        describeResult(text),
      );
  });

  it('never ignores an unknown word', () => {
    const unknownWord = fc.oneof(
      fc.constantFrom('banana', 'monkey', 'sunshine', 'marble', 'maybe', 'never', 'fried', 'amber', '日本語'),
      fc.stringMatching(/^[a-z]{0,3}[qx][qxz][a-z]{1,3}$/),
    );
    fc.assert(
      fc.property(fc.constantFrom(...accepted), unknownWord, fc.nat(), (text, word, position) => {
        const words = text.split(' ');
        const changed = words.toSpliced(position % (words.length + 1), 0, word).join(' ');
        expect(read(changed).kind, changed).not.toBe('understood');
      }),
      { seed: 1, numRuns: 200 },
    );
  });
}

describe('readTimeOfDay', () => {
  testReader(readTimeOfDay, formatTimeOfDay, {
    '00:00': 'midnight | 12am | 12 midnight | 12 at night | 0:00 | 0h | meia-noite',
    '00:30': '12:30 a.m. | 00:30 am | half past midnight | 12.30 at night',
    '01:00': '1 at night | 1 AM',
    '07:00': '07 | 7h | 7 Uhr | 7a | seven in the morning | morning 7 | 7 o’clock in the morning | 07:00:00',
    '07:05': 'seven oh five am | five past seven in the morning',
    '09:30':
      '9:30 | 09.30 | 0930 | 930am | 9h30 | 9 Uhr 30 | 9.30 Uhr | nine thirty am | half past 9 in the morning | 9 : 30 AM',
    '11:45': 'quarter to noon | quarter to 12 in the morning',
    '12:00': 'noon | 12nn | 12 noon | 12pm | midday | 12:00 | at noon | meio-dia',
    '12:45': 'a quarter to one in the afternoon',
    '18:30':
      '18h30 | 18h30min | 1830 hrs | 18:30h | 6:30\u202fPM | 18:30 pm | às 18h30 | six-thirty pm | halb 7 abends | half six in the evening | 6 30 pm',
    '21:00':
      '21 | 21h | 21hs | 9 p.m. | at 9pm sharp | 9 tonight | 9 da noite | um 21 Uhr | 9 Uhr abends | @9pm | ２１：００',
    '21:30': '9.30pm | 9;30 pm | 21.30 | half-past nine pm',
    '07:00 or 19:00': '7 | seven | 7 o’clock | at 7',
    '09:30 or 21:30': 'half past 9 | half nine | nine thirty',
    '05:50 or 17:50': 'ten to six | 550 | 5:50 | 5.50',
    '05:50': '05:50 | 5h50 | 5:50am | it’s 5:50 am',
    '11:45 or 23:45': 'quarter to 12 pm',
    refused:
      '25:00 | 9:75 | 13pm | 9am pm | 9-10am | 5 to 7 pm | 9am EST | 9pm tomorrow | evening | 9.5 | 9am and 5pm | 21:00 am | 3 noon',
  });

  it('names the words that it doesn’t understand, and both readings', () => {
    expect(readTimeOfDay('9 am EST')).toMatchObject({
      message: expect.stringContaining('didn’t understand `EST`'),
    });
    expect(readTimeOfDay('7')).toMatchObject({ message: expect.stringContaining('`07:00` or `19:00`') });
  });
});

describe('readWeekdays', () => {
  testReader(readWeekdays, (days) => days.join(''), {
    135: 'Mon/Wed/Fri | MWF | M/W/F | M-W-F | Mon-Wed-Fri | Mondays, Wednesdays, and Fridays | Mon., Wed. & Fri. | monday, wendsday and friday | Mon、Wed、Fri | lunes, miércoles y viernes | Mo, Mi, Fr | seg, qua e sex',
    12345:
      'Mon—Fri | every day Mon-Fri | every day from Monday to Friday | daily on weekdays | weekdays (Mon-Fri) | Mon through Fri | from Monday to Friday | M-F | MTWTF | MTWThF | weekdays only | every weekday | Mo.–Fr. | Montag bis Freitag | de segunda a sexta-feira | 2ª a 6ª | working days | every day except weekends',
    1234: 'weekdays except Friday | Mon-Thurs | weekdays (not Fri) | between Monday and Thursday',
    123456: 'all days except Sunday | all but Sun | except Sundays | Mon till Sat',
    1234567: 'every day | everyday | daily | all | 7 days a week | täglich',
    24: 'Tues & Thurs | TTh | TuTh | T/Th | TR | Tuesday’s + Thursday’s',
    67: 'Sat/Sun | weekends | the weekend | Sat-Sun | Sa+So',
    1567: 'Fri – Mon',
    367: 'weekends and Weds',
    12347: 'Sun-Thu',
    '12 or 14': 'M, T',
    '6 or 7': 'S',
    '135 or 247': '1,3,5',
    '12345 or 23456': '2-6',
    '12345 or 1234567': 'all week',
    refused:
      'mon-fun | weekdays (Sun-Thu) | weekend (Fri-Sat) | weekdays through Saturday | daily until Friday | weekdays but also Sat | weekdays, not Friday, plus Saturday | tursday | someday | holiday | Mon am | monkey | 5 | 3 days a week | every other day | Mon or Tue | Mon 7 | Mon- | Mon except Mon | not | Mon 9am | next Monday | .',
  });
});

describe('readWeeklyTime', () => {
  testReader(
    readWeeklyTime,
    ({ weekdays = [], minuteOfDay }) => `${weekdays.join('')}@${formatTimeOfDay(minuteOfDay)}`,
    {
      '@08:30': '8:30 | 8.30 in the morning',
      '135@08:30':
        'Mon/Wed/Fri 8:30 | 8:30am on MWF | Mon, Wed, Fri at 08:30 | mon,wed,fri,8:30 | Mon/Wed/Fri: 8h30',
      '12345@21:00': 'Mon–Fri at 21:00 | 9 pm weekdays | weekday evenings at 9 | Mon-Fri - 9pm',
      '1234567@12:00': 'every day at noon',
      '1@07:00 or 1@19:00': 'Mondays at 7',
      refused: 'Mon 7, Tue 8am | Mon-Fri | someday 9:00 | 6, 7 pm',
    },
  );
});

describe('readDate', () => {
  testReader((text) => readDate(text, TODAY), String, {
    '2027-03-12':
      'Friday, March 12 | 12th of March | the 12th of March, 2027 | March the 12th | Fri 12 Mar | 12 March (Friday) | Mar. 12th | twelfth of March | 12-Mar-27 | 12MAR2027 | March 12 ’27 | 12. März 2027 | sexta-feira, 12 de março de 2027 | Fri 3/12 | Fri 12/3 | 2027 March 12 | second Friday of March | in 2 months | on Friday the 12th of March',
    '2027-03-14':
      '2027-03-14 | 14/03/2027 | 2027/03/14 | 14.03.2027 | 14.3. | 14. 3. 2027 | 3/14 | 3/14/27 | 14-03-2027 | 2027.3.14 | 20270314 | 2027–03–14',
    '2027-03-21': 'March twenty-first',
    '2027-04-04': '4/4',
    '2027-04-12': 'Mon, Apr 12',
    '2027-09-03': 'Sept. 3 | 3rd September',
    '2027-01-02': '2 Jan',
    '2028-02-29': 'Feb 29, 2028',
    '2027-01-13': 'tomorrow | tmrw',
    '2027-01-14': 'the day after tomorrow',
    '2027-01-15': 'Friday | this Friday | this coming Fri | the 15th | Friday the 15th | in 3 days',
    '2027-01-22':
      'next Friday | Friday next week | a week from Friday | a week on Friday | Friday week | a week Friday | in a week and 3 days',
    '2027-01-26':
      'in two weeks | in a fortnight | 2 weeks from now | in 2 weeks’ time | 2weeks | in a couple of weeks | after 14 days',
    '2027-02-23': 'in six weeks | 6 wks | Febuary 23 | 23 februari | 2月23日 | It’s on Feb 23',
    '2027-03-04 or 2027-04-03': '3/4 | 03/04/2027 | 3.4.27',
    '2027-03-11 or 2027-03-12': 'Thursday, March 12',
    refused:
      'February 30 | March 1 am | Mar | 2027-02-30 | March | March 2027 | mid March | next week | in a few weeks | in 2-3 weeks | 2 weeks ago | March 12-14 | March 12 or 13 | March 12 at 2pm | March 12 EST | 2 days before March 4 | Mon Tue March 12 | 13/13 | 14 | last Friday | Monday the 15th',
  });

  it('adds months by the calendar', () => {
    expect(readDate('in a month', '2027-01-31')).toEqual({ kind: 'understood', value: '2027-02-28' });
  });

  it('names the words that it doesn’t understand, and both readings', () => {
    expect(readDate('March 12 at 2pm', TODAY)).toMatchObject({
      message: expect.stringContaining('didn’t understand `at 2pm`'),
    });
    expect(readDate('3/4', TODAY)).toMatchObject({
      message: expect.stringContaining('`Thursday, March 4, 2027` or `Saturday, April 3, 2027`'),
    });
  });
});

describe('readAppointmentDate', () => {
  testReader((text) => readAppointmentDate(text, TODAY), String, {
    '2027-02-10':
      'Feb 10 | Feb 10 at 2pm | Wed, Feb 10, 2:30 PM | 10 February 2027 14:00 | 10th Feb @ 9 | February 10th, 2027 at 10:00 AM PST',
    refused: 'Feb 10 at Amazon | Feb 10 at 25:00 | at 2pm',
  });
});

describe('readDateList', () => {
  testReader(
    (text) => readDateList(text, TODAY),
    (days) => formatDateRanges(days).join(' '),
    {
      '12-25 2027-12-30..2028-01-01':
        '12-25, 2027-12-30..2028-01-01 | 12-25 2027-12-30..2028-01-01 | Dec 30 - Jan 1 and every Dec 25',
      '2027-08-01..2027-08-14':
        'Aug 1-14 | 1–14 August | from August 1 to August 14, 2027 | 2027-08-01 - 2027-08-14 | 2027-08-01…2027-08-14 | Sun, Aug 1, 2027 to Sat, Aug 14, 2027',
      '2027-03-14 2027-03-26': 'March 14, 2027, March 26, 2027 | 14.03.2027; 26.03.2027 | 14 Mar & 26 Mar',
      '2027-01-10..2027-01-15': 'Jan 10 to Jan 15',
      '': 'none',
      '2027-03-04 or 2027-04-03': '3/4',
      refused:
        '2027-02-30 | 13-40 | 2027-06-01..2027-05-01 | 2 weeks | sat, sun | Dec 24, 27 | 24 Dec, 27 | 2027-01-01..2028-01-01 | Aug 14 - Aug 1',
    },
  );
});

describe('readTimeZone', () => {
  testReader(readTimeZone, String, {
    'Asia/Kuala_Lumpur?': 'my local time | my timezone',
    'Asia/Kuala_Lumpur': 'MY',
    'America/Detroit or America/Los_Angeles': 'Windsor, CA',
    'Asia/Manila': 'Cebu City, PH',
    'America/New_York':
      'Arlington, VA | Alexandria, VA | Cambridge, MA | Portland, Maine | Dublin, Ohio | Eastern | EST | US Eastern | US/Eastern | NYC | Washington, D.C. | Washington DC | New York, NY, USA | America/New York | (UTC-05:00) Eastern Time (US & Canada) | Hartford, CT | North Carolina | Atlanta Georgia',
    'America/Los_Angeles':
      'Santa Clara, CA | Seattle, WA | Pacific Time | PST/PDT | Bay Area | LA | California | Washington State | Portland, OR | Vancouver, WA | Greater Seattle Area | San Jose, California',
    'America/Chicago': 'Central Time | Austin, TX | Saint Louis, MO | CST (US) | Chicago, CT',
    'America/Phoenix': 'Arizona | Mountain Time (Arizona)',
    'America/Denver': 'Mountain | US Mountain Time',
    'America/Toronto': 'London, Ontario | London, ON | Waterloo, Canada',
    'America/Vancouver': 'Vancouver',
    'America/Sao_Paulo': 'Sao Paulo, Brasil | São Paulo - SP | Campinas/SP | horário de Brasília | BRT | Rio',
    'Asia/Kolkata':
      'India Standard Time | Bangalore | India | IST (India) | IST (UTC+5:30) | Hyderabad, Telangana | Asia/Calcutta | Gurgaon | I’m in Pune | Indian time | New Delhi | Chennai, TN | (UTC+05:30) Chennai, Kolkata, Mumbai, New Delhi',
    'Asia/Karachi': 'Hyderabad, Pakistan',
    'Asia/Shanghai': 'Beijing time | China | China Standard Time',
    'Europe/London':
      'London | UK | U.K. time | Perth, Scotland | British Summer Time | London (GMT) | GMT/BST | Cambridge, England',
    'Europe/Berlin':
      'Deutschland | München | CET | Central European Summer Time | Berlin time | Munich, Bavaria | Europe/Berlin (CET)',
    'Europe/Kyiv': 'Europe/Kiev | Kiev | Ukraine',
    'Australia/Perth': 'Perth, WA | Western Australia | AWST',
    'Australia/Sydney': 'Sydney NSW | AEDT | Sydney/Melbourne',
    'Australia/Brisbane': 'Queensland | Brisbane (AEST)',
    UTC: 'utc | GMT | UTC+0 | Greenwich Mean Time',
    '+0530': 'UTC+5:30 | GMT +05:30 | +0530 | +05:30 | utc+5.5',
    '-0300': 'GMT-3 | UTC−03:00',
    'America/Los_Angeles or America/New_York': 'Washington | Portland',
    'America/Chicago or America/New_York': 'Arlington | Tennessee',
    'America/Chicago or Asia/Shanghai': 'CST',
    'America/New_York or Asia/Tbilisi': 'Georgia',
    'Asia/Jerusalem or Asia/Kolkata or Europe/Dublin': 'IST',
    'Asia/Karachi or Asia/Kolkata': 'Hyderabad',
    'Australia/Brisbane or Australia/Sydney': 'AEST',
    'America/New_York?': 'Smallville, Ohio',
    'Asia/Tokyo?': 'London, Japan',
    refused: 'Mars | UTC+20 | Tokyo UTC+1 | Europe | Europe/Lisbn | EST/PST',
  });

  it.each([
    'USA',
    'Brazil',
    'Texas',
    'Ontario, CA',
    'East London',
    'Victoria',
    'London / New York',
    'Australia',
    'Canada',
    'Central Florida',
    'Eastern Washington',
    'WA',
  ])('asks about %s', (text) => {
    expect(readTimeZone(text).kind).toBe('ambiguous');
  });

  it.each([
    ['Europe/Lisbn', 'Europe/Lisbon'],
    ['America/London', 'Europe/London'],
    ['Seatle', 'America/Los_Angeles'],
    ['Asia/Beijing', 'Asia/Shanghai'],
  ])('suggests a zone for %s', (text, zone) => {
    expect(readTimeZone(text)).toMatchObject({ message: expect.stringContaining(`\`${zone}\``) });
  });
});

it.each(['Aug 1-3, 10-12', 'Mar 1-5 & 8-20'])('takes the last days of %s for no other month', (text) => {
  expect(readDateList(text, TODAY)).toMatchObject({ message: expect.stringContaining('Name its month') });
});
