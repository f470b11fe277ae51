import { estimateMonthlyCost, HOURS_PER_MONTH, type MonthlyCostEstimate } from '@quorum/sim/aws/cost';
import type { NonEmptyArray } from '@quorum/util';
import { SECONDS_PER_HOUR } from '@quorum/util';
import { clamp } from 'es-toolkit/math';
import { BudgetExhaustedError } from '../../infra/workers/errors.ts';
import { type Design, type DesignComponent, type DesignFault, getDesignComponent } from '../model/design.ts';
import type { ComponentKind, ComponentSettingDefinitions, MonthlyUsageTotals } from '../model/kind.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { type DataTransferRate, listDataTransferRates } from '../simulation/data-transfer.ts';
import { DesignSimulation } from '../simulation/index.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { compileDesignForEngine } from '../simulation/plan.ts';
import {
  getMaxWarmUpSeconds,
  getSecondsForSchedule,
  normalizeRunForBilling,
  sumRequestRates,
} from './changing-traffic.ts';
import { collectDesignDoubts } from './doubts.ts';
import {
  applyRunLengthDoubts,
  getSecondsForFailover,
  getSecondsForScaling,
  getSecondsForTimers,
} from './run-length.ts';
import { rejectUnstableResults } from './stability.ts';
import { applyDesignDoubts, type DesignTargetResult, evaluateDesignTargets } from './targets.ts';

/** A target counts as met only if it is met under this many consecutive seeds. */
const TRIAL_SEED_COUNT = 5;

/** The runs of one design under several seeds, with the result for each target. */
export interface MultiSeedDesignTrial {
  readonly design: Design;
  readonly faults: readonly DesignFault[];
  /** The first run is the one shown to the user. */
  readonly runs: NonEmptyArray<DesignRunMetrics>;
  readonly targetResults: readonly DesignTargetResult[];
  readonly cost: MonthlyCostEstimate;
}

export interface DesignTrialOptions {
  readonly seed: number;
  readonly faults?: readonly DesignFault[];
  /** The number of seconds to simulate. The default comes from `chooseSimulationSeconds` and grows if the run ends while autoscaling is adding instances. */
  readonly seconds?: number;
  /** The number of seeds, at least one. The default is `TRIAL_SEED_COUNT`. */
  readonly seedCount?: number;
  /**
   * This is polled every few milliseconds. If it returns true, the trial throws `BudgetExhaustedError`.
   */
  shouldAbort?(): boolean;
}

/** A run is extended for autoscaling up to this many requests or this many seconds, whichever is longer. */
const SCALING_BUDGET_REQUESTS = 500_000;
const MIN_SCALING_BUDGET_SECONDS = 240;

/** The number of events processed between two checks of the time budget. */
const EVENTS_PER_SLICE = 20_000;

/**
 * Simulates a design under several seeds and evaluates its targets.
 *
 * @throws InvalidInputError if a run would have too many requests to simulate.
 * @throws BudgetExhaustedError if `options.shouldAbort` returns true.
 */
export function runMultiSeedDesignTrial(design: Design, options: DesignTrialOptions): MultiSeedDesignTrial {
  const { seed, seedCount = TRIAL_SEED_COUNT, shouldAbort } = options;
  const { faults: injected = [] } = options;
  const faults = [...(design.faults ?? []), ...injected];
  let seconds = options.seconds ?? chooseSimulationSeconds(design, faults);
  // The warm-up is a tenth of the run, but is shortened so that no fault ends before measuring starts.
  const warmUpLimits = faults
    .filter(({ atMs, durationMs }) => atMs > 0 && Number.isFinite(durationMs))
    .map(({ atMs }) => atMs / 2000);
  const warmUpSeconds = Math.min(seconds / 10, getMaxWarmUpSeconds(design), ...warmUpLimits);
  const simulationPlan = compileDesignForEngine(design);
  const simulate = (runSeed: number) => {
    const simulation = new DesignSimulation(simulationPlan, {
      seed: runSeed,
      seconds,
      warmUpSeconds,
      faults,
    });
    while (!simulation.advance(EVENTS_PER_SLICE)) if (shouldAbort?.()) throw new BudgetExhaustedError();
    return simulation.getMetrics();
  };
  let firstRun = simulate(seed);
  if (options.seconds === undefined) {
    const maxSeconds = Math.max(
      MIN_SCALING_BUDGET_SECONDS,
      SCALING_BUDGET_REQUESTS / getTotalRequestRate(design),
    );
    for (
      let needed = getSecondsForScaling(firstRun);
      needed > seconds && needed <= maxSeconds;
      needed = getSecondsForScaling(firstRun)
    ) {
      seconds = needed;
      firstRun = simulate(seed);
    }
  }
  const runs: MultiSeedDesignTrial['runs'] = [
    firstRun,
    ...Array.from({ length: seedCount - 1 }, (_, i) => simulate(seed + i + 1)),
  ];
  const billedRun = normalizeRunForBilling(design, firstRun);
  const cost = extrapolateMonthlyCost(
    design,
    billedRun.components,
    listDataTransferRates(design, billedRun),
    seconds,
  );
  const measured = rejectUnstableResults(
    design,
    faults,
    runs,
    evaluateDesignTargets(design.targets, runs, cost.dollars),
  );
  return {
    design,
    faults,
    runs,
    targetResults: applyDesignDoubts(
      design,
      applyRunLengthDoubts(simulationPlan, faults, firstRun, measured),
      collectDesignDoubts(design, runs),
    ),
    cost,
  };
}

