import { FolderOpen } from 'lucide-react';
import { useState } from 'react';
import { Link, useParams, useSearchParams } from 'wouter';
import { STARTER_DESIGN_TEXT } from '../../src/design/browser.ts';
import { Dialog } from '../components/Dialog.tsx';
import { DraftNotices, DraftStatus } from '../components/DraftStatus.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading, PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { designApi } from './api.ts';
import { DesignWorkspace } from './DesignWorkspace.tsx';
import { getSandboxDraftName } from './problem-draft.ts';
import { ResetDesignButton } from './ResetDesignButton.tsx';

/**
 * `/designs` is a scratch workspace, and `/designs/<id>` opens a saved or reference design. `/designs?problem=<id>` opens
 * the draft that a problem's page kept before it had a judge.
 */
export default function DesignPage() {
  const { design: id } = useParams<{ design?: string }>();
  const query = designApi.useQuery('design/open', id ? { id } : null, { revalidateOnFocus: false });
  const problemId = useSearchParams()[0].get('problem');
  if (!id && problemId) {
    const name = getSandboxDraftName(problemId);
    return <DesignEditor key={name} storageKey={name} draftName={name} originalText={STARTER_DESIGN_TEXT} />;
  }
  if (!id) return <DesignEditor storageKey="scratch" originalText={STARTER_DESIGN_TEXT} />;
  if (!query.data) return <PendingPage query={query} />;
  const { text, faults } = query.data;
  return (
    <DesignEditor
      key={id}
      storageKey={`saved/${id}`}
      originalText={text}
      replayDesignId={faults.length > 0 ? id : undefined}
    />
  );
}

interface DesignEditorProps {
  readonly storageKey: string;
  /** The default is derived from `storageKey`. */
  readonly draftName?: string;
  /** A saved design never changes, so edits go into a draft. */
  readonly originalText: string;
  readonly replayDesignId?: string;
}

function DesignEditor({
  storageKey,
  draftName = `design/${storageKey}`,
  originalText,
  replayDesignId,
}: DesignEditorProps) {
  const draft = useSyncedDraft(draftName);
  const [isListOpen, setIsListOpen] = useState(false);
  useDocumentTitle('Design lab');
  return (
    <>
      <h1 className="sr-only">Design lab</h1>
      <DesignWorkspace
        text={draft.text ?? originalText}
        onChange={draft.setText}
        whiteboard={draft.whiteboard}
        notices={<DraftNotices draft={draft} />}
        storageKey={storageKey}
        replayDesignId={replayDesignId}
        actions={
          <>
            <span className="hint label">
              <DraftStatus draft={draft} />
            </span>
            {draft.exists && (
              <ResetDesignButton
                description="This discards your edits and notes, and restores the original design."
                onReset={draft.clear}
              />
            )}
            <button type="button" onClick={() => setIsListOpen(true)}>
              <FolderOpen />
              <span className="label">Open</span>
            </button>
          </>
        }
      />
      {isListOpen && <DesignListDialog onClose={() => setIsListOpen(false)} />}
    </>
  );
}

function DesignListDialog({ onClose }: { onClose(): void }) {
  const { data, error, mutate } = designApi.useQuery('design/list', {}, ALWAYS_RELOAD);
  return (
    <Dialog title="Open a design" className="design-list" onClose={onClose}>
      {error && <ErrorMessage error={error} onRetry={mutate} />}
      {!data && !error && <Loading />}
      {data && (
        <div className="stack">
          <h3>My designs</h3>
          <ul>
            <li>
              <Link href="/designs" onClick={onClose}>
                Scratch design
              </Link>
            </li>
            {data.saved.map(({ id, title, ranAt }) => (
              <li key={id}>
                <Link href={`/designs/${id}`} onClick={onClose}>
                  {title}
                </Link>
                <span className="hint">
                  <LocalTime epochMs={ranAt} />
                </span>
              </li>
            ))}
          </ul>
          <p className="hint">A design is saved each time you run it, here or in chat.</p>
          <h3>Reference designs</h3>
          <p className="hint">
            Each first design misses its SLOs. Try to fix it before you open the working design.
          </p>
          <ul>
            {data.references.map(({ id, title }) => (
              <li key={id}>
                <Link href={`/designs/${id}`} onClick={onClose}>
                  {title}
                </Link>
                <Link
                  className="hint"
                  href={`/designs/${id}:working`}
                  aria-label={`Working design: ${title}`}
                  onClick={onClose}
                >
                  Working design
                </Link>
              </li>
            ))}
          </ul>
        </div>
      )}
    </Dialog>
  );
}
