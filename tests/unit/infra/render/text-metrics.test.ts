import sharp from 'sharp';
import { beforeAll, describe, expect, it } from 'vitest';
import { configureFonts, FONT_FAMILY, type FontWeight } from '../../../../src/infra/render/fonts.ts';
import {
  findFittingLabel,
  measureTextWidth,
  sanitizeLabel,
  truncateToWidth,
} from '../../../../src/infra/render/text-metrics.ts';
import { measureFonts } from '../../../support/diagrams/measure-fonts.ts';

beforeAll(() => {
  configureFonts();
});

/** Renders a text with sharp and returns its left and right edges in pixels, and its total darkness. */
async function measureRenderedText(text: string, size: number, weight: FontWeight) {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="1400" height="100"><rect width="1400" height="100" fill="#fff"/><text x="20" y="60" font-family="${FONT_FAMILY}" font-size="${size}" font-weight="${weight}">${text}</text></svg>`;
  const { data, info } = await sharp(Buffer.from(svg))
    .greyscale()
    .raw()
    .toBuffer({ resolveWithObject: true });
  const columns: number[] = [];
  for (let x = 0; x < info.width; x++) {
    let darkness = 0;
    for (let y = 0; y < info.height; y++) darkness += 255 - data[(y * info.width + x) * info.channels]!;
    columns.push(darkness);
  }
  const left = columns.findIndex((d) => d > 0);
  const right = columns.findLastIndex((d) => d > 0);
  return { left, right, width: right - left, dark: columns.reduce((a, b) => a + b, 0) };
}

describe('text metrics', () => {
  it('uses a table generated from the bundled fonts', { tags: 'slow' }, async () => {
    await expect(measureFonts()).toMatchFileSnapshot('../../../../src/infra/render/advances.json');
  });

  it.each<[string, number, FontWeight]>([
    ['Raft under 3 % packet loss: the leader crashes', 30, 700],
    ['leader · term 1', 20, 600],
    ['AVATAR To Ty: 11/7 kerning', 32, 700],
    ['seed 5 · 7 nodes · 268 messages, 26 lost · n2 leads, n5 leads', 22, 400],
    ['put x=1 × get x ? get y ✓', 20, 600],
    ['Ελληνικά и кириллица, façade', 26, 400],
  ])('measures “%s” at %i px, weight %i, within 2%', async (text, size, weight) => {
    // The text is placed between two bars, because the distance between them excludes side bearings.
    const bar = measureTextWidth('|', size, weight);
    const renderedWidth =
      (await measureRenderedText(`|${text}|`, size, weight)).width -
      (await measureRenderedText('|', size, weight)).width;
    expect(Math.abs(renderedWidth - bar - measureTextWidth(text, size, weight))).toBeLessThan(
      0.02 * renderedWidth,
    );
  });

  it.each([
    '李小龙',
    '陳大文',
    '山田さくら',
    '김민준',
    'ग्रीष्मा',
    'প্রিয়াঙ্কা',
    'ਗੁਰਪ੍ਰੀਤ',
    'પ્રિયા',
    'ପ୍ରିୟା',
    'தமிழ்செல்வன்',
    'శ్రీనివాస్',
    'ಕೃಷ್ಣ',
    'ശ്രീജിത്ത്',
    'සිංහල',
    'สมชาย',
    'မြန်မာ',
    'សុភា',
    'ሰላም',
    'محمد',
    'נועה',
  ])('renders %s with real glyphs, no wider than measured', async (name) => {
    const widthRatio = (await measureRenderedText(name, 40, 600)).width / measureTextWidth(name, 40, 600);
    // A missing-glyph box is narrower than a Chinese or Korean character and wider than any other.
    expect(widthRatio).toBeGreaterThan(/[\p{Script=Han}\p{Script=Hangul}]/u.test(name) ? 0.82 : 0.6);
    expect(widthRatio).toBeLessThan(1.01);
  });

  it('renders letters rather than missing-glyph boxes', async () => {
    const narrow = await measureRenderedText('illi', 40, 600);
    const wide = await measureRenderedText('MWMW', 40, 600);
    expect(wide.width / narrow.width).toBeGreaterThan(3);
    const regular = await measureRenderedText('Mississippi', 40, 400);
    const bold = await measureRenderedText('Mississippi', 40, 700);
    expect(bold.dark / regular.dark).toBeGreaterThan(1.2);
  });

  it.each([
    ['a\u0000b\u0007c\nd\te', 'a b c d e'],
    ['\ud800lone\udc00 surrogates', 'lone surrogates'],
    ['\u202eevil\u202c', 'evil'],
    ['<script>alert(1)</script>', '<script>alert(1)</script>'],
    ['  many   spaces  ', 'many spaces'],
    ['\ufffe\uffff\ufeff', ''],
  ])('sanitizes %j', (raw, expected) => {
    expect(sanitizeLabel(raw)).toBe(expected);
  });

  it('limits the length without splitting characters', () => {
    expect([...sanitizeLabel('x'.repeat(10_000))]).toHaveLength(200);
    expect(sanitizeLabel('😀'.repeat(300), 5)).toBe('😀😀😀😀…');
    expect(sanitizeLabel('e\u0301'.repeat(3))).toBe('ééé');
    expect(sanitizeLabel('ကြွေး')).toBe('ကြွေး');
    expect(sanitizeLabel(`a${'\u0301'.repeat(500)}`).length).toBeLessThan(6);
  });

  it('truncates to the available width', () => {
    const text = 'the majority elects a new leader';
    const truncated = truncateToWidth(text, 150, 20);
    expect(truncated).toMatch(/^the major.*…$/);
    expect(measureTextWidth(truncated, 20)).toBeLessThanOrEqual(150);
    expect(truncateToWidth(text, 1000, 20)).toBe(text);
    expect(truncateToWidth(text, 4, 20)).toBe('');
    expect(findFittingLabel(['leader · term 1', 'leader T1', 'T1'], 60, 20, 600)).toBe('T1');
    expect(findFittingLabel(['leader · term 1', 'T1'], 10, 20, 600)).toBeUndefined();
  });
});
