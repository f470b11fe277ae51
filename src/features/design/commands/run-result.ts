import type { DesignRunView } from '../../../design/diagram/view/types.ts';
import { formatCostLine } from '../../../design/model/cost.ts';
import {
  formatDesignDuration,
  formatDollars,
  formatFractionAsPercent,
  formatRequestRate,
} from '../../../design/model/format.ts';
import type { DesignReport } from '../../../design/verdict/evaluate.ts';
import { formatFixCost } from '../../../design/verdict/fixes.ts';
import { getElementOrThrow } from '../../../lib/invariants.ts';
import type { ComponentResult, DesignDiagramResult, DesignRunResult } from '../api.ts';
import { describeFixSearch } from './run-reply.ts';

type DiagramView = Pick<DesignRunView, 'subtitle' | 'boxes' | 'arrows'>;

const NOT_MEASURED = 'n/a';

/** Formats a report for the web app, as `buildDesignRunReply` does for chat. */
export function buildDesignRunResult(
  report: DesignReport,
  view: DiagramView,
): Omit<DesignRunResult, 'id' | 'faults'> {
  const { verdict, cost } = report;
  return {
    headline: `${report.headline}.`,
    ...(verdict && { verdict: { status: verdict.status, label: verdict.description } }),
    load: report.load,
    targets: report.targets.map(({ description, verdict: status, observed, reason }) => ({
      label: description,
      status,
      detail: reason === undefined ? observed : `${observed}. Undetermined because ${reason}.`,
    })),
    clients: report.clients.map(({ name, throughputPerSecond, latencyMs, errorRate }) => ({
      name,
      throughput: formatRequestRate(throughputPerSecond),
      p50: latencyMs ? formatDesignDuration(latencyMs.p50) : NOT_MEASURED,
      p99: latencyMs ? formatDesignDuration(latencyMs.p99) : NOT_MEASURED,
      errorRate: errorRate === null ? NOT_MEASURED : formatFractionAsPercent(errorRate),
    })),
    cost: { total: formatDollars(cost.dollars), lines: cost.lines.map(formatCostLine), note: cost.note },
    ...(report.testedChangeCount > 0 && { fixSummary: describeFixSearch(report) }),
    fixes: report.fixes.map((fix) => ({
      change: fix.description,
      cost: formatFixCost(fix),
      tradeOff: fix.tradeOff,
      text: fix.text,
    })),
    warnings: report.warnings,
    diagram: buildDiagramResult(report, view),
  };
}

function buildDiagramResult(
  report: DesignReport,
  { subtitle, boxes, arrows }: DiagramView,
): DesignDiagramResult {
  const describeComponent = (name: string, utilization?: number): ComponentResult => {
    // The view of a large design collapses its healthy components, so they have no box.
    const box = boxes.find((one) => one.name === name && one.kind !== 'collapsed');
    return {
      name,
      metric:
        box?.keyMetric ?? (utilization === undefined ? '' : `${Math.round(utilization * 100)}% utilization`),
      utilization,
      role: box?.role,
      down: box?.down,
    };
  };
  return {
    caption: subtitle,
    components: [
      ...report.clients.map(({ name }) => describeComponent(name)),
      ...report.components.map(({ name, utilization }) => describeComponent(name, utilization)),
    ],
    failingCalls: arrows
      .filter(({ isFailing }) => isFailing)
      .map(({ from, to, label }) => ({
        from: getElementOrThrow(boxes, from).name,
        to: getElementOrThrow(boxes, to).name,
        label,
      })),
  };
}
