/** What the whiteboard can be asked to do, whether by a button, a key or a gesture. */
import { capitalize, memoize, minBy } from 'es-toolkit';
import { flushSync } from 'react-dom';
import {
  type DiagramPoint,
  type DiagramRect,
  doOverlap,
} from '../../src/infra/render/architecture/place/diagram.ts';
import { measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import {
  BOX_SIZE,
  type BoxShape,
  type Drawing,
  type DrawingArrow,
  isDrawingEmpty,
  NOTE_WIDTH,
} from '../../src/lib/drawing.ts';
import { createRequestId } from '../lib/http.ts';
import { createElements } from './elements.tsx';
import type { Board } from './useBoard.ts';
import { removeItems, updateItem } from './useDrawingEditor.ts';

/** The approximate distance between boxes that are placed automatically, in pixels. */
const SPACING = { x: 240, y: 130 };

export const roundPoint = ({ x, y }: DiagramPoint) => ({ x: Math.round(x), y: Math.round(y) });

/** Returns the free place in view that is closest to `near`, or else the first in reading order, which may be below the view. */
function findNextPlace(
  { view, areas }: Board,
  { width, height }: Pick<DiagramRect, 'width' | 'height'>,
  near?: DiagramPoint,
): DiagramPoint {
  const area = view.measureVisibleArea();
  const span = area.width - width;
  const gapCount = Math.max(1, Math.round(span / SPACING.x));
  const places: DiagramPoint[] = [];
  const top = area.y + (near && near.y > area.y ? (near.y - area.y) % SPACING.y : 16);
  for (let y = top; places.length === 0 || y + height < area.y + area.height; y += SPACING.y)
    for (let column = 0; column <= gapCount; column++) {
      const x = area.x + (column * span) / gapCount;
      if (!areas.some((rect) => doOverlap({ x, y, width, height }, rect, 30))) places.push({ x, y });
    }
  // Designs mostly grow sideways, so a place in the same row counts as closer.
  return minBy(places, ({ x, y }) => (near ? Math.hypot(x - near.x, 2.5 * (y - near.y)) : 0)) ?? area;
}

/** Without an item, it focuses the board, so that shortcuts still work after the focused element has gone. */
export function focusItem({ view }: Board, id = ''): void {
  const pane = view.pane.current;
  pane?.focus({ preventScroll: true });
  pane?.querySelector<HTMLElement>(`[data-id="${CSS.escape(id)}"]`)?.focus({ preventScroll: true });
}

/** Opens an item's text field, after an `edit` that may create the item. */
export function editText(
  board: Board,
  id: string,
  edit: (current: Drawing) => Partial<Drawing> = () => ({}),
): void {
  board.editor.change(edit, id);
  board.setSelectedIds([id]);
  board.setSourceId(undefined);
}

interface NewItem {
  /** Without it, the item is a box whose name chooses its shape. */
  readonly shape?: BoxShape | 'note';
  /** By default, a box is named after its shape. One with neither is blank, so a stray gesture leaves nothing behind. */
  readonly name?: string;
  /** In the drawing's coordinates. By default, it goes to a free place in view. */
  readonly center?: DiagramPoint;
  /** The ID of an item that gets an arrow to the box. */
  readonly from?: string;
}

export function addItem(
  board: Board,
  { shape, name = capitalize(shape ?? ''), center, from }: NewItem,
): void {
  const place = center
    ? { x: center.x - BOX_SIZE.width / 2, y: center.y - BOX_SIZE.height / 2 }
    : findNextPlace(
        board,
        shape === 'note' ? { ...BOX_SIZE, width: NOTE_WIDTH } : BOX_SIZE,
        board.rects.get(board.selected?.id ?? '') ?? board.drawing.boxes.at(-1),
      );
  const item = { id: createRequestId(), ...roundPoint(place) };
  editText(board, item.id, ({ boxes, arrows, notes }) =>
    shape === 'note'
      ? { notes: [...notes, { ...item, text: '' }] }
      : {
          boxes: [...boxes, { ...item, shape: shape ?? 'service', hasAutomaticShape: !shape, name }],
          arrows: from ? [...arrows, { id: createRequestId(), from, to: item.id, label: '' }] : arrows,
        },
  );
}

export function connectItems(board: Board, from: string, to: string): void {
  const id = createRequestId();
  if (from === to) board.setSourceId(undefined);
  else editText(board, id, ({ arrows }) => ({ arrows: [...arrows, { id, from, to, label: '' }] }));
}

export function startConnecting(board: Board): void {
  const { selected } = board;
  if (!selected || 'label' in selected) return;
  board.setSourceId(selected.id);
  focusItem(board, selected.id);
}

export function reverseArrow({ editor }: Board, { id, from, to }: DrawingArrow): void {
  editor.change(({ arrows }) => ({ arrows: updateItem(arrows, id, { from: to, to: from }) }));
}

export function setShape({ editor }: Board, id: string, shape: BoxShape): void {
  editor.change(({ boxes }) => ({ boxes: updateItem(boxes, id, { shape, hasAutomaticShape: false }) }));
}

export function removeSelection(board: Board): void {
  board.editor.change((current) => removeItems(current, board.selectedIds));
  focusItem(board);
}

/** Returns the selected boxes and notes with the arrows between them, or undefined if there are none. */
export function copySelection({ drawing, selectedIds }: Board): Drawing | undefined {
  const others = [...drawing.boxes, ...drawing.notes].filter(({ id }) => !selectedIds.includes(id));
  const copied = removeItems(
    drawing,
    others.map(({ id }) => id),
  );
  return isDrawingEmpty(copied) ? undefined : copied;
}

/** Adds the items in a free place near their old one, and selects them. */
export function pasteItems(board: Board, copied: Drawing): void {
  const bounds = measureBounds(createElements(copied).areas);
  const place = findNextPlace(board, bounds, bounds);
  const getNewId = memoize((_oldId: string) => createRequestId());
  const move = <Item extends DiagramPoint & { id: string }>(item: Item): Item => ({
    ...item,
    id: getNewId(item.id),
    ...roundPoint({ x: item.x + place.x - bounds.x, y: item.y + place.y - bounds.y }),
  });
  const reconnect = (arrow: DrawingArrow) => ({
    ...arrow,
    id: getNewId(arrow.id),
    from: getNewId(arrow.from),
    to: getNewId(arrow.to),
  });
  // Only a focused item takes the arrow keys, and it must be on the page before it can be focused.
  flushSync(() =>
    board.editor.change(({ boxes, arrows, notes }) => ({
      boxes: [...boxes, ...copied.boxes.map(move)],
      arrows: [...arrows, ...copied.arrows.map(reconnect)],
      notes: [...notes, ...copied.notes.map(move)],
    })),
  );
  const ids = [...copied.boxes, ...copied.notes].map(({ id }) => getNewId(id));
  board.view.reveal({ ...bounds, ...place });
  focusItem(board, ids[0]);
  board.setSelectedIds(ids);
}

export function duplicateSelection(board: Board): void {
  const copied = copySelection(board);
  if (copied) pasteItems(board, copied);
}

export function stepThroughHistory(board: Board, direction: 'undo' | 'redo'): void {
  board.editor.travel(direction);
  focusItem(board);
}

/** Drops the selection and any unfinished arrow. If there is neither, the board stops filling the window. */
export function cancel(board: Board): void {
  if (!board.source && board.selection.length === 0) board.setIsMaximized(false);
  board.setSourceId(undefined);
  board.setSelectedIds([]);
  focusItem(board);
}
