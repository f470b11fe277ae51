/** Evaluates the targets that are about failures: `survives`, RTO and RPO. */
import { formatDesignDuration, formatFractionAsPercent, getElementOrThrow } from '@quorum/util';
import {
  type Design,
  type DesignFault,
  type FailureTarget,
  isFailureTarget,
  type LossScope,
} from '../model/design.ts';
import { listHostingRegions, listZonesPaddedWithDefaults } from '../model/regions.ts';
import { formatZoneOrRegion } from '../model/wording.ts';
import { isReplicationCall } from '../model/write-paths.ts';
import { findFailedInstances } from '../simulation/fault-injector.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { type CompiledDesign, compileDesignForEngine } from '../simulation/plan.ts';
import { collectDesignDoubts } from './doubts.ts';
import { describeDataLosses, findDurabilityDoubt, listDataLosses } from './durability.ts';
import { computeSuccessRate } from './summary.ts';
import {
  applyDesignDoubts,
  combineTargetChecks,
  type DesignTargetResult,
  type TargetCheck,
} from './targets.ts';
import {
  type DesignTrialOptions,
  getTotalRequestRate,
  type MultiSeedDesignTrial,
  runMultiSeedDesignTrial,
  TRIAL_SEED_COUNT,
} from './trial.ts';
import { applyUnstoredWrites } from './unstored-writes.ts';

/** Without an availability target of its own, a design must answer this share of requests after a loss. */
const MIN_SUCCESS_RATE = 0.99;
/** The loss happens this long after the start of the run. */
const LOSS_TIME_MS = 10_000;
/** The period after recovery is measured for this many requests, within these bounds in seconds. */
const OBSERVATION = { requests: 4000, minSeconds: 10, maxSeconds: 120 };

/** Something that can be lost, such as `zone a`. */
interface InfrastructureLoss {
  readonly name: string;
  readonly fault: DesignFault;
}

/** A check with a measure of how bad the loss was, which selects the loss to report. */
interface LossCheck extends TargetCheck {
  readonly severity: number;
}

/** Runs a trial and evaluates every target, including those about failures, which need extra runs. */
export function runTrialForAllTargets(design: Design, options: DesignTrialOptions): MultiSeedDesignTrial {
  const trial = runMultiSeedDesignTrial(design, options);
  const targets = design.targets.filter(isFailureTarget);
  if (targets.length === 0) return trial;
  const experiment = new LossExperiment(trial, options);
  const results = applyUnstoredWrites(
    compileDesignForEngine(design),
    trial.runs[0],
    targets.map((target) => experiment.evaluate(target)),
  );
  const doubts = collectDesignDoubts(design, trial.runs);
  return { ...trial, targetResults: [...trial.targetResults, ...applyDesignDoubts(design, results, doubts)] };
}

/**
 * Simulates losses and shares the runs between targets. Each run lasts until the design has recovered and then
 * measures a short period, so its length does not depend on the duration that the user chose.
 */
class LossExperiment {
  readonly #baseline: MultiSeedDesignTrial;
  readonly #options: DesignTrialOptions;
  readonly #plan: CompiledDesign;
  readonly #trials = new Map<string, MultiSeedDesignTrial>();

  constructor(baseline: MultiSeedDesignTrial, options: DesignTrialOptions) {
    this.#baseline = baseline;
    this.#options = options;
    this.#plan = compileDesignForEngine(baseline.design);
  }

