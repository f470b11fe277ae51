import '../course/lesson.css';
import './problems.css';
import { Fragment, memo, useRef, useState } from 'react';
import { Link, useParams } from 'wouter';
import type { ProblemAnswer, ProblemDetails } from '../../src/features/interview/api.ts';
import { Page, PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { useVisibleSections } from '../course/reading.ts';
import { TableOfContents } from '../course/TableOfContents.tsx';
import { designApi } from '../design/api.ts';
import { interviewApi } from '../interviews/api.ts';
import { SpoilerWarning, toHeadingId } from './Answer.tsx';
import { AnswerFigure, useModelAnswer } from './AnswerFigure.tsx';
import { JudgedOption } from './JudgedOption.tsx';
import { Prose } from './Prose.tsx';
import { SKETCH_SECTION, SketchCheck } from './SketchCheck.tsx';

/** A problem's written answer, behind a warning unless the problem is solved. */
export default function ModelAnswerPage() {
  const { problem: name = '' } = useParams();
  const [hasAsked, setHasAsked] = useState(history.state?.isRevealed === true);
  const problem = interviewApi.useQuery('mock/problem', { problem: name });
  const list = designApi.useQuery('design/problems', {});
  const judged = list.data?.problems.find(({ id }) => id === problem.data?.id);
  const isSolved = judged?.status === 'solved';
  const isRevealed = hasAsked || isSolved;
  const answer = useModelAnswer(name, isRevealed);

  if (!problem.data) return <PendingPage query={problem} />;
  if (!list.data) return <PendingPage query={list} />;
  if (!isRevealed)
    return (
      <Page title={`${problem.data.title}: model answer`}>
        <SpoilerWarning countsAsHelp={judged !== undefined} onReveal={() => setHasAsked(true)} />
      </Page>
    );
  return answer.data && !answer.error ? (
    <Article problem={problem.data} answer={answer.data} />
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
      <TableOfContents title={problem.title} sections={[...sections, SKETCH_SECTION]} currentId={currentId} />
      <article ref={element}>
        <header>
          <p className="breadcrumb">
            <Link href="/answers">Model answers</Link> /{' '}
            <Link href={`/problems/${problem.id}`}>{problem.title}</Link>
          </p>
          <h1>{problem.title}</h1>
          <Prose markdown={problem.prompt} />
        </header>
        <Sections problem={problem} answer={answer} />
        <SketchCheck problem={problem.id} answer={answer} />
        <Link className="button" href={`/problems/${problem.id}`}>
          Back to the problem
        </Link>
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
