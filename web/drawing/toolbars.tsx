/** The whiteboard's buttons and hints. */
import { Panel } from '@xyflow/react';
import { capitalize } from 'es-toolkit';
import {
  ArrowRightLeft,
  CopyPlus,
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
import { lazy } from 'react';
import { hasDrawing } from '../../src/drawings/recognize.ts';
import { BOX_SHAPES, type BoxShape, isDrawingEmpty } from '../../src/lib/drawing.ts';
import { IconButton } from '../components/IconButton.tsx';
import { ExportButton } from '../design/ExportButton.tsx';
import { Outline } from '../design/Outline.tsx';
import { ImportTrigger } from '../import/ImportTrigger.tsx';
import { useMediaQuery } from '../lib/media-query.ts';
import {
  addItem,
  cancel,
  copySelection,
  duplicateSelection,
  editText,
  removeSelection,
  reverseArrow,
  setShape,
  startConnecting,
  stepThroughHistory,
} from './commands.ts';
import { PALETTE, SHAPE_DRAG_TYPE } from './gestures.ts';
import { drawBoardPicture } from './picture.ts';
import type { Board } from './useBoard.ts';
import type { DrawingItem } from './useDrawingEditor.ts';

const DrawingImportDialog = lazy(() => import('./DrawingImportDialog.tsx'));

interface BoardProps {
  readonly board: Board;
}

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

const useHints = () => HINTS[useMediaQuery('(pointer: coarse)') ? 'touch' : 'mouse'];

export function EmptyHint({ board }: BoardProps) {
  const hints = useHints();
  return <p className="board-empty">{board.isEditable ? hints.add : 'Nothing has been drawn yet.'}</p>;
}

export function EditToolbar({ board }: BoardProps) {
  const { drawing, editor, view } = board;
  return (
    <div className="board-tools">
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
            onClick={() => addItem(board, { shape })}
          >
            {shape === 'note' ? <StickyNote /> : <Outline shape={shape} width={84} height={56} />}
            {capitalize(shape)}
          </button>
        ))}
      </div>
      <IconButton
        icon={Undo2}
        label="Undo"
        isRepeatable
        shortcut="Ctrl+Z"
        disabled={!editor.canUndo}
        onClick={() => stepThroughHistory(board, 'undo')}
      />
      <IconButton
        icon={Redo2}
        label="Redo"
        isRepeatable
        shortcut="Ctrl+Shift+Z"
        disabled={!editor.canRedo}
        onClick={() => stepThroughHistory(board, 'redo')}
      />
      <ImportTrigger
        isDrawing={hasDrawing}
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
    </div>
  );
}

export function ViewControls({ board }: BoardProps) {
  const { drawing, flow, view, isMaximized, setIsMaximized } = board;
  return (
    <Panel position="bottom-left" className="view-controls">
      <IconButton icon={Plus} label="Zoom in" isRepeatable shortcut="+" onClick={() => flow.zoomIn()} />
      <IconButton icon={Minus} label="Zoom out" isRepeatable shortcut="-" onClick={() => flow.zoomOut()} />
      <IconButton icon={Scan} label="Fit to view" shortcut="0" onClick={view.showAll} />
      <ExportButton disabled={isDrawingEmpty(drawing)} drawPicture={() => drawBoardPicture(drawing)} />
      <IconButton
        icon={isMaximized ? Minimize2 : Maximize2}
        label={isMaximized ? 'Stop filling the window' : 'Fill the window'}
        onClick={() => setIsMaximized(!isMaximized)}
      />
    </Panel>
  );
}

export function SelectionToolbar({ board }: BoardProps) {
  const { drawing, source, selection, selected } = board;
  const hints = useHints();
  return (
    <div className="board-actions">
      {source && (
        <button type="button" onClick={() => cancel(board)}>
          Cancel
        </button>
      )}
      {!source && selection.length > 0 && (
        <>
          {selected && <ItemControls board={board} item={selected} />}
          {copySelection(board) && (
            <IconButton
              icon={CopyPlus}
              label="Duplicate"
              shortcut="Ctrl+D"
              onClick={() => duplicateSelection(board)}
            />
          )}
          <IconButton icon={Trash2} label="Delete" onClick={() => removeSelection(board)} />
        </>
      )}
      <p className="hint" aria-live="polite">
        {source
          ? hints.target
          : isDrawingEmpty(drawing)
            ? 'You can also import from Excalidraw, draw.io or Mermaid.'
            : hints.connect}
      </p>
    </div>
  );
}

function ItemControls({ board, item }: BoardProps & { readonly item: DrawingItem }) {
  return (
    <>
      <button type="button" title="Edit the text (Enter)" onClick={() => editText(board, item.id)}>
        <Pencil />
        {'name' in item ? 'Rename' : 'label' in item ? 'Label' : 'Edit'}
      </button>

      {'label' in item ? (
        <button type="button" onClick={() => reverseArrow(board, item)}>
          <ArrowRightLeft />
          Reverse
        </button>
      ) : (
        <button type="button" title="Draw an arrow from here (Alt+C)" onClick={() => startConnecting(board)}>
          <MoveUpRight />
          Connect <kbd aria-hidden>Alt+C</kbd>
        </button>
      )}
      {'shape' in item && (
        <select
          aria-label="Shape"
          title="Shape (Alt+S)"
          value={item.shape}
          onChange={({ target }) => setShape(board, item.id, target.value as BoxShape)}
        >
          {BOX_SHAPES.map((shape) => (
            <option key={shape} value={shape}>
              {capitalize(shape)}
            </option>
          ))}
        </select>
      )}
      {'shape' in item && <kbd aria-hidden>Alt+S</kbd>}
    </>
  );
}
