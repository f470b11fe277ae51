import './course.css';
import { CircleCheck, Search } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { useSearchParams } from 'wouter';
import type { LessonSummary } from '../../src/features/course/api.ts';
import { courseApi, useReadingProgress } from '../api/course.ts';
import { LearnTabs } from '../components/LearnTabs.tsx';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { Loading, PendingPage } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';

const SearchResults = lazy(() => import('./SearchResults.tsx'));

export default function CoursePage() {
  const outline = courseApi.useQuery('learn/outline', {}, LOAD_ONCE);
  const { data: progress } = useReadingProgress();
  const [params, setParams] = useSearchParams();
  const question = params.get('q')?.trim() ?? '';
  if (!outline.data) return <PendingPage query={outline} />;
  const { topics } = outline.data;
  const lessons = topics.flatMap((topic) => topic.lessons);
  return (
    <ListPage
      title="Learn"
      className="course"
      description={`${lessons.length} lessons on distributed systems and system design, many with simulations that you can run and change.`}
    >
      <LearnTabs />
      <search>
        <form key={question} className="toolbar" action={(form) => setParams({ q: String(form.get('q')) })}>
          <input
            type="search"
            name="q"
            aria-label="Search the lessons"
            placeholder="What is a fencing token?"
            defaultValue={question}
          />
          <button type="submit">
            <Search /> Search
          </button>
        </form>
      </search>
      {question ? (
        <Suspense fallback={<Loading />}>
          <SearchResults question={question} />
        </Suspense>
      ) : (
        topics.map((topic) => (
          <ListSection key={topic.id} title={topic.title}>
            {topic.lessons.map((lesson) => (
              <LessonRow
                key={lesson.id}
                lesson={lesson}
                readCount={progress?.readSections[lesson.id]?.length ?? 0}
              />
            ))}
          </ListSection>
        ))
      )}
    </ListPage>
  );
}

function LessonRow({ lesson, readCount }: { readonly lesson: LessonSummary; readonly readCount: number }) {
  const { id, title, summary, minutes, sectionCount } = lesson;
  return (
    <ListRow title={title} path={`/learn/${id}`} detail={summary}>
      {readCount === sectionCount ? (
        <span className="badge success">
          <CircleCheck /> Read
        </span>
      ) : (
        readCount > 0 && (
          <span className="badge info">
            {readCount} of {sectionCount} read
          </span>
        )
      )}
      <span className="hint">{minutes} min</span>
    </ListRow>
  );
}
