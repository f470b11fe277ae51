/** The sources, size and colors of figures, and their conversion to a theme. */
import type { ColorTheme } from './palette.ts';

/** The measurements of a recorded simulation. `docs/contributing/figures.md` describes the fields. */
export interface RecordedChart {
  readonly headline: string;
  readonly caption: string;
  readonly panels: readonly (BarPanel | LinePanel)[];
}

interface BarPanel {
  readonly title: string;
  readonly bars: Readonly<Record<string, number>>;
  readonly mark?: string;
}

/** Times are in seconds. */
interface LinePanel {
  readonly title: string;
  readonly start: number;
  readonly step: number;
  readonly event?: { readonly label: string; readonly from: number; readonly to: number };
  readonly lines: Readonly<Record<string, readonly number[]>>;
}

export type FigureSource = { readonly svg: string } | RecordedChart;

/** The width of every figure's `viewBox`. Text of the minimum size is then 11 px tall on a phone. */
export const FIGURE_WIDTH = 480;
export const MIN_FIGURE_FONT_SIZE = 14;
export const FIGURE_MARGIN = 14;

/** The light colors that recorded charts use. */
export const FIGURE_COLORS = {
  background: '#ffffff',
  text: '#16202c',
  muted: '#55616f',
  rule: '#b8c2ce',
  neutral: '#eef1f5',
  blue: '#0072b2',
  green: '#007a59',
  red: '#b84a00',
} as const;

/** A figure is drawn in the light colors, which are the keys. The hues are those of Okabe & Ito (2008). */
export const DARK_FIGURE_COLORS = {
  // Background, text, muted text, rules and a neutral fill.
  '#ffffff': '#14181f',
  '#16202c': '#e6edf4',
  '#55616f': '#9aa9b8',
  '#b8c2ce': '#4a5a6b',
  '#eef1f5': '#222c38',
  // A stroke and a fill for each of blue, green, amber, red and purple.
  '#0072b2': '#6cbdf0',
  '#e3f0f9': '#17324a',
  '#007a59': '#4fd1a9',
  '#e2f5ee': '#12302a',
  '#946200': '#f0d671',
  '#fff6dc': '#2d2912',
  '#b84a00': '#ff9a66',
  '#fdeee5': '#38200f',
  '#a04a7e': '#e5a3c8',
  '#f8e9f2': '#36202e',
};

export type FigureColor = keyof typeof DARK_FIGURE_COLORS;

/** Twice the width at which chat shows an image, so that it is sharp on dense screens. */
const RENDERED_WIDTH = 1100;

/** Returns the SVG in the theme's colors and at the size that it is rasterized. */
export function prepareFigureSvg(svg: string, theme: ColorTheme = 'dark'): string {
  const height = Number(/viewBox="0 0 \d+ (\d+)"/.exec(svg)?.[1]);
  const sized = svg.replace(
    '<svg ',
    `<svg width="${RENDERED_WIDTH}" height="${Math.round((height * RENDERED_WIDTH) / FIGURE_WIDTH)}" `,
  );
  return theme === 'light'
    ? sized
    : sized.replace(
        /(?<==")#[0-9a-f]{6}(?=")/g,
        (color) => DARK_FIGURE_COLORS[color as FigureColor] ?? color,
      );
}
