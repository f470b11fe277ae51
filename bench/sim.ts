import { loadScenarios } from '../src/infra/content-loader.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import { exploreStateSpace } from '../src/sim/explore.ts';
import { generateRandomFaults } from '../src/sim/fuzz.ts';
import { simulate } from '../src/sim/run.ts';
import { createRunConfig } from '../src/sim/run-config.ts';
import type { RunConfig, Scenario } from '../src/sim/scenario.ts';
import { benchmarkLargeRuns } from './large-runs.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

/**
 * Benchmarks the engine on one warm core, using the median of several rounds because the machine may be
 * shared. It then compares the rendering cost of large and small runs.
 */
export async function benchmarkSimulator(): Promise<BenchmarkResult[]> {
  const scenarios = await loadScenarios();
  const raft = scenarios.get('raft');
  const rows: BenchmarkResult[] = [];
  const addLowerBoundResult = (name: string, value: number, unit: string, min: number) =>
    rows.push({ name, value, unit, target: `>= ${min}`, ok: value >= min });

  // The workload has five nodes, active clients, a leader crash and random faults, with every property
  // checked.
  const baseConfig = { ...createRunConfig(raft, 'leader-crash'), set: { duration: '60000' } };
  const faults = Array.from({ length: 8 }, (_, seed) => generateRandomFaults(raft, baseConfig, seed));
  let steps = 0;
  const runRound = () => {
    let simulatedMs = 0;
    steps = 0;
    const ms = measureMs(() => {
      for (const [seed, interventions] of faults.entries()) {
        const run = simulate(raft, { ...baseConfig, seed, interventions }, { traceLimit: 0 });
        simulatedMs += run.durationUs / 1000;
        steps += run.steps;
      }
    });
    return { ratio: simulatedMs / ms, rate: (steps / ms) * 1000 };
  };
  runRound();
  const rounds = [runRound(), runRound(), runRound(), runRound(), runRound()].sort(
    (a, b) => a.ratio - b.ratio,
  );
  const median = getElementOrThrow(rounds, 2);
  addLowerBoundResult(
    'raft, 5 nodes, clients, faults, all properties: speed relative to real time',
    median.ratio,
    'x',
    2000,
  );
  rows.push({ name: 'raft, 5 nodes: handler calls per second', value: median.rate, unit: '/s' });

  const smallConfig = { ...createRunConfig(raft, 'election'), set: { nodes: '3', clients: '0' } };
  const bounds = { states: 300_000, depth: 60, timers: 4 };
  exploreStateSpace(raft, smallConfig, { ...bounds, states: 50_000 });
  const explored = [0, 1, 2].map(() => {
    let exploration = { visited: 0, states: 0 };
    const ms = measureMs(() => {
      exploration = exploreStateSpace(raft, smallConfig, bounds);
    });
    return { ...exploration, rate: (exploration.visited / ms) * 1000 };
  });
  explored.sort((a, b) => a.rate - b.rate);
  addLowerBoundResult(
    'explore raft, 3 nodes: states visited per second',
    getElementOrThrow(explored, 1).rate,
    '/s',
    100_000,
  );
  rows.push({
    name: 'explore raft, 3 nodes: distinct states found',
    value: getElementOrThrow(explored, 1).states,
    unit: '',
  });

  for (const [id, set] of [
    [
      'lambda',
      { arrivals: 'poisson:500', duration: 'exp:100', simSeconds: '1000', concurrencyLimit: '1000' },
    ],
    [
      'bulkhead',
      { arrivals: 'poisson:500', service: 'exp:20', servers: '15', simSeconds: '1000', otherRate: '0' },
    ],
  ] as const) {
    const scenario = scenarios.get(id);
    const config: RunConfig = { ...createRunConfig(scenario), set: { ...set } };
    simulate(scenario, config, { traceLimit: 2000 });
    const requests = 500 * 1000;
    const rates = [0, 1, 2].map(
      () => (requests / measureMs(() => void simulate(scenario, config, { traceLimit: 2000 }))) * 1000,
    );
    addLowerBoundResult(
      `${id}: requests simulated per second, with metrics`,
      computeUpperMedian(rates),
      '/s',
      500_000,
    );
  }

  rows.push(measureHeapGrowth(raft, baseConfig));

  // This comes last because rendering threads would disturb the heap measurement.
  rows.push(...(await benchmarkLargeRuns()));
  return rows;
}

/**
 * The trace is bounded, so once the bound is reached, a run that is ten times as long should retain no more
 * memory.
 */
function measureHeapGrowth(raft: Scenario, baseConfig: RunConfig): BenchmarkResult {
  const measureHeap = (seconds: number) => {
    global.gc?.();
    const before = process.memoryUsage().heapUsed;
    const longer = { ...baseConfig, set: { duration: String(seconds * 1000) } };
    const run = simulate(raft, longer, { traceLimit: 10_000 });
    global.gc?.();
    const retainedBytes = process.memoryUsage().heapUsed - before;
    return { retainedBytes, events: run.events.length };
  };
  measureHeap(60);
  const getMedianRetainedBytes = (seconds: number) =>
    computeUpperMedian([0, 1, 2, 3, 4].map(() => measureHeap(seconds).retainedBytes));
  const [shorter, longer] = [getMedianRetainedBytes(300), getMedianRetainedBytes(3000)];
  const growth = Math.max(0, longer) / Math.max(1, shorter);
  return {
    name: 'heap retained by a 3,000 s run relative to a 300 s run',
    value: growth,
    unit: 'x',
    target: '<= 1.5',
    ok: growth <= 1.5,
  };
}

function measureMs(work: () => void): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}
