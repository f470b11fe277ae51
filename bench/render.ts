import { layoutDesignRun } from '../src/design/diagram/layout.ts';
import { buildDesignRunView, type DesignRunView } from '../src/design/diagram/view.ts';
import { simulateDesign } from '../src/design/simulation/index.ts';
import { runTimelineImageJob } from '../src/features/run-view/jobs.ts';
import { loadScenarios } from '../src/infra/content-loader.ts';
import type { DiagramLayout } from '../src/infra/render/diagram-layout.ts';
import { GIF_FRAME_COUNT, renderTimelineGif } from '../src/infra/render/gif.ts';
import { convertSvgToPng, renderLayoutSvg } from '../src/infra/render/render.ts';
import { layoutTimeline } from '../src/infra/render/timeline/layout.ts';
import { buildTimelineView } from '../src/infra/render/timeline/view.ts';
import { startWorkers } from '../src/infra/start-workers.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import { createRunConfig } from '../src/sim/run-config.ts';
import type { SimulationRun } from '../src/sim/scenario.ts';
import { createShopDesign } from './design.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

const ROUNDS = 25;
const IMAGE_COUNT = 80;
const CONCURRENT_REQUESTS = 8;

/**
 * Measures Vega's overhead on top of sharp, the worker pool's throughput, and the delay of main-thread timers
 * under that load. Compared measurements alternate so that background load affects both equally.
 */
export async function benchmarkRendering(): Promise<BenchmarkResult[]> {
  // Starting the workers also sets up the fonts, so it must come first.
  const workers = await startWorkers();
  try {
    const scenarios = await loadScenarios();
    const raft = scenarios.get('raft');
    const design = createShopView();
    const leaderCrash = scenarios.run(createRunConfig(raft, 'leader-crash', { seed: 7 }));
    return [
      ...(await measureTimeline('5 nodes', leaderCrash)),
      ...(await measureTimeline(
        '7 nodes',
        scenarios.run(createRunConfig(raft, 'leader-crash', { set: { nodes: '7' } })),
      )),
      ...(await compareDesignWithTimeline(design, leaderCrash)),
      ...(await measureThroughput((seed) =>
        workers.run(runTimelineImageJob, { recipe: createRunConfig(raft, 'leader-crash', { seed }) }),
      )),
      ...(await measureAnimation(leaderCrash)),
    ];
  } finally {
    await workers.close();
  }
}

function measureTimeline(name: string, run: SimulationRun): Promise<BenchmarkResult[]> {
  const view = buildTimelineView(run);
  return measureVegaOverhead(`${view.messages.length} messages on ${name}`, () => layoutTimeline(view));
}

function createShopView(): DesignRunView {
  const design = createShopDesign(500);
  const measured = simulateDesign(design, { seed: 1, seconds: 20 });
  return buildDesignRunView(design, measured, {
    headline: design.title,
    subtitle: '500/s',
    affected: [],
    faults: [],
  });
}

/** Alternates between rendering a design diagram and a timeline. */
async function compareDesignWithTimeline(
  design: DesignRunView,
  run: SimulationRun,
): Promise<BenchmarkResult[]> {
  const view = buildTimelineView(run);
  const times: [number, number][] = [];
  for (let i = -20; i < ROUNDS; i++) {
    const pair: [number, number] = [
      await measureMs(async () => convertSvgToPng(await renderLayoutSvg(layoutDesignRun(design)))),
      await measureMs(async () => convertSvgToPng(await renderLayoutSvg(layoutTimeline(view)))),
    ];
    if (i >= 0) times.push(pair);
  }
  const ratio = computeUpperMedian(times.map(([a, b]) => a / b));
  return [
    {
      name: `render a design of ${design.boxes.length} components to PNG, median`,
      value: computeUpperMedian(times.map(([a]) => a)),
      unit: 'ms',
    },
    {
      name: `design render time relative to a timeline of ${view.messages.length} messages`,
      value: ratio,
      unit: 'x',
      target: 'at most 1',
      ok: ratio <= 1,
    },
  ];
}

