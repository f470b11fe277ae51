import { formatThousands } from '@quorum/util';
import { kebabCase, sumBy } from 'es-toolkit';
import { Download, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { AccountApi } from '../../src/features/account/api.ts';
import { DRAFT_LIMITS, type DraftSummary } from '../../src/lib/drafts.ts';
import { ALWAYS_RELOAD, createApiClient } from '../lib/api.ts';
import { downloadFile } from '../lib/download.ts';
import { deleteVersion, flushDrafts, savePendingDrafts } from '../lib/draft-sync.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useSession } from '../lib/session.ts';
import { ConfirmDialog } from './ConfirmDialog.tsx';
import { Dialog } from './Dialog.tsx';
import { ErrorMessage } from './ErrorMessage.tsx';
import { IconButton } from './IconButton.tsx';
import { LoadingOrError } from './Page.tsx';
import { LocalTime } from './RichText.tsx';

const accountApi = createApiClient<AccountApi>();

/** Opens the list of the account's drafts, in which the user makes room by downloading and deleting some. */
export function ManageDraftsButton() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Manage drafts
      </button>
      {isOpen && (
        <Dialog title="Your drafts" className="draft-list" onClose={() => setOpen(false)}>
          <DraftList />
        </Dialog>
      )}
    </>
  );
}

async function downloadDraft({ name, version }: DraftSummary): Promise<void> {
  const { versions } = await accountApi.call('settings/draft', { name });
  const draft = versions.find((one) => one.version === version);
  if (!draft) throw new Error('That draft has just changed. Try again.');
  const { text = '', whiteboard } = draft;
  const [extension, content] = whiteboard
    ? ['json', JSON.stringify({ text, whiteboard }, null, 2)]
    : ['txt', text];
  downloadFile(`${kebabCase(name)}.${extension}`, new Blob([content]));
}

function DraftList() {
  const userId = useSession().me.id;
  const query = accountApi.useQuery('settings/drafts', {}, ALWAYS_RELOAD);
  const [deleting, setDeleting] = useState<DraftSummary>();
  const { run, error } = usePendingAction((action: () => Promise<void>) =>
    action().finally(() => void query.mutate()),
  );
  async function remove({ name, version }: DraftSummary) {
    await deleteVersion({ userId, name }, version);
    // A draft that was refused may fit now.
    savePendingDrafts(userId);
    await flushDrafts();
  }
  if (!query.data) return <LoadingOrError error={query.error} onRetry={() => query.mutate()} />;
  const { drafts } = query.data;
  return (
    <div className="stack">
      <p className="hint">
        You have {drafts.length} of {DRAFT_LIMITS.versionsPerLearner} drafts, with{' '}
        {formatThousands(sumBy(drafts, ({ size }) => size))} of{' '}
        {formatThousands(DRAFT_LIMITS.lengthPerLearner)} characters. The oldest come first.
      </p>
      {error !== undefined && <ErrorMessage error={error} />}
      <ul>
        {drafts.map((draft) => (
          <li key={`${draft.name} ${draft.version}`}>
            <div>
              {draft.name}
              <p className="hint">
                <LocalTime epochMs={draft.savedAt} /> · {formatThousands(draft.size)} characters
              </p>
            </div>
            <IconButton
              icon={Download}
              label={`Download ${draft.name}`}
              onClick={() => run(() => downloadDraft(draft))}
            />
            <IconButton icon={Trash2} label={`Delete ${draft.name}`} onClick={() => setDeleting(draft)} />
          </li>
        ))}
      </ul>
      {deleting && (
        <ConfirmDialog
          title="Delete this draft?"
          confirmLabel="Delete draft"
          onConfirm={() => run(() => remove(deleting))}
          onClose={() => setDeleting(undefined)}
        >
          This deletes the draft {deleting.name}, and can’t be undone. Whatever you submitted is kept.
        </ConfirmDialog>
      )}
    </div>
  );
}
