import { type DiagramBuilder, roundPx } from '../../../infra/render/diagram-layout.ts';
import { measureTextWidth, truncateToWidth } from '../../../infra/render/text-metrics.ts';
import { formatOutline, SHAPE_STYLES } from '../shapes.ts';
import { DESIGN_DIAGRAM_FONT_SIZE } from './font-size.ts';
import type { DiagramRect } from './place/index.ts';
import type { ComponentBoxView, ComponentRole } from './view.ts';

/** The padding and line height in pixels. */
const BOX = { pad: 22, line: 28 };

/** A failure changes the colors of a component, but not its shape. */
const STATUS_STYLES = {
  bottleneck: { stroke: 'bad', strokeWidth: 5, fill: '#fdeee5' },
  affected: { stroke: 'warning', strokeWidth: 5 },
  down: { stroke: 'fault' },
} as const;
/** Icons keep the status readable without relying on color. */
const STATUS_ICONS = { bottleneck: ['×', 'bad'], affected: ['!', 'warning'] } as const;

const getTextLines = (box: ComponentBoxView, maxNameWidth: number) => {
  const down = box.outageLabel === undefined ? [] : [`× ${box.outageLabel}`];
  return [
    truncateToWidth(box.name, maxNameWidth, DESIGN_DIAGRAM_FONT_SIZE, 600),
    box.keyMetric,
    ...(box.details ?? []),
    ...down,
  ];
};

/** Returns the size of a box in pixels. Names wider than `maxNameWidth` are truncated. */
export function measureComponentBox(
  box: ComponentBoxView,
  maxNameWidth: number,
): { readonly width: number; readonly height: number } {
  const lines = getTextLines(box, maxNameWidth);
  const widths = lines.map((line, i) =>
    measureTextWidth(line, DESIGN_DIAGRAM_FONT_SIZE, i === 0 ? 600 : 400),
  );
  return {
    width: Math.ceil(2 * BOX.pad + Math.max(...widths)),
    height: 26 + BOX.line * lines.length,
  };
}

export function layoutComponentBox(
  draft: DiagramBuilder,
  box: ComponentBoxView,
  { x, y, width, height }: DiagramRect,
  maxNameWidth: number,
): void {
  const status = box.role ?? (box.outageLabel === undefined ? undefined : 'down');
  draft.marks.push({
    x: roundPx(x),
    y: roundPx(y),
    path: formatOutline(box.shape, width, height),
    strokeWidth: 2.5,
    ...SHAPE_STYLES[box.shape],
    ...(status && STATUS_STYLES[status]),
  });
  const metricPaint = box.role ? 'text' : 'muted';
  getTextLines(box, maxNameWidth).forEach((line, i, lines) => {
    const isOutage = box.outageLabel !== undefined && i === lines.length - 1;
    const style =
      i === 0 ? ({ weight: 600 } as const) : ({ paint: isOutage ? 'lost' : metricPaint } as const);
    draft.addText(line, x + width / 2, y + 29 + i * BOX.line, {
      size: DESIGN_DIAGRAM_FONT_SIZE,
      align: 'center',
      ...style,
    });
  });
  if (box.role) layoutStatusIcon(draft, box.role, x + 2, y + 2);
}

/** Draws the icon centered on (`x`, `y`). */
function layoutStatusIcon(draft: DiagramBuilder, role: ComponentRole, x: number, y: number): void {
  const [icon, paint] = STATUS_ICONS[role];
  draft.overlayBoxes.push({
    x: roundPx(x - 16),
    y: roundPx(y - 16),
    width: 32,
    height: 32,
    radius: 16,
    fill: paint,
  });
  draft.addOverlayText(icon, x, y, { size: 26, weight: 700, align: 'center', paint: `on ${paint}` });
}
