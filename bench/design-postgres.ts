/**
 * Compares the load simulator's predictions with a real PostgreSQL server. Queries sleep instead of computing, so
 * the result depends on locks and connections and hardly on how fast or busy the machine is.
 */
import { mkdtempSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { getElementOrThrow } from '@quorum/util';
import { mean } from 'es-toolkit/math';
import pg from 'pg';
import { parseRunnableDesign } from '../src/load-simulator/analysis/evaluate.ts';
import { simulateDesign } from '../src/load-simulator/simulation/index.ts';
import { getServerFolder, postgresBinFolder, startPostgresServer } from '../tests/support/postgres-server.ts';
import type { BenchmarkResult } from './result.ts';

const SECONDS = 8;
const MAX_ERROR = 0.15;

interface Experiment {
  readonly name: string;
  /** The writes per second, which arrive at even intervals whether or not earlier ones have finished. */
  readonly rate: number;
  readonly connections: number;
  /** How long each write holds its row. */
  readonly holdMs: number;
  readonly hasHotRow: boolean;
}

interface Measurement {
  readonly throughput: number;
  readonly meanLatencyMs: number;
}

const EXPERIMENTS: readonly Experiment[] = [
  { name: 'one hot row', rate: 40, connections: 20, holdMs: 100, hasHotRow: true },
  { name: 'the same load on many rows', rate: 40, connections: 20, holdMs: 100, hasHotRow: false },
  { name: 'a saturated pool', rate: 150, connections: 10, holdMs: 200, hasHotRow: false },
];

function predict({ rate, connections, holdMs, hasHotRow }: Experiment): Measurement {
  const { design } = parseRunnableDesign(`buyers: client, exactly ${rate}/s, timeout 60 s
stock: postgres, ${connections} connections, queue of 10,000, exactly ${holdMs} ms, 100% writes${hasHotRow ? ', one hot row' : ''}
buyers -> stock`);
  const { clients } = simulateDesign(design, { seed: 1, seconds: SECONDS, warmUpSeconds: 0 });
  const { succeeded, latency } = getElementOrThrow(clients, 0);
  return { throughput: succeeded / SECONDS, meanLatencyMs: latency.mean };
}

/** Measures the writes that finish within the run, as the load simulator does. */
async function measure(
  url: string,
  { rate, connections, holdMs, hasHotRow }: Experiment,
): Promise<Measurement> {
  const pool = new pg.Pool({ connectionString: url, max: connections, idleTimeoutMillis: 0 });
  // Connecting takes CPU time that the load simulator does not model, so it happens before the clock starts.
  for (const client of await Promise.all(Array.from({ length: connections }, () => pool.connect())))
    client.release();
  const startMs = performance.now();
  const endMs = startMs + SECONDS * 1000;
  const latenciesMs: number[] = [];
  const write = async (row: number, dueMs: number) => {
    await sleep(dueMs - performance.now());
    const client = await pool.connect();
    try {
      if (performance.now() >= endMs) return;
      // The row stays locked until the statement commits, which is after the sleep.
      await client.query(
        'WITH sold AS (UPDATE stock SET sold = sold + 1 WHERE id = $1 RETURNING id) SELECT pg_sleep($2) FROM sold',
        [row, holdMs / 1000],
      );
      if (performance.now() < endMs) latenciesMs.push(performance.now() - dueMs);
    } finally {
      client.release();
    }
  };
  try {
    await Promise.all(
      Array.from({ length: rate * SECONDS }, (_, n) =>
        write(hasHotRow ? 0 : n, startMs + ((n + 1) * 1000) / rate),
      ),
    );
  } finally {
    await pool.end();
  }
  return {
    throughput: latenciesMs.length / SECONDS,
    meanLatencyMs: mean(latenciesMs),
  };
}

const compare = (name: string, unit: string, predicted: number, measured: number): BenchmarkResult => ({
  name,
  value: predicted,
  unit,
  target: `PostgreSQL's ${measured.toPrecision(4)} ± ${MAX_ERROR * 100}%`,
  ok: Math.abs(predicted / measured - 1) <= MAX_ERROR,
});

async function createStockTable(url: string): Promise<void> {
  const client = new pg.Client(url);
  await client.connect();
  await client.query(`CREATE TABLE stock (id int PRIMARY KEY, sold int NOT NULL);
    INSERT INTO stock SELECT id, 0 FROM generate_series(0, 9999) AS id`);
  await client.end();
}

export async function benchmarkDesignAgainstPostgres(): Promise<BenchmarkResult[]> {
  if (postgresBinFolder === undefined) {
    process.stderr.write('Skipped, because PostgreSQL is not installed.\n');
    return [];
  }
  const server = await startPostgresServer(mkdtempSync(getServerFolder(process.pid, '')), process.pid, false);
  try {
    await createStockTable(server.url);
    const rows: BenchmarkResult[] = [];
    for (const experiment of EXPERIMENTS) {
      const predicted = predict(experiment);
      const measured = await measure(server.url, experiment);
      rows.push(
        compare(
          `${experiment.name}, predicted throughput`,
          'writes/s',
          predicted.throughput,
          measured.throughput,
        ),
        compare(
          `${experiment.name}, predicted mean latency`,
          'ms',
          predicted.meanLatencyMs,
          measured.meanLatencyMs,
        ),
      );
    }
    return rows;
  } finally {
    await server.close();
  }
}
