/** Turns keys into the whiteboard's commands. */
import type { DOMAttributes, KeyboardEvent, RefObject } from 'react';
import { BOX_SHAPES, type Drawing } from '../../src/lib/drawing.ts';
import { type ClipboardFormat, useClipboard } from '../lib/clipboard.ts';
import {
  addItem,
  cancel,
  connectItems,
  copySelection,
  duplicateSelection,
  editText,
  focusItem,
  pasteItems,
  removeSelection,
  setShape,
  startConnecting,
  stepThroughHistory,
} from './commands.ts';
import type { Board } from './useBoard.ts';
import { getText } from './useDrawingEditor.ts';

type Shortcuts = Record<string, (() => unknown) | undefined>;

const DRAWING_FORMAT: ClipboardFormat<Drawing> = {
  type: 'application/x-quorum-drawing',
  formatText: ({ boxes, notes }) => [...boxes, ...notes].map(getText).join('\n'),
};

const createViewShortcuts = (board: Board): Shortcuts => ({
  escape: () => cancel(board),
  '+': board.flow.zoomIn,
  '=': board.flow.zoomIn,
  '-': board.flow.zoomOut,
  '0': board.view.showAll,
});

function createEditShortcuts(board: Board, { target, shiftKey }: KeyboardEvent): Shortcuts {
  const { source, selected, nodes } = board;
  const { id } = (target as HTMLElement).dataset;
  const nextIndex = nodes.findIndex((node) => node.id === id) + (shiftKey ? -1 : 1);
  return {
    enter: id ? () => (source ? connectItems(board, source.id, id) : editText(board, id)) : undefined,
    // While an arrow waits for its target, Tab goes around the boxes and notes. Escape ends that.
    tab: source && (() => focusItem(board, nodes.at(nextIndex % nodes.length)?.id)),
    'alt+b': () => addItem(board, { name: 'Service' }),
    'alt+n': () => addItem(board, { shape: 'note' }),
    'alt+c': () => startConnecting(board),
    'alt+s': () =>
      selected &&
      'shape' in selected &&
      setShape(board, selected.id, BOX_SHAPES[BOX_SHAPES.indexOf(selected.shape) + 1] ?? BOX_SHAPES[0]),
    delete: () => removeSelection(board),
    backspace: () => removeSelection(board),
    'ctrl+a': () => board.setSelectedIds([...board.rects.keys()]),
    'ctrl+d': () => duplicateSelection(board),
    'ctrl+z': () => stepThroughHistory(board, shiftKey ? 'redo' : 'undo'),
    'ctrl+y': () => stepThroughHistory(board, 'redo'),
  };
}

function handleKey(board: Board, event: KeyboardEvent): void {
  const { isEditable, selected, source } = board;
  if ((event.target as HTMLElement).closest('input, textarea, select, .drawing-board dialog')) return;
  const shortcuts = { ...createViewShortcuts(board), ...(isEditable && createEditShortcuts(board, event)) };
  // On a Mac, Option changes the character, so the physical key counts.
  const key = event.altKey ? `alt+${event.code.replace('Key', '')}` : event.key;
  const chord = `${event.ctrlKey || event.metaKey ? 'ctrl+' : ''}${key.toLowerCase()}`;
  const shortcut = shortcuts[chord];
  // The field opens in time to receive this character.
  if (!shortcut && isEditable && selected && !source && /^\S$/u.test(chord)) editText(board, selected.id);
  if (!shortcut) return;
  event.preventDefault();
  event.stopPropagation();
  shortcut();
}

/** Listens for Copy, Cut and Paste, and returns the handlers for the other keys, which go on `container`. */
export function useShortcuts(
  board: Board,
  container: RefObject<HTMLElement | null>,
): DOMAttributes<HTMLElement> {
  useClipboard(container, DRAWING_FORMAT, {
    copy: () => (board.isEditable ? copySelection(board) : undefined),
    paste: (copied) => board.isEditable && pasteItems(board, copied),
    remove: () => removeSelection(board),
  });
  return {
    onKeyDownCapture: (event) => handleKey(board, event),
    onKeyUp({ key, target }) {
      const rect = board.rects.get((target as HTMLElement).dataset.id ?? '');
      if (rect && (key === 'Tab' || key.startsWith('Arrow'))) board.view.reveal(rect);
    },
    onFocus({ target }) {
      const { id } = target.dataset;
      if (id && !board.source && target.matches(':focus-visible')) board.setSelectedIds([id]);
    },
  };
}
