/** Brings a file onto the whiteboard, and takes the whiteboard's drawing to the judge. */

import { formatCountWithNoun, InvalidInputError, joinWithAnd, truncateAtWord } from '@quorum/util';
import { compact, partition } from 'es-toolkit';
import { DRAFT_LIMITS } from '../lib/drafts.ts';
import {
  type BoxShape,
  DRAWING_LIMITS,
  type Drawing,
  type DrawingArrow,
  describeDrawing,
  isDrawingEmpty,
  NOTE_WIDTH,
} from '../lib/drawing.ts';
import { chooseShape } from './boxes.ts';
import type { ImportProposal } from './drawing.ts';
import { attachArrowsToBoxes } from './groups.ts';
import { convertPanelsToNotes, listNotes, splitLongNotes } from './notes.ts';
import { parseDiagram } from './pages.ts';
import { type ParsedBox, splitLabelIntoLines } from './parsed-diagram.ts';
import { placeItems } from './placement.ts';
import { proposeBoxes } from './proposal.ts';
import { replaceCanvases } from './recognize.ts';
import type { BoxKind } from './vocabulary.ts';

/** A new box is a service, so that shape is no choice that could overrule a name such as `Load Balancer`. */
const KINDS_BY_SHAPE: Readonly<Partial<Record<BoxShape, BoxKind>>> = {
  client: 'client',
  store: 'postgres',
  cache: 'redis',
  queue: 'queue',
  'third party': 'external',
};

/**
 * Reads an Excalidraw, draw.io or Mermaid file as a drawing that is within the whiteboard's limits.
 *
 * @param pageIndex As for `parseDiagram`.
 * @returns The drawing, and sentences that say what was left out or shortened, if anything was.
 * @throws InvalidInputError, which says what to do, if the text is no drawing, or is damaged, empty or too large.
 */
export function readDrawing(
  source: string,
  pageIndex?: number,
): { drawing: Drawing; notice?: string; hasOtherPages?: true } {
  const { diagram, pageNotice } = parseDiagram(source, pageIndex);
  const attached = convertPanelsToNotes({ ...diagram, ...attachArrowsToBoxes(diagram) });
  const [loops, links] = partition(attached.arrows, ({ from, to }) => from === to);
  const allNotes = splitLongNotes(listNotes(attached, loops));

  let shortenedCount = 0;
  const fitText = (text: string, maxLength: number) => {
    // Postgres can store neither a null character nor half of a surrogate pair.
    const printable = text.replace(/[^\P{Cc}\n]/gu, ' ').trim();
    if (printable.length > maxLength) shortenedCount++;
    return truncateAtWord(printable, maxLength).replace(/\p{Cs}/gu, '');
  };
  // A file's own IDs can be repeated, or of any length.
  const boxes = attached.boxes.slice(0, DRAWING_LIMITS.boxes).map((box, i) => ({
    source: box,
    id: `box-${i + 1}`,
    text: fitText(`${box.text.join('\n') || box.id}\n${box.description ?? ''}`, DRAWING_LIMITS.nameLength),
    center: box.center,
    isNote: false,
  }));
  const notes = allNotes.slice(0, DRAWING_LIMITS.notes).map((note, i) => ({
    source: note,
    id: `note-${i + 1}`,
    text: fitText(note.text, DRAFT_LIMITS.noteLength),
    center: note.center,
    isNote: true,
  }));
  const ids = new Map([...notes, ...boxes].map(({ source, id }) => [source.id, id]));
  const arrows = links.flatMap(({ label = '', heads, ...ends }, i): DrawingArrow[] => {
    const [from, to] = [ids.get(ends.from), ids.get(ends.to)];
    if (!from || !to) return [];
    return [
      {
        id: `arrow-${i + 1}`,
        from,
        to,
        label: fitText(label.replace(/\s+/g, ' '), DRAWING_LIMITS.labelLength),
        ...(heads && { heads }),
      },
    ];
  });

  const positions = placeItems([...boxes, ...notes], arrows, diagram.direction);
  const locate = (id: string) => ({ id, x: 0, y: 0, ...positions.get(id) });
  const count = (number: number, singular: string, plural: string, reason = '') =>
    number > 0 ? [formatCountWithNoun(number, singular, plural) + reason] : [];
  const omissions = [
    ...count(
      attached.boxes.length - boxes.length,
      'box',
      'boxes',
      ` over the limit of ${DRAWING_LIMITS.boxes}`,
    ),
    ...count(allNotes.length - notes.length, 'note', 'notes', ` over the limit of ${DRAWING_LIMITS.notes}`),
    ...count(
      (diagram.omitted?.connectors ?? 0) + links.length - arrows.length,
      'arrow or line',
      'arrows or lines',
      ' with a loose end',
    ),
    ...count(diagram.omitted?.shapes ?? 0, 'unlabeled shape', 'unlabeled shapes'),
    ...count(diagram.omitted?.pictures ?? 0, 'picture', 'pictures'),
  ];
  const sentences = [
    pageNotice,
    omissions.length > 0 && `Left out: ${joinWithAnd(omissions)}.`,
    ...count(shortenedCount, 'long text was', 'long texts were', ' shortened.'),
  ];
  return {
    drawing: {
      boxes: boxes.map(({ id, text, source }) => ({
        ...locate(id),
        name: text,
        shape: chooseShape(source, links),
        hasAutomaticShape: !source.suggestedKind && !source.stereotype,
      })),
      arrows,
      notes: notes.map(({ id, text }) => ({ ...locate(id), text })),
    },
    notice: sentences.filter(Boolean).join(' ') || undefined,
    ...(pageNotice && { hasOtherPages: true }),
  };
}

