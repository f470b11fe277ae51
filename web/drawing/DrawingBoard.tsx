/**
 * The whiteboard of a sketch or an interview. This file turns gestures into edits, `useDrawingEditor.ts` applies them,
 * `elements.tsx` draws the result, and `useDrawingView.ts` chooses what is in view.
 */
import '@xyflow/react/base.css';
import '../design/canvas.css';
import './drawing-board.css';
import {
  Background,
  ConnectionLineType,
  ConnectionMode,
  type Edge,
  type EdgeChange,
  type Node,
  type NodeChange,
  Panel,
  ReactFlow,
  ReactFlowProvider,
  useConnection,
  useReactFlow,
} from '@xyflow/react';
import { capitalize, mapValues, minBy, union, without } from 'es-toolkit';
import {
  ArrowRightLeft,
  Maximize2,
  Minimize2,
  Minus,
  MoveUpRight,
  Pencil,
  Plus,
  Redo2,
  Scan,
  StickyNote,
  Trash2,
  Undo2,
} from 'lucide-react';
import { type KeyboardEvent, lazy, useId, useMemo, useState } from 'react';
import {
  type DiagramPoint,
  type DiagramRect,
  doOverlap,
} from '../../src/infra/render/architecture/place/diagram.ts';
import {
  BOX_SHAPES,
  BOX_SIZE,
  type BoxShape,
  type Drawing,
  isDrawingEmpty,
  NOTE_WIDTH,
} from '../../src/lib/drawing.ts';
import { IconButton } from '../components/IconButton.tsx';
import { FLOW_OPTIONS, useStableHandlers, useStableItems } from '../design/flow.ts';
import { ImportTrigger } from '../import/ImportButton.tsx';
import { createRequestId } from '../lib/http.ts';
import { useMediaQuery } from '../lib/media-query.ts';
import { createElements, EDGE_TYPES, NODE_TYPES, Outline } from './elements.tsx';
import { TextField } from './TextField.tsx';
import { findItem, removeItems, updateItem, useDrawingEditor } from './useDrawingEditor.ts';
import { useDrawingView } from './useDrawingView.ts';

const DrawingImportDialog = lazy(() => import('./DrawingImportDialog.tsx'));

interface DrawingBoardProps {
  readonly drawing: Drawing;
  /** Without it, the board is read-only, and keeps the whole drawing in view. */
  onChange?(drawing: Drawing): void;
  /** The board's accessible name. */
  readonly label: string;
}

type Positions = ReadonlyMap<string, DiagramPoint>;

const PALETTE = [...BOX_SHAPES, 'note'] as const;
const SHAPE_DRAG_TYPE = 'application/x-quorum-shape';
const NOTHING_DRAGGED: Positions = new Map();
/** The approximate distance between boxes that are placed automatically, in pixels. */
const SPACING = { x: 240, y: 130 };
const KEY_DESCRIPTIONS = {
  'node.a11yDescription.default':
    'Type or press Enter to edit it. Press Alt+C to connect it, Alt+B to add a box, the arrow keys to move it, or Delete to delete it.',
  'edge.a11yDescription.default': 'Press Enter to label it, or Delete to delete it.',
};
const NO_KEY_DESCRIPTIONS = mapValues(KEY_DESCRIPTIONS, () => '');
const HINTS = {
  mouse: {
    add: 'Double-click anywhere to add a box, or choose a shape above.',
    connect: 'Drag a box’s dot for an arrow. Double-click or press Alt+B for a box, or Alt+N for a note.',
    target: 'Click the box to connect to, or Tab to it and press Enter.',
  },
  touch: {
    add: 'Tap a shape above to add a box.',
    connect: 'Tap a box to connect or edit it. Drag to move it.',
    target: 'Tap the box to connect to.',
  },
};

const moveItems = ({ boxes, arrows, notes }: Drawing, moved: Positions): Drawing => ({
  boxes: boxes.map((box) => ({ ...box, ...moved.get(box.id) })),
  arrows,
  notes: notes.map((note) => ({ ...note, ...moved.get(note.id) })),
});

