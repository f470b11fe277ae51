import type { Design, DesignFault } from '../src/design/model/design.ts';
import type { DesignRunMetrics } from '../src/design/simulation/metrics.ts';
import { findRootCauseBottleneck } from '../src/design/verdict/bottleneck.ts';
import { parseRunnableDesign } from '../src/design/verdict/evaluate.ts';
import {
  getTotalRequestRate,
  type MultiSeedDesignTrial,
  runMultiSeedDesignTrial,
} from '../src/design/verdict/trial.ts';
import { SAMPLING_CASES } from './design-sampling-cases.ts';
import type { BenchmarkResult } from './result.ts';

const SEED_COUNT = 20;
/** A design that is light enough to run in full is sampled with this weight, so that it tests the method too. */
const FORCED_WEIGHT = 2;
const MAX_RELATIVE_ERROR = 0.05;
const MAX_ERROR_RATE_DIFFERENCE = 0.01;

/** Compares sampled runs with full simulations on the stress cases. */
export function benchmarkDesignSampling(filter = /./, seeds = SEED_COUNT): BenchmarkResult[] {
  const stressCases = SAMPLING_CASES.map(({ name, text, faults = [] }) => ({
    name,
    design: parseRunnableDesign(text).design,
    faults,
  }));
  return stressCases
    .filter(({ name }) => filter.test(name))
    .map(({ name, design, faults }) => {
      const result = compareWithFullSimulation(name, design, faults, seeds);
      process.stderr.write(`${result.ok ? '✓' : '✗'} ${result.name}\n`);
      return result;
    });
}

/** The result's value is the largest relative difference in p50, p99 or throughput for any client. */
function compareWithFullSimulation(
  name: string,
  design: Design,
  faults: readonly DesignFault[],
  seedCount: number,
): BenchmarkResult {
  const simulate = (sampleWeight: number | undefined, seconds?: number) =>
    runMultiSeedDesignTrial(design, { seed: 1, seedCount, faults, sampleWeight, seconds });
  const fixedSeconds = faults.length > 0 ? 20 : undefined;
  const usual = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, faults, seconds: fixedSeconds })
    .runs[0];
  const weight =
    usual.sampling?.weight ?? Math.max(FORCED_WEIGHT, Math.ceil(getTotalRequestRate(design) / 4000));
  const [full, sampled] = [simulate(1, usual.seconds), simulate(weight, usual.seconds)];
  const figures = full.runs[0].clients.flatMap((_, index) =>
    Object.entries(CLIENT_FIGURES).map(([figure, read]) => {
      const [expected = 0, actual = 0] = [full, sampled].map(({ runs }) => average(runs, index, read));
      const difference = Math.abs(actual - expected) / (figure === 'errors' ? 1 : expected || 1);
      return { figure, expected, actual, difference };
    }),
  );
  const outliers = figures
    .filter(
      ({ figure, difference }) =>
        difference > (figure === 'errors' ? MAX_ERROR_RATE_DIFFERENCE : MAX_RELATIVE_ERROR),
    )
    .map(
      ({ figure, expected, actual }) => `${figure} ${actual.toPrecision(3)} vs ${expected.toPrecision(3)}`,
    );
  const [fullOutcome, sampledOutcome] = [full, sampled].map(describeOutcome);
  if (fullOutcome !== sampledOutcome) outliers.push(`${sampledOutcome} vs ${fullOutcome}`);
  return {
    name: `${name} (1 in ${weight})${outliers.length > 0 ? `: ${outliers.join('; ')}` : ''}`,
    value:
      100 * Math.max(...figures.flatMap(({ figure, difference }) => (figure === 'errors' ? [] : difference))),
    unit: '%',
    target: '<= 5, errors within 1 point, same bottleneck and verdicts',
    ok: outliers.length === 0,
  };
}

type ClientFigure = (client: DesignRunMetrics['clients'][number], seconds: number) => number;

const CLIENT_FIGURES: Record<string, ClientFigure> = {
  p50: ({ latency }) => latency.p50,
  p99: ({ latency }) => latency.p99,
  throughput: ({ succeeded }, seconds) => succeeded / seconds,
  errors: ({ sent, succeeded }) => (sent > 0 ? 1 - succeeded / sent : 0),
};

const average = (runs: readonly DesignRunMetrics[], clientIndex: number, read: ClientFigure): number =>
  runs.reduce((sum, { clients, seconds }) => {
    const client = clients[clientIndex];
    return sum + (client ? read(client, seconds) : 0);
  }, 0) / runs.length;

function describeOutcome({ design, runs, targetResults }: MultiSeedDesignTrial): string {
  const bottleneck = findRootCauseBottleneck(design, runs[0])?.bottleneck.name ?? 'no bottleneck';
  return `[${[bottleneck, ...targetResults.map(({ verdict }) => verdict)].join(', ')}]`;
}
