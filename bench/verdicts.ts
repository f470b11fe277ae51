/** Compares what verdicts cost on two checkouts' servers. It reads /proc, so it runs only on Linux. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseChoice, requireDefined } from '@quorum/util';
import { mean, range } from 'es-toolkit/math';
import { projectRoot } from '../src/infra/content-loader.ts';
import { IDLE_TIMEOUT_MS, WARM_THREAD_IDLE_TIMEOUT_MS } from '../src/infra/workers/memory.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import {
  createMemorySettings,
  EXHAUSTING_DESIGN,
  expectAtMost,
  MEMORY_LIMIT_MB,
  SAME_RATIO,
} from './footprint.ts';
import { Guest } from './guest.ts';
import { readSettledCpuMs } from './simulate.ts';

const FULL_SIZE = {
  editingMs: 5 * 60_000,
  idleMs: WARM_THREAD_IDLE_TIMEOUT_MS + IDLE_TIMEOUT_MS,
  memberCount: 30,
  rivalCount: 5,
  sampleCount: 5,
};
type Size = typeof FULL_SIZE;
const SMOKE_SIZE: Size = { editingMs: 0, idleMs: 0, memberCount: 2, rivalCount: 1, sampleCount: 1 };
const ARRIVAL_INTERVAL_MS = 2000;

/** Returns a listed design for Payments with a step that is unique to `version`, so that no result can be reused. */
function writePaymentsDesign(version: number, kind = 'accepted', index = 0): string {
  const folder = join(projectRoot, 'content/problems/payments', kind);
  const files = readdirSync(folder).sort();
  const text = readFileSync(join(folder, requireDefined(files[index % files.length], 'a design')), 'utf8');
  return text.replace(':book', `:book, edition = ${version}`);
}

async function submitAccepted(guest: Guest, text: string): Promise<void> {
  const response = await guest.call('design/submit', { problem: 'payments', followUp: 0, text });
  if (!response.includes('"verdict":"accepted"'))
    throw new Error(`A right design was not accepted: ${response}`);
}

async function withServer<T>(
  root: string,
  use: (server: BenchmarkBotProcess) => Promise<T>,
  settings = {},
): Promise<T> {
  const server = await BenchmarkBotProcess.start(root, settings);
  return use(server).finally(() => server.stop());
}

/** Runs both servers at once, so that they share Node's pages and the machine's load in the same way. */
const measureTogether = <T>(baselineRoot: string, measure: (server: BenchmarkBotProcess) => Promise<T>) =>
  withServer(baselineRoot, (baseline) =>
    withServer(projectRoot, (own) => Promise.all([measure(baseline), measure(own)])),
  );

async function measureCpuMs(server: BenchmarkBotProcess, work: () => Promise<unknown>): Promise<number> {
  const beforeMs = await readSettledCpuMs(server);
  await work();
  return (await readSettledCpuMs(server)) - beforeMs;
}

const compare = (name: string, baseline: number, own: number, unit = 'ms'): BenchmarkResult[] => [
  { name: `${name}, baseline`, value: baseline, unit },
  { name, value: own, unit },
  expectAtMost(`${name}, relative to the baseline`, own / baseline, 'x', SAME_RATIO),
];

async function compareEdits(baselineRoot: string, { editingMs }: Size): Promise<BenchmarkResult[]> {
  const [baseline, own] = await measureTogether(baselineRoot, async (server) => {
    const guest = await Guest.join(server.url, 'Ana');
    const measure = (text: string) => measureCpuMs(server, () => submitAccepted(guest, text));
    await submitAccepted(guest, writePaymentsDesign(1));
    await sleep(editingMs);
    const changed = writePaymentsDesign(2);
    return {
      changedMs: await measure(changed),
      resizedMs: await measure(changed.replace('8 vCPUs', '16 vCPUs')),
    };
  });
  return [
    ...compare('CPU time of a changed design after a pause', baseline.changedMs, own.changedMs),
    ...compare('CPU time of another size', baseline.resizedMs, own.resizedMs),
  ];
}

async function compareIdleMemory(baselineRoot: string, { idleMs }: Size): Promise<BenchmarkResult[]> {
  const [baselineMb, ownMb] = await measureTogether(baselineRoot, async (server) => {
    await submitAccepted(await Guest.join(server.url, 'Ana'), writePaymentsDesign(1));
    await sleep(idleMs);
    return server.readProportionalMemoryMb();
  });
  return compare('PSS once the verdict thread has gone', baselineMb, ownMb, 'MB');
}

/** Members send right and wrong designs by turns, in chat, while another runs `/simulate` once for every three of them. */
async function measureRush(server: BenchmarkBotProcess, { memberCount }: Size) {
  const members = await Promise.all(range(memberCount).map((i) => Guest.join(server.url, `Member ${i}`)));
  const onlooker = await Guest.join(server.url, 'Onlooker');
  // A rejection also waits for its diagram, so only acceptances show the order of the queue.
  const acceptedOrder: number[] = [];
  const submit = async (member: Guest, i: number) => {
    await sleep(i * ARRIVAL_INTERVAL_MS);
    const kind = i % 2 === 0 ? 'accepted' : 'rejected';
    const verdict = await member.requestVerdict(
      `/design submit payments\n${writePaymentsDesign(i, kind, i)}`,
    );
    if (verdict.toLowerCase() !== kind)
      throw new Error(`Design ${i} should be ${kind}, but got “${verdict}.”`);
    if (kind === 'accepted') acceptedOrder.push(i);
  };
  const simulate = async () => {
    for (const seed of range(Math.ceil(memberCount / 3)))
      await Promise.all([
        onlooker.requestImageWithoutPolling(`/simulate raft seed=${seed}`),
        sleep(3 * ARRIVAL_INTERVAL_MS),
      ]);
  };
  const cpuMs = await measureCpuMs(server, () => Promise.all([...members.map(submit), simulate()]));
  const overtaken = acceptedOrder.filter((member, i) => member < Math.max(...acceptedOrder.slice(0, i)));
  return { cpuMs, overtakenCount: overtaken.length, peakMb: server.readPeakResidentMemoryMb() };
}

