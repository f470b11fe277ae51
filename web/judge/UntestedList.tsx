import './untested.css';
import type { UntestedSentence } from '../../src/features/design/api.ts';
import { explainUntested } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';

/** The member's sentences that a translation left out or altered. */
export function UntestedList({ sentences }: { readonly sentences: readonly UntestedSentence[] }) {
  return (
    <ul className="untested-list">
      {sentences.map((sentence, i) => (
        <li key={i}>
          <q>{sentence.words}</q> <InlineCode text={explainUntested(sentence)} />
        </li>
      ))}
    </ul>
  );
}
