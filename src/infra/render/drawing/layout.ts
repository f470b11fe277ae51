/** Measures a drawing's items and routes its arrows. Sizes are in pixels, and the fonts match `drawing-board.css`. */
import { maxBy, sumBy } from 'es-toolkit';
import {
  BOX_SIZE,
  type BoxShape,
  type Drawing,
  NOTE_WIDTH,
  type WhiteboardNote,
} from '../../../lib/drawing.ts';
import { type DiagramPoint, type DiagramRect, doOverlap } from '../architecture/place/diagram.ts';
import {
  type Corners,
  getCenter,
  interpolate,
  isClear,
  listLabelPositions,
  measureLabelWidth,
  routeArrow,
} from './geometry.ts';

/** The browser and the server measure text differently. `font` is a size with an optional weight, as in `600 14px`. */
export type TextWrapper = (text: string, font: string, width: number) => string[];

/** Breaks a text at its line breaks and between words. A word that is longer than a line is split. */
export function breakIntoLines(text: string, fits: (line: string) => boolean): string[] {
  return text.split('\n').flatMap((paragraph) => {
    const lines: string[] = [];
    let line = '';
    for (const word of paragraph.split(/(?<=[ -])/))
      for (const part of fits(word) ? [word] : word) {
        if (line !== '' && !fits(line + part)) {
          lines.push(line);
          line = '';
        }
        line += part;
      }
    return [...lines, line];
  });
}

/** These match `canvas.css`. */
export const NOTE_STYLE = { fontSize: 13, lineHeight: 18, padding: 10 };

export function layOutNote(note: WhiteboardNote, wrapText: TextWrapper) {
  const { fontSize, lineHeight, padding } = NOTE_STYLE;
  const lines = wrapText(note.text, `${fontSize}px`, NOTE_WIDTH - 2 * padding);
  return { ...note, lines, width: NOTE_WIDTH, height: Math.max(2, lines.length) * lineHeight + 2 * padding };
}

export const LINE_HEIGHT = { name: 18, label: 16 };
/** Where its arrow passes a label, as shares of the label's size: through it, below, above, and on either side. */
const LABEL_ANCHORS = [
  [0.5, 0.5],
  [0.5, 1.1],
  [0.5, -0.1],
  [1.02, 0.5],
  [-0.02, 0.5],
];
const LABEL_WIDTHS = [120, 80, 50];
/** Comparing every arrow with every other takes quadratic time, so only this many are avoided. */
const MAX_AVOIDED_ARROWS = 60;
/** An arrow keeps this far from the boxes that it passes, so that it doesn't seem to end there. */
const CLEARANCE = 8;
/** A label keeps this far from boxes, which leaves room for an arrowhead. */
const LABEL_CLEARANCE = 7;

const addMargin = ({ x, y, width, height }: DiagramRect, margin: number): DiagramRect => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
});

type Item = DiagramRect & { readonly shape?: BoxShape };

/** Finds by bisection where a segment leaves the shape that `formatOutline` draws. */
function findOutlinePoint(item: Item, inside: DiagramPoint, outside: DiagramPoint): DiagramPoint {
  const center = getCenter(item);
  let share = 0;
  for (let step = 0.5; step > 1e-4; step /= 2) {
    const { x, y } = interpolate(inside, outside, share + step);
    const rise = Math.abs(y - center.y) / (item.height / 2);
    if (rise > 1) continue;
    const inset =
      item.shape === 'client' ? 28 * (1 - Math.sqrt(1 - rise ** 2)) : item.shape === 'cache' ? 12 * rise : 0;
    if (Math.abs(x - center.x) <= item.width / 2 - inset) share += step;
  }
  return interpolate(inside, outside, share);
}

/** A detour costs its length, and more if it bends near another arrow, where it would look like a branch. */
function measureDetour([start, bend, end]: Corners, others: readonly (readonly DiagramPoint[])[]): number {
  const length = sumBy([start, end], ({ x, y }) => Math.hypot(x - bend.x, y - bend.y));
  if (length - Math.hypot(end.x - start.x, end.y - start.y) < 0.01) return 0;
  const surroundings = [5, 10, 20, 30].map((margin) => addMargin({ ...bend, width: 0, height: 0 }, margin));
  return length + 200 * surroundings.filter((area) => others.some((other) => !isClear(other, [area]))).length;
}

