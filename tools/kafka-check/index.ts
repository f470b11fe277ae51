/**
 * `node tools/run.mjs tools/kafka-check/index.ts` checks the `kafka` scenario's presets against a real
 * cluster, and exits with status 1 if they disagree. It needs Java 17, Maven and a Unix system.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { createRunConfig, simulate } from '@quorum/sim';
import { findEvents } from '../../scenarios/kafka/replication/protocol.ts';
import kafka from '../../scenarios/kafka/scenario.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';

type PresetOutcome = Readonly<Record<string, string | number | boolean | undefined>>;

/** Like the real group, this one has quick handlers and a heartbeat interval of 3 s, a third of the timeout. */
const REBALANCE_SETTINGS = {
  consumers: '2',
  partitions: '4',
  work: '1',
  sessionTimeout: '9000',
  joinAt: '4000',
  duration: '15000',
};

/** A real pause includes the machine's scheduling delays. */
const PAUSE_TOLERANCE_MS = 1000;

function runRealCluster(): (PresetOutcome & { readonly version: string; readonly preset: string })[] {
  const directory = mkdtempSync(join(tmpdir(), 'kafka-check-'));
  const run = (command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd: join(projectRoot, 'tools', 'kafka-check'), encoding: 'utf8' });
  try {
    const classpathFile = join(directory, 'classpath');
    run('mvn', '--quiet', '--batch-mode', 'dependency:build-classpath', `-Dmdep.outputFile=${classpathFile}`);
    const classpath = readFileSync(classpathFile, 'utf8');
    const output = run(
      'java',
      '-Xmx256m',
      '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
      '-cp',
      classpath,
      'KafkaCheck.java',
      directory,
    );
    return output
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

function simulatePreset(preset: string): PresetOutcome {
  const isRebalance = preset.endsWith('-rebalance');
  const run = simulate(
    kafka,
    createRunConfig(kafka, preset, { settings: isRebalance ? REBALANCE_SETTINGS : {} }),
  );
  const { metrics, evidence } = run;
  if (isRebalance)
    return { pausedPartitions: metrics.partitions_revoked, longestPauseMs: metrics.longest_pause_ms };
  if (run.params.focus === 'consumers') return { skipsRecords: Boolean(metrics.records_skipped) };
  // In each of these presets, b1 is in sync at the end.
  const finalLog = evidence && 'logs' in evidence ? evidence.logs.at(-1)?.rows[0] : undefined;
  return {
    acknowledged: metrics.records_written,
    log: finalLog?.cells.map(({ text }) => text).join(' '),
    wasRejected: Boolean(metrics.writes_rejected),
    wasOffline: Boolean(metrics.offline_ms),
    wasRefused: findEvents(run, 'refuse registration').length > 0,
  };
}

function isSameOutcome(
  { longestPauseMs: realPauseMs = 0, ...real }: PresetOutcome,
  { longestPauseMs: simulatedPauseMs = 0, ...simulated }: PresetOutcome,
): boolean {
  const differenceMs = Math.abs(Number(realPauseMs) - Number(simulatedPauseMs));
  return isDeepStrictEqual(real, simulated) && differenceMs <= PAUSE_TOLERANCE_MS;
}

for (const { version, preset, ...real } of runRealCluster()) {
  const simulated = simulatePreset(preset);
  const isSame = isSameOutcome(real, simulated);
  console.log(`${preset}: ${isSame ? 'same' : 'DIFFERENT'}`);
  console.log(`  Kafka ${version}: ${JSON.stringify(real)}\n  simulation: ${JSON.stringify(simulated)}`);
  if (!isSame) process.exitCode = 1;
}
