import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { explainDescribing, SKETCH_INSTEAD_LABEL } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { useHasServer } from '../lib/session.ts';

/** The ways to practice a problem in words. The static demo has neither sketches nor a model. */
export function ProseOptions({ judged }: { readonly judged: JudgedProblemDetails }) {
  const { problem, isTutorial, own, translationNotice } = judged;
  if (!useHasServer()) return null;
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
