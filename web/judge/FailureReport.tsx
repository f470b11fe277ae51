import type { Brief } from '@quorum/judge/notation';
import type { Verdict } from '@quorum/judge/verdict';
import { Play } from 'lucide-react';
import { useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';
import CounterexamplePlayer from './CounterexamplePlayer.tsx';
import { Steps } from './VerdictView.tsx';

interface FailureReportProps {
  readonly title?: string;
  readonly brief: Brief;
  /** The design as it was judged. */
  readonly text: string;
  readonly verdict: Verdict;
  readonly scrollsIntoView?: boolean;
}

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' });

/** Shows how a design fails, where there is no editor beside it. */
export function FailureReport({
  title,
  brief,
  text,
  verdict,

  scrollsIntoView,
}: FailureReportProps) {
  const [isPlaying, setIsPlaying] = useState(false);
  const steps = verdict.counterexample.map((step) => ({ ...step, line: undefined }));
  return (
    <div className="verdict card stack">
      <p ref={scrollsIntoView ? reveal : undefined}>
        {title && <strong>{title}</strong>} <InlineCode text={verdict.headline} />
      </p>
      {steps.length > 0 && (
        <>
          <Steps steps={steps} hasLineNumbers={false} onHighlightLine={() => {}} />
          <div className="toolbar">
            <button type="button" onClick={() => setIsPlaying(true)}>
              <Play /> Play on the diagram
            </button>
          </div>
        </>
      )}
      {isPlaying && (
        <CounterexamplePlayer
          brief={brief}
          text={text}
          verdict={verdict}
          onClose={() => setIsPlaying(false)}
        />
      )}
    </div>
  );
}
