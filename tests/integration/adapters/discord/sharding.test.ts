import { OverwriteType } from 'discord.js';
import fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { assignShardsToProcesses } from '../../../../adapters/discord/gateway/assignment.ts';
import { type DiscordAdapterOptions, startDiscordAdapter } from '../../../../adapters/discord/index.ts';
import { applyPermissionOverwrites } from '../../../../adapters/discord/permissions.ts';
import { type ClusterCoordination, createSingleProcessCluster } from '../../../../src/chat/cluster.ts';
import { createNonDurableInbox } from '../../../../src/chat/inbox.ts';
import { privateReply, reply, text } from '../../../../src/chat/index.ts';
import { joinCluster } from '../../../../src/infra/cluster/membership.ts';
import { createTestDatabase, isPostgresUnavailable } from '../../../support/database/postgres.ts';
import { getShardId } from '../../../support/discord/gateway.ts';
import { startFakeDiscord } from '../../../support/discord/index.ts';
import type { DiscordRateLimits } from '../../../support/discord/limits.ts';
import {
  type BotScript,
  closeOpenResources,
  createLineLog,
  createScriptedDiscordBot,
  filterByText,
  openResources,
} from '../../../support/discord/scripted-bot.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { containsText } from '../../../support/runner/wait.ts';

afterEach(closeOpenResources);

const POLL_OPTIONS = { timeout: 60_000 };
const identifyMs = 150;

/** Starts a fake Discord with fifteen servers, for which it recommends four shards. */
async function setUpShardedServer(limits: Partial<DiscordRateLimits> = {}) {
  const server = await startFakeDiscord({ limits: { identifyMs, guildsInShard: 10, ...limits } });
  openResources.push(server);
  const { world, gateway, token, apiUrl } = server;
  const channels = Array.from({ length: 14 }, (_, i) => world.channel('general', world.guild(`g${i}`)));
  const onShard = [0, 1, 2, 3].map((id) => channels.find((c) => getShardId(c.guild, 4) === id)!);
  const ana = server.person('Ana');
  return {
    ...{ server, gateway, ana, channelByShard: onShard },
    async start(options: Partial<DiscordAdapterOptions> = {}, script: BotScript = {}) {
      const bot = createScriptedDiscordBot(script);
      const { log, lines } = createLineLog();
      const adapter = await startDiscordAdapter({
        bot,
        log,
        token,
        apiUrl,
        identifyIntervalMs: identifyMs,
        ...options,
      });
      openResources.push(adapter);
      return { adapter, bot, lines };
    },
    waitForAllShards: () =>
      expect.poll(() => gateway.listConnectedShards().join(' '), POLL_OPTIONS).toBe('0,4 1,4 2,4 3,4'),
    /** Sends one command on every shard. */
    async askOnEveryShard(prefix: string) {
      for (const [id, at] of onShard.entries()) await ana.command(`/ask ${prefix}${id}`, { at });
    },
    waitForAnswers: (prefix: string) =>
      ana.waitForMessages((seen) => onShard.every((_, id) => containsText(`to ${prefix}${id}`)(seen))),
  };
}

it('assigns every eligible shard evenly and stably for any ranges and current holders', () => {
  const ranges = fc.array(fc.tuple(fc.nat(11), fc.nat(11)), { minLength: 1, maxLength: 5 });
  const holders = fc.array(fc.nat(6), { minLength: 12, maxLength: 12 });
  fc.assert(
    fc.property(ranges, holders, (bounds, before) => {
      const processes = bounds.map(
        (e, i) => [`p${i}`, { from: Math.min(...e), to: Math.max(...e), total: 12 }] as const,
      );
      const getEligibleProcesses = (shard: number) =>
        processes.flatMap(([id, r]) => (r.from <= shard && shard <= r.to ? [id] : []));
      const currentHolders = new Map(
        before.map((i, shard) => [shard, getEligibleProcesses(shard)[i] ?? 'dead']),
      );
      const plan = assignShardsToProcesses(new Map(processes), currentHolders, 12);
      const countShards = (id?: string) => [...plan.values()].filter((holder) => holder === id).length;
      for (const shard of currentHolders.keys()) {
        expect(getEligibleProcesses(shard).length > 0 ? getEligibleProcesses(shard) : [undefined]).toContain(
          plan.get(shard),
        );
        for (const other of getEligibleProcesses(shard))
          expect(countShards(plan.get(shard))).toBeLessThan(countShards(other) + 2);
      }
      expect(assignShardsToProcesses(new Map(processes.toReversed()), currentHolders, 12)).toEqual(plan);
      expect(assignShardsToProcesses(new Map(processes), plan, 12)).toEqual(plan);
    }),
  );
});

