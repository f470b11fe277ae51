import * as vega from 'vega';
import { type ChartViews, charts } from './charts/index.ts';
import { renderVegaSvg } from './layout-svg.ts';
import { sanitizeLabel } from './text-metrics.ts';

/** Each spec is parsed only once. */
const runtimes = new Map<keyof ChartViews, vega.Runtime>();

/** Renders a chart as SVG. The same view produces identical bytes on any thread and machine. */
export function renderChartSvg<K extends keyof ChartViews>(name: K, view: ChartViews[K]): Promise<string> {
  const runtime = runtimes.get(name) ?? vega.parse(charts[name]);
  runtimes.set(name, runtime);
  return renderVegaSvg(runtime, (vegaView) => {
    // Vega mutates the rows that it is given, so it gets copies.
    for (const [dataName, rows] of Object.entries(view)) vegaView.data(dataName, sanitizeStrings(rows));
  });
}

/** Returns a deep copy in which every string is safe to render. */
function sanitizeStrings<T>(value: T): T;
function sanitizeStrings(value: unknown): unknown {
  if (typeof value === 'string') return sanitizeLabel(value);
  if (Array.isArray(value)) return value.map((item) => sanitizeStrings(item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, sanitizeStrings(item)]));
}
