import { Link } from 'wouter';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { courseApi, getLessonPath } from './course-api.ts';

export default function SearchResults({ question }: { readonly question: string }) {
  const { data, error, mutate } = courseApi.useQuery('learn/search', { question }, LOAD_ONCE);
  if (!data) return error ? <ErrorMessage error={error} onRetry={() => mutate()} /> : <Loading />;
  const summary = data.isLooseMatch
    ? 'These are only loose matches, so the course may not cover your question.'
    : 'These are the closest passages in the lessons.';
  return (
    <section className="search-results stack" aria-label="Search results">
      <p role="status">
        {data.results.length > 0
          ? summary
          : 'No lesson matches. Try a technical term such as “quorum” or “hot partition”.'}{' '}
        <Link href="/learn">Show all lessons</Link>
      </p>
      {data.results.map((result, i) => (
        <article key={i} className="card stack">
          <header>
            <p className="hint">{result.lessonTitle}</p>
            <h2>
              <Link href={getLessonPath(result)}>{result.title}</Link>
            </h2>
          </header>
          <Markdown source={result.excerpt} />
        </article>
      ))}
    </section>
  );
}
