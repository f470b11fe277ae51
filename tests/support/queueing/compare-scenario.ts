import type { RunConfig, Scenario, UnknownMetrics } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';

/**
 * Pairs a simulated metric with its closed-form value and a tolerance. The tests and the printed benchmark
 * share these cases.
 */
export interface QueueingTheoryCase {
  readonly name: string;
  readonly assumes: string;
  readonly scenario: Scenario;
  readonly preset: string;
  readonly settings: Readonly<Record<string, string>>;
  readonly metric: string;
  readonly theory: number;
  /** The maximum error, relative to the theoretical value. */
  readonly tolerance: number;
  /** The number of runs to average, with seeds starting at 1. The default is 1. */
  readonly runs?: number;
}

export interface QueueingTheoryResult extends QueueingTheoryCase {
  readonly simulated: number;
  readonly off: number;
  readonly agrees: boolean;
}

/** Several cases read different metrics from the same long run, so each run is simulated only once. */
const metricsByConfig = new Map<string, UnknownMetrics>();

function measureRun(scenario: Scenario, config: RunConfig): UnknownMetrics {
  const key = JSON.stringify(config);
  const metrics = metricsByConfig.get(key) ?? simulate(scenario, config, { traceLimit: 0 }).metrics;
  metricsByConfig.set(key, metrics);
  return metrics;
}

export function compareWithTheory(theoryCase: QueueingTheoryCase, seed = 1): QueueingTheoryResult {
  const runs = theoryCase.runs ?? 1;
  let sum = 0;
  for (let i = 0; i < runs; i++) {
    const config = createRunConfig(theoryCase.scenario, theoryCase.preset, {
      seed: seed + i,
      settings: theoryCase.settings,
    });
    sum += measureRun(theoryCase.scenario, config)[theoryCase.metric] ?? Number.NaN;
  }
  const simulated = sum / runs;
  const off =
    theoryCase.theory === 0
      ? Math.abs(simulated)
      : Math.abs(simulated - theoryCase.theory) / theoryCase.theory;
  return { ...theoryCase, simulated, off, agrees: off <= theoryCase.tolerance };
}
