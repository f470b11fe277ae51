/** The measurements of `npm run bench -- load`, which `docs/operations/capacity.md` explains. */

import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../support/database/postgres.ts';
import { type BenchmarkResult, computeUpperMedian } from '../support/runner/benchmark-result.ts';
import { type DatabaseEngine, TestDeployment } from './deployment.ts';
import { createCpuTimeReader, getMaxResidentMb } from './resource-usage.ts';
import { seedAnswerHistory } from './seed-history.ts';
import { type CommandTiming, FULL_TRAFFIC_MIX, QUIZ_CLICK_MIX, TrafficGenerator } from './traffic.ts';

/**
 * Scales the load down for a busy machine. `LOAD_PACE=0.2` sends a fifth of the commands at a fifth of the
 * rate.
 */
export const LOAD_SCALE = Number(process.env.LOAD_PACE) || 1;
/** How long the full rate is sustained. Set `LOAD_MINUTES` to change it. */
const DURATION_SECONDS = 60 * Math.max(1, Math.round(Number(process.env.LOAD_MINUTES) || 1));

export interface LoadSetup {
  readonly engine: DatabaseEngine;
  /**
   * The number of Discord servers that the bot is in. Each has learners, answers and leaderboards in the
   * store.
   */
  readonly servers: number;
  readonly processes?: number;
}

export interface RunningLoadSetup extends LoadSetup {
  readonly deployment: TestDeployment;
  readonly traffic: TrafficGenerator;
}

/** Starts all setups side by side, warms each up with 100 commands, and then calls `work`. */
export async function withRunningSetups<T>(
  setups: readonly LoadSetup[],
  work: (all: RunningLoadSetup[]) => Promise<T>,
): Promise<T> {
  const [setup, ...others] = setups;
  if (!setup) return work([]);
  return TestDeployment.run(setup.engine, async (deployment) => {
    const members = Array.from({ length: 2 * setup.servers }, (_, i) =>
      deployment.platforms[0].person(`Member ${i}`, i % setup.servers),
    );
    const traffic = new TrafficGenerator(deployment, setup.servers);
    await seedAnswerHistory(deployment.url, members, 1);
    await seedAnswerHistory(deployment.url, traffic.people, 10);
    return withRunningSetups(others, async (rest) => {
      await deployment.start(setup.processes, { DISCORD_SHARDS: 'auto', LOG_LEVEL: 'info' });
      await traffic.send(FULL_TRAFFIC_MIX, 100, 20 * LOAD_SCALE);
      return work([{ ...setup, deployment, traffic }, ...rest]);
    });
  });
}

const createLimitRow = (max: number, name: string, value: number, unit: string): BenchmarkResult => ({
  name,
  value,
  unit,
  target: `<= ${max}`,
  ok: value <= max,
});
const countLost = (timings: readonly CommandTiming[]) =>
  timings.filter(({ answered }) => answered === Infinity).length;

/** Sends 100 commands per second for a minute to one process on SQLite. */
export const measureSustainedRate = (): Promise<BenchmarkResult[]> =>
  withRunningSetups([{ engine: 'sqlite', servers: 10 }], async ([runningSetup]) => {
    const { deployment, traffic } = runningSetup!;
    const readCpuTime = await createCpuTimeReader(deployment);
    const [before, ownCpuBefore] = [readCpuTime(), process.cpuUsage()];
    const memory: number[] = [];
    const sampling = setInterval(() => memory.push(getMaxResidentMb(deployment)), 1000);
    const timings = await traffic.send(
      FULL_TRAFFIC_MIX,
      100 * DURATION_SECONDS * LOAD_SCALE,
      100 * LOAD_SCALE,
    );
    clearInterval(sampling);
    const { user, system } = process.cpuUsage(ownCpuBefore);
    const getPercentile = (share: number, field: 'acknowledged' | 'answered') =>
      timings.map((timing) => timing[field]).sort((a, b) => a - b)[Math.ceil(timings.length * share) - 1]!;
    const getMemoryAround = (second: number) => computeUpperMedian(memory.slice(second - 5, second + 5));
    const [middle, end] = [getMemoryAround(DURATION_SECONDS / 2), getMemoryAround(DURATION_SECONDS - 5)];
    return [
      {
        name: `mixed commands sent for ${DURATION_SECONDS} s`,
        value: timings.length / DURATION_SECONDS,
        unit: '/s',
        target: '100',
        ok: LOAD_SCALE >= 1,
      },
      createLimitRow(0, 'lost', countLost(timings), 'commands'),
      { name: 'acknowledgment latency, p50', value: getPercentile(0.5, 'acknowledged'), unit: 'ms' },
      createLimitRow(250, 'acknowledgment latency, p99', getPercentile(0.99, 'acknowledged'), 'ms'),
      { name: 'reply latency, p50', value: getPercentile(0.5, 'answered'), unit: 'ms' },
      { name: 'reply latency, p99', value: getPercentile(0.99, 'answered'), unit: 'ms' },
      ...[1, 2, 3, 4, 5]
        .map((sixth) => (sixth * DURATION_SECONDS) / 6)
        .map((second) => ({ name: `memory after ${second} s`, value: getMemoryAround(second), unit: 'MB' })),
      { name: 'memory at the end', value: end, unit: 'MB' },
      createLimitRow(1.05, 'final memory relative to the midpoint', end / middle, 'x'),
      {
        name: 'CPU use of the bot',
        value: (readCpuTime().bot - before.bot) / 1000 / DURATION_SECONDS,
        unit: 'cores',
      },
      {
        name: 'CPU use of the fake platforms',
        value: (user + system) / 1e6 / DURATION_SECONDS,
        unit: 'cores',
      },
    ];
  });

