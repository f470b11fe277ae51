import './design-test.css';
import { type SubmitEvent, useState } from 'react';
import { useLocation } from 'wouter';
import { MAX_WORDS_LENGTH, TEST_DESIGN_LABEL } from '../../src/features/design/browser.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { useDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { beginTest } from './activity.ts';
import { formatTestUrl, type TestOrigin } from './paths.ts';
import { CHATBOT_NOTICE } from './TestDesignButton.tsx';

interface WordsDialogProps {
  /** It may have inline code in backticks. */
  readonly prompt: string;
  readonly draftName: string;
  /** What the box has until the member changes it. */
  readonly defaultText?: string;
  readonly submitLabel: string;
  /** Says where the words are sent. It is absent if the server has no language model. */
  readonly notice: string | undefined;
  readonly origin?: TestOrigin;
  /** Saves the words as a test. */
  onStart(text: string): Promise<{ readonly id: number }>;
  onClose(): void;
}

/** Takes a description or an answer, and tests it. It is kept as a draft, so closing the dialog to reread loses nothing. */
export function WordsDialog(props: WordsDialogProps) {
  const { prompt, draftName, defaultText = '', submitLabel, notice, origin, onStart, onClose } = props;
  const [, navigate] = useLocation();
  const [text = defaultText, setText] = useDraft(draftName);
  const [sentText, setSentText] = useState<string>();
  const { run, isBusy, error } = usePendingAction<void>(async () => {
    setSentText(text);
    const { id } = await onStart(text);
    await beginTest(id, notice);
    onClose();
    setText(undefined);
    navigate(formatTestUrl(id, origin));
  });
  function submit(event: SubmitEvent) {
    event.preventDefault();
    void run();
  }
  return (
    <Dialog title={TEST_DESIGN_LABEL} className="design-words" hasUnsavedInput={false} onClose={onClose}>
      <form className="stack" onSubmit={submit}>
        <label className="stack">
          <span>
            <InlineCode text={prompt} />
          </span>
          <textarea
            rows={8}
            dir="auto"
            required
            readOnly={isBusy}
            ref={refuseExcessLength(text.length, MAX_WORDS_LENGTH)}
            value={text}
            onChange={({ target }) => setText(target.value)}
          />
        </label>
        <p className="hint">
          <InlineCode text={notice ?? CHATBOT_NOTICE} />
        </p>
        {error !== undefined && text === sentText && <ErrorMessage error={error} />}
        <div className="toolbar">
          <button type="submit" className="primary" aria-busy={isBusy}>
            {submitLabel}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