/**
 * Writes out the Excalidraw and draw.io drawings in a text as their boxes, arrows and notes, because their source is
 * mostly coordinates. One that can't be read stays as it is, and so does Mermaid, which is readable already.
 */
export const describeCanvases = (words: string): string =>
  replaceCanvases(words, ({ text }) => {
    try {
      const { drawing, notice } = readDrawing(text);
      return compact([describeDrawing(drawing), notice]).join('\n');
    } catch (error) {
      if (error instanceof InvalidInputError) return text;
      throw error;
    }
  });

/** Puts two drawings side by side. It throws what `placeBeside` does. */
export function addDrawing(existing: Drawing, added: Drawing): Drawing {
  const { boxes, arrows, notes } = placeBeside(existing, added);
  return {
    boxes: [...existing.boxes, ...boxes],
    arrows: [...existing.arrows, ...arrows],
    notes: [...existing.notes, ...notes],
  };
}

/**
 * Moves one drawing to the right of another, with IDs that the other doesn't use.
 *
 * @throws InvalidInputError if together they are over the whiteboard's limits.
 */
export function placeBeside(existing: Drawing, added: Drawing): Drawing {
  for (const what of ['boxes', 'arrows', 'notes'] as const)
    if (existing[what].length + added[what].length > DRAWING_LIMITS[what])
      throw new InvalidInputError(
        `The whiteboard holds at most ${DRAWING_LIMITS[what]} ${what}. Delete some, or import a smaller drawing.`,
      );
  if (isDrawingEmpty(existing)) return added;
  const list = ({ boxes, notes }: Drawing, axis: 'x' | 'y') => [...boxes, ...notes].map((item) => item[axis]);
  const dx = Math.max(...list(existing, 'x')) + 1.5 * NOTE_WIDTH - Math.min(...list(added, 'x'));
  const dy = Math.min(...list(existing, 'y')) - Math.min(...list(added, 'y'));
  const taken = [...existing.boxes, ...existing.arrows, ...existing.notes];
  let batch = 1;
  while (taken.some(({ id }) => id.startsWith(`${batch}-`))) batch++;
  const rename = (id: string) => `${batch}-${id}`;
  const move = <Item extends { id: string; x: number; y: number }>(item: Item): Item => ({
    ...item,
    id: rename(item.id),
    x: item.x + dx,
    y: item.y + dy,
  });
  return {
    boxes: added.boxes.map(move),
    arrows: added.arrows.map((arrow) => ({
      ...arrow,
      id: rename(arrow.id),
      from: rename(arrow.from),
      to: rename(arrow.to),
    })),
    notes: added.notes.map(move),
  };
}

/** Proposes a component for each box, as `importDrawing` does for a file. A box's shape counts if its name says too little. */
export function proposeFromDrawing({ boxes, arrows }: Drawing): ImportProposal {
  const parsedBoxes = boxes.map(({ id, name, shape, x, y }): ParsedBox => {
    const lines = splitLabelIntoLines(name);
    const box = { id, text: lines.length > 0 ? lines : [shape], center: { x, y } };
    // A name that agrees with the shape is more specific than it, as `CDN` is for a cache.
    const doesAgree = chooseShape(box, arrows) === shape;
    return doesAgree ? box : { ...box, suggestedKind: KINDS_BY_SHAPE[shape] };
  });
  return { boxes: proposeBoxes({ boxes: parsedBoxes, groups: [], arrows }, 'service') };
}
