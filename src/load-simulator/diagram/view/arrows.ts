import { formatFractionAsPercent, getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { CallArrowView } from '../../../infra/render/architecture/view.ts';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { Design, DesignCall } from '../../model/design.ts';
import type { DesignCallMetrics, DesignRunMetrics } from '../../simulation/metrics.ts';
import { hasNotableFailureRate } from './boxes.ts';
import type { DiagramCollapsePlan } from './collapse.ts';

/** An arrow is marked as failing when at least this share of its attempts fail. */
const FAILURE_RATE_THRESHOLD = 0.05;

interface CallGroup {
  readonly fromBoxIndex: number;
  readonly toBoxIndex: number;
  readonly calls: DesignCall[];
  readonly measured: DesignCallMetrics[];
}

/** Merges calls between two boxes into one arrow if their labels match or either box is collapsed. */
export function buildArrowViews(
  { calls }: Design,
  measured: DesignRunMetrics,
  plan: DiagramCollapsePlan,
): CallArrowView[] {
  const groups = new Map<string, CallGroup>();
  calls.forEach((call, i) => {
    const fromBoxIndex = plan.boxIndexByName.get(call.from);
    const toBoxIndex = plan.boxIndexByName.get(call.to);
    if (fromBoxIndex === undefined || toBoxIndex === undefined) return;
    const isCollapsed = [fromBoxIndex, toBoxIndex].some(
      (slot) => getElementOrThrow(plan.boxes, slot).collapsedName !== undefined,
    );
    if (isCollapsed && fromBoxIndex === toBoxIndex) return;
    const key = JSON.stringify([fromBoxIndex, toBoxIndex, isCollapsed || [call.label, call.async]]);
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
      getElementOrThrow(plan.boxes, group.toBoxIndex).collapsedName === undefined &&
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
  const labels = new Set(calls.map((call) => call.label).filter((label) => label !== ''));
  return {
    fromBoxIndex,
    toBoxIndex,
    label: shouldShowFailure
      ? `${formatFractionAsPercent(worst / attempts)} ${failureLabel}`
      : labels.size === 1
        ? sanitizeLabel(getElementOrThrow([...labels], 0), 40)
        : '',
    callsPerSecond: sent / seconds,
    async: calls.every((call) => call.async),
    isFailing,
  };
}
