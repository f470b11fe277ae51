import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { beforeEach, describe, expect, it } from 'vitest';
import { getLocalDate } from '../../../../src/bot/learner-days.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord', startsAt: '2026-11-22T12:00Z' });
  ana = group.join('Ana');
});

describe('/settings', () => {
  it.each([
    ['Asia/Kolkata', 'Asia/Kolkata'],
    ['Mars/Olympus', 'UTC'],
  ])(
    "starts from the platform's time zone %s and keeps a zone that the user has set",
    async (timezone, initialZone) => {
      ana = (await openSampleGroup({ timezone })).join('Ana');
      expect(await ana.run('/settings')).toContain(`Time zone: **${initialZone}**`);
      await ana.run('/settings timezone=UTC');
      expect(await ana.run('/settings')).toContain('Time zone: **UTC**');
    },
  );

  it('shows the settings, changes the named ones and keeps them across a restart', async () => {
    group = await openSampleGroup({ platform: 'discord', isOnDisk: true });
    ana = group.join('Ana');
    expect(await ana.run('/settings')).toContain('Time zone: **UTC**');
    expect(ana.reply?.private).toBe(true);
    await ana.run('/settings timezone=europe/lisbon remind=8:30 easy=sat sun daily=mon-fri 9 am');
    await group.restart();
    expect(await ana.run('/settings')).toContain('Time zone: **Europe/Lisbon**');
    expect(ana.replyText).toContain('Daily reminder: **08:30 (Europe/Lisbon)**');
    expect(ana.replyText).toContain('daily question: **Mon–Fri at 09:00 (Europe/Lisbon)**');
    expect(ana.replyText).toContain('Easy days: **Saturday, Sunday**');
    expect(group.chat.directMessages.map(({ person }) => person.id)).toEqual(['Ana', 'Ana']);
    expect(await ana.run('/settings timezone=Asia/Kolkata')).toContain(
      'Daily reminder: **08:30 (Asia/Kolkata)**',
    );
    expect(ana.replyText).toContain('Mon–Fri at 09:00 (Asia/Kolkata)');
    expect(await ana.run('/settings remind=off')).toContain('Daily reminder: **off**');
  });

  it('asks which city is meant when the name is ambiguous, and changes nothing until then', async () => {
    await ana.run('/settings timezone=Hyderabad');
    const select = ana.controls.find(({ options }) => options)!;
    expect(select.options!.map((o) => o.value)).toEqual(['Asia/Kolkata', 'Asia/Karachi']);
    expect((await ana.loadLearner()).timezone).toBeUndefined();
    expect(await ana.choose(select, 'Asia/Karachi')).toContain('Time zone: **Asia/Karachi**');
  });

  it.each([
    ['timezone=Arlington, VA', 'Time zone: **America/New_York**'],
    ['timezone=Santa Clara, CA', 'Time zone: **America/Los_Angeles**'],
    ['timezone=London, Ontario', 'Time zone: **America/Toronto**'],
    ['timezone=India Standard Time', 'Time zone: **Asia/Kolkata**'],
    ['remind=Mon/Wed/Fri 8:30', 'Daily reminder: **Mon, Wed, Fri at 08:30'],
    ['daily=9 o’clock at night on weekdays', 'daily question: **Mon–Fri at 21:00'],
    ['rest=Sat/Sun', 'Sat, Sun'],
    ['holidays=Dec 24 - Jan 2', '2026-12-24..2027-01-02'],
    ['timezone=Eastern ends=3', 'Your day ends at **03:00**'],
    ['interview=Friday, March 12', 'Interview date: **March 12, 2027**'],
    ['interview=next Friday', 'Interview date: **November 27, 2026**'],
    ['interview=in two weeks', 'Interview date: **December 6, 2026**'],
    ['interview=14/03/2027', 'Interview date: **March 14, 2027**'],
  ])('shows what it understood by %s', async (line, shown) => {
    expect(await ana.run(`/settings ${line}`)).toContain(shown);
  });

  it('asks in words if a picker would lose the other settings', async () => {
    await expect(ana.run('/settings timezone=Washington interview=in 4 weeks')).rejects.toThrow(
      'more than one time zone',
    );
  });

  it('offers the state and the capital for Washington', async () => {
    await ana.run('/settings timezone=Washington');
    expect(
      ana.controls
        .find(({ options }) => options)
        ?.options?.map(({ label }) => label)
        .sort(),
    ).toEqual([
      'Washington (state), United States of America',
      'Washington, D.C., District of Columbia, United States of America',
    ]);
  });

  it('keeps time by a fixed offset, and carries it through the form', async () => {
    expect(await ana.run('/settings timezone=UTC+5:30')).toContain('**+0530** (currently 17:30)');
    expect(await ana.fill('Edit', { remind: '7am', easy: ['5'] })).toContain('**07:00 (+0530)**');
    expect(ana.replyText).toContain('Easy days: **Friday**');
  });

  it('opens a prefilled form and saves only the fields that changed', async () => {
    await ana.run('/settings timezone=America/Argentina/ComodRivadavia interview=2027-03-14');
    await play(ana, '/settings easy=sun', 'Edit');
    expect(ana.form.fields.map((f) => f.value)).toEqual([
      'America/Catamarca',
      'off',
      'off',
      '2027-03-14',
      ['7'],
    ]);
    group.now = Date.UTC(2027, 2, 20);
    expect(await ana.run('/settings')).toContain('this date has passed');
    expect(await ana.fill('Edit', { remind: '07:15', easy: [] })).toContain('Daily reminder: **07:15');
    expect(ana.replyText).toContain('Easy days: **none**');
    await expect(ana.fill('Edit', { interview: 'soon' })).rejects.toThrow('`soon`');
  });

  it.each([
    ['timezone=Europe/Lissabon', '`Europe/Lissabon`. Did you mean `Europe/Lisbon`?'],
    ['timezone=Mars', 'Unknown time zone `Mars`'],
    ['remind=25:00', "`25:00` isn't a valid time"],
    ['daily="someday 9:00"', 'I didn’t understand `someday`'],
    ['rest=Sat/Sunny', "isn't a day of the week"],
    ['remind=7', '`07:00` or `19:00`'],
    ['interview=3/4', '`Thursday, March 4, 2027` or `Saturday, April 3, 2027`'],
    ['interview=2027-02-30', 'is not a valid date'],
    ['interview=2026-11-22', 'November 22, 2026 is not in the future'],
    ['interview=2031-01-01', 'more than a year away'],
    ['easy=mon-sun', 'You can’t make every day an easy day'],
    ['public=maybe', 'public must be on or off'],
    ['timezone=Europe/Lisbon interview=never-ever', 'is not a valid date'],
  ])('explains why %s is invalid and changes nothing', async (line, expectedMessage) => {
    await ana.run('/settings');
    const before = await ana.loadLearner();
    await expect(ana.run(`/settings ${line}`)).rejects.toThrow(expectedMessage);
    expect(await ana.loadLearner()).toEqual(before);
  });

  it('hides the user from every leaderboard immediately [AUTH-10]', async () => {
    group = await openSampleGroup({ platform: 'page' });
    ana = group.join('Ana');
    const ben = group.join('Ben');
    await earnPoints(ana);
    await earnPoints(ben);
    expect(await ana.run('/settings public=off')).toContain('Visible on leaderboards: **no**');
    for (const line of ['/leaderboard', '/leaderboard all', '/leaderboard all of=channel'])
      expect(await ben.run(line)).not.toContain('Ana');
    await play(ana, '/settings', 'Show on leaderboards');
    expect(await ben.run('/leaderboard all of=channel')).toContain('1 · Ana · 2\n');
    expect(await ben.visit({ channel: 'elsewhere' }).run('/leaderboard all of=channel')).toContain(
      'No one is on the leaderboard',
    );
    const alone = group.join('Cy', {}, { platform: 'discord' }).openDirectMessages();
    await expect(alone.run('/leaderboard')).rejects.toThrow('server');
  });

  it('starts a study plan with an interview date, and ends it', async () => {
    await ana.run('/settings interview=in 4 weeks');
    expect(await ana.loadLearner()).toMatchObject({
      interviewDate: '2026-12-20',
      preferences: { goal: { level: 4, hoursPerWeek: 6, startedOn: '2026-11-22' } },
    });
    await ana.run('/settings interview=off');
    expect((await ana.loadLearner()).interviewDate).toBeUndefined();
  });
});

