import { useEffect, useEffectEvent } from 'react';
import { addDrawing, readDrawing } from '../../src/drawings/board.ts';
import type { Drawing } from '../../src/lib/drawing.ts';
import type { ImportOpening } from '../import/ImportTrigger.tsx';
import { SourceDialog, useImportSource } from '../import/SourceDialog.tsx';
import { showToast } from '../lib/toasts.ts';

interface DrawingImportDialogProps extends ImportOpening {
  readonly drawing: Drawing;
  onChange(merged: Drawing): void;
}

/** Undo takes an import back, so it needs confirming only if there is a page to choose. */
export default function DrawingImportDialog({
  drawing,
  received,
  onChange,
  onClose,
}: DrawingImportDialogProps) {
  const file = useImportSource(received, readDrawing);
  const { result, pageNames } = file;
  const add = () => {
    if (!result) return;
    try {
      onChange(addDrawing(drawing, result.drawing));
    } catch (error) {
      return file.open(undefined, error);
    }
    if (result.notice) showToast(result.notice);
    onClose();
  };
  const addAtOnce = useEffectEvent(add);
  const isReady = result !== undefined && pageNames.length <= 1;
  useEffect(() => {
    if (isReady) addAtOnce();
  }, [isReady]);
  return (
    <SourceDialog
      title="Import a drawing"
      file={file}
      hint="It is added to your drawing, and you can undo that."
      onClose={onClose}
    >
      {result && (
        <div className="toolbar">
          <button type="button" className="primary" onClick={add}>
            Add this page
          </button>
        </div>
      )}
    </SourceDialog>
  );
}
