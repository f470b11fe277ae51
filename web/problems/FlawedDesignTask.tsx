import { useState } from 'react';
import {
  BLANK_PAGE_TASK,
  FLAWED_DESIGN_TASK,
  START_FROM_SCRATCH_LABEL,
} from '../../src/features/design/browser.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { Markdown } from '../components/Markdown.tsx';

interface FlawedDesignTaskProps {
  /** Whether the learner has changed the design, in which case starting from scratch asks first. */
  readonly hasEdits: boolean;
  /** Whether a design of the learner's has been accepted. */
  readonly isFixed: boolean;
  /** Shows the design, where it isn't in view. */
  onOpen?(): void;
  onStartFromScratch(): void;
}

/** Says what to do with the colleague's design on which a problem opens. */
export function FlawedDesignTask({ hasEdits, isFixed, onOpen, onStartFromScratch }: FlawedDesignTaskProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  return (
    <div className="callout info flawed-design-task">
      <Markdown source={isFixed ? BLANK_PAGE_TASK : FLAWED_DESIGN_TASK} />
      {onOpen && (
        <button type="button" className="primary" onClick={onOpen}>
          Open the design
        </button>
      )}
      <button type="button" onClick={hasEdits ? () => setIsConfirming(true) : onStartFromScratch}>
        {START_FROM_SCRATCH_LABEL}
      </button>
      {isConfirming && (
        <ConfirmDialog
          title="Start from scratch?"
          confirmLabel="Replace my design"
          onConfirm={onStartFromScratch}
          onClose={() => setIsConfirming(false)}
        >
          This replaces the design and your edits with an empty flow for each operation. Your submissions are
          kept.
        </ConfirmDialog>
      )}
    </div>
  );
}
