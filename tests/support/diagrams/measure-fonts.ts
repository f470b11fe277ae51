import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as hb from 'harfbuzzjs';
import { getFallbackFontFolders, getFontFiles } from '../../../src/infra/render/fonts.ts';

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => String.fromCodePoint(from + i));

/**
 * The measured characters: Latin, Greek, Cyrillic, punctuation, arrows, math, geometric shapes, check marks
 * and crosses.
 */
const CHARS = [
  ...range(0x20, 0x7e),
  ...range(0xa0, 0x17f),
  ...range(0x391, 0x3c9),
  ...range(0x410, 0x44f),
  ...range(0x2010, 0x2026),
  ...range(0x2190, 0x2199),
  ...range(0x2200, 0x2265),
  ...range(0x25a0, 0x25cf),
  ...['\u2030', '\u2032', '\u2033', '\u20ac', '\u2212', '\u2260', '\u2713', '\u2717', '\u21d2', '\u26a0'],
];

/**
 * The characters that only fallback fonts cover. Han, kana and Hangul are omitted because they have a uniform
 * width.
 */
const SCRIPTS = [
  ...range(0x531, 0x587),
  ...range(0x5d0, 0x5ea),
  ...range(0x621, 0x6d3),
  ...range(0x900, 0xddf),
  ...range(0xe01, 0xedf),
  ...range(0x1000, 0x109f),
  ...range(0x10d0, 0x10ff),
  ...range(0x1200, 0x137f),
  ...range(0x1780, 0x17e9),
].filter((char) => /\p{L}|\p{M}|\p{N}/u.test(char));

const DO_NOT_INSERT_DOTTED_CIRCLE = 0x10;

function createShaper(file: string) {
  const font = new hb.Font(new hb.Face(new hb.Blob(readFileSync(file)), 0));
  const buffer = new hb.Buffer();
  return (text: string) => {
    buffer.reset();
    buffer.addText(text);
    buffer.setFlags(DO_NOT_INSERT_DOTTED_CIRCLE);
    buffer.guessSegmentProperties();
    hb.shape(font, buffer);
    return buffer.getGlyphInfosAndPositions();
  };
}
const sumAdvances = (glyphs: ReturnType<ReturnType<typeof createShaper>>) =>
  glyphs.reduce((all, glyph) => all + (glyph.xAdvance ?? 0), 0);

/**
 * Measures advances in the fonts that cover what Inter lacks. Where there are two weights, it uses bold,
 * which is wider.
 */
function measureFallbacks(): Record<string, number> {
  const fonts = getFallbackFontFolders().map((folder) => {
    const [file = ''] = readdirSync(folder).filter((name) =>
      /^DejaVuSans-Bold\.ttf$|_400Regular\.ttf$/.test(name),
    );
    const shape = createShaper(join(folder, file));
    return { shape, em: file.startsWith('DejaVu') ? 2048 : 1000 };
  });
  const advances: Record<string, number> = {};
  for (const char of SCRIPTS) {
    const font = fonts.find(({ shape }) => shape(char).every((glyph) => glyph.codepoint !== 0));
    if (font) advances[char] = Math.round((sumAdvances(font.shape(char)) * 2048) / font.em);
  }
  return advances;
}

/**
 * Returns JSON with the character advances and ASCII kerning pairs of each font weight, as shaped by
 * HarfBuzz.
 */
export function measureFonts(): string {
  const weights = Object.entries(getFontFiles()).map(([weight, file]) => {
    const shape = createShaper(file);
    const width = (text: string) => sumAdvances(shape(text));
    const advances: Record<string, number> = {};
    for (const char of CHARS)
      if (shape(char).every((glyph) => glyph.codepoint !== 0)) advances[char] = width(char);
    const kerning: Record<string, number> = {};
    const ascii = range(0x20, 0x7e);
    for (const a of ascii)
      for (const b of ascii) {
        const kern = width(a + b) - advances[a]! - advances[b]!;
        // A pair that forms a ligature has no kerning.
        if (Math.abs(kern) >= 10 && shape(a + b).length === 2) kerning[a + b] = kern;
      }
    return `"${weight}": {\n"advances": ${JSON.stringify(advances)},\n"kerning": ${JSON.stringify(kerning)}\n}`;
  });
  return `{\n${weights.join(',\n')},\n"others": ${JSON.stringify(measureFallbacks())}\n}\n`;
}
