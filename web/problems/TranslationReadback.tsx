import type { ReactNode } from 'react';
import type { TranslationReview } from '../../src/features/design/api.ts';
import { READBACK_EXPLANATION } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { ReadbackSections } from '../judge/ReadbackView.tsx';

interface TranslationReadbackProps {
  readonly review: Extract<TranslationReview, { kind: 'readback' }>;
}

const renderSentence = (_sentence: unknown, content: ReactNode) => <div>{content}</div>;

export default function TranslationReadback({
  review: { summary, sections, decisions },
}: TranslationReadbackProps) {
  return (
    <div className="readback stack">
      <p className="hint">{READBACK_EXPLANATION}</p>
      <ReadbackSections sections={summary.sections} renderSentence={renderSentence} />
      <details>
        <summary>Full readback</summary>
        <div className="stack">
          <ReadbackSections sections={sections} renderSentence={renderSentence} />
          {decisions.length > 0 && <h2>Your words</h2>}
          {decisions.map(({ question, quotes }, i) => (
            <div key={i}>
              <p className="hint">
                <InlineCode text={question} />
              </p>
              <p>{quotes.map((quote) => `“${quote}”`).join(' ')}</p>
            </div>
          ))}
        </div>
      </details>
    </div>
  );
}
