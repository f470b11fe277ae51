import { useState } from 'react';
import useSWR from 'swr';
import type { DebriefRef, Passage } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useDraft } from '../lib/drafts.ts';
import { usePendingAction } from '../lib/pending-action.ts';

/** Lets a candidate ask the language model about their finished round. It renders nothing if there is no model to ask. */
export function AskAboutInterview({ round }: { readonly round: DebriefRef }) {
  const notice = interviewApi.useQuery('mock/debrief', round, LOAD_ONCE).data?.askNotice;
  const [isOpen, setOpen] = useState(false);
  const roundKey = 'roundId' in round ? `behavioral:${round.roundId}` : round.interviewId;
  const [draft = '', setDraft] = useDraft(`room/${roundKey}/question`);
  // The server doesn't keep the answers, so the cache holds them while the user looks at the transcript.
  const { data: answers = [], mutate } = useSWR<(Passage & { question: string })[]>(['answers', round], null);
  const { run, isBusy, error } = usePendingAction(async (question: string) => {
    const answer = await interviewApi.callSlow('mock/ask-about', { ...round, question });
    await mutate((earlier = []) => [...earlier, { ...answer, question }]);
    setDraft(undefined);
  });
  if (!notice) return null;
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Ask about this interview
      </button>
      {isOpen && (
        <Dialog title="Ask about this interview" hasUnsavedInput={false} onClose={() => setOpen(false)}>
          <div className="stack">
            <p className="hint">
              <Markdown source={notice} isInline />
            </p>
            <div className="stack" role="log">
              {answers.map(({ question, text, label }, index) => (
                <div key={index} className="card stack">
                  <strong className="prose">{question}</strong>
                  <Markdown source={text} />
                  <p className="hint">{label}</p>
                </div>
              ))}
            </div>
            <label htmlFor="interview-question">Your question</label>
            <textarea
              id="interview-question"
              rows={3}
              value={draft}
              readOnly={isBusy}
              onChange={({ target }) => setDraft(target.value || undefined)}
            />
            {error !== undefined && <ErrorMessage error={error} />}
            <div className="toolbar">
              <button type="button" className="primary" aria-busy={isBusy} onClick={() => run(draft)}>
                Ask
              </button>
              <span className="hint" role="status">
                {isBusy ? 'The language model is answering…' : 'It doesn’t see your earlier questions.'}
              </span>
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
