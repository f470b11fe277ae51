/** Compares what an image costs when members read between their requests. It reads /proc, so it runs only on Linux. */
import { setTimeout as sleep } from 'node:timers/promises';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { startFakeDiscord } from '../tests/support/discord/index.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { startDiscordBot } from './discord-latency.ts';
import { expectAtMost, QUIET_MS } from './footprint.ts';
import { readSettledCpuMs } from './simulate.ts';

const READING_MS = 67_000;
const MAX_RATIO = 0.3;
const REQUESTS = ['the same run again', 'a new key moment', 'a new what-if', 'the same what-if again'];
/** Each scenario has the label of its default's what-if. */
const SCENARIOS = {
  raft: 'With a longer election timeout',
  saga: 'If the card is declined',
  sqs: 'With a heartbeat',
};

/** Returns the server's CPU time for each of `REQUESTS`, and its memory `idleMs` after the last. */
async function measureServer(root: string, scenario: string, whatIf: string, idleMs: number) {
  const discord = await startFakeDiscord();
  const bot = await startDiscordBot(discord, root);
  try {
    const cpuMs: number[] = [];
    const measure = async (label?: string) => {
      // A new member sees no earlier private reply, so each request adds one message to their view.
      const member = discord.person(`Member ${cpuMs.length}`);
      const before = await member.waitForMessages(() => true);
      const beforeMs = await readSettledCpuMs(bot);
      if (label) {
        const post = getElementOrThrow(before, 0);
        await member.press(
          post,
          requireDefined(
            post.buttons.find((one) => one.includes(label)),
            label,
          ),
        );
      } else await member.command(`/simulate ${scenario}`);
      await member.waitForMessages((seen) =>
        seen.slice(before.length).some(({ buttons }) => buttons.length > 1),
      );
      cpuMs.push((await readSettledCpuMs(bot)) - beforeMs);
    };
    await measure();
    for (const label of [undefined, 'Key moment', whatIf, whatIf]) {
      await sleep(READING_MS);
      await measure(label);
    }
    await sleep(idleMs);
    return { cpuMs: cpuMs.slice(1), memoryMb: bot.readResidentMemoryMb() };
  } finally {
    bot.stop();
    await discord.close();
  }
}

/**
 * All the servers run at once, so that they share the machine's load. Each figure is one sample.
 *
 * @param baselineRoot A built checkout.
 * @param waitsForIdle Reads the memory after the threads have exited, instead of just after the last request.
 */
export async function compareQuietGroup(
  baselineRoot: string,
  waitsForIdle = false,
): Promise<BenchmarkResult[]> {
  const results = Object.entries(SCENARIOS).map(async ([scenario, whatIf]) => {
    const measure = (root: string) => measureServer(root, scenario, whatIf, waitsForIdle ? QUIET_MS : 0);
    const [baseline, own] = await Promise.all([measure(baselineRoot), measure(PROJECT_ROOT)]);
    return [
      ...REQUESTS.map((request, i) => {
        const [baselineMs, ownMs] = [getElementOrThrow(baseline.cpuMs, i), getElementOrThrow(own.cpuMs, i)];
        return expectAtMost(
          `${scenario}, ${request}: ${ownMs} ms against ${baselineMs}`,
          ownMs / baselineMs,
          'x',
          MAX_RATIO,
        );
      }),
      {
        name: `${scenario}, RSS at the end, relative to the baseline`,
        value: own.memoryMb / baseline.memoryMb,
        unit: 'x',
      },
    ];
  });
  return (await Promise.all(results)).flat();
}
