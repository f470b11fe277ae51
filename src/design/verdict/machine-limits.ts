/**
 * Keeps a design from meeting its SLOs on machines that do not exist. The notation accepts any concurrency and any
 * processing time, and it models CPUs only on request, so one small server can be given any throughput.
 */

import { formatCountWithNoun, formatRequestRate } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import { type Design, type DesignComponent, type DesignDoubt, getDesignComponent } from '../model/design.ts';
import type { ComponentKindId } from '../model/kinds/index.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { estimateUsualTraffic } from '../simulation/usual-traffic.ts';

/**
 * The most requests per second that the lab accepts from one core. These are our assumptions and not published
 * limits. They are several times the usual figures, and they only withhold a verdict and never slow down a run.
 */
const MAX_RATE_PER_CORE: Partial<Record<ComponentKindId, number>> = {
  service: 10_000,
  gateway: 10_000,
  websocket: 25_000,
  database: 10_000,
  cassandra: 10_000,
  search: 10_000,
  cache: 1_000_000,
};
/** We assume that a write to a relational database takes the CPU time of this many reads. */
const READS_PER_DATABASE_WRITE = 4;
/** We assume that one process gains nothing from more cores than this. */
const MAX_USEFUL_CORES = 64;

/** A component whose instances handled more than machines of their size can. */
interface OverloadedMachine {
  readonly component: DesignComponent;
  /** The requests per second at one instance. */
  readonly rate: number;
  /** The cores that an instance can use, and those that it would need. */
  readonly cores: number;
  readonly neededCores: number;
}

export const listOverloadedMachines = (design: Design, run: DesignRunMetrics): OverloadedMachine[] =>
  run.components.flatMap((metrics) => {
    const component = getDesignComponent(design, metrics.name);
    const { kind, settings, defaultedSettings } = component;
    const maxRatePerCore = MAX_RATE_PER_CORE[kind];
    // A gateway without a number of instances stands for a managed service.
    if (maxRatePerCore === undefined || (kind === 'gateway' && defaultedSettings.includes('instances')))
      return [];
    const { rate, cost } = estimateInstanceLoad(design, component, findPeakRatePerInstance(metrics, run));
    const neededCores = (rate * cost) / maxRatePerCore;
    const cores = kind === 'cache' ? 1 : Math.min(MAX_USEFUL_CORES, Number(settings.cores) || 2);
    return neededCores > cores ? { component, rate, cores, neededCores } : [];
  });

export function findMachineDoubts(
  design: Design,
  [run]: readonly DesignRunMetrics[],
): readonly DesignDoubt[] {
  if (run === undefined) return [];
  // Stores usually come last and are harder to scale, so their doubt is the one to report.
  return listOverloadedMachines(design, run)
    .toReversed()
    .map(({ component: { name, kind, settings }, rate, cores, neededCores }): DesignDoubt => {
      const isImpossible = kind === 'cache' || neededCores > MAX_USEFUL_CORES;
      const hasSize = Number(settings.cores) > 0;
      const machine = isImpossible
        ? 'any machine (spread the load over more of them)'
        : `a machine with ${hasSize ? '' : 'the assumed '}${formatCountWithNoun(cores, 'vCPU')} (add ${kind === 'database' ? 'shards' : 'instances'} or vCPUs)`;
      return {
        reason: `one instance of \`${name}\` handles ${formatRequestRate(rate)}, which is not realistic for ${machine}`,
        components: [name],
        affectsOnlyPasses: true,
        // A stated capacity implies a machine that is large enough, but the estimate still prices a small one.
        ...(!isImpossible && !hasSize && Number(settings.capacity) > 0 && { targets: ['cost'] }),
      };
    });
}

/** The peak is averaged over this many sampling intervals, so that chance does not decide it. */
const PEAK_INTERVALS = 5;

/** Returns the highest rate of successful requests during a run, divided evenly among the instances. */
function findPeakRatePerInstance({ series }: DesignComponentMetrics, { seconds }: DesignRunMetrics): number {
  const counts = series.billableUsage.map(
    ({ requests = 0, instances = 1 }, i) => (requests - (series.failed[i] ?? 0)) / Math.max(1, instances),
  );
  const peakCount = Math.max(0, ...counts.map((_, i) => sum(counts.slice(i, i + PEAK_INTERVALS))));
  return (peakCount / PEAK_INTERVALS) * (counts.length / seconds);
}

/** Returns the rate at the busiest kind of instance, and the CPU cost of its mean request in units of a read. */
function estimateInstanceLoad(
  design: Design,
  { name, kind, settings }: DesignComponent,
  meanRate: number,
): { readonly rate: number; readonly cost: number } {
  if (kind !== 'database') return { rate: meanRate, cost: 1 };
  const { reads, writes, unclassified } = estimateUsualTraffic(design, name);
  const writeShare =
    (writes + unclassified * (1 - Number(settings.reads))) / (reads + writes + unclassified || 1);
  const replicas = Number(settings.replicas);
  const shardRate = meanRate * (1 + replicas);
  if (replicas === 0 || settings.readFrom !== 'replicas')
    return { rate: shardRate, cost: 1 + writeShare * (READS_PER_DATABASE_WRITE - 1) };
  const primary = { rate: shardRate * writeShare, cost: READS_PER_DATABASE_WRITE };
  const replica = { rate: (shardRate * (1 - writeShare)) / replicas, cost: 1 };
  return primary.rate * primary.cost > replica.rate ? primary : replica;
}