it('applies channel overwrites in order: @everyone, then roles (allow wins), then the member', () => {
  const createRoleOverwrite = (id: string, allow: number, deny: number) => ({
    id,
    type: OverwriteType.Role,
    allow: `${allow}`,
    deny: `${deny}`,
  });
  const overwrites = [
    createRoleOverwrite('me', 0, 0b0100),
    createRoleOverwrite('a', 0b0110, 0),
    createRoleOverwrite('b', 0, 0b0010),
    createRoleOverwrite('all', 0, 0b0111),
    createRoleOverwrite('x', 1, 8),
  ];
  expect(applyPermissionOverwrites(0b1111n, overwrites, [['all'], ['a', 'b'], ['me']])).toBe(0b1010n);
});

describe('sharding in a single process', { timeout: 120_000 }, () => {
  it('connects the recommended shards and waits for the daily reset when session starts run out', {
    tags: 'slow',
  }, async () => {
    const { start, gateway, waitForAllShards, askOnEveryShard, waitForAnswers } = await setUpShardedServer({
      sessionStarts: 3,
      dayMs: 1200,
    });
    const { adapter } = await start();
    await waitForAllShards();
    await askOnEveryShard('all');
    await waitForAnswers('all');
    expect([adapter.isReady(), gateway.violations]).toEqual([true, []]);
  });

  it('fails to start with advice when too few shards are configured', async () => {
    const { start } = await setUpShardedServer();
    await expect(start({ shards: { from: 0, to: 0, total: 1 } })).rejects.toThrow(
      /^DISCORD_SHARDS has too few shards/,
    );
  });

  it.each([
    [{ identifyMs: 0 }, /connected beside/],
    [{ identifyMs: 600_000 }, /ms after another/],
  ])(
    'is caught by the fake Discord server when it runs next to an uncoordinated process: %o',
    async (limits, pattern) => {
      const { start, gateway } = await setUpShardedServer({ ...limits, maxConcurrency: 2 });
      await start({ cluster: createSingleProcessCluster(), shards: { from: 0, to: 0, total: 4 } });
      await start({ cluster: createSingleProcessCluster(), shards: { from: 0, to: 1, total: 4 } });
      await expect.poll(() => gateway.violations.join(), POLL_OPTIONS).toMatch(pattern);
    },
  );
});

