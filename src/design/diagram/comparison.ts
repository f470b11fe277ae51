import { getElementOrThrow } from '@quorum/util';
import { sanitizeLabel } from '../../infra/render/text-metrics.ts';
import { mergeMetricCharts } from '../../infra/render/timeline/comparison.ts';
import type { ResultBadgeView } from '../../infra/render/timeline/frame.ts';
import type { MetricChartView } from '../../infra/render/timeline/tracks.ts';
import type { Design } from '../model/design.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { findComponentsToKeepVisible, planCollapsedBoxes } from './view/collapse.ts';
import { buildDesignFaultViews } from './view/faults.ts';
import { getSampledTimeWindow } from './view/time-window.ts';
import { buildDesignCharts } from './view/tracks.ts';
import {
  type ArchitectureView,
  buildArchitectureView,
  type DesignChartsView,
  type DesignDiagramFindings,
  sanitizeBadgeText,
} from './view.ts';

/** One of the two runs in a comparison. */
export interface DesignComparisonSide {
  /** A caption that distinguishes this side, such as `40 connections`. */
  readonly caption: string;
  readonly design: Design;
  readonly metrics: DesignRunMetrics;
  readonly annotations: DesignDiagramFindings;
}

/** The diagram that compares two runs, as plain data. */
export interface DesignComparisonView extends DesignChartsView {
  readonly headline: string;
  readonly subtitle: string;
  readonly runs: readonly [ComparisonSideView, ComparisonSideView];
  readonly footer: readonly string[];
}

interface ComparisonSideView extends ArchitectureView {
  readonly caption: string;
  readonly badge?: ResultBadgeView;
}

/** Fewer boxes stay expanded than for a single run because the diagram shows two architectures. */
const MAX_BOXES_PER_SIDE = 9;

/** Builds a view of two runs, one above the other. `captions` describes how they differ. */
export function buildDesignComparisonView(
  upper: DesignComparisonSide,
  lower: DesignComparisonSide,
  captions: { readonly headline: string; readonly subtitle: string },
): DesignComparisonView {
  const sides = [upper, lower] as const;
  // A component that is notable in either run stays expanded in both.
  const notable = new Set(
    sides.flatMap(({ design, metrics, annotations }) => [
      ...findComponentsToKeepVisible(design, metrics, annotations),
    ]),
  );
  const plans = sides.map(({ design, annotations }) =>
    planCollapsedBoxes(design, annotations, notable, MAX_BOXES_PER_SIDE),
  );
  const buildSideView = (
    { caption, design, metrics, annotations }: DesignComparisonSide,
    run: 0 | 1,
  ): ComparisonSideView => ({
    caption: sanitizeLabel(caption, 60),
    ...(annotations.badge && { badge: sanitizeBadgeText(annotations.badge) }),
    ...buildArchitectureView(design, metrics, annotations, getElementOrThrow(plans, run)),
  });
  const windows = [getSampledTimeWindow(upper.metrics), getSampledTimeWindow(lower.metrics)] as const;
  const window = {
    fromUs: Math.min(...windows.map(({ fromUs }) => fromUs)),
    toUs: Math.max(...windows.map(({ toUs }) => toUs)),
  };
  const faults = new Map(
    sides.flatMap(({ annotations }) => annotations.faults).map((one) => [JSON.stringify(one), one]),
  );
  return {
    headline: sanitizeLabel(captions.headline),
    subtitle: sanitizeLabel(captions.subtitle),
    runs: [buildSideView(upper, 0), buildSideView(lower, 1)],
    ...window,
    faults: buildDesignFaultViews([...faults.values()], window),
    tracks: buildComparisonTracks(sides, [windows[0].toUs, windows[1].toUs]),
    footer: [...new Set(plans.flatMap((plan) => plan.footnotes))],
  };
}

/** A track that is relevant to either run is shown for both, for the same component and in the same unit. */
function buildComparisonTracks(
  sides: readonly [DesignComparisonSide, DesignComparisonSide],
  ends: readonly [number, number],
): MetricChartView[] {
  const bottleneck = sides[0].annotations.bottleneck ?? sides[1].annotations.bottleneck;
  const relevantTitles = new Set(
    sides.flatMap(({ design, metrics }) =>
      buildDesignCharts(design, metrics, bottleneck).map(({ title }) => title),
    ),
  );
  const [upper, lower] = sides.map(({ design, metrics }) =>
    buildDesignCharts(design, metrics, bottleneck, true).filter(({ title }) => relevantTitles.has(title)),
  ) as [MetricChartView[], MetricChartView[]];
  const matchUnit = (track: MetricChartView, others: readonly MetricChartView[]) =>
    others.some(({ title, unit }) => title === track.title && unit === 's') ? convertToSeconds(track) : track;
  return mergeMetricCharts(
    upper.map((track) => matchUnit(track, lower)),
    lower.map((track) => matchUnit(track, upper)),
    ends,
  );
}

function convertToSeconds(track: MetricChartView): MetricChartView {
  if (track.unit !== 'ms') return track;
  return {
    ...track,
    unit: 's',
    series: track.series.map((one) => ({
      ...one,
      points: one.points.map(([at, ms]) => [at, ms / 1000] as const),
    })),
    limits: track.limits.map((limit) => ({ ...limit, value: limit.value / 1000 })),
  };
}
