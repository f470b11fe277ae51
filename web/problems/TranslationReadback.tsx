import type { TranslationReview } from '../../src/features/design/api.ts';
import { READBACK_EXPLANATION } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { ReadbackSections } from '../judge/ReadbackView.tsx';

interface TranslationReadbackProps {
  readonly review: Extract<TranslationReview, { kind: 'readback' }>;
}

export default function TranslationReadback({ review: { sections, decisions } }: TranslationReadbackProps) {
  return (
    <div className="readback stack">
      <p className="hint">{READBACK_EXPLANATION}</p>
      <ReadbackSections sections={sections} renderSentence={(_sentence, content) => <div>{content}</div>} />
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
  );
}
