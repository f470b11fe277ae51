import { Pencil } from 'lucide-react';
import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { UNPROVEN_EXPLANATION } from '../../src/features/design/browser.ts';
import { OwnProblemBadge } from '../components/Badges.tsx';
import { getEditorPath } from './paths.ts';
import { useProblemDraft } from './useProblemDraft.ts';

/** Stands in for the difficulty and the status of a problem that a user wrote. */
export function OwnProblemNotes({ problem, own }: Required<Pick<JudgedProblemDetails, 'problem' | 'own'>>) {
  const draft = useProblemDraft(problem);
  return (
    <>
      <div className="toolbar">
        <OwnProblemBadge state={own.isProven ? 'proven' : 'unproven'} />
        <EditProblemLink id={problem} />
      </div>
      {draft.exists && (
        <p className="callout warning">
          You have edited this problem. The judge uses your edits once you save them.
        </p>
      )}
      {!own.isProven && <p className="hint">{UNPROVEN_EXPLANATION}</p>}
    </>
  );
}

export function EditProblemLink({ id }: { readonly id: string }) {
  return (
    <Link href={getEditorPath(id)} className="button">
      <Pencil /> Edit the problem
    </Link>
  );
}
