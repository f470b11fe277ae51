import { Undo2, Wrench } from 'lucide-react';
import { APPLY_SIZES_LABEL } from '../../src/features/design/browser.ts';
import type { VerdictViewProps } from './VerdictView.tsx';

interface ApplySizesButtonProps {
  readonly judged: VerdictViewProps & { readonly text: string };
  /** The design as it is now. */
  readonly text: string;
  onChange(text: string): void;
}

/** Follows a verdict's advice about sizes, or takes it back. It is gone after any other edit, which it would overwrite. */
export function ApplySizesButton({ judged, text, onChange }: ApplySizesButtonProps) {
  const { resizedDesign } = judged.verdict;
  const isApplied = text === resizedDesign;
  if (!resizedDesign || (!isApplied && text !== judged.text)) return null;
  return (
    <div className="toolbar">
      <button
        type="button"
        className={isApplied ? undefined : 'primary'}
        onClick={() => onChange(isApplied ? judged.text : resizedDesign)}
      >
        {isApplied ? <Undo2 /> : <Wrench />} {isApplied ? 'Undo the sizes' : APPLY_SIZES_LABEL}
      </button>
      <span className="hint" role="status">
        {isApplied && 'Applied. Submit the design again.'}
      </span>
    </div>
  );
}
