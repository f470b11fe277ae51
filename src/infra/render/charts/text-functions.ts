import type { FontWeight } from '../font-family.ts';
import { CHART_TEXT_STYLES, type ChartTextStyle } from './style.ts';

/** Sizes and widths are in pixels. */
interface TextMetrics {
  measureTextWidth(text: string, size: number, weight: FontWeight): number;
  truncateToWidth(text: string, maxWidth: number, size: number, weight: FontWeight): string;
}

/**
 * Creates the Vega expression functions that the chart specs call. Vega's own `limit` can split a surrogate pair, which
 * makes the SVG invalid.
 */
export const createChartTextFunctions = ({ measureTextWidth, truncateToWidth }: TextMetrics) => ({
  fit(text: string, maxWidth: number, style: ChartTextStyle) {
    const [size, weight] = CHART_TEXT_STYLES[style];
    return truncateToWidth(text, maxWidth, size, weight);
  },
  widest(rows: readonly Readonly<Record<string, unknown>>[], field: string, style: ChartTextStyle) {
    const [size, weight] = CHART_TEXT_STYLES[style];
    return Math.max(0, ...rows.map((row) => measureTextWidth(String(row[field] ?? ''), size, weight)));
  },
});
