/** Prints how the judge's contracts compare with real servers. `tests/support/servers/compare.ts` does the comparing. */

import { randomInt } from 'node:crypto';
import { parseChoice } from '@quorum/util';
import { parseInteger, UsageError } from '../src/cli/command-line.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { CASSANDRA_UNDER_TEST } from '../tests/support/servers/cassandra.ts';
import { compareWithServer, type ServerUnderTest } from '../tests/support/servers/compare.ts';
import { compareTexts } from '../tests/support/servers/compare-texts.ts';
import { DYNAMODB_UNDER_TEST } from '../tests/support/servers/dynamodb.ts';
import { compareFailover, POSTGRES_COPIES } from '../tests/support/servers/failover.ts';
import { POSTGRES_UNDER_TEST } from '../tests/support/servers/postgres.ts';
import { VALKEY_UNDER_TEST } from '../tests/support/servers/valkey.ts';
import { LabError } from '../tools/lab/lab-error.ts';

const SERVERS = {
  postgres: POSTGRES_UNDER_TEST,
  valkey: VALKEY_UNDER_TEST,
  cassandra: CASSANDRA_UNDER_TEST,
  dynamodb: DYNAMODB_UNDER_TEST,
};
const SERVER_NAMES = Object.keys(SERVERS) as (keyof typeof SERVERS)[];

/** All the sequences and their traces are held in memory. */
const MAX_SEQUENCES = 100_000;
/** The keys of a sequence are ten times its seed, and a number in a design is at most 100 million. */
const MAX_SEED = 9_000_000;
const MAX_PRINTED_DIFFERENCES = 3;

const print = (text: string) => process.stderr.write(`${text}\n`);

async function compareSequences(
  subject: ServerUnderTest,
  count: number,
  firstSeed: number,
): Promise<BenchmarkResult[]> {
  const { serverName, requestCount, coverage, explained, unexplained, missedMistakes } =
    await compareWithServer(subject, count, firstSeed);
  for (const text of unexplained.toSorted((a, b) => a.length - b.length).slice(0, MAX_PRINTED_DIFFERENCES))
    print(text);
  for (const mistake of missedMistakes) print(`No sequence caught this mistake in the contract: ${mistake}.`);
  const toRow = (name: string, value: number) => ({
    name: `${serverName}: ${name}`,
    value,
    unit: 'sequences',
  });
  const mistakeCount = Object.keys(subject.mistakes).length;
  return [
    toRow('run', count),
    { ...toRow('sent', requestCount), unit: 'requests' },
    { ...toRow('refused', (100 * coverage.refusal) / requestCount), unit: '% of requests' },
    ...Object.entries(coverage).map(([event, value]) => toRow(`with ${event}s`, value)),
    ...Object.entries(explained).map(([reason, value]) => toRow(`differ by ${reason}`, value)),
    { ...toRow('unexplained differences', unexplained.length), target: '0', ok: unexplained.length === 0 },
    {
      ...toRow('deliberate mistakes caught', mistakeCount - missedMistakes.length),
      unit: 'mistakes',
      target: `${mistakeCount}`,
      ok: missedMistakes.length === 0,
    },
  ];
}

/** The seeds are new each time, because the test already has the first ones. */
async function compareFreshTexts(count: number): Promise<BenchmarkResult[]> {
  const { serverVersion, refusals, explained, unexplained } = await compareTexts(count, randomInt(1e9));
  for (const text of unexplained.slice(0, MAX_PRINTED_DIFFERENCES)) print(text);
  const toRow = (name: string, value: number) => ({
    name: `PostgreSQL ${serverVersion}: ${name}`,
    value,
    unit: 'texts',
  });
  return [
    toRow('generated', count),
    toRow('refused by the judge', refusals.length),
    ...Object.entries(explained).map(([reason, value]) => toRow(`differ because ${reason}`, value)),
    { ...toRow('unexplained differences', unexplained.length), target: '0', ok: unexplained.length === 0 },
  ];
}

async function compareFailovers(): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const one of POSTGRES_COPIES) {
    const { isLostInJudge, isLostOnServer } = await compareFailover(one);
    rows.push({
      name: `PostgreSQL with \`${one.copy}\`: lost an acknowledged write`,
      value: Number(isLostOnServer),
      unit: 'failovers',
      target: `${Number(isLostInJudge)}, as in the judge`,
      ok: isLostOnServer === isLostInJudge,
    });
  }
  return rows;
}

/** @throws UsageError if an argument is wrong, or a server is not installed or does not start. */
export async function compareWithServers(
  names: readonly string[],
  sequences: string,
  seed: string,
): Promise<BenchmarkResult[]> {
  const chosen =
    names.length > 0 ? names.map((name) => parseChoice(name, 'a server', SERVER_NAMES)) : SERVER_NAMES;
  const count = parseInteger(sequences, '--sequences', 1, MAX_SEQUENCES);
  const firstSeed = parseInteger(seed, '--seed', 1, MAX_SEED);
  const rows: BenchmarkResult[] = [];
  try {
    for (const name of chosen) {
      print(`${name} …`);
      if (name === 'postgres') rows.push(...(await compareFailovers()), ...(await compareFreshTexts(count)));
      rows.push(...(await compareSequences(SERVERS[name], count, firstSeed)));
    }
  } catch (error) {
    throw error instanceof LabError ? new UsageError(error.message) : error;
  }
  return rows;
}