async function measureVegaOverhead(name: string, layout: () => DiagramLayout): Promise<BenchmarkResult[]> {
  const svg = await renderLayoutSvg(layout());
  const totalTimes: number[] = [];
  const sharpTimes: number[] = [];
  for (let i = -30; i < ROUNDS; i++) {
    const totalMs = await measureMs(async () => convertSvgToPng(await renderLayoutSvg(layout())));
    const sharpMs = await measureMs(() => convertSvgToPng(svg));
    if (i < 0) continue;
    totalTimes.push(totalMs);
    sharpTimes.push(sharpMs);
  }
  // Ratios are computed per pair so that background load cancels out.
  const ratio = computeUpperMedian(totalTimes.map((ms, i) => ms / getElementOrThrow(sharpTimes, i)));
  return [
    {
      name: `render ${name} to PNG, median`,
      value: computeUpperMedian(totalTimes),
      unit: 'ms',
    },
    {
      name: `rasterize the same SVG with sharp alone, ${name}, median`,
      value: computeUpperMedian(sharpTimes),
      unit: 'ms',
    },
    {
      name: `render time relative to sharp alone, ${name}`,
      value: ratio,
      unit: 'x',
      target: 'at most 1.25',
      ok: ratio <= 1.25,
    },
  ];
}

async function measureThroughput(renderSeed: (seed: number) => Promise<unknown>): Promise<BenchmarkResult[]> {
  for (let seed = 1; seed <= 8; seed++) await renderSeed(seed);
  const timerDelays: number[] = [];
  let due = performance.now() + 10;
  const timer = setInterval(() => {
    const now = performance.now();
    timerDelays.push(Math.max(0, now - due));
    due = now + 10;
  }, 10);
  let next = 1000;
  const before = process.cpuUsage();
  const elapsedMs = await measureMs(() =>
    Promise.all(
      Array.from({ length: CONCURRENT_REQUESTS }, async () => {
        while (next < 1000 + IMAGE_COUNT) await renderSeed(next++);
      }),
    ),
  );
  clearInterval(timer);
  const used = process.cpuUsage(before);
  const rate = (IMAGE_COUNT * 1000) / elapsedMs;
  const p99 = timerDelays.sort((a, b) => a - b)[Math.floor(timerDelays.length * 0.99)] ?? 0;
  return [
    {
      name: 'images simulated and rendered by the worker pool, uncached',
      value: rate,
      unit: '/s',
      target: 'at least 25 on 2 cores',
      ok: rate >= 25,
    },
    {
      name: 'CPU time per image, all threads (two cores provide 2,000 ms per second)',
      value: (used.user + used.system) / 1000 / IMAGE_COUNT,
      unit: 'ms',
    },
    {
      name: 'delay of a 10 ms main-thread timer while rendering, p99',
      value: p99,
      unit: 'ms',
      target: 'at most 20',
      ok: p99 <= 20,
    },
  ];
}

async function measureAnimation(run: SimulationRun): Promise<BenchmarkResult[]> {
  const times: number[] = [];
  let bytes = 0;
  for (let i = 0; i < 8; i++)
    times.push(
      await measureMs(async () => {
        bytes = (await renderTimelineGif(run)).bytes.length;
      }),
    );
  const ms = computeUpperMedian(times.slice(3));
  const kB = bytes / 1000;
  return [
    {
      name: `animation of ${GIF_FRAME_COUNT} frames, median`,
      value: ms,
      unit: 'ms',
      target: 'at most 300',
      ok: ms <= 300,
    },
    { name: 'animation size', value: kB, unit: 'kB', target: 'at most 200', ok: kB <= 200 },
  ];
}

async function measureMs(work: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await work();
  return performance.now() - started;
}
