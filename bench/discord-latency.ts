import { setTimeout as sleep } from 'node:timers/promises';
import { median } from 'es-toolkit/math';
import { type FakeDiscordServer, startFakeDiscord } from '../tests/support/discord/index.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { BenchmarkBotProcess } from './bot-process.ts';

const COMMAND_COUNT = 20;
const NETWORKS = { '1.1 s to connect': { connectMs: 1100 }, '1 s per response': { responseMs: 1000 } };
const PAUSE_MS = 250;
/** How long each member watches for a late or a second reply. */
const WATCH_MS = 12_000;

/** Starts the checkout at `root`, and resolves once it has connected to the test server. */
export async function startDiscordBot(
  discord: FakeDiscordServer,
  root?: string,
  settings = {},
): Promise<BenchmarkBotProcess> {
  const bot = await BenchmarkBotProcess.start(root, {
    DISCORD_API_URL: discord.apiUrl,
    DISCORD_TOKEN: discord.token,
    DISCORD_GUILD_ID: discord.guildId,
    ...settings,
  });
  while (discord.commands('guild').length === 0 || discord.gateway.counts.identified === 0)
    await sleep(PAUSE_MS);
  return bot;
}

/** Runs the bot in its own process, and sends it `/help` from 20 members over each of two slow networks. */
export async function benchmarkSlowDiscord(): Promise<BenchmarkResult[]> {
  const discord = await startFakeDiscord();
  const bot = await startDiscordBot(discord);
  try {
    // The test server compiles Discord's schemas on first use, and would count that pause against the bot.
    await measureCommand(discord, 'First member');
    const rows: BenchmarkResult[] = [];
    for (const [network, latency] of Object.entries(NETWORKS)) {
      discord.rest.latency = latency;
      const results = await Promise.all(
        Array.from({ length: COMMAND_COUNT }, (_, i) =>
          sleep(i * PAUSE_MS).then(() => measureCommand(discord, `Member ${rows.length}-${i}`)),
        ),
      );
      const value = results.filter(({ isOk }) => isOk).length;
      rows.push(
        {
          name: `${network}: acknowledged in time and answered once`,
          value,
          unit: 'commands',
          target: `${COMMAND_COUNT}`,
          ok: value === COMMAND_COUNT,
        },
        {
          name: `${network}: median time until the reply shows`,
          value: median(results.map(({ replyMs }) => replyMs)),
          unit: 'ms',
        },
      );
    }
    return rows;
  } finally {
    bot.stop();
    await discord.close();
  }
}

async function measureCommand(discord: FakeDiscordServer, name: string) {
  const member = discord.person(name);
  const listReplies = () => member.waitForMessages(() => true);
  const start = performance.now();
  await member.command('/help');
  while ((await listReplies()).length === 0 && performance.now() - start < WATCH_MS) await sleep(50);
  const replyMs = performance.now() - start;
  await sleep(Math.max(0, WATCH_MS - replyMs));
  // The test server refuses an acknowledgment after Discord's three seconds.
  const isAcknowledged = [...discord.world.interactions.values()].some(
    ({ person, acked }) => person === member.id && acked,
  );
  return { replyMs, isOk: isAcknowledged && (await listReplies()).length === 1 };
}
