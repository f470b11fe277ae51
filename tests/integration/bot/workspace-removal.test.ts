import { afterEach, expect, it } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { createDailySchedule, createRecordingLog } from '../../support/app/daily.ts';
import { startFromLobby } from '../../support/app/interviews.ts';
import { DAY_MS, TEST_NOON_MS } from '../../support/database/store.ts';
import { getShardId } from '../../support/discord/gateway.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import {
  closeOpenResources,
  getMainDiscordChannel,
  openResources,
} from '../../support/discord/scripted-bot.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { earnPoints, linkAccounts } from '../../support/group/steps.ts';
import { studyGroupFlows } from './flows.ts';

afterEach(closeOpenResources);

const POLL_OPTIONS = { timeout: 60_000 };

async function setUpWorkspace() {
  let adapter: PlatformAdapter | undefined;
  const group = await openSampleGroup({
    platform: 'discord',
    startsAt: new Date(TEST_NOON_MS).toISOString(),
    messenger: (name) => (name === 'discord' ? adapter : undefined),
  });
  const { bot, store } = group;
  const server = await startFakeDiscord();
  openResources.push(server);
  const log = createRecordingLog();
  const { token, apiUrl } = server;
  return {
    ...{ group, store, server, log },
    async connect(shards = { from: 0, to: 0, total: 1 }) {
      adapter = await startDiscordAdapter({ bot, log, token, apiUrl, shards });
      openResources.push(adapter);
    },
    daily: (workspaceId: string, channel: string) =>
      store.schedules.save(
        createDailySchedule(channel, 720, 'UTC', TEST_NOON_MS, {
          channelRef: { platform: 'discord', workspaceId, channel },
        }),
        TEST_NOON_MS,
      ),
    running: async () => (await store.schedules.listActive()).map(({ channelRef }) => channelRef.workspaceId),
  };
}

it('silently ends all activity in a server that removes the bot, still grades answers, and resumes when it is added again', async () => {
  const { group, store, server, log, connect, daily, running } = await setUpWorkspace();
  const { gateway, world, guildId, channelId, requests } = server;
  const channelRef = getMainDiscordChannel(server);
  const other = world.guild('Other');
  await connect();
  await daily(guildId, channelId);
  await group.tick();
  await daily(other.id, world.channel('general', other).id);
  const ana = server.person('Ana');
  await ana.command('/mock start problem=ticket-sales');
  await startFromLobby(ana, 'Ana');
  await ana.waitForMessages((seen) => seen.some(({ thread }) => thread));
  await ana.waitForMessages((seen) => seen.some(({ text }) => text.includes('It is in progress')));
  const { learner, channelRef: thread } = (await store.interviews.get(1))!;
  const { day } = (await store.dailyPosts.get(1))!;
  await store.dailyPosts.saveAnswer(
    { postId: 1, learner, response: { kind: 'skip' }, at: TEST_NOON_MS, day },
    TEST_NOON_MS,
  );
  await store.lobbies.open({
    learner,
    channelRef,
    setup: { round: 'design', level: 3, problem: 'chat' },
    interviewers: [],
    dedupeKey: 'm',
    openEvent: 'm',
    at: TEST_NOON_MS,
    startsAt: TEST_NOON_MS + DAY_MS,
  });

  gateway.guild(other, 'unavailable');
  gateway.guild(world.home, 'left');
  await expect.poll(() => store.lobbies.listOpen(), POLL_OPTIONS).toEqual([]);
  expect(await running()).toEqual([other.id]);
  expect(await store.interviews.get(1)).toMatchObject({
    state: { clock: { status: 'over' } },
  });
  expect(await store.threads.getOwner(thread)).toBeUndefined();

  const before = requests.length;
  group.now += DAY_MS + 60_000;
  await group.tick();
  expect(await store.answers.listUngraded(learner)).toEqual([]);
  gateway.guild(world.home, 'joined');
  await expect
    .poll(async () => (await store.schedules.findByChannel(channelRef))?.nextDueAt, POLL_OPTIONS)
    .toBe(TEST_NOON_MS + 2 * DAY_MS);
  group.now += DAY_MS;
  await group.tick();
  const sent = requests.slice(before).filter(({ path }) => path.includes(channelId));
  expect(sent.map(({ method, status }) => `${method} ${status}`)).toEqual(['POST 200']);
  expect([...log.errors, ...log.warnings]).toEqual([]);
});

