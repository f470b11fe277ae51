/** Saves the judge's diagram or the whiteboard as an image. It has light colors, whatever the theme, so that it suits a document. */
import type { DiagramPoint, DiagramRect } from '../../src/infra/render/architecture/place/index.ts';
import { formatPath, measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import { NOTE_STYLE } from '../../src/infra/render/drawing/layout.ts';
import { formatOutline, SHAPE_STYLES } from '../../src/infra/render/shapes.ts';
import type { BoxShape } from '../../src/lib/drawing.ts';
import { downloadFile } from '../lib/download.ts';
import type { MeasuredNote } from './NoteNode.tsx';
import { getPageFontFamily } from './text-wrap.ts';

export interface Picture {
  /** The file's name, without an extension. */
  readonly name: string;
  readonly title: string;
  /** What the elements cover, in pixels. There must be at least one area. */
  readonly areas: readonly DiagramRect[];
  /** SVG elements, from back to front. */
  readonly elements: readonly Element[];
}

export type ImageFormat = 'png' | 'svg';

export const COLORS = { paper: '#ffffff', text: '#16202c', line: '#55616f', note: '#fff6dc' };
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

export const drawRect = ({ x, y, width, height }: DiagramRect, style: object) =>
  createElement('rect', { x, y, width, height, ...style });

export const drawText = (text: string, x: number, y: number, style?: object) =>
  createElement('text', { x, y, fill: COLORS.text, ...style }, text);

const drawPath = (d: string, style: object) =>
  createElement('path', { d, fill: 'none', stroke: COLORS.line, 'stroke-width': 1.5, ...style });

export function drawShape(shape: BoxShape, { x, y, width, height }: DiagramRect): Element {
  const { dash, ...colors } = SHAPE_STYLES[shape];
  return drawPath(formatOutline(shape, width, height), {
    ...colors,
    transform: `translate(${x},${y})`,
    'fill-opacity': 0.85,
    'stroke-dasharray': dash?.join(' ') ?? 'none',
  });
}

/** The value of `marker-start` or `marker-end` that gives that end a head. */
export const ARROWHEAD = 'url(#arrowhead)';

export const drawArrow = (corners: readonly DiagramPoint[], style: object) =>
  drawPath(formatPath(corners), { 'marker-end': ARROWHEAD, ...style });

export function drawNote(note: MeasuredNote): Element[] {
  const { fontSize, lineHeight, padding } = NOTE_STYLE;
  return [
    drawRect(note, { rx: 4, fill: COLORS.note }),
    ...note.lines.map((line, i) =>
      drawText(line, note.x + padding, note.y + padding + fontSize + i * lineHeight),
    ),
  ];
}

function formatSvg({ title, areas, elements }: Picture) {
  const bounds = measureBounds(areas);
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
    createElement('title', {}, title),
    createElement(
      'marker',
      { id: 'arrowhead', markerWidth: 6, markerHeight: 6, refX: 6, refY: 3, orient: 'auto-start-reverse' },
      createElement('path', { d: 'M0,0L6,3L0,6Z', fill: COLORS.line }),
    ),
    drawRect({ x, y, width, height }, { fill: COLORS.paper }),
    ...elements,
  );
  return { svg: new XMLSerializer().serializeToString(root), width, height };
}

/** Downloads the image. */
export async function exportImage(picture: Picture, format: ImageFormat): Promise<void> {
  const { svg, width, height } = formatSvg(picture);
  if (format === 'svg')
    return downloadFile(`${picture.name}.svg`, new Blob([svg], { type: 'image/svg+xml' }));
  const image = new Image();
  // The content security policy allows images from data URLs, but not from blob URLs.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.min(2, MAX_PNG_SIDE / Math.max(width, height));
  const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  downloadFile(`${picture.name}.png`, await canvas.convertToBlob());
}