const roundPoint = ({ x, y }: DiagramPoint) => ({ x: Math.round(x), y: Math.round(y) });

/** Returns the free place in `area` that is closest to `near`, or else the first in reading order, which may be below it. */
function findNextPlace(
  width: number,
  area: DiagramRect,
  obstacles: readonly DiagramRect[],
  near?: DiagramPoint,
): DiagramPoint {
  const span = area.width - width;
  const gapCount = Math.max(1, Math.round(span / SPACING.x));
  const places: DiagramPoint[] = [];
  const top = area.y + (near && near.y > area.y ? (near.y - area.y) % SPACING.y : 16);
  for (let y = top; places.length === 0 || y + BOX_SIZE.height < area.y + area.height; y += SPACING.y)
    for (let column = 0; column <= gapCount; column++) {
      const x = area.x + (column * span) / gapCount;
      if (!obstacles.some((rect) => doOverlap({ x, y, ...BOX_SIZE, width }, rect, 30))) places.push({ x, y });
    }
  // Designs mostly grow sideways, so a place in the same row counts as closer.
  return minBy(places, ({ x, y }) => (near ? Math.hypot(x - near.x, 2.5 * (y - near.y)) : 0)) ?? area;
}

/** Fills its parent. It must be mounted after the saved drawing has arrived, because that decides the first view. */
export function DrawingBoard(props: DrawingBoardProps) {
  return (
    <ReactFlowProvider>
      <Board {...props} />
    </ReactFlowProvider>
  );
}

