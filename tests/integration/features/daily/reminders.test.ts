import { describe, expect, it, onTestFinished } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { type Platform, toPlainText } from '../../../../src/chat/index.ts';
import { createRecordingLog } from '../../../support/app/daily.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';
import { platformStarters } from '../../../support/platforms/platforms.ts';
import type { TestChat, TestChatUser } from '../../../support/platforms/test-chat.ts';

/** It is Thursday, 07:00 in New York, three days before daylight saving time begins. */
const START = '2027-03-11T12:00Z';

async function setUpPlan(
  settings: string,
  fields: Record<string, string> = {},
  platform: Platform = 'discord',
) {
  const group = await TestGroup.open({ platform, startsAt: START });
  const user = group.join('Ana');
  await play(user, `/settings ${settings}`, '/plan');
  await user.fill('Set up study plan', { interview: 'in 8 weeks', hours: '10', remind: '08:30', ...fields });
  const { posts } = group.chat;
  posts.splice(0);
  const listSentTimes = () => posts.map(({ at }) => new Date(at).toISOString().slice(5, 16));
  const listTexts = () => posts.map(({ reply }) => toPlainText(reply.blocks));
  /** Restarts the bot after each day, which must neither repeat a reminder nor lose one. */
  async function passDays(days: number) {
    for (let day = 0; day < days; day++) {
      await group.advance({ days: 1 });
      await group.restart();
      await group.tick();
    }
  }
  return { group, user, listSentTimes, listTexts, passDays };
}

describe('the daily reminder', () => {
  it('keeps its local time across a daylight saving change, and skips rest days', async () => {
    const { user, listSentTimes, passDays } = await setUpPlan('timezone=America/New_York rest=sat');
    await passDays(3);
    await user.run('/plan');
    await passDays(2);
    expect(listSentTimes()).toEqual(['03-11T13:30', '03-12T13:30', '03-14T12:30', '03-15T12:30']);
  });

  it('is sent once when the clocks skip its time', { tags: 'slow' }, async () => {
    const { group, listSentTimes, passDays } = await setUpPlan('timezone=America/New_York', {
      remind: '02:30',
    });
    // Each restart comes at 07:00 UTC, the very minute to which the skipped time moves.
    await group.advance({ hours: 19 });
    await passDays(3);
    await group.advance({ hours: 5 });
    expect(listSentTimes()).toEqual(['03-12T07:30', '03-13T07:30', '03-14T07:00', '03-15T06:30']);
  });

  it('asks for an unknown time zone, and follows one that the platform reports later', async () => {
    const { user, listSentTimes, passDays } = await setUpPlan('');
    expect(user.replyText).toMatch(/08:30 \(UTC\)[\s\S]*What time is it where you are/);
    await user.forge({ kind: 'command', name: 'plan', timezone: 'America/Los_Angeles' });
    await passDays(2);
    expect(listSentTimes()).toEqual(['03-12T16:30']);
  });

  it('announces that it slows down and stops when ignored, and resumes when the learner returns', {
    tags: 'slow',
  }, async () => {
    const { user, listSentTimes, listTexts, passDays } = await setUpPlan('timezone=UTC');
    await passDays(28);
    expect(listSentTimes().map((time) => time.slice(0, 5))).toEqual(
      '03-12 03-13 03-14 03-15 03-22 03-29'.split(' '),
    );
    expect(listTexts().map((text) => /wait a week|the last one/.exec(text)?.[0] ?? '')).toEqual([
      ...['', '', ''],
      ...['wait a week', 'wait a week', 'the last one'],
    ]);
    await user.run('/help');
    await passDays(2);
    expect(listSentTimes().slice(6)).toEqual(['04-09T08:30', '04-10T08:30']);
  });

  it('says nothing when the day’s tasks are done, or from the day of the interview', async () => {
    const { group, user, listSentTimes, passDays } = await setUpPlan('timezone=UTC', {
      interview: 'in 3 days',
    });
    // The stub lasts until the restart.
    Object.assign(group.services.planAdvisor, {
      savePlanAndListTasks: async () => ({ daysLeft: 2, tasks: [] }),
    });
    await passDays(1);
    await play(user, '/quiz consensus level=2 count=1', 'I don’t know');
    await passDays(4);
    expect(listSentTimes()).toEqual(['03-13T08:30']);
    expect(await user.run('/settings')).toContain('paused because your interview date has arrived');
  });

  it('says that the web app can’t notify anyone', async () => {
    const { user } = await setUpPlan('timezone=UTC', {}, 'page');
    expect(user.replyText).toContain('can’t send email or notifications');
    await user.press('Choose rest days');
    expect(user.form.fields.map(({ name }) => name)).toContain('rest');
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

for (const [platform, name] of [
  ['Discord', 'discord'],
  ['Slack', 'slack'],
] as const)
  it(`lists today’s tasks two minutes after a plan is set up on ${platform}, and starts the first`, {
    tags: platform === 'Slack' ? 'slow' : [],
  }, async () => {
    const group = await TestGroup.open({ platform: name, startsAt: START, messenger: () => chat.adapter });
    const chat: TestChat = await platformStarters[platform]!(group.bot);
    onTestFinished(() => chat.close());
    const ana = chat.person('Ana');
    await setUpPlanInChat(ana);
    await group.advance({ minutes: 2 });
    const reminder = await waitForText(ana, 'Today’s plan: 28 days until your interview');
    const [firstTask = ''] = reminder.buttons;
    expect(reminder).toMatchObject({ private: true, buttons: [firstTask, 'Not today', 'Unsubscribe'] });
    expect(reminder.text).toContain('How to run a design interview');
    await ana.press(reminder, firstTask);
    await waitForText(ana, 'How to run a design interview · page 1 of');
  });

it('tries closed direct messages once a day, and tells the learner once', async () => {
  let messenger: Messenger | undefined;
  const group = await TestGroup.open({ startsAt: START, messenger: () => messenger });
  const log = createRecordingLog();
  const server = await startFakeDiscord();
  onTestFinished(() => server.close());
  const { apiUrl, token, guildId } = server;
  const adapter = await startDiscordAdapter({ bot: group.bot, log, token, apiUrl, guildId });
  onTestFinished(() => adapter.close());
  let attemptCount = 0;
  const ben = server.person('Ben');
  messenger = adapter;
  await setUpPlanInChat(ben);
  messenger = {
    ...adapter,
    sendDirect(user, ...rest) {
      attemptCount++;
      server.world.usersBlockingDms.add(user.id);
      return adapter.sendDirect(user, ...rest);
    },
  };
  for (let hour = 0; hour < 48; hour++) await group.advance({ hours: 1 });
  expect(attemptCount).toBe(2);
  await ben.command('/plan today');
  expect((await waitForText(ben, 'couldn’t deliver your last reminder')).private).toBe(true);
  await ben.command('/settings set');
  expect((await waitForText(ben, 'The last message failed')).text).not.toContain('couldn’t deliver');
  expect([...log.errors, ...log.warnings]).toEqual([]);
});
