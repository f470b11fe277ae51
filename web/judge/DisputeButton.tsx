import { Flag } from 'lucide-react';
import { type SubmitEvent, useState } from 'react';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { MAX_DISPUTE_NOTE_LENGTH } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { useDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { usePendingAction } from '../lib/pending-action.ts';

interface DisputeButtonProps {
  /** One of the user's own submissions. */
  readonly submission: Pick<DesignSubmission, 'id' | 'isDisputed'>;
  /** Called to reload the submission. */
  onDisputed(submission: DesignSubmission): void;
}

export function DisputeButton({ submission: { id, isDisputed }, onDisputed }: DisputeButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  const [note = '', setNote] = useDraft(`dispute/${id}`);
  const { run, isBusy, error } = usePendingAction<void>(async () => {
    const { submission } = await designApi.call('design/dispute', { id, note });
    setNote(undefined);
    setIsOpen(false);
    onDisputed(submission);
  });
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run();
  };
  if (isDisputed)
    return (
      <span className="badge warning">
        <Flag /> Disputed
      </span>
    );
  return (
    <>
      <button type="button" className="ghost" onClick={() => setIsOpen(true)}>
        <Flag /> Dispute this verdict
      </button>
      {isOpen && (
        <Dialog title="Dispute this verdict" hasUnsavedInput={false} onClose={() => setIsOpen(false)}>
          <form className="stack" onSubmit={submit}>
            <p>
              This saves your design and its verdict for the person who runs this server to review. In an
              interview, it also marks the verdict as disputed in your debrief.
            </p>
            <label className="stack">
              Why is the verdict wrong? (optional)
              <textarea
                ref={refuseExcessLength(note.length, MAX_DISPUTE_NOTE_LENGTH)}
                rows={4}
                readOnly={isBusy}
                value={note}
                onChange={({ target }) => setNote(target.value)}
              />
            </label>
            {error !== undefined && <ErrorMessage error={error} />}
            <div className="toolbar">
              <button type="submit" className="primary" aria-busy={isBusy}>
                Send dispute
              </button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
