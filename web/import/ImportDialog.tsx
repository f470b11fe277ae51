/** Reads a drawing in the browser, and changes nothing until the user has confirmed what it means. */
import { uniqBy } from 'es-toolkit';
import { useState } from 'react';
import { proposeFromDrawing } from '../../src/drawings/board.ts';
import { type ImportProposal, importDrawing } from '../../src/drawings/drawing.ts';
import { DRAFT_LIMITS } from '../../src/lib/drafts.ts';
import type { Drawing } from '../../src/lib/drawing.ts';
import type { ArrangementBinding } from '../lib/synced-drafts.ts';
import { ImportReview } from './ImportReview.tsx';
import type { ImportedDesign } from './positions.ts';
import { SourceDialog, useImportSource } from './SourceDialog.tsx';

export interface ImportDialogProps {
  /** The current design, to which the drawing's components are added. */
  readonly text: string;
  /** A text or a file that was pasted or dropped on the page, or the whiteboard's drawing, which must have a box. */
  readonly received?: string | File | Drawing;
  onChange(text: string): void;
  /** It receives the positions of the imported boxes. */
  readonly arrangement?: ArrangementBinding;
  onClose(): void;
}

const NEXT_STEP = `# These are your boxes. Arrows appear as you add steps that use them.
# Next, press Menus to add a table, and then the steps of each request.
`;

const propose = (source: string | Drawing, pageIndex: number) =>
  typeof source === 'string' ? importDrawing(source, pageIndex) : proposeFromDrawing(source);

export default function ImportDialog({ text, received, onChange, arrangement, onClose }: ImportDialogProps) {
  const file = useImportSource(received, propose);
  const drawing = file.result;
  // The types that were chosen for each drawing or page outlast Back, and a look at another page.
  const [choices, setChoices] = useState<Readonly<Record<string, ImportProposal['boxes']>>>({});
  const drawingKey = JSON.stringify(drawing?.boxes ?? []);
  const isFromWhiteboard = typeof file.source === 'object';
  const confirm = (design: ImportedDesign) => {
    onChange(isFromWhiteboard && !design.text.includes(NEXT_STEP) ? NEXT_STEP + design.text : design.text);
    // The other positions stay, because Undo can bring their components back.
    const positions = uniqBy(
      [...design.positions, ...(arrangement?.value.positions ?? [])],
      ({ name }) => name,
    );
    // The diagram's pane is far smaller than the whiteboard, so the automatic layout fits it better.
    if (!isFromWhiteboard)
      arrangement?.onChange({ ...arrangement.value, positions: positions.slice(0, DRAFT_LIMITS.positions) });
    onClose();
  };
  return (
    <SourceDialog
      title={isFromWhiteboard ? 'Start from your drawing' : drawing ? 'Check the import' : 'Import a drawing'}
      file={file}
      hasChoices={Object.keys(choices).length > 0}
      hint="Your design stays as it is until you confirm."
      onClose={onClose}
    >
      {drawing && (
        <ImportReview
          choices={choices[drawingKey] ?? drawing.boxes}
          onChoose={(boxes) => setChoices({ ...choices, [drawingKey]: boxes })}
          text={text}
          onConfirm={confirm}
          cancelLabel={isFromWhiteboard ? 'Skip' : 'Back'}
          onCancel={isFromWhiteboard ? onClose : () => file.open(undefined)}
        />
      )}
    </SourceDialog>
  );
}
