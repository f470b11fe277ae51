import { describe, expect, it } from 'vitest';
import { computeStreak } from '../../../../src/features/leaderboard/rules/streak.ts';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/views/streak.ts';
import { addDays } from '../../../../src/lib/time/index.ts';
import { type Member, openSampleGroup } from '../../../support/group/index.ts';
import { earnPoints, play } from '../../../support/group/steps.ts';

async function joinGroup() {
  const group = await openSampleGroup({ platform: 'discord', startsAt: '2026-11-15T12:00Z' });
  return { group, ana: group.join('Ana') };
}

const loadStreakDays = async (member: Member) =>
  (await loadCurrentStreak(member.group.store, await member.loadLearner(), member.group.now)).lengthDays;

function practiceAtNoon(day: string) {
  const noon = Date.parse(`${day}T12:00Z`);
  return { day, firstAnswerAt: noon, lastAnswerAt: noon };
}

describe('a streak', () => {
  /**
   * In the pattern, `x` is a day with an answer and `.` is a day without one. The last character is today.
   */
  const computeStreakFor = (pattern: string) => {
    const today = '2026-11-22';
    const days = [...pattern].flatMap((symbol, i) =>
      symbol === 'x' ? practiceAtNoon(addDays(today, i + 1 - pattern.length)) : [],
    );
    const { lengthDays, remainingFreezes } = computeStreak(days.reverse(), today);
    return [lengthDays, remainingFreezes];
  };
  it.each([
    ['', 0, 0],
    ['x', 1, 0],
    ['xx.', 2, 0],
    ['xx.x', 1, 0],
    ['xx..', 0, 0],
    ['xxxxxxx', 7, 1],
    ['xxxxxxx.x', 8, 0],
    ['xxxxxxx.', 7, 1],
    ['xxxxxxx..', 7, 0],
    ['xxxxxxx...', 0, 0],
    ['xxxxxxx..x', 1, 0],
    [`${'x'.repeat(28)}..x`, 29, 0],
    [`${'x'.repeat(28)}...x`, 1, 0],
    ['xxxxxxx.xxxxxxx.x', 15, 0],
  ])('of %s has %i days and %i freezes left', (pattern, length, freezes) => {
    expect(computeStreakFor(pattern)).toEqual([length, freezes]);
  });

  const [LA, NZ, JP] = ['America/Los_Angeles', 'Pacific/Auckland', 'Asia/Tokyo'] as const;
  it.each([
    [
      'east across the date line and skips most of the 22nd',
      ['19T22:00-08:00', LA, 1],
      ['20T22:00-08:00', LA, 2],
      ['21T21:00-08:00', LA, 3],
      ['23T07:00+13:00', NZ, 4],
      ['25T07:00+13:00', NZ, 1],
    ],
    [
      'west across the date line and repeats the 21st',
      ['20T09:00+09:00', JP, 1],
      ['21T09:00+09:00', JP, 2],
      ['22T09:00+09:00', JP, 3],
      ['21T21:00-08:00', LA, 3],
      ['23T21:00-08:00', LA, 4],
    ],
  ] as const)('follows a learner who travels %s', async (_trip, ...stops) => {
    const { group, ana } = await joinGroup();
    for (const [time, zone, length] of stops) {
      group.now = Date.parse(`2026-11-${time}`);
      await ana.run(`/settings timezone=${zone}`);
      await earnPoints(ana);
      expect(await loadStreakDays(ana), `${time}`).toBe(length);
    }
  });

  it('is not broken by an unknown time zone and is recounted once the zone is chosen', async () => {
    const { group, ana } = await joinGroup();
    const days = ['16T15:00', '17T18:00', '18T15:00', '19T18:00'];
    for (const [i, time] of days.entries()) {
      group.now = Date.parse(`2026-11-${time}-08:00`);
      await earnPoints(ana);
      expect(ana.replyText.includes('What time is it where you are?')).toBe(i === 0);
      expect(await ana.run('/progress')).toContain(`${i + 1}-day streak`);
    }
    await play(ana, 'Weak spots', /^Next/);
    const menu = ana.findControl(/time/i);
    expect(menu.options).toContainEqual(
      expect.objectContaining({ label: '18:00 Thu', description: 'Same time as Los Angeles' }),
    );
    await ana.choose(menu, '18:00 Thu');
    expect(ana.replyText).toContain('Time zone: **America/Los_Angeles** (currently 18:00)');
    expect((await group.store.answers.listByLearner(await ana.getLearnerId())).map((r) => r.day)).toEqual(
      days.map((time) => `2026-11-${time.slice(0, 2)}`),
    );
    expect(await ana.run('/progress')).toContain('4-day streak');
    expect(await play(ana, 'Weak spots', /^Next/)).not.toContain('What time is it');
  });

  it('counts a sitting once while the time zone is unknown', async () => {
    const { group, ana } = await joinGroup();
    const lengths: number[] = [];
    for (const time of ['16T10:58', '16T11:02', '17T10:58', '17T11:02']) {
      group.now = Date.parse(`2026-11-${time}Z`);
      await earnPoints(ana);
      lengths.push(await loadStreakDays(ana));
    }
    expect(lengths).toEqual([1, 1, 2, 2]);
  });

  it("rolls over at midnight in the learner's time zone", async () => {
    const { group, ana } = await joinGroup();
    await ana.run('/settings timezone=Pacific/Auckland');
    // 10:00 and 11:30 UTC on one date are two dates in Auckland, which is 13 hours ahead.
    group.now = Date.UTC(2026, 10, 22, 10);
    await earnPoints(ana);
    group.now = Date.UTC(2026, 10, 22, 11, 30);
    await earnPoints(ana);
    expect(await loadStreakDays(ana)).toBe(2);
  });
});
