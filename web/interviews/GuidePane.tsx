import { Lock } from 'lucide-react';
import { useState } from 'react';
import type { GuideCue, InterviewerGuide, InterviewRoom } from '../../src/features/interview/api.ts';
import { ActionButton } from '../chat/MessageBlock.tsx';
import { ErrorMessage, getErrorText } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { showToast } from '../components/Toasts.tsx';
import { pollEvery } from '../lib/api.ts';
import { interviewApi } from './api.ts';
import { MoveButton } from './MoveButton.tsx';

interface GuidePaneProps {
  readonly room: InterviewRoom;
  readonly pollIntervalMs: number;
}

function PrepSheet({ interviewId }: { readonly interviewId: number }) {
  const { data, error } = interviewApi.useQuery('mock/sheet', { interviewId });
  if (!data) return error ? <ErrorMessage error={error} /> : <Loading />;
  return data.pages.map(({ title, paragraphs }) => (
    <section key={title}>
      <h3>{title}</h3>
      <Markdown source={paragraphs.join('\n\n')} />
    </section>
  ));
}

/** The private guide to the current question or a chosen one, for interviewers and observers. */
export function GuidePane({
  room: { id: interviewId, problemId, checklist },
  pollIntervalMs,
}: GuidePaneProps) {
  const [chosenTopic, setChosenTopic] = useState<string>();
  const [isSheetOpen, setSheetOpen] = useState(false);
  const {
    data: guide,
    error,
    mutate,
  } = interviewApi.useQuery('mock/guide', { interviewId, topic: chosenTopic }, pollEvery(pollIntervalMs));
  if (!guide) return error ? <ErrorMessage error={error} /> : <Loading />;
  const { topic, title, alert, script, canLead, points, canMissRest, canTick, notes, facts, next } = guide;

  const tick = (isHeard: boolean, index?: number) =>
    mutate(interviewApi.call('mock/tick', { interviewId, topic, index, isHeard }), {
      optimisticData: {
        ...guide,
        points: points.map((point, i) => (i === index ? { ...point, isHeard, isMissed: false } : point)),
      } satisfies InterviewerGuide,
    }).catch((reason) => showToast(getErrorText(reason)));
  const missedCount = points.filter(({ isMissed }) => isMissed).length;

  async function post(cueId: string) {
    const { notice } = await interviewApi
      .call('mock/cue', { interviewId, cueId })
      .catch((reason) => ({ notice: getErrorText(reason) }));
    if (notice) showToast(notice);
    await mutate();
  }
  const renderCue = (cue: GuideCue) => (
    <div key={cue.id} className="cue">
      <Markdown source={`**${cue.title}:** ${cue.text}`} />
      {canLead && (
        <div className="toolbar">
          <ActionButton disabled={cue.isPosted} onActivate={() => post(cue.id)}>
            {cue.isPosted ? '✓ Posted' : cue.label}
          </ActionButton>
          {cue.dismissals?.map(({ reason, label }) => (
            <MoveButton
              key={reason}
              className="ghost"
              move={{ interviewId, type: 'dismiss-pushback', reason, position: next.position }}
              onMoved={() => mutate()}
            >
              {label}
            </MoveButton>
          ))}
        </div>
      )}
    </div>
  );

  return (
    <div className="guide">
      {/* The key scrolls back to the top for each question. */}
      <div key={topic} className="stack">
        <div>
          <h2>{title}</h2>
          <p className="hint">
            <Lock /> The candidate can’t see this.
          </p>
        </div>
        {alert && (
          <div className="callout warning">
            <Markdown source={alert} />
          </div>
        )}
        <div>{script.map(renderCue)}</div>
        <fieldset className="points" disabled={!canTick} hidden={points.length === 0}>
          <legend>{canTick ? 'Tick what you hear' : 'Listen for'}</legend>
          {points.map(({ term, text, isHeard }, index) => (
            <label key={index}>
              <input type="checkbox" checked={isHeard} onChange={() => tick(!isHeard, index)} />
              <span>
                <Markdown isInline source={`**${term}:** ${text}`} />
              </span>
            </label>
          ))}
        </fieldset>
        <Markdown source={notes.join('\n\n')} />
        <select
          hidden={!canTick}
          aria-label="Tick any topic’s points"
          value=""
          onChange={({ target }) => setChosenTopic(target.value)}
        >
          <option value="" disabled>
            Tick any topic’s points
          </option>
          {checklist.map((item) => (
            <option key={item.id} value={item.id}>
              {item.title}
            </option>
          ))}
        </select>
        <details open={isSheetOpen} onToggle={({ currentTarget }) => setSheetOpen(currentTarget.open)}>
          <summary>Prep sheet</summary>
          {isSheetOpen && <PrepSheet interviewId={interviewId} />}
        </details>
        <details hidden={facts.length === 0}>
          <summary>All facts</summary>
          <p className="hint">If the answer isn’t here, ask the candidate to state an assumption.</p>
          {facts.map(renderCue)}
        </details>
        {/* A member’s own question has neither facts nor a model answer. */}
        <a hidden={facts.length === 0} href={`problems/${problemId}/answer`} target="_blank" rel="noreferrer">
          Model answer
        </a>
      </div>
      {canTick && (
        <footer className="toolbar">
          {chosenTopic && (
            <button type="button" className="primary" onClick={() => setChosenTopic(undefined)}>
              Current question
            </button>
          )}
          {canLead && !chosenTopic && (
            <MoveButton
              className="primary"
              move={{ interviewId, type: 'next', position: next.position }}
              onMoved={() => mutate()}
            >
              {next.label}
            </MoveButton>
          )}
          {canMissRest && (
            <button type="button" onClick={() => tick(false)}>
              Missed the rest
            </button>
          )}
          <span className="hint" role="status">
            {missedCount > 0 && `${missedCount} marked as missed`}
          </span>
        </footer>
      )}
    </div>
  );
}
