import './exercise-list.css';
import { formatCountWithNoun } from '@quorum/util';
import { Link } from 'wouter';
import type { ExerciseSummary } from '../../src/features/exercises/api.ts';
import { DIFFICULTIES } from '../components/DifficultyBadge.tsx';
import { FilteredTable } from '../components/FilteredTable.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { exerciseApi } from './api.ts';
import {
  ExerciseDifficulty,
  formatPassedRuns,
  formatPassedStages,
  getDifficulty,
  getStatus,
  STATUSES,
} from './labels.tsx';

export default function ExerciseListPage() {
  const query = exerciseApi.useQuery('exercise/list', {});
  if (!query.data) return <PendingPage query={query} />;
  const { exercises } = query.data;
  const topics = [...new Set(exercises.map(({ topic }) => topic))].sort();
  const solvedCount = exercises.filter(
    ({ best }) => best?.verdict === 'pass' && !best.isGradedLocally,
  ).length;
  return (
    <Page
      title="Coding exercises"
      description="Write the code for one node. Quorum runs it as a distributed system with crashes, lost messages, and partitions."
      className="exercise-list"
      actions={
        <label className="solved-count">
          {solvedCount} of {exercises.length} solved
          <progress value={solvedCount} max={exercises.length} />
        </label>
      }
    >
      <FilteredTable
        itemNoun="exercises"
        items={exercises}
        getSearchText={({ title, topic }) => `${title} ${topic}`}
        filters={[
          { label: 'Difficulty', read: getDifficulty, options: DIFFICULTIES },
          { label: 'Status', read: getStatus, options: STATUSES },
          {
            label: 'Topic',
            read: ({ topic }) => topic,
            options: Object.fromEntries(topics.map((topic) => [topic, { label: topic }])),
          },
        ]}
        header={
          <>
            <th className="status">
              <span className="sr-only">Status</span>
            </th>
            <th>Exercise</th>
            <th className="topic">Topic</th>
            <th>Difficulty</th>
            <th>Best result</th>
          </>
        }
        renderRow={(exercise) => <ExerciseRow key={exercise.id} exercise={exercise} />}
      />
    </Page>
  );
}

function ExerciseRow({ exercise }: { readonly exercise: ExerciseSummary }) {
  const { id, title, topic, best, stageCount, attemptCount } = exercise;
  const { label, tone, Icon } = STATUSES[getStatus(exercise)];
  return (
    <tr>
      <td className={`status ${tone}`}>
        <Icon role="img" aria-label={label} />
      </td>
      <th scope="row">
        <Link href={`/exercises/${id}`}>{title}</Link>
      </th>
      <td className="topic">{topic}</td>
      <td>
        <ExerciseDifficulty exercise={exercise} />
      </td>
      <td className={best ? undefined : 'hint'}>
        {best ? formatPassedStages(best, stageCount) : '–'}
        {best && (
          <div className="hint">
            {best.runCount > 0 && `${formatPassedRuns(best.passedRunCount, best.runCount)} · `}
            {formatCountWithNoun(attemptCount, 'attempt')}
          </div>
        )}
      </td>
    </tr>
  );
}
