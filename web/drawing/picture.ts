/** Draws the whiteboard for `export-image.ts`, with everything where its author put it. */
import type { DiagramRect } from '../../src/infra/render/architecture/place/diagram.ts';
import { getCenter } from '../../src/infra/render/drawing/geometry.ts';
import { LINE_HEIGHT, layOutDrawing } from '../../src/infra/render/drawing/layout.ts';
import type { BoxShape, Drawing } from '../../src/lib/drawing.ts';
import { measureRoutes } from '../design/arrangement.ts';
import {
  ARROWHEAD,
  COLORS,
  drawArrow,
  drawNote,
  drawRect,
  drawShape,
  drawText,
  type Picture,
} from '../design/export-image.ts';
import { wrapText } from '../design/text-wrap.ts';

function drawCenteredLines(lines: readonly string[], rect: DiagramRect, lineHeight: number, style?: object) {
  const { x, y } = getCenter(rect);
  return lines.map((line, i) =>
    drawText(line, x, y + (i - (lines.length - 1) / 2) * lineHeight, {
      dy: '0.35em',
      'text-anchor': 'middle',
      ...style,
    }),
  );
}

function drawBox(box: DiagramRect & { shape: BoxShape; lines: readonly string[] }): Element[] {
  const { y, shape, lines } = box;
  // A store's name sits below its lid.
  const nameRect = shape === 'store' ? { ...box, y: y + 5 } : box;
  return [
    drawShape(shape, box),
    ...drawCenteredLines(lines, nameRect, LINE_HEIGHT.name, { 'font-size': 14, 'font-weight': 600 }),
  ];
}

export function drawBoardPicture(drawing: Drawing): Picture {
  const { items, arrows } = layOutDrawing(drawing, wrapText);
  return {
    name: 'drawing',
    title: 'Whiteboard',
    areas: [...items, ...arrows.map(({ labelRect }) => labelRect), ...measureRoutes(arrows, [])],
    elements: [
      ...arrows.map(({ corners, heads }) =>
        drawArrow(corners, {
          'marker-start': heads === 'both' ? ARROWHEAD : 'none',
          'marker-end': heads === 'none' ? 'none' : ARROWHEAD,
        }),
      ),
      ...arrows.flatMap(({ lines, labelRect }) => [
        drawRect(labelRect, { fill: COLORS.paper }),
        ...drawCenteredLines(lines, labelRect, LINE_HEIGHT.label),
      ]),
      ...items.flatMap((item) => (item.shape ? drawBox(item) : drawNote(item))),
    ],
  };
}
