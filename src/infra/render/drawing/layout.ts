/** Measures a drawing's items and routes its arrows. Sizes are in pixels, and the fonts match `drawing-board.css`. */
import { maxBy } from 'es-toolkit';
import {
  BOX_SIZE,
  type BoxShape,
  type Drawing,
  NOTE_WIDTH,
  type WhiteboardNote,
} from '../../../lib/drawing.ts';
import type { DiagramPoint, DiagramRect } from '../architecture/place/diagram.ts';
import { findLabelPosition, measureLabel, routeArrow } from './geometry.ts';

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

/** Returns the SVG path of a shape. */
export const formatOutline = (shape: BoxShape, w: number, h: number): string =>
  ({
    client: `M28,0H${w - 28}a28,${h / 2} 0 0 1 0,${h}H28a28,${h / 2} 0 0 1 0,${-h}Z`,
    service: `M6,0H${w - 6}q6,0 6,6V${h - 6}q0,6 -6,6H6q-6,0 -6,-6V6q0,-6 6,-6Z`,
    store: `M0,7a${w / 2},7 0 0 1 ${w},0V${h - 7}a${w / 2},7 0 0 1 ${-w},0ZM${w},7a${w / 2},7 0 0 1 ${-w},0`,
    cache: `M14,0H${w - 14}L${w},${h / 2}L${w - 14},${h}H14L0,${h / 2}Z`,
    queue: `M0,0H${w}V${h}H0ZM6,0V${h}M12,0V${h}M${w - 6},0V${h}M${w - 12},0V${h}`,
  })[shape];

const LINE_HEIGHT = { name: 18, label: 16 };
const MAX_LABEL_WIDTH = 120;
/** An arrow keeps this far from the boxes that it passes, so that it doesn't seem to end there. */
const CLEARANCE = 14;
/** A label keeps this far from boxes, which leaves room for an arrowhead. */
const LABEL_CLEARANCE = 7;

const addMargin = ({ x, y, width, height }: DiagramRect, margin: number): DiagramRect => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
});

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
  const usedBends: DiagramPoint[] = [];
  const arrows = drawing.arrows.flatMap((arrow) => {
    const [source, target] = [arrow.from, arrow.to].map((end) => items.find(({ id }) => id === end));
    if (!source || !target) return [];
    const lines = arrow.label.trim() ? wrapText(arrow.label, '13px', MAX_LABEL_WIDTH) : [];
    const longest = maxBy(lines, ({ length }) => length) ?? '';
    const others = obstacles.filter((_, i) => items[i] !== source && items[i] !== target);
    const corners = routeArrow(
      source,
      target,
      others,
      usedBends,
      (route) => !longest || findLabelPosition(longest, route, occupied) !== undefined,
    );
    const center = findLabelPosition(longest, corners, occupied) ?? corners[1];
    const height = lines.length * LINE_HEIGHT.label;
    const labelRect = { ...measureLabel(longest, center), y: center.y - height / 2, height };
    occupied.push(labelRect);
    return { ...arrow, source, target, corners, lines, labelRect };
  });
  return { items, arrows };
}
