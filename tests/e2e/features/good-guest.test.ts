// @module-tag slow

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import { IMAGE_NOTE } from '../../../adapters/slack/status.ts';
import type { Bot, PlatformAdapter } from '../../../src/chat/adapter.ts';
import { getListedDesign, getRequirement, startFromLobby } from '../../support/app/interviews.ts';
import { PIXEL_PICTURE } from '../../support/app/workers.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { earnPoints } from '../../support/group/steps.ts';
import { press, run } from '../../support/platforms/guest-bot.ts';
import type { TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';
import { silentLog } from '../../support/runner/log.ts';
import { startSlackOverSocket } from '../../support/slack/start.ts';

/** What differs between the platforms. Users act in the main channel, and `admin` can also act in a second one. */
interface TestWorkspace {
  readonly adapter: PlatformAdapter;
  readonly workspaceId: string;
  person(name: string): TestChatUser & { readonly id: string };
  runAsAdmin(line: string, channel: 'main' | 'second'): Promise<void>;
  setMembership(name: string, isMember: boolean): void;
}

async function startDiscord(bot: Bot): Promise<TestWorkspace> {
  const server = await startFakeDiscord();
  const { apiUrl, token, guildId, world } = server;
  const adapter = await startDiscordAdapter({ bot, log: silentLog, token, apiUrl, guildId });
  onTestFinished(() => adapter.close().then(server.close));
  const second = world.channel('second', world.home);
  return {
    adapter,
    workspaceId: guildId,
    person: (name) => server.person(name),
    runAsAdmin: (line, channel) =>
      server.person('Root', { manager: true }).command(line, channel === 'second' ? { at: second } : {}),
    setMembership: (name, isMember) =>
      void (isMember ? world.join(name, world.home) : world.home.members.delete(world.user(name).id)),
  };
}

async function startSlack(bot: Bot) {
  const chat = await startSlackOverSocket(bot);
  onTestFinished(() => chat.close());
  const { world } = chat.server;
  const second = 'C0OTHER0001';
  Object.assign(chat.person('Root').user, { admin: true });
  return {
    world,
    adapter: chat.adapter,
    workspaceId: world.team.id,
    person: (name: string) => ({ ...chat.person(name), id: world.user(name).id }),
    runAsAdmin(line, channel) {
      world.channels.get(second)?.members.add(world.user('Root').id);
      return chat.person('Root').command(line, channel === 'second' ? { channel: second } : {});
    },
    setMembership: (name, isMember) => void Object.assign(world.user(name), { deactivated: !isMember }),
  } satisfies TestWorkspace & { world: unknown };
}

async function open<Workspace extends TestWorkspace>(start: (bot: Bot) => Promise<Workspace>) {
  const group = await openSampleGroup({ messenger: (): PlatformAdapter => workspace.adapter });
  const workspace: Workspace = await start(group.bot);
  return { group, workspace, ana: workspace.person('Ana'), ben: workspace.person('Ben') };
}

/** Waits until the user sees this many messages with the text, and returns the last. */
async function see(user: TestChatUser, text: string, count = 1): Promise<VisibleMessage> {
  const filter = (all: readonly VisibleMessage[]) => all.filter((message) => message.text.includes(text));
  return filter(await user.waitForMessages((all) => filter(all).length >= count)).at(-1)!;
}

const countVisible = async (user: TestChatUser, text: string) =>
  (await user.waitForMessages(() => true)).filter((message) => message.text.includes(text)).length;

/** The local Slack server allows one message per second in a channel, like the real one. */
const platforms: [string, (bot: Bot) => Promise<TestWorkspace>][] = [
  ['Discord', startDiscord],
  ['Slack', startSlack],
];

it('uploads a preset’s next images to Slack while the member reads, and announces only a new one', async () => {
  const { workspace, group, ana } = await open(startSlack);
  const { world } = workspace;
  world.processing = [0, 0];
  // Uploads are cached by their contents, so each image needs bytes of its own.
  const runJob = group.services.workers.run.bind(group.services.workers);
  vi.spyOn(group.services.workers, 'run').mockImplementation(async (job, input) => {
    const bytes = Buffer.concat([PIXEL_PICTURE.bytes, Buffer.from(JSON.stringify(input))]);
    return { ...((await runJob(job, input)) as object), picture: { ...PIXEL_PICTURE, bytes } };
  });
  const story = await run(ana, '/simulate raft', /Raft/);
  await expect.poll(() => world.files.size).toBe(3);
  await run(ana, '/simulate raft nodes=3', /Raft/);
  await press(ana, story, story.buttons[1]!, /Trade-off/);
  expect(world.files.size).toBe(4);
  const moment = await press(ana, story, 'Key moment ⏭', /Key moment 1/);
  expect([...world.files.values()].slice(1, 3).map(({ bytes }) => bytes)).toContain(moment.images[0]!.bytes);
  expect(world.messages.filter(({ text }) => text === IMAGE_NOTE)).toHaveLength(2);
});

describe.each(platforms)('on %s', (_name, start) => {
  it('welcomes a newcomer privately, and shows the details of a run on request', async () => {
    const { ana, ben } = await open(start);
    await ana.command('/leaderboard');
    expect((await see(ana, 'Welcome!')).private).toBe(true);
    await see(ben, 'No one is on the leaderboard');
    expect(await countVisible(ben, 'Welcome!')).toBe(0);

    await ana.command('/simulate lock');
    const run = await see(ben, 'Distributed lock');
    expect(run).toMatchObject({ images: [{}], buttons: expect.arrayContaining(['Details']) });
    await ben.press(run, 'Details');
    expect(await see(ben, 'Anyone can reopen')).toMatchObject({ private: true, images: [] });
    expect(await countVisible(ana, 'Anyone can reopen')).toBe(0);
  });

  it('submits a pasted design to the judge with its indentation intact', async () => {
    const { ana, group } = await open(start);
    const design = await getListedDesign('url-shortener', 'accepted');
    await ana.mention(`\`\`\`\n${design}\`\`\``);
    const offer = await see(ana, 'for the judge');
    await ana.press(offer, offer.buttons[0]!);
    expect((await see(ana, 'Accepted')).private).toBe(true);
    expect((await group.store.designSubmissions.get(1, 1))?.text.trim()).toBe(design.trim());
  });

  it('replies privately outside the home channel, even after that is deleted', async () => {
    const { workspace, group, ana, ben } = await open(start);
    const root = workspace.person('Root');
    await ana.command('/settings home channel=here');
    await see(ana, 'only for administrators');
    await workspace.runAsAdmin('/settings home channel=here', 'second');
    await see(root, 'My home channel is');

    await ana.command('/simulate saga');
    const run = await see(ana, 'I reply publicly only in');
    expect(run.private).toBe(true);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
    await ana.press(run, 'Share with channel');
    await ana.press(run, 'Share with channel');
    await see(ana, 'already been shared');
    expect(await see(ben, 'Shared by')).toMatchObject({ private: false, images: [{}] });
    expect(await countVisible(ben, 'Shared by')).toBe(1);

    await ana.command('/mock start problem=ticket-sales');
    await startFromLobby(ana, 'Ana');
    await see(ben, 'started a mock interview');

    await workspace.runAsAdmin('/settings home channel=here', 'main');
    await see(root, 'My home channel is', 2);
    await ana.mention('leaderboard', (await see(ana, 'interview takes')).thread);
    expect((await see(ben, 'No one is on the leaderboard')).thread).toBeDefined();

    // The home channel no longer exists, and the cache is stale until the handler reloads it.
    const home = { platform: workspace.adapter.platform, workspaceId: workspace.workspaceId };
    const { workspaces } = group.store;
    await workspaces.setHomeChannel(home, '404404404404404404');
    vi.spyOn(workspaces, 'getCachedHomeChannel')
      .mockReturnValueOnce(undefined)
      .mockReturnValueOnce(undefined)
      .mockReturnValueOnce(undefined);
    await ana.command('/ask fencing token');
    expect(await see(ana, 'can’t reach my home channel')).toMatchObject({ private: true });
    expect(await countVisible(ben, 'fencing')).toBe(0);
  });

  it('leaves a former member off the leaderboard until they rejoin', async () => {
    const { workspace, group, ana, ben } = await open(start);
    const { platform } = workspace.adapter;
    for (const [name, { id }] of Object.entries({ Ana: ana, Ben: ben }))
      await earnPoints(group.join(id, { name }, { platform, workspaceId: workspace.workspaceId }));
    const lookups = vi.spyOn(workspace.adapter, 'isWorkspaceMember');
    for (const [isMember, names] of [
      [false, ['Ana']],
      [true, ['Ana', 'Ben']],
    ] as const) {
      workspace.setMembership('Ben', isMember);
      group.now += 60_000;
      // This board comes from the last known answers, and starts the lookups that the next one uses.
      await run(ana, '/leaderboard', isMember ? /1 learner/ : /2 learners/);
      await Promise.all(lookups.mock.results.map(({ value }) => value));
      const board = await run(ana, '/leaderboard', /\d learner/);
      expect(board.text.match(/\w+(?= · 2 points)/g)).toEqual(names);
      expect(board).toMatchObject({ images: [], buttons: expect.arrayContaining(['All time', 'My rank']) });
    }
    await ben.press(await see(ben, '2 learners'), 'All time');
    expect((await see(ben, 'Leaderboard: all time')).private).toBe(true);
    expect(await countVisible(ana, 'Leaderboard: this week')).toBe(4);
  });

  it('keeps the interviewer’s guide in one private message', async () => {
    const { ana, ben } = await open(start);
    await ana.command('/mock start problem=chat');
    await startFromLobby(ana, 'Ana', ben);
    await ben.press(await see(ben, 'interview takes'), 'Interviewer guide');
    await ben.press(await see(ben, '(1 of'), 'Facts');
    await ben.press(await see(ben, 'state an assumption'), 'Back to the question');
    await ben.press(await see(ben, '(1 of'), 'Next topic');
    await see(ben, '(2 of');
    await expect.poll(() => countVisible(ben, 'Listen for')).toBe(1);
    expect(await countVisible(ana, 'Listen for')).toBe(0);
  });

  it('tells commands from answers in an interview’s thread', async () => {
    const { ana, group } = await open(start);
    await ana.command('/mock start problem=ticket-sales');
    await startFromLobby(ana, 'Ana');
    const { thread } = await see(ana, 'interview takes');
    const answers = ['design a cache first', 'round robin', 'review service'];
    for (const message of [...answers, 'mock status', '/quorum mock history', 'mock end'])
      await ana.mention(message, thread);
    const { interviews } = group.store;
    await expect.poll(() => interviews.findActive(1), { timeout: 30_000 }).toBeUndefined();
    const lines = (await interviews.getTranscript(1)).filter(({ speaker }) => speaker === 'candidate');
    expect(lines.map(({ text }) => text)).toEqual(answers);
  });
});

it('passes the main box of a Slack direct message to the running interview or round', async () => {
  const { workspace, group } = await open(startSlack);
  const ana = workspace.person('Ana');
  const channel = workspace.world.im(ana.id).id;
  await ana.command('/mock start problem=ticket-sales', { channel });
  expect((await see(ana, 'interview takes')).thread).toBeUndefined();
  const { question, answer } = getRequirement('ticket-sales');
  await ana.writeInThread(question);
  await see(ana, answer.slice(0, 30));

  await ana.writeInThread('end');
  await ana.press(await see(ana, 'End the interview now?'), 'End now');
  await expect.poll(() => group.store.interviews.findActive(1), { timeout: 30_000 }).toBeUndefined();
  await ana.command('/mock start round=behavioral', { channel });
  await ana.waitForMessages((all) => all.some(({ buttons }) => buttons.includes('Skip')));
  const story = 'Last year our checkout service kept timing out, so I traced it to a lock and removed it.';
  await ana.writeInThread(story);
  await expect
    .poll(async () => JSON.stringify(await group.store.behavioralRounds.get(1)), { timeout: 30_000 })
    .toContain(story);
});
