/** Moves a drawing's items so that it needs less room, and its text can stay large. Sizes are in pixels. */
import { uniqBy } from 'es-toolkit';
import { BOX_SIZE, type Drawing, moveItems } from '../../../lib/drawing.ts';
import { MAX_PLACED, placeDiagram } from '../architecture/place/index.ts';
import { measureBounds, measureLabelWidth } from './geometry.ts';
import { LINE_HEIGHT, layOutDrawing, type TextWrapper } from './layout.ts';

const MIN_GAP = 44;

/**
 * Closes a drawing's gaps. If it is still wider than `maxWidth`, it gets the judge's layout in place of its author's,
 * unless it is too large for that.
 */
export function fitDrawing(original: Drawing, wrapText: TextWrapper, maxWidth = Infinity) {
  const { items } = layOutDrawing({ ...original, arrows: [] }, wrapText);
  const findIndex = (id: string) => items.findIndex((item) => item.id === id);
  const links = original.arrows.flatMap(({ from, to, label }) => {
    const lines = wrapText(label, '13px', BOX_SIZE.width);
    const [fromBoxIndex, toBoxIndex] = [findIndex(from), findIndex(to)];
    if (fromBoxIndex < 0 || toBoxIndex < 0 || from === to) return [];
    const width = Math.max(...lines.map(measureLabelWidth));
    return { from, to, fromBoxIndex, toBoxIndex, width, height: lines.length * LINE_HEIGHT.label };
  });

  // Each empty row and column narrows to what the labels across it need. Items keep their order and alignment.
  const shrink = (axis: 'x' | 'y', side: 'width' | 'height') => {
    const positions = new Map<string, number>();
    let previous: { before: number; after: number } | undefined;
    let edge = 0;
    for (const item of items.toSorted((a, b) => a[axis] - b[axis])) {
      const crossing = links.filter(({ from, to }) => positions.has(from) !== positions.has(to));
      const gap = MIN_GAP + Math.max(0, ...crossing.map((link) => link[side]));
      const after = previous ? Math.min(previous.after + (item[axis] - previous.before), edge + gap) : 0;
      positions.set(item.id, after);
      previous = { before: item[axis], after };
      edge = Math.max(edge, after + item[side]);
    }
    return positions;
  };
  const [xs, ys] = [shrink('x', 'width'), shrink('y', 'height')];
  const shrunk = items.map((item) => ({ ...item, x: xs.get(item.id) ?? 0, y: ys.get(item.id) ?? 0 }));

  const arrows = uniqBy(links, ({ from, to }) => [from, to].sort().join());
  const isRearranged =
    measureBounds(shrunk).width > maxWidth &&
    items.length <= MAX_PLACED.components &&
    arrows.length <= MAX_PLACED.calls;
  const placed = isRearranged
    ? placeDiagram({ boxes: items, arrows, labelHeight: LINE_HEIGHT.label }, maxWidth, String).boxes
    : shrunk;
  const positions = new Map(placed.map(({ x, y }, i) => [items[i]?.id ?? '', { x, y }]));
  return { drawing: moveItems(original, positions), isRearranged };
}
