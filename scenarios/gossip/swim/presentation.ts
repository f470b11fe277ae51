import type { SimulationRun } from '@quorum/sim';
import { describeDurationDistribution, getFaultEvents, getViolationHeadline } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, getElementOrThrow } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { SwimMetrics } from './metrics.ts';
import type { SwimParams } from './params.ts';

const VIOLATION_HEADLINES = {
  'monotonic membership updates': 'A stale membership update overrides a newer one',
  'suspects get time to refute': 'False positive: a live member is declared dead',
  'membership convergence': 'The membership lists never converge',
};

/** Finds the first crash or pause of a member, which is the fault that the run illustrates. */
function findFirstCrashOrPause(
  run: SimulationRun<SwimParams>,
): { node: string; at: number; fault: 'crash' | 'pause' } | undefined {
  for (const event of run.events)
    if (event.kind === 'fault' && (event.fault === 'crash' || event.fault === 'pause'))
      return { node: getElementOrThrow(event.nodes, 0), at: event.at, fault: event.fault };
  return undefined;
}

export function formatSwimHeadline(run: SimulationRun<SwimParams, SwimMetrics>): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { false_positives: falsePositives, refutations, detected_ms: detected } = run.metrics;
  const failure = findFirstCrashOrPause(run);
  const slow = getFaultEvents(run, 'delay')[0];
  if (slow?.nodes[0]) {
    const suspicionCount = findEvents(run, 'update status').filter(
      (event) => event.node === slow.nodes[0] && event.status === 'suspect' && event.from === null,
    ).length;
    return falsePositives > 0
      ? `${slow.nodes[0]} is slow, which leads to ${formatCountWithNoun(falsePositives, 'false positive')}`
      : `${slow.nodes[0]} is slow, but no node is evicted despite ${formatCountWithNoun(suspicionCount, 'suspicion')}`;
  }
  // The branches below credit every false positive to the first node that failed.
  if (falsePositives > 0 && getFaultEvents(run, 'partition', 'cut').length > 0)
    return `A partition leads to ${formatCountWithNoun(falsePositives, 'false positive')}`;
  if (failure?.fault === 'pause') {
    if (falsePositives > 0)
      return `${failure.node} is only paused but is declared dead ${['once', 'twice'][falsePositives - 1] ?? `${falsePositives} times`}`;
    if (refutations > 0)
      return `${failure.node} pauses, refutes ${refutations} suspicion${refutations === 1 ? '' : 's'} and is never declared dead`;
    return `${failure.node}’s pause goes undetected`;
  }
  if (failure && detected !== undefined)
    return `${failure.node} crashes and is first declared dead after ${Math.round(detected)} ms`;
  if (failure) return `${failure.node} has crashed but has not been declared dead yet`;
  return falsePositives > 0
    ? `${falsePositives} live members declared dead`
    : 'Every member sees all the others as alive';
}

export function findSwimHighlightSpan(run: SimulationRun<SwimParams>) {
  const failure = findFirstCrashOrPause(run);
  if (!failure) return undefined;
  if (failure.fault === 'crash') {
    const to = findEvents(run, 'update status').find(
      ({ member, status, at }) => member === failure.node && status === 'dead' && at >= failure.at,
    );
    return (
      to && {
        from: failure.at,
        to: to.at,
        label: `${formatUsAsMs(to.at - failure.at)} until ${to.node} declares ${failure.node} dead`,
      }
    );
  }
  const statusChanges = findEvents(run, 'update status').filter((event) => event.member === failure.node);
  const accusation = statusChanges.find((event) => event.status !== 'alive');
  const recovery =
    accusation && statusChanges.find((event) => event.status === 'alive' && event.at > accusation.at);
  return accusation && recovery
    ? {
        from: accusation.at,
        to: recovery.at,
        label: `${formatUsAsMs(recovery.at - accusation.at)} until ${recovery.node} marks ${failure.node} alive again`,
      }
    : undefined;
}

/** Crops the timeline to two periods before the first failure and two after the last change. */
export function getSwimTimeWindow(run: SimulationRun<SwimParams>) {
  const failure = findFirstCrashOrPause(run);
  if (!failure) return undefined;
  const marginUs = run.params.period * 2000;
  let lastChangeAt = 0;
  for (const event of run.events)
    if (event.kind === 'state' || (event.kind === 'fault' && event.fault !== 'heal')) lastChangeAt = event.at;
  return { from: Math.max(0, failure.at - marginUs), to: Math.min(run.durationUs, lastChangeAt + marginUs) };
}

export const formatSwimFooter = (params: SwimParams): string =>
  `SWIM (2002): period ${params.period} ms, ${params.suspicion ? `suspicion timeout ${params.suspicionTimeout} ms` : 'no suspicion'}, ${params.helpers} indirect probes${params.lifeguard ? ', Lifeguard' : ''}. Latency ${describeDurationDistribution(params.latency.text)}.`;
