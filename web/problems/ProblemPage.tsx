import './problems.css';
import { useParams, useSearchParams } from 'wouter';
import type { JudgeTarget } from '../../src/features/design/api.ts';
import { isOwnProblemId, isSolved } from '../../src/features/design/browser.ts';
import type { ProblemDetails } from '../../src/features/interview/api.ts';
import { designApi } from '../api/design.ts';
import { interviewApi } from '../api/interviews.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Page, PendingPage, RedirectPage, useDocumentTitle } from '../components/Page.tsx';
import { WithoutLinks } from '../components/RichText.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { isTransientError } from '../lib/http.ts';
import { EditProblemLink } from '../own-problems/OwnProblemNotes.tsx';
import { ModelAnswerLink } from './Answer.tsx';
import { ProblemWorkspace } from './ProblemWorkspace.tsx';
import { Statement } from './Statement.tsx';

/** Shows a problem, a tutorial or the user's own problem `?id=`. With `?follow-up` or `?follow-up=2`, it shows that follow-up. */
export default function ProblemPage() {
  const { problem = '' } = useParams();
  const [params] = useSearchParams();
  const name = (problem === 'own' && params.get('id')) || problem;
  const option = params.get('follow-up');
  const wantedFollowUp = option === null ? 0 : Number(option || 1);
  // A verdict that arrives after the user has moved on must not update the next problem's queries.
  const key = `${name} ${wantedFollowUp}`;
  if (isOwnProblemId(name)) return <OwnProblem key={key} problem={name} followUp={wantedFollowUp} />;
  return <Problem key={key} name={name} wantedFollowUp={wantedFollowUp} />;
}

function Problem({ name, wantedFollowUp }: { readonly name: string; readonly wantedFollowUp: number }) {
  const list = designApi.useQuery('design/problems', {});
  const tutorials = list.data?.problems.filter(({ isTutorial }) => isTutorial) ?? [];
  const tutorialIndex = tutorials.findIndex(({ id }) => id === name);
  const isTutorial = tutorialIndex >= 0;
  const isJudged = list.data?.problems.some(({ id }) => id === name) ?? false;
  const catalog = interviewApi.useQuery('mock/problem', list.data && !isTutorial ? { problem: name } : null);
  // The brief would give away what an interview on this problem asks.
  const isAvailable =
    isTutorial || (isJudged && catalog.data && catalog.data.activeInterviewId === undefined);
  const original = designApi.useQuery('design/problem', isAvailable ? { problem: name, followUp: 0 } : null);
  const isFollowUp =
    original.data?.followUps[wantedFollowUp - 1] !== undefined && isSolved(original.data.status);
  const followUp = designApi.useQuery(
    'design/problem',
    isFollowUp ? { problem: name, followUp: wantedFollowUp } : null,
  );

  if (!list.data) return <PendingPage query={list} />;
  if (!isTutorial) {
    if (!catalog.data) return <PendingPage query={catalog} />;
    if (catalog.data.id !== name)
      return <RedirectPage replace href={`/problems/${catalog.data.id}${location.search}`} />;
    if (!isAvailable) return <UnjudgedProblem problem={catalog.data} />;
  }
  const query = isFollowUp ? followUp : original;
  if (!query.data) return <PendingPage query={query} />;
  return (
    <ProblemWorkspace
      key={String(isFollowUp)}
      judged={query.data}
      problem={catalog.data}
      originalSolution={isFollowUp ? original.data?.solution?.text : undefined}
      nextTutorial={isTutorial ? tutorials[tutorialIndex + 1] : undefined}
      firstTutorial={
        isTutorial || list.data.problems.some(({ status }) => isSolved(status)) ? undefined : tutorials[0]
      }
      update={query.mutate}
    />
  );
}

function OwnProblem({ problem, followUp }: JudgeTarget) {
  const query = designApi.useQuery('design/problem', { problem, followUp }, ALWAYS_RELOAD);
  const original = designApi.useQuery('design/problem', followUp > 0 ? { problem, followUp: 0 } : null);
  // The cache may hold a problem that has since been deleted, or saved with errors.
  if (query.error && !isTransientError(query.error))
    return (
      <Page title="Can’t open this problem" actions={<EditProblemLink id={problem} />}>
        <ErrorMessage error={query.error} />
      </Page>
    );
  if (!query.data) return <PendingPage query={query} />;
  return (
    <WithoutLinks>
      <ProblemWorkspace
        judged={query.data}
        originalSolution={original.data?.solution?.text}
        update={query.mutate}
      />
    </WithoutLinks>
  );
}

function UnjudgedProblem({ problem }: { readonly problem: ProblemDetails }) {
  useDocumentTitle(problem.title);
  return (
    <div className="problem-page unjudged">
      <Statement problem={problem} />
      {problem.activeInterviewId === undefined && (
        <div className="problem-text">
          <ModelAnswerLink problem={problem.id} />
        </div>
      )}
    </div>
  );
}
