import { Check, CircleHelp, X } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ArticleSection } from '../../src/features/course/api.ts';
import { Markdown } from '../components/Markdown.tsx';
import { useDraft } from '../lib/drafts.ts';

type SelfCheckProps = NonNullable<ArticleSection['selfCheck']> & {
  /** Identifies the self-check, whose grade is remembered in the browser. */
  readonly name: string;
  onReread(): void;
};

/** An open question with a model answer. It has no key to grade against, so readers grade themselves, for no points. */
export function SelfCheck({ question, answer, name, onReread }: SelfCheckProps) {
  const [grade, setGrade] = useDraft(`self-check/${name}`);
  const [isRevealed, setRevealed] = useState(false);
  const answerElement = useRef<HTMLDivElement>(null);
  const reveal = () => {
    // The button disappears, so the focus moves to the answer, which must be rendered first.
    flushSync(() => setRevealed(true));
    answerElement.current?.focus({ preventScroll: true });
    answerElement.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div className="self-check">
      <h3>
        <CircleHelp /> Check yourself
      </h3>
      <Markdown source={question} />
      {isRevealed ? (
        <>
          <div ref={answerElement} className="answer" tabIndex={-1}>
            <Markdown source={answer} />
          </div>
          <div className="toolbar">
            <button type="button" aria-pressed={grade === 'right'} onClick={() => setGrade('right')}>
              <Check /> I got it
            </button>
            <button type="button" aria-pressed={grade === 'missed'} onClick={() => setGrade('missed')}>
              <X /> I missed it
            </button>
            {grade === 'missed' && (
              <button type="button" className="ghost" onClick={onReread}>
                Reread this section
              </button>
            )}
          </div>
        </>
      ) : (
        <div className="toolbar">
          <button type="button" onClick={reveal}>
            Show answer
          </button>
          <span className="hint">
            {grade
              ? `You ${grade === 'right' ? 'got' : 'missed'} it last time.`
              : 'Answer it in your head first.'}
          </span>
        </div>
      )}
    </div>
  );
}
