// @module-tag slow

import { PermissionFlagsBits } from 'discord.js';
import { describe, expect, it, vi } from 'vitest';
import { openSampleGroup } from '../../support/group/index.ts';
import {
  fill,
  GUEST_PLATFORMS,
  listMessages,
  press,
  run,
  startInDiscord,
  startInSlack,
  waitForChange,
} from '../../support/platforms/guest-bot.ts';

const openServices = async () => (await openSampleGroup()).services;

describe.each(GUEST_PLATFORMS)('on %s', (_platform, start) => {
  it('leads from one greeting to the first daily post with one form and two presses', async () => {
    const { organizer, member, invite } = await start(await openServices());
    const greeting = await waitForChange(member, /I’m Quorum/, () => invite().then(invite));
    expect(greeting.buttons).toEqual(['Set up']);
    await waitForChange(member, /^Only .* can manage/, async () => {
      await member.press(greeting, 'Set up');
      if (await member.getOpenForm()) await member.submit({});
    });

    const refusal = await fill(
      organizer,
      greeting,
      'Set up',
      { at: '7:30', timezone: 'Lisbn' },
      /Unknown time zone/,
    );
    const question = await fill(organizer, refusal, 'Back to form', { timezone: 'Lisbon' }, /last interview/);
    const done = await press(organizer, question, 'Start without a date', /You’re set up/);
    expect(done).toMatchObject({ private: true, text: expect.stringContaining('07:30 (Europe/Lisbon)') });

    await organizer.command('/setup');
    expect((await organizer.getOpenForm())?.fields).toHaveLength(5);
    await waitForChange(organizer, /set up.*23:00.*used to be.*07:30/s, () =>
      organizer.submit({ at: '23:00', timezone: 'Lisbon' }),
    );
    expect((await listMessages(member)).filter((one) => !one.private).map(({ text }) => text)).toEqual([
      greeting.text,
      expect.stringContaining('Unit 1 of'),
      expect.stringContaining('Play privately'),
    ]);
  });

  it('manages another channel’s schedule and the exam with buttons', async () => {
    const { organizer, member, otherChannel } = await start(await openServices());
    const help = await run(organizer, '/help', /daily.*simulate.*mock start.*leaderboard/s);
    expect(help.text.split(/\s+/).length).toBeLessThan(60);
    expect(help.text).toContain('schedules your group’s daily question');
    const refusal = await fill(
      organizer,
      help,
      'Set up',
      { channel: otherChannel, timezone: 'Seatle', content: 'questions' },
      /Unknown time zone/,
    );
    await fill(organizer, refusal, 'Back to form', { timezone: 'UTC' }, /You’re set up/);
    const list = await run(organizer, '/setup schedules', /doesn’t have a daily/);
    const schedule = await waitForChange(organizer, /next post/, () => organizer.choose(list, ['1']));
    await fill(organizer, schedule, 'Content', { content: 'alternate' }, /Schedule updated.*alternating/);

    await press(member, await run(member, '/quiz level=2', /vote/), 'A', /\w/);
    const exam = await press(organizer, list, 'Exam', /exceptions/);
    await fill(
      organizer,
      exam,
      'Give extra time',
      { member: 'Ben', minutes: 'lots' },
      /whole number from 0 to 60/,
    );
    await fill(organizer, exam, 'Give extra time', { member: 'Ben', minutes: '10' }, /Ben.* now gets 10/);
    expect((await listMessages(organizer)).filter(({ text }) => text.includes('Welcome!'))).toEqual([]);
  });

  it('opens a puzzle by command and on request', async () => {
    const { member } = await start(await openServices());
    await run(member, '/puzzle', /Call it/);
    expect((await waitForChange(member, /Call it/, () => member.mention('give me a puzzle'))).private).toBe(
      true,
    );
  });
});

