/** Turns what a mouse or a finger does into the whiteboard's commands. */
import type { EdgeChange, NodeChange } from '@xyflow/react';
import { union, without } from 'es-toolkit';
import type { DiagramPoint } from '../../src/infra/render/architecture/place/diagram.ts';
import { BOX_SHAPES, moveItems } from '../../src/lib/drawing.ts';
import { useStableHandlers } from '../design/flow.ts';
import { addItem, connectItems, editText, roundPoint } from './commands.ts';
import type { Board } from './useBoard.ts';
import { findItem } from './useDrawingEditor.ts';

export const PALETTE = [...BOX_SHAPES, 'note'] as const;
export const SHAPE_DRAG_TYPE = 'application/x-quorum-shape';

function applyChanges(
  { editor, setSelectedIds, setDragged }: Board,
  changes: Iterable<NodeChange | EdgeChange>,
): void {
  const moved = new Map<string, DiagramPoint>();
  let isDragging = false;
  for (const change of changes) {
    if (change.type === 'select')
      setSelectedIds((ids) => (change.selected ? union(ids, [change.id]) : without(ids, change.id)));
    if (change.type === 'position' && change.position) {
      moved.set(change.id, roundPoint(change.position));
      isDragging = change.dragging === true;
    }
  }
  if (moved.size === 0) return;
  setDragged(isDragging ? moved : new Map());
  if (!isDragging) editor.change((current) => moveItems(current, moved));
}

/** Returns the event handlers for React Flow. */
export function useGestures(board: Board) {
  const { drawing, flow, view, source, setSourceId } = board;
  return useStableHandlers({
    onNodesChange: (changes) => applyChanges(board, changes),
    onEdgesChange: (changes) => applyChanges(board, changes),
    onNodeDoubleClick: (_event, { id }) => editText(board, id),
    onEdgeDoubleClick: (_event, { id }) => editText(board, id),
    onNodeClick({ target }, { id }) {
      if (source) connectItems(board, source.id, id);
      else if ((target as Element).matches('.react-flow__handle')) setSourceId(id);
    },
    onPaneClick({ detail: clickCount, clientX, clientY }) {
      setSourceId(undefined);
      if (clickCount === 2) addItem(board, { center: flow.screenToFlowPosition({ x: clientX, y: clientY }) });
    },
    // If the page has selected text, the browser would drag that instead of an arrow.
    onDragStart: (event) => event.preventDefault(),
    onDragOver(event) {
      if (event.dataTransfer.types.includes(SHAPE_DRAG_TYPE)) event.preventDefault();
    },
    onDrop({ dataTransfer, clientX, clientY }) {
      const shape = PALETTE.find((one) => one === dataTransfer.getData(SHAPE_DRAG_TYPE));
      if (shape) addItem(board, { shape, center: flow.screenToFlowPosition({ x: clientX, y: clientY }) });
    },
    onConnectEnd(event, { fromNode }) {
      const pointer = 'changedTouches' in event ? event.changedTouches[0] : event;
      if (!pointer || !fromNode || !findItem(drawing, fromNode.id)) return;
      const { clientX: x, clientY: y } = pointer;
      const element = document.elementFromPoint(x, y);
      if (!view.pane.current?.contains(element)) return;
      const targetId = element?.closest<HTMLElement>('.react-flow__node')?.dataset.id;
      if (targetId) connectItems(board, fromNode.id, targetId);
      else addItem(board, { center: flow.screenToFlowPosition({ x, y }), from: fromNode.id });
    },
  });
}
