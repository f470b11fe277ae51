/**
 * Measures daily questions that are due in the same minute on many servers. The fake Discord enforces the
 * real rate limits and counts the posts.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { extractDedupeKey } from '../../adapters/discord/encode.ts';
import { openStore } from '../../src/app/store/index.ts';
import { createDailySchedule } from '../support/app/daily.ts';
import type { FakeDiscordChannel } from '../support/discord/entities.ts';
import { REAL_DISCORD_LIMITS } from '../support/discord/limits.ts';
import type { BenchmarkResult } from '../support/runner/benchmark-result.ts';
import { waitFor } from '../support/runner/wait.ts';
import { type DatabaseEngine, TestDeployment } from './deployment.ts';
import { createCpuTimeReader, getMaxResidentMb, queryDeployment } from './resource-usage.ts';

/** The number of servers. Set `POSTS=1000` for a shorter run. */
const SERVERS = Number(process.env.POSTS ?? 10_000);
const MINUTE_MS = 60_000;
/** If no post arrives for this long, the benchmark fails. */
const WAIT = { timeoutMs: 4 * MINUTE_MS, intervalMs: 200 };

/**
 * Takes about 13 minutes, almost all due to Discord's limits of 50 posts per second and one shard connection
 * every 5 seconds.
 */
export async function measureDailyPosts(): Promise<BenchmarkResult[]> {
  return [
    ...(await measurePostBurst('one process, SQLite', 'sqlite', SERVERS)),
    ...(await measurePostBurst('two processes, Postgres', 'postgres', SERVERS)),
    ...(await measurePostBurst(
      'two processes, the posting one killed',
      'postgres',
      Math.min(SERVERS, 2000),
      true,
    )),
  ];
}

function measurePostBurst(
  title: string,
  engine: DatabaseEngine,
  servers: number,
  kill = false,
): Promise<BenchmarkResult[]> {
  const work = async (deployment: TestDeployment) => {
    const { world, gateway, requests } = deployment.discord;
    const channels = Array.from({ length: servers }, (_, i) => world.channel('daily', world.guild(`s${i}`)));
    await deployment.start(engine === 'sqlite' ? 1 : 2);
    const shards = gateway.getGatewayInfo().shards as number;
    await waitFor('every shard to connect', () => gateway.listConnectedShards().length === shards, WAIT);
    const idleMemoryMb = getMaxResidentMb(deployment);
    const due = await scheduleDailyPosts(deployment, channels);

    const readCpuTime = await createCpuTimeReader(deployment);
    const before = readCpuTime();

    const waitForPosts = async (count: number) => {
      for (let posted = 0; posted < count; posted = world.messages.size)
        await waitFor(`post ${posted + 1} of ${count}`, () => world.messages.size > posted, WAIT);
    };
    const failoverRows = kill
      ? await waitForPosts(servers / 2).then(() => killPoster(deployment, shards))
      : [];
    await waitForPosts(servers);
    await sleep(3000);

    const all = [...world.messages.values()].map((m) => m.message).filter(extractDedupeKey);
    const reached = new Set(all.map((m) => m.channel_id)).size;
    // Discord drops a repeated nonce only for a few minutes, so a repeated nonce counts as a duplicate post.
    const nonces = requests.flatMap(({ status, body }) => (status === 200 && body.nonce) || []);
    const duplicateCount = all.length - reached + nonces.length - new Set(nonces).size;
    const share =
      reached / ((Date.parse(all.at(-1)?.timestamp ?? '') - due) / 1000) / REAL_DISCORD_LIMITS.perSecond;
    return [
      createLimitRow(`servers that missed their post, of ${servers}`, servers - reached, 0),
      createLimitRow('duplicate posts', duplicateCount, 0),
      {
        name: `time from the scheduled minute to the last post, limit ${REAL_DISCORD_LIMITS.perSecond}/s`,
        value: share,
        unit: '',
        ...(!kill && { target: '>= 0.9', ok: share >= 0.9 }),
      },
      createLimitRow(
        'rate-limited requests',
        requests.filter(({ status }) => status === 429).length,
        servers / 100,
      ),
      createLimitRow(`shards that connected twice or too soon, of ${shards}`, gateway.violations.length, 0),
      ...(kill
        ? failoverRows
        : [
            {
              name: 'CPU time per post',
              value: (readCpuTime().bot - before.bot) / servers,
              unit: 'ms',
            },
            { name: 'memory per process after connecting', value: idleMemoryMb, unit: 'MB' },
            { name: 'memory per process after posting', value: getMaxResidentMb(deployment), unit: 'MB' },
          ]),
    ].map((row) => ({ ...row, name: `${title}: ${row.name}` }));
  };
  return TestDeployment.run(engine, work, REAL_DISCORD_LIMITS);
}

/**
 * Creates schedules as `/daily post` does, a quarter of them with a simulation image. Returns the due time in
 * epoch milliseconds.
 */
async function scheduleDailyPosts(
  { url }: TestDeployment,
  channels: readonly FakeDiscordChannel[],
): Promise<number> {
  const store = await openStore(url);
  const minute = Math.floor(Date.now() / MINUTE_MS);
  try {
    const ids: number[] = [];
    for (const { id, guild } of channels) {
      const channelRef = { platform: 'discord', workspaceId: guild!, channel: id } as const;
      const settings = createDailySchedule(id, minute % 1440, 'UTC', minute * MINUTE_MS, {
        channelRef,
        generatedPercent: 25,
      });
      // Postpone each schedule until all of them are stored.
      ids.push((await store.schedules.save(settings, (minute + 60) * MINUTE_MS)).id);
    }
    const nextDueAt = Math.ceil((Date.now() + 5000) / MINUTE_MS) * MINUTE_MS;
    await store.schedules.updateDueTimes(ids.map((id) => ({ id, nextDueAt })));
    return nextDueAt;
  } finally {
    await store.close();
  }
}

async function killPoster(deployment: TestDeployment, shards: number): Promise<BenchmarkResult[]> {
  const { gateway } = deployment.discord;
  const [lease] = await queryDeployment<{ holder: string }>(
    deployment,
    "select holder from cluster.leases where name = 'clock discord'",
  );
  const { identified } = gateway.counts;
  await deployment.processes.find(({ pid }) => lease!.holder.includes(`-${pid}-`))!.kill();
  const from = performance.now();
  await sleep(500);
  await waitFor('every shard to connect', () => gateway.listConnectedShards().length === shards, WAIT);
  return [
    { name: 'time until all shards reconnect', value: (performance.now() - from) / 1000, unit: 's' },
    createLimitRow('sessions that were not resumed', gateway.counts.identified - identified, 0),
  ];
}

const createLimitRow = (name: string, value: number, max: number): BenchmarkResult => ({
  name,
  value,
  unit: '',
  target: `<= ${max}`,
  ok: value <= max,
});
