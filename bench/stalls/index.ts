/**
 * Checks that no input stalls anyone. `fuzzer.ts` sends the texts in `inputs.ts` to the places that `targets.ts` finds,
 * and the bodies in `requests.ts` to the web app. `discord.ts` measures what a bystander notices.
 */
import { fork } from 'node:child_process';
import { join } from 'node:path';
import { getMemoryFlags, MALLOC_SETTINGS } from '../../bin/memory-settings.mjs';
import type { BenchmarkResult } from '../../tests/support/runner/benchmark-result.ts';
import { measureAcksBesideAttack } from './discord.ts';
import type { FuzzMessage, FuzzReport } from './fuzz-process.ts';

const MAX_BLOCK_MS = 50;
const MAX_ACK_MS = 1000;
const LISTED_TARGETS = 10;

export async function benchmarkMainThreadBlocks(): Promise<BenchmarkResult[]> {
  const { blocks, targetCount, unreachedForms, errors } = await fuzzWithServerSettings();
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

/**
 * Garbage collection counts as blocking, and its pauses depend on settings that only a new process can have. With Node's
 * defaults, V8 grows the heap to twice the server's, and then pauses for about 50 ms to shrink it during any request.
 */
function fuzzWithServerSettings(): Promise<FuzzReport> {
  const child = fork(join(import.meta.dirname, 'fuzz-process.ts'), {
    execArgv: getMemoryFlags('start'),
    env: { ...MALLOC_SETTINGS, ...process.env },
  });
  return new Promise((resolve, reject) => {
    child.on('message', (message: FuzzMessage) => {
      if ('blocks' in message) resolve(message);
      else if (message.blockMs > MAX_BLOCK_MS)
        process.stderr.write(`${message.target} (${message.input}): ${Math.round(message.blockMs)} ms\n`);
    });
    child.on('close', () => reject(new Error('The fuzzer exited without a report.')));
  });
}

export async function benchmarkAcksBesideAttack(): Promise<BenchmarkResult[]> {
  const latenciesMs = await measureAcksBesideAttack();
  const value = Math.max(...latenciesMs);
  const name = `slowest of ${latenciesMs.length} acknowledgments beside a hostile member`;
  return [{ name, value, unit: 'ms', target: `<= ${MAX_ACK_MS}`, ok: value <= MAX_ACK_MS }];
}
