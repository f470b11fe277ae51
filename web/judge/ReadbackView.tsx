import './readback.css';
import type { Brief, FlowDesign, NotationError } from '@quorum/judge/notation';
import {
  createReadback,
  getDepth,
  type ReadbackSection,
  type ReadbackSentence,
} from '@quorum/judge/readback';
import { type ReactNode, useMemo, useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';

interface ReadbackViewProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly errors: readonly NotationError[];
  /** Called with the line of the chosen sentence, or with undefined once none is chosen. */
  onHighlightLine(line: number | undefined): void;
}

/** Shows the design in the editor in plain English. Each sentence is a button that highlights its line. */
export default function ReadbackView({ brief, design, errors, onHighlightLine }: ReadbackViewProps) {
  const [mistake] = errors;
  const sections = useMemo(() => (mistake ? [] : createReadback(brief, design)), [brief, design, mistake]);
  // An edit makes new sentences, so it also clears the choice.
  const [chosen, setChosen] = useState<ReadbackSentence>();
  const choose = (sentence: ReadbackSentence | undefined) => {
    setChosen(sentence);
    onHighlightLine(sentence?.line);
  };
  return (
    <div className="readback panel stack">
      <p className="hint">
        {mistake
          ? 'Fix the marked mistakes to read your design in plain English.'
          : 'This is what your design does, right or wrong. Choose a sentence to see its line.'}
      </p>
      <ReadbackSections
        sections={sections}
        renderSentence={(sentence, content) => (
          <button
            type="button"
            aria-pressed={sentence === chosen}
            onClick={() => choose(sentence === chosen ? undefined : sentence)}
          >
            {content}
          </button>
        )}
      />
    </div>
  );
}

interface ReadbackSectionsProps {
  readonly sections: readonly ReadbackSection[];
  /** Wraps a sentence's number and text in one element. */
  renderSentence(sentence: ReadbackSentence, content: ReactNode): ReactNode;
}

/** It belongs in an element that has the class `readback`. */
export function ReadbackSections({ sections, renderSentence }: ReadbackSectionsProps) {
  return sections.map(({ title, sentences }, i) => (
    <section key={i}>
      <h2>
        <InlineCode text={title} />
      </h2>
      <ul>
        {sentences.map((sentence, j) => (
          <li key={j} style={{ marginInlineStart: `${getDepth(sentence) * 16}px` }}>
            {renderSentence(
              sentence,
              <>
                {sentence.step && <span className="number">{sentence.step}</span>}
                <span>
                  <InlineCode text={sentence.text} />
                </span>
              </>,
            )}
          </li>
        ))}
      </ul>
    </section>
  ));
}