  /** Simulates each loss once. If the design withstands them all, the worst is repeated under every seed. */
  evaluate(target: FailureTarget): DesignTargetResult {
    const { design, faults } = this.#baseline;
    const { seed, seedCount = TRIAL_SEED_COUNT } = this.#options;
    const outage = faults.find(({ effect }) => effect.kind === 'kill' || effect.kind === 'lose-zone');
    const usesInjectedFault = target.kind !== 'survives' && outage !== undefined;
    const scopes = target.kind === 'survives' ? [target.loss] : listRecoveryScopes(design);
    if (!usesInjectedFault && scopes.includes('region') && listHostingRegions(design).length < 2)
      return combineTargetChecks(target, [{ isMet: false, observed: 'the design runs in only one Region' }]);
    const losses = usesInjectedFault
      ? [
          {
            name: outage.effect.kind === 'kill' ? outage.effect.component : describeZoneFault(outage),
            fault: outage,
          },
        ]
      : scopes.flatMap((scope) => this.#listLosses(scope));
    const check = (loss: InfrastructureLoss, runSeed: number) =>
      checkLoss(target, loss.name, this.#simulate(loss, runSeed));
    let worst: { readonly loss: InfrastructureLoss; readonly first: LossCheck } | undefined;
    for (const loss of losses) {
      const first = check(loss, seed);
      if (!first.isMet && first.doubt === undefined)
        return { ...combineTargetChecks(target, [first]), failedLoss: loss.fault };
      const isWorse =
        worst === undefined || first.doubt !== undefined || first.severity > worst.first.severity;
      if (isWorse && worst?.first.doubt === undefined) worst = { loss, first };
    }
    if (worst === undefined)
      return combineTargetChecks(target, [
        { isMet: true, observed: `the design has no ${scopes.join(' or ')} that can fail` },
      ]);
    const { loss } = worst;
    return combineTargetChecks(
      target,
      Array.from({ length: seedCount }, (_, i) => check(loss, seed + i)),
    );
  }

  #simulate({ name, fault }: InfrastructureLoss, seed: number): MultiSeedDesignTrial {
    const { design, faults } = this.#baseline;
    const key = `${seed} ${name}`;
    const { requests, minSeconds, maxSeconds } = OBSERVATION;
    const trial =
      this.#trials.get(key) ??
      runMultiSeedDesignTrial(design, {
        ...this.#options,
        seed,
        seedCount: 1,
        seconds: Math.min(maxSeconds, Math.max(minSeconds, requests / getTotalRequestRate(design))),
        faults: faults.includes(fault) ? faults : [...faults, fault],
        awaitsRecoveryFrom: fault,
      });
    this.#trials.set(key, trial);
    return trial;
  }

  /** Lists the losses that can matter. Managed services and components without traffic have no instance to lose. */
  #listLosses(scope: LossScope): readonly InfrastructureLoss[] {
    const plan = this.#plan;
    const createLoss = (name: string, effect: DesignFault['effect']): InfrastructureLoss => ({
      name,
      fault: { atMs: LOSS_TIME_MS, durationMs: Number.POSITIVE_INFINITY, effect },
    });
    const loseLocation = (zone: string) => createLoss(formatZoneOrRegion(zone), { kind: 'lose-zone', zone });
    if (scope === 'region') return listHostingRegions(plan.design).map(loseLocation);
    if (scope === 'zone')
      return removeMilderLosses(plan, listZonesPaddedWithDefaults(plan.design).map(loseLocation));
    return this.#baseline.runs[0].components
      .filter(
        ({ name, requestCount }) =>
          requestCount > 0 && !getElementOrThrow(plan.stations, plan.findComponent(name)).isManaged,
      )
      .map(({ name }) =>
        createLoss(`one instance of ${name}`, { kind: 'kill', component: name, instances: 1 }),
      );
  }
}

const describeZoneFault = ({ effect }: DesignFault): string =>
  effect.kind === 'lose-zone' ? formatZoneOrRegion(effect.zone) : '';

/**
 * RTO and RPO apply to the losses that the design claims to survive. If it names none, they apply to losing an
 * instance, a zone and, if it has several, a Region.
 */
function listRecoveryScopes(design: Design): readonly LossScope[] {
  const claimed = design.targets.flatMap((target) => (target.kind === 'survives' ? [target.loss] : []));
  if (claimed.length > 0) return claimed;
  return listHostingRegions(design).length > 1 ? ['region', 'zone', 'instance'] : ['zone', 'instance'];
}

/**
 * Drops each loss that takes down no more of any component than an earlier one does. The first zone has every
 * component's first instance, so a design that is spread evenly needs only one run.
 */
function removeMilderLosses(
  plan: CompiledDesign,
  losses: readonly InfrastructureLoss[],
): readonly InfrastructureLoss[] {
  const damages = losses.map(({ fault }) => findFailedInstances(plan, fault.effect));
  return losses.filter((_, i) => {
    const damage = [...getElementOrThrow(damages, i)];
    const isCoveredBy = (other: ReadonlyMap<number, readonly number[]>) =>
      damage.every(([component, instances]) => (other.get(component)?.length ?? 0) >= instances.length);
    return damage.length > 0 && !damages.slice(0, i).some(isCoveredBy);
  });
}

