import './problems.css';
import { Link } from 'wouter';
import { formatThousands } from '../../../../src/lib/format.ts';
import { DIFFICULTIES } from '../components/DifficultyBadge.tsx';
import { FilteredTable } from '../components/FilteredTable.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { interviewApi } from '../interviews/api.ts';
import { readDraft } from '../lib/drafts.ts';
import { useSession } from '../lib/session.ts';
import {
  getDifficulty,
  getProblemDraftName,
  getProblemStatus,
  ProblemDifficulty,
  STATUSES,
  StatusBadge,
} from './Badges.tsx';

export default function ProblemListPage() {
  const query = interviewApi.useQuery('mock/problems', {});
  const { me } = useSession();
  if (!query.data) return <PendingPage query={query} />;

  const problems = query.data.problems.map((problem) => ({
    ...problem,
    status: getProblemStatus(problem, readDraft(me.id, getProblemDraftName(problem.id)) !== undefined),
  }));
  const interviewedCount = problems.filter(({ attempts }) => attempts > 0).length;

  return (
    <Page
      className="problem-list"
      title="System design problems"
      description={`Draw a design and test it under load, or take the problem as a mock interview. You have been interviewed on ${interviewedCount} of ${problems.length}.`}
      actions={
        <Link href="/designs" className="button">
          Open the design lab
        </Link>
      }
    >
      <FilteredTable
        itemNoun="problems"
        items={problems}
        getSearchText={({ title, prompt, aliases }) => [title, prompt, ...aliases].join(' ')}
        filters={[
          { label: 'Difficulty', read: getDifficulty, options: DIFFICULTIES },
          { label: 'Status', read: ({ status }) => status, options: STATUSES },
        ]}
        header={
          <>
            <th>Problem</th>
            <th>Difficulty</th>
            <th className="number wide-only">Peak load</th>
            <th className="wide-only">Status</th>
            <th className="number">Best score</th>
          </>
        }
        renderRow={(problem) => (
          <tr key={problem.id}>
            <th scope="row">
              <Link href={`/problems/${problem.id}`}>{problem.title}</Link>
              <p className="hint wide-only">{problem.prompt}</p>
              {problem.status !== 'new' && (
                <p className="narrow-only">
                  <StatusBadge status={problem.status} />
                </p>
              )}
            </th>
            <td>
              <ProblemDifficulty problem={problem} />
            </td>
            <td className="number wide-only">{formatThousands(problem.peakRate)}/s</td>
            <td className="wide-only">
              <StatusBadge status={problem.status} />
            </td>
            <td className="number">{problem.bestScore ?? '–'}</td>
          </tr>
        )}
      />
    </Page>
  );
}
