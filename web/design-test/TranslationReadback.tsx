import type { ReactNode } from 'react';
import type { TranslationReview } from '../../src/features/design/api.ts';
import { READBACK_EXPLANATION, TEST_SECTION_TITLES } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { ReadbackSections } from '../judge/ReadbackView.tsx';
import { UntestedList } from '../judge/UntestedList.tsx';

interface TranslationReadbackProps {
  readonly review: Extract<TranslationReview, { kind: 'readback' }>;
}

const renderSentence = (_sentence: unknown, content: ReactNode) => <div>{content}</div>;

export function TranslationReadback({
  review: { summary, sections, decisions, untested = [], remarks = [] },
}: TranslationReadbackProps) {
  return (
    <div className="readback stack">
      <p className="hint">{READBACK_EXPLANATION}</p>
      <ReadbackSections sections={summary.sections} renderSentence={renderSentence} />
      {untested.length > 0 && (
        <section>
          <h2>{TEST_SECTION_TITLES.untested}</h2>
          <UntestedList sentences={untested} />
        </section>
      )}
      <details>
        <summary>Full readback</summary>
        <div className="stack">
          <ReadbackSections sections={sections} renderSentence={renderSentence} />
          {remarks.length > 0 && <h2>{TEST_SECTION_TITLES.remarks}</h2>}
          {remarks.map((remark, i) => (
            <p key={i}>
              <q>{remark}</q>
            </p>
          ))}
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
