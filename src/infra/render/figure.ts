/** The sources and size of figures, and their conversion to a theme. */
import { type ColorTheme, DARK_FIGURE_COLORS, type FigureColor } from './palette.ts';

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
