import { TriangleAlert } from 'lucide-react';
import { type SubmitEvent, useState } from 'react';
import type { PastedReplyResult } from '../../src/features/design/api.ts';
import { MAX_PASTED_REPLY_LENGTH } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useDraft } from '../lib/drafts.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useTestActivity } from './activity.ts';
import { CopyButton } from './CopyButton.tsx';

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' });

/** Hands out a test's prompt for any chatbot, and takes its reply back. */
export function ChatbotSteps({ id }: { readonly id: number }) {
  const prompt = designApi.useQuery('design/test-prompt', { id }, LOAD_ONCE);
  const { isPromptCopied } = useTestActivity(id);
  const [reply = '', setReply] = useDraft(`test-reply/${id}`);
  const [result, setResult] = useState<PastedReplyResult>();
  const { run, isBusy, error } = usePendingAction<void>(async () => {
    setResult(undefined);
    const checked = await designApi.callSlow('design/paste-reply', { id, reply });
    setResult(checked);
    if (!checked.test) return;
    await designApi.setQueryData('design/test', { id }, checked.test);
    if (checked.test.isComplete) setReply(undefined);
  });
  function submit(event: SubmitEvent) {
    event.preventDefault();
    void run();
  }
  const failure = error ?? result?.test?.failure;
  return (
    <section className="card stack">
      <h2>Ask any chatbot</h2>
      <p>
        {isPromptCopied ? <strong>The prompt is copied.</strong> : 'Copy the prompt.'} Paste it into a new
        chat, and bring the reply back here. The prompt has your words, so they go to whichever chatbot you
        choose.
      </p>
      {prompt.data ? (
        <CopyButton name="the prompt" text={prompt.data.prompt} isPrimary={!isPromptCopied && !reply} />
      ) : (
        <LoadingOrError error={prompt.error} onRetry={() => prompt.mutate()} />
      )}
      <form className="stack" onSubmit={submit}>
        <label className="stack">
          The chatbot’s reply
          <textarea
            rows={5}
            required
            spellCheck={false}
            readOnly={isBusy}
            ref={refuseExcessLength(reply.length, MAX_PASTED_REPLY_LENGTH)}
            value={reply}
            onChange={({ target }) => setReply(target.value)}
          />
        </label>
        {failure !== undefined && <ErrorMessage error={failure} />}
        {result && !result.test && (
          <div ref={reveal} className="callout warning">
            <TriangleAlert />
            <div className="stack">
              <p role="alert">
                {result.cause} To have it fixed, send the correction to the chatbot, and paste its new reply
                in place of this one.
              </p>
              <CopyButton name="the correction" text={result.correction} />
            </div>
          </div>
        )}
        <div className="toolbar">
          <button
            type="submit"
            className={isPromptCopied || reply ? 'primary' : undefined}
            aria-busy={isBusy}
          >
            {isBusy ? 'Testing…' : 'Test this reply'}
          </button>
        </div>
      </form>
    </section>
  );
}
