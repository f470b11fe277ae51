/** Compares the isolation scenario with a real PostgreSQL server, on every preset and on fresh random interleavings. */
import { randomInt } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import scenario from '../scenarios/isolation/scenario.ts';
import { ERROR_NAMES } from '../scenarios/isolation/sql.ts';
import { isPrivatePostgresUnavailable, startPrivatePostgres } from '../tests/support/database/postgres.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import {
  connectToPostgres,
  generateInterleaving,
  getPresetInterleaving,
  type Interleaving,
  type Observation,
  observeSimulation,
  POSTGRES_LEVELS,
} from '../tests/support/simulation/isolation.ts';

const RANDOM_RUNS_PER_LEVEL = 200;

type Postgres = Awaited<ReturnType<typeof connectToPostgres>>;

const print = (line: string) => process.stderr.write(`${line}\n`);
const includesText = ({ steps }: Observation, text: string) => steps.some((step) => step.includes(text));

/** Summarizes a run from what its clients saw. `ANOMALY` means that the application's invariant is broken. */
function summarize(observation: Observation): string {
  if (observation.violation) return 'ANOMALY';
  const error = Object.keys(ERROR_NAMES).find((code) => includesText(observation, code));
  return error ? `abort ${error}` : includesText(observation, ' waits') ? 'wait' : 'ok';
}

/** Runs both sides and prints the first step at which they differ. */
async function compare(postgres: Postgres, interleaving: Interleaving) {
  const { observation: simulated, senders, hasRace } = observeSimulation(interleaving);
  const real = await postgres.observe(interleaving, senders);
  const isSame = isDeepStrictEqual(simulated, real);
  if (!isSame) {
    const step = simulated.steps.findIndex((text, i) => text !== real.steps[i]);
    print(
      `${interleaving.name} at ${interleaving.level} differs${hasRace ? ' after two waiters woke up at once' : ''}:`,
    );
    print(`  simulation: ${simulated.steps[step] ?? JSON.stringify(simulated.rows)}`);
    print(`  PostgreSQL: ${real.steps[step] ?? JSON.stringify(real.rows)}`);
  }
  return { simulated, real, isSame, hasRace };
}

const reportAgreement = (name: string, runs: readonly { isSame: boolean }[]): BenchmarkResult => ({
  name,
  value: runs.filter(({ isSame }) => isSame).length,
  unit: `of ${runs.length}`,
});

const requireAgreement = (name: string, runs: readonly { isSame: boolean }[]): BenchmarkResult => ({
  ...reportAgreement(name, runs),
  target: 'all',
  ok: runs.every(({ isSame }) => isSame),
});

async function comparePresets(postgres: Postgres): Promise<BenchmarkResult> {
  const printRow = (name: string, cells: readonly string[]) =>
    print(`${name.padEnd(21)}${cells.map((cell) => cell.padEnd(28)).join('')}`.trimEnd());
  print(`Each cell shows the simulation | PostgreSQL ${postgres.version}, which has no read uncommitted.`);
  printRow('', ['read-uncommitted', ...POSTGRES_LEVELS]);
  const runs = [];
  for (const preset of Object.keys(scenario.presets)) {
    const textbook = observeSimulation(getPresetInterleaving(preset, 'read-uncommitted')).observation;
    const row = [];
    for (const level of POSTGRES_LEVELS)
      row.push(await compare(postgres, getPresetInterleaving(preset, level)));
    const cells = row.map(({ simulated, real }) => `${summarize(simulated).padEnd(11)} | ${summarize(real)}`);
    printRow(preset, [`${summarize(textbook).padEnd(11)} | n/a`, ...cells]);
    runs.push(...row);
  }
  return requireAgreement('presets with the same reads, waits and aborts', runs);
}

async function compareRandomRuns(postgres: Postgres): Promise<BenchmarkResult[]> {
  const firstSeed = randomInt(1_000_000_000);
  print(`The random interleavings start at seed ${firstSeed}.`);
  const runs: Awaited<ReturnType<typeof compare>>[] = [];
  for (const level of POSTGRES_LEVELS)
    for (let i = 0; i < RANDOM_RUNS_PER_LEVEL; i++)
      runs.push(await compare(postgres, generateInterleaving(firstSeed + runs.length, level)));
  const ordered = runs.filter(({ hasRace }) => !hasRace);
  const listWith = (text: string) => ordered.filter(({ real }) => includesText(real, text));
  return [
    requireAgreement('random interleavings that agree', ordered),
    reportAgreement('… among those with a wait', listWith(' waits')),
    ...(['40001', '40P01', '23505'] as const).map((code) =>
      reportAgreement(`… among those with the error “${ERROR_NAMES[code]}”`, listWith(code)),
    ),
    reportAgreement(
      'others, in which two waiters wake up at once and PostgreSQL may run either first',
      runs.filter(({ hasRace }) => hasRace),
    ),
  ];
}

export async function benchmarkIsolationAgainstPostgres(): Promise<BenchmarkResult[]> {
  if (isPrivatePostgresUnavailable) {
    print('Skipped, because PostgreSQL is not installed.');
    return [];
  }
  const server = await startPrivatePostgres();
  try {
    const postgres = await connectToPostgres(server.url);
    try {
      return [await comparePresets(postgres), ...(await compareRandomRuns(postgres))];
    } finally {
      await postgres.close();
    }
  } finally {
    await server.close();
  }
}
