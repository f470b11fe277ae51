/** Writes layouts as SVG with Vega. It uses no host API, so the web app's simulator runs it in the browser. */
import * as vega from 'vega';
import type { DiagramLayout } from './diagram-layout.ts';
import { FONT_FAMILY, type FontWeight } from './font-family.ts';
import { type ColorTheme, THEME_PALETTES } from './palette.ts';
import { measureTextWidth } from './text-metrics.ts';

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

/**
 * Renders a layout as SVG. The same layout and theme produce identical bytes on any thread and machine.
 *
 * @param interpreter Evaluates Vega's expressions where a content security policy forbids generated code.
 */
export const renderLayoutSvg = (
  layout: DiagramLayout,
  theme: ColorTheme = 'dark',
  interpreter?: vega.ViewOptions['expr'],
): Promise<string> =>
  renderVegaSvg(
    getRuntime(theme),
    (view) => {
      view.width(layout.width).height(layout.height);
      // Vega mutates the rows that it is given, so it gets copies.
      for (const layer of LAYERS)
        view.data(
          layer,
          layout[layer].map((row) =>
            'path' in row ? { ...row, parsed: createEmptyPathCache(row.path) } : { ...row },
          ),
        );
    },
    interpreter,
  );

/** Renders a parsed Vega spec as SVG, after `setData` has supplied its data. */
export async function renderVegaSvg(
  runtime: vega.Runtime,
  setData: (view: vega.View) => void,
  interpreter?: vega.ViewOptions['expr'],
): Promise<string> {
  const view = new vega.View(runtime, { renderer: 'none', loader, logLevel: vega.Error, expr: interpreter });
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
  const runtime = vega.parse(createSpec(theme), undefined, { ast: true });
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
      x: { field: 'x' },
      y: { field: 'y' },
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
