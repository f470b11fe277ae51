import { Panel, useReactFlow } from '@xyflow/react';
import { Keyboard, Maximize2, Minimize2, Minus, Plus, Scan, StickyNote, WandSparkles } from 'lucide-react';
import { useState } from 'react';
import { Dialog } from '../components/Dialog.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { ExportButton } from './ExportButton.tsx';
import { type DiagramScene, drawDesignPicture } from './picture.ts';

interface CanvasControlsProps {
  readonly scene: DiagramScene;
  readonly isMaximized: boolean;
  onToggleMaximized(): void;
  onFit(): void;
  onLayOut(): void;
  /** Without it, notes cannot be added. */
  onAddNote?(): void;
}

const SHORTCUTS = [
  ['Tab, Enter', 'Go to the next box or arrow, and select or edit it'],
  ['Shift+drag, Shift+click', 'Select several'],
  ['Ctrl+A', 'Select everything'],
  ['Arrow keys', 'Move the selection, and farther with Shift'],
  ['Ctrl+C, Ctrl+X, Ctrl+V', 'Copy, cut or paste'],
  ['Ctrl+D', 'Duplicate'],
  ['Delete', 'Delete the selection'],
  ['Ctrl+Z, Ctrl+Shift+Z', 'Undo or redo'],
  ['N, or double-click', 'Add a note'],
  ['L', 'Lay out automatically'],
  ['+, -, 0', 'Zoom in, zoom out, or fit to view'],
  ['F', 'Fill the window, or return'],
  ['Esc', 'Deselect, or stop filling the window'],
];

export function CanvasControls({
  scene,
  isMaximized,
  onToggleMaximized,
  onFit,
  onLayOut,
  onAddNote,
}: CanvasControlsProps) {
  const flow = useReactFlow();
  const [showsShortcuts, setShowsShortcuts] = useState(false);
  return (
    <>
      <Panel position="bottom-left" className="view-controls">
        <IconButton icon={Plus} label="Zoom in" isRepeatable shortcut="+" onClick={() => flow.zoomIn()} />
        <IconButton icon={Minus} label="Zoom out" isRepeatable shortcut="-" onClick={() => flow.zoomOut()} />
        <IconButton icon={Scan} label="Fit to view" shortcut="0" onClick={onFit} />
        <IconButton icon={WandSparkles} label="Auto layout" shortcut="L" onClick={onLayOut} />
        {onAddNote && <IconButton icon={StickyNote} label="Add a note" shortcut="N" onClick={onAddNote} />}
        <ExportButton
          disabled={scene.positions.size + scene.notes.length === 0}
          drawPicture={() => drawDesignPicture(scene)}
        />
        <IconButton icon={Keyboard} label="Keyboard shortcuts" onClick={() => setShowsShortcuts(true)} />
        <IconButton
          icon={isMaximized ? Minimize2 : Maximize2}
          label={isMaximized ? 'Stop filling the window' : 'Fill the window'}
          shortcut="F"
          onClick={onToggleMaximized}
        />
      </Panel>
      {showsShortcuts && (
        <Dialog
          title="Keyboard shortcuts"
          className="nowheel nokey"
          closesOnBackdrop
          onClose={() => setShowsShortcuts(false)}
        >
          <p className="hint">
            They work while the focus is in the diagram. On a Mac, use Command instead of Ctrl.
          </p>
          <table>
            <tbody>
              {SHORTCUTS.map(([keys, action]) => (
                <tr key={keys}>
                  <th scope="row">{keys}</th>
                  <td>{action}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </Dialog>
      )}
    </>
  );
}
