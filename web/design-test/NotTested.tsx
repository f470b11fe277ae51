import { capitalize, joinWithAnd } from '@quorum/util';
import { CircleDashed } from 'lucide-react';
import type { TestRun } from '../../src/features/design/api.ts';
import { TEST_SECTION_TITLES } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { UntestedList } from '../judge/UntestedList.tsx';

/** Everything that a run leaves open: the sentences that it left out, what it assumed, and what the judge never tests. */
export function NotTested({ run: { untested, assumptions, remarks, notJudged } }: { readonly run: TestRun }) {
  return (
    <section className="card stack not-tested">
      <h2>
        <CircleDashed /> {TEST_SECTION_TITLES.untested}
      </h2>
      {untested.length > 0 ? (
        <UntestedList sentences={untested} />
      ) : (
        <p>No sentence was left out or altered.</p>
      )}
      {assumptions.length > 0 && (
        <>
          <h3>{TEST_SECTION_TITLES.assumptions}</h3>
          <ul>
            {assumptions.map(({ text, question }, i) => (
              <li key={i}>
                <InlineCode text={text} /> <InlineCode text={question} />
              </li>
            ))}
          </ul>
        </>
      )}
      {remarks.length > 0 && (
        <>
          <h3>{TEST_SECTION_TITLES.remarks}</h3>
          <ul>
            {remarks.map((remark, i) => (
              <li key={i}>
                <q>{remark}</q>
              </li>
            ))}
          </ul>
        </>
      )}
      {notJudged.length > 0 && (
        <>
          <h3>{TEST_SECTION_TITLES.notJudged}</h3>
          <p>
            <InlineCode text={`${capitalize(joinWithAnd(notJudged))}.`} />
          </p>
        </>
      )}
    </section>
  );
}
