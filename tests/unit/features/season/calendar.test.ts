import { createRandomStream } from '@quorum/sim';
import { range, without } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { listUnits } from '../../../../src/content/syllabus.ts';
import {
  findFinaleDay,
  listUnitsAhead,
  planSeasonPost,
} from '../../../../src/features/season/rules/calendar.ts';
import {
  advanceSeason,
  NO_PLAN,
  type Season,
  type SeasonPost,
} from '../../../../src/features/season/rules/position.ts';
import { getWeekSpan, isScheduledOn } from '../../../../src/features/season/rules/week.ts';
import { addDays } from '../../../../src/lib/time/index.ts';

const SEATTLE = 'America/Los_Angeles';
/** Day 1 is Monday, January 4, 2027. */
const getDate = (day: number) => addDays('2027-01-03', day);
const getTime = (day: number, time = '09:00') => Date.parse(`${getDate(day)}T${time}-08:00`);

/** Sets up a season on day `first`, which always has a post, and plays it through day `last`. */
function play({ first = 1, last = 14, weekdays = [1, 2, 3, 4, 5], holidays = [0], lost = [0], plan = {} }) {
  let season: Season = {
    scope: 'slack:T1',
    schedule: 1,
    channelRef: { platform: 'slack', workspaceId: 'T1', channel: 'general' },
    timezone: SEATTLE,
    weekdays,
    holidays: holidays.map(getDate),
    isStopped: false,
    isAutoPaused: false,
    pastSpans: [],
    plan: { ...NO_PLAN, ...plan },
    unitId: listUnits()[0]!.id,
    finishedUnitIds: [],
    nextSlot: 0,
    postCount: 0,
  };
  const posts: SeasonPost[] = [];
  for (let index = first; index <= last; index++) {
    const day = getDate(index);
    if (day >= (findFinaleDay(season, getTime(index)) ?? '9999')) return { season, posts, finaleDay: day };
    const post = (index === first || isScheduledOn(season, day)) && planSeasonPost(season, day);
    if (!post || lost.includes(index)) continue;
    posts.push(post);
    season = advanceSeason(season, { day, at: getTime(index), season: post });
  }
  return { season, posts };
}

// Each word is a unit, and each digit is a slot.
it.each([
  ['a Monday start', {}, '01234 01234'],
  ['a Tuesday start', { first: 2 }, '1234 01234'],
  ['a Wednesday start', { first: 3 }, '234 01234'],
  ['a Thursday start', { first: 4, last: 15 }, '0123456 0'],
  ['a start on a day off', { first: 2, weekdays: [1, 3, 5] }, '234 234'],
  ['a holiday', { holidays: [12] }, '01234 1234'],
  ['a week off', { holidays: [8, 9, 10, 11, 12], last: 15 }, '01234 0'],
  ['one day a week', { weekdays: [1], last: 22 }, '234 2'],
  ['two days a week', { weekdays: [1, 4], last: 15 }, '1234 1'],
  ['seven days a week', { weekdays: [1, 2, 3, 4, 5, 6, 7] }, '0123456 0123456'],
  ['a lost Wednesday', { lost: [3] }, '0134 01234'],
  ['a lost Thursday', { lost: [4] }, '0124 01234'],
  ['a lost Friday', { lost: [5] }, '0123 01234'],
  ['an outage after the second post', { lost: [3, 4, 5] }, '0123456'],
])('fits the units to weeks with %s', (_name, options, expected) => {
  const units = [...Map.groupBy(play(options).posts, ({ number }) => number).values()];
  expect(units.map((posts) => posts.map(({ slot }) => slot).join('')).join(' ')).toBe(expected);
});

it('starts the next season at midnight after the last Sunday, and alternates the pairs', () => {
  const { length } = listUnits();
  const { season, posts } = play({ last: 14 * length + 2 });
  const [to, secondTo] = [7, 14].map((days) => Date.parse(`${getDate(days * length + 1)}T00:00-07:00`));
  const spans = [
    { from: getTime(1), to },
    { from: to, to: secondTo },
  ];
  expect(posts.filter(({ ending }) => ending)).toMatchObject(
    spans.map((ending) => ({ number: 1, slot: 0, ending })),
  );
  expect(posts.filter(({ usesTwins }) => usesTwins)).toEqual(posts.slice(5 * length, 10 * length));
  expect(season.pastSpans).toEqual(spans);
  const finished = play({ last: 7 * length }).season;
  expect(listUnitsAhead(finished, to! - 1)).toMatchObject([{ number: length, isFirstSeason: true }]);
  expect(listUnitsAhead(finished, to!)[0]).toMatchObject({
    number: 1,
    isFirstSeason: false,
    releasedCount: 0,
  });
});

