import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { explainDescribing, SKETCH_INSTEAD_LABEL } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';

/** The ways to practice a problem in words. */
export function ProseOptions({ judged }: { readonly judged: JudgedProblemDetails }) {
  const { problem, isTutorial, own, translationNotice } = judged;
  return (
    <>
      {!isTutorial && !own && (
        <Link className="button" href={`/problems/${problem}/sketch`}>
          {SKETCH_INSTEAD_LABEL}
        </Link>
      )}
      <span>
        <InlineCode text={explainDescribing(Boolean(translationNotice))} />
      </span>
    </>
  );
}
