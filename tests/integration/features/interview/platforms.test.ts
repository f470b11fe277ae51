// @module-tag slow

/** Tests what an interview promises against the real Discord and Slack clients. */

import { ChannelType, PermissionFlagsBits } from 'discord.js';
import { sum, sumBy } from 'es-toolkit/math';
import { escapeRegExp } from 'es-toolkit/string';
import ICAL from 'ical.js';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import type { PlatformAdapter } from '../../../../src/chat/adapter.ts';
import { buttons, type ChannelRef, reply, text } from '../../../../src/chat/index.ts';
import { listTopicIds } from '../../../../src/features/interview/rules/agenda.ts';
import { bookTime } from '../../../../src/features/interview/rules/lobby-rules.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import { createInbox } from '../../../../src/pipeline/inbox.ts';
import { serializeBlocks } from '../../../../src/pipeline/reply-serialization.ts';
import { createRecordingLog } from '../../../support/app/daily.ts';
import { BOOKING_DRAWING } from '../../../support/app/drawings.ts';
import {
  getListedDesign,
  getProblem,
  getRequirement,
  startFromLobby,
} from '../../../support/app/interviews.ts';
import { createChoiceBank } from '../../../support/app/test-app.ts';
import { PIXEL_PICTURE } from '../../../support/app/workers.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { connectScriptedModel } from '../../../support/models/llm-server.ts';
import { press, run, waitForChange } from '../../../support/platforms/guest-bot.ts';
import type { TestChatUser, TestUpload, VisibleMessage } from '../../../support/platforms/test-chat.ts';
import { createSlackTestUser, MAIN_SLACK_CHANNEL_ID } from '../../../support/slack/driver.ts';
import { manifestScopes, startSlackOverSocket } from '../../../support/slack/start.ts';
import { signInAsGuest } from './guests.ts';

const START = '/mock start problem=ticket-sales';
const OPENING = /interview takes 45 minutes/;
const requirement = getRequirement('ticket-sales');
const ANSWERED = new RegExp(escapeRegExp(requirement.answer));
const DIAGRAM: TestUpload = { name: 'design.txt', bytes: new TextEncoder().encode('client -> api') };

/** Starts the bot for the duration of a test. `connect` gives it a platform's messenger. */
async function startBot(platform: 'discord' | 'slack') {
  const log = createRecordingLog();
  let adapter: PlatformAdapter | undefined;
  // The platforms stamp their messages with the real time.
  const group = await openSampleGroup({
    platform,
    startsAt: new Date().toISOString(),
    messenger: () => adapter,
    bank: createChoiceBank(),
  });
  onTestFinished(() => expect(log.errors).toEqual([]));
  return { group, log, connect: (connected: PlatformAdapter) => (adapter = connected) };
}

async function startOnDiscord(messageContent = true) {
  const bot = await startBot('discord');
  const server = await startFakeDiscord({ messageContent });
  const { apiUrl, token, guildId, world } = server;
  const adapter = await startDiscordAdapter({ bot: bot.group.bot, log: bot.log, token, apiUrl, guildId });
  onTestFinished(() => adapter.close().then(server.close));
  bot.connect(adapter);
  const getId = (name: string) => server.person(name).id;
  return {
    ...bot,
    server,
    person: (name: string) => ({ ...server.person(name), writeInThread: server.person(name).writeMessage }),
    getId,
    main: { platform: 'discord', workspaceId: guildId, channel: server.channelId } as ChannelRef,
    mainUrl: `https://discord.com/channels/${guildId}/${server.channelId}`,
    isShownWorking: (thread: string) =>
      server.requests.some(({ path }) => path.endsWith(`/${thread}/typing`)),
    leave: (name: string) => void world.home.members.delete(getId(name)),
    removeFromChannel: (name: string) => void Object.assign(world.main, { hiddenFrom: [getId(name)] }),
    makeReadOnly() {
      world.main.deniedToMembers =
        PermissionFlagsBits.SendMessages | PermissionFlagsBits.SendMessagesInThreads;
    },
    threadRemedy: /Not everyone can write.*Send Messages in Threads/,
    organizer: server.person('Olga', { manager: true }),
    createPrivatePlace(names: readonly string[]) {
      const thread = world.privateThread('panel', names);
      return {
        runCommand: (name: string, line: string) => server.person(name).command(line, { at: thread }),
        remove: (name: string) => thread.threadMembers?.delete(getId(name)),
      };
    },
    readCalendarFiles: () => [...world.files.values()].map(({ bytes }) => bytes.toString()),
  };
}