it("reconciles servers removed or added during downtime, ignoring outages and other shards' servers", async () => {
  const { store, server, connect, daily, running } = await setUpWorkspace();
  const { gateway, world } = server;
  const guilds = Array.from({ length: 12 }, (_, i) => world.guild(`g${i}`));
  const getGuildsOnShard = (shard: number) => guilds.filter(({ id }) => getShardId(id, 2) === shard);
  const [removed, unavailable, onOtherShard] = [
    getGuildsOnShard(0)[0]!,
    getGuildsOnShard(0)[1]!,
    getGuildsOnShard(1)[0]!,
  ];
  for (const { id } of [unavailable, onOtherShard, removed]) await daily(id, '1');
  gateway.guild(removed, 'left');
  gateway.guild(unavailable, 'unavailable');
  await connect({ from: 0, to: 0, total: 2 });
  await expect.poll(running, POLL_OPTIONS).toEqual([unavailable.id, onOtherShard.id]);
  const listRemoved = async () => {
    await store.workspaces.recordMissedRemovals(TEST_NOON_MS);
    return store.workspaces.listExpired(TEST_NOON_MS);
  };
  expect(await listRemoved()).toEqual([{ platform: 'discord', workspaceId: removed.id }]);
  await openResources.pop()!.close();
  gateway.guild(removed, 'joined');
  await connect();
  await expect.poll(running, POLL_OPTIONS).toHaveLength(3);
  expect(await listRemoved()).toEqual([]);
});

it("deletes a workspace's data 30 days after it removes the bot, and keeps what learners use elsewhere [DATA-11]", async () => {
  const group = await openSampleGroup();
  const { store, bot, errors } = group;
  const workspace = { platform: 'slack', workspaceId: 'T1' } as const;
  const ana = group.join('Ana', { isManager: true });
  const ben = group.join('Ben');
  const benElsewhere = group.join('Ben', {}, { workspaceId: 'T10' });
  await linkAccounts(benElsewhere, ben);
  const neighbor = group.join('Cy', {}, { workspaceId: 'T10' });
  for (const member of [ana, ben, neighbor]) await earnPoints(member);
  await studyGroupFlows['a booked interview']!(group, ana, ben);
  await ana.run('/daily post at=23:00');
  const countOnBoards = () =>
    Promise.all(
      [{ scope: 'slack:T1' }, { scope: 'slack:T1', channel: 'general' }, { scope: 'slack:T10' }].map(
        async (board) => (await store.leaderboards.list(board)).length,
      ),
    );
  const advanceDays = (days: number) => group.advance({ days });

  await bot.workspaces!.onRemoved(workspace);
  await advanceDays(29);
  await bot.workspaces!.onAdded(workspace);
  await advanceDays(2);
  await bot.workspaces!.onRemoved(workspace);
  await advanceDays(29);
  await bot.workspaces!.onRemoved(workspace);
  expect(await countOnBoards()).toEqual([2, 2, 1]);

  await advanceDays(1);
  expect(await countOnBoards()).toEqual([0, 0, 1]);
  await store.answers.rebuildActivity();
  expect(await countOnBoards()).toEqual([0, 0, 1]);
  // SQLite reuses the deleted schedule's ID, which must not bring its season back.
  const { id } = await store.schedules.save(createDailySchedule('new', 0, 'UTC', group.now), undefined);
  expect(await store.seasons.findBySchedule(id)).toBeUndefined();
  expect([
    await store.schedules.listByWorkspace('slack', 'T1'),
    await store.lobbies.get(1),
    await store.learners.find(ana.user),
    errors,
  ]).toEqual([[], undefined, undefined, []]);
  const kept = await store.learners.exportData(await benElsewhere.getLearnerId());
  expect([kept.reviews?.length, kept.cards?.length]).toEqual([1, 1]);
  expect(JSON.stringify(kept)).not.toMatch(/T1\b/);
});

it('notices that a server without schedules removed the bot while it was offline, and keeps its members', async () => {
  const group = await openSampleGroup();
  const { store, bot } = group;
  const member = group.join('1001', {}, { platform: 'discord', workspaceId: 'G1' });
  await earnPoints(member);
  await bot.workspaces!.reconcile('discord', () => true, ['G1']);
  await bot.workspaces!.reconcile('discord', () => false, []);
  await group.advance({ days: 30 });
  expect(await store.leaderboards.list({ scope: 'discord:G1' })).toHaveLength(0);
  expect(await store.answers.listByLearner(await member.getLearnerId())).toHaveLength(1);
});
