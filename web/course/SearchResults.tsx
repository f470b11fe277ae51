import './lesson.css';
import { useState } from 'react';
import { Link } from 'wouter';
import type { LessonSearchResult } from '../../src/features/course/api.ts';
import { courseApi, getLessonPath } from '../api/course.ts';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { Figure } from './Figure.tsx';

/** Shows the answer if one is clear, and the titles of the others, which open in place. */
export default function SearchResults({ question }: { readonly question: string }) {
  const { data, error, mutate } = courseApi.useQuery('learn/search', { question }, LOAD_ONCE);
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  const best = data.isClear ? data.results[0] : undefined;
  const others = data.results.filter((result) => result !== best);
  return (
    <section className="search-results stack" aria-label="Search results">
      <p role="status">
        {!best &&
          (others.length > 0
            ? 'There’s no clear answer. Is one of these what you mean? '
            : 'No lesson matches. Try a technical term such as “quorum” or “hot partition”. ')}
        <Link href="/learn">Show all lessons</Link>
      </p>
      {best && (
        <article key={question} className="card stack">
          <header>
            <p className="hint">{best.source}</p>
            <h2>
              <Link href={getResultPath(best)}>{best.title}</Link>
            </h2>
          </header>
          <ResultText result={best} />
        </article>
      )}
      {best && others.length > 0 && <h2>See also</h2>}
      {others.map((result, i) => (
        <CollapsedResult key={`${question} ${i}`} result={result} />
      ))}
    </section>
  );
}

const getResultPath = ({ location, problemId }: LessonSearchResult): string =>
  location ? getLessonPath(location) : `/problems/${problemId}`;

function CollapsedResult({ result }: { readonly result: LessonSearchResult }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="card" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {result.title} {result.title !== result.source && <span className="hint">· {result.source}</span>}
      </summary>
      {isOpen && (
        <div className="stack">
          <ResultText result={result} />
          <Link href={getResultPath(result)}>{result.location ? 'Read the lesson' : 'Open the problem'}</Link>
        </div>
      )}
    </details>
  );
}

function ResultText({ result: { markdown, location, figure } }: { readonly result: LessonSearchResult }) {
  if (!location || !figure) return <Markdown source={markdown} />;
  return (
    <>
      <Markdown source={markdown.slice(0, figure.offset)} />
      <Figure lessonId={location.lessonId} figureId={figure.id} />
      <Markdown source={markdown.slice(figure.offset).trim()} />
    </>
  );
}
