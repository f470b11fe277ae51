// @module-tag slow

import { ChannelType, PermissionFlagsBits } from 'discord.js';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { DISCORD_RETRY_DELAYS_MS } from '../../../../adapters/discord/rest-clients.ts';
import type { AppLogger, PlatformAdapter } from '../../../../src/chat/adapter.ts';
import { createDailyScheduler } from '../../../../src/features/daily/index.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { DiscordRejectionError } from '../../../support/discord/rules.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { FAIL_OVER, SHED_LOAD } from '../../../support/group/written-answers.ts';
import { createFakeLlmClient, startFakeLlmServer } from '../../../support/models/llm-server.ts';
import { fill, listMessages, press, run, waitForChange } from '../../../support/platforms/guest-bot.ts';
import type { TestChatUser } from '../../../support/platforms/test-chat.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { MAIN_SLACK_CHANNEL_ID } from '../../../support/slack/driver.ts';
import { startSlackOverSocket } from '../../../support/slack/start.ts';

const { SendMessages, SendMessagesInThreads, ManageMessages, ViewChannel } = PermissionFlagsBits;
const ADVERT = 'Buy my interview course today, and get a second free';
const SHARED = 'is shared with the channel';

/** Runs the bot and its scheduler on the test's clock, with one log for them and the adapter. */
async function startBot(platform: 'discord' | 'slack') {
  let adapter: PlatformAdapter | undefined;
  const group = await TestGroup.open({ platform, startsAt: '2027-03-01T10:00Z', messenger: () => adapter });
  const warnings: string[] = [];
  const log: AppLogger = {
    ...createErrorCollectingLog(group.errors),
    warn: (_, line) => void warnings.push(line),
  };
  const scheduler = createDailyScheduler({ ...group.services, log, getPlatforms: () => [platform] });
  async function wait(minutes: number, tickCount = minutes) {
    for (let i = 0; i < tickCount; i++) {
      group.now += (minutes / tickCount) * 60_000;
      await scheduler.tick();
    }
  }
  const close = () => wait(23 * 60, 1);
  return {
    group,
    log,
    warnings,
    wait,
    close,
    connect: (connected: PlatformAdapter) => (adapter = connected),
  };
}

async function postQuestion(organizer: TestChatUser) {
  await run(organizer, '/daily post at=09:00 timezone=UTC content=season', /Schedule created/);
  const post = await run(organizer, '/daily now', /Play privately/);
  return {
    post,
    async share(member: TestChatUser, answer: string) {
      const verdict = await press(member, post, 'A', /An interviewer might ask/);
      return fill(
        member,
        verdict,
        'Say it in two sentences',
        { answer, audience: 'channel' },
        /A strong answer/,
      );
    },
    readPublic: async () =>
      (await listMessages(organizer)).flatMap((message) => (message.private ? [] : message.text)).join('\n'),
  };
}

async function startOnDiscord() {
  const bot = await startBot('discord');
  const server = await startFakeDiscord();
  const { apiUrl, token, world } = server;
  const adapter = await startDiscordAdapter({ bot: bot.group.bot, log: bot.log, token, apiUrl });
  onTestFinished(() => adapter.close().then(server.close));
  bot.connect(adapter);
  const question = await postQuestion(server.person('Olga', { manager: true }));
  const [ana, ben] = [server.person('Ana'), server.person('Ben')];
  return {
    ...bot,
    ...question,
    server,
    world,
    ana,
    ben,
    removeAna: () => void world.home.members.delete(ana.id),
    /** Deletes the thread once its opening is there. */
    deleteThreadSoon() {
      server.rest.chooseRefusal = () => {
        const { id } = question.post;
        if ([...world.messages.values()].some(({ message }) => message.channel_id === id))
          world.deleteChannel(id);
        return undefined;
      };
    },
  };
}

async function startOnSlack() {
  const bot = await startBot('slack');
  const chat = await startSlackOverSocket(bot.group.bot, bot.log);
  onTestFinished(() => chat.close());
  bot.connect(chat.adapter);
  const { server } = chat;
  const { world } = server;
  const question = await postQuestion(chat.person('Admin'));
  return {
    ...bot,
    ...question,
    world,
    channel: world.channels.get(MAIN_SLACK_CHANNEL_ID)!,
    ana: chat.person('Ana'),
    ben: chat.person('Ben'),
    removeAna: () => void Object.assign(world.user('Ana'), { deactivated: true }),
    deleteThreadSoon() {
      server.chooseFault = () => {
        const thread = world.messages.find((one) => one.thread && !one.only)?.thread;
        const parent = thread && world.message(MAIN_SLACK_CHANNEL_ID, thread);
        if (parent) world.remove(parent);
        return undefined;
      };
    },
  };
}

