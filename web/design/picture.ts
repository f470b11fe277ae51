/** Draws the judge's diagram for `export-image.ts`. */
import { measureLabel } from '../../src/infra/render/drawing/geometry.ts';
import { SHAPES_BY_KIND } from '../../src/infra/render/shapes.ts';
import { measureRoutes, type Positions, toBox } from './arrangement.ts';
import { COLORS, drawArrow, drawNote, drawRect, drawShape, drawText, type Picture } from './export-image.ts';
import { type CallEdgeRoute, type DesignOutline, NODE_SIZE } from './layout.ts';
import type { MeasuredNote } from './NoteNode.tsx';
import { wrapText } from './text-wrap.ts';

export interface DiagramScene {
  readonly design: DesignOutline;
  readonly positions: Positions;
  /** One route and one label for each call. */
  readonly routes: readonly CallEdgeRoute[];
  readonly labels: readonly string[];
  readonly notes: readonly MeasuredNote[];
}

function wrapToLineCount(text: string, font: string, count: number): string[] {
  const lines = wrapText(text, font, NODE_SIZE.width - 32);
  return lines
    .slice(0, count)
    .map((line, i) => (i === count - 1 && lines.length > count ? `${line.trimEnd()}…` : line));
}

function drawComponents({ design, positions }: DiagramScene): Element[] {
  return design.components.flatMap(({ name, kind, definition }) => {
    const box = toBox(positions.get(name) ?? { x: 0, y: 0 });
    const details = definition ? wrapToLineCount(definition, '13px', 2) : [];
    const [left, top] = [box.x + 16, box.y + 44 - details.length * 8.5];
    return [
      drawShape(SHAPES_BY_KIND[kind], box),
      ...wrapToLineCount(name, 'bold 14px', 1).map((line) =>
        drawText(line, left, top, { 'font-size': 14, 'font-weight': 'bold' }),
      ),
      ...details.map((line, i) => drawText(line, left, top + 17 * (i + 1), { fill: COLORS.line })),
    ];
  });
}

function drawCalls({ design, routes, labels }: DiagramScene): Element[] {
  const arrows = routes.map(({ corners }, i) =>
    drawArrow(corners, { 'stroke-dasharray': design.calls[i]?.async ? '6 4' : 'none' }),
  );
  const texts = routes.flatMap(({ labelPosition: center }, i) =>
    center && labels[i]
      ? [
          drawRect(measureLabel(labels[i], center), { fill: COLORS.paper }),
          drawText(labels[i], center.x, center.y + 4, { 'text-anchor': 'middle' }),
        ]
      : [],
  );
  return [...arrows, ...texts];
}

export function drawDesignPicture(scene: DiagramScene): Picture {
  const { design, positions, routes, labels, notes } = scene;
  return {
    name: 'design',
    title: `Diagram of ${design.title}`,
    areas: [...[...positions.values()].map(toBox), ...notes, ...measureRoutes(routes, labels)],
    elements: [...drawCalls(scene), ...drawComponents(scene), ...notes.flatMap(drawNote)],
  };
}
