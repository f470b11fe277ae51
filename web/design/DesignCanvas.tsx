/**
 * The judge's diagram. `useArrangement.ts` holds the positions and notes, `layout.ts` and `arrangement.ts` place boxes and
 * arrows, and this file turns them into React Flow's nodes and edges, and turns gestures into edits.
 */
import '@xyflow/react/base.css';
import './canvas.css';
import {
  Background,
  BaseEdge,
  type Edge,
  type EdgeChange,
  type EdgeProps,
  MarkerType,
  type Node,
  type NodeChange,
  ReactFlow,
  ReactFlowProvider,
  useConnection,
  useReactFlow,
} from '@xyflow/react';
import { clamp, isEqual } from 'es-toolkit';
import { type KeyboardEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { DiagramPoint } from '../../src/infra/render/architecture/place/index.ts';
import { formatPath, getCenter, measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import { DRAFT_LIMITS } from '../../src/lib/drafts.ts';
import { useClipboard } from '../lib/clipboard.ts';
import { useElementSize } from '../lib/element-size.ts';
import { createRequestId } from '../lib/http.ts';
import type { ArrangementBinding } from '../lib/synced-drafts.ts';
import { showToast } from '../lib/toasts.ts';
import { findFreePlace, measureRoutes, routeCalls, toBox } from './arrangement.ts';
import { CanvasControls } from './CanvasControls.tsx';
import { ComponentNode, type ComponentNodeType } from './ComponentNode.tsx';
import {
  CLIPPING_FORMAT,
  type Clipping,
  type DesignSource,
  formatDeclarations,
  renameComponents,
} from './clipboard.ts';
import { FLOW_OPTIONS, useStableHandlers, useStableItems } from './flow.ts';
import { type CallEdgeRoute, type DesignOutline, NODE_SIZE, shortenLabel } from './layout.ts';
import { measureNote, NoteEditorContext, NoteNode, type NoteNodeType } from './NoteNode.tsx';
import { useArrangement } from './useArrangement.ts';
import { chooseLayoutWidth, computeViewport, getZoomToFit, measureRoom, ZOOM } from './viewport.ts';

/** What a gesture asks of the design: a new arrow, or the removal of the selected components. */
export type CanvasEdit =
  | { readonly type: 'connect'; readonly from: string; readonly to: string }
  /** `names` is empty if only arrows were selected. */
  | { readonly type: 'remove'; readonly names: readonly string[] };

interface DesignCanvasProps {
  readonly design: DesignOutline;
  /** Without it, arrows cannot be added, and only notes can be deleted. */
  onEdit?(edit: CanvasEdit): void;
  /** Without it, only notes can be copied and pasted. */
  readonly source?: DesignSource;
  /** The diagram's positions and notes. Without it, there are no notes, and positions last only while it is shown. */
  readonly arrangement?: ArrangementBinding;
  /** Makes it a picture that always fits its container, has no controls, and lets the page scroll. */
  readonly isStatic?: boolean;
}

type CanvasNode = ComponentNodeType | NoteNodeType;
type CallEdgeType = Edge<{ route: CallEdgeRoute }, 'call'>;

function CallEdge({ data, label, markerStart, markerEnd }: EdgeProps<CallEdgeType>) {
  const { corners = [], labelPosition } = data?.route ?? {};
  return (
    <BaseEdge
      path={formatPath(corners)}
      markerStart={markerStart}
      markerEnd={markerEnd}
      label={labelPosition && label}
      labelX={labelPosition?.x}
      labelY={labelPosition?.y}
      labelBgPadding={[5, 2]}
      labelBgBorderRadius={4}
    />
  );
}

const NODE_TYPES = { component: ComponentNode, note: NoteNode };
const EDGE_TYPES = { call: CallEdge };
const NOTHING_DRAGGED: ReadonlyMap<string, DiagramPoint> = new Map();

/** React Flow puts ids in CSS selectors, where some characters of a name would be invalid. */
const encodeId = (prefix: string, name: string) =>
  [prefix, ...[...name].map((character) => character.codePointAt(0))].join('-');
const getComponentId = (name: string) => encodeId('component', name);
const getNoteId = (id: string) => encodeId('note', id);
const getCallId = (index: number) => `call-${index}`;

const isValidConnection = ({ source, target }: { source: string; target: string }) => source !== target;

/** Draws a design with React Flow. It fills its container, or the window if the user asks. */
export function DesignCanvas(props: DesignCanvasProps) {
  return (
    <ReactFlowProvider>
      <Canvas {...props} />
    </ReactFlowProvider>
  );
}

function Canvas({ design, onEdit, source, arrangement, isStatic }: DesignCanvasProps) {
  const [container, { width, height }] = useElementSize<HTMLDivElement>();
  const flow = useReactFlow();
  const isConnecting = useConnection(({ inProgress }) => inProgress);
  const [isMaximized, setIsMaximized] = useState(false);
  const [editedNoteId, setEditedNoteId] = useState<string>();
  const [fitRequestCount, setFitRequestCount] = useState(0);
  const room = measureRoom(width, height, isStatic);
  const diagram = useArrangement(design, arrangement, width > 0 ? chooseLayoutWidth(room) : undefined);

  // A drag is saved only when it ends, so that it doesn't redraw the rest of the page.
  const [dragged, setDragged] = useState(NOTHING_DRAGGED);
  const positions = new Map(
    [...diagram.positions].map(([name, position]) => [name, dragged.get(getComponentId(name)) ?? position]),
  );
  const notes = diagram.notes.map((note) => ({ ...note, ...dragged.get(getNoteId(note.id)) }));
  const getPosition = (name: string) => positions.get(name) ?? { x: 0, y: 0 };
  const names = design.components.map(({ name }) => name);
  const findName = (id: string) => names.find((name) => getComponentId(name) === id) ?? '';

  const [selectedIds, setSelectedIds] = useState<ReadonlySet<string>>(new Set());
  // React Flow reports the nodes and the edges of one gesture in two calls, with no render between them.
  const latestSelectedIds = useRef(selectedIds);
  const listSelected = () => ({
    names: names.filter((name) => selectedIds.has(getComponentId(name))),
    notes: diagram.savedNotes.filter(({ id }) => selectedIds.has(getNoteId(id))),
    hasCalls: design.calls.some((_, i) => selectedIds.has(getCallId(i))),
  });
  const select = (ids: Iterable<string>) => {
    latestSelectedIds.current = new Set(ids);
    setSelectedIds(latestSelectedIds.current);
  };

  const nodes = useStableItems<CanvasNode>([
    ...design.components.map((component): ComponentNodeType => {
      const { name, kind, stress } = component;
      return {
        id: getComponentId(name),
        type: 'component',
        position: getPosition(name),
        ...NODE_SIZE,
        measured: NODE_SIZE,
        selected: selectedIds.has(getComponentId(name)),
        ariaLabel: [name, kind, stress?.load, stress?.backlog, stress?.isBottleneck && 'bottleneck']
          .filter(Boolean)
          .join(', '),
        data: { component },
      };
    }),
    ...notes.map(
      ({ id, text, x, y, width, height }): NoteNodeType => ({
        id: getNoteId(id),
        type: 'note',
        position: { x, y },
        width,
        height,
        measured: { width, height },
        selected: selectedIds.has(getNoteId(id)),
        ariaLabel: `Note: ${text}`,
        data: { text, isEditing: id === editedNoteId },
      }),
    ),
  ]);
  const labels = diagram.layout.edgeLabels;
  const routes = routeCalls(design, positions, diagram.layout, labels);
  const edges = useStableItems(
    design.calls.map(({ from, to, async, emphasis = '', activeLabel, isReversed }, i): CallEdgeType => {
      const selected = selectedIds.has(getCallId(i));
      const color = selected || emphasis === 'active' ? '--accent' : '--text-muted';
      return {
        id: getCallId(i),
        type: 'call',
        source: getComponentId(from),
        target: getComponentId(to),
        label: activeLabel ? shortenLabel(activeLabel) : labels[i],
        selected,
        className: `${async ? 'async' : ''} ${emphasis}`,
        ariaLabel: `Call from ${from} to ${to}`,
        [isReversed ? 'markerStart' : 'markerEnd']: {
          type: MarkerType.ArrowClosed,
          color: `var(${color})`,
          markerUnits: 'userSpaceOnUse',
          width: 24,
          height: 24,
        },
        data: { route: routes[i] ?? { corners: [] } },
      };
    }),
  );

  const rects = [...[...positions.values()].map(toBox), ...notes];
  /** The point that the view was last moved to, which an edit must not take out of view. */
  const viewedPoint = useRef<DiagramPoint>(undefined);
  /** The user has asked to see everything, however small, and hasn't zoomed back in. */
  const wantsOverview = useRef(false);
  const bottleneck = design.components.find(({ stress }) => stress?.isBottleneck)?.name;
  const fitView = () => {
    if (rects.length === 0 || width === 0) return;
    const bounds = measureBounds([...rects, ...measureRoutes(routes, labels)]);
    const minZoom = isStatic || wantsOverview.current ? ZOOM.min : ZOOM.readable;
    const zoom = clamp(getZoomToFit(bounds, room), minZoom, isStatic ? 1 : ZOOM.fit);
    // Requests start at the first box.
    const focus = viewedPoint.current ?? getCenter(toBox(getPosition(bottleneck ?? names[0] ?? '')));
    void flow.setViewport(computeViewport(bounds, room, zoom, focus));
    if (isStatic) container.current?.style.setProperty('--picture-zoom', String(zoom));
  };
  const showOverview = () => {
    wantsOverview.current = true;
    fitView();
  };
  // A picture can't be panned, so it follows the whole design as it changes.
  const followedBounds = isStatic && rects.length > 0 && JSON.stringify(measureBounds(rects));
  const refit = useEffectEvent(fitView);
  const fitKey = [
    width,
    height,
    flow.viewportInitialized,
    fitRequestCount,
    followedBounds,
    bottleneck,
  ].join();
  useEffect(() => {
    if (fitKey) refit();
  }, [fitKey]);
  const followedLayout = !diagram.isArranged && diagram.layout;
  useEffect(() => {
    if (followedLayout) refit();
  }, [followedLayout]);

  const revealNewNodes = useEffectEvent((oldIds: readonly string[]) => {
    const added = nodes.flatMap(({ id, position, measured }) =>
      oldIds.includes(id) ? [] : { ...toBox(position), ...measured },
    );
    if (added.length === 0) return;
    const area = measureBounds(added);
    const { x, y, zoom } = flow.getViewport();
    const [left, top] = [area.x * zoom + x, area.y * zoom + y];
    const [right, bottom] = [left + area.width * zoom, top + area.height * zoom];
    if (left >= 0 && top >= 0 && right <= width && bottom <= room.y + room.height) return;
    // The next arrow usually starts at the service, so that stays in view too if there is room.
    const service = positions.get(design.components.find(({ kind }) => kind === 'service')?.name ?? '');
    const shown = [measureBounds([area, toBox(service ?? area)]), area].find(
      (one) => getZoomToFit(one, room) >= ZOOM.readable,
    );
    viewedPoint.current = shown && getCenter(shown);
    refit();
  });
  const nodeIds = nodes.map(({ id }) => id).join();
  const shownNodeIds = useRef(nodeIds);
  useEffect(() => {
    revealNewNodes(shownNodeIds.current.split(','));
    shownNodeIds.current = nodeIds;
  }, [nodeIds]);

  const applyChanges = (changes: Iterable<NodeChange | EdgeChange>) => {
    const ids = new Set(latestSelectedIds.current);
    const moved = new Map<string, DiagramPoint>();
    let isDragging = false;
    for (const change of changes) {
      if (change.type === 'select') ids[change.selected ? 'add' : 'delete'](change.id);
      if (change.type === 'position' && change.position) {
        moved.set(change.id, { x: Math.round(change.position.x), y: Math.round(change.position.y) });
        isDragging = change.dragging === true;
      }
    }
    if (!isEqual(ids, latestSelectedIds.current)) select(ids);
    if (moved.size === 0) return;
    setDragged(isDragging ? moved : NOTHING_DRAGGED);
    if (!isDragging)
      diagram.change(
        diagram.savedNotes.map((note) => ({ ...note, ...moved.get(getNoteId(note.id)) })),
        new Map(
          [...moved].flatMap(([id, position]) => (findName(id) ? [[findName(id), position] as const] : [])),
        ),
      );
  };

  /** Shows a message if there is no room. */
  const hasRoomForNotes = (count: number) => {
    const hasRoom = notes.length + count <= DRAFT_LIMITS.notes;
    if (!hasRoom) showToast(`A diagram can have at most ${DRAFT_LIMITS.notes} notes.`);
    return hasRoom;
  };
  const addNote = (position?: DiagramPoint) => {
    if (!arrangement || !hasRoomForNotes(1)) return;
    const { x, y, zoom } = flow.getViewport();
    const center = { x: (width / 2 - x) / zoom - NODE_SIZE.width / 2, y: (height / 2 - y) / zoom };
    const id = createRequestId();
    diagram.change([
      ...diagram.savedNotes,
      { id, text: '', ...(position ?? findFreePlace(toBox(center), rects)) },
    ]);
    select([getNoteId(id)]);
    setEditedNoteId(id);
  };
  const editNote = (nodeId: string | undefined) => {
    const note = notes.find(({ id }) => getNoteId(id) === nodeId);
    if (!note || note.id === editedNoteId) return;
    diagram.change(diagram.savedNotes);
    setEditedNoteId(note.id);
  };
  const noteEditor = {
    onInput: (text: string) =>
      diagram.amendNotes(
        diagram.savedNotes.map((note) => (note.id === editedNoteId ? { ...note, text } : note)),
      ),
    onFinish() {
      setEditedNoteId(undefined);
      if (notes.some(({ text }) => !text.trim()))
        diagram.amendNotes(diagram.savedNotes.filter(({ text }) => text.trim()));
    },
  };

  const removeSelected = () => {
    const selected = listSelected();
    if (selected.notes.length > 0)
      diagram.change(diagram.savedNotes.filter((note) => !selected.notes.includes(note)));
    if (selected.names.length > 0 || selected.hasCalls) onEdit?.({ type: 'remove', names: selected.names });
    select([]);
    // The focused element is about to disappear, and the shortcut for Undo must keep working.
    container.current?.focus();
  };
  const copySelected = (): Clipping | undefined => {
    const selected = listSelected();
    const components = selected.names.flatMap((name) => {
      const definition = source?.findDefinition(name);
      return definition === undefined ? [] : [{ name, definition, ...getPosition(name) }];
    });
    if (components.length + selected.notes.length === 0) return undefined;
    return { components, notes: selected.notes };
  };
  const paste = (copied: Clipping | undefined) => {
    if (!copied || !arrangement || !hasRoomForNotes(copied.notes.length)) return;
    const clipping = renameComponents(copied, names);
    const { components } = clipping;
    if (components.length > 0) {
      if (!source?.addLines)
        return showToast('Components can’t be pasted while this design can’t be edited.');
      source.addLines(formatDeclarations(clipping));
    }
    const bounds = measureBounds([...components.map(toBox), ...clipping.notes.map(measureNote)]);
    const place = findFreePlace(bounds, rects);
    const shift = ({ x, y }: DiagramPoint) => ({ x: x + place.x - bounds.x, y: y + place.y - bounds.y });
    const newNotes = clipping.notes.map((note) => ({ ...note, ...shift(note), id: createRequestId() }));
    diagram.change(
      [...diagram.savedNotes, ...newNotes],
      new Map(components.map((one) => [one.name, shift(one)])),
    );
    select([
      ...components.map(({ name }) => getComponentId(name)),
      ...newNotes.map(({ id }) => getNoteId(id)),
    ]);
  };
  useClipboard(container, CLIPPING_FORMAT, { copy: copySelected, paste, remove: removeSelected });

  const layOut = () => {
    diagram.layOut();
    viewedPoint.current = undefined;
    setFitRequestCount(fitRequestCount + 1);
  };
  const toggleMaximized = () => setIsMaximized(!isMaximized);
  const shortcuts: Readonly<Record<string, () => unknown>> = {
    escape: () => (selectedIds.size > 0 ? select([]) : setIsMaximized(false)),
    delete: removeSelected,
    backspace: removeSelected,
    n: () => addNote(),
    l: layOut,
    f: toggleMaximized,
    '+': () => flow.zoomIn(),
    '=': () => flow.zoomIn(),
    '-': () => flow.zoomOut(),
    '0': showOverview,
    'ctrl+a': () => {
      select(nodes.map(({ id }) => id));
      // Only a focused node takes the arrow keys.
      container.current?.querySelector<HTMLElement>('.react-flow__node')?.focus({ preventScroll: true });
    },
    'ctrl+d': () => paste(copySelected()),
  };
  const handleKey = (event: KeyboardEvent) => {
    const target = event.target as HTMLElement;
    if (event.altKey || target.closest('textarea, .design-canvas dialog')) return;
    // With nothing to cancel here, Escape may close a dialog that contains the canvas.
    if (event.key === 'Escape' && selectedIds.size === 0 && !isMaximized) return;
    const key = `${event.ctrlKey || event.metaKey ? 'ctrl+' : ''}${event.key.toLowerCase()}`;
    if (key === 'ctrl+z') {
      const direction = event.shiftKey ? 'redo' : 'undo';
      if (!diagram.travel(direction)) {
        if (!source) return;
        source.travel(direction);
      }
      container.current?.focus();
    } else if (key === 'enter') {
      if (!target.matches('.react-flow__node-note')) return;
      editNote(target.dataset.id);
    } else if (shortcuts[key]) shortcuts[key]();
    else return;
    event.preventDefault();
  };

  const handlers = useStableHandlers({
    onNodesChange: applyChanges,
    onEdgesChange: applyChanges,
    onNodeDoubleClick: (_event, { id }) => editNote(id),
    onPaneClick({ detail: clickCount, clientX, clientY }) {
      container.current?.focus();
      if (clickCount === 2) addNote(flow.screenToFlowPosition({ x: clientX, y: clientY }));
    },
    onMoveEnd(gesture, { x, y, zoom }) {
      const middle = getCenter(room);
      if (zoom >= ZOOM.readable) wantsOverview.current = false;
      if (gesture) viewedPoint.current = { x: (middle.x - x) / zoom, y: (middle.y - y) / zoom };
    },
    onSelectionEnd: () => container.current?.focus(),
    onConnect: ({ source, target }) =>
      onEdit?.({ type: 'connect', from: findName(source), to: findName(target) }),
  });

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: The keys come from the focusable nodes and edges inside.
    <div
      ref={container}
      tabIndex={-1}
      inert={isStatic}
      className={`design-canvas ${isConnecting ? 'connecting' : ''} ${isMaximized ? 'maximized' : ''}`}
      onKeyDown={handleKey}
      onBlur={({ relatedTarget, currentTarget }) => {
        // The focus must never be hidden behind the canvas.
        if (relatedTarget && !currentTarget.contains(relatedTarget) && !relatedTarget.closest('dialog'))
          setIsMaximized(false);
      }}
    >
      <NoteEditorContext value={noteEditor}>
        <ReactFlow<Node, Edge>
          aria-label={`Diagram of ${design.title}`}
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          {...FLOW_OPTIONS}
          {...handlers}
          isValidConnection={isValidConnection}
          nodesDraggable={!isStatic}
          nodesConnectable={onEdit !== undefined}
        >
          <Background gap={20} size={1.4} />
          {!isStatic && (
            <CanvasControls
              scene={{ design, positions, routes, labels, notes }}
              isMaximized={isMaximized}
              onToggleMaximized={toggleMaximized}
              onFit={showOverview}
              onLayOut={layOut}
              onAddNote={arrangement && (() => addNote())}
            />
          )}
        </ReactFlow>
      </NoteEditorContext>
    </div>
  );
}
