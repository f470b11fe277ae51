/**
 * Draws a learner's drawing for chat, with the whiteboard's shapes and arrows. Chat shows it about 550 pixels wide, so
 * empty space shrinks and names grow to fill their boxes.
 */
import { truncateAtWord } from '@quorum/util';
import { BOX_SIZE, type BoxShape, type Drawing } from '../../../lib/drawing.ts';
import type { DiagramPoint, DiagramRect } from '../architecture/place/diagram.ts';
import { DiagramBuilder } from '../diagram-layout.ts';
import { FIGURE_WIDTH } from '../figure.ts';
import { renderLayoutSvg } from '../layout-svg.ts';
import { type ColorTheme, THEME_PALETTES } from '../palette.ts';
import { formatOutline, SHAPE_STYLES } from '../shapes.ts';
import { measureTextWidth, sanitizeLabel } from '../text-metrics.ts';
import { fitDrawing } from './fit.ts';
import { formatPath, getCenter, measureBounds } from './geometry.ts';
import { breakIntoLines, layOutDrawing, NOTE_STYLE, type TextWrapper } from './layout.ts';

/** In pixels. */
const MARGIN = 16;
const LABEL_FONT_SIZE = 15;
const NAME_FONT_SIZES = [18, 16];
/** The longest side, in pixels, bounds the memory that a picture takes. The number of characters bounds the time. */
const MAX_SIDE = 2000;
const MAX_CHARACTERS = 12_000;

const wrapText: TextWrapper = (text, font, width) => {
  const [size, weight] = [Number(/(\d+)px/.exec(font)?.[1]), font.startsWith('600') ? 600 : 400] as const;
  return breakIntoLines(text, (line) => measureTextWidth(line.trimEnd(), size, weight) <= width).map((line) =>
    line.trim(),
  );
};

/**
 * Returns an SVG of at most 2,000 pixels on each side, wherever the drawing's items are.
 *
 * @param maxWidth In the whiteboard's pixels. `fitDrawing` rearranges a wider drawing.
 */
export async function renderDrawingSvg(
  drawing: Drawing,
  theme: ColorTheme = 'dark',
  maxWidth?: number,
): Promise<string> {
  const { items, arrows } = layOutDrawing(
    fitDrawing(cleanTexts(drawing), wrapText, maxWidth).drawing,
    wrapText,
  );
  const bounds = measureBounds([
    // Chat would enlarge a narrower picture more than it does a figure.
    { x: 0, y: 0, width: FIGURE_WIDTH, height: BOX_SIZE.height },
    ...items,
    ...arrows.flatMap(({ corners, labelRect }) => [
      labelRect,
      ...corners.map((corner) => ({ ...corner, width: 0, height: 0 })),
    ]),
  ]);
  const draft = new DiagramBuilder(0);
  for (const { corners, heads, lines, labelRect } of arrows) {
    const [start, bend, end] = corners;
    draft.links.push({ path: formatPath(corners), stroke: 'muted', strokeWidth: 1.5 });
    if (heads !== 'none') drawArrowhead(draft, bend, end);
    if (heads === 'both') drawArrowhead(draft, bend, start);
    if (lines.length > 0) draft.boxes.push({ ...labelRect, fill: 'background' });
    drawCenteredLines(draft, lines, labelRect, LABEL_FONT_SIZE, 400);
  }
  for (const item of items) drawItem(draft, item);

  const [x, y, width, height] = [
    bounds.x - MARGIN,
    bounds.y - MARGIN,
    bounds.width + 2 * MARGIN,
    bounds.height + 2 * MARGIN,
  ];
  const scale = Math.min(2, MAX_SIDE / Math.max(width, height));
  const toPixels = (length: number) => Math.max(1, Math.round(length * scale));
  // Vega can't scale a layout, so its root element is replaced with one that does.
  const content = (await renderLayoutSvg(draft.build(0), theme)).replace(/^<svg[^>]*>|<\/svg>$/g, '');
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${toPixels(width)}" height="${toPixels(height)}"><rect width="100%" height="100%" fill="${THEME_PALETTES[theme].background}"/><g transform="scale(${scale}) translate(${-x},${-y})">${content}</g></svg>`;
}

function drawItem(
  draft: DiagramBuilder,
  { x, y, width, height, shape, lines }: DiagramRect & { shape?: BoxShape; lines: readonly string[] },
): void {
  // An arrow that finds no way around a box shows through it, so that it doesn't seem to start there.
  draft.marks.push({
    x,
    y,
    path: formatOutline(shape ?? 'service', width, height),
    ...(shape
      ? { ...SHAPE_STYLES[shape], fillOpacity: 0.85, strokeWidth: 2 }
      : { fill: 'warning', fillOpacity: 0.15, stroke: 'warning', strokeWidth: 0.5 }),
  });
  if (!shape) {
    const { padding, lineHeight, fontSize } = NOTE_STYLE;
    for (const [i, line] of lines.entries())
      draft.addText(line, x + padding, y + padding + (i + 0.5) * lineHeight, { size: fontSize });
    return;
  }
  const room = width - (shape === 'service' || shape === 'store' ? 10 : 26);
  const fits = (size: number) =>
    lines.length * (size + 2) <= height - (shape === 'store' ? 20 : 16) &&
    lines.every((line) => measureTextWidth(line, size, 600) <= room);
  // A store's name sits below its lid.
  drawCenteredLines(
    draft,
    lines,
    { x, y: shape === 'store' ? y + 5 : y, width, height },
    NAME_FONT_SIZES.find(fits) ?? 14,
    600,
  );
}

function drawCenteredLines(
  draft: DiagramBuilder,
  lines: readonly string[],
  rect: DiagramRect,
  size: number,
  weight: 400 | 600,
): void {
  const { x, y } = getCenter(rect);
  for (const [i, line] of lines.entries())
    draft.addText(line, x, y + (i - (lines.length - 1) / 2) * (size + 2), { size, weight, align: 'center' });
}

function drawArrowhead(draft: DiagramBuilder, from: DiagramPoint, tip: DiagramPoint): void {
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x);
  const barbs = [angle - 0.45, angle + 0.45].map((side) => ({
    x: tip.x + 13 * Math.cos(side),
    y: tip.y + 13 * Math.sin(side),
  }));
  draft.marks.push({ path: `${formatPath([tip, ...barbs])}Z`, fill: 'muted' });
}

/** Makes every text safe to render, and shortens the long ones if there is more than a picture can show. */
function cleanTexts({ boxes, arrows, notes }: Drawing): Drawing {
  const texts = [
    ...boxes.map(({ name }) => name),
    ...arrows.map(({ label }) => label),
    ...notes.map(({ text }) => text),
  ];
  // A line costs about as much as ten characters.
  const isTooMuch = texts.join('').replaceAll('\n', ' '.repeat(10)).length > MAX_CHARACTERS;
  const clean = (text: string) =>
    (isTooMuch ? [truncateAtWord(text, Math.floor(MAX_CHARACTERS / texts.length))] : text.trim().split('\n'))
      .map((line) => sanitizeLabel(line, MAX_CHARACTERS))
      .join('\n');
  return {
    boxes: boxes.map((box) => ({ ...box, name: clean(box.name) })),
    arrows: arrows.map((arrow) => ({ ...arrow, label: clean(arrow.label) })),
    notes: notes.map((note) => ({ ...note, text: clean(note.text) })),
  };
}
