import { findBug } from '@quorum/judge/bugs';
import type { Verdict } from '@quorum/judge/verdict';
import { Link } from 'wouter';

/** Names the bug behind a rejection, and links to the section that explains it. Without a known cause, it is empty. */
export function BugLink({ verdict }: { readonly verdict: Verdict }) {
  const bug = findBug(verdict);
  return (
    bug && (
      <p>
        <strong>{bug.name}.</strong> Read{' '}
        <Link href={`/learn/${bug.lesson}#${bug.section}`}>{bug.sectionTitle}</Link>.
      </p>
    )
  );
}
