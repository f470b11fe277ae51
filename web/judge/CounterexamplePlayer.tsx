import './player.css';
import { type Brief, readFlowDesign } from '@quorum/judge/notation';
import type { Verdict } from '@quorum/judge/verdict';
import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import { type KeyboardEvent, useEffect, useMemo, useState } from 'react';
import { Dialog } from '../components/Dialog.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import FlowDiagram from './FlowDiagram.tsx';
import { StoredValues } from './StoredValues.tsx';
import { Cause } from './VerdictView.tsx';

const STEP_DURATION_MS = 3000;

interface CounterexamplePlayerProps {
  readonly brief: Brief;
  /** The design as it was judged. */
  readonly text: string;
  readonly verdict: Verdict;
  onClose(): void;
}

/** Plays a counterexample on the design's diagram, beside what its stores hold after each step. */
export default function CounterexamplePlayer({ brief, text, verdict, onClose }: CounterexamplePlayerProps) {
  const { counterexample: steps, headline } = verdict;
  const { design } = useMemo(() => readFlowDesign(brief, text), [brief, text]);
  const [index, setIndex] = useState(0);
  const [wantsToPlay, setWantsToPlay] = useState(false);
  const isAtEnd = index === steps.length - 1;
  const isPlaying = wantsToPlay && !isAtEnd;
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => setIndex(index + 1), STEP_DURATION_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, index]);

  function goTo(wanted: number) {
    setWantsToPlay(false);
    setIndex(Math.max(0, Math.min(steps.length - 1, wanted)));
  }
  function togglePlaying() {
    if (isAtEnd) setIndex(0);
    setWantsToPlay(!isPlaying);
  }
  function handleKey({ key, target }: KeyboardEvent) {
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (direction && target instanceof HTMLButtonElement) goTo(index + direction);
  }

  const step = steps[index];
  if (!step) return null;
  const source = step.line && text.split('\n')[step.line - 1]?.trim();
  return (
    <Dialog title="Counterexample" className="counterexample-player" closesOnBackdrop onClose={onClose}>
      <div className="toolbar" role="toolbar" aria-label="Playback" onKeyDown={handleKey}>
        <button
          type="button"
          aria-label="Previous step"
          data-repeatable
          aria-disabled={index === 0}
          onClick={() => goTo(index - 1)}
        >
          <ChevronLeft />
        </button>
        <button
          type="button"
          className="primary"
          aria-label="Next step"
          data-repeatable
          aria-disabled={isAtEnd}
          onClick={() => goTo(index + 1)}
        >
          Next <ChevronRight />
        </button>
        <button type="button" onClick={togglePlaying}>
          {isPlaying ? <Pause /> : <Play />} {isPlaying ? 'Pause' : 'Play'}
        </button>
        <input
          type="range"
          aria-label="Step"
          min={1}
          max={steps.length}
          value={index + 1}
          onChange={({ target }) => goTo(Number(target.value) - 1)}
        />
      </div>
      <div className="narration" role="status">
        <p>
          <strong>
            Step {index + 1} of {steps.length}.
          </strong>{' '}
          <InlineCode text={(source && !isAtEnd && step.shortText) || step.text} />
          {step.cause && <Cause text={step.cause} />}
        </p>
        {isAtEnd ? (
          <p className="error-text">
            <InlineCode text={headline} />
          </p>
        ) : (
          source && (
            <p className="hint">
              In your design: <code>{source}</code>
            </p>
          )
        )}
      </div>
      <div className="stage">
        <FlowDiagram brief={brief} design={design} focus={{ step, steps }} isPicture />
        {/* The other tests have no rows, and neither has a verdict from before they were recorded. */}
        {steps.some(({ changes }) => changes) && (
          <StoredValues design={design} steps={steps.slice(0, index + 1)} />
        )}
      </div>
    </Dialog>
  );
}
