/** Merges a revised import with what was done by hand since the last one. The last import is the merge's common base. */

import { isEqual, pickBy } from 'es-toolkit';
import { placeBeside } from '../../../drawings/board.ts';
import type { Drawing, DrawingArrow, DrawingBox, WhiteboardNote } from '../../../lib/drawing.ts';

type End = DrawingBox | WhiteboardNote;
type Item = End | DrawingArrow;

const listEnds = ({ boxes, notes }: Drawing): End[] => [...boxes, ...notes];
const getEndKey = (end: End): string =>
  ('name' in end ? `box ${end.name}` : `note ${end.text}`).trim().toLowerCase();
const getArrowKey = ({ from, to, label }: DrawingArrow): string => `${from} ${to} ${label}`;
const findById = <T extends Item>(items: readonly T[], { id }: Item) => items.find((item) => item.id === id);

/** Returns the fields that were set by hand. A move doesn't count, because each import has a layout of its own. */
function findEdits<T extends Item>(item: T, originals: readonly T[]): Partial<T> {
  const original = findById(originals, item);
  const edits = pickBy(
    item,
    (value, key) => !['id', 'x', 'y'].includes(String(key)) && value !== original?.[key as keyof T],
  );
  if (!('shape' in item && 'shape' in edits)) return edits;
  const { hasAutomaticShape = false } = item;
  // The file may say more about a new box's shape than its name did.
  return hasAutomaticShape && !original
    ? pickBy(item, (_, key) => key === 'name')
    : { ...edits, hasAutomaticShape };
}

const hasEdits = (item: Item, originals: readonly Item[]): boolean =>
  !isEqual(findEdits(item, originals), {});

/**
 * Finds the current item that each revised item replaces, if any. An item is recognized as it was imported, or else as
 * it is now, so it may have been changed on the board, or in both places alike.
 */
function findPredecessors<T extends Item>(
  current: readonly T[],
  originals: readonly T[],
  revised: readonly T[],
  getKey: (item: T) => string,
): (T | undefined)[] {
  const predecessors: (T | undefined)[] = [];
  for (const versions of [originals, current]) {
    const unmatched = Map.groupBy(
      current.filter((item) => !predecessors.includes(item)),
      (item) => {
        const version = findById(versions, item);
        return version && getKey(version);
      },
    );
    for (const [i, item] of revised.entries()) predecessors[i] ??= unmatched.get(getKey(item))?.shift();
  }
  return predecessors;
}

/** Carries each predecessor's edits over. What was drawn by hand isn't `imported`, so no later import removes it. */
function applyEdits<T extends Item>(
  revised: readonly T[],
  predecessors: readonly (T | undefined)[],
  originals: readonly T[],
) {
  return {
    edited: revised.map(
      (item, i): T => ({ ...item, ...(predecessors[i] && findEdits(predecessors[i], originals)) }),
    ),
    imported: revised.filter((_, i) => !predecessors[i] || findById(originals, predecessors[i])),
  };
}

/** @param newIds The IDs that the board's boxes and notes have in the revised drawing, by their old IDs. */
function mergeArrows(
  current: Drawing,
  previous: Drawing,
  revised: readonly DrawingArrow[],
  newIds: ReadonlyMap<string, string>,
) {
  const reattach = (arrow: DrawingArrow): DrawingArrow => ({
    ...arrow,
    // The revised drawing may use the ID of a box that is gone for another.
    from: newIds.get(arrow.from) ?? '',
    to: newIds.get(arrow.to) ?? '',
  });
  const [arrows, originals] = [current.arrows.map(reattach), previous.arrows.map(reattach)];
  const predecessors = findPredecessors(arrows, originals, revised, getArrowKey);
  const { edited, imported } = applyEdits(revised, predecessors, originals);
  // An arrow that stays gives up its ID, which the revised drawing may use too.
  const kept = arrows
    .filter((arrow) => !predecessors.includes(arrow) && hasEdits(arrow, originals))
    .map((arrow) => ({ ...arrow, id: crypto.randomUUID() }));
  return { edited: [...kept, ...edited], imported };
}

/**
 * Puts `revised` on a whiteboard in place of what the `previous` import added. An item that is in both appears once,
 * with any edits and arrows that it got by hand. Any other item stays only if it was drawn, edited or connected by hand.
 *
 * @returns The whole drawing, and the `imported` part of it without those edits, which is the next call's `previous`.
 * @throws InvalidInputError if the result exceeds a drawing's limits.
 */
export function replaceImportedDrawing(
  current: Drawing,
  previous: Drawing,
  revised: Drawing,
): { readonly drawing: Drawing; readonly imported: Drawing } {
  const oldBoxes = findPredecessors(current.boxes, previous.boxes, revised.boxes, getEndKey);
  const oldNotes = findPredecessors(current.notes, previous.notes, revised.notes, getEndKey);
  const replaced = [...oldBoxes, ...oldNotes];
  const handmadeArrows = current.arrows.filter((arrow) => hasEdits(arrow, previous.arrows));
  const connectedIds = new Set(handmadeArrows.flatMap(({ from, to }) => [from, to]));
  const isKept = (end: End) =>
    !replaced.includes(end) && (connectedIds.has(end.id) || hasEdits(end, listEnds(previous)));
  const kept = {
    boxes: current.boxes.filter(isKept),
    notes: current.notes.filter(isKept),
    arrows: handmadeArrows,
  };
  const placed = placeBeside(kept, revised);
  const newIds = new Map([
    ...listEnds(kept).map(({ id }) => [id, id] as const),
    ...listEnds(placed).flatMap(({ id }, i) => (replaced[i] ? [[replaced[i].id, id] as const] : [])),
  ]);
  const boxes = applyEdits(placed.boxes, oldBoxes, previous.boxes);
  const notes = applyEdits(placed.notes, oldNotes, previous.notes);
  const arrows = mergeArrows(current, previous, placed.arrows, newIds);
  return {
    drawing: {
      boxes: [...kept.boxes, ...boxes.edited],
      notes: [...kept.notes, ...notes.edited],
      arrows: arrows.edited,
    },
    imported: { boxes: boxes.imported, notes: notes.imported, arrows: arrows.imported },
  };
}
