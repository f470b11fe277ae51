/**
 * The whiteboard of a sketch or an interview. `toolbars.tsx`, `shortcuts.ts` and `gestures.ts` call `commands.ts`, which
 * changes the state in `useBoard.ts`. `useDrawingEditor.ts` applies edits, `elements.tsx` draws the result, and
 * `useDrawingView.ts` chooses what is in view.
 */
import '@xyflow/react/base.css';
import '../design/canvas.css';
import './drawing-board.css';
import {
  Background,
  ConnectionLineType,
  ConnectionMode,
  type Edge,
  type Node,
  ReactFlow,
  ReactFlowProvider,
  useConnection,
} from '@xyflow/react';
import { mapValues } from 'es-toolkit';
import { useId, useRef } from 'react';
import { type Drawing, isDrawingEmpty } from '../../src/lib/drawing.ts';
import { FLOW_OPTIONS } from '../design/flow.ts';
import { focusItem } from './commands.ts';
import { EDGE_TYPES, NODE_TYPES } from './elements.tsx';
import { useGestures } from './gestures.ts';
import { useShortcuts } from './shortcuts.ts';
import { TextField } from './TextField.tsx';
import { EditToolbar, EmptyHint, SelectionToolbar, ViewControls } from './toolbars.tsx';
import { type Board, useBoard } from './useBoard.ts';

interface DrawingBoardProps {
  readonly drawing: Drawing;
  /** Without it, the board is read-only, and keeps the whole drawing in view. */
  onChange?(drawing: Drawing): void;
  /** The board's accessible name. */
  readonly label: string;
}

const KEY_DESCRIPTIONS = {
  'node.a11yDescription.default':
    'Type or press Enter to edit it. Press Alt+C to connect it, Alt+B to add a box, the arrow keys to move it, or Delete to delete it.',
  'edge.a11yDescription.default': 'Press Enter to label it, or Delete to delete it.',
};
const NO_KEY_DESCRIPTIONS = mapValues(KEY_DESCRIPTIONS, () => '');

/** Fills its parent. It must be mounted after the saved drawing has arrived, because that decides the first view. */
export function DrawingBoard(props: DrawingBoardProps) {
  return (
    <ReactFlowProvider>
      <BoardLayout {...props} />
    </ReactFlowProvider>
  );
}

function BoardLayout({ drawing, onChange, label }: DrawingBoardProps) {
  const board = useBoard(drawing, onChange);
  const { isEditable, editor, editedRect, view, source, isMaximized, setIsMaximized } = board;
  const { edited } = editor;
  const container = useRef<HTMLElement>(null);
  const keyHandlers = useShortcuts(board, container);
  const isDraggingArrow = useConnection(({ inProgress }) => inProgress);
  return (
    <section
      ref={container}
      aria-label={label}
      className={`drawing-board ${source || isDraggingArrow ? 'connecting' : ''} ${isMaximized ? 'maximized' : ''}`}
      {...keyHandlers}
      // A touch doesn't always take the focus out of the field.
      onPointerDownCapture={({ target }) => target instanceof HTMLTextAreaElement || editor.finishTyping()}
      onBlur={({ relatedTarget, currentTarget }) => {
        // The focus must never be hidden behind the board.
        if (relatedTarget && !currentTarget.contains(relatedTarget)) setIsMaximized(false);
      }}
    >
      {isEditable && <EditToolbar board={board} />}
      <div ref={view.pane} className="board-pane" tabIndex={-1}>
        <BoardCanvas board={board} />
        {isDrawingEmpty(drawing) && <EmptyHint board={board} />}
        {edited && editedRect && (
          <TextField
            key={edited.id}
            item={edited}
            rect={editedRect}
            onInput={editor.typeText}
            onBlur={editor.finishTyping}
            onDone={() => focusItem(board, editor.finishTyping()?.id)}
          />
        )}
      </div>
      {isEditable && <SelectionToolbar board={board} />}
    </section>
  );
}

function BoardCanvas({ board }: { readonly board: Board }) {
  const { isEditable, nodes, edges, source, isMaximized } = board;
  const handlers = useGestures(board);
  // Without an ID, its background and key descriptions would clash with those of the judge's diagram.
  const flowId = useId();
  return (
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
      <ViewControls board={board} />
    </ReactFlow>
  );
}
