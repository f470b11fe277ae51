import './problems.css';
import { useId } from 'react';
import { Link, useParams } from 'wouter';
import type { SketchTask } from '../../src/features/interview/api.ts';
import { getSketchDraftName } from '../../src/lib/drafts.ts';
import { interviewApi } from '../api/interviews.ts';
import { DraftNotices, DraftStatus } from '../components/DraftStatus.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { TestDesignButton } from '../design-test/TestDesignButton.tsx';
import { DraftBoard } from '../drawing/DraftBoard.tsx';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { Prose } from './Prose.tsx';

/** The first half of "sketch, then read". `ComparisonPage` is the second. */
export default function SketchPage() {
  const { problem = '' } = useParams();
  const task = interviewApi.useQuery('mock/sketch', { problem });
  return task.data ? <Sketch {...task.data} /> : <PendingPage query={task} />;
}

function Sketch({ id, title, prompt, requirements, instructions, translationNotice }: SketchTask) {
  const draft = useSyncedDraft(getSketchDraftName(id));
  const notesId = useId();
  async function startTest() {
    // The server tests its own copy, which would otherwise lack the latest edits.
    if (!(await draft.save()))
      throw new Error('Your sketch couldn’t be saved to your account, so it wasn’t tested. Try again.');
    return interviewApi.call('mock/test-sketch', { problem: id });
  }
  return (
    <Page title={title} description="Sketch, then read" className="sketch">
      <div className="stack">
        <Markdown source={prompt} />
        <details>
          <summary>Requirements</summary>
          <Prose markdown={requirements} />
        </details>
        <Markdown source={instructions} />
      </div>
      <div className="sketch-board">
        <DraftNotices draft={draft} />
        <div className="frame">
          <DraftBoard draft={draft} />
        </div>
      </div>
      <div className="stack">
        <label htmlFor={notesId}>Your notes</label>
        <textarea
          id={notesId}
          rows={5}
          disabled={!draft.isLoaded}
          value={draft.text ?? ''}
          onChange={({ target }) => draft.setText(target.value)}
        />
        <TestDesignButton notice={translationNotice} origin="sketch" isPrimary onStart={startTest}>
          <Link className="button" href={`/problems/${id}/comparison`}>
            Read the model answer
          </Link>
          <span className="hint">
            <DraftStatus draft={draft} />
          </span>
        </TestDesignButton>
      </div>
    </Page>
  );
}
