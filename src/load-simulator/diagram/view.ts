/**
 * Builds the diagram of a design's run.
 *
 * Read in this order:
 * 1. This file and `view/` decide what to show, given a design, its metrics and its evaluation.
 * 2. `place/` computes positions, and `layout.ts` and `layout/` draw the shapes and text.
 * 3. `alt-text.ts` describes the diagram for screen readers.
 */

import { sanitizeLabel } from '../../infra/render/text-metrics.ts';
import type { ResultBadgeView } from '../../infra/render/timeline/frame.ts';
import type { Design } from '../model/design.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { buildArrowViews } from './view/arrows.ts';
import { buildBoxViews } from './view/boxes.ts';
import { buildDesignFaultViews } from './view/faults.ts';
import { buildFrameViews } from './view/frames.ts';
import { getSampledTimeWindow } from './view/time-window.ts';
import { buildDesignCharts } from './view/tracks.ts';
import type { DesignDiagramFindings, DesignRunView } from './view/types.ts';

export type * from './view/types.ts';

/** Collects everything that the diagram of a run shows. This function is pure. */
export function buildDesignRunView(
  design: Design,
  metrics: DesignRunMetrics,
  annotations: DesignDiagramFindings,
): DesignRunView {
  const { frames, frameIndexes } = buildFrameViews(design, annotations.faults);
  const window = getSampledTimeWindow(metrics);
  const { bottleneck, onsetMs } = annotations;
  return {
    headline: sanitizeLabel(annotations.headline),
    subtitle: sanitizeLabel(annotations.subtitle),
    ...(annotations.badge && { badge: sanitizeBadgeText(annotations.badge) }),
    frames,
    boxes: buildBoxViews(design, frameIndexes, metrics, annotations),
    arrows: buildArrowViews(design, metrics),
    ...window,
    faults: buildDesignFaultViews(annotations.faults, window),
    tracks: buildDesignCharts(design, metrics, bottleneck),
    ...(bottleneck !== undefined &&
      onsetMs !== undefined && {
        bottleneckOnset: { atUs: onsetMs * 1000, text: sanitizeLabel(bottleneck, 40) },
      }),
    footer: metrics.abortReason === undefined ? [] : [sanitizeLabel(metrics.abortReason)],
  };
}

const sanitizeBadgeText = (badge: ResultBadgeView): ResultBadgeView => ({
  ...badge,
  text: sanitizeLabel(badge.text, 60),
});
