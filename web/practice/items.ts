/** Gathers puzzles, problems, quizzes and exercises from their features, in the one shape that Practice lists. */
import { formatPuzzleScore } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun } from '@quorum/util';
import { zip } from 'es-toolkit/array';
import type { JudgedProblemSummary, OwnProblemState } from '../../src/features/design/api.ts';
import {
  getWorkspacePath,
  isSolved,
  NO_LONGER_PASSES_LABEL,
  OWN_PROBLEM_STATE_LABELS,
} from '../../src/features/design/browser.ts';
import type { ExerciseSummary } from '../../src/features/exercises/api.ts';
import type { ProblemSummary } from '../../src/features/interview/api.ts';
import type { ProgressOverview } from '../../src/features/plan/api.ts';
import type { PuzzleSummary } from '../../src/features/puzzles/api.ts';
import type { Difficulty } from '../components/DifficultyBadge.tsx';
import { designApi } from '../design/api.ts';
import { exerciseApi } from '../exercises/api.ts';
import { formatPassedStages, getDifficulty as getExerciseDifficulty } from '../exercises/labels.tsx';
import { interviewApi } from '../interviews/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useHasServer } from '../lib/session.ts';
import { getEditorPath } from '../own-problems/paths.ts';
import { getDifficulty as getProblemDifficulty } from '../problems/Badges.tsx';
import { useRecheck } from '../problems/useRecheck.ts';
import { puzzlesApi } from '../puzzles/api.ts';
import { quizApi } from '../quiz/api.ts';

export const PRACTICE_KINDS = {
  puzzle: { title: 'Puzzles', description: 'Find the bug in a short design, make it happen, and fix it.' },
  problem: {
    title: 'Problems',
    description: 'Write a design, and the judge accepts it or shows you how it fails.',
  },
  quiz: { title: 'Quizzes', description: 'Each question comes back for review before you would forget it.' },
  exercise: {
    title: 'Exercises',
    description: 'Write the code for one node, and watch it meet crashes, lost messages and partitions.',
  },
};

export interface PracticeItem {
  readonly kind: keyof typeof PRACTICE_KINDS;
  /** What the item is, such as `Tutorial`. */
  readonly label: string;
  readonly title: string;
  readonly path: string;
  /** Plain text, apart from code in backticks. */
  readonly summary?: string;
  /** Other words by which a search finds it. */
  readonly keywords?: readonly string[];
  readonly difficulty?: Difficulty;
  readonly status: 'not-started' | 'attempted' | 'solved';
  /** What the status leaves out, such as `No longer passes`. */
  readonly notes?: readonly string[];
}

function describePuzzle({ type, title, path, level, story, status, score }: PuzzleSummary): PracticeItem {
  // A design puzzle can be finished by giving up on the attack.
  const isBroken = status === 'finished' && score?.movesOverPar !== null;
  return {
    kind: 'puzzle',
    label: type === 'design' ? 'Design puzzle' : 'Protocol puzzle',
    title,
    path,
    summary: score ? formatPuzzleScore(score) : story,
    difficulty: level,
    status: status === 'not-started' ? status : isBroken ? 'solved' : 'attempted',
  };
}

function describeSubmissions({ status, recheckState, startedFollowUps }: JudgedProblemSummary) {
  const { length } = startedFollowUps.filter((followUp) => isSolved(followUp.status));
  return {
    status,
    notes: [
      recheckState === 'failing' && NO_LONGER_PASSES_LABEL,
      length > 0 && `${formatCountWithNoun(length, 'follow-up')} solved`,
      startedFollowUps.some((followUp) => followUp.recheckState === 'failing') &&
        `Follow-up ${NO_LONGER_PASSES_LABEL.toLowerCase()}`,
    ].filter((note) => note !== false),
  } as const;
}

const describeTutorial = (tutorial: JudgedProblemSummary, index: number): PracticeItem => ({
  kind: 'problem',
  label: 'Tutorial',
  title: `${index + 1}. ${tutorial.title}`,
  path: `/problems/${tutorial.id}`,
  difficulty: 'easy',
  ...describeSubmissions(tutorial),
});