function Board({ drawing, onChange, label }: DrawingBoardProps) {
  const isEditable = onChange !== undefined;
  const flow = useReactFlow();
  // Without an ID, its background and key descriptions would clash with those of the judge's diagram.
  const flowId = useId();
  const editor = useDrawingEditor(drawing, onChange, (): void => view.showAll());
  const { edited } = editor;
  const hints = HINTS[useMediaQuery('(pointer: coarse)') ? 'touch' : 'mouse'];
  const isDraggingArrow = useConnection(({ inProgress }) => inProgress);
  const [isMaximized, setIsMaximized] = useState(false);
  const [selectedIds, setSelectedIds] = useState<readonly string[]>([]);
  const selection = selectedIds.flatMap((id) => findItem(drawing, id) ?? []);
  const selected = selection.length === 1 ? selection[0] : undefined;
  // After Connect, the source waits for a tap or an Enter on the arrow's other end.
  const [sourceId, setSourceId] = useState<string>();
  const source = findItem(drawing, sourceId);
  // A drag is saved only when it ends.
  const [dragged, setDragged] = useState(NOTHING_DRAGGED);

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

  /** Without an item, it focuses the board, so that shortcuts still work after the focused element has gone. */
  const focus = (id = '') => {
    const pane = view.pane.current;
    pane?.focus({ preventScroll: true });
    pane?.querySelector<HTMLElement>(`[data-id="${CSS.escape(id)}"]`)?.focus({ preventScroll: true });
  };
  const editText = (id: string, edit: (current: Drawing) => Partial<Drawing> = () => ({})) => {
    editor.change(edit, id);
    setSelectedIds([id]);
    setSourceId(undefined);
  };
  /**
   * A box is named after the chosen shape until the user types. Without a shape, it is a blank service, so a stray
   * gesture leaves nothing behind. `from` also gets an arrow to the box.
   */
  const add = (shape: BoxShape | 'note' | undefined, center?: DiagramPoint, from?: string) => {
    const place = center
      ? { x: center.x - BOX_SIZE.width / 2, y: center.y - BOX_SIZE.height / 2 }
      : findNextPlace(
          shape === 'note' ? NOTE_WIDTH : BOX_SIZE.width,
          view.measureVisibleArea(),
          areas,
          rects.get(selected?.id ?? '') ?? boxes.at(-1),
        );
    const item = { id: createRequestId(), ...roundPoint(place) };
    editText(item.id, ({ boxes, arrows, notes }) =>
      shape === 'note'
        ? { notes: [...notes, { ...item, text: '' }] }
        : {
            boxes: [...boxes, { ...item, shape: shape ?? 'service', name: capitalize(shape ?? '') }],
            arrows: from ? [...arrows, { id: createRequestId(), from, to: item.id, label: '' }] : arrows,
          },
    );
  };
  const connect = (from: string, to: string) => {
    if (from === to) return setSourceId(undefined);
    const id = createRequestId();
    editText(id, ({ arrows }) => ({ arrows: [...arrows, { id, from, to, label: '' }] }));
  };
  const startConnecting = () => {
    if (!selected || 'label' in selected) return;
    setSourceId(selected.id);
    focus(selected.id);
  };
  const setShape = (shape: BoxShape) =>
    selected && editor.change(({ boxes }) => ({ boxes: updateItem(boxes, selected.id, { shape }) }));
  const removeSelection = () => {
    editor.change((current) => removeItems(current, selectedIds));
    focus();
  };
  const travel = (direction: 'undo' | 'redo') => {
    editor.travel(direction);
    focus();
  };
  const cancel = () => {
    if (!source && selection.length === 0) setIsMaximized(false);
    setSourceId(undefined);
    setSelectedIds([]);
    focus();
  };

  const handleKey = (event: KeyboardEvent) => {
    const target = event.target as HTMLElement;
    if (target.closest('input, textarea, select, .drawing-board dialog')) return;
    const { id } = target.dataset;
    const activate = id ? () => (source ? connect(source.id, id) : editText(id)) : undefined;
    const shortcuts: Record<string, (() => unknown) | undefined> = {
      escape: cancel,
      '+': flow.zoomIn,
      '=': flow.zoomIn,
      '-': flow.zoomOut,
      '0': view.showAll,
      ...(isEditable && {
        enter: activate,
        'alt+b': () => add('service'),
        'alt+n': () => add('note'),
        'alt+c': startConnecting,
        'alt+s': () =>
          selected &&
          'shape' in selected &&
          setShape(BOX_SHAPES[BOX_SHAPES.indexOf(selected.shape) + 1] ?? BOX_SHAPES[0]),
        delete: removeSelection,
        backspace: removeSelection,
        'ctrl+a': () => setSelectedIds([...rects.keys()]),
        'ctrl+z': () => travel(event.shiftKey ? 'redo' : 'undo'),
        'ctrl+y': () => travel('redo'),
      }),
      // While an arrow waits for its target, Tab goes around the boxes and notes. Escape ends that.
      tab:
        source &&
        (() =>
          focus(
            nodes.at((nodes.findIndex((node) => node.id === id) + (event.shiftKey ? -1 : 1)) % nodes.length)
              ?.id,
          )),
    };
    // On a Mac, Option changes the character, so the physical key counts.
    const key = event.altKey ? `alt+${event.code.replace('Key', '')}` : event.key;
    const chord = `${event.ctrlKey || event.metaKey ? 'ctrl+' : ''}${key.toLowerCase()}`;
    const shortcut = shortcuts[chord];
    // The field opens in time to receive this character.
    if (!shortcut && isEditable && selected && !source && /^\S$/u.test(chord)) editText(selected.id);
    if (!shortcut) return;
    event.preventDefault();
    event.stopPropagation();
    shortcut();
  };

  const applyChanges = (changes: Iterable<NodeChange | EdgeChange>) => {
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
    setDragged(isDragging ? moved : NOTHING_DRAGGED);
    if (!isDragging) editor.change((current) => moveItems(current, moved));
  };
  const handlers = useStableHandlers({
    onNodesChange: applyChanges,
    onEdgesChange: applyChanges,
    onNodeDoubleClick: (_event, { id }) => editText(id),
    onEdgeDoubleClick: (_event, { id }) => editText(id),
    onNodeClick({ target }, { id }) {
      if (source) connect(source.id, id);
      else if ((target as Element).matches('.react-flow__handle')) setSourceId(id);
    },
    onPaneClick({ detail: clickCount, clientX, clientY }) {
      setSourceId(undefined);
      if (clickCount === 2) add(undefined, flow.screenToFlowPosition({ x: clientX, y: clientY }));
    },
    // If the page has selected text, the browser would drag that instead of an arrow.
    onDragStart: (event) => event.preventDefault(),
    onDragOver(event) {
      if (event.dataTransfer.types.includes(SHAPE_DRAG_TYPE)) event.preventDefault();
    },
    onDrop({ dataTransfer, clientX, clientY }) {
      const shape = PALETTE.find((one) => one === dataTransfer.getData(SHAPE_DRAG_TYPE));
      if (shape) add(shape, flow.screenToFlowPosition({ x: clientX, y: clientY }));
    },
    onConnectEnd(event, { fromNode }) {
      const pointer = 'changedTouches' in event ? event.changedTouches[0] : event;
      if (!pointer || !fromNode || !findItem(drawing, fromNode.id)) return;
      const { clientX: x, clientY: y } = pointer;
      const element = document.elementFromPoint(x, y);
      if (!view.pane.current?.contains(element)) return;
      const targetId = element?.closest<HTMLElement>('.react-flow__node')?.dataset.id;
      if (targetId) connect(fromNode.id, targetId);
      else add(undefined, flow.screenToFlowPosition({ x, y }), fromNode.id);
    },
  });

  const selectionActions = (
    <>
      {selected && (
        <button type="button" title="Edit the text (Enter)" onClick={() => editText(selected.id)}>
          <Pencil />
          {'name' in selected ? 'Rename' : 'label' in selected ? 'Label' : 'Edit'}
        </button>
      )}
      {selected &&
        ('label' in selected ? (
          <button
            type="button"
            onClick={() =>
              editor.change(({ arrows }) => ({
                arrows: updateItem(arrows, selected.id, { from: selected.to, to: selected.from }),
              }))
            }
          >
            <ArrowRightLeft />
            Reverse
          </button>
        ) : (
          <button type="button" title="Draw an arrow from here (Alt+C)" onClick={startConnecting}>
            <MoveUpRight />
            Connect <kbd aria-hidden>Alt+C</kbd>
          </button>
        ))}
      {selected && 'shape' in selected && (
        <select
          aria-label="Shape"
          title="Shape (Alt+S)"
          value={selected.shape}
          onChange={({ target }) => setShape(target.value as BoxShape)}
        >
          {BOX_SHAPES.map((shape) => (
            <option key={shape} value={shape}>
              {capitalize(shape)}
            </option>
          ))}
        </select>
      )}
      {selected && 'shape' in selected && <kbd aria-hidden>Alt+S</kbd>}
      <IconButton icon={Trash2} label="Delete" onClick={removeSelection} />
    </>
  );

  return (
    <section
      aria-label={label}
      className={`drawing-board ${source || isDraggingArrow ? 'connecting' : ''} ${isMaximized ? 'maximized' : ''}`}
      onKeyDownCapture={handleKey}
      // A touch doesn't always take the focus out of the field.
      onPointerDownCapture={({ target }) => target instanceof HTMLTextAreaElement || editor.finishTyping()}
      onKeyUp={({ key, target }) => {
        const { id = '' } = (target as HTMLElement).dataset;
        const rect = rects.get(id);
        if (rect && (key === 'Tab' || key.startsWith('Arrow'))) view.reveal(rect);
      }}
      onFocus={({ target }) => {
        const { id } = target.dataset;
        if (id && !source && target.matches(':focus-visible')) setSelectedIds([id]);
      }}
      onBlur={({ relatedTarget, currentTarget }) => {
        // The focus must never be hidden behind the board.
        if (relatedTarget && !currentTarget.contains(relatedTarget)) setIsMaximized(false);
      }}
    >
      <div className="board-tools">
        {isEditable && (
          <>
            <div className="palette">
              {PALETTE.map((shape) => (
                <button
                  key={shape}
                  type="button"
                  className="ghost"
                  aria-label={`Add a ${shape}`}
                  title={`Add a ${shape}`}
                  draggable
                  onDragStart={({ dataTransfer }) => dataTransfer.setData(SHAPE_DRAG_TYPE, shape)}
                  onClick={() => add(shape)}
                >
                  {shape === 'note' ? <StickyNote /> : <Outline shape={shape} width={84} height={56} />}
                  {capitalize(shape)}
                </button>
              ))}
            </div>
            <IconButton
              icon={Undo2}
              label="Undo"
              shortcut="Ctrl+Z"
              disabled={!editor.canUndo}
              onClick={() => travel('undo')}
            />
            <IconButton
              icon={Redo2}
              label="Redo"
              shortcut="Ctrl+Shift+Z"
              disabled={!editor.canRedo}
              onClick={() => travel('redo')}
            />
            <ImportTrigger
              renderDialog={(props) => (
                <DrawingImportDialog
                  {...props}
                  drawing={drawing}
                  onChange={(merged) => {
                    editor.change(() => merged);
                    view.showAll();
                  }}
                />
              )}
            />
          </>
        )}
      </div>
      <div ref={view.pane} className="board-pane" tabIndex={-1}>
        <ReactFlow<Node, Edge>
          id={flowId}
          {...FLOW_OPTIONS}
          {...(isEditable && handlers)}
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          ariaLabelConfig={isEditable ? KEY_DESCRIPTIONS : NO_KEY_DESCRIPTIONS}
          disableKeyboardA11y={!isEditable}
          elementsSelectable={isEditable}
          nodesDraggable={isEditable}
          nodesConnectable={isEditable}
          edgesFocusable={!source}
          connectionMode={ConnectionMode.Loose}
          connectionLineType={ConnectionLineType.Straight}
          connectionRadius={0}
          // A raised arrow would cover the dot where the next one starts.
          elevateEdgesOnSelect={false}
          autoPanOnConnect={false}
          // The wheel scrolls the page around the board. A pinch or Ctrl with the wheel zooms.
          preventScrolling={isMaximized}
        >
          <Background gap={20} size={1.4} />
          <Panel position="bottom-left" className="view-controls">
            <IconButton icon={Plus} label="Zoom in" shortcut="+" onClick={() => flow.zoomIn()} />
            <IconButton icon={Minus} label="Zoom out" shortcut="-" onClick={() => flow.zoomOut()} />
            <IconButton icon={Scan} label="Fit to view" shortcut="0" onClick={view.showAll} />
            <IconButton
              icon={isMaximized ? Minimize2 : Maximize2}
              label={isMaximized ? 'Stop filling the window' : 'Fill the window'}
              onClick={() => setIsMaximized(!isMaximized)}
            />
          </Panel>
        </ReactFlow>
        {isDrawingEmpty(drawing) && (
          <p className="board-empty">{isEditable ? hints.add : 'Nothing has been drawn yet.'}</p>
        )}
        {edited && editedRect && (
          <TextField
            key={edited.id}
            item={edited}
            rect={editedRect}
            onInput={editor.typeText}
            onBlur={editor.finishTyping}
            onDone={() => focus(editor.finishTyping()?.id)}
          />
        )}
      </div>
      {isEditable && (
        <div className="board-actions">
          {source ? (
            <button type="button" onClick={cancel}>
              Cancel
            </button>
          ) : (
            selection.length > 0 && selectionActions
          )}
          <p className="hint" aria-live="polite">
            {source
              ? hints.target
              : isDrawingEmpty(drawing)
                ? 'You can also import from Excalidraw, draw.io or Mermaid.'
                : hints.connect}
          </p>
        </div>
      )}
    </section>
  );
}