async function startOnSlack(scopes = manifestScopes) {
  const bot = await startBot('slack');
  const chat = await startSlackOverSocket(bot.group.bot, bot.log, scopes);
  onTestFinished(() => chat.close());
  bot.connect(chat.adapter);
  const { world } = chat.server;
  return {
    ...bot,
    server: chat.server,
    person: (name: string) => chat.person(name),
    getId: (name: string) => world.user(name).id,
    main: { platform: 'slack', workspaceId: world.team.id, channel: MAIN_SLACK_CHANNEL_ID } as ChannelRef,
    mainUrl: `https://slack.com/app_redirect?team=${world.team.id}&channel=${MAIN_SLACK_CHANNEL_ID}`,
    isShownWorking: (thread: string) =>
      world.messages.some((one) => one.thread === thread && one.text.includes('Working on it')),
    leave: (name: string) => void Object.assign(world.user(name), { deactivated: true }),
    removeFromChannel: (name: string) =>
      void world.channels.get(MAIN_SLACK_CHANNEL_ID)!.members.delete(world.user(name).id),
    makeReadOnly() {
      world.channels.get(MAIN_SLACK_CHANNEL_ID)!.areThreadsRestricted = true;
    },
    threadRemedy: /Not everyone can write.*Posting permissions/,
    organizer: chat.person('Admin'),
    createPrivatePlace(names: readonly string[]) {
      const { id, members } = world.channels.get('G0SECRET001')!;
      for (const member of [world.bot.user, ...names.map((name) => world.user(name).id)]) members.add(member);
      return {
        runCommand: (name: string, line: string) =>
          createSlackTestUser(chat.server, world.user(name), id).command(line),
        remove: (name: string) => members.delete(world.user(name).id),
      };
    },
    readCalendarFiles: () =>
      [...world.files.values()].map(({ bytes }) => Buffer.from(bytes ?? []).toString()),
  };
}

type TestPlatform = Awaited<ReturnType<typeof startOnDiscord | typeof startOnSlack>>;

async function waitForMatch(person: TestChatUser, pattern: RegExp, count = 1): Promise<VisibleMessage> {
  const filter = (all: readonly VisibleMessage[]) => all.filter(({ text }) => pattern.test(text));
  const seen = await person.waitForMessages((all) => filter(all).length >= count);
  expect(filter(seen), seen.map(({ text }) => text).join('\n')).toHaveLength(count);
  return filter(seen).at(-1)!;
}

const loadCandidateMessages = async ({ group }: TestPlatform) =>
  (await group.store.interviews.getTranscript(1)).flatMap(({ speaker, text }) =>
    speaker === 'candidate' ? text : [],
  );

const isDailyPost = ({ text }: VisibleMessage) => text.includes('Play privately');

const setUpDailyPost = (organizer: TestChatUser): Promise<VisibleMessage> =>
  waitForChange(organizer, /You’re set up/, async () => {
    await organizer.command('/setup');
    await organizer.getOpenForm();
    await organizer.submit({ at: '23:00', timezone: 'UTC', content: 'questions' });
  });

let forgeryCount = 0;

/** Presses a button with any id in the main channel, as a modified client could, and returns the private reply. */
async function pressForged(
  { group, main, person }: TestPlatform,
  name: string,
  action: string,
): Promise<string> {
  const label = `Forgery ${++forgeryCount}.`;
  const user = person(name);
  const listPrivate = (all: readonly VisibleMessage[]) => all.filter((message) => message.private);
  await group.services.messenger(main.platform)?.post(main, reply(text(label), buttons({ action, label })));
  const message = await waitForMatch(user, new RegExp(label.replace('.', '\\.')));
  const before = listPrivate(await user.waitForMessages(() => true)).length;
  await user.press(message, label);
  return listPrivate(await user.waitForMessages((all) => listPrivate(all).length > before))[before]!.text;
}

