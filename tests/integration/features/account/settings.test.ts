import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getLocalDate } from '../../../../src/bot/learner-days.ts';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import leaderboard from '../../../../src/features/leaderboard/commands/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const NOON = Date.UTC(2026, 10, 22, 12);
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const commands = [quiz, review, settings, leaderboard];

let folder: string;
let site: TestApp;
let now: number;
let notifiedUserIds: string[];

const messenger: Partial<Messenger> = {
  async sendDirect(person) {
    notifiedUserIds.push(person.id);
    return {
      channelRef: { platform: 'page', workspaceId: 'page', channel: `@${person.id}`, isDirect: true },
      messageId: 'm',
    };
  },
};

const openTestSite = async () => {
  site = await createTestApp(
    `file:${join(folder, 'q.db')}`,
    commands,
    () => now,
    () => messenger as Messenger,
  );
};
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-settings-'));
  now = NOON;
  notifiedUserIds = [];
  await openTestSite();
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true, force: true });
  expect(site.errors).toEqual([]);
});
const restart = async () => {
  await site.store.close();
  await openTestSite();
};

const createUser = (name: string, platform: 'page' | 'discord' | 'slack' = 'page') =>
  new TestUser(() => site, name, platform);

describe('/settings', () => {
  it.each([
    ['Asia/Kolkata', 'Asia/Kolkata'],
    ['Mars/Olympus', 'UTC'],
  ])(
    "starts from the platform's time zone %s and keeps a zone that the user has set",
    async (timezone, initialZone) => {
      const ana = createUser('Ana');
      const requestSettings = () =>
        ana.sendEvent({ kind: 'command', name: 'settings', argumentText: '', timezone });
      expect(await requestSettings()).toContain(`Time zone: **${initialZone}**`);
      await ana.runCommand('/settings timezone=UTC');
      expect(await requestSettings()).toContain('Time zone: **UTC**');
    },
  );

  it('shows the settings, changes the named ones and keeps them across a restart', async () => {
    const ana = createUser('Ana');
    expect(await ana.runCommand('/settings')).toContain('Time zone: **UTC**');
    expect(ana.reply?.private).toBe(true);
    await ana.runCommand('/settings timezone=europe/lisbon remind=8:30 easy=sat sun daily=mon-fri 9 am');
    await restart();
    expect(await ana.runCommand('/settings')).toContain('Time zone: **Europe/Lisbon**');
    expect(ana.replyText).toContain('Daily reminder: **08:30 (Europe/Lisbon)**');
    expect(ana.replyText).toContain('daily question: **Mon–Fri at 09:00 (Europe/Lisbon)**');
    expect(ana.replyText).toContain('Easy days: **Saturday, Sunday**');
    expect(notifiedUserIds).toEqual(['Ana', 'Ana']);
    await ana.runCommand('/settings timezone=Asia/Kolkata');
    expect(ana.replyText).toContain('Daily reminder: **08:30 (Asia/Kolkata)**');
    expect(ana.replyText).toContain('Mon–Fri at 09:00 (Asia/Kolkata)');
    await ana.runCommand('/settings remind=off');
    expect(ana.replyText).toContain('Daily reminder: **off**');
  });

  it('asks which city is meant when the name is ambiguous, and changes nothing until then', async () => {
    const ana = createUser('Ana');
    await ana.runCommand('/settings timezone=Hyderabad remind=8:30');
    const select = ana.reply!.blocks.find((b) => b.kind === 'select')!;
    expect(select.options.map((o) => o.value)).toEqual(['Asia/Kolkata', 'Asia/Karachi']);
    expect((await ana.learner()).timezone).toBeUndefined();
    await ana.sendEvent({ kind: 'choose', action: select.action, values: ['Asia/Karachi'] });
    expect(ana.replyText).toContain('Time zone: **Asia/Karachi**');
  });

  it('opens a prefilled form and saves only the fields that changed', async () => {
    const ana = createUser('Ana');
    await ana.runCommand('/settings timezone=America/Argentina/ComodRivadavia interview=2027-03-14');
    await ana.runCommand('/settings easy=sun');
    const { fields } = ana.form('Edit');
    expect(fields.map((f) => f.value)).toEqual(['America/Catamarca', 'off', 'off', '2027-03-14', ['7']]);
    now = Date.UTC(2027, 2, 20);
    await ana.runCommand('/settings');
    expect(ana.replyText).toContain('this date has passed');
    await ana.fill('Edit', { remind: '07:15', easy: [] });
    expect(ana.replyText).toContain('Daily reminder: **07:15');
    expect(ana.replyText).toContain('Easy days: **none**');
    await ana.fill('Edit', { interview: 'soon' });
    expectRejection(ana.reply, '`soon`');
  });

  it.each([
    ['timezone=Europe/Lissabon', '`Europe/Lissabon`. Did you mean `Europe/Lisbon`?'],
    ['timezone=EST', 'Did you mean `America/New_York`?'],
    ['timezone=Mars', 'Unknown time zone `Mars`'],
    ['remind=25:00', "`25:00` isn't a valid time"],
    ['daily="someday 9:00"', "isn't a day of the week"],
    ['interview=14.3.2027', '`14.3.2027` is not a valid date. Use YYYY-MM-DD'],
    ['interview=2027-02-30', 'is not a valid date'],
    ['interview=2026-11-22', 'November 22, 2026 is not in the future'],
    ['interview=2031-01-01', 'more than a year away'],
    ['easy=mon-sun', 'You can’t make every day an easy day'],
    ['public=maybe', 'public must be on or off'],
    ['timezone=Europe/Lisbon interview=never-ever', 'is not a valid date'],
  ])('explains why %s is invalid and changes nothing', async (line, expectedMessage) => {
    const ana = createUser('Ana');
    await ana.runCommand('/settings');
    const before = await ana.learner();
    expect(await ana.runCommand(`/settings ${line}`)).toContain(expectedMessage);
    expect(await ana.learner()).toEqual(before);
  });

  it('hides the user from every leaderboard immediately [AUTH-10]', async () => {
    const [ana, ben] = [createUser('Ana'), createUser('Ben')];
    await ana.answerQuiz(true);
    await ben.answerQuiz(true);
    await ana.runCommand('/settings public=off');
    expect(ana.replyText).toContain('Visible on leaderboards: **no**');
    for (const line of ['/leaderboard', '/leaderboard all', '/leaderboard all of=channel'])
      expect(await ben.runCommand(line)).not.toContain('Ana');
    await ana.runCommand('/settings');
    await ana.press('Show on leaderboards');
    expect(await ben.runCommand('/leaderboard all of=channel')).toContain('1 · Ana · 2\n');
    ben.channel = 'elsewhere';
    expect(await ben.runCommand('/leaderboard all of=channel')).toContain('No one is on the leaderboard');
    const directChannel = { platform: 'discord', workspaceId: 'd1', channel: 'd1', isDirect: true };
    await ben.sendEvent({
      kind: 'command',
      name: 'leaderboard',
      argumentText: '',
      channelRef: directChannel,
    });
    expectRejection(ben.reply, 'server');
  });

  it('starts a study plan with an interview date, and ends it', async () => {
    const ana = createUser('Ana');
    await ana.runCommand('/settings interview=in 4 weeks');
    expect(await ana.learner()).toMatchObject({
      interviewDate: '2026-12-20',
      preferences: { goal: { level: 4, hoursPerWeek: 6, startedOn: '2026-11-22' } },
    });
    await ana.runCommand('/settings interview=off');
    expect((await ana.learner()).interviewDate).toBeUndefined();
  });
});