describe('/review before an interview', () => {
  it('schedules no review after the interview, for existing cards or new answers', async () => {
    await ana.run('/settings timezone=Los Angeles');
    const getDueTime = async () => (await group.store.cards.get(await ana.getLearnerId(), 'one-vote'))!.due;
    await earnPoints(ana);
    for (let i = 0; i < 3; i++) {
      group.now = await getDueTime();
      await earnPoints(ana);
    }
    const day = getLocalDate('America/Los_Angeles', group.now + 3 * DAY_MS);
    expect(await getDueTime()).toBeGreaterThan(group.now + 9 * DAY_MS);
    await ana.run(`/settings interview=${day}`);
    expect(getLocalDate('America/Los_Angeles', await getDueTime())).toBe(day);
    for (let i = 0; i < 3; i++, group.now += DAY_MS - MINUTE_MS) {
      await earnPoints(ana);
      expect(getLocalDate('America/Los_Angeles', await getDueTime()) <= day).toBe(true);
      expect(await getDueTime()).toBeGreaterThan(group.now);
    }
  });

  it('reviews a card once in the final week although it is not due yet', async () => {
    await earnPoints(ana);
    group.now += DAY_MS;
    expect(await ana.run('/review')).toContain('No reviews are due.');
    await ana.run('/settings interview=2026-11-30');
    expect(await ana.run('/review')).toContain('consensus · level 2');
    await ana.press('I don’t know');
    group.now += MINUTE_MS;
    expect(await ana.run('/review')).toContain('No reviews are due.');
  });
});
