import { mapValues } from 'es-toolkit';

export type ColorTheme = 'dark' | 'light';

/**
 * A color, named by its purpose. The saturated ones come from Okabe & Ito (2008) and are distinguishable with
 * any kind of color vision. A few are lightened or darkened so that text and thin lines stay legible. Each
 * is also paired with a symbol, shape or label. The colors of figures are named by their light values.
 */
export type ColorRole = keyof typeof DARK;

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

const DARK = {
  ...DARK_FIGURE_COLORS,
  background: '#14181f',
  text: '#f3f5f8',
  muted: '#9ba7b6',
  grid: '#2a313c',
  // These colors are for state bars and the text on them.
  quiet: '#5d6b80',
  'on quiet': '#f3f5f8',
  warning: '#e69f00',
  'on warning': '#14181f',
  strong: '#56b4e9',
  'on strong': '#14181f',
  faded: '#0072b2',
  'on faded': '#ffffff',
  good: '#009e73',
  'on good': '#0b1512',
  bad: '#d55e00',
  'on bad': '#14181f',
  accent: '#cc79a7',
  'on accent': '#14181f',
  secondary: '#f0e442',
  'on secondary': '#14181f',
  // These colors are for message arrows.
  'arrow quiet': '#8492a8',
  'arrow reply': '#8492a8',
  'arrow request': '#e69f00',
  'arrow grant': '#f0e442',
  'arrow data': '#56b4e9',
  'arrow decide': '#009e73',
  'arrow bad': '#d55e00',
  lost: '#ff7a3d',
  'lost arrow': '#b5532a',
  fault: '#d55e00',
  'fault text': '#ff9a63',
  span: '#f0e442',
  step: '#ffffff',
};

const LIGHT: Record<ColorRole, string> = {
  ...mapValues(DARK_FIGURE_COLORS, (_, light) => light),
  background: '#ffffff',
  text: '#14181f',
  muted: '#566273',
  grid: '#e6e9ee',
  quiet: '#a3afbf',
  'on quiet': '#14181f',
  warning: '#e69f00',
  'on warning': '#14181f',
  strong: '#0072b2',
  'on strong': '#ffffff',
  faded: '#56b4e9',
  'on faded': '#12344a',
  good: '#009e73',
  'on good': '#0b1512',
  bad: '#d55e00',
  'on bad': '#14181f',
  accent: '#cc79a7',
  'on accent': '#14181f',
  secondary: '#f0e442',
  'on secondary': '#14181f',
  'arrow quiet': '#7d8ba1',
  'arrow reply': '#7d8ba1',
  'arrow request': '#e69f00',
  'arrow grant': '#85800a',
  'arrow data': '#0072b2',
  'arrow decide': '#009e73',
  'arrow bad': '#d55e00',
  lost: '#d55e00',
  'lost arrow': '#e59a66',
  fault: '#d55e00',
  'fault text': '#a84a00',
  span: '#14181f',
  step: '#14181f',
};

export const THEME_PALETTES: Readonly<Record<ColorTheme, Readonly<Record<ColorRole, string>>>> = {
  dark: DARK,
  light: LIGHT,
};

/** Returns the color of a chart's line. The yellow and gray that suit a bar are too faint for a thin line. */
export function getLineColorRole(tone: ColorRole): ColorRole {
  if (tone === 'secondary') return 'arrow grant';
  return tone === 'quiet' ? 'arrow quiet' : tone;
}
