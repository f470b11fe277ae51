import { MessageSquareText } from 'lucide-react';
import { lazy, type SubmitEvent, Suspense, useState } from 'react';
import type {
  JudgedProblemDetails,
  PendingTranslation,
  SubmissionDetails,
} from '../../src/features/design/api.ts';
import {
  CORRECTION_PROMPT,
  DESCRIPTION_PROMPT,
  MAX_DESCRIPTION_LENGTH,
  READBACK_TITLES,
  TRANSLATION_QUESTIONS_TITLE,
} from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { Loading } from '../components/Page.tsx';
import { useDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { usePendingAction } from '../lib/pending-action.ts';

const TranslationReadback = lazy(() => import('./TranslationReadback.tsx'));

interface DescribeDesignButtonProps {
  readonly judged: JudgedProblemDetails;
  onJudged(result: SubmissionDetails): Promise<void>;
}

/** Takes a design in words. They are kept as a draft, so closing the dialog to reread the problem loses nothing. */
export function DescribeDesignButton({ judged, onJudged }: DescribeDesignButtonProps) {
  const { problem, followUp, submissions, translationNotice } = judged;
  const isWide = useIsWideScreen();
  const [isOpen, setIsOpen] = useState(false);
  const [message = '', setMessage] = useDraft(`description/${problem}/${followUp ?? ''}`);
  const [continues, setContinues] = useState(submissions[0]?.origin === 'translated');
  const [pending, setPending] = useState<PendingTranslation>();
  const { run, isBusy, error } = usePendingAction((request: () => Promise<void>) => request());
  if (!translationNotice) return null;

  function describe(event: SubmitEvent) {
    event.preventDefault();
    void run(async () => {
      setPending(await designApi.callSlow('design/describe', { problem, followUp, message, continues }));
      setMessage(undefined);
      setContinues(true);
    });
  }
  const confirm = (id: number) =>
    run(async () => {
      const result = await designApi.callSlow('design/confirm', { id });
      setPending(undefined);
      setIsOpen(false);
      await onJudged(result);
    });
  function startOver() {
    setPending(undefined);
    setContinues(false);
  }

  const errorMessage = error !== undefined && <ErrorMessage error={error} />;
  const close = () => setIsOpen(false);
  // Each step has its own key, so that the focus moves to it.
  const dialog =
    pending?.review.kind === 'readback' ? (
      <Dialog
        key="readback"
        title={READBACK_TITLES[pending.review.summary.scope]}
        className="describe"
        onClose={close}
      >
        <Suspense fallback={<Loading />}>
          <div className="stack">
            <TranslationReadback review={pending.review} />
            {errorMessage}
            <div className="toolbar">
              <button type="button" className="primary" disabled={isBusy} onClick={() => confirm(pending.id)}>
                {isBusy ? 'Judging…' : 'Confirm'}
              </button>
              <button type="button" disabled={isBusy} onClick={() => setPending(undefined)}>
                Correct it
              </button>
            </div>
          </div>
        </Suspense>
      </Dialog>
    ) : (
      <Dialog
        key={pending?.id}
        title="Describe your design"
        className="describe"
        hasUnsavedInput={false}
        onClose={close}
      >
        <form className="stack" onSubmit={describe}>
          {pending && (
            <div role="status">
              <strong>{TRANSLATION_QUESTIONS_TITLE}</strong>
              <ul className="questions">
                {pending.review.questions.map((question) => (
                  <li key={question}>
                    <InlineCode text={question} />
                  </li>
                ))}
              </ul>
            </div>
          )}
          <label className="stack">
            {pending ? 'Your answer' : continues ? CORRECTION_PROMPT : DESCRIPTION_PROMPT}
            <textarea
              rows={8}
              required
              readOnly={isBusy}
              ref={refuseExcessLength(message.length, MAX_DESCRIPTION_LENGTH)}
              value={message}
              onChange={(event) => setMessage(event.target.value)}
            />
          </label>
          <p className="hint">
            <InlineCode text={translationNotice} />
          </p>
          {errorMessage}
          <div className="toolbar">
            <button type="submit" className="primary" disabled={isBusy}>
              {isBusy ? 'Writing it down…' : 'Read it back'}
            </button>
            {continues && (
              <button type="button" disabled={isBusy} onClick={startOver}>
                Start over
              </button>
            )}
          </div>
        </form>
      </Dialog>
    );
  return (
    <>
      {isWide ? (
        <button type="button" onClick={() => setIsOpen(true)}>
          <MessageSquareText /> Describe in words
        </button>
      ) : (
        <IconButton icon={MessageSquareText} label="Describe in words" onClick={() => setIsOpen(true)} />
      )}
      {isOpen && dialog}
    </>
  );
}