const describeProblem = (problem: ProblemSummary, judged?: JudgedProblemSummary): PracticeItem => ({
  kind: 'problem',
  label: 'Design problem',
  title: problem.title,
  path: `/problems/${problem.id}`,
  summary: problem.prompt,
  keywords: problem.aliases,
  difficulty: getProblemDifficulty(problem),
  ...(judged ? describeSubmissions(judged) : { status: 'not-started', notes: ['Interview only'] }),
});

const describeOwnProblem = (own: { id: string; title: string; state: OwnProblemState }): PracticeItem => ({
  kind: 'problem',
  label: 'Your problem',
  title: own.title,
  path: own.state === 'invalid' ? getEditorPath(own.id) : getWorkspacePath({ problem: own.id, followUp: 0 }),
  status: own.state === 'proven' ? 'solved' : 'attempted',
  notes: [OWN_PROBLEM_STATE_LABELS[own.state]],
});

function listQuizzes({ topics, due, hasWeakSpots }: ProgressOverview): PracticeItem[] {
  const quiz = { kind: 'quiz', label: 'Quiz', status: 'not-started' } as const;
  return [
    due > 0 && {
      ...quiz,
      title: 'Review',
      path: '/quiz?mode=review',
      summary: `${formatCountWithNoun(due, 'question')} that you are about to forget`,
    },
    { ...quiz, title: 'Quick quiz', path: '/quiz?mode=quiz', summary: 'New questions from all topics' },
    hasWeakSpots && {
      ...quiz,
      title: 'Weak spots',
      path: '/quiz?mode=weak',
      summary: 'Another try at questions that you missed',
    },
    ...topics.map(
      ({ id, name, seen, total }): PracticeItem => ({
        ...quiz,
        title: name,
        path: `/quiz?topic=${id}`,
        summary: seen === 0 ? `${total} questions` : `${seen} of ${total} questions seen`,
        status: seen === 0 ? 'not-started' : 'attempted',
      }),
    ),
  ].filter((item) => item !== false);
}

function describeExercise(exercise: ExerciseSummary): PracticeItem {
  const { id, title, topic, best, stageCount } = exercise;
  return {
    kind: 'exercise',
    label: 'Coding exercise',
    title,
    path: `/exercises/${id}`,
    summary: topic,
    difficulty: getExerciseDifficulty(exercise),
    status: !best ? 'not-started' : best.verdict === 'pass' ? 'solved' : 'attempted',
    notes: best ? [formatPassedStages(best, stageCount)] : [],
  };
}

/** Returns the items once every list has loaded, and until then a query that is still pending. */
export function usePracticeItems() {
  const serverInput = useHasServer() ? {} : null;
  const puzzles = puzzlesApi.useQuery('design/puzzles', {}, ALWAYS_RELOAD);
  const catalog = interviewApi.useQuery('mock/problems', {});
  const judged = designApi.useQuery('design/problems', {}, ALWAYS_RELOAD);
  const own = designApi.useQuery('design/own-problems', {}, ALWAYS_RELOAD);
  const quizzes = quizApi.useQuery('progress/overview', serverInput, ALWAYS_RELOAD);
  const exercises = exerciseApi.useQuery('exercise/list', serverInput, ALWAYS_RELOAD);

  const problems = judged.data?.problems ?? [];
  const targets = problems.flatMap((problem) => [problem, ...problem.startedFollowUps]);
  useRecheck(targets.filter(({ recheckState }) => recheckState === 'pending').length, judged.mutate);

  const lists: PracticeItem[][] = [
    puzzles.data?.puzzles.map(describePuzzle) ?? [],
    [
      ...(own.data?.problems.map(describeOwnProblem) ?? []),
      ...problems.filter(({ isTutorial }) => isTutorial).map(describeTutorial),
      ...(catalog.data?.problems ?? []).map((problem) =>
        describeProblem(
          problem,
          problems.find(({ id }) => id === problem.id),
        ),
      ),
    ],
    quizzes.data ? listQuizzes(quizzes.data) : [],
    exercises.data?.exercises.map(describeExercise) ?? [],
  ];
  return {
    pendingQuery: [puzzles, catalog, judged, own, ...(serverInput ? [quizzes, exercises] : [])].find(
      ({ data }) => !data,
    ),
    // The kinds take turns, so that the first screen has the start of each.
    items: zip(...lists).flatMap((row) => row.filter((item) => item !== undefined)),
  };
}
