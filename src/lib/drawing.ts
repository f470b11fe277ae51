/**
 * What a learner draws in a sketch or an interview. It needs no notation and is never judged. The server and the browser
 * share these types and limits. Coordinates are those of the top left corner, in pixels.
 */

import { unionBy } from 'es-toolkit/array';

export const BOX_SHAPES = ['client', 'service', 'store', 'cache', 'queue', 'third party'] as const;
export type BoxShape = (typeof BOX_SHAPES)[number];

/** Every ID is unique within its drawing. */
export interface Drawing {
  readonly boxes: readonly DrawingBox[];
  readonly arrows: readonly DrawingArrow[];
  readonly notes: readonly WhiteboardNote[];
}

export interface DrawingBox {
  readonly id: string;
  readonly name: string;
  readonly shape: BoxShape;
  /** True while nobody has chosen the shape, so that it follows the name. */
  readonly hasAutomaticShape?: boolean;
  readonly x: number;
  readonly y: number;
}

export interface DrawingArrow {
  readonly id: string;
  /** Each end is the ID of a box or a note. */
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** Without it, the arrow has one head, at `to`. Imported drawings also have plain lines and two-way arrows. */
  readonly heads?: 'none' | 'both';
}

export interface WhiteboardNote {
  readonly id: string;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

/** In pixels. A long name makes its box taller. */
export const BOX_SIZE = { width: 132, height: 56 } as const;
/** In pixels. A note is as tall as its text. */
export const NOTE_WIDTH = 184;

/** Lengths are in characters. `DRAFT_LIMITS` has the length of a note. */
export const DRAWING_LIMITS = {
  boxes: 150,
  arrows: 600,
  notes: 40,
  nameLength: 200,
  labelLength: 200,
} as const;

export function getDrawing(whiteboard: Partial<Drawing> | undefined): Drawing {
  const { boxes = [], arrows = [], notes = [] } = whiteboard ?? {};
  return { boxes, arrows, notes };
}

/** Adds the boxes, arrows and notes of a `later` version to a drawing, with any changes to them. It removes nothing. */
export const mergeDrawings = (drawing: Drawing, later: Drawing): Drawing => ({
  boxes: unionBy(later.boxes, drawing.boxes, ({ id }) => id),
  arrows: unionBy(later.arrows, drawing.arrows, ({ id }) => id),
  notes: unionBy(later.notes, drawing.notes, ({ id }) => id),
});

export const isDrawingEmpty = ({ boxes, notes }: Drawing): boolean => boxes.length + notes.length === 0;

/** @param moved The new position of each box or note that moves, by its ID. */
export const moveItems = (
  { boxes, arrows, notes }: Drawing,
  moved: ReadonlyMap<string, { readonly x: number; readonly y: number }>,
): Drawing => ({
  boxes: boxes.map((box) => ({ ...box, ...moved.get(box.id) })),
  arrows,
  notes: notes.map((note) => ({ ...note, ...moved.get(note.id) })),
});

/**
 * Writes a drawing as text, for a model, an assistant or alt text. An empty drawing gives an empty string. The learner's
 * words are quoted, so they can't pass for another line, and boxes that share a name are numbered.
 *
 * @param maxLength In characters. The longest section loses its last entries first, and says how many.
 * @example
 * // Boxes:
 * // "API" (service)
 * // "Orders" (store)
 * // Connections:
 * // "API" -> "Orders": "insert"
 * // Notes:
 * // Note 1: "10k writes/s"
 */
export function describeDrawing({ boxes, arrows, notes }: Drawing, maxLength = 12_000): string {
  const quote = (text: string) => JSON.stringify(text.replace(/\s+/g, ' ').trim());
  const names = new Map(notes.map(({ id }, i) => [id, `Note ${i + 1}`]));
  for (const [name, namesakes] of Map.groupBy(boxes, ({ name }) => (name.trim() ? quote(name) : 'Unnamed')))
    for (const [i, { id }] of namesakes.entries())
      names.set(id, namesakes.length > 1 ? `${name} #${i + 1}` : name);
  const describeArrow = ({ from, to, heads, label }: DrawingArrow) =>
    `${names.get(from)} ${heads ? { none: '--', both: '<->' }[heads] : '->'} ${names.get(to)}${label.trim() && `: ${quote(label)}`}`;
  const sections = Object.entries({
    Boxes: boxes.map(({ id, shape }) => `${names.get(id)} (${shape})`),
    Connections: arrows.filter(({ from, to }) => names.has(from) && names.has(to)).map(describeArrow),
    Notes: notes.map(({ id, text }) => `${names.get(id)}: ${JSON.stringify(text.trim())}`),
  })
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => ({ text: [`${title}:`, ...lines].join('\n') }));
  let room = maxLength;
  for (const [i, section] of sections.toSorted((a, b) => a.text.length - b.text.length).entries()) {
    section.text = dropLastLines(section.text, Math.floor(room / (sections.length - i)));
    room -= section.text.length + 1;
  }
  return sections.map(({ text }) => text).join('\n');
}

function dropLastLines(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const formatRest = (count: number) => `\n(${count} more not shown)`;
  const end = Math.max(0, text.lastIndexOf('\n', maxLength - formatRest(DRAWING_LIMITS.arrows).length));
  return text.slice(0, end) + formatRest(text.slice(end).split('\n').length - 1);
}

const ITEM_NAME = /(?:"(?:[^"\\]|\\.)*"|Unnamed|Note \d+)(?: #\d+)?/.source;
const BARE_SHAPE = new RegExp(`^${ITEM_NAME} (?:\\([^()]+\\)|(?:->|--|<->) ${ITEM_NAME})$`);

/** Whether a line of `describeDrawing` is only a box or an arrow, without the words of a label or a note. */
export const isBareShape = (line: string): boolean => BARE_SHAPE.test(line);
