import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { PROSE_ADVICE, SKETCH_INSTEAD_LABEL } from '../../src/features/design/browser.ts';
import { DescribeButton } from '../design-test/DescribeButton.tsx';

interface ProseOptionsProps {
  readonly judged: JudgedProblemDetails;
  /** The sentences in the editor. */
  readonly prose: string;
}

/** The ways to practice a problem in words. */
export function ProseOptions({ judged, prose }: ProseOptionsProps) {
  const { problem, isTutorial, own } = judged;
  return (
    <>
      <DescribeButton judged={judged} prose={prose} />
      {!isTutorial && !own && (
        <Link className="button" href={`/problems/${problem}/sketch`}>
          {SKETCH_INSTEAD_LABEL}
        </Link>
      )}
      <span>{PROSE_ADVICE}</span>
    </>
  );
}