describe.each([
  ['Discord', () => startOnDiscord()],
  ['Slack', () => startOnSlack()],
] as const)('on %s', (_, start) => {
  it('keeps listening after a second start in the thread, and says that it skips attachments and edits', async () => {
    const platform = await start();
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    await ada.command(START);
    await startFromLobby(ada, 'Ada');
    const { thread = '', text } = await waitForMatch(ada, OPENING);
    expect(text).toContain('Reply here');
    expect(text.split(getProblem('ticket-sales').title)).toHaveLength(2);
    await bo.mention(START, thread);
    await waitForMatch(bo, /Another interview is in progress in this thread/);

    await ada.writeInThread(requirement.question, thread);
    await waitForMatch(ada, ANSWERED);
    await ada.updateLastMessage();
    await ada.updateLastMessage('How many seats are there?');
    await ada.redeliver?.();
    await bo.writeInThread('', thread, DIAGRAM);
    await ada.writeInThread('', thread, DIAGRAM);
    await ada.writeInThread('Here is my design.', thread, DIAGRAM);
    await waitForMatch(ada, /I can’t read that attachment/, 2);
    await waitForMatch(ada, /I don’t read edits/);
    expect(await loadCandidateMessages(platform)).toEqual([requirement.question, 'Here is my design.']);
  });

  it('shows that a model is taking its turn, and leaves no trace of that', async () => {
    const { group, person, isShownWorking } = await start();
    const silentModel = await connectScriptedModel(group, () => undefined);
    const ada = person('Ada');
    await ada.command(START);
    await startFromLobby(ada, 'Ada');
    const { thread = '' } = await waitForMatch(ada, OPENING);
    expect(isShownWorking(thread)).toBe(false);
    await ada.writeInThread(requirement.question, thread);
    await vi.waitUntil(() => isShownWorking(thread), { timeout: 20_000 });
    silentModel.close();
    await waitForMatch(ada, /didn’t answer/);
    await waitForMatch(ada, /Working on it/, 0);
  });

  it('puts an attached drawing on the whiteboard, and gives both people its picture and a link to a photo', async () => {
    const platform = await start();
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    await ada.command(START);
    await startFromLobby(ada, 'Ada', bo);
    const { thread = '' } = await waitForMatch(ada, OPENING);
    await ada.writeInThread('Here it is.', thread, {
      name: 'shop.excalidraw',
      bytes: Buffer.from(BOOKING_DRAWING),
    });
    await waitForMatch(ada, /on the whiteboard, with 4 boxes/);
    await ada.writeInThread('', thread, { name: 'photo.png', bytes: PIXEL_PICTURE.bytes });
    await waitForMatch(ada, /debrief will link/);
    expect(await loadCandidateMessages(platform)).toEqual(['Here it is.']);
    expect((await platform.group.store.interviews.getDrawingRecord(1)).attachments?.[0]?.url).toMatch(
      new RegExp(`discord.com/channels/\\d+/${thread}/\\d+$|slack.com/archives/\\w+/p\\d+$`),
    );
    await ada.command('/mock end');
    const card = await waitForMatch(bo, /end of the interview/);
    for (const [person, label] of [
      [bo, 'Whiteboard'],
      [ada, 'My debrief'],
    ] as const) {
      await person.press(card, label);
      if (person === ada) await ada.press(await waitForMatch(ada, /Practice next/), 'Details');
      await waitForMatch(person, /Attachment 1/);
      await person.waitForMessages((all) => all.some(({ images }) => images[0]?.alt.includes('"Client"')));
    }
  });

  it('says what to send in place of a file that it can’t draw', async () => {
    const platform = await start();
    const ada = platform.person('Ada');
    await ada.command(START);
    await startFromLobby(ada, 'Ada', platform.person('Bo'));
    const { thread } = await waitForMatch(ada, OPENING);
    await ada.writeInThread('', thread, { name: 'design.drawio.svg', bytes: Buffer.from('<svg></svg>') });
    await waitForMatch(ada, /I can’t draw that file.*\.drawio.*PNG/);
  });

  it('invites nobody who is outside the channel', async () => {
    const platform = await start();
    const [ada, id] = [platform.person('Ada'), platform.getId('Chen')];
    platform.removeFromChannel('Chen');
    await ada.command(`${START} with=${platform.main.platform === 'slack' ? id : `<@${id}>`}`);
    expect((await waitForMatch(ada, /Chen.* isn’t in this channel.*Add them/)).private).toBe(true);
    expect(await platform.group.store.lobbies.listOpen()).toEqual([]);
  });

  it('asks the channel’s recent players for a partner, and answers their presses in the thread', async () => {
    const platform = await start();
    const { group, organizer, getId, person } = platform;
    const [ada, bo, cy, di] = [person('Ada'), person('Bo'), person('Cy'), person('Di')];
    expect((await setUpDailyPost(organizer)).text).not.toContain('⚠');
    const post = (await ada.waitForMessages((all) => all.some(isDailyPost))).find(isDailyPost)!;
    for (const player of [ada, bo, cy, di]) await press(player, post, 'A', /./);
    const since = group.now - 1;
    await expect
      .poll(() => group.store.leaderboards.listPlayers(getWorkspaceScope(platform.main), since))
      .toHaveLength(4);
    platform.removeFromChannel('Di');
    await ada.press(await run(ada, '/season', /Interview/), 'Interview in this channel');
    const request = await waitForMatch(bo, /looking for a partner/);
    const { thread } = request;
    expect(thread).toBeDefined();
    expect(request.notified?.toSorted()).toEqual([getId('Bo'), getId('Cy')].sort());
    expect(request.text).toContain('I asked 2 members');
    expect(await press(cy, request, 'Stop asking me', /won’t ask you/)).toMatchObject({
      thread,
      private: true,
    });

    await press(cy, await run(cy, '/privacy erase', /erase/i), 'Erase everything', /has been erased/);
    const edited = await waitForChange(bo, /I asked 1 member /, () => group.tick());
    expect(edited.text).not.toMatch(new RegExp(`Cy|${getId('Cy')}`));

    await bo.press(edited, 'Join');
    const news = await waitForMatch(ada, /has joined/);
    expect(news).toMatchObject({
      thread,
      notified: [getId('Ada')],
      buttons: ['Start', 'Prep sheet', 'Propose a time'],
    });
    expect(await press(ada, news, 'Propose a time', /time zone/)).toMatchObject({ thread, private: true });
    expect(await press(ada, news, 'Start', OPENING)).toMatchObject({ thread });
  });

  it('warns the organizer and the pair if members can’t write in threads', async () => {
    const platform = await start();
    const { organizer, threadRemedy } = platform;
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    platform.makeReadOnly();
    expect((await setUpDailyPost(organizer)).text).toMatch(threadRemedy);
    await run(ada, START, threadRemedy);
    await press(bo, await waitForMatch(bo, /is setting up/), 'Join', threadRemedy);
    await press(ada, await waitForMatch(ada, /has joined/), 'Start', threadRemedy);
    await waitForMatch(ada, OPENING);
  });

  it('shows everyone a move that was made in the private guide or outside the thread', async () => {
    const platform = await start();
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    await ada.command(START);
    await startFromLobby(ada, 'Ada', bo);
    const card = await waitForMatch(bo, OPENING);
    await bo.press(card, 'Interviewer guide');
    await bo.press(await waitForMatch(bo, /Listen for/), 'Next topic');
    expect((await waitForMatch(bo, /Estimation \W*2 of/)).private).toBe(true);
    const inThread = { private: false, thread: card.thread };
    expect(await waitForMatch(ada, /Estimation/)).toMatchObject(inThread);
    await ada.command('/mock end');
    expect(await waitForMatch(bo, /waiting for feedback from \W*Bo/)).toMatchObject(inThread);
  });

  it('leaves the interviewer one guide, below what it posted, and no End now', async () => {
    const platform = await start();
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    await ada.command(START);
    await startFromLobby(ada, 'Ada', bo);
    const waitForOnlyGuide = async (title: string) => {
      const seen = await bo.waitForMessages(
        (all) =>
          all.filter(({ buttons }) => buttons.includes('Full guide')).length === 1 &&
          all.at(-1)!.text.includes(title),
      );
      return seen.at(-1)!;
    };
    const pressOnCard = async (label: string) => {
      const isCard = (one: VisibleMessage) => !one.private && one.buttons.includes(label);
      await bo.press((await bo.waitForMessages((all) => all.some(isCard))).findLast(isCard)!, label);
    };
    await pressOnCard('Interviewer guide');
    await bo.press(await waitForOnlyGuide('(1 of'), 'Next topic');
    const guide = await waitForOnlyGuide('(2 of');
    // Slack can delete a private message only when one of its own controls is used.
    await (platform.main.platform === 'slack' ? bo.press(guide, 'Next topic') : pressOnCard('Next topic'));
    await bo.press(await waitForOnlyGuide('(3 of'), 'Push back');
    await waitForOnlyGuide('✓');
    await pressOnCard('End interview');
    await bo.press(await waitForMatch(bo, /End the interview now/), 'End now');
    await waitForMatch(bo, /How did they do/);
    await bo.waitForMessages((all) => all.every(({ buttons }) => !buttons.includes('End now')));
  });

  it('shows an interview in a private thread or channel only to those who are in it now [AUTH-4]', async () => {
    const platform = await start();
    const { group, main, getId } = platform;
    const { interviews, savedReplies, behavioralRounds } = group.store;
    const place = platform.createPrivatePlace(['Ada', 'Cy']);
    const cy = platform.person('Cy');
    await place.runCommand('Ada', START);
    await startFromLobby(platform.person('Ada'), 'Ada', cy);
    await waitForMatch(cy, OPENING);
    const { channelRef, learner, at } = (await interviews.get(1))!;
    const content = serializeBlocks([text('The details.')]);
    await savedReplies.save(
      { id: 'x', kind: 'details', learner, channelRef, content, expiresAt: 2 * at },
      at,
    );
    const guest = await signInAsGuest(group.services, { ...main, id: getId('Cy'), name: 'Cy' }, main);
    const callAsGuest = (endpoint: string) =>
      group.bot.callEndpoint({
        ...guest,
        endpoint,
        id: endpoint,
        input: endpoint === 'mock/interviews' ? {} : { interviewId: 1 },
      });

    expect(await pressForged(platform, 'Cy', 'mock:brief:1')).toContain('no design brief at this point');
    expect(await callAsGuest('mock/room')).toMatchObject({ output: { role: 'interviewer' } });
    expect(await callAsGuest('mock/interviews')).toMatchObject({
      output: { invitations: [{ roomId: '1' }] },
    });
    for (const action of ['mock:join:1:observer', 'mock:brief:1', 'mock:transcript:1'])
      expect(await pressForged(platform, 'Eve', action), action).toContain('someone else’s interview');
    expect(await pressForged(platform, 'Eve', 'reply:details:x')).toContain('belongs to another channel');
    expect(await interviews.listParticipants(1)).toMatchObject([{ name: 'Cy' }]);

    place.remove('Cy');
    for (const action of ['mock:transcript:1', 'mock:guide:1'])
      expect(await pressForged(platform, 'Cy', action), action).toContain('no longer have access');
    for (const endpoint of ['mock/room', 'mock/guide'])
      expect(await callAsGuest(endpoint)).toMatchObject({
        message: expect.stringContaining('no longer have access'),
      });
    expect(await callAsGuest('mock/interviews')).toMatchObject({ output: { invitations: [] } });

    await place.runCommand('Ada', '/mock end');
    await expect.poll(() => interviews.findActive(learner), { timeout: 30_000 }).toBeUndefined();
    await place.runCommand('Ada', '/mock start round=behavioral');
    expect(await pressForged(platform, 'Eve', 'mock:lobby-join:1')).toContain('expired');
    await startFromLobby(platform.person('Ada'), 'Ada');
    await expect
      .poll(async () => (await behavioralRounds.get(1))?.channelRef.thread, { timeout: 30_000 })
      .toBeDefined();
    expect(await pressForged(platform, 'Eve', 'mock:star-join:1')).toContain('someone else’s round');
  });

  it('links a calendar entry to the channel, and cancels it if the candidate leaves', async () => {
    const platform = await start();
    const { group } = platform;
    const bo = platform.person('Bo');
    await platform.person('Cy').command(START);
    await bo.press(await waitForMatch(bo, /is setting up/), 'Join');
    await waitForMatch(bo, /has joined/);
    const startsAt = group.now + 86_400_000;
    await group.store.lobbies.update(1, bookTime((await group.store.lobbies.get(1))!, startsAt, group.now));
    await group.tick();
    const event = new ICAL.Event(
      new ICAL.Component(ICAL.parse(platform.readCalendarFiles()[0]!)).getFirstSubcomponent('vevent')!,
    );
    expect([event.location, event.description]).toEqual([
      platform.mainUrl,
      expect.stringContaining(platform.mainUrl),
    ]);

    platform.leave('Cy');
    group.now = startsAt - 30 * 60_000;
    await group.tick();
    await waitForMatch(platform.person('Bo'), /is canceled/);
    expect(platform.readCalendarFiles().at(-1)).toContain('METHOD:CANCEL');
  });
});

