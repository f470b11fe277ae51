import { useReactFlow } from '@xyflow/react';
import { useMemo, useState } from 'react';
import type { DiagramPoint } from '../../src/infra/render/architecture/place/diagram.ts';
import { type Drawing, moveItems } from '../../src/lib/drawing.ts';
import { useStableItems } from '../design/flow.ts';
import { createElements } from './elements.tsx';
import { findItem, useDrawingEditor } from './useDrawingEditor.ts';
import { useDrawingView } from './useDrawingView.ts';

export type Board = ReturnType<typeof useBoard>;

/** Holds the state that the whiteboard's toolbars, shortcuts and gestures share. Without `onChange`, it is read-only. */
export function useBoard(drawing: Drawing, onChange: ((drawing: Drawing) => void) | undefined) {
  const isEditable = onChange !== undefined;
  const flow = useReactFlow();
  const editor = useDrawingEditor(drawing, onChange, (): void => view.showAll());
  const { edited } = editor;
  const [isMaximized, setIsMaximized] = useState(false);
  const [selectedIds, setSelectedIds] = useState<readonly string[]>([]);
  const selection = selectedIds.flatMap((id) => findItem(drawing, id) ?? []);
  const selected = selection.length === 1 ? selection[0] : undefined;
  // After Connect, the source waits for a tap or an Enter on the arrow's other end.
  const [sourceId, setSourceId] = useState<string>();
  const source = findItem(drawing, sourceId);
  // A drag is saved only when it ends.
  const [dragged, setDragged] = useState<ReadonlyMap<string, DiagramPoint>>(new Map());

  const { boxes, arrows, notes } = drawing;
  const { rects, areas, ...elements } = useMemo(
    () => createElements(moveItems({ boxes, arrows, notes }, dragged)),
    [boxes, arrows, notes, dragged],
  );
  const addState = <Element extends { id: string }>(element: Element) => ({
    ...element,
    selected: isEditable && selectedIds.includes(element.id),
    className: element.id === edited?.id ? 'edited' : '',
  });
  const nodes = useStableItems(elements.nodes.map(addState));
  const edges = useStableItems(elements.edges.map(addState));
  const editedRect = edited && rects.get(edited.id);
  const view = useDrawingView(areas, editedRect, !isEditable);

  return {
    drawing,
    isEditable,
    flow,
    editor,
    view,
    nodes,
    edges,
    rects,
    areas,
    editedRect,
    selection,
    /** The selected item, if there is exactly one. */
    selected,
    selectedIds,
    setSelectedIds,
    source,
    setSourceId,
    setDragged,
    isMaximized,
    setIsMaximized,
  };
}
