import { stripMarkdown } from '@quorum/util';
import { partition } from 'es-toolkit';
import { Lock } from 'lucide-react';
import { useState } from 'react';
import type { GuideCue, InterviewerGuide, InterviewRoom } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { ActionButton } from '../chat/MessageBlock.tsx';
import { getErrorText, showErrorToast } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { pollEvery } from '../lib/api.ts';
import { showToast } from '../lib/toasts.ts';
import { MoveButton } from './MoveButton.tsx';
import { PrepSheet } from './PrepSheet.tsx';

interface GuidePaneProps {
  readonly room: InterviewRoom;
  readonly pollIntervalMs: number;
}

/** The private guide to the current question or a chosen one, for interviewers and observers. */
export function GuidePane({
  room: { id: interviewId, problemId, checklist },
  pollIntervalMs,
}: GuidePaneProps) {
  const [chosenTopic, setChosenTopic] = useState<string>();
  const [isFull, setFull] = useState(false);
  const {
    data: guide,
    error,
    mutate,
  } = interviewApi.useQuery('mock/guide', { interviewId, topic: chosenTopic }, pollEvery(pollIntervalMs));
  if (!guide) return <LoadingOrError error={error} />;
  const {
    topic,
    title,
    alert,
    script,
    canLead,
    points,
    canMissRest,
    canTick,
    essentials,
    deepDives,
    notes,
    facts,
    next,
  } = guide;

  const tick = (isHeard: boolean, index?: number) =>
    mutate(interviewApi.call('mock/tick', { interviewId, topic, index, isHeard }), {
      optimisticData: {
        ...guide,
        points: points.map((point, i) => (i === index ? { ...point, isHeard, isMissed: false } : point)),
      } satisfies InterviewerGuide,
    }).catch(showErrorToast);
  const [asked, cues] = partition(script, ({ kind, isPosted }) => kind === 'question' && isPosted);
  const dismissals = script.find(({ kind }) => kind === 'pushback')?.dismissals;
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
      {canLead && !asked.includes(cue) && (
        <div className="toolbar">
          <ActionButton disabled={cue.isPosted} onActivate={() => post(cue.id)}>
            {cue.isPosted ? '✓ Posted' : cue.label}
          </ActionButton>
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
        {guide.focus && <Markdown source={guide.focus} />}
        {alert && (
          <div className="callout warning">
            <Markdown source={alert} />
          </div>
        )}
        <Markdown source={essentials.join('\n\n')} />
        {deepDives.length > 0 && (
          <fieldset className="deep-dives" disabled={!canLead}>
            <legend>Then go to the closest deep dive</legend>
            {deepDives.map(({ id, title }) => (
              <MoveButton key={id} move={{ interviewId, type: 'go-to', topic: id }} onMoved={() => mutate()}>
                {stripMarkdown(title)}
              </MoveButton>
            ))}
          </fieldset>
        )}
        <div>{cues.map(renderCue)}</div>
        <details open={isFull} onToggle={({ currentTarget }) => setFull(currentTarget.open)}>
          <summary>Full guide</summary>
          <div className="stack">
            {asked.map(renderCue)}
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
            {canTick && (
              <div className="toolbar">
                {canMissRest && (
                  <button type="button" onClick={() => tick(false)}>
                    Missed the rest
                  </button>
                )}
                <span className="hint" role="status">
                  {missedCount > 0 && `${missedCount} marked as missed`}
                </span>
              </div>
            )}
            <Markdown source={notes.join('\n\n')} />
            {canLead && dismissals && (
              <div className="toolbar">
                <span className="hint">The pushback:</span>
                {dismissals.map(({ reason, label }) => (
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
            <PrepSheet interviewId={interviewId} />
            {/* A member’s own question has neither facts nor a model answer. */}
            <a
              hidden={facts.length === 0}
              href={`problems/${problemId}/answer`}
              target="_blank"
              rel="noreferrer"
            >
              Model answer
            </a>
          </div>
        </details>
        <details hidden={facts.length === 0}>
          <summary>Facts</summary>
          <p className="hint">If the answer isn’t here, ask the candidate to state an assumption.</p>
          {facts.map(renderCue)}
        </details>
      </div>
      {canTick && (
        <footer className="toolbar">
          {canLead && !chosenTopic && <Markdown source={next.preview} />}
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
        </footer>
      )}
    </div>
  );
}
