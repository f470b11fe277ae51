/**
 * Turns view data into an image: it is laid out as shapes, written as SVG by Vega, and rasterized by sharp.
 * The bot's main thread does not import this module.
 */

import { isMainThread } from 'node:worker_threads';
import sharp from 'sharp';
import * as vega from 'vega';
import type { SimulationRun } from '../../sim/scenario.ts';
import type { DiagramLayout } from './diagram-layout.ts';
import { configureFonts, FONT_FAMILY, type FontWeight } from './fonts.ts';
import type { RenderedImage } from './index.ts';
import { type ColorTheme, THEME_PALETTES } from './palette.ts';
import { measureTextWidth } from './text-metrics.ts';
import { buildComparisonView, layoutComparison } from './timeline/comparison.ts';
import type { TimelineViewOptions } from './timeline/frame.ts';
import { layoutTimeline } from './timeline/layout.ts';
import { buildTimelineView, type TimelineView } from './timeline/view.ts';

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
  convertSvgToPng(await renderLayoutSvg(layoutTimeline(view), theme));

const layoutRunDiagram = (run: SimulationRun, { against, ...options }: TimelineSvgOptions): DiagramLayout =>
  against === undefined
    ? layoutTimeline(buildTimelineView(run, options))
    : layoutComparison(buildComparisonView(run, against, options.marks));

/** Vega exports `textMetrics`, but its type definitions omit it. */
const { textMetrics } = vega as unknown as {
  textMetrics: { canvas(use: boolean): void; width: (item: TextItem, text: string) => number };
};
interface TextItem {
  readonly fontSize: number;
  readonly fontWeight: FontWeight;
  readonly limit?: number;
}

textMetrics.canvas(false);
textMetrics.width = (item, text) => {
  const width = measureTextWidth(String(text ?? ''), item.fontSize, item.fontWeight);
  return item.limit !== undefined && item.limit > 0 ? Math.min(width, item.limit) : width;
};

const rejectLoad = () => Promise.reject(new Error('Diagrams cannot load external resources.'));
const loader: vega.Loader = { load: rejectLoad, sanitize: rejectLoad, http: rejectLoad, file: rejectLoad };

/**
 * Vega parses each path to compute its bounds, which nothing here needs, and a path with 200 messages has a
 * thousand segments. Supplying an empty parse result skips that work. If a later Vega ignores it, the output
 * is the same but slower.
 */
const createEmptyPathCache = (path: string) => Object.assign([], { path });

/** Renders a layout as SVG. The same layout and theme produce identical bytes on any thread and machine. */
export const renderLayoutSvg = (layout: DiagramLayout, theme: ColorTheme = 'dark'): Promise<string> =>
  renderVegaSvg(getRuntime(theme), (view) => {
    view.width(layout.width).height(layout.height);
    // Vega mutates the rows that it is given, so it gets copies.
    for (const layer of LAYERS)
      view.data(
        layer,
        layout[layer].map((row) =>
          'path' in row ? { ...row, parsed: createEmptyPathCache(row.path) } : { ...row },
        ),
      );
  });

