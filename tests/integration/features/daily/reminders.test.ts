import { DAY_MS, HOUR_MS, MINUTE_MS } from '@quorum/util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { createAppCore } from '../../../../src/app/create-core.ts';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { type Platform, toPlainText } from '../../../../src/chat/index.ts';
import { createDailyScheduler } from '../../../../src/features/daily/index.ts';
import type { TestChatUser } from '../../../contracts/adapter.ts';
import { createRecordingLog } from '../../../support/app/daily.ts';
import { type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { resolveTestDatabaseUrl } from '../../../support/database/engine.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { platformStarters } from '../../../support/platforms/platforms.ts';

/** It is Thursday, 07:00 in New York, three days before daylight saving time begins. */
const START = Date.UTC(2027, 2, 11, 12);
const log = createRecordingLog();
let now = START;
let messenger: Messenger;
let userCount = 0;
const core = await createAppCore(await resolveTestDatabaseUrl('file::memory:'), log, {
  now: () => now,
  messenger: () => messenger,
});
const { store } = core.services;
const startScheduler = (services = core.services) =>
  createDailyScheduler({ ...services, cluster: undefined, log, getPlatforms: () => [messenger.platform] });
afterAll(async () => {
  const { workers, grading } = core.services;
  await Promise.all([core.cluster.close(), store.close(), workers.close(), grading.close()]);
  // Postgres has a clock of its own, which differs from the test's.
  expect([...log.errors, ...log.warnings.filter((one) => !one.startsWith('clock skew'))]).toEqual([]);
});

function connect<Connected extends Messenger>(connected: Connected): Connected {
  now = START;
  messenger = connected;
  onTestFinished(async () => {
    const active = await store.schedules.listActive();
    await store.schedules.updateDueTimes(active.map(({ id }) => ({ id, nextDueAt: undefined })));
  });
  return connected;
}

async function setUpPlan(settings: string, fields: Record<string, string> = {}, name: Platform = 'discord') {
  const platform = connect(new FakePlatform(() => now, name));
  const user = new TestUser(() => ({ bot: core.bot, store }) as TestApp, `User ${++userCount}`, name);
  await user.runCommand(`/settings ${settings}`);
  await user.runCommand('/plan');
  await user.fill('Set up study plan', { interview: 'in 8 weeks', hours: '10', remind: '08:30', ...fields });
  platform.posts.splice(0);
  const listSentTimes = () => platform.posts.map(({ at }) => new Date(at).toISOString().slice(5, 16));
  const listTexts = () => platform.posts.map(({ reply }) => toPlainText(reply.blocks));
  return { user, platform, listSentTimes, listTexts };
}

/** Runs a newly started scheduler twice at each due time, as if the bot kept restarting. */
async function passDays(days: number, services = core.services) {
  const end = now + days * DAY_MS;
  while (now < end) {
    const dueTimes = (await store.schedules.listActive()).map(({ nextDueAt = end }) => nextDueAt);
    expect(Math.min(end, ...dueTimes), log.errors.join()).toBeGreaterThan(now);
    now = Math.min(end, ...dueTimes);
    await startScheduler(services).tick();
    await startScheduler(services).tick();
  }
}

describe('the daily reminder', () => {
  it('keeps its local time across a daylight saving change, and skips rest days', async () => {
    const { user, listSentTimes } = await setUpPlan('timezone=America/New_York rest=sat');
    await passDays(3);
    await user.runCommand('/plan');
    await passDays(2);
    expect(listSentTimes()).toEqual(['03-11T13:30', '03-12T13:30', '03-14T12:30', '03-15T12:30']);
  });

  it('is sent once when the clocks skip its time', { tags: 'slow' }, async () => {
    const { listSentTimes } = await setUpPlan('timezone=America/New_York', { remind: '02:30' });
    await passDays(4);
    expect(listSentTimes()).toEqual(['03-12T07:30', '03-13T07:30', '03-14T07:00', '03-15T06:30']);
  });

  it('asks for an unknown time zone, and follows one that the platform reports later', async () => {
    const { user, listSentTimes } = await setUpPlan('');
    expect(user.replyText).toMatch(/08:30 \(UTC\)[\s\S]*What time is it where you are/);
    await user.sendEvent({ kind: 'command', name: 'plan', timezone: 'America/Los_Angeles' });
    await passDays(2);
    expect(listSentTimes()).toEqual(['03-12T16:30']);
  });

  it('announces that it slows down and stops when ignored, and resumes when the learner returns', {
    tags: 'slow',
  }, async () => {
    const { user, listSentTimes, listTexts } = await setUpPlan('timezone=UTC');
    await passDays(28);
    expect(listSentTimes().map((time) => time.slice(0, 5))).toEqual(
      '03-12 03-13 03-14 03-15 03-22 03-29'.split(' '),
    );
    expect(listTexts().map((text) => /wait a week|the last one/.exec(text)?.[0] ?? '')).toEqual([
      ...['', '', ''],
      ...['wait a week', 'wait a week', 'the last one'],
    ]);
    await user.runCommand('/help');
    await passDays(2);
    expect(listSentTimes().slice(6)).toEqual(['04-09T08:30', '04-10T08:30']);
  });

  it('says nothing when the day’s tasks are done, or from the day of the interview', async () => {
    const { user, listSentTimes } = await setUpPlan('timezone=UTC', { interview: 'in 3 days' });
    const listOpenTasks = async () => ({ daysLeft: 2, tasks: [] });
    await passDays(1, { ...core.services, planAdvisor: { ...core.services.planAdvisor, listOpenTasks } });
    await user.runCommand('/quiz consensus level=2 count=1');
    await user.press('I don’t know');
    await passDays(4);
    expect(listSentTimes()).toEqual(['03-13T08:30']);
    expect(await user.runCommand('/settings')).toContain('paused because your interview date has arrived');
  });

  it('says that the web app can’t notify anyone', async () => {
    const { user } = await setUpPlan('timezone=UTC', {}, 'page');
    expect(user.replyText).toContain('can’t send email or notifications');
    expect(user.form('Choose rest days').fields.map(({ name }) => name)).toContain('rest');
  });
});

async function waitForText(user: TestChatUser, expected: string) {
  const seen = await user.waitForMessages((all) => all.some(({ text }) => text.includes(expected)));
  return seen.findLast(({ text }) => text.includes(expected))!;
}

async function setUpPlanInChat(user: TestChatUser) {
  await user.command('/settings set timezone=UTC');
  await waitForText(user, 'Your settings');
  await user.command('/plan today');
  await user.press(await waitForText(user, 'Plan for your interview'), 'Set up study plan');
  await user.getOpenForm();
  await user.submit({ interview: 'in 4 weeks', level: '3', hours: '6', remind: '12:02' });
  await waitForText(user, 'I’ll remind you at 12:02');
}

for (const platform of ['Discord', 'Slack'])
  it(`lists today’s tasks two minutes after a plan is set up on ${platform}, and starts the first`, {
    tags: platform === 'Slack' ? 'slow' : [],
  }, async () => {
    const chat = await platformStarters[platform]!(core.bot);
    onTestFinished(() => chat.close());
    connect(chat.adapter);
    const ana = chat.person('Ana');
    await setUpPlanInChat(ana);
    now += 2 * MINUTE_MS;
    await startScheduler().tick();
    const reminder = await waitForText(ana, 'Today’s plan: 28 days until your interview');
    const [firstTask = ''] = reminder.buttons;
    expect(reminder).toMatchObject({ private: true, buttons: [firstTask, 'Not today', 'Unsubscribe'] });
    expect(reminder.text).toContain('How to run a design interview');
    await ana.press(reminder, firstTask);
    await waitForText(ana, 'How to run a design interview · page 1 of');
  });

it('tries closed direct messages once a day, and tells the learner once', async () => {
  const server = await startFakeDiscord();
  onTestFinished(() => server.close());
  const { apiUrl, token, guildId } = server;
  const adapter = await startDiscordAdapter({ bot: core.bot, log, token, apiUrl, guildId });
  onTestFinished(() => adapter.close());
  let attemptCount = 0;
  const ben = server.person('Ben');
  connect(adapter);
  await setUpPlanInChat(ben);
  messenger = {
    ...adapter,
    sendDirect(user, ...rest) {
      attemptCount++;
      server.world.usersBlockingDms.add(user.id);
      return adapter.sendDirect(user, ...rest);
    },
  };
  for (const scheduler = startScheduler(); now < START + 2 * DAY_MS; now += HOUR_MS) await scheduler.tick();
  expect(attemptCount).toBe(2);
  await ben.command('/plan today');
  expect((await waitForText(ben, 'couldn’t deliver your last reminder')).private).toBe(true);
  await ben.command('/settings set');
  expect((await waitForText(ben, 'The last message failed')).text).not.toContain('couldn’t deliver');
});
