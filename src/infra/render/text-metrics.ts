import { chooseTimeUnit, requireDefined, splitNameAndLearnerId } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import advances from './advances.json' with { type: 'json' };
import type { FontWeight } from './font-family.ts';

/**
 * Glyph advances and kerning of the bundled fonts, in units of 1/2048 em, for measuring text without
 * rendering it. tests/unit/infra/render/text-metrics.test.ts generates the table from the fonts and checks it
 * against rendered text.
 */
interface FontMetrics {
  readonly advances: Readonly<Record<string, number>>;
  readonly kerning: Readonly<Record<string, number>>;
}

const UNITS_PER_EM = 2048;
const metricsByWeight: Readonly<Record<FontWeight, FontMetrics>> = advances;
/**
 * Advances for scripts that Inter lacks. They never underestimate, and they overestimate where letters join.
 */
const fallbackAdvances: Readonly<Record<string, number>> = advances.others;

/** Widths in font units, keyed by weight and text. The same labels appear in most diagrams. */
const widthCache = new LRUCache<string, number>({ max: 4000 });

/** Returns the width of a text in pixels, at a font size in pixels. */
export function measureTextWidth(text: string, size: number, weight: FontWeight = 400): number {
  const key = weight + text;
  let units = widthCache.get(key);
  if (units === undefined) {
    units = sumAdvances(text, metricsByWeight[weight]);
    widthCache.set(key, units);
  }
  return (units * size) / UNITS_PER_EM;
}

function sumAdvances(text: string, table: FontMetrics): number {
  let units = 0;
  let previousChar = '';
  for (const char of text) {
    units += table.advances[char] ?? fallbackAdvances[char] ?? estimateAdvance(char);
    if (previousChar !== '') units += table.kerning[previousChar + char] ?? 0;
    previousChar = char;
  }
  return units;
}

/** Estimates a character that is in no table. Fallback fonts draw emoji about 1.25 em wide. */
function estimateAdvance(char: string): number {
  const code = requireDefined(char.codePointAt(0), 'a code point');
  if (/\p{M}|\p{Cf}/u.test(char)) return 0;
  if (code >= 0x1100 && /\p{Emoji_Presentation}/u.test(char)) return 2600;
  return code >= 0x2e80 ? UNITS_PER_EM : 1300;
}

/** Matches printable ASCII with single spaces between words, which needs no sanitizing. */
const PLAIN_ASCII = /^(?:[!-~]+(?: [!-~]+)*)?$/;

/** Nobody reads a longer label, and measuring one could take longer than rendering the diagram. */
const MAX_LABEL_LENGTH = 200;

/**
 * Makes a label safe to render. It removes control characters, line breaks, lone surrogates and direction
 * overrides, any of which can make librsvg reject the image. It also collapses whitespace and limits the
 * length.
 */
export function sanitizeLabel(label: string, maxLength = MAX_LABEL_LENGTH): string {
  if (label.length <= maxLength && PLAIN_ASCII.test(label)) return label;
  const bounded = label.length > maxLength * 4 ? label.slice(0, maxLength * 4) : label;
  const sanitized = bounded
    .normalize('NFC')
    .replace(/[\p{Cc}\p{Cs}\p{Co}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069\ufff9-\uffff\ufeff]/gu, ' ')
    // Limit stacked combining marks, but allow the three or four that a Burmese letter can have.
    .replace(/(\p{M})\1+/gu, '$1')
    .replace(/\p{M}{5,}/gu, (marks) => [...marks].slice(0, 4).join(''))
    .replace(/\s+/gu, ' ')
    .trim();
  const chars = [...sanitized];
  return chars.length <= maxLength ? sanitized : `${chars.slice(0, maxLength - 1).join('')}…`;
}

const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' });

/**
 * Truncates a text with an ellipsis to at most `maxWidth` pixels. The result is empty if no character fits.
 */
export function truncateToWidth(
  text: string,
  maxWidth: number,
  size: number,
  weight: FontWeight = 400,
): string {
  if (measureTextWidth(text, size, weight) <= maxWidth) return text;
  const [name, number] = splitNameAndLearnerId(text);
  const nameWidth = maxWidth - measureTextWidth(number, size, weight);
  if (number && nameWidth >= 0) return truncateToWidth(name, nameWidth, size, weight) + number;
  // Splitting by grapheme keeps combining marks with their letter.
  const chars = PLAIN_ASCII.test(text) ? [...text] : Array.from(graphemes.segment(text), (s) => s.segment);
  let low = 0;
  let high = chars.length;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    const cut = `${chars.slice(0, middle).join('').trimEnd()}…`;
    if (measureTextWidth(cut, size, weight) <= maxWidth) low = middle;
    else high = middle - 1;
  }
  return low === 0 ? '' : `${chars.slice(0, low).join('').trimEnd()}…`;
}

/** Wraps a text at word boundaries into at most `maxLines` lines, truncating the last one if necessary. */
export function wrapText(
  text: string,
  maxWidth: number,
  size: number,
  maxLines: number,
  weight: FontWeight = 400,
): string[] {
  const lines: string[] = [];
  let rest = text;
  while (rest !== '' && lines.length < maxLines) {
    let line = truncateToWidth(rest, maxWidth, size, weight);
    if (line !== rest && lines.length + 1 < maxLines) {
      const cut = line.slice(0, -1);
      const end = rest[cut.length] === ' ' ? cut.length : cut.lastIndexOf(' ');
      // A word that fills most of a line is split instead of moved.
      line = end > cut.length / 2 ? cut.slice(0, end) : cut;
    }
    if (line === '') break;
    lines.push(line);
    rest = rest.slice(line.length).trim();
  }
  return lines;
}

/** Returns the first candidate that fits within `maxWidth` pixels. */
export function findFittingLabel(
  candidates: readonly string[],
  maxWidth: number,
  size: number,
  weight: FontWeight = 400,
): string | undefined {
  return candidates.find((candidate) => measureTextWidth(candidate, size, weight) <= maxWidth);
}

/** Formats microseconds of simulated time as, for example, `431 ms`, `12.5 s` or `30 min`. */
export function formatTimelineDuration(us: number): string {
  if (us === 0) return '0 ms';
  if (us < 1000) return `${us} µs`;
  if (us < 10_000) return `${formatDecimal(us / 1000, 2)} ms`;
  const { name, sizeUs } = chooseTimeUnit(us);
  return `${name === 'ms' ? Math.round(us / sizeUs) : formatDecimal(us / sizeUs, 1)} ${name}`;
}

/** Formats a number with at most the given number of decimals and no trailing zeros. */
export const formatDecimal = (value: number, decimals: number): string =>
  String(Number(value.toFixed(decimals)));
