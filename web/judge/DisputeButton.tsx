import { Flag } from 'lucide-react';
import { type SubmitEvent, useState } from 'react';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { MAX_DISPUTE_NOTE_LENGTH } from '../../src/features/design/browser.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { designApi } from '../design/api.ts';

interface DisputeButtonProps {
  /** One of the user's own submissions. */
  readonly submission: Pick<DesignSubmission, 'id' | 'isDisputed'>;
  /** Called to reload the submission. */
  onDisputed(): void;
}

export function DisputeButton({ submission: { id, isDisputed }, onDisputed }: DisputeButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  const [error, setError] = useState<unknown>();
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const note = String(new FormData(event.currentTarget).get('note'));
    designApi.call('design/dispute', { id, note }).then(() => {
      setIsOpen(false);
      onDisputed();
    }, setError);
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
        <Dialog title="Dispute this verdict" onClose={() => setIsOpen(false)}>
          <form className="stack" onSubmit={submit}>
            <p>
              This saves your design and its verdict for the person who runs this server to review. In an
              interview, it also marks the verdict as disputed in your debrief.
            </p>
            <label className="stack">
              Why is the verdict wrong? (optional)
              <textarea name="note" rows={4} maxLength={MAX_DISPUTE_NOTE_LENGTH} />
            </label>
            {error !== undefined && <ErrorMessage error={error} />}
            <div className="toolbar">
              <button type="submit" className="primary">
                Send dispute
              </button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
