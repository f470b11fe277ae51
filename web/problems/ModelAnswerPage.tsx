import '../course/lesson.css';
import './problems.css';
import { Fragment, memo, useRef } from 'react';
import { Link, useParams } from 'wouter';
import type { ProblemAnswer, ProblemDetails } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { useVisibleSections } from '../course/reading.ts';
import { TableOfContents } from '../course/TableOfContents.tsx';
import { toHeadingId } from './Answer.tsx';
import { AnswerFigure, useModelAnswer } from './AnswerFigure.tsx';
import { JudgedOption } from './JudgedOption.tsx';
import { Prose } from './Prose.tsx';
import { ReservedAnswerGate } from './ReservedAnswerGate.tsx';

/** A problem's written answer. */
export default function ModelAnswerPage() {
  const { problem: name = '' } = useParams();
  const problem = interviewApi.useQuery('mock/problem', { problem: name });
  if (!problem.data) return <PendingPage query={problem} />;
  return (
    <ReservedAnswerGate problem={problem.data.id} pageTitle={`${problem.data.title}: model answer`}>
      <ModelAnswer problem={problem.data} />
    </ReservedAnswerGate>
  );
}

function ModelAnswer({ problem }: Pick<ArticleProps, 'problem'>) {
  const answer = useModelAnswer(problem.id);
  return answer.data && !answer.error ? (
    <Article problem={problem} answer={answer.data} />
  ) : (
    <PendingPage query={answer} />
  );
}

interface ArticleProps {
  readonly problem: ProblemDetails;
  readonly answer: ProblemAnswer;
}

function Article({ problem, answer }: ArticleProps) {
  const element = useRef<HTMLElement>(null);
  const [currentId] = useVisibleSections(element);
  useDocumentTitle(`${problem.title}: model answer`);
  const sections = answer.sections.map(({ title }) => ({ id: toHeadingId(title), title }));
  return (
    <div className="lesson model-answer">
      <TableOfContents title={problem.title} sections={sections} currentId={currentId} />
      <article ref={element}>
        <header>
          <p className="breadcrumb">
            <Link href="/practice?kind=problem">Problems</Link> /{' '}
            <Link href={`/problems/${problem.id}`}>{problem.title}</Link>
          </p>
          <h1>{problem.title}</h1>
          <Prose markdown={problem.prompt} />
        </header>
        <Sections problem={problem} answer={answer} />
        <div className="toolbar">
          <Link className="button primary" href={`/problems/${problem.id}/comparison`}>
            Check my sketch
          </Link>
          <Link className="button" href={`/problems/${problem.id}`}>
            Back to the problem
          </Link>
        </div>
      </article>
    </div>
  );
}

/** It is memoized, because its parent renders again whenever another section scrolls into view. */
const Sections = memo(function Sections({ problem, answer }: ArticleProps) {
  return answer.sections.map(({ title, pages }) => (
    <section key={title} id={toHeadingId(title)} tabIndex={-1}>
      <h2>{title}</h2>
      {pages.map((page, i) => (
        <Fragment key={i}>
          {page.title && (
            <h3 id={title === 'Deep dives' ? toHeadingId(page.title) : undefined} tabIndex={-1}>
              {page.title}
            </h3>
          )}
          <Prose markdown={page.above} />
          {page.figure && <AnswerFigure problem={problem.id} {...page.figure} />}
          {page.designPath && <JudgedOption problem={problem.id} path={page.designPath} />}
          <Prose markdown={page.below} />
        </Fragment>
      ))}
    </section>
  ));
});
