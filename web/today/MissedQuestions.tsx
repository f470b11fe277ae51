import { useState } from 'react';
import { Link } from 'wouter';
import type { MissedQuestion } from '../../src/features/plan/api.ts';
import { Markdown } from '../components/Markdown.tsx';
import { Panel } from './Panel.tsx';

/** The others wait for a press, so that the panels below stay within reach on a phone. All of them are printed. */
const FIRST_SHOWN_COUNT = 3;

export function MissedQuestions({ questions }: { readonly questions: readonly MissedQuestion[] }) {
  const [isExpanded, setIsExpanded] = useState(false);
  const action = (
    <Link className="button" href="/quiz?mode=weak">
      Try again
    </Link>
  );
  return (
    <Panel title="Missed questions" action={action}>
      {questions.map(({ id, subject, prompt, answer, explanation, path }, index) => (
        <article
          key={id}
          className={isExpanded || index < FIRST_SHOWN_COUNT ? 'missed-question' : 'missed-question folded'}
        >
          <h3>
            {index + 1} of {questions.length}: {subject}
          </h3>
          <Markdown source={prompt} />
          {answer && <Markdown source={answer} />}
          {explanation && <Markdown source={explanation} />}
          {path && <Link href={path}>See my answer</Link>}
        </article>
      ))}
      {questions.length > FIRST_SHOWN_COUNT && (
        <div className="entry-actions">
          <button type="button" aria-expanded={isExpanded} onClick={() => setIsExpanded(!isExpanded)}>
            {isExpanded ? 'Show fewer' : `Show all ${questions.length}`}
          </button>
        </div>
      )}
    </Panel>
  );
}