it('checks each action’s own permission, however it is reached [AUTH-7]', async () => {
  const group = await openSampleGroup();
  const channelManager = group.join('Mia', { isManager: true, managesChannelOnly: true });
  const submit = (action: string, fields = {}) => ({ kind: 'submit', action, fields });
  for (const input of [
    { kind: 'message', text: '/setup' },
    '/setup schedules',
    submit('daily:start', { at: '9:00' }),
  ]) {
    expect(await group.join('Ben').forge(input)).toMatchObject({ isRejection: true });
    expect((await channelManager.forge(input))?.isRejection).toBeUndefined();
  }
  for (const input of [
    '/setup exam',
    submit('run:/assess flags'),
    submit('run:/assess constructor'),
    submit('run:/settings home', { channel: 'here' }),
    submit('daily:start', { at: '9:00', channel: 'random' }),
  ])
    expect(await channelManager.forge(input)).toMatchObject({ isRejection: true });
  expect(group.errors).toEqual([]);
});

it('shows today’s post, the streak, the rank and an interview on Slack’s Home tab', async () => {
  const { organizer, member, waitForOutcome } = await startInSlack(await openServices());
  await run(organizer, '/daily post at=23:00 level=2 runs=0', /Schedule created/);
  const post = await waitForChange(member, /Play privately/, () => organizer.command('/daily'));
  await waitForOutcome(member.openHome);
  await waitForChange(member, /You earned 10/, () =>
    member.pressHome(/([A-E])\W* One$/m.exec(post.text)![1]!),
  );
  await waitForOutcome(member.openHome);
  expect(member.home()).toEqual({
    text: expect.stringMatching(/#1.*10 points.*1 day.*Play privately/s),
    buttons: ['My result', 'Simulate', 'Start an interview', 'Leaderboard', 'Course'],
  });
  for (const label of member.home()!.buttons)
    expect(await waitForOutcome(() => member.pressHome(label)), label).not.toHaveProperty('isRejection');
});

it('greets a Discord server where it may write, and not after an outage', async () => {
  const { server, invite, otherChannel, notices, member } = await startInDiscord(await openServices());
  expect(notices.join('\n')).toMatch(
    /oauth2\/authorize\?client_id=\d+&scope=bot\+applications.commands&permissions=309237746688/,
  );
  const { world, gateway } = server;
  for (const status of ['unavailable', 'joined'] as const) gateway.guild(world.home, status);
  await run(member, '/help', /simulate/);
  server.deny(PermissionFlagsBits.SendMessages);
  await invite();
  await vi.waitFor(
    () =>
      expect(
        [...world.messages.values()].flatMap(({ message, only }) => (only ? [] : message.channel_id)),
      ).toEqual([otherChannel]),
    30_000,
  );
});

it.each([
  [true, /minimum number of replicas/],
  [false, /Discord hid your text/],
])('answers a mention of its role (Message Content: %s)', async (messageContent, expected) => {
  const { server, member } = await startInDiscord(await openServices(), messageContent);
  const [, ownRole, otherRole] = server.world.home.roles;
  await member.writeMessage(`<@&${otherRole!.id}> what is a lease?`);
  await waitForChange(member, expected, () => member.writeMessage(`<@&${ownRole!.id}> what is a quorum?`));
  expect(await listMessages(member)).toHaveLength(1);
});

it('warns that a role won’t be notified, until the role or the bot’s permissions allow it', async () => {
  const { server, organizer } = await startInDiscord(await openServices());
  const [everyone, , role] = server.world.home.roles;
  await run(organizer, '/daily post at=09:00', /Schedule created/);
  const list = await run(organizer, '/setup schedules', /This channel/);
  const schedule = await press(organizer, list, 'Edit', /next post/);
  const saved = await fill(organizer, schedule, 'Content', { role: role!.id }, /Schedule updated/);
  expect(saved.text).toMatch(/can’t notify.*Allow anyone to @.?mention this role/s);
  const saveAt = async (time: string) =>
    (await run(organizer, `/daily post at=${time}`, new RegExp(`updated.*${time}`))).text;
  role!.isMentionable = true;
  expect(await saveAt('10:00')).not.toContain('can’t notify');
  role!.isMentionable = false;
  everyone!.permissions |= PermissionFlagsBits.MentionEveryone;
  expect(await saveAt('11:00')).not.toContain('can’t notify');
  server.world.home.roles.pop();
  expect(await saveAt('12:00')).toContain('no longer exists');
});