type Discord = Awaited<ReturnType<typeof startOnDiscord>>;

describe.each([
  ['Discord', startOnDiscord],
  ['Slack', startOnSlack],
] as const)('on %s', (_, start) => {
  it('doesn’t post the answer of a member who has left [AUTH-16]', async () => {
    const { ana, ben, share, removeAna, close, readPublic } = await start();
    await share(ana, ADVERT);
    await share(ben, SHED_LOAD);
    removeAna();
    await close();
    expect(await readPublic()).toMatch(/^(?!.*Buy my).*Shed load/s);
  });

  it('shows a model’s feedback on an answer only to its author, and notifies nobody', async () => {
    const { ana, share, group, readPublic } = await start();
    const model = await startFakeLlmServer('{"opinion":"Say which load. @everyone <!channel>"}');
    onTestFinished(model.close);
    Object.assign(group.services, { model: createFakeLlmClient(model) });
    const receipt = await share(ana, SHED_LOAD);
    const feedback = await press(ana, receipt, 'Get AI feedback', /Say which load/);
    expect([feedback.private, feedback.notified]).toEqual([true, []]);
    expect(await readPublic()).not.toContain('Say which load');
  });

  it('cancels the waiting messages of a deleted thread, and sends nobody to a moderator', async () => {
    const { ana, ben, share, deleteThreadSoon, close, wait, warnings, group } = await start();
    const receipt = await share(ana, FAIL_OVER);
    await share(ben, SHED_LOAD);
    deleteThreadSoon();
    await close();
    await wait(2);
    expect(await group.store.outbox.listDue(['thread-answer'], Number.MAX_SAFE_INTEGER)).toEqual([]);
    expect(warnings).toEqual([]);
    expect((await press(ana, receipt, 'Delete mine', /was deleted/)).text).not.toContain('moderator');
  });
});