/** The CPU time per command, in milliseconds. */
export interface CommandCpuCost {
  bot: number;
  database: number;
}

const ROUNDS = 6;
/** In commands per second. A lower rate spreads the idle processes' own work over fewer commands. */
export const COST_MEASUREMENT_RATE = 50 * LOAD_SCALE;

/**
 * Measures the CPU cost of a command. The setups take turns so that background load affects them equally. The
 * first round is a warm-up.
 */
export async function measureCommandCosts(
  all: readonly RunningLoadSetup[],
  mix: typeof FULL_TRAFFIC_MIX,
): Promise<CommandCpuCost[]> {
  const count = Math.max(100, 200 * LOAD_SCALE);
  const totals = all.map(() => ({ bot: 0, database: 0 }));
  const cpuReaders = await Promise.all(all.map(({ deployment }) => createCpuTimeReader(deployment)));
  for (let round = 0; round <= ROUNDS; round++)
    for (const [i, { traffic, engine }] of all.entries()) {
      const before = cpuReaders[i]!();
      const lost = countLost(await traffic.send(mix, count, COST_MEASUREMENT_RATE));
      if (lost > 0)
        throw new Error(`${lost} commands were lost on ${engine}; on a busy machine try LOAD_PACE=0.2`);
      const after = cpuReaders[i]!();
      for (const component of ['bot', 'database'] as const)
        if (round > 0) totals[i]![component] += (after[component] - before[component]) / (ROUNDS * count);
    }
  return totals;
}

const ENGINE_NAMES = { sqlite: 'SQLite', postgres: 'Postgres' };

/**
 * Compares the CPU cost of two setups. Images cost the same in both and would mask a difference, so quiz
 * clicks are also checked on their own.
 */
const compareSetups = (
  max: number,
  description: string,
  setups: readonly [LoadSetup, LoadSetup],
): Promise<BenchmarkResult[]> =>
  withRunningSetups(setups, async (all) => {
    const rows: BenchmarkResult[] = [];
    for (const [name, mix] of Object.entries({
      'mixed command': FULL_TRAFFIC_MIX,
      'quiz button click': QUIZ_CLICK_MIX,
    })) {
      const [first, second] = (await measureCommandCosts(all, mix)).map(({ bot, database }, i) => {
        const { engine, servers } = setups[i]!;
        const unit = `ms of CPU${database > 0 ? `, ${database.toFixed(1)} of them the server’s` : ''}`;
        rows.push({
          name: `${name}, ${ENGINE_NAMES[engine]}, ${servers} servers`,
          value: bot + database,
          unit,
        });
        return bot + database;
      });
      rows.push(createLimitRow(max, `${name}, ${description}`, second! / first!, 'x'));
    }
    return rows;
  });

const POSTGRES_MISSING_ROWS: BenchmarkResult[] = [
  { name: POSTGRES_REQUIRED_MESSAGE, value: Number.NaN, unit: '', ok: false },
];

export async function measureServerScaling(): Promise<BenchmarkResult[]> {
  const measureOn = (engine: DatabaseEngine) =>
    compareSetups(1.2, `${ENGINE_NAMES[engine]}, 10,000 servers relative to 10`, [
      { engine, servers: 10 },
      { engine, servers: 10_000 },
    ]);
  return [
    ...(await measureOn('sqlite')),
    ...(isPrivatePostgresUnavailable ? POSTGRES_MISSING_ROWS : await measureOn('postgres')),
  ];
}

export const compareDatabaseEngines = async (): Promise<BenchmarkResult[]> =>
  isPrivatePostgresUnavailable
    ? POSTGRES_MISSING_ROWS
    : compareSetups(2.5, 'Postgres relative to SQLite', [
        { engine: 'sqlite', servers: 10 },
        { engine: 'postgres', servers: 10 },
      ]);
