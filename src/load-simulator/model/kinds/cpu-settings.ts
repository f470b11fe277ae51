import type { DistributionSampler } from '@quorum/sim';
import { intParam, numberParam } from '@quorum/sim';
import { formatDuration } from '@quorum/util';
import type { ComponentSetting, DerivedSetting } from '../kind.ts';
import type { QueueingStationSpec } from '../mechanisms/station.ts';
import { toCapacityCpuSpec } from './capacity-settings.ts';

/** We assume this size for the kinds that the catalog doesn't have. */
const DEFAULT_CORES = 2;

interface CpuSettings {
  readonly cores: number;
  readonly cpuTime: number;
  readonly writeCpuTime?: number;
  readonly processingTime: DistributionSampler;
  readonly capacity?: number;
}

export const defineCoresSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: intParam({
    description: `the number of CPU cores per instance${defaultValue === 0 ? ' (CPU is modeled only if you give this or a CPU time)' : ''}`,
    unit: 'cores',
    default: defaultValue,
    min: Math.min(1, defaultValue),
    max: 256,
  }),
  phrase: '# vCPUs',
});

/** @param per What the time is spent on, such as `request`. */
export const defineCpuTimeSetting = (defaultValue: number, per: string): ComponentSetting<number> => ({
  param: numberParam({
    description: `how much of the processing time per ${per} is spent on a core and not waiting${defaultValue === 0 ? ' (0 means all of it, if vCPUs are given)' : ''}`,
    unit: 'ms',
    default: defaultValue,
    min: 0,
    max: 3_600_000,
  }),
  phrase: '# of CPU',
});

/** The CPU time of a write, for the kinds in which it differs from that of a read. */
export const WRITE_CPU_TIME_SETTING: ComponentSetting<number> = {
  param: numberParam({
    description: 'the CPU time per write (0 means the same share of the processing time as for a read)',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 3_600_000,
  }),
  phrase: 'writes use # of CPU',
};

/** Returns the CPU model for a kind in which it is optional, or `undefined` if the design leaves it out. */
export const toOptionalCpuSpec = (
  { cores, cpuTime, writeCpuTime = 0, capacity = 0 }: CpuSettings,
  defaultCores = DEFAULT_CORES,
): QueueingStationSpec['cpu'] =>
  capacity > 0 || cores + cpuTime + writeCpuTime === 0
    ? toCapacityCpuSpec(capacity, cores)
    : {
        cores: cores || defaultCores,
        ...(cpuTime > 0 && { timeMs: cpuTime }),
        ...(writeCpuTime > 0 && { writeTimeMs: writeCpuTime }),
      };

/** Says what was filled in if a design gives only the cores or only the CPU time. */
export function describeCpuAssumptions(
  name: string,
  { cores, cpuTime, processingTime, capacity = 0 }: CpuSettings,
  defaultCores = DEFAULT_CORES,
): string[] {
  if (capacity > 0) return [];
  if (cores > 0 && cpuTime === 0)
    return [
      `All of the processing time of \`${name}\` (${formatDuration(processingTime.mean)}) is assumed to be CPU time. If part of it is waiting, add a setting such as \`1 ms of CPU\`.`,
    ];
  return cores === 0 && cpuTime > 0
    ? [`\`${name}\` is assumed to have ${defaultCores} vCPUs per instance.`]
    : [];
}

/** An author who gives only the CPU time does not mean that each request also waits for the default time. */
export const deriveWorkFromCpuTime = ({ cpuTime }: Partial<CpuSettings>): readonly DerivedSetting[] =>
  cpuTime ? [[`${cpuTime} ms`, 'only its CPU time is stated']] : [];

/**
 * Checks whether a line says how fast its component is. Such a line describes a different workload than the catalog
 * does, so the catalog's CPU figures must not limit it.
 */
export const isSpeedStated = ({ processingTime, cpuTime, capacity }: Partial<CpuSettings>): boolean =>
  Boolean(processingTime || cpuTime || capacity);

/** A stated capacity sets the CPU time, so the two cannot both apply. */
export function findIneffectiveCpuTime({
  capacity = 0,
  writeCpuTime,
}: Pick<CpuSettings, 'capacity' | 'writeCpuTime'>) {
  const reason = 'its capacity per instance is stated';
  return capacity > 0 ? { cpuTime: reason, ...(writeCpuTime !== undefined && { writeCpuTime: reason }) } : {};
}
