import type { SubmitEvent } from 'react';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { MAX_REPORT_NOTE_LENGTH, REPORT_REASONS } from '../../src/features/practice/browser.ts';
import { quizApi } from '../api/quiz.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { useJsonDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { showToast } from '../lib/toasts.ts';

interface ReportDialogProps {
  readonly item: QuizItemRef;
  onClose(): void;
  /** Called if the learner chose to hide the question. */
  onHidden(): void;
}

const EMPTY_REPORT = { reason: String(REPORT_REASONS[0]?.value), note: '', isSetAside: false };

const isReport = ({ note }: typeof EMPTY_REPORT): boolean => typeof note === 'string';

export function ReportDialog({ item, onClose, onHidden }: ReportDialogProps) {
  const [draft, setDraft] = useJsonDraft(`report/${item.sessionId}/${item.position}`, isReport);
  const report = draft ?? EMPTY_REPORT;
  const { run, isBusy, error } = usePendingAction<void>(async () => {
    const { confirmation } = await quizApi.call('quiz/report', { ...item, ...report });
    showToast(confirmation.replace('`/settings`', 'your settings in Chat'));
    setDraft(undefined);
    onClose();
    if (report.isSetAside) onHidden();
  });
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run();
  };
  return (
    <Dialog title="Report this question" hasUnsavedInput={false} onClose={onClose}>
      <form className="stack" onSubmit={submit}>
        <label className="stack">
          What’s the problem?
          <select
            value={report.reason}
            onChange={({ target }) => setDraft({ ...report, reason: target.value })}
          >
            {REPORT_REASONS.map(({ value, label }) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <label className="stack">
          What should it say? Include a source if you have one.
          <textarea
            ref={refuseExcessLength(report.note.length, MAX_REPORT_NOTE_LENGTH)}
            readOnly={isBusy}
            value={report.note}
            onChange={({ target }) => setDraft({ ...report, note: target.value })}
          />
        </label>
        <label className="toolbar">
          <input
            type="checkbox"
            checked={report.isSetAside}
            onChange={({ target }) => setDraft({ ...report, isSetAside: target.checked })}
          />{' '}
          Don’t show me this question again
        </label>
        {error !== undefined && <ErrorMessage error={error} />}
        <div className="toolbar">
          <button type="submit" className="primary" aria-busy={isBusy}>
            Send report
          </button>
        </div>
      </form>
    </Dialog>
  );
}
