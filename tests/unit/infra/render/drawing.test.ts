import { describe, expect, it } from 'vitest';
import { layOutDrawing } from '../../../../src/infra/render/drawing/layout.ts';
import { renderDrawingSvg } from '../../../../src/infra/render/drawing/picture.ts';
import { prepareFigureSvg } from '../../../../src/infra/render/figure.ts';
import { THEME_PALETTES } from '../../../../src/infra/render/palette.ts';
import { convertSvgToPng, readSvgSize } from '../../../../src/infra/render/render.ts';
import { SHAPE_STYLES } from '../../../../src/infra/render/shapes.ts';
import type { Drawing, DrawingArrow } from '../../../../src/lib/drawing.ts';

const createDiagonal = (count: number, step: number, heads?: DrawingArrow['heads']): Drawing => ({
  boxes: Array.from({ length: count }, (_, i) => ({
    id: `${i}`,
    name: `Box ${i}`,
    shape: 'store',
    x: i * step,
    y: i * step,
  })),
  arrows: [{ id: 'arrow', from: '0', to: '1', label: 'get', heads }],
  notes: [{ id: 'note', text: '<b>\0\ud800\n5 TB', x: 0, y: -step }],
});

it('joins neighbors with straight, parallel arrows that reach their outlines', () => {
  const boxes = [0, 200].map((x) => ({ id: `${x}`, name: '', shape: 'cache' as const, x, y: 0 }));
  const arrows = [
    { id: 'a', from: '0', to: '200', label: 'conditional put' },
    { id: 'b', from: '200', to: '0', label: '' },
  ];
  const layout = layOutDrawing({ boxes, arrows, notes: [] }, (text) => [text]);
  expect(
    layout.arrows.map(({ corners }) => corners.map(({ x, y }) => [x, y].map(Math.round)).join(' ')),
  ).toEqual(['126,14 166,14 206,14', '206,42 166,42 126,42']);
});

describe('the picture of a drawing', () => {
  it('shows every text, whatever characters it has', async () => {
    const svg = await renderDrawingSvg(createDiagonal(2, 200));
    expect(svg.match(/[^>]+(?=<\/text>)/g)).toEqual(['get', 'Box 0', 'Box 1', '&lt;b&gt;', '5 TB']);
    expect((await convertSvgToPng(svg)).width).toBe(readSvgSize(svg, 'width'));
  });

  it.each([
    ['none', 0],
    [undefined, 1],
    ['both', 2],
  ] as const)('draws the heads %s', async (heads, count) => {
    const svg = await renderDrawingSvg(createDiagonal(2, 200, heads));
    expect(svg.split(`fill="${THEME_PALETTES.dark.muted}"`).length - 1).toBe(count);
  });

  it('is as legible when the boxes are far apart', async () => {
    expect(await renderDrawingSvg(createDiagonal(2, 1e300))).toBe(
      await renderDrawingSvg(createDiagonal(2, 400)),
    );
  });

  it.each(['light', 'dark'] as const)('has the colors of a figure in the %s theme', async (theme) => {
    const { stroke, fill } = SHAPE_STYLES.store;
    const figure = prepareFigureSvg(`<svg fill="${fill}" stroke="${stroke}"`, theme);
    const svg = await renderDrawingSvg(createDiagonal(2, 200), theme);
    for (const color of figure.match(/#\w{6}/g)!) expect(svg).toContain(color);
  });

  it('is rearranged only if it is wider than the limit', async () => {
    const measureWidth = async (count: number, maxWidth?: number) =>
      readSvgSize(await renderDrawingSvg(createDiagonal(count, 200), 'dark', maxWidth), 'width');
    expect(await measureWidth(3, 720)).toBe(await measureWidth(3));
    expect(await measureWidth(6, 500)).toBeLessThan(0.6 * (await measureWidth(6)));
  });

  it('has a bounded size', async () => {
    const svg = await renderDrawingSvg(createDiagonal(150, 1e6));
    expect(Math.max(readSvgSize(svg, 'width'), readSvgSize(svg, 'height'))).toBe(2000);
  });
});
