import { DESIGN_DIAGRAM_FONT_SIZE } from '../../infra/render/architecture/font-size.ts';
import { layoutDesignHeader, RIGHT } from '../../infra/render/architecture/header.ts';
import { layoutArchitecture } from '../../infra/render/architecture/layout.ts';
import type { ArchitectureView } from '../../infra/render/architecture/view.ts';
import { DiagramBuilder, type DiagramLayout } from '../../infra/render/diagram-layout.ts';
import { DIAGRAM_MARGIN_PX } from '../../infra/render/timeline/captions.ts';
import { layoutTimelineAnnotations, measureAnnotationsHeight } from '../../infra/render/timeline/faults.ts';
import { DIAGRAM_WIDTH_PX, type TimeScale } from '../../infra/render/timeline/frame.ts';
import { AXIS_HEIGHT_PX, layoutTimeAxis } from '../../infra/render/timeline/layout.ts';
import { layoutMetricCharts } from '../../infra/render/timeline/tracks.ts';
import { layoutDesignLegend } from './legend.ts';
import type { DesignChartsView, DesignRunView } from './view.ts';

/** The height of one track in pixels. */
const TRACK_HEIGHT = 176;
const FONT_SIZES = {
  title: DESIGN_DIAGRAM_FONT_SIZE,
  legend: DESIGN_DIAGRAM_FONT_SIZE,
  axis: DESIGN_DIAGRAM_FONT_SIZE,
};

/** Lays out the headline, the architecture and the charts, which share one time axis. */
export function layoutDesignRun(view: DesignRunView): DiagramLayout {
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  let y = layoutDesignHeader(draft, view);
  y = layoutArchitecture(draft, view, y + 24, getMaxCallRate(view));
  y = layoutCharts(draft, view, y + 22);
  y = layoutDesignLegend(draft, view, view.footer, y + 6, RIGHT);
  return draft.build(y + 12);
}

/** Returns the calls per second of the busiest arrow. */
const getMaxCallRate = ({ arrows }: ArchitectureView) =>
  Math.max(...arrows.map((arrow) => arrow.callsPerSecond), 1e-9);

function layoutCharts(draft: DiagramBuilder, view: DesignChartsView, top: number): number {
  const { fromUs, toUs, tracks, faults, bottleneckOnset } = view;
  if (tracks.length === 0) return top;
  const left = DIAGRAM_MARGIN_PX + 68;
  const columns: TimeScale = {
    left,
    right: RIGHT,
    x: (us) => left + ((us - fromUs) / (toUs - fromUs)) * (RIGHT - left),
  };
  const violations = bottleneckOnset
    ? [{ ...bottleneckOnset, prefix: 'Bottleneck', isGuaranteed: true }]
    : [];
  const run = { fromUs, toUs, faults, violations };
  const start = top + measureAnnotationsHeight(run, columns, DESIGN_DIAGRAM_FONT_SIZE);
  const end = start + tracks.length * TRACK_HEIGHT;
  layoutTimeAxis(draft, columns, view, [[start, end]], end, undefined, DESIGN_DIAGRAM_FONT_SIZE);
  layoutTimelineAnnotations(
    { ...columns, view: run, builder: draft, top: start, bottom: end, laneHeight: 0, y: () => start },
    top,
    DESIGN_DIAGRAM_FONT_SIZE,
  );
  // The marker is interrupted at each chart's title so that it does not strike through the text.
  if (bottleneckOnset)
    for (const i of tracks.keys())
      draft.boxes.push({
        x: Math.round(columns.x(bottleneckOnset.atUs)) - 3,
        y: start + i * TRACK_HEIGHT,
        width: 6,
        height: 32,
        fill: 'background',
      });
  layoutMetricCharts(draft, columns, view, tracks, start, TRACK_HEIGHT, FONT_SIZES);
  return end + AXIS_HEIGHT_PX;
}