function checkLoss(target: FailureTarget, lossName: string, trial: MultiSeedDesignTrial): LossCheck {
  const [run] = trial.runs;
  const after = `after losing ${lossName}`;
  if (target.kind === 'rpo') return checkRecoveryPoint(target.ms, after, run);
  const { outageMs = 0, isCutShort = false } = run.recovery ?? {};
  const lastingOutage = findLastingOutage(trial);
  if (lastingOutage !== undefined)
    return {
      isMet: false,
      severity: Number.POSITIVE_INFINITY,
      observed: `${lastingOutage} ${after}, and it did not recover`,
      ...(isCutShort &&
        (target.kind === 'survives' || target.ms > outageMs) && {
          doubt: 'failover takes longer than a run can last',
        }),
    };
  const outage = `${outageMs === 0 ? 'there was no outage' : `the outage lasted ${formatDesignDuration(outageMs)}`} ${after}`;
  if (target.kind === 'rto')
    return {
      isMet: outageMs <= target.ms,
      severity: outageMs,
      observed: outage,
      measured: { value: outageMs, unit: 'ms' },
    };
  const missed = trial.targetResults.find(
    (result) =>
      !result.isMetAsSimulated &&
      result.target.kind !== 'cost' &&
      (result.measured !== undefined || !result.isInDoubt),
  );
  return {
    isMet: missed === undefined,
    severity: outageMs,
    observed:
      missed === undefined
        ? `${outage}, and availability was ${formatFractionAsPercent(computeSuccessRate(run))} afterward`
        : `${outage}, but then the design missed its ${missed.description}: ${missed.observed}`,
  };
}

/** Describes how requests or background work are still failing in the period after failover, if they are. */
function findLastingOutage({ design, runs: [run], targetResults }: MultiSeedDesignTrial): string | undefined {
  const successRate = computeSuccessRate(run);
  const availability = targetResults.filter(({ target }) => target.kind === 'availability');
  const isAvailable =
    successRate >= MIN_SUCCESS_RATE ||
    (availability.some(({ target }) => !('scope' in target)) &&
      availability.every(({ isMetAsSimulated }) => isMetAsSimulated));
  if (!isAvailable || run.abortReason !== undefined)
    return `availability was ${formatFractionAsPercent(successRate)}`;
  for (const [i, { from, to, firstAttempts, succeeded }] of run.calls.entries())
    if (
      getElementOrThrow(design.calls, i).async &&
      succeeded < firstAttempts / 2 &&
      !isReplicationCall(design, getElementOrThrow(design.calls, i))
    )
      return `background work from ${from} to ${to} kept failing`;
  const stalled = run.components.find(({ name, series: { oldestVisibleAgeMs } }) => {
    const growthMs = (oldestVisibleAgeMs.at(-1) ?? 0) - (oldestVisibleAgeMs[0] ?? 0);
    return growthMs > Math.max(1000, run.seconds * 50) && design.calls.some(({ from }) => from === name);
  });
  return stalled && `the backlog in ${stalled.name} kept growing`;
}

function checkRecoveryPoint(limitMs: number, after: string, run: DesignRunMetrics): LossCheck {
  const losses = listDataLosses(run);
  if (losses.length === 0) {
    const doubt = findDurabilityDoubt(run);
    return doubt === undefined
      ? { isMet: true, severity: 0, observed: `no acknowledged write was lost ${after}` }
      : { isMet: true, severity: 0, observed: 'durability was not tested', doubt };
  }
  const spanMs = Math.max(...losses.map((loss) => loss.spanMs));
  const extent = Number.isFinite(spanMs)
    ? `${formatDesignDuration(spanMs)} of data`
    : 'all of the data stored there';
  return {
    isMet: limitMs > 0 && spanMs <= limitMs,
    severity: spanMs,
    observed: `${after}, the design ${describeDataLosses(losses)} (${extent})`,
  };
}