describe('on Discord', () => {
  const denyRole =
    (bits: bigint) =>
    ({ world, ana }: Discord) => {
      world.main.deniedTo = { [world.addRole(ana.id, 'Muted')]: bits };
    };

  it.each<[string, (discord: Discord) => unknown]>([
    ['a role that is muted in the channel and its threads', denyRole(SendMessages | SendMessagesInThreads)],
    ['a role that is muted in the channel', denyRole(SendMessages)],
    [
      'an overwrite of their own for threads',
      ({ world, ana }) => (world.main.deniedTo = { [ana.id]: SendMessagesInThreads }),
    ],
    ['a timeout', ({ world, ana }) => world.home.timeouts.set(ana.id, Date.now() + 3_600_000)],
  ])('keeps the answers of a member with %s private', async (_, mute) => {
    const discord = await startOnDiscord();
    const { ana, ben, share, close, readPublic } = discord;
    const receipt = await share(ana, FAIL_OVER);
    mute(discord);
    await share(ben, SHED_LOAD);
    await close();
    expect(await readPublic()).toMatch(/^(?!.*Fail over).*Shed load/s);
    const again = await fill(ana, receipt, 'Edit mine', { answer: ADVERT, audience: 'channel' }, /Buy my/);
    expect(again.text).toMatch(/Only you can read your answer. It was kept private because/);
  });

  it('doesn’t post for a member who can no longer see the channel', async () => {
    const discord = await startOnDiscord();
    await discord.share(discord.ana, ADVERT);
    denyRole(ViewChannel)(discord);
    await discord.close();
    expect(discord.world.channels.has(discord.post.id)).toBe(false);
  });

  it('shares after a timeout has ended, in a channel where members write only in threads', async () => {
    const { world, ana, share, close, readPublic } = await startOnDiscord();
    world.main.deniedToMembers = SendMessages;
    world.home.timeouts.set(ana.id, Date.now() - 1000);
    expect((await share(ana, FAIL_OVER)).text).toContain(SHARED);
    await close();
    expect(await readPublic()).toContain(FAIL_OVER);
  });

  it('answers a muted member’s question in private', async () => {
    const discord = await startOnDiscord();
    denyRole(SendMessages)(discord);
    expect(await run(discord.ana, '/ask question=quorum', /Only you can see this/)).toMatchObject({
      private: true,
    });
  });

  it('lets a member with Manage Messages remove an answer and stop its author', async () => {
    const { world, ana, ben, share, group } = await startOnDiscord();
    world.addRole(ben.id, 'Moderator', ManageMessages);
    await share(ana, ADVERT);
    const list = await share(ben, SHED_LOAD);
    const author = await group.store.learners.find({ platform: 'discord', workspaceId: '', id: ana.id });
    const removed = await waitForChange(ben, /was removed/, () => ben.choose(list, [String(author!.id)]));
    await press(ben, removed, 'Stop its author from sharing', /can no longer share/);
    const turnout = await press(ben, await run(ben, '/progress', /\d%/), 'Group’s progress', /Your group/);
    await press(ben, turnout, 'Read answers', /read and remove/);
  });

  it('creates a thread that was refused at closing, once that is allowed', async () => {
    const { server, ana, share, close, wait, warnings, readPublic } = await startOnDiscord();
    await share(ana, FAIL_OVER);
    server.rest.chooseRefusal = ({ path }) =>
      path.endsWith('/threads') ? new DiscordRejectionError(403, 50013, 'Missing Permissions') : undefined;
    await close();
    await wait(3);
    expect(await readPublic()).toMatch(/^(?!.*Fail over).*Closed/s);
    expect(new Set(warnings)).toEqual(
      new Set(['Discord refused to create a thread', 'failed to send or update a message; will retry']),
    );
    server.rest.chooseRefusal = () => undefined;
    await wait(2);
    expect((await readPublic()).match(/Fail over/g)).toHaveLength(1);
  });

  it('doesn’t retry in a kind of channel that has no threads', async () => {
    const { world, ana, share, close, wait, warnings } = await startOnDiscord();
    await share(ana, FAIL_OVER);
    Object.assign(world.main, { type: ChannelType.GuildVoice });
    await close();
    await wait(3);
    expect(warnings).toEqual(['Discord refused to create a thread']);
  });

  it('confirms an erasure with its warning while the deletion is still being retried', async () => {
    const { server, ana, share, close, wait, readPublic } = await startOnDiscord();
    await share(ana, FAIL_OVER);
    await close();
    let refusalCount = 0;
    server.rest.chooseRefusal = ({ method, path }) => {
      if (method !== 'DELETE' || !path.startsWith('/channels/')) return undefined;
      refusalCount++;
      return new DiscordRejectionError(503, 0, 'Service Unavailable');
    };
    const reply = await press(
      ana,
      await run(ana, '/privacy erase', /This erases/),
      'Erase everything',
      /has been erased/,
    );
    expect(reply.text).toContain('ask a moderator');
    expect(refusalCount).toBeLessThan(DISCORD_RETRY_DELAYS_MS.length);
    server.rest.chooseRefusal = () => undefined;
    await wait(2);
    expect(await readPublic()).not.toContain(FAIL_OVER);
  });
});

describe('on Slack', () => {
  it('keeps an answer private where only administrators may reply in threads', async () => {
    const { ana, ben, share, channel, close, readPublic } = await startOnSlack();
    expect((await share(ana, ADVERT)).text).toContain(SHARED);
    channel.areThreadsRestricted = true;
    expect((await share(ben, ADVERT)).text).toContain('permission to write in the channel or its threads');
    await close();
    expect(await readPublic()).not.toContain(ADVERT);
  });

  it('pauses an interview whose thread was deleted, and tells its candidate', async () => {
    const { ana, world, group } = await startOnSlack();
    const card = await run(ana, '/mock start problem=ticket-sales', /is setting up/);
    const { thread } = await press(ana, card, 'Start', /interview takes 45 minutes/);
    world.remove(world.message(MAIN_SLACK_CHANNEL_ID, thread!)!);
    await waitForChange(ana, /can no longer use the thread/, () => group.advance({ minutes: 12 }));
  });

  it('takes back an answer that Slack put in the channel because its thread was gone', async () => {
    const { ana, ben, share, channel, deleteThreadSoon, close, readPublic } = await startOnSlack();
    await share(ana, FAIL_OVER);
    await share(ben, SHED_LOAD);
    channel.postsOrphanedReplies = true;
    deleteThreadSoon();
    await close();
    expect(await readPublic()).not.toMatch(/Fail over|Shed load/);
  });
});
