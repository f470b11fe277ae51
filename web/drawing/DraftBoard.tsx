import { Loading } from '../components/Page.tsx';
import type { SyncedDraft } from '../lib/synced-drafts.ts';
import { DrawingBoard } from './DrawingBoard.tsx';

/** The whiteboard of a draft. It waits for the account's copy, because drawing on an older one would cause a conflict. */
export function DraftBoard({ draft }: { readonly draft: SyncedDraft }) {
  if (!draft.isLoaded) return <Loading />;
  return <DrawingBoard label="Whiteboard" drawing={draft.drawing} onChange={draft.setDrawing} />;
}
