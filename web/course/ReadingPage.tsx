import './lesson.css';
import { partition } from 'es-toolkit/array';
import { Fragment, useId, useRef, useState } from 'react';
import useSWR from 'swr';
import { Link, useParams } from 'wouter';
import type { CourseApi, LessonExcerpt } from '../../src/features/course/api.ts';
import { courseApi } from '../api/course.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { isTransientError } from '../lib/http.ts';
import { useRecordReading, useVisibleSections } from './reading.ts';
import { Sections } from './Sections.tsx';

/** Shows a unit's sections, which come from several lessons, on one page. */
export default function ReadingPage() {
  const { unit: id = '' } = useParams();
  // Each visit loads once. A cached copy would miss what was read since, and a reload would collapse what is being read.
  const query = useSWR(['learn/unit', id, useId()], () => courseApi.call('learn/unit', { id }), {
    ...LOAD_ONCE,
    shouldRetryOnError: isTransientError,
  });
  return query.data ? <Reading key={id} unitId={id} {...query.data} /> : <PendingPage query={query} />;
}

type ReadingProps = CourseApi['learn/unit']['output'] & { readonly unitId: string };

function Reading({ unitId, title, excerpts, readSections }: ReadingProps) {
  const [isFinished, setFinished] = useState(false);
  const [error, setError] = useState<unknown>();
  useDocumentTitle(title);
  const parts = excerpts.map((excerpt) => {
    const [read, unread] = partition(excerpt.sections, ({ id }) =>
      readSections.includes(`${excerpt.id}#${id}`),
    );
    return { excerpt, read, unread };
  });
  const wasAllRead = parts.every(({ unread }) => unread.length === 0);
  // Skimming records nothing, so the reader has the last word.
  const finish = () =>
    Promise.all(
      parts.flatMap(({ excerpt, unread }) =>
        unread.map(({ id }) => courseApi.call('learn/read', { lessonId: excerpt.id, pageId: id })),
      ),
    ).then(() => setFinished(true), setError);
  return (
    <div className="lesson unit">
      <article>
        <header>
          <p className="breadcrumb">
            <Link href={`/units/${unitId}`}>Unit overview</Link> / Reading
          </p>
          <h1>{title}</h1>
        </header>
        {parts.map(({ excerpt, read, unread }) => (
          <Fragment key={excerpt.id}>
            {read.length > 0 && (
              <details>
                <summary>Already read: {read.map((section) => section.title).join(' · ')}</summary>
                <Excerpt excerpt={{ ...excerpt, sections: read }} />
              </details>
            )}
            {unread.length > 0 && <Excerpt excerpt={{ ...excerpt, sections: unread }} />}
          </Fragment>
        ))}
        <p aria-live="polite">
          {isFinished || wasAllRead ? (
            <ContinueLink />
          ) : (
            <button type="button" className="primary" onClick={finish}>
              Finish reading
            </button>
          )}
        </p>
        {!isFinished && error !== undefined && <ErrorMessage error={error} />}
      </article>
    </div>
  );
}

function Excerpt({ excerpt }: { readonly excerpt: LessonExcerpt }) {
  const element = useRef<HTMLElement>(null);
  useRecordReading(excerpt.id, useVisibleSections(element));
  return (
    <article ref={element}>
      <p className="hint">
        From <Link href={`/learn/${excerpt.id}`}>{excerpt.title}</Link>
      </p>
      <Sections article={excerpt} />
    </article>
  );
}
