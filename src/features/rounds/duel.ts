import type { Scenario, SimulationRun } from '@quorum/sim';
import {
  createRunConfig,
  formatVirtualTime,
  getEventsOfKind,
  type SimulationOptions,
  shuffleList,
  simulate,
} from '@quorum/sim';
import { type FaultOption, listInjectableFaults, withInjectedFault } from '@quorum/sim/exploration';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { type PuzzleOption, pickShortSeed, type RoundPuzzle } from './puzzle.ts';

/** The step limit is low because the run is repeated for every fault. */
const MAX_STEPS = 3000;
/** This many operations must follow the fault, so that there is something to disrupt. */
const MIN_REMAINING_OPERATIONS = 4;
/** This is the capacity of one select menu. */
const MAX_FAULT_OPTIONS = 25;

/**
 * Builds a duel from a healthy run by trying every fault that is possible at one moment. The choice must
 * matter, so a run qualifies only if at most a third of the faults tie for best.
 */
export function createWorstFaultPuzzle(
  scenario: Scenario,
  random: () => number,
  limits: SimulationOptions,
): RoundPuzzle | undefined {
  for (const [name, preset] of shuffleList(Object.entries(scenario.presets), random)) {
    if (preset.mutant) continue;
    const runConfig = createRunConfig(scenario, name, {
      seed: pickShortSeed(random),
      settings: preset.faults ? { faults: 'none' } : {},
    });
    const baseline = simulate(scenario, runConfig, { ...limits, stepLimit: MAX_STEPS });
    const until =
      baseline.truncationReason || baseline.verdicts.some((v) => !v.holds)
        ? undefined
        : chooseFaultTime(baseline);
    if (until === undefined) continue;
    const options = scoreFaultOptions(baseline, until, limits);
    const best = options.filter(({ credit }) => credit === 1);
    if (best.length === 0 || best.length > options.length / 3) continue;
    return {
      kind: 'duel',
      subject: scenario.id,
      scene: { runConfig, until },
      prompt: `**${scenario.title}**${formatSettings(baseline)} is healthy at ${formatVirtualTime(until)}. Each player picks **one fault** to inject into their own copy of this run. The longest outage wins, measured by how long a client retries without success. Violating a safety property beats any outage.`,
      options,
      explanation: `Without a fault, the longest client wait is ${formatVirtualTime(findLongestClientOutage(baseline, until).us)}. The run ends at ${formatVirtualTime(baseline.durationUs)}. The best of the ${options.length} faults was **${getElementOrThrow(best, 0).text}** (${getElementOrThrow(best, 0).outcome}).`,
    };
  }
  return undefined;
}

/**
 * Returns the time at which a quarter of the operations have succeeded, in microseconds rounded up to a whole
 * millisecond. Returns undefined if too few operations follow or the time is outside the diagram.
 */
function chooseFaultTime(run: SimulationRun): number | undefined {
  const successes = getEventsOfKind(run, 'return').filter(({ outcome }) => outcome === 'ok');
  const at = Math.ceil((successes[successes.length >> 2]?.at ?? 0) / 1000) * 1000;
  const { from = 0, to = run.durationUs } = run.scenario.presentation.window?.(run) ?? {};
  return at > from && at < to && successes.filter((one) => one.at > at).length >= MIN_REMAINING_OPERATIONS
    ? at
    : undefined;
}

/** Lists the options that the preset overrides, because they determine the effect of a fault. */
function formatSettings({ scenario, runConfig }: SimulationRun): string {
  const settings = Object.entries(
    requireDefined(scenario.presets[runConfig.preset], 'the preset').settings ?? {},
  )
    .filter(([name]) => scenario.params[name]?.choices)
    .map(([name, value]) => `${name}: ${value === true ? 'on' : value === false ? 'off' : value}`);
  return settings.length > 0 ? ` (${settings.join(', ')})` : '';
}

function scoreFaultOptions(baseline: SimulationRun, at: number, limits: SimulationOptions): PuzzleOption[] {
  const clients = new Set(getEventsOfKind(baseline, 'invoke').map(({ process }) => process));
  // Stopping a client that measures the outage does not count as causing one.
  const sparesClients = ({ interventions }: FaultOption) =>
    !interventions.some(({ nodes, groups }) => (nodes ?? groups?.[0])?.some((node) => clients.has(node)));
  const faultOptions = listInjectableFaults(baseline, at, ['crash', 'reboot', 'isolate', 'lose'])
    .filter(sparesClients)
    .slice(0, MAX_FAULT_OPTIONS);
  const runs = faultOptions.map((faultOption) => {
    const run = simulate(baseline.scenario, withInjectedFault(baseline.runConfig, faultOption), limits);
    const violation = run.verdicts.find((v) => v.kind === 'always' && !v.holds);
    return { move: faultOption, runConfig: run.runConfig, violation, ...findLongestClientOutage(run, at) };
  });
  // A wait of up to twice the healthy run's longest wait is not an outage.
  const outageThresholdUs = 2 * findLongestClientOutage(baseline, at).us;
  const longest = Math.max(...runs.map(({ us }) => us));
  const maxOutageCredit = runs.some(({ violation }) => violation) ? 0.8 : 1;
  return runs.map(({ move: faultOption, runConfig, violation, us, endUs }) => ({
    text: faultOption.title,
    move: faultOption,
    credit: violation ? 1 : us > outageThresholdUs ? (maxOutageCredit * us) / longest : 0,
    outcome: violation
      ? `violates “${violation.property}”${violation.isGuaranteed ? '' : ', which this configuration doesn’t guarantee'}`
      : us > outageThresholdUs
        ? `causes an outage of ${formatVirtualTime(us)}`
        : 'no outage',
    scene: {
      runConfig,
      headline: faultOption.title,
      to: baseline.durationUs,
      ...(!violation &&
        us > outageThresholdUs && {
          span: { from: endUs - us, to: endUs, label: `${formatVirtualTime(us)} outage` },
        }),
    },
  }));
}

/**
 * Finds the longest time after `from` that one client kept trying without success, in microseconds rounded to
 * a millisecond. It lasts from the first attempt until the next success, the last failure, or the end of the
 * run if the client is still waiting.
 */
export function findLongestClientOutage(
  { events, durationUs }: Pick<SimulationRun, 'events' | 'durationUs'>,
  from: number,
) {
  const clientByOperation = new Map<number, string>();
  const waitingSince = new Map<string, number>();
  let longest = { us: 0, endUs: from };
  const recordWait = (client: string, until: number) => {
    const us = Math.round((until - (waitingSince.get(client) ?? until)) / 1000) * 1000;
    if (us > longest.us) longest = { us, endUs: until };
  };
  for (const event of events) {
    if (event.kind === 'invoke') {
      clientByOperation.set(event.op, event.process);
      if (!waitingSince.has(event.process)) waitingSince.set(event.process, Math.max(from, event.at));
    }
    if (event.kind !== 'return') continue;
    const client = clientByOperation.get(event.op);
    if (client === undefined) continue;
    clientByOperation.delete(event.op);
    recordWait(client, event.at);
    if (event.outcome === 'ok') waitingSince.delete(client);
  }
  for (const client of clientByOperation.values()) recordWait(client, durationUs);
  return longest;
}