describe('/review before an interview', () => {
  it('schedules no review after the interview, for existing cards or new answers', async () => {
    const ana = createUser('Ana');
    await ana.runCommand('/settings timezone=Los Angeles');
    const getDueTime = async () => (await site.store.cards.get((await ana.learner()).id, 'one-vote'))!.due;
    await ana.answerQuiz(true);
    for (let i = 0; i < 3; i++) {
      now = await getDueTime();
      await ana.answerQuiz(true);
    }
    const day = getLocalDate('America/Los_Angeles', now + 3 * DAY_MS);
    expect(await getDueTime()).toBeGreaterThan(now + 9 * DAY_MS);
    await ana.runCommand(`/settings interview=${day}`);
    expect(getLocalDate('America/Los_Angeles', await getDueTime())).toBe(day);
    for (let i = 0; i < 3; i++, now += DAY_MS - MINUTE_MS) {
      await ana.answerQuiz(true);
      expect(getLocalDate('America/Los_Angeles', await getDueTime()) <= day).toBe(true);
      expect(await getDueTime()).toBeGreaterThan(now);
    }
  });

  it('reviews a card once in the final week although it is not due yet', async () => {
    const ana = createUser('Ana');
    await ana.answerQuiz(true);
    now += DAY_MS;
    expect(await ana.runCommand('/review')).toContain('No reviews are due.');
    await ana.runCommand('/settings interview=2026-11-30');
    expect(await ana.runCommand('/review')).toContain('consensus · level 2');
    await ana.press('I don’t know');
    now += MINUTE_MS;
    expect(await ana.runCommand('/review')).toContain('No reviews are due.');
  });
});
