import { formatFractionAsPercent, getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { CallArrowView } from '../../../infra/render/architecture/view.ts';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { Design, DesignCall } from '../../model/design.ts';
import type { DesignCallMetrics, DesignRunMetrics } from '../../simulation/metrics.ts';
import { hasNotableFailureRate } from './boxes.ts';

/** An arrow is marked as failing when at least this share of its attempts fail. */
const FAILURE_RATE_THRESHOLD = 0.05;

interface CallGroup {
  readonly fromBoxIndex: number;
  readonly toBoxIndex: number;
  readonly calls: DesignCall[];
  readonly measured: DesignCallMetrics[];
}

/** Merges calls between two boxes into one arrow if their labels match. */
export function buildArrowViews({ components, calls }: Design, measured: DesignRunMetrics): CallArrowView[] {
  const groups = new Map<string, CallGroup>();
  calls.forEach((call, i) => {
    const fromBoxIndex = components.findIndex(({ name }) => name === call.from);
    const toBoxIndex = components.findIndex(({ name }) => name === call.to);
    const key = JSON.stringify([fromBoxIndex, toBoxIndex, call.label, call.async]);
    const group = groups.get(key) ?? { fromBoxIndex, toBoxIndex, calls: [], measured: [] };
    groups.set(key, group);
    group.calls.push(call);
    const callMetrics = measured.calls[i];
    if (callMetrics) group.measured.push(callMetrics);
  });
  const metricsByName = new Map(measured.components.map((part) => [part.name, part]));
  return [...groups.values()].map((group) =>
    buildArrowView(
      group,
      measured.seconds,
      hasNotableFailureRate(metricsByName.get(getElementOrThrow(group.calls, 0).to)),
    ),
  );
}

/** `isShownOnCallee` is true if the called box already reports its failures. */
function buildArrowView(
  { fromBoxIndex, toBoxIndex, calls, measured }: CallGroup,
  seconds: number,
  isShownOnCallee: boolean,
): CallArrowView {
  const firstAttempts = sumBy(measured, (call) => call.firstAttempts);
  const sent = firstAttempts + sumBy(measured, (call) => call.retries + call.hedges);
  const timedOut = sumBy(measured, (call) => call.timedOut);
  const failed = sumBy(measured, (call) => call.failed);
  const rejected = sumBy(measured, (call) => call.rejected);
  const worst = Math.max(timedOut, failed, rejected);
  const attempts = sent + rejected;
  const isFailing = attempts > 0 && worst / attempts >= FAILURE_RATE_THRESHOLD;
  const shouldShowFailure = isFailing && !(isShownOnCallee && worst === failed);
  const failureLabel = worst === timedOut ? 'timed out' : worst === failed ? 'failed' : 'rejected';
  return {
    fromBoxIndex,
    toBoxIndex,
    label: shouldShowFailure
      ? `${formatFractionAsPercent(worst / attempts)} ${failureLabel}`
      : sanitizeLabel(getElementOrThrow(calls, 0).label, 40),
    callsPerSecond: sent / seconds,
    async: calls.every((call) => call.async),
    isFailing,
  };
}
