import { useState } from 'react';
import { Link } from 'wouter';
import type { KnowledgeExam } from '../../src/features/exam/api.ts';
import { examApi } from '../api/exam.ts';
import { showErrorToast } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { ContinueLink } from '../components/NextTask.tsx';

type Report = NonNullable<KnowledgeExam['report']>;

const SHOWN_LESSON_COUNT = 5;

export function ExamResult({
  attemptId,
  title,
  lessons,
  markdown,
  canRate,
  isMainAction,
}: Report & { readonly isMainAction: boolean }) {
  const [rating, setRating] = useState<number>();
  const rate = (stars: number) =>
    examApi.call('assess/rate', { attemptId, stars }).then(() => setRating(stars), showErrorToast);
  const otherLessons = lessons.slice(SHOWN_LESSON_COUNT);
  return (
    <section className="card stack">
      <h2 tabIndex={-1} ref={focusOnMount}>
        {title}
      </h2>
      {lessons.length > 0 && (
        <>
          <h3>What to study</h3>
          <Lessons lessons={lessons.slice(0, SHOWN_LESSON_COUNT)} />
          {otherLessons.length > 0 && (
            <details>
              <summary>{otherLessons.length} more</summary>
              <Lessons lessons={otherLessons} />
            </details>
          )}
        </>
      )}
      <div className="toolbar">
        <ContinueLink isSecondary={!isMainAction} />
      </div>
      <Markdown source={markdown} />
      {canRate && (
        <fieldset className="toolbar">
          <legend className="hint">
            Was the exam worth your time? Administrators see ratings, but not who gave them.
          </legend>
          {['1 (poor)', '2', '3', '4', '5 (great)'].map((label, i) => (
            <button key={label} type="button" aria-pressed={rating === i + 1} onClick={() => rate(i + 1)}>
              {label}
            </button>
          ))}
        </fieldset>
      )}
    </section>
  );
}

function Lessons({ lessons }: Pick<Report, 'lessons'>) {
  return (
    <ul className="lessons">
      {lessons.map(({ id, title, missCount }) => (
        <li key={id}>
          <Link href={`/learn/${id}`}>{title}</Link> <span className="hint">{missCount} missed</span>
        </li>
      ))}
    </ul>
  );
}

/** The result replaces the question that had the focus. */
function focusOnMount(element: HTMLElement | null): void {
  element?.focus();
}
