import './problems.css';
import { formatThousands } from '@quorum/util';
import { mapValues } from 'es-toolkit/object';
import { Plus } from 'lucide-react';
import { Link } from 'wouter';
import type { JudgedProblemSummary } from '../../src/features/design/api.ts';
import { isSolved, PROBLEM_STATUS_LABELS } from '../../src/features/design/browser.ts';
import { DIFFICULTIES } from '../components/DifficultyBadge.tsx';
import { FilteredTable } from '../components/FilteredTable.tsx';
import { FullAppLink } from '../components/FullAppLink.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { designApi } from '../design/api.ts';
import { interviewApi } from '../interviews/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useHasServer } from '../lib/session.ts';
import { OwnProblemList } from '../own-problems/OwnProblemList.tsx';
import { getEditorPath } from '../own-problems/paths.ts';
import { SavedDesignsLink } from '../saved-designs/links.tsx';
import { getDifficulty, NoLongerPassesBadge, ProblemDifficulty, StatusBadge } from './Badges.tsx';
import { useRecheck } from './useRecheck.ts';

const STATUS_OPTIONS = mapValues(PROBLEM_STATUS_LABELS, (label) => ({ label }));

export default function ProblemListPage() {
  const hasServer = useHasServer();
  const catalog = interviewApi.useQuery('mock/problems', {});
  // A problem may have been solved a moment ago.
  const progress = designApi.useQuery('design/problems', {}, ALWAYS_RELOAD);
  const recheckStates =
    progress.data?.problems.flatMap((one) => [one, ...one.startedFollowUps]).map((one) => one.recheckState) ??
    [];
  useRecheck(recheckStates.filter((state) => state === 'pending').length, progress.mutate);
  if (!catalog.data) return <PendingPage query={catalog} />;
  if (!progress.data) return <PendingPage query={progress} />;

  const judged = new Map(progress.data.problems.map((problem) => [problem.id, problem]));
  const problems = catalog.data.problems.map((problem) => ({
    ...problem,
    isJudged: judged.has(problem.id),
    status: judged.get(problem.id)?.status ?? 'not-started',
    solvedFollowUpCount:
      judged.get(problem.id)?.startedFollowUps.filter(({ status }) => isSolved(status)).length ?? 0,
  }));
  const solvedCount = problems.filter(({ status }) => isSolved(status)).length;
  const tutorials = progress.data.problems.filter(({ isTutorial }) => isTutorial);
  const isNewcomer = solvedCount === 0 && !tutorials.every(({ status }) => isSolved(status));

  return (
    <Page
      className="problem-list"
      title="System design problems"
      description={`Submit a design, and the judge accepts it or shows you how it fails.${solvedCount > 0 ? ` You have solved ${solvedCount}.` : ''}`}
      actions={
        <>
          {hasServer && <SavedDesignsLink />}
          <Link href={getEditorPath()} className="button">
            <Plus /> New problem
          </Link>
        </>
      }
    >
      {!hasServer && (
        <p className="hint">
          The judge runs in your browser, and your progress stays there. Mock interviews need <FullAppLink />.
        </p>
      )}
      <OwnProblemList />
      <Tutorials title={isNewcomer ? 'Start with the tutorials' : 'Tutorials'} tutorials={tutorials} />
      <FilteredTable
        itemNoun="problems"
        items={problems}
        getSearchText={({ title, prompt, aliases }) => [title, prompt, ...aliases].join(' ')}
        filters={[
          { label: 'Difficulty', read: getDifficulty, options: DIFFICULTIES },
          { label: 'Status', read: ({ status }) => status, options: STATUS_OPTIONS },
        ]}
        header={
          <>
            <th>Problem</th>
            <th>Difficulty</th>
            <th className="number wide-only">Peak load</th>
            <th className="wide-only">Status</th>
            {hasServer && <th className="number wide-only">Interviews</th>}
          </>
        }
        renderRow={(problem) => {
          const summary = judged.get(problem.id);
          const status = (
            <div className="problem-status">
              {problem.isJudged ? (
                <StatusBadge status={problem.status} />
              ) : (
                <span className="badge">Interview only</span>
              )}
              {summary?.recheckState === 'failing' && <NoLongerPassesBadge />}
              {problem.solvedFollowUpCount > 0 && (
                <p className="hint">
                  {problem.solvedFollowUpCount > 1
                    ? `${problem.solvedFollowUpCount} follow-ups`
                    : 'Follow-up'}{' '}
                  solved
                </p>
              )}
              {summary?.startedFollowUps.some(({ recheckState }) => recheckState === 'failing') && (
                <NoLongerPassesBadge isFollowUp />
              )}
            </div>
          );
          return (
            <tr key={problem.id}>
              <th scope="row">
                <Link href={`/problems/${problem.id}`}>{problem.title}</Link>
                <p className="hint wide-only">{problem.prompt}</p>
                {problem.status !== 'not-started' && <div className="narrow-only">{status}</div>}
              </th>
              <td>
                <ProblemDifficulty problem={problem} />
              </td>
              <td className="number wide-only">
                {formatThousands(Number(problem.peakRate.toPrecision(2)))}/s
              </td>
              <td className="wide-only">{status}</td>
              {hasServer && (
                <td className="number wide-only">
                  {problem.activeInterviewId === undefined ? (
                    problem.attempts || '–'
                  ) : (
                    <Link href={`/interviews/${problem.activeInterviewId}`}>In progress</Link>
                  )}
                </td>
              )}
            </tr>
          );
        }}
      />
    </Page>
  );
}

interface TutorialsProps {
  readonly title: string;
  readonly tutorials: readonly JudgedProblemSummary[];
}

function Tutorials({ title, tutorials }: TutorialsProps) {
  return (
    <section className="tutorials stack">
      <div>
        <h2>{title}</h2>
        <p className="hint">Each is a tiny problem that teaches one idea of the notation.</p>
      </div>
      <ol>
        {tutorials.map(({ id, title: tutorialTitle, status, recheckState }, i) => (
          <li key={id}>
            <Link href={`/problems/${id}`} className="card">
              <strong>
                {i + 1}. {tutorialTitle}
              </strong>
              <StatusBadge status={status} />
              {recheckState === 'failing' && <NoLongerPassesBadge />}
            </Link>
          </li>
        ))}
      </ol>
    </section>
  );
}
