import { differenceBy, isEqual, omit } from 'es-toolkit';
import { addDrawing } from '../../../drawings/board.ts';
import type { Drawing, DrawingArrow, DrawingBox, WhiteboardNote } from '../../../lib/drawing.ts';

type End = DrawingBox | WhiteboardNote;

const listEnds = ({ boxes, notes }: Drawing): End[] => [...boxes, ...notes];
const getId = ({ id }: End | DrawingArrow): string => id;
const getWords = (end: End): string => ('name' in end ? end.name : end.text);
const omitPosition = (item: End | DrawingArrow) => ('x' in item ? omit(item, ['x', 'y']) : item);

/**
 * Puts `revised` on a whiteboard in place of what the `previous` import added. Whatever was drawn or edited by hand
 * stays. An arrow that was drawn to an imported box moves to the new box of that name, or else keeps the old box.
 *
 * @returns The whole drawing, and the `imported` part of it, which is the next call's `previous`.
 * @throws InvalidInputError if the result exceeds a drawing's limits.
 */
export function replaceImportedDrawing(
  current: Drawing,
  previous: Drawing,
  revised: Drawing,
): { readonly drawing: Drawing; readonly imported: Drawing } {
  const originals = new Map(
    [...listEnds(previous), ...previous.arrows].map((item) => [item.id, omitPosition(item)]),
  );
  const isHandmade = (item: End | DrawingArrow) => !isEqual(omitPosition(item), originals.get(item.id));
  // A relabeled arrow gives up its ID, which the revised drawing may use too.
  const arrows = current.arrows
    .filter(isHandmade)
    .map((arrow) => (originals.has(arrow.id) ? { ...arrow, id: crypto.randomUUID() } : arrow));
  const connectedIds = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const namesakes = Map.groupBy(listEnds(revised), getWords);
  const isKept = (end: End) =>
    isHandmade(end) || (connectedIds.has(end.id) && namesakes.get(getWords(end))?.length !== 1);
  const kept = { boxes: current.boxes.filter(isKept), notes: current.notes.filter(isKept), arrows };
  const combined = addDrawing(kept, revised);
  const imported = {
    boxes: differenceBy(combined.boxes, kept.boxes, getId),
    notes: differenceBy(combined.notes, kept.notes, getId),
    arrows: differenceBy(combined.arrows, arrows, getId),
  };
  const idsByWords = new Map(listEnds(imported).map((end) => [getWords(end), end.id]));
  const newIds = new Map(
    listEnds(current)
      .filter((end) => !isKept(end))
      .map((end) => [end.id, idsByWords.get(getWords(end))]),
  );
  const reattached = arrows.map((arrow) => ({
    ...arrow,
    from: newIds.get(arrow.from) ?? arrow.from,
    to: newIds.get(arrow.to) ?? arrow.to,
  }));
  return { drawing: { ...combined, arrows: [...reattached, ...imported.arrows] }, imported };
}
