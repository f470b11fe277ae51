import './problems.css';
import { useId } from 'react';
import { Link, useParams } from 'wouter';
import type { SketchTask } from '../../src/features/interview/api.ts';
import { getSketchDraftName } from '../../src/lib/drafts.ts';
import { DraftNotices, DraftStatus } from '../components/DraftStatus.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { interviewApi } from '../interviews/api.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { ModelAnswerLink } from './Answer.tsx';
import { ForfeitLine, useForfeit } from './Forfeit.tsx';
import { Prose } from './Prose.tsx';

/** The first half of "sketch, then read". The model answer's page has the second. */
export default function SketchPage() {
  const { problem = '' } = useParams();
  const task = interviewApi.useQuery('mock/sketch', { problem });
  return task.data ? <Sketch {...task.data} /> : <PendingPage query={task} />;
}

function Sketch({ id, title, prompt, requirements, instructions }: SketchTask) {
  const draft = useSyncedDraft(getSketchDraftName(id));
  const forfeit = useForfeit({ problem: id, followUp: 0 });
  const notesId = useId();
  if (!forfeit.data) return <PendingPage query={forfeit} />;
  return (
    <Page title={title} description="Sketch, then read" className="sketch">
      <Markdown source={prompt} />
      <details>
        <summary>Requirements</summary>
        <Prose markdown={requirements} />
      </details>
      <Markdown source={instructions} />
      <div className="stack">
        <label htmlFor={notesId}>Your notes</label>
        <textarea
          id={notesId}
          rows={9}
          value={draft.text ?? ''}
          onChange={({ target }) => draft.setText(target.value)}
        />
        <p className="toolbar hint">
          <Link href={`/problems/${id}`}>Draw on the whiteboard instead</Link>
          <DraftStatus draft={draft} />
        </p>
        <DraftNotices draft={draft} />
        <ForfeitLine {...forfeit.data} />
        <div className="toolbar">
          <ModelAnswerLink problem={id} isRevealed />
          {forfeit.data.line && (
            <Link className="button" href={`/problems/${id}`}>
              Solve it first
            </Link>
          )}
        </div>
      </div>
    </Page>
  );
}
