import { COMPONENT_TYPES } from '@quorum/judge/notation';
import { addComponents, describeImportedBox } from '../../src/drawings/components.ts';
import type { ImportProposal } from '../../src/drawings/drawing.ts';
import { type ImportedDesign, placeBoxes } from './positions.ts';

interface ImportReviewProps {
  /** The drawing's boxes, with the types that the user has chosen. */
  readonly choices: ImportProposal['boxes'];
  onChoose(choices: ImportProposal['boxes']): void;
  /** The current design. */
  readonly text: string;
  onConfirm(design: ImportedDesign): void;
  readonly cancelLabel: string;
  onCancel(): void;
}

/** Lists every box with a menu of types. Arrows are not imported, because the flows imply them. */
export function ImportReview({
  choices,
  onChoose,
  text,
  onConfirm,
  cancelLabel,
  onCancel,
}: ImportReviewProps) {
  const { text: importedText, boxes: rows } = addComponents(text, choices);
  const added = rows.filter(({ isAdded }) => isAdded);
  const confirm = () =>
    onConfirm({
      text: importedText,
      positions: placeBoxes(added),
    });
  return (
    <>
      <p>
        The judge runs a design that is written as text. Your boxes become its components, under the names
        below, and you then write its tables and steps. Clients, load balancers and third parties are built
        in.
      </p>
      <ul>
        {rows.map((row, i) => (
          <li key={i}>
            <span className="name">{row.label}</span>
            <select
              aria-label={`Type of ${row.label}`}
              value={row.type ?? ''}
              onChange={({ target: { value } }) =>
                onChoose(choices.with(i, { ...row, type: COMPONENT_TYPES.find((type) => type === value) }))
              }
            >
              {COMPONENT_TYPES.map((type) => (
                <option key={type}>{type}</option>
              ))}
              <option value="">Leave out</option>
            </select>
            <span className="hint">{describeImportedBox(row)}</span>
          </li>
        ))}
      </ul>
      <div className="toolbar">
        <button type="button" className="primary" disabled={added.length === 0} onClick={confirm}>
          Add components
        </button>
        <button type="button" onClick={onCancel}>
          {cancelLabel}
        </button>
        <span className="hint">
          Anything that you wrote is kept. An unedited colleague’s design is replaced.
        </span>
      </div>
    </>
  );
}
