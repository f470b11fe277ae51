/** The ways to the saved designs. They appear only for someone who has any. */
import { Link } from 'wouter';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { useSavedDesigns } from './useSavedDesigns.ts';

export function SavedDesignsLink() {
  const { saved, draftNames } = useSavedDesigns();
  if (saved.length + draftNames.length === 0) return null;
  return (
    <Link href="/designs" className="button">
      Your saved designs
    </Link>
  );
}

/** Links to the draft that a problem's page kept before it had a judge. */
export function EarlierDraftNotice({ problemId }: { readonly problemId: string }) {
  const draft = useSyncedDraft(`problem/${problemId}`);
  if (draft.text === undefined) return null;
  return (
    <div className="callout info">
      <p>
        You have a draft for this problem from before it had a judge.{' '}
        <Link href={`/designs?problem=${problemId}`}>Read or download it</Link>
      </p>
    </div>
  );
}