describe.skipIf(isPostgresUnavailable)(
  'sharding across processes that share a Postgres database (needs Postgres)',
  { timeout: 120_000 },
  () => {
    async function joinTwoProcesses(): Promise<
      [ClusterCoordination, ClusterCoordination, (peer: ClusterCoordination) => Promise<unknown>]
    > {
      const database = await createTestDatabase({ empty: true });
      openResources.push({ close: database.drop });
      const joinMember = async () => {
        const cluster = await joinCluster(database.url, silentLog, {
          heartbeatIntervalMs: 100,
          failureTimeoutMs: 60_000,
        });
        openResources.push({ close: cluster.leave });
        return cluster;
      };
      const expel = (peer: ClusterCoordination) =>
        database.query('delete from cluster.processes where id = $1', [peer.getSelf().id]);
      return [await joinMember(), await joinMember(), expel];
    }
    const expectShardCount = (cluster: ClusterCoordination, count: number) =>
      expect
        .poll(
          async () =>
            [...(await cluster.listLeaseHolders('discord shard ')).values()].filter(
              (id) => id === cluster.getSelf().id,
            ),
          POLL_OPTIONS,
        )
        .toHaveLength(count);

    it('splits the shards, hands over sessions on shutdown and answers commands sent in between', {
      tags: 'slow',
    }, async () => {
      const [a, b] = await joinTwoProcesses();
      const { server, start, gateway, waitForAllShards, askOnEveryShard, waitForAnswers } =
        await setUpShardedServer();
      const [first, second] = await Promise.all([start({ cluster: a }), start({ cluster: b })]);
      await Promise.all([expectShardCount(a, 2), expectShardCount(b, 2)]);
      await waitForAllShards();
      await askOnEveryShard('both');
      await waitForAnswers('both');
      expect([first, second].map(({ bot }) => bot.received.length)).toEqual([2, 2]);
      const { identified } = gateway.counts;

      await first.adapter.close();
      await askOnEveryShard('one');
      await waitForAnswers('one');
      await second.adapter.close();
      await askOnEveryShard('nobody');
      await start({ cluster: a });
      expect(await waitForAnswers('nobody')).toHaveLength(12);
      expect([gateway.counts.identified, gateway.violations]).toEqual([identified, []]);
      expect(server.requests.filter(({ method }) => method === 'PUT')).toHaveLength(1);
    });

    it('answers the messages that a shard’s previous holder had received but not stored', {
      tags: 'slow',
    }, async () => {
      const [a, b] = await joinTwoProcesses();
      const { start, ana } = await setUpShardedServer({ guildsInShard: 100 });
      const stalledWrite = Promise.withResolvers<void>();
      const accept = vi.fn(() => ({
        persisted: stalledWrite.promise.then(() => true),
        done: stalledWrite.promise,
      }));
      const { adapter } = await start({ cluster: a, inbox: { ...createNonDurableInbox(silentLog), accept } });
      for (const words of ['first', 'second']) await ana.mention(words);
      await expect.poll(() => accept, POLL_OPTIONS).toHaveBeenCalledTimes(2);
      const closing = adapter.close();
      await expectShardCount(a, 0);
      stalledWrite.resolve();
      await closing;

      await start(
        { cluster: b },
        { handle: (event) => reply(text(`heard ${event.kind === 'message' && event.text}`)) },
      );
      await ana.waitForMessages(
        (seen) => containsText('heard first')(seen) && containsText('heard second')(seen),
      );
    });

    it('releases the shards of a process that was declared dead and later gives it a share again', {
      tags: 'slow',
    }, async () => {
      const [a, b, expel] = await joinTwoProcesses();
      const { start, gateway, waitForAllShards, askOnEveryShard, waitForAnswers } = await setUpShardedServer({
        maxConcurrency: 4,
      });
      await start({ cluster: a });
      await waitForAllShards();
      await askOnEveryShard('before');
      await waitForAnswers('before');
      const { lines } = await start({ cluster: b });
      await expectShardCount(b, 2);
      await waitForAllShards();
      await expel(b);
      await expect
        .poll(() => lines.filter((line) => line.includes('shard released')).length, POLL_OPTIONS)
        .toBeGreaterThan(1);
      await askOnEveryShard('after');
      await waitForAnswers('after');
      await expectShardCount(b, 2);
      await waitForAllShards();
      expect([gateway.counts.identified, gateway.violations]).toEqual([4, []]);
    });

    it("respects shard ranges, requires one shard total and posts to servers on other processes' shards", {
      tags: 'slow',
    }, async () => {
      const [a, b] = await joinTwoProcesses();
      const { server, start, waitForAllShards, ana, channelByShard } = await setUpShardedServer({
        maxConcurrency: 4,
      });
      const { adapter, lines } = await start({ cluster: a, shards: { from: 0, to: 0, total: 4 } });
      expect(lines.join()).toContain('get no responses {"shards":"1,2,3"}');
      await expect(start({ cluster: b, shards: { from: 1, to: 7, total: 8 } })).rejects.toThrow(
        /^DISCORD_SHARDS has a total of 8 shards, but process .* uses 4/,
      );
      await start({ cluster: b }, { handle: () => privateReply(text('between us')) });
      await waitForAllShards();
      await expectShardCount(a, 1);

      const at = channelByShard[3]!;
      const place = { platform: 'discord', workspaceId: at.guild!, channel: at.id } as const;
      const posted = await adapter.post(place, { ...reply(text('from afar')), dedupeKey: 'm' });
      expect([await adapter.findByDedupeKey(place, 'm'), await adapter.checkCanPost(place)]).toEqual([
        posted,
        undefined,
      ]);

      // Discord reports the arrival of a private message only on shard 0.
      server.fail({ method: 'POST', path: /^\/webhooks/, status: 'closed', afterwards: true });
      await ana.command('/ask me', { at });
      await ana.waitForMessages(containsText('between us'));
      await openResources.pop()!.close();
      expect(filterByText(await ana.waitForMessages(() => true), 'between us')).toHaveLength(1);
    });
  },
);
