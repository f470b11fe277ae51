import { sum } from 'es-toolkit/math';
import type { Design, DesignCall, DesignComponent } from '../src/design/model/design.ts';
import { type ComponentKindId, componentKinds } from '../src/design/model/kinds/index.ts';
import { DesignSimulation, simulateDesign } from '../src/design/simulation/index.ts';
import { compileDesignForEngine } from '../src/design/simulation/plan.ts';
import { withComponentSettings } from '../src/design/text/changes.ts';
import { findMaxSustainableLoad } from '../src/design/verdict/load-test.ts';
import { getElementOrThrow, requireDefined } from '../src/lib/invariants.ts';
import type { ParamDefinition } from '../src/sim/params.ts';
import type { BenchmarkResult } from './result.ts';

/**
 * Builds a typical interview design: ten components and 7.5 visits per request, with timeouts, retries and
 * circuit breakers.
 */
export const createShopDesign = (rate: number): Design => {
  const createComponent = (
    name: string,
    kind: ComponentKindId,
    overrides: Record<string, string> = {},
  ): DesignComponent => {
    const settings = Object.entries<{ param: ParamDefinition<unknown> }>(componentKinds[kind].settings).map(
      ([id, { param }]) => [id, param.parse(overrides[id] ?? param.default, id)],
    );
    return { name, kind, settings: Object.fromEntries(settings), assumed: [] };
  };
  const createCall = (from: string, to: string, overrides: Partial<DesignCall> = {}): DesignCall => ({
    from,
    to,
    label: '',
    share: 1,
    times: 1,
    onMiss: false,
    async: false,
    together: false,
    timeout: 1000,
    retries: { maxRetries: 2, backoff: 50 },
    breaker: { opensAt: 0.5, rest: 5000 },
    idempotent: false,
    ...overrides,
  });
  return {
    title: 'Shop',
    components: [
      createComponent('people', 'client', { sends: `poisson:${rate}` }),
      createComponent('balancer', 'balancer'),
      createComponent('gateway', 'gateway', { instances: '4', limit: '100000' }),
      createComponent('shop', 'service', { instances: '12' }),
      createComponent('stock', 'service', { instances: '6', work: 'exp:4' }),
      createComponent('prices', 'service', { instances: '4', work: 'exp:3' }),
      createComponent('cache', 'cache', { instances: '8', work: 'exp:0.2' }),
      createComponent('orders', 'database', { connections: '200' }),
      createComponent('jobs', 'queue'),
      createComponent('workers', 'service', { instances: '8', work: 'exp:10' }),
    ],
    calls: [
      createCall('people', 'balancer'),
      createCall('balancer', 'gateway'),
      createCall('gateway', 'shop'),
      createCall('shop', 'stock'),
      createCall('shop', 'prices'),
      createCall('shop', 'cache'),
      createCall('shop', 'orders', { onMiss: true }),
      createCall('shop', 'jobs', { share: 0.2, async: true }),
      createCall('jobs', 'workers'),
    ],
    targets: [],
  };
};

/**
 * Reports the best of several warm single-core rounds. It measures CPU time because the machine may be
 * shared.
 */
export async function benchmarkDesignEngine(): Promise<BenchmarkResult[]> {
  const design = createShopDesign(5000);
  const measureVisitRate = () => {
    const before = process.cpuUsage();
    const measured = simulateDesign(design, { seed: 1, seconds: 8, warmUp: 0 });
    const { user, system } = process.cpuUsage(before);
    const visits = [...measured.components.map((c) => c.visits), ...measured.clients.map((c) => c.sent)];
    return sum(visits) / ((user + system) / 1e6);
  };
  const rates = Array.from({ length: 30 }, measureVisitRate);
  const best = Math.max(...rates);

  const [shortRunMb, longRunMb] = [measurePeakMemoryMb(design, 25), measurePeakMemoryMb(design, 250)];
  return [
    {
      name: '10 components: visits per CPU second',
      value: best,
      unit: '/s',
      target: '>= 2500000',
      ok: best >= 2_500_000,
    },
    {
      name: '10 components: visits per CPU second, median of 30 runs',
      value: getElementOrThrow(
        rates.sort((a, b) => a - b),
        15,
      ),
      unit: '/s',
    },
    measureCapacitySearch(300, 3),
    measureCapacitySearch(10_000, 15),
    {
      name: 'memory above idle, 125,000 requests',
      value: shortRunMb,
      unit: 'MB',
      target: '<= 50',
      ok: shortRunMb <= 50,
    },
    {
      name: 'memory with ten times the requests',
      value: longRunMb,
      unit: 'MB',
      target: '<= 50',
      ok: longRunMb <= 50,
    },
  ];
}

/** Returns how much memory a run holds at its peak, compared with idle. */
function measurePeakMemoryMb(design: Design, seconds: number): number {
  const getUsedBytes = () => process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers;
  global.gc?.();
  const idle = getUsedBytes();
  const running = new DesignSimulation(compileDesignForEngine(design), { seed: 1, seconds });
  let peakBytes = 0;
  while (!running.advance(200_000)) {
    global.gc?.();
    peakBytes = Math.max(peakBytes, getUsedBytes());
  }
  return (peakBytes - idle) / 2 ** 20;
}

/** Times the capacity search for a shop whose gateway allows 25% more than the offered load. */
function measureCapacitySearch(rate: number, maxSeconds: number): BenchmarkResult {
  const baseDesign = createShopDesign(rate);
  const design = withComponentSettings(
    baseDesign,
    requireDefined(
      baseDesign.components.find(({ kind }) => kind === 'gateway'),
      'the gateway',
    ),
    {
      limit: rate * 1.25,
    },
  );
  const before = process.cpuUsage();
  const found = findMaxSustainableLoad(
    { ...design, targets: [{ what: 'answered', share: 0.999 }] },
    { seed: 1 },
  );
  const { user, system } = process.cpuUsage(before);
  const value = (user + system) / 1e6;
  const name = `capacity search from ${rate}/s: found ${Math.round(found.maxPassingRate)}/s in ${found.runs} runs, ${found.seconds} simulated seconds`;
  return { name, value, unit: 's', target: `<= ${maxSeconds}`, ok: value <= maxSeconds };
}