/** The 99th percentile is fairly stable after this many requests. */
const TARGET_REQUEST_COUNT = 60_000;
/** A run is extended for slow jobs and periodic bursts up to this many requests. */
const MAX_TIMER_REQUESTS = 200_000;

/** Chooses a duration that yields stable percentiles, lets queues fill and covers every fault, failover, spike and slow job. */
export function chooseSimulationSeconds(design: Design, faults: readonly DesignFault[]): number {
  const baseSeconds = clamp(TARGET_REQUEST_COUNT / getTotalRequestRate(design), 20, 120);
  const ends = faults.map(
    ({ atMs, durationMs }) => (Number.isFinite(durationMs) ? atMs + durationMs * 1.5 : atMs * 2) / 1000,
  );
  const failoverSeconds =
    faults.length > 0 ? getSecondsForFailover(compileDesignForEngine(design), faults) : 0;
  const timerSeconds = Math.min(
    getSecondsForTimers(design),
    MAX_TIMER_REQUESTS / getTotalRequestRate(design),
  );
  return Math.ceil(
    Math.max(baseSeconds, failoverSeconds, timerSeconds, getSecondsForSchedule(design), ...ends),
  );
}

/** Returns the requests per second that all clients send together, before spikes, ramps and peaks. */
const getTotalRequestRate = (design: Design): number => sumRequestRates(design, () => 1);

/** Returns, for each sampling interval, the monthly cost in US dollars at that interval's usage. */
export function estimateMonthlyCostSeries(design: Design, run: DesignRunMetrics): number[] {
  const { components, sampleTimesMs, warmUpSeconds } = run;
  const transfers = listDataTransferRates(design, run);
  return sampleTimesMs.map((end, i) => {
    const usage = components.flatMap(({ name, series }) =>
      series.billableUsage[i] ? [{ name, billableUsage: series.billableUsage[i] }] : [],
    );
    return extrapolateMonthlyCost(
      design,
      usage,
      transfers,
      Math.max(1, end - (sampleTimesMs[i - 1] ?? warmUpSeconds * 1000)) / 1000,
    ).dollars;
  });
}

type ComponentUsage = Pick<DesignComponentMetrics, 'name' | 'billableUsage'>;

/** Estimates the cost of a month at the usage measured over `seconds`. */
function extrapolateMonthlyCost(
  design: Design,
  components: readonly ComponentUsage[],
  transfers: readonly DataTransferRate[],
  seconds: number,
): MonthlyCostEstimate {
  const scale = (HOURS_PER_MONTH * SECONDS_PER_HOUR) / seconds;
  return estimateMonthlyCost(
    components.flatMap((measured) => {
      const component = getDesignComponent(design, measured.name);
      const requests = (measured.billableUsage.requests ?? 0) * scale;
      const gigabytes = transfers
        .filter((transfer) => transfer.component === measured.name)
        .map(({ price, kilobytesPerRequest }) => [price, (requests * kilobytesPerRequest) / 1e6] as const);
      return [...listBilledUsage(component, measured, scale), ...gigabytes].map(([price, quantity]) => ({
        component: component.name,
        price,
        quantity,
      }));
    }),
  );
}

function listBilledUsage(
  { kind, settings }: DesignComponent,
  { billableUsage }: ComponentUsage,
  scale: number,
) {
  const month = Object.fromEntries(
    Object.entries(billableUsage).map(([resource, n]) => [
      resource,
      resource === 'instances' ? n : n * scale,
    ]),
  ) as MonthlyUsageTotals;
  // The cast is safe because the settings were parsed with this kind's own definitions.
  return (
    (componentKinds[kind] as unknown as ComponentKind<ComponentSettingDefinitions>).getBilledUsage?.(
      settings,
      month,
    ) ?? []
  );
}
