import { memoize } from 'es-toolkit/function';
import { breakIntoLines } from '../../src/infra/render/drawing/layout.ts';

export const getPageFontFamily = (): string => getComputedStyle(document.body).fontFamily;

const getContext = memoize((font: string) => {
  const context = document.createElement('canvas').getContext('2d');
  if (context) context.font = `${font} ${getPageFontFamily()}`;
  return context;
});

/**
 * Breaks a text into lines of at most `width` pixels in the page's font. A word that is longer than a line is split.
 *
 * @param font The weight and size, as in `bold 14px`.
 */
export function wrapText(text: string, font: string, width: number): string[] {
  const fits = (line: string) => (getContext(font)?.measureText(line.trimEnd()).width ?? 0) <= width;
  return breakIntoLines(text, fits);
}