/** The servers run one after another, because one's load would lengthen the other's queue. */
async function compareRush(baselineRoot: string, size: Size): Promise<BenchmarkResult[]> {
  const run = (root: string, limitMb: number) =>
    withServer(root, (server) => measureRush(server, size), createMemorySettings(limitMb));
  const baseline = await run(baselineRoot, MEMORY_LIMIT_MB);
  const own = await run(projectRoot, MEMORY_LIMIT_MB);
  const roomy = await run(projectRoot, 2 * MEMORY_LIMIT_MB);
  return [
    ...compare('CPU time of the rush', baseline.cpuMs, own.cpuMs),
    expectAtMost('CPU time of the rush, relative to twice the memory', own.cpuMs / roomy.cpuMs, 'x', 1.2),
    expectAtMost('peak RSS in the rush', own.peakMb, 'MB', MEMORY_LIMIT_MB),
    { name: 'right designs that were overtaken, baseline', value: baseline.overtakenCount, unit: '' },
    expectAtMost('right designs that were overtaken', own.overtakenCount, '', 0),
  ];
}

/** Returns mean waits beside accounts that keep sending exhausting designs: at once, and after the first has had a verdict. */
async function measureBesideRivals({ url }: BenchmarkBotProcess, { rivalCount, sampleCount }: Size) {
  let version = 0;
  const timeRequests = async (count: number) => {
    const verdictsMs: number[] = [];
    const imagesMs: number[] = [];
    while (verdictsMs.length < count) {
      const guest = await Guest.join(url, `Member ${++version}`);
      // The pause lets the rivals take a thread again.
      await sleep(200);
      const startMs = performance.now();
      await submitAccepted(guest, writePaymentsDesign(version));
      const judgedAtMs = performance.now();
      await guest.requestImageWithoutPolling(`/simulate raft seed=${version}`);
      verdictsMs.push(judgedAtMs - startMs);
      imagesMs.push(performance.now() - judgedAtMs);
    }
    return { verdictMs: mean(verdictsMs), longestMs: Math.max(...verdictsMs), imageMs: mean(imagesMs) };
  };
  const exhaust = async (rival: Guest) => {
    const text = `${EXHAUSTING_DESIGN}\ntable unused${++version} in dynamodb, key (id)`;
    const response = await rival.call('design/submit', { problem: 'checkout', followUp: 0, text });
    if (!/too many orders|ran out of time/.test(response))
      throw new Error(`The design was not searched: ${response}`);
  };
  // The first round starts the threads and warms them up.
  await timeRequests(1);
  const rivals = await Promise.all(range(rivalCount).map((i) => Guest.join(url, `Rival ${i}`)));
  const firstVerdicts = rivals.map(exhaust);
  // These end when the server stops.
  const loops = rivals.map(async (rival, i): Promise<never> => {
    await firstVerdicts[i];
    for (;;) await exhaust(rival);
  });
  const measure = async () => {
    const besideNew = await timeRequests(sampleCount);
    // By then, each has outlasted a turn. Waiting for all of them would take minutes.
    await Promise.race(firstVerdicts);
    return { new: besideNew, known: await timeRequests(sampleCount) };
  };
  return Promise.race([measure(), ...loops]);
}

/** These are elapsed times, so they need a quiet machine. */
async function compareBesideRivals(baselineRoot: string, size: Size): Promise<BenchmarkResult[]> {
  const baseline = await withServer(baselineRoot, (server) => measureBesideRivals(server, size));
  const own = await withServer(projectRoot, (server) => measureBesideRivals(server, size));
  const figures = [
    ['verdictMs', 'a verdict'],
    ['longestMs', 'the slowest verdict'],
    ['imageMs', '/simulate'],
  ] as const;
  return (['new', 'known'] as const).flatMap((age) =>
    figures.flatMap(([key, name]) =>
      compare(`${name} beside ${age} accounts`, baseline[age][key], own[age][key]),
    ),
  );
}

const PARTS = {
  edits: compareEdits,
  rush: compareRush,
  rivals: compareBesideRivals,
  idle: compareIdleMemory,
};

/**
 * @param baselineRoot A built checkout.
 * @param names The parts to run, or none for all.
 * @param isSmokeTest Uses tiny sizes and no pauses, at which the targets don't apply.
 */
export async function compareVerdicts(
  baselineRoot: string,
  names: readonly string[],
  isSmokeTest = false,
): Promise<BenchmarkResult[]> {
  for (const name of names) parseChoice(name, 'a part', Object.keys(PARTS));
  const rows: BenchmarkResult[] = [];
  for (const [name, run] of Object.entries(PARTS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    process.stderr.write(`${name} …\n`);
    rows.push(...(await run(baselineRoot, isSmokeTest ? SMOKE_SIZE : FULL_SIZE)));
  }
  return isSmokeTest ? rows.map(({ name, value, unit }) => ({ name, value, unit })) : rows;
}
