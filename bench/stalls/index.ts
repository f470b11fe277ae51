/**
 * Checks that no input stalls anyone. `fuzzer.ts` sends the texts in `inputs.ts` to the places that `targets.ts` finds,
 * and the bodies in `requests.ts` to the web app. `discord.ts` measures what a bystander notices.
 */
import type { BenchmarkResult } from '../result.ts';
import { measureAcksBesideAttack } from './discord.ts';
import { fuzzBot } from './fuzzer.ts';

const MAX_BLOCK_MS = 50;
const MAX_ACK_MS = 1000;
const LISTED_TARGETS = 10;

export async function benchmarkMainThreadBlocks(): Promise<BenchmarkResult[]> {
  const { blocks, targetCount, unreachedForms, errors } = await fuzzBot(
    new RegExp(process.env.FUZZ_TARGETS ?? '.'),
    ({ target, input, blockMs }) => {
      if (blockMs > MAX_BLOCK_MS) process.stderr.write(`${target} (${input}): ${Math.round(blockMs)} ms\n`);
    },
  );
  for (const error of new Set(errors)) process.stderr.write(`${error}\n`);
  const worstByTarget = blocks
    .toSorted((a, b) => b.blockMs - a.blockMs)
    .filter((block, i, sorted) => sorted.findIndex(({ target }) => target === block.target) === i);
  return [
    { name: `inputs sent to ${targetCount} targets`, value: blocks.length, unit: 'inputs' },
    {
      name: `forms that were not reached: ${unreachedForms.join(', ')}`,
      value: unreachedForms.length,
      unit: 'forms',
    },
    { name: 'internal errors', value: errors.length, unit: 'errors', target: '0', ok: errors.length === 0 },
    ...worstByTarget
      .filter(({ blockMs }, i) => i < LISTED_TARGETS || blockMs > MAX_BLOCK_MS)
      .map(({ target, input, blockMs }) => ({
        name: `longest block, ${target} (${input})`,
        value: blockMs,
        unit: 'ms of CPU',
        target: `<= ${MAX_BLOCK_MS}`,
        ok: blockMs <= MAX_BLOCK_MS,
      })),
  ];
}

export async function benchmarkAcksBesideAttack(): Promise<BenchmarkResult[]> {
  const latenciesMs = await measureAcksBesideAttack();
  const value = Math.max(...latenciesMs);
  const name = `slowest of ${latenciesMs.length} acknowledgments beside a hostile member`;
  return [{ name, value, unit: 'ms', target: `<= ${MAX_ACK_MS}`, ok: value <= MAX_ACK_MS }];
}
