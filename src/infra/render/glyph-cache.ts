// biome-ignore-all lint/style/noNonNullAssertion: The loops index pixels within their bounds.
/**
 * librsvg fills the outline of every letter anew, which takes over half of the time for a small diagram. Here it draws
 * each letter once per thread, and the pixels are then copied.
 */

import { getOrThrow } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { type DiagramLayout, getLabelExtent, type TextShape } from './diagram-layout.ts';
import { FONT_FAMILY } from './font-family.ts';
import type { RenderedImage } from './index.ts';
import { BASELINE_OFFSET_EM, renderLayoutSvg } from './layout-svg.ts';
import { type ColorTheme, THEME_PALETTES } from './palette.ts';
import { convertPixelsToPng, convertSvgToPng, rasterize } from './render.ts';
import { listCharacterOffsets, measureTextWidth } from './text-metrics.ts';

/** Other characters may join with their neighbors or come from another font. This also bounds the cache. */
const SIMPLE_TEXT = /^[ -~·×→–’“”…€]*$/;
/** Letters are positioned to a third of a pixel, because whole pixels would space them unevenly. */
const SUBPIXELS = 3;
/** Sixteen shades make an edge look as smooth as 256 do, and compress better. */
const COVERAGE_STEP = 17;
const CHANNELS = 3;

/** For each subpixel offset, a flat list of the x, y and coverage (0 to 255) of every pixel with ink. */
type Glyph = readonly Int16Array[];
const glyphs = new Map<string, Glyph>();
const getGlyphKey = (char: string, { size, weight }: TextShape) => `${char}${size} ${weight}`;

/** Renders a layout as a PNG that looks like its SVG. The result does not depend on what was rendered before. */
export async function renderLayoutPng(
  layout: DiagramLayout,
  theme: ColorTheme = 'dark',
): Promise<RenderedImage> {
  // Copied letters go on top, so they would show through an overlay.
  if (layout.overlayAreas.length + layout.overlayLines.length + layout.overlayBoxes.length > 0)
    return convertSvgToPng(await renderLayoutSvg(layout, theme));
  const [simple, texts] = partition(layout.texts, ({ text }) => SIMPLE_TEXT.test(text));
  await cacheGlyphs(simple);
  const pixels = await rasterize(await renderLayoutSvg({ ...layout, texts }, theme))
    .raw()
    .toBuffer();
  const { width, height } = layout;
  for (const shape of simple) {
    const color = Buffer.from(THEME_PALETTES[theme][shape.paint].slice(1), 'hex');
    const [left] = getLabelExtent(shape);
    const baseline = Math.round(shape.y + shape.size * BASELINE_OFFSET_EM);
    listCharacterOffsets(shape.text, shape.size, shape.weight).forEach((offset, i) => {
      const position = Math.round((left + offset) * SUBPIXELS);
      const ink = getOrThrow(glyphs, getGlyphKey(shape.text[i]!, shape)).at(position % SUBPIXELS)!;
      blendInk(pixels, width, ink, Math.floor(position / SUBPIXELS), baseline, color);
    });
  }
  return convertPixelsToPng(pixels, width, height);
}

function blendInk(
  pixels: Buffer,
  width: number,
  ink: Int16Array,
  left: number,
  baseline: number,
  color: Buffer,
): void {
  for (let i = 0; i < ink.length; i += 3) {
    const x = left + ink[i]!;
    if (x < 0 || x >= width) continue;
    const start = ((baseline + ink[i + 1]!) * width + x) * CHANNELS;
    for (let c = 0; c < CHANNELS; c++)
      pixels[start + c]! += (((color[c]! - pixels[start + c]!) * ink[i + 2]!) / 255) | 0;
  }
}

/** Draws the letters that are not cached yet in a column of square cells, each stretched to one pixel per subpixel. */
async function cacheGlyphs(shapes: readonly TextShape[]): Promise<void> {
  const missing = new Map<string, TextShape>();
  for (const shape of shapes)
    for (const char of shape.text) {
      const key = getGlyphKey(char, shape);
      if (!glyphs.has(key)) missing.set(key, shape);
    }
  if (missing.size === 0) return;
  const baseline = Math.ceil(Math.max(...[...missing.values()].map(({ size }) => size)));
  const cell = { side: Math.ceil(baseline * 1.3) + 2, left: 3, baseline };
  const width = cell.side * SUBPIXELS;
  const letters = [...missing].map(
    ([key, { size, weight }], i) =>
      `<text x="${cell.left}" y="${i * cell.side + baseline}" font-size="${size}" font-weight="${weight}">&#${key.charCodeAt(0)};</text>`,
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${missing.size * cell.side}"><rect width="100%" height="100%"/><g transform="scale(${SUBPIXELS},1)" font-family="${FONT_FAMILY}" fill="#fff">${letters.join('')}</g></svg>`;
  const coverage = await rasterize(svg).extractChannel(0).raw().toBuffer();
  [...missing].forEach(([key, { size, weight }], i) => {
    const inkWidth = Math.min(cell.side, Math.ceil(measureTextWidth(key[0]!, size, weight)) + 2 * cell.left);
    const cellCoverage = coverage.subarray(i * cell.side * width);
    glyphs.set(
      key,
      Array.from({ length: SUBPIXELS }, (_, shift) => listInk(cellCoverage, cell, inkWidth, shift)),
    );
  });
}

function listInk(
  coverage: Buffer,
  { side, left, baseline }: { side: number; left: number; baseline: number },
  inkWidth: number,
  shift: number,
): Int16Array {
  const ink: number[] = [];
  for (let y = 0; y < side; y++)
    for (let x = 1; x < inkWidth; x++) {
      let sum = 0;
      for (let i = 0; i < SUBPIXELS; i++) sum += coverage[(y * side + x) * SUBPIXELS + i - shift]!;
      const level = Math.round(sum / SUBPIXELS / COVERAGE_STEP);
      if (level > 0) ink.push(x - left, y - baseline, level * COVERAGE_STEP);
    }
  return new Int16Array(ink);
}
