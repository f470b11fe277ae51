import { type SubmitEvent, useState } from 'react';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { MAX_REPORT_NOTE_LENGTH, REPORT_REASONS } from '../../src/features/practice/browser.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { showToast } from '../components/Toasts.tsx';
import { quizApi } from './api.ts';

interface ReportDialogProps {
  readonly item: QuizItemRef;
  onClose(): void;
  /** Called if the learner chose to hide the question. */
  onHidden(): void;
}

export function ReportDialog({ item, onClose, onHidden }: ReportDialogProps) {
  const [error, setError] = useState<unknown>();
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const report = {
      reason: String(form.get('reason')),
      note: String(form.get('note')),
      isSetAside: form.has('hide'),
    };
    quizApi.call('quiz/report', { ...item, ...report }).then(({ confirmation }) => {
      showToast(confirmation.replace('`/settings`', 'your settings in Chat'));
      onClose();
      if (report.isSetAside) onHidden();
    }, setError);
  };
  return (
    <Dialog title="Report this question" onClose={onClose}>
      <form className="stack" onSubmit={submit}>
        <label className="stack">
          What’s the problem?
          <select name="reason">
            {REPORT_REASONS.map(({ value, label }) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <label className="stack">
          What should it say? Include a source if you have one.
          <textarea name="note" maxLength={MAX_REPORT_NOTE_LENGTH} />
        </label>
        <label className="toolbar">
          <input type="checkbox" name="hide" /> Don’t show me this question again
        </label>
        {error !== undefined && <ErrorMessage error={error} />}
        <div className="toolbar">
          <button type="submit" className="primary">
            Send report
          </button>
        </div>
      </form>
    </Dialog>
  );
}
