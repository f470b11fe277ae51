/** The first screen of a debrief, which has to say what went well and what to practice next. */
import { type ReactNode, useState } from 'react';
import { Link, useLocation } from 'wouter';
import type { Debrief, DebriefLink, DebriefRef, Opinion, Passage } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Markdown } from '../components/Markdown.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { useIsWideScreen } from '../lib/media-query.ts';
import { AskAboutInterview } from './AskAboutInterview.tsx';
import { openRow } from './DebriefRow.tsx';
import { FocusButton } from './FocusButton.tsx';

/** A text of this many characters takes more than six lines on a phone. */
const LONG_TEXT_LENGTH = 280;

export function DebriefSummary({
  round,
  debrief,
}: {
  readonly round: DebriefRef;
  readonly debrief: Debrief;
}) {
  const { opinions, awaiting, focus, nextStep, notes } = debrief;
  return (
    <>
      {awaiting === 'people' && (
        <p className="callout info" role="status">
          Feedback is still to come, and will appear here.
        </p>
      )}
      {opinions.map((opinion, index) => (
        // A title changes when feedback arrives, which must not discard a question to the model.
        <OpinionView key={index} {...opinion}>
          {index === 0 && (
            <div className="practice-next stack">
              {focus && <Markdown source={focus} />}
              <PassageView label="Practice next" text={nextStep.advice} />
              <div className="toolbar">
                <StepButton round={round} link={nextStep.link} className="button primary" />
                {nextStep.resource && (
                  <StepButton round={round} link={nextStep.resource} className="button" />
                )}
                <FocusButton source={round} />
                <AskAboutInterview round={round} />
              </div>
            </div>
          )}
        </OpinionView>
      ))}
      {notes.length > 0 && <p className="hint">{notes.join(' ')}</p>}
    </>
  );
}

function OpinionView({
  title,
  summary,
  passages,
  corrections,
  children,
}: Opinion & { readonly children: ReactNode }) {
  return (
    <div className="opinion stack">
      <h2>{title}</h2>
      {summary && <Excerpt text={summary} />}
      <div className="columns">
        {passages.map((passage) => (
          <PassageView key={passage.label} {...passage} />
        ))}
      </div>
      {children}
      {corrections && <PassageView {...corrections} />}
    </div>
  );
}

function PassageView({ label, text }: Passage) {
  return (
    <div>
      <h3>{label}</h3>
      <Excerpt text={text} />
    </div>
  );
}

/** A phone folds a long text, so that the next step stays on the first screen. */
function Excerpt({ text }: { readonly text: string }) {
  const [isExpanded, setExpanded] = useState(false);
  const canFold = !useIsWideScreen() && text.length > LONG_TEXT_LENGTH;
  return (
    <div className="excerpt" data-folded={canFold && !isExpanded}>
      <Markdown source={text} />
      {canFold && (
        <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? 'Show less' : 'Read more'}
        </button>
      )}
    </div>
  );
}

interface StepButtonProps {
  readonly round: DebriefRef;
  readonly link: DebriefLink;
  readonly className: string;
}

function StepButton({ round, link: { label, target }, className }: StepButtonProps) {
  const [, navigate] = useLocation();
  async function takeStep() {
    if ('rowId' in target) return openRow(target.rowId);
    const { sessionId } = await interviewApi.call('mock/practice', round);
    navigate(`/quiz?session=${sessionId}&question=1`);
  }
  if ('path' in target)
    return (
      <Link className={className} href={target.path}>
        {label}
      </Link>
    );
  return (
    <RequestButton className={className} onPress={takeStep}>
      {label}
    </RequestButton>
  );
}
