import { type DiagramBuilder, roundPx } from '../../../infra/render/diagram-layout.ts';
import type { ColorRole } from '../../../infra/render/palette.ts';
import { measureTextWidth, truncateToWidth } from '../../../infra/render/text-metrics.ts';
import { getElementOrThrow } from '../../../lib/invariants.ts';
import type { DiagramPoint, DiagramRect } from '../place/index.ts';
import type { GroupFrameView } from '../view.ts';
import { DESIGN_DIAGRAM_FONT_SIZE } from './font-size.ts';

/** Draws a zone or group behind its boxes. `arrows` contains every arrow in the diagram. */
export function layoutGroupFrame(
  draft: DiagramBuilder,
  { x, y, width, height }: DiagramRect,
  { name, lost }: GroupFrameView,
  arrows: readonly (readonly DiagramPoint[])[],
): void {
  const paint: ColorRole = lost ? 'lost' : 'muted';
  draft.areas.push({
    x: roundPx(x),
    y: roundPx(y),
    width: roundPx(width),
    height: roundPx(height),
    fill: lost ? 'fault' : 'grid',
    fillOpacity: lost ? 0.16 : 0.35,
    stroke: lost ? 'fault' : 'quiet',
    strokeWidth: lost ? 3 : 1.5,
    dash: [8, 6],
    radius: 12,
  });
  const text = truncateToWidth(lost ? `× ${name}` : name, width - 40, DESIGN_DIAGRAM_FONT_SIZE, 600);
  const length = measureTextWidth(text, DESIGN_DIAGRAM_FONT_SIZE, 600) + 12;
  // The name goes on the top edge, at a spot that no arrow crosses.
  const crossings = arrows.flatMap((points) =>
    points.slice(1).flatMap((to, i) => {
      const from = getElementOrThrow(points, i);
      return from.x === to.x && (from.y - y) * (to.y - y) < 0 ? [to.x] : [];
    }),
  );
  const isClear = (labelX: number) =>
    crossings.every((line) => line < labelX - 10 || line > labelX + length + 10);
  let labelX = x + 18;
  while (!isClear(labelX) && labelX + length + 18 < x + width) labelX += 6;
  if (!isClear(labelX)) labelX = x + 18;
  draft.boxes.push({
    x: roundPx(labelX),
    y: roundPx(y - 14),
    width: roundPx(length),
    height: 28,
    fill: 'background',
    radius: 6,
  });
  draft.addText(text, labelX + 6, y, { paint, size: DESIGN_DIAGRAM_FONT_SIZE, weight: 600 });
}