describe('the units ahead', () => {
  it('change at midnight on Sunday in the group’s time zone', () => {
    const { season } = play({ last: 5 });
    expect(listUnitsAhead(season, getTime(7, '23:59')).slice(0, 2)).toMatchObject([
      { number: 1, endsOn: getDate(7), releasedCount: 4 },
      { number: 2, endsOn: getDate(14), releasedCount: 0 },
    ]);
    expect(listUnitsAhead(season, getTime(8, '00:00'))[0]).toMatchObject({ number: 2, endsOn: getDate(14) });
  });

  it.each([
    [{ first: 3, last: 3 }, 2, [7, 14]],
    [{ first: 4, last: 4 }, 0, [14, 21]],
    [{ holidays: [8, 9, 10], last: 1 }, 0, [7, 21]],
    [{ weekdays: [1], last: 1 }, 2, [21, 42]],
  ])('are estimated after the first post of %j', (options, releasedCount, sundays) => {
    const weeks = listUnitsAhead(play(options).season, getTime(options.last));
    expect(weeks[0]).toMatchObject({ releasedCount });
    expect(weeks.slice(0, 2).map(({ endsOn }) => endsOn)).toEqual(sundays.map(getDate));
  });

  it('have a chosen unit next, and then those that it passed over', () => {
    const season = { ...play({ last: 1 }).season, choice: { unitId: 'sagas' } };
    const ids = listUnitsAhead(season, getTime(1)).map(({ unit }) => unit.id);
    expect(ids.slice(0, 3)).toEqual(['estimation-and-caching', 'sagas', 'rate-limits']);
  });
});

it('keeps Sunday evening in Seattle in its week, when the clocks have changed too', () => {
  expect(getWeekSpan(SEATTLE, Date.parse('2027-03-14T19:00-07:00'))).toEqual({
    from: Date.parse('2027-03-08T00:00-08:00'),
    to: Date.parse('2027-03-15T00:00-07:00'),
  });
});

describe('a season with a date', () => {
  const playUntil = (interviewDay: number, options = {}, plan = {}) =>
    play({ last: 200, ...options, plan: { lastInterviewOn: getDate(interviewDay), ...plan } });
  const listIds = (posts: SeasonPost[]) => [...new Set(posts.map(({ unitId }) => unitId))];
  const FOUR = ['estimation-and-caching', 'data-and-failover', 'sagas', 'idempotency-and-ledgers'];

  it.each([1, 2, 3, 4, 5, 6, 7])('has the most important units in four or six weeks from day %i', (first) => {
    expect(listIds(playUntil(first + 28, { first }).posts)).toEqual(FOUR);
    expect(listIds(playUntil(first + 42, { first }).posts).sort()).toEqual(
      [...FOUR, 'consensus', 'files-and-jobs'].sort(),
    );
  });

  it.each([
    ['a Monday', 15, {}, 14, '01234 01234'],
    ['a Wednesday', 17, {}, 14, '01234 01234'],
    ['a Thursday', 18, {}, 18, '01234 01234 234'],
    ['a Thursday, after losing the first post', 4, { lost: [1] }, 4, '34'],
    ['a Saturday', 13, {}, 13, '01234 01234'],
    ['a Tuesday, with posts on Sundays', 9, { weekdays: [1, 2, 3, 4, 5, 6, 7] }, 8, '0123456'],
  ])('ends in time for an interview on %s', (_name, interviewDay, options, finaleDay, slots) => {
    const played = playUntil(interviewDay, options);
    const units = [...Map.groupBy(played.posts, ({ number }) => number).values()];
    expect(units.map((posts) => posts.map(({ slot }) => slot).join('')).join(' ')).toBe(slots);
    expect(played.finaleDay).toBe(getDate(finaleDay));
  });

  it('ends by its date whatever its days, holidays and outages, and comes back to no unit', () => {
    const random = createRandomStream(1, 'seasons');
    const draw = (count: number, chance: number) => range(1, count + 1).filter(() => random() < chance);
    for (let i = 0; i < 40; i++) {
      const interviewDay = 20 + Math.floor(random() * 50);
      const options = { weekdays: [1, ...draw(7, 0.6)], holidays: draw(70, 0.15), lost: draw(70, 0.15) };
      const { posts, finaleDay } = playUntil(interviewDay, options);
      expect(finaleDay! <= getDate(interviewDay), JSON.stringify(options)).toBe(true);
      const openings = posts.filter(({ unitId }, index) => unitId !== posts[index - 1]?.unitId);
      expect(openings.map(({ unitId }) => unitId)).toEqual(listIds(posts));
    }
  });

  it('gives an added unit the week of the least important one, and the week of one that is left out to the next', () => {
    expect(listIds(playUntil(29, {}, { addedUnitIds: ['operations'] }).posts)).toEqual([
      ...FOUR.slice(1),
      'operations',
    ]);
    expect(listIds(playUntil(29, {}, { leftOutUnitIds: ['sagas'] }).posts)).toEqual([
      ...without(FOUR, 'sagas'),
      'consensus',
    ]);
  });
});
