/** Saves a diagram as an image. It is drawn in light colors, whatever the theme, so that it suits a document. */
import type { DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { formatPath, measureBounds, measureLabel } from '../../src/infra/render/drawing/geometry.ts';
import { NOTE_STYLE } from '../../src/infra/render/drawing/layout.ts';
import { downloadFile } from '../lib/download.ts';
import { measureRoutes, type Positions, toBox } from './arrangement.ts';
import { type CallEdgeRoute, type DesignOutline, NODE_SIZE } from './layout.ts';
import type { MeasuredNote } from './NoteNode.tsx';
import { getPageFontFamily, wrapText } from './text-wrap.ts';

export interface DiagramScene {
  readonly design: DesignOutline;
  readonly positions: Positions;
  /** One route and one label for each call. */
  readonly routes: readonly CallEdgeRoute[];
  readonly labels: readonly string[];
  readonly notes: readonly MeasuredNote[];
}

export type ImageFormat = 'png' | 'svg';

const COLORS = { paper: '#ffffff', text: '#16202c', line: '#55616f', note: '#fff6dc' };
const MARGIN = 24;
/** A PNG has twice the diagram's resolution, unless a side would exceed this many pixels. */
const MAX_PNG_SIDE = 4096;

/** Builds elements instead of joining strings, so that a label can never become markup. */
function createElement(name: string, attributes: object, ...children: (Element | string)[]): Element {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  // XML forbids most control characters and lone surrogates, even when they are escaped.
  element.append(
    ...children.map((child) =>
      typeof child === 'string' ? child.replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ') : child,
    ),
  );
  return element;
}

const drawRect = ({ x, y, width, height }: DiagramRect, style: object) =>
  createElement('rect', { x, y, width, height, ...style });

const drawText = (text: string, x: number, y: number, style?: object) =>
  createElement('text', { x, y, fill: COLORS.text, ...style }, text);

function wrapToLineCount(text: string, font: string, count: number): string[] {
  const lines = wrapText(text, font, NODE_SIZE.width - 28);
  return lines
    .slice(0, count)
    .map((line, i) => (i === count - 1 && lines.length > count ? `${line.trimEnd()}…` : line));
}

function drawComponents({ design, positions }: DiagramScene): Element[] {
  return design.components.flatMap(({ name, definition }) => {
    const box = toBox(positions.get(name) ?? { x: 0, y: 0 });
    const details = definition ? wrapToLineCount(definition, '13px', 2) : [];
    const [left, top] = [box.x + 10, box.y + 41 - details.length * 8.5];
    return [
      drawRect(box, { rx: 10, fill: COLORS.paper, stroke: COLORS.line, 'stroke-width': 1.5 }),
      ...wrapToLineCount(name, 'bold 14px', 1).map((line) =>
        drawText(line, left, top, { 'font-size': 14, 'font-weight': 'bold' }),
      ),
      ...details.map((line, i) => drawText(line, left, top + 17 * (i + 1), { fill: COLORS.line })),
    ];
  });
}

function drawCalls({ design, routes, labels }: DiagramScene): Element[] {
  const arrows = routes.map(({ corners }, i) =>
    createElement('path', {
      d: formatPath(corners),
      fill: 'none',
      stroke: COLORS.line,
      'stroke-width': 1.5,
      'stroke-dasharray': design.calls[i]?.async ? '6 4' : 'none',
      'marker-end': 'url(#arrowhead)',
    }),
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

function drawNote(note: MeasuredNote): Element[] {
  const { fontSize, lineHeight, padding } = NOTE_STYLE;
  return [
    drawRect(note, { rx: 4, fill: COLORS.note }),
    ...note.lines.map((line, i) =>
      drawText(line, note.x + padding, note.y + padding + fontSize + i * lineHeight),
    ),
  ];
}

function drawScene(scene: DiagramScene) {
  const { design, positions, routes, labels, notes } = scene;
  const bounds = measureBounds([
    ...[...positions.values()].map(toBox),
    ...notes,
    ...measureRoutes(routes, labels),
  ]);
  const [x, y] = [bounds.x - MARGIN, bounds.y - MARGIN];
  const [width, height] = [Math.ceil(bounds.width + 2 * MARGIN), Math.ceil(bounds.height + 2 * MARGIN)];
  const root = createElement(
    'svg',
    {
      width,
      height,
      viewBox: `${x} ${y} ${width} ${height}`,
      'font-family': getPageFontFamily(),
      'font-size': 13,
    },
    createElement('title', {}, `Diagram of ${design.title}`),
    createElement(
      'marker',
      { id: 'arrowhead', markerWidth: 6, markerHeight: 6, refX: 6, refY: 3, orient: 'auto' },
      createElement('path', { d: 'M0,0L6,3L0,6Z', fill: COLORS.line }),
    ),
    drawRect({ x, y, width, height }, { fill: COLORS.paper }),
    ...drawCalls(scene),
    ...drawComponents(scene),
    ...notes.flatMap(drawNote),
  );
  return { svg: new XMLSerializer().serializeToString(root), width, height };
}

/** Downloads the image. The scene must have a component or a note. */
export async function exportImage(scene: DiagramScene, format: ImageFormat): Promise<void> {
  const { svg, width, height } = drawScene(scene);
  if (format === 'svg') return downloadFile('design.svg', new Blob([svg], { type: 'image/svg+xml' }));
  const image = new Image();
  // The content security policy allows images from data URLs, but not from blob URLs.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.min(2, MAX_PNG_SIDE / Math.max(width, height));
  const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  downloadFile('design.png', await canvas.convertToBlob());
}
