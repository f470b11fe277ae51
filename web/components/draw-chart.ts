/** Draws the precompiled charts with Vega. It is large, so only `Chart.tsx` imports it, and only on demand. */
import { expressionFunction, parse, View } from 'vega';
import { expressionInterpreter } from 'vega-interpreter';
import { type WebChartViews, webCharts } from '../../src/infra/render/charts/index.ts';
import { createChartTextFunctions } from '../../src/infra/render/charts/text-functions.ts';
import { type ColorTheme, THEME_PALETTES } from '../../src/infra/render/palette.ts';

/** The charts are designed for images that chat scales down. This brings their text to the size of the page's. */
const CHART_SCALE = 0.64;

const context = document.createElement('canvas').getContext('2d');
const fontFamily = getComputedStyle(document.body).fontFamily;

function measureTextWidth(text: string, size: number, weight: number): number {
  if (!context) return (text.length * size) / 2;
  context.font = `${weight} ${size}px ${fontFamily}`;
  return context.measureText(text).width;
}

/** A member number such as ` #12` is kept, because it tells similar names apart. */
function truncateToWidth(text: string, maxWidth: number, size: number, weight: number): string {
  const [memberNumber = ''] = / #\d+$/.exec(text) ?? [];
  const characters = [...text.slice(0, text.length - memberNumber.length)];
  let fitted = text;
  // The extra pixel absorbs rounding when the limit was derived from this very text.
  while (measureTextWidth(fitted, size, weight) > maxWidth + 1 && characters.pop())
    fitted = `${characters.join('').trimEnd()}…${memberNumber}`;
  return fitted;
}

for (const [name, run] of Object.entries(createChartTextFunctions({ measureTextWidth, truncateToWidth })))
  expressionFunction(name, run);

/**
 * Replaces the container's content with a chart. A chart of rows is laid out for `widthPx`, and the others are scaled by
 * the style sheet. The caller must finalize the view.
 */
export function drawChart<Name extends keyof WebChartViews>(
  container: HTMLElement,
  name: Name,
  data: WebChartViews[Name],
  theme: ColorTheme,
  widthPx: number,
): View {
  // The content security policy forbids generated code, so expressions are interpreted.
  const runtime = parse(webCharts[name], undefined, { ast: true });
  const view = new View(runtime, { expr: expressionInterpreter, renderer: 'svg', container, hover: false });
  view.signal('view', data).signal('paint', THEME_PALETTES[theme]);
  if (name === 'topics' || name === 'ranking') view.width(Math.round(widthPx / CHART_SCALE));
  // Vega mutates the rows that it is given, so it gets copies.
  for (const [dataName, rows] of Object.entries(data)) view.data(dataName, structuredClone(rows));
  return view;
}
