/**
 * Turns view data into an image: it is laid out as shapes, written as SVG by Vega, and rasterized by sharp.
 * The bot's main thread does not import this module.
 */

import { createRequire } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import type { SimulationRun } from '@quorum/sim';
import type { DiagramLayout } from './diagram-layout.ts';
import { configureFonts } from './fonts.ts';
import type { RenderedImage } from './index.ts';
import { renderLayoutSvg } from './layout-svg.ts';
import { layoutOverview } from './overview/layout.ts';
import { layoutPhoneComparison, layoutPhoneTimeline } from './overview/phone-timeline.ts';
import type { OverviewView } from './overview/view.ts';
import type { ColorTheme } from './palette.ts';
import { buildComparisonView, layoutComparison } from './timeline/comparison.ts';
import type { TimelineViewOptions } from './timeline/frame.ts';
import { layoutTimeline } from './timeline/layout.ts';
import { buildTimelineView, type TimelineView } from './timeline/view.ts';

export { renderLayoutSvg };

export interface TimelineSvgOptions extends TimelineViewOptions {
  /** A second run to draw below the first on the same time axis. `step` and `until` are then ignored. */
  readonly against?: SimulationRun;
}

export interface TimelineRenderOptions extends TimelineSvgOptions {
  readonly format: 'svg' | 'png';
}

/**
 * Renders a run's timeline in the calling thread, for the command line and tests. The bot renders in a worker
 * instead.
 *
 * @example
 * const svg = await renderTimeline(run, { format: 'svg', theme: 'light' });
 */
export function renderTimeline(
  run: SimulationRun,
  options: TimelineRenderOptions & { readonly format: 'svg' },
): Promise<string>;
export function renderTimeline(
  run: SimulationRun,
  options: TimelineRenderOptions & { readonly format: 'png' },
): Promise<Uint8Array>;
export function renderTimeline(
  run: SimulationRun,
  options: TimelineRenderOptions,
): Promise<string | Uint8Array>;
export async function renderTimeline(
  run: SimulationRun,
  options: TimelineRenderOptions,
): Promise<string | Uint8Array> {
  const svg = await renderTimelineSvg(run, options);
  return options.format === 'svg' ? svg : (await convertSvgToPng(svg)).bytes;
}

export const renderTimelineSvg = (run: SimulationRun, options: TimelineSvgOptions = {}): Promise<string> =>
  renderLayoutSvg(layoutRunDiagram(run, options), options.theme);

export const renderTimelineView = async (view: TimelineView, theme?: ColorTheme): Promise<RenderedImage> =>
  convertSvgToPng(await renderLayoutSvg(layoutPhoneTimeline(view), theme));

function layoutRunDiagram(run: SimulationRun, { against, ...options }: TimelineSvgOptions): DiagramLayout {
  if (against) {
    const view = buildComparisonView(run, against, options.marks);
    return options.isForPhone ? layoutPhoneComparison(view) : layoutComparison(view);
  }
  const view = buildTimelineView(run, options);
  return options.isForPhone ? layoutPhoneTimeline(view) : layoutTimeline(view);
}

/** Renders overviews as one SVG, from top to bottom. */
export async function renderOverviewSvg(views: readonly OverviewView[], theme?: ColorTheme): Promise<string> {
  const svgs = await Promise.all(views.map((view) => renderLayoutSvg(layoutOverview(view), theme)));
  return svgs.length > 1 ? stackSvgs(svgs) : svgs.join('');
}

export const readSvgSize = (svg: string, name: string) =>
  Number(new RegExp(` ${name}="(\\d+)"`).exec(svg)?.[1]);

/** Joins SVGs of equal width into one, from top to bottom. */
export function stackSvgs(svgs: readonly string[]): string {
  const width = Math.max(...svgs.map((svg) => readSvgSize(svg, 'width')));
  let height = 0;
  const panels = svgs.map((svg) => {
    const panel = `<g transform="translate(0,${height})">${svg}</g>`;
    height += readSvgSize(svg, 'height');
    return panel;
  });
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${panels.join('')}</svg>`;
}

// Every new worker thread loads sharp, and its CommonJS build loads a third faster than its ES module.
const sharp: typeof import('sharp').default = createRequire(import.meta.url)('sharp');
// Each image uses one core, and the libvips cache would only waste memory.
sharp.cache(false);
sharp.concurrency(1);

const rasterize = (svg: string) => {
  if (isMainThread) configureFonts();
  return sharp(Buffer.from(svg), { density: 72 }).removeAlpha();
};

export async function convertSvgToPng(svg: string): Promise<RenderedImage> {
  const { data, info } = await rasterize(svg)
    .png({ compressionLevel: 3 })
    .toBuffer({ resolveWithObject: true });
  return { bytes: data, mime: 'image/png', width: info.width, height: info.height };
}

/** Joins SVGs of equal size into a looping GIF. `delaysMs` says how long each one is shown. */
export async function convertSvgsToGif(svgs: readonly string[], delaysMs: number[]): Promise<RenderedImage> {
  const { rgba, width, height: totalHeight } = await convertSvgToPixels(stackSvgs(svgs));
  const height = totalHeight / svgs.length;
  const bytes = await sharp(rgba, { raw: { width, height: totalHeight, channels: 4, pageHeight: height } })
    .gif({ delay: delaysMs, dither: 0, effort: 1 })
    .toBuffer();
  return { bytes, mime: 'image/gif', width, height };
}

/** Rasterizes an SVG to RGBA, with four bytes per pixel, optionally scaled to `width`. */
export async function convertSvgToPixels(
  svg: string,
  width?: number,
): Promise<{ readonly rgba: Uint8Array; readonly width: number; readonly height: number }> {
  const scaled = width === undefined ? rasterize(svg) : rasterize(svg).resize({ width });
  const { data, info } = await scaled.ensureAlpha().raw().toBuffer({ resolveWithObject: true });
  return {
    rgba: new Uint8Array(data.buffer, data.byteOffset, data.byteLength),
    width: info.width,
    height: info.height,
  };
}
