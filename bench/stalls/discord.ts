/** Measures what a member of a Discord server notices while another member attacks the bot. */
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import { startFakeDiscord } from '../../tests/support/discord/index.ts';
import { BenchmarkBotProcess } from '../bot-process.ts';
import { COSTLY_INPUTS } from './inputs.ts';

/** Discord's limit for an option, and the bot's for a design. */
const MAX_LENGTH = { option: 6000, design: 20_000 };
const PAUSE_MS = 250;

/**
 * Runs the bot in its own process, connected through discord.js to the local test server. One member sends each costly
 * input as a command and as a file without waiting for replies, while another checks a small design after each.
 *
 * @returns For each of the other member's commands, the milliseconds until it was acknowledged.
 */
export async function measureAcksBesideAttack(): Promise<number[]> {
  const discord = await startFakeDiscord();
  const bot = await BenchmarkBotProcess.start(undefined, {
    DISCORD_API_URL: discord.apiUrl,
    DISCORD_TOKEN: discord.token,
    DISCORD_GUILD_ID: discord.guildId,
  });
  try {
    while (discord.commands('guild').length === 0) await sleep(PAUSE_MS);
    const [mallory, ana] = [discord.person('Mallory'), discord.person('Ana')];
    const measureAck = async () => {
      await ana.command('/design submit problem=payments design="db: postgres"');
      const interaction = requireDefined([...discord.world.interactions.values()].at(-1), 'the command');
      // The test server refuses an acknowledgment after Discord's three seconds.
      await Promise.race([
        new Promise<void>((resolve) => Object.assign(interaction, { onAck: resolve })),
        sleep(3000),
      ]);
      return Date.now() - interaction.at;
    };
    // The first commands may arrive before the bot has connected.
    while ((await measureAck()) >= 3000);
    const latenciesMs: number[] = [];
    for (const { build } of COSTLY_INPUTS) {
      const line = build(MAX_LENGTH.option).replaceAll('\n', ';').replace(/["“=]/g, '');
      await mallory.command(`/design submit problem=payments design="${line || 'a'}"`);
      await mallory.command('/design submit payments', {
        files: { file: { name: 'design.txt', bytes: Buffer.from(build(MAX_LENGTH.design)) } },
      });
      latenciesMs.push(await measureAck());
      await sleep(PAUSE_MS);
    }
    return latenciesMs;
  } finally {
    bot.stop();
    await discord.close();
  }
}