/** Joins SVGs of equal width that `renderLayoutSvg` returned into one, from top to bottom. */
export function stackSvgs(svgs: readonly string[]): string {
  const readSize = (svg: string, name: string) => Number(new RegExp(` ${name}="(\\d+)"`).exec(svg)?.[1]);
  const width = Math.max(...svgs.map((svg) => readSize(svg, 'width')));
  let height = 0;
  const panels = svgs.map((svg) => {
    const panel = `<g transform="translate(0,${height})">${svg}</g>`;
    height += readSize(svg, 'height');
    return panel;
  });
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${panels.join('')}</svg>`;
}

/** Renders a parsed Vega spec as SVG, after `setData` has supplied its data. */
export async function renderVegaSvg(
  runtime: vega.Runtime,
  setData: (view: vega.View) => void,
): Promise<string> {
  const view = new vega.View(runtime, { renderer: 'none', loader, logLevel: vega.Error });
  try {
    setData(view);
    await view.runAsync();
    // Clip ids come from a process-wide counter, so it is reset to keep the output deterministic.
    vega.resetSVGDefIds();
    return await view.toSVG();
  } finally {
    view.finalize();
  }
}

/**
 * The layers of every diagram, from bottom to top. Each is one Vega data set. Positions are computed
 * beforehand, because a label's position depends on the width of its text.
 */
const LAYERS = [
  'areas',
  'lines',
  'links',
  'boxes',
  'marks',
  'texts',
  'overlayAreas',
  'overlayLines',
  'overlayBoxes',
  'overlayTexts',
] as const;
type Layer = (typeof LAYERS)[number];

const runtimes = new Map<ColorTheme, vega.Runtime>();

/** Each theme's spec is parsed only once. */
function getRuntime(theme: ColorTheme): vega.Runtime {
  const cached = runtimes.get(theme);
  if (cached) return cached;
  const runtime = vega.parse(createSpec(theme));
  runtimes.set(theme, runtime);
  return runtime;
}

/** No element uses `opacity`, because librsvg would allocate a full-size layer for each one. */
function createSpec(theme: ColorTheme): vega.Spec {
  const paletteEntries = Object.entries(THEME_PALETTES[theme]);
  return {
    $schema: 'https://vega.github.io/schema/vega/v6.json',
    background: THEME_PALETTES[theme].background,
    padding: 0,
    autosize: 'none',
    data: LAYERS.map((name) => ({ name })),
    scales: [
      {
        name: 'paint',
        type: 'ordinal',
        domain: paletteEntries.map(([name]) => name),
        range: paletteEntries.map(([, color]) => color),
      },
    ],
    marks: [
      createRectMark('areas'),
      createPathMark('lines'),
      createPathMark('links'),
      createRectMark('boxes'),
      createPathMark('marks'),
      createTextMark('texts'),
      createRectMark('overlayAreas'),
      createPathMark('overlayLines'),
      createRectMark('overlayBoxes'),
      createTextMark('overlayTexts'),
    ],
  };
}

// An ordinal scale would otherwise map a missing color to the first color.
const encodeColor = (field: string) => ({ signal: `datum.${field} ? scale('paint', datum.${field}) : null` });

const createRectMark = (layerName: Layer) => ({
  type: 'rect' as const,
  aria: false,
  from: { data: layerName },
  encode: {
    enter: {
      x: { field: 'x' },
      y: { field: 'y' },
      width: { field: 'width' },
      height: { field: 'height' },
      cornerRadius: { field: 'radius' },
      fill: encodeColor('fill'),
      fillOpacity: { field: 'fillOpacity' },
      stroke: encodeColor('stroke'),
      strokeWidth: { field: 'strokeWidth' },
      strokeDash: { field: 'dash' },
    },
  },
});

const createPathMark = (layerName: Layer) => ({
  type: 'path' as const,
  aria: false,
  from: { data: layerName },
  encode: {
    enter: {
      path: { field: 'path' },
      pathCache: { field: 'parsed' },
      strokeCap: { field: 'cap' },
      fill: encodeColor('fill'),
      fillOpacity: { field: 'fillOpacity' },
      stroke: encodeColor('stroke'),
      strokeWidth: { field: 'strokeWidth' },
      strokeDash: { field: 'dash' },
    },
  },
});

const createTextMark = (layerName: Layer) => ({
  type: 'text' as const,
  aria: false,
  from: { data: layerName },
  encode: {
    enter: {
      x: { field: 'x' },
      y: { field: 'y' },
      // This centers the capital letters rather than the font's bounding box.
      dy: { signal: 'datum.size * 0.364' },
      text: { field: 'text' },
      align: { field: 'align' },
      baseline: { value: 'alphabetic' as const },
      fill: encodeColor('paint'),
      font: { value: FONT_FAMILY },
      fontSize: { field: 'size' },
      fontWeight: { field: 'weight' },
    },
  },
});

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
