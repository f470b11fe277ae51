import { isEqual } from 'es-toolkit';
import { useLayoutEffect, useRef, useState } from 'react';
import { chooseShapeByName } from '../../src/drawings/boxes.ts';
import { DRAWING_LIMITS, type Drawing } from '../../src/lib/drawing.ts';
import { showToast } from '../lib/toasts.ts';

const MAX_UNDO_STEPS = 100;

export type DrawingItem = Drawing[keyof Drawing][number];

export const findItem = (
  { boxes, arrows, notes }: Drawing,
  id: string | undefined,
): DrawingItem | undefined => [...boxes, ...arrows, ...notes].find((item) => item.id === id);

export const getText = (item: DrawingItem): string =>
  'name' in item ? item.name : 'label' in item ? item.label : item.text;

export const updateItem = <Item extends DrawingItem>(
  items: readonly Item[],
  id: string,
  fields: Partial<Item>,
): Item[] => items.map((item) => (item.id === id ? { ...item, ...fields } : item));

const setText = ({ boxes, arrows, notes }: Drawing, id: string, text: string): Drawing => ({
  boxes: boxes.map((box) =>
    box.id === id
      ? { ...box, name: text, shape: box.hasAutomaticShape ? chooseShapeByName(id, text, arrows) : box.shape }
      : box,
  ),
  arrows: updateItem(arrows, id, { label: text }),
  notes: updateItem(notes, id, { text }),
});

/** A box or a note takes its arrows with it. */
export const removeItems = ({ boxes, arrows, notes }: Drawing, ids: readonly string[]): Drawing => ({
  boxes: boxes.filter(({ id }) => !ids.includes(id)),
  arrows: arrows.filter(({ id, from, to }) => ![id, from, to].some((one) => ids.includes(one))),
  notes: notes.filter(({ id }) => !ids.includes(id)),
});

/**
 * Edits a drawing within its limits, with undo and redo. Every keystroke goes to `onChange`, so that closing the page
 * loses nothing, but adding an item and typing its text are one step to undo.
 */
export function useDrawingEditor(
  drawing: Drawing,
  onChange: ((drawing: Drawing) => void) | undefined,
  onOutsideChange: () => void,
) {
  const [history, setHistory] = useState<Record<'undo' | 'redo', readonly Drawing[]>>({ undo: [], redo: [] });
  const [editedId, setEditedId] = useState<string>();
  // One gesture can finish a text and start another edit, with no render in between.
  const typing = useRef<{ id: string; before: Drawing }>(undefined);
  const latest = useRef(drawing);
  useLayoutEffect(() => {
    const before = latest.current;
    latest.current = drawing;
    if (!onChange || isEqual(before, drawing)) return;
    // An attachment or another device changed it. That is a step of its own, or undoing the last edit would drop it too.
    recordStep(before);
    onOutsideChange();
  });

  function save(next: Drawing) {
    if (isEqual(next, latest.current)) return;
    latest.current = next;
    onChange?.(next);
  }

  function recordStep(before: Drawing) {
    if (!isEqual(before, latest.current))
      setHistory(({ undo }) => ({ undo: [...undo, before].slice(-MAX_UNDO_STEPS), redo: [] }));
  }

  /** A blank note or a blank new box is removed. An older box gets its name back. Returns the item if it stays. */
  function finishTyping(): DrawingItem | undefined {
    if (!typing.current) return undefined;
    const { id, before } = typing.current;
    typing.current = undefined;
    setEditedId(undefined);
    const [item, old] = [findItem(latest.current, id), findItem(before, id)];
    if (item && !('label' in item) && !getText(item).trim())
      save(old && 'name' in old ? setText(latest.current, id, old.name) : removeItems(latest.current, [id]));
    recordStep(before);
    return findItem(latest.current, id);
  }

  return {
    /** The item whose text field is open. */
    edited: onChange && findItem(drawing, editedId),
    canUndo: history.undo.length > 0 || editedId !== undefined,
    canRedo: history.redo.length > 0,
    finishTyping,
    /** Replaces some of the lists, and then opens the text of `idToEdit`. At a limit, it shows a message instead. */
    change(edit: (current: Drawing) => Partial<Drawing>, idToEdit?: string) {
      finishTyping();
      const before = latest.current;
      const next = { ...before, ...edit(before) };
      const full = (['boxes', 'arrows', 'notes'] as const).find(
        (list) => next[list].length > DRAWING_LIMITS[list],
      );
      if (full)
        return showToast(
          `A drawing can have at most ${DRAWING_LIMITS[full]} ${full}. Delete some to make room.`,
        );
      save(next);
      if (idToEdit === undefined) return recordStep(before);
      typing.current = { id: idToEdit, before };
      setEditedId(idToEdit);
    },
    typeText(text: string) {
      if (typing.current) save(setText(latest.current, typing.current.id, text));
    },
    travel(direction: 'undo' | 'redo') {
      const target = history[direction].at(-1);
      if (!target) return;
      const opposite = direction === 'undo' ? 'redo' : 'undo';
      setHistory({
        ...history,
        [direction]: history[direction].slice(0, -1),
        [opposite]: [...history[opposite], drawing],
      });
      save(target);
    },
  };
}
