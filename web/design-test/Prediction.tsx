import type { SubmitEvent } from 'react';
import { MAX_WORDS_LENGTH, PREDICTION_TITLE } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { WithoutLinks } from '../components/RichText.tsx';
import { useDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { usePendingAction } from '../lib/pending-action.ts';

/** Asks what happens in the failing scenario, as an interviewer would, before the proof is shown. */
export function Prediction({ id, challenge }: { readonly id: number; readonly challenge: string }) {
  const [text = '', setText] = useDraft(`test-prediction/${id}`);
  const { run, isBusy, error } = usePendingAction(async (prediction: string) => {
    const test = await designApi.call('design/predict', { id, prediction });
    await designApi.setQueryData('design/test', { id }, test);
    setText(undefined);
  });
  function submit(event: SubmitEvent) {
    event.preventDefault();
    void run(text);
  }
  return (
    <form className="card stack" onSubmit={submit}>
      <h2>{PREDICTION_TITLE}</h2>
      <WithoutLinks>
        <Markdown source={challenge} />
      </WithoutLinks>
      <label className="stack">
        What happens?
        <textarea
          rows={3}
          dir="auto"
          required
          readOnly={isBusy}
          ref={refuseExcessLength(text.length, MAX_WORDS_LENGTH)}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      {error !== undefined && <ErrorMessage error={error} />}
      <div className="toolbar">
        <button type="submit" className="primary" aria-busy={isBusy}>
          Show the result
        </button>
        {/* Skipping would discard what the member has typed. */}
        <button type="button" disabled={text.trim() !== ''} onClick={() => run('')}>
          Skip
        </button>
      </div>
    </form>
  );
}
