import type { Brief } from '@quorum/judge/notation';
import { formatVerdictTitle } from '@quorum/judge/report';
import { useState } from 'react';
import { Dialog } from '../components/Dialog.tsx';
import { DesignListing } from './DesignListing.tsx';
import { type EditorBinding, Finding, type VerdictViewProps } from './VerdictView.tsx';

interface RejectionDialogProps
  extends Pick<VerdictViewProps, 'verdict' | 'diagram'>,
    Pick<EditorBinding, 'onPlay'> {
  readonly brief: Brief;
  /** The design as it was judged. */
  readonly text: string;
  onClose(): void;
}

/** Gives a rejection the whole page, beside the design that it is about. */
export default function RejectionDialog({ brief, onClose, ...finding }: RejectionDialogProps) {
  const { verdict, text } = finding;
  const [line, setLine] = useState<number>();
  const causeLine = verdict.counterexample.find(({ cause }) => cause)?.line;
  return (
    <Dialog title={formatVerdictTitle(verdict)} className="rejection-dialog" onClose={onClose}>
      <div className="verdict stack">
        <Finding {...finding} hasLineNumbers onHighlightLine={setLine} />
      </div>
      <DesignListing brief={brief} text={text} highlightedLine={line ?? causeLine} />
    </Dialog>
  );
}
