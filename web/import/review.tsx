/** The parts that the sandbox's and the judge's review of an import share. */
import type { ReactNode } from 'react';
import type { ImportProposal } from '../../src/design/text/import/browser.ts';
import type { ImportedDesign } from './positions.ts';

export interface ImportReviewProps {
  readonly drawing: ImportProposal;
  /** The current design. */
  readonly text: string;
  onConfirm(design: ImportedDesign): void;
  onBack(): void;
}

interface ReviewActionsProps {
  readonly confirmLabel: string;
  /** Without it, the button is disabled. */
  onConfirm?(): void;
  onBack(): void;
  /** Says what confirming does to the current design. */
  readonly children: ReactNode;
}

export function ReviewActions({ confirmLabel, onConfirm, onBack, children }: ReviewActionsProps) {
  return (
    <div className="toolbar">
      <button type="button" className="primary" disabled={!onConfirm} onClick={onConfirm}>
        {confirmLabel}
      </button>
      <button type="button" onClick={onBack}>
        Back
      </button>
      <span className="hint">{children}</span>
    </div>
  );
}
