import './lesson.css';
import { ArrowLeft, ArrowRight, Code, PencilRuler, Play } from 'lucide-react';
import { lazy, Suspense, useMemo, useRef } from 'react';
import { Link, useParams } from 'wouter';
import type { LessonArticle } from '../../src/features/course/api.ts';
import { courseApi, useReadingProgress } from '../api/course.ts';
import { reloadNextTask } from '../components/NextTask.tsx';
import { Loading, PendingPage, RedirectPage, useDocumentTitle } from '../components/Page.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useRecordReading, useVisibleSections } from './reading.ts';
import { Sections } from './Sections.tsx';
import { TableOfContents } from './TableOfContents.tsx';

const LessonQuiz = lazy(async () => ({ default: (await import('../quiz/LessonQuiz.tsx')).LessonQuiz }));

const PRACTICE_SECTION = { id: 'quiz-and-practice', title: 'Quiz and practice' };

export default function LessonPage() {
  const { lesson: id = '' } = useParams();
  const query = courseApi.useQuery('learn/lesson', { id }, LOAD_ONCE);
  if (!query.data) return <PendingPage query={query} />;
  if (query.data.id !== id) return <RedirectPage replace href={`/learn/${query.data.id}${location.hash}`} />;
  return <Lesson key={id} article={query.data} />;
}

interface ArticleProps {
  readonly article: LessonArticle;
}

function Lesson({ article }: ArticleProps) {
  const element = useRef<HTMLElement>(null);
  const visibleIds = useVisibleSections(element);
  const readIds = useReadingProgress().data?.readSections[article.id];
  const header = useMemo(() => <LessonHeader article={article} />, [article]);
  useDocumentTitle(article.title);
  const readingIds = useMemo(() => visibleIds.filter((id) => id !== PRACTICE_SECTION.id), [visibleIds]);
  useRecordReading(article.id, readingIds);

  return (
    <div className="lesson">
      <TableOfContents
        title={article.title}
        sections={[
          ...article.sections.map(({ id, title }, i) => ({
            id,
            title: i === 0 ? 'Introduction' : title,
            isRead: readIds?.includes(id),
          })),
          PRACTICE_SECTION,
        ]}
        currentId={visibleIds[0]}
      >
        {readIds && (
          <p className="hint">
            <progress aria-label="Sections read" value={readIds.length} max={article.sectionCount} />
            {readIds.length} of {article.sectionCount} read
          </p>
        )}
      </TableOfContents>
      <article ref={element}>
        <Sections article={article} header={header} />
        <FinishReading article={article} />
        <Practice article={article} />
        <nav className="neighbors" aria-label="Lessons">
          {article.previous && (
            <Link rel="prev" href={`/learn/${article.previous.id}`}>
              <small>
                <ArrowLeft /> Previous lesson
              </small>
              {article.previous.title}
            </Link>
          )}
          {article.next && (
            <Link rel="next" href={`/learn/${article.next.id}`}>
              <small>
                Next lesson <ArrowRight />
              </small>
              {article.next.title}
            </Link>
          )}
        </nav>
      </article>
    </div>
  );
}

function LessonHeader({ article: { topic, title, minutes, scenarioId } }: ArticleProps) {
  return (
    <header>
      <p className="breadcrumb">
        <Link href="/learn">Course</Link> / {topic.title}
      </p>
      <h1>{title}</h1>
      <p className="toolbar byline">
        {minutes} min read
        {scenarioId && (
          <Link className="command" href={`/simulate/${scenarioId}`}>
            <Play />
            Open the simulator
          </Link>
        )}
      </p>
    </header>
  );
}

/** Skimming records nothing, so the reader has the last word. */
function FinishReading({ article: { id: lessonId, sections, sectionCount } }: ArticleProps) {
  const { data, mutate } = useReadingProgress();
  if (!data) return null;
  const readIds = data.readSections[lessonId] ?? [];
  async function finish() {
    for (const { id: pageId } of sections)
      if (!readIds.includes(pageId)) await courseApi.call('learn/read', { lessonId, pageId });
    await Promise.all([mutate(), reloadNextTask()]);
  }
  return (
    <div className="toolbar" aria-live="polite">
      {readIds.length < sectionCount ? (
        <RequestButton onPress={finish}>Finish reading</RequestButton>
      ) : (
        <p className="hint">You have read this lesson.</p>
      )}
    </div>
  );
}

function Practice({ article }: ArticleProps) {
  const progressQuery = useReadingProgress();
  const links = [
    ...article.exercises.map(({ id, title }) => ({
      href: `/exercises/${id}`,
      kind: 'Coding exercise',
      title,
      Icon: Code,
    })),
    ...article.problems.map(({ id, title }) => ({
      href: `/problems/${id}`,
      kind: 'Design problem',
      title,
      Icon: PencilRuler,
    })),
  ];
  return (
    <section className="practice" id={PRACTICE_SECTION.id} tabIndex={-1}>
      <h2>{PRACTICE_SECTION.title}</h2>
      <Suspense fallback={<Loading />}>
        <LessonQuiz lesson={article.id} onFinished={() => void progressQuery.mutate()} />
      </Suspense>
      {links.length > 0 && (
        <details>
          <summary>More practice on this lesson</summary>
          <ul className="related">
            {links.map(({ href, kind, title, Icon }) => (
              <li key={href}>
                <Link href={href}>
                  <Icon /> {title} <small>{kind}</small>
                </Link>
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}