describe.each([
  ['Discord without Message Content', () => startOnDiscord(false), false],
  ['Slack', () => startOnSlack(), true],
] as const)('a team on %s', (_, start, canRead) => {
  it('gets at most 800 public words and 5 buttons in a panel, and misses nothing that was not read', {
    timeout: 240_000,
  }, async () => {
    const platform = await start();
    const [ada, bo, cy] = [platform.person('Ada'), platform.person('Bo'), platform.person('Cy')];
    /** A card shrinks when it is retired, so each message counts at its longest. */
    const longest = new Map<string, number>();
    const countButtons = (all: readonly VisibleMessage[]) => sumBy(all, ({ buttons }) => buttons.length);
    const reader = platform.person('Reader');
    const see = async (pattern: RegExp) => {
      const message = await waitForMatch(reader, pattern);
      const all = await reader.waitForMessages((seen) => countButtons(seen) <= 5);
      expect(countButtons(all)).toBeLessThanOrEqual(5);
      for (const { id, text } of all)
        longest.set(id, Math.max(longest.get(id) ?? 0, text.split(/\s+/).length));
      return message;
    };

    await ada.command(START);
    await see(/is setting up/);
    await startFromLobby(ada, 'Ada', bo, cy);
    const { thread = '', text: opening } = await see(OPENING);
    for (const name of ['Ada', 'Bo', 'Cy']) expect(opening).toContain(platform.getId(name));
    await see(/It is in progress/);
    await bo.writeInThread('What would you like to know?', thread);
    await ada.writeInThread('How many seats and how many fans?', thread);
    await ada.writeInThread('Can a seat ever be sold twice? How long is a hold?', thread);
    await ada.writeInThread('', thread, DIAGRAM);
    await expect
      .poll(() => loadCandidateMessages(platform), { timeout: 30_000 })
      .toHaveLength(canRead ? 2 : 0);
    const { state } = (await platform.group.store.interviews.get(1))!;
    for (const [index, topic] of listTopicIds(state).entries()) {
      let card = await see(new RegExp(`This is question ${index + 1} of`));
      if (topic === 'design') {
        await ada.press(card, 'Write it down');
        await ada.getOpenForm();
        await ada.submit({
          text: await getListedDesign('ticket-sales', 'rejected', 'decline-blocks-the-seat'),
          next: 'submit',
        });
        await bo.press(await see(/Can you still promise.*This is question/s), 'Show result');
        card = await see(/Rejected: wrong answer/);
        expect((await see(/what the judge found/)).images).toHaveLength(1);
      }
      // A panel that ends within ten minutes is also told why it didn't count.
      if (topic === 'operations') platform.group.now += 10 * 60_000;
      await bo.press(card, topic === 'operations' ? 'Finish' : 'Next topic');
    }
    for (const rater of [bo, cy]) {
      await rater.press(
        await waitForMatch(rater, rater === bo ? /How did they do/ : /has arrived/),
        'Give feedback',
      );
      await rater.getOpenForm();
      await rater.submit({
        hire: 'yes',
        worked: 'She asked whether a seat can be sold twice before designing.',
      });
      await waitForMatch(rater, /Your feedback is in/);
    }
    await see(/Feedback from \S+ and \S+ has arrived/);
    expect((await see(/ interviewed .*Ada/)).buttons).toEqual([]);
    const all = await reader.waitForMessages(() => true);
    // This includes every topic's question, which Next topic asks.
    expect(sum([...longest.values()])).toBeLessThanOrEqual(800);
    expect(all.filter(({ text }) => /can’t read|ref `|not found/.test(text))).toEqual([]);

    await ada.press(await see(/Feedback from \S+ and \S+ has arrived/), 'My debrief');
    await waitForMatch(ada, /Practice next/);
    const seen = (await ada.waitForMessages(() => true)).map(({ text }) => text).join('\n');
    expect(seen).not.toMatch(/missed|Assessed by/);
  });

  it('seats and mentions the people who are named at the start', async () => {
    const platform = await start();
    const [ada, bo] = [platform.person('Ada'), platform.person('Bo')];
    const ids = ['Bo', 'Cy'].map(platform.getId);
    // Slack's adapter reduces a mention to its id.
    const [first, second] = ids.map((id) => (platform.main.platform === 'slack' ? id : `<@${id}>`));
    await ada.command(`${START} with=nobody`);
    expect((await waitForMatch(ada, /can’t find \W*nobody/)).private).toBe(true);
    await ada.command(`${START} with="${first} ${second}"`);
    const lobby = await waitForMatch(bo, /is setting up/);
    for (const id of ids) expect(lobby.text).toContain(id);
    await ada.press(lobby, 'Start');
    await waitForMatch(ada, /(Bo|Cy)\W* are interviewing.*This is question/s);

    await bo.command(`/mock start round=behavioral with=${second}`);
    await startFromLobby(bo, 'Bo');
    const story = await waitForMatch(bo, /Story 1 of 3.*Cy\W* is interviewing/s);
    expect(story.text).toContain(ids[1]);
  });
});

it('starts an interview on Slack without looking up its channel for every check', async () => {
  const { server, person } = await startOnSlack();
  const ada = person('Ada');
  const countLookups = () => server.calls.filter(({ method }) => method === 'conversations.info').length;
  await ada.command(START);
  await waitForMatch(ada, /is setting up/);
  const before = countLookups();
  await startFromLobby(ada, 'Ada');
  await waitForMatch(ada, OPENING);
  // It trusts no earlier request's answer, and on a busy machine, its own can expire.
  expect(countLookups() - before).toBeOneOf([1, 2]);
});

it('ignores a press that opened a form, if Slack delivers it again after the form was sent', async () => {
  const { server, person } = await startOnSlack();
  const [ada, bo] = [person('Ada'), person('Bo')];
  await ada.command(START);
  await startFromLobby(ada, 'Ada', bo);
  await waitForMatch(ada, /This is question 1/);
  await ada.command('/mock end');
  const closing = await waitForMatch(bo, /I’m waiting for/);
  const deliver = vi.spyOn(server, 'deliver');
  await bo.press(closing, 'Give feedback');
  await bo.submit({ hire: 'yes', worked: 'She asked good questions.' });
  await waitForMatch(bo, /Your feedback is in/);

  await server.deliver(...deliver.mock.calls[0]!);
  // Replies in a thread keep their order, so a second receipt would come before this one.
  await bo.press(await waitForMatch(bo, /has arrived/), 'More');
  const all = await bo.waitForMessages((seen) =>
    seen.some(({ buttons }) => buttons.includes('Read feedback')),
  );
  expect(all.filter(({ text }) => text.includes('Your feedback is in'))).toHaveLength(1);
});

it('gives the setup form no default channel in a voice channel’s chat', async () => {
  const { server } = await startOnDiscord();
  const olga = server.person('Olga', { manager: true });
  await olga.command('/setup', {
    at: server.world.channel('voice', server.world.home, ChannelType.GuildVoice),
  });
  await olga.getOpenForm();
  await expect(olga.submit({ timezone: 'Lisbon' })).rejects.toThrow('channel must be filled in');
});

it('holds a pair’s interview in a voice channel’s chat, with one opening and the questions in order', async () => {
  const { server, getId } = await startOnDiscord();
  const [ada, bo] = [server.person('Ada'), server.person('Bo')];
  const at = server.world.channel('voice', server.world.home, ChannelType.GuildVoice);
  await ada.command(`${START} with=<@${getId('Bo')}>`, { at });
  expect((await waitForMatch(bo, /is setting up/)).notified).toEqual([getId('Bo')]);
  await startFromLobby(ada, 'Ada');
  await bo.press(await waitForMatch(bo, OPENING), 'Next topic');
  await waitForMatch(ada, /Estimation/);
  const channel = (await ada.waitForMessages(() => true)).map(({ text }) => text).join('\n');
  expect(channel.match(/interview takes|What would you like to know|Estimation/g)).toEqual([
    'interview takes',
    'What would you like to know',
    'Estimation',
  ]);
  expect(channel).not.toMatch(/Answer|Mermaid/);
});

it('recovers what was said since Start after Discord drops its session, but not earlier talk', async () => {
  const { group, log, connect } = await startBot('discord');
  const server = await startFakeDiscord({ messageContent: true });
  const { apiUrl, token, guildId } = server;
  const inbox = createInbox({ ...group.services, log });
  const start = async () =>
    connect(await startDiscordAdapter({ bot: group.bot, log, token, apiUrl, guildId, inbox }));
  let adapter = await start();
  onTestFinished(() => adapter.close().then(server.close));
  const [ada, bo] = [server.person('Ada'), server.person('Bo')];
  await ada.command(START);
  await bo.press(await waitForMatch(bo, /is setting up/), 'Join');
  const news = await waitForMatch(ada, /has joined/);
  await ada.writeMessage('Give me a minute.', news.thread);
  // A message of the same millisecond as Start would belong to the interview.
  group.now = Date.now() + 1;
  await startFromLobby(ada, 'Ada');
  await waitForMatch(ada, /in progress/);
  await adapter.close();
  await ada.writeMessage('How many seats are there?', news.thread);
  adapter = await start();
  await adapter.resume();
  const readTranscript = async () => JSON.stringify(await group.store.interviews.getTranscript(1));
  await expect.poll(readTranscript).toContain('How many seats');
  expect(await readTranscript()).not.toContain('a minute');
});

it('says what works on Discord where it cannot hear, and can still book a time there', async () => {
  const platform = await startOnDiscord(false);
  const { server } = platform;
  const voice = server.world.channel('voice', server.world.home, ChannelType.GuildVoice);
  const expectOpening = async (name: string, pattern: RegExp, at = server.world.main) => {
    await server.person(name).command(START, { at });
    await startFromLobby(server.person(name), name);
    const opening = await waitForMatch(server.person(name), pattern);
    expect(opening.text).not.toContain('Reply here');
    return opening;
  };
  await expectOpening('Ada', /Mention me in each message/);
  const opening = await expectOpening('Bo', /Only the Answer button works here.*has no threads/, voice);
  const bo = server.person('Bo');
  await bo.press(opening, 'Answer');
  await bo.submit({ words: requirement.question });
  await waitForMatch(bo, ANSWERED);
  await bo.command('/mock start behavioral', { at: voice });
  await bo.press(await waitForMatch(bo, /is setting up.*Leadership/), 'Propose a time');
  await waitForMatch(bo, /time zone/);

  // A private reply cannot have a thread, so the interview starts under a public message.
  const cy = server.person('Cy');
  await cy.command('/mock history');
  await cy.press(await waitForMatch(cy, /haven’t taken a mock interview/), 'Interview in a public thread');
  await startFromLobby(cy, 'Cy');
  await cy.waitForMessages(
    (all) => all.filter(({ text }) => /Mention me in each message/.test(text)).length === 2,
  );

  server.deny(PermissionFlagsBits.SendMessagesInThreads);
  await expectOpening('Di', /Only the Answer button works here.*Send Messages in Threads/);
  server.deny(PermissionFlagsBits.CreatePublicThreads);
  await expectOpening('Ed', /Only the Answer button works here.*Create Public Threads/);
});

it('asks for an invitation to a Slack channel that it has not joined, where its buttons still work', async () => {
  const platform = await startOnSlack();
  const ada = platform.person('Ada');
  const elsewhere = { channel: 'C0OTHER0001' };
  await ada.command(START, elsewhere);
  await startFromLobby(ada, 'Ada');
  const opening = await waitForMatch(ada, /Only the Answer button works here.*\/invite @quorum/);
  expect(opening.text).not.toContain('Reply here');
  await ada.press(opening, 'More');
  await ada.press(await waitForMatch(ada, /interview started/), 'End interview');
  await ada.press(await waitForMatch(ada, /End the interview now/), 'End now');
  await ada.press(await waitForMatch(ada, /That’s the end of the interview/), '5 (great)');
  expect((await waitForMatch(ada, /5 out of 5/)).private).toBe(true);
  await ada.command('/mock start behavioral', elsewhere);
  await ada.press(await waitForMatch(ada, /is setting up.*Leadership/), 'Propose a time');
  await waitForMatch(ada, /time zone/);
});

it('opens no interview where it can’t post on Slack, and says so at once', async () => {
  const { server, group, person, getId } = await startOnSlack();
  const ada = person('Ada');
  const { channels } = server.world;
  const withColleague = server.world.createUserDm(ada.user, person('Bo').user).id;
  channels.get('G0SECRET001')!.members.add(ada.user.id);
  channels.get(MAIN_SLACK_CHANNEL_ID)!.isPostingRestricted = true;
  for (const [line, channel, reason] of [
    ['/mock start', withColleague, /not a member of this conversation/],
    [START, withColleague, /not a member of this conversation/],
    [START, 'G0SECRET001', /can't see this channel/],
    [`${START} with=${getId('Bo')}`, 'G0SECRET001', /can't see this channel/],
    [START, MAIN_SLACK_CHANNEL_ID, /settings don’t allow me to post/],
  ] as const) {
    const refusal = await waitForChange(ada, /in a channel that I can post in/, () =>
      ada.command(line, { channel }),
    );
    expect(refusal.text).toMatch(reason);
  }
  expect(await group.store.lobbies.listUnfinished()).toEqual([]);
  expect(await group.store.interviews.listActive()).toEqual([]);
  await group.advance({ minutes: 2 });
  await waitForChange(ada, OPENING, () => ada.command(START, { channel: server.world.im(ada.user.id).id }));
});

it('points from a group direct message on Slack to a channel, without asking to be invited', async () => {
  const { server, group, person, getId } = await startOnSlack();
  const [ada, admin] = [person('Ada'), person('Admin')];
  const channel = server.world.createGroupDm(ada.user, admin.user, person('Bo').user).id;
  for (const [user, line] of [
    [ada, '/mock start'],
    [ada, `${START} with=${getId('Bo')}`],
    [ada, '/setup'],
    [admin, '/setup'],
    [admin, '/daily post at=09:00'],
  ] as const) {
    const refusal = await waitForChange(user, /channel/, () => user.command(line, { channel }));
    expect(refusal.text).toContain('I can’t join a group conversation. Use a channel instead.');
    expect(refusal.text).not.toContain('/invite');
  }
  expect(await group.store.lobbies.listUnfinished()).toEqual([]);
});

it('says what a card can’t do where Discord lets it only reply', async () => {
  const { server, person } = await startOnDiscord();
  server.deny(PermissionFlagsBits.SendMessages);
  const card = await run(person('Ada'), START, /can’t book a time here.*Send Messages/);
  expect(card.buttons).toContain('Join');
});

it('asks for mentions on Slack if the app may not read messages', async () => {
  const platform = await startOnSlack(manifestScopes.filter((scope) => scope !== 'channels:history'));
  await platform.person('Ada').command(START);
  await startFromLobby(platform.person('Ada'), 'Ada');
  await waitForMatch(platform.person('Ada'), /Mention me in each message.*channels:history/);
});

it('lets thread managers read a private Discord thread, and nobody a deleted one [AUTH-4]', async () => {
  const { group, server, main, getId } = await startOnDiscord();
  const { id: thread } = server.world.privateThread('panel', ['Ada']);
  const getAccess = (name: string) =>
    group.services
      .messenger('discord')
      ?.getChannelAccess?.({ ...main, id: getId(name), name }, { ...main, thread });
  server.person('Mod', { manager: true });
  expect(await Promise.all(['Ada', 'Owner', 'Mod'].map(getAccess))).toEqual(['granted', 'granted', 'denied']);
  server.world.home.roles.find(({ name }) => name === 'Manager')!.permissions |=
    PermissionFlagsBits.ManageThreads;
  expect(await getAccess('Mod')).toBe('granted');
  server.world.main.hiddenFrom = [getId('Ada')];
  expect(await getAccess('Ada')).toBe('denied');
  server.world.channels.delete(thread);
  expect(await getAccess('Mod')).toBe('denied');
});