/** Slides a label along its arrow, then wraps it, and then moves it beside the arrow, until it covers nothing. */
function placeLabel(
  label: string,
  corners: Corners,
  occupied: readonly DiagramRect[],
  others: readonly Corners[],
  wrapText: TextWrapper,
) {
  const wrappings = LABEL_WIDTHS.map((width) => (label.trim() ? wrapText(label, '13px', width) : [])).filter(
    // Only the widest may split a word.
    (lines, i) => i === 0 || lines.join(' ').split(/\s+/).length === label.split(/\s+/).length,
  );
  const place = (lines: string[], { x, y }: DiagramPoint, [left = 0.5, top = 0.5]: number[] = []) => {
    const width = measureLabelWidth(maxBy(lines, ({ length }) => length)?.trim() ?? '');
    const height = lines.length * LINE_HEIGHT.label;
    return { lines, labelRect: { x: x - left * width, y: y - top * height, width, height } };
  };
  let fallback: ReturnType<typeof place> | undefined;
  for (const anchor of LABEL_ANCHORS)
    for (const lines of wrappings)
      for (const point of listLabelPositions(corners)) {
        const placed = place(lines, point, anchor);
        if (occupied.some((rect) => doOverlap(placed.labelRect, rect))) continue;
        if (others.every((other) => isClear(other, [placed.labelRect]))) return placed;
        fallback ??= placed;
      }
  // Between boxes that nearly touch, the only room is above them.
  const above = place(
    wrappings[0] ?? [],
    { ...corners[1], y: corners[1].y - BOX_SIZE.height / 2 - LABEL_CLEARANCE },
    [0.5, 1.1],
  );
  return (
    fallback ??
    (occupied.some((rect) => doOverlap(above.labelRect, rect)) ? place(above.lines, corners[1]) : above)
  );
}

/** Returns the boxes and then the notes as `items`. An arrow with a missing end is left out. */
export function layOutDrawing(drawing: Drawing, wrapText: TextWrapper) {
  const items = [
    ...drawing.boxes.map((box) => {
      const lines = wrapText(box.name, '600 14px', BOX_SIZE.width - 26);
      return {
        ...box,
        text: box.name,
        lines,
        width: BOX_SIZE.width,
        height: Math.max(BOX_SIZE.height, lines.length * LINE_HEIGHT.name + 20),
      };
    }),
    ...drawing.notes.map((note) => ({ ...layOutNote(note, wrapText), shape: undefined })),
  ];
  const obstacles = items.map((item) => addMargin(item, CLEARANCE));
  const occupied = items.map((item) => addMargin(item, LABEL_CLEARANCE));
  const links = drawing.arrows.flatMap((arrow) => {
    const [source, target] = [arrow.from, arrow.to].map((end) => items.find(({ id }) => id === end));
    return source && target ? { ...arrow, source, target, pair: [arrow.from, arrow.to].sort().join() } : [];
  });
  // An arrow counts as straight until it has been routed.
  const paths = links.map(({ source, target }): readonly DiagramPoint[] => [source, target].map(getCenter));
  const routed = links.map((link, index) => {
    const { source, target } = link;
    // Arrows between the same two items run side by side.
    const siblings = links.filter(({ pair }) => pair === link.pair);
    const lane = ((siblings.indexOf(link) + 0.5) / siblings.length - 0.5) * (link.from < link.to ? 1 : -1);
    const angle = Math.atan2(target.y - source.y, target.x - source.x);
    const shift = (item: Item) => ({
      ...item,
      x: item.x - lane * BOX_SIZE.width * Math.sin(angle),
      y: item.y + lane * BOX_SIZE.height * Math.cos(angle),
    });
    const others = paths.slice(0, MAX_AVOIDED_ARROWS).filter((_, i) => i !== index);
    const [, bend] = routeArrow(
      shift(source),
      shift(target),
      obstacles.filter((_, i) => items[i] !== source && items[i] !== target),
      [],
      (route) => measureDetour(route, others),
    );
    const findEnd = (item: Item) => findOutlinePoint(item, getCenter(shift(item)), bend);
    const corners: Corners = [findEnd(source), bend, findEnd(target)];
    paths[index] = corners;
    return { ...link, corners };
  });
  const arrows = routed.map((arrow) => {
    const others = routed.slice(0, MAX_AVOIDED_ARROWS).flatMap((one) => (one === arrow ? [] : [one.corners]));
    const placed = placeLabel(arrow.label, arrow.corners, occupied, others, wrapText);
    occupied.push(placed.labelRect);
    return { ...arrow, ...placed };
  });
  return { items, arrows };
}
