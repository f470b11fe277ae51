/** Measures the server's memory at rest, after a burst of use, and under a container's limit. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadExercise } from '../src/grader/index.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { IDLE_TIMEOUT_MS, WARM_THREAD_IDLE_TIMEOUT_MS } from '../src/infra/workers/memory.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { Guest } from './guest.ts';

const SETTLING_MS = 30_000;
const QUIET_MS = WARM_THREAD_IDLE_TIMEOUT_MS + IDLE_TIMEOUT_MS;
export const MEMORY_LIMIT_MB = 512;
/** A grading thread reaches its peak long before the last of Raft's runs. */
const GRADING_MS = 20_000;

/** The limit for a figure that may be no worse than the baseline's, apart from noise. */
export const SAME_RATIO = 1.1;

const TEXT_COMMANDS = [
  '/quiz',
  '/review',
  '/progress',
  '/learn',
  '/ask what is a quorum',
  '/plan',
  '/mock start chat',
];
const IMAGE_COMMANDS = ['raft', 'paxos', 'kafka', 'dynamodb', 'saga animate=true'].map(
  (run) => `/simulate ${run}`,
);

const CHECKOUT = readFileSync(
  join(projectRoot, 'content/problems/checkout/accepted/2-state-machine.design'),
  'utf8',
);
/** Three copies of each timer have too many orders to search. */
export const EXHAUSTING_DESIGN = CHECKOUT + CHECKOUT.slice(CHECKOUT.indexOf('\nevery ')).repeat(2);

export const expectAtMost = (name: string, value: number, unit: string, limit: number): BenchmarkResult => ({
  name,
  value,
  unit,
  target: `<= ${limit}`,
  ok: value <= limit,
});

/**
 * Runs both servers at once, so that they share Node's pages and the machine's load in the same way.
 *
 * @param isIdleOnly Skips the burst and the quiet period after it, which take 17 minutes.
 */
export async function compareFootprint(baselineRoot: string, isIdleOnly = false): Promise<BenchmarkResult[]> {
  const baseline = await BenchmarkBotProcess.start(baselineRoot);
  const current = await BenchmarkBotProcess.start().catch((error) => {
    baseline.stop();
    throw error;
  });
  try {
    await sleep(SETTLING_MS);
    const baselineIdleMb = baseline.readProportionalMemoryMb();
    const idleMb = current.readProportionalMemoryMb();
    return [
      { name: 'idle PSS, baseline', value: baselineIdleMb, unit: 'MB' },
      { name: 'idle PSS', value: idleMb, unit: 'MB' },
      expectAtMost('idle PSS, relative to the baseline', idleMb / baselineIdleMb, 'x', 1),
      ...(isIdleOnly ? [] : await compareAfterBurst(baseline, current, idleMb)),
    ];
  } finally {
    baseline.stop();
    current.stop();
  }
}

async function compareAfterBurst(
  baseline: BenchmarkBotProcess,
  current: BenchmarkBotProcess,
  idleMb: number,
): Promise<BenchmarkResult[]> {
  const [baselineGuest, guest] = await Promise.all([
    sendChatCommands(baseline),
    sendChatCommands(current),
    gradeRaft(current),
    exhaustRaceSearch(current),
  ]);
  await sleep(QUIET_MS);
  const afterBurstMb = current.readProportionalMemoryMb();
  const baselineReplyMs = await baselineGuest.requestImage('/simulate raft preset=election seed=2');
  const replyMs = await guest.requestImage('/simulate raft preset=election seed=2');
  return [
    { name: 'peak RSS in the burst', value: current.readPeakResidentMemoryMb(), unit: 'MB' },
    expectAtMost('PSS 16 minutes after the burst, relative to idle', afterBurstMb / idleMb, 'x', 1.25),
    { name: 'first image after the quiet period, baseline', value: baselineReplyMs, unit: 'ms' },
    expectAtMost('first image after the quiet period, extra time', replyMs - baselineReplyMs, 'ms', 1000),
  ];
}

/** Returns the environment variables that tell a server how much memory it has. */
export function createMemorySettings(limitMb: number) {
  const preload = `process.constrainedMemory = () => ${limitMb * 2 ** 20}`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload)}` };
}

/**
 * Asks for all the heavy jobs at once. The server is only told that it has a limit, because enforcing one needs
 * privileges. Its peak includes the pages of files, which the kernel would evict under a real limit.
 */
export async function benchmarkMemoryLimit(): Promise<BenchmarkResult[]> {
  const bot = await BenchmarkBotProcess.start(projectRoot, createMemorySettings(MEMORY_LIMIT_MB));
  try {
    const [isExhausted] = await Promise.all([exhaustRaceSearch(bot), sendChatCommands(bot), gradeRaft(bot)]);
    return [
      { name: 'race searches that reached their memory limit', value: Number(isExhausted), unit: 'of 1' },
      expectAtMost('peak RSS', bot.readPeakResidentMemoryMb(), 'MB', MEMORY_LIMIT_MB),
    ];
  } finally {
    bot.stop();
  }
}

async function sendChatCommands({ url }: BenchmarkBotProcess): Promise<Guest> {
  const guest = await Guest.join(url, 'Reader');
  for (const command of IMAGE_COMMANDS) await guest.requestImage(command);
  for (const command of TEXT_COMMANDS) await guest.write(command);
  return Guest.join(url, 'Latecomer');
}

async function gradeRaft({ url }: BenchmarkBotProcess): Promise<void> {
  const guest = await Guest.join(url, 'Coder');
  const input = { exercise: 'raft', language: 'typescript', source: (await loadExercise('raft')).reference };
  const signal = AbortSignal.timeout(GRADING_MS);
  try {
    const response = await guest.call('exercise/submit', input, signal);
    if (!response.includes('"report"')) throw new Error(`Raft was not graded: ${response}`);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** Returns whether the search reached its memory limit. On a slow or busy machine, its time may run out first. */
export async function exhaustRaceSearch({ url }: BenchmarkBotProcess): Promise<boolean> {
  const guest = await Guest.join(url, 'Designer');
  const input = { problem: 'checkout', followUp: 0, text: EXHAUSTING_DESIGN };
  const response = await guest.call('design/submit', input);
  if (!/too many orders|ran out of time/.test(response))
    throw new Error(`The design was not searched: ${response}`);
  return response.includes('too many orders');
}
