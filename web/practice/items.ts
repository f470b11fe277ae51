/** Gathers puzzles, problems, quizzes and exercises from their features, in the one shape that Practice lists. */
import { formatPuzzleScore } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun } from '@quorum/util';
import { compact } from 'es-toolkit/array';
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
import { designApi } from '../api/design.ts';
import { exerciseApi } from '../api/exercises.ts';
import { interviewApi } from '../api/interviews.ts';
import { puzzlesApi } from '../api/puzzles.ts';
import { quizApi } from '../api/quiz.ts';
import { getDifficulty as getProblemDifficulty } from '../components/Badges.tsx';
import type { Difficulty } from '../components/DifficultyBadge.tsx';
import {
  formatPassedStages,
  getDifficulty as getExerciseDifficulty,
  getStatus,
} from '../exercises/labels.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { getEditorPath } from '../own-problems/paths.ts';
import { useRecheck } from '../problems/useRecheck.ts';

export const PRACTICE_KINDS = {
  problem: {
    title: 'Problems',
    description: 'Sketch a design in ten minutes, be interviewed on it, have it judged, or read its answer.',
  },
  puzzle: { title: 'Puzzles', description: 'Find the bug in a short design, make it happen, and fix it.' },
  quiz: { title: 'Quizzes', description: 'Each question comes back for review before you would forget it.' },
  exercise: {
    title: 'Exercises',
    description: 'Write the code for one node, and watch it meet crashes, lost messages and partitions.',
  },
};

export type PracticeKind = keyof typeof PRACTICE_KINDS;

export interface PracticeItem {
  /** The heading under which it is listed. */
  readonly section: string;
  readonly title: string;
  readonly path: string;
  /** The ways to practice it, if there are several. */
  readonly links?: readonly { readonly label: string; readonly path: string }[];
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
    section: type === 'design' ? 'Design puzzles' : 'Protocol puzzles',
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
  section: 'Tutorials for the judge',
  title: `${index + 1}. ${tutorial.title}`,
  path: `/problems/${tutorial.id}`,
  difficulty: 'easy',
  ...describeSubmissions(tutorial),
});

interface ProblemState {
  readonly judged: JudgedProblemSummary | undefined;
  readonly isSketched: boolean;
}

function describeProblem(problem: ProblemSummary, { judged, isSketched }: ProblemState): PracticeItem {
  const { id, attempts, activeInterviewId } = problem;
  const path = `/problems/${id}`;
  const interviewPath = activeInterviewId ? `/interviews/${activeInterviewId}` : `/interviews?problem=${id}`;
  const { status = 'not-started', notes = [] } = judged ? describeSubmissions(judged) : {};
  const practiced = compact([isSketched && 'Sketched', attempts > 0 && 'Interviewed']);
  return {
    section: 'Design problems',
    title: problem.title,
    path,
    links: compact([
      { label: 'Sketch', path: `${path}/sketch` },
      { label: 'Interview', path: interviewPath },
      judged && { label: 'Judge', path },
      { label: 'Answer', path: `${path}/answer` },
    ]),
    summary: problem.prompt,
    keywords: problem.aliases,
    difficulty: getProblemDifficulty(problem),
    status: status === 'not-started' && practiced.length > 0 ? 'attempted' : status,
    notes: [...practiced, ...notes],
  };
}

const describeOwnProblem = (own: { id: string; title: string; state: OwnProblemState }): PracticeItem => ({
  section: 'Your problems',
  title: own.title,
  path: own.state === 'invalid' ? getEditorPath(own.id) : getWorkspacePath({ problem: own.id, followUp: 0 }),
  status: own.state === 'proven' ? 'solved' : 'attempted',
  notes: [OWN_PROBLEM_STATE_LABELS[own.state]],
});

function listQuizzes({ topics, due, hasMissedQuestions }: ProgressOverview): PracticeItem[] {
  const quiz = { section: 'Mixed quizzes', status: 'not-started' } as const;
  return [
    due > 0 && {
      ...quiz,
      title: 'Review',
      path: '/quiz?mode=review',
      summary: `${formatCountWithNoun(due, 'question')} that you are about to forget`,
    },
    { ...quiz, title: 'Quick quiz', path: '/quiz?mode=quiz', summary: 'New questions from all topics' },
    hasMissedQuestions && {
      ...quiz,
      title: 'Missed questions',
      path: '/quiz?mode=weak',
      summary: 'Another try at questions that you missed',
    },
    ...topics.map(
      ({ id, name, seen, total }): PracticeItem => ({
        section: 'Quizzes by topic',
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
    section: 'Coding exercises',
    title,
    path: `/exercises/${id}`,
    summary: topic,
    difficulty: getExerciseDifficulty(exercise),
    status: getStatus(exercise),
    notes: best ? [formatPassedStages(best, stageCount)] : [],
  };
}

/** A null input loads nothing. */
function useProblemItems(input: Record<string, never> | null) {
  const catalog = interviewApi.useQuery('mock/problems', input, ALWAYS_RELOAD);
  const sketches = interviewApi.useQuery('mock/sketches', input, ALWAYS_RELOAD);
  const judged = designApi.useQuery('design/problems', input, ALWAYS_RELOAD);
  const own = designApi.useQuery('design/own-problems', input, ALWAYS_RELOAD);

  const problems = judged.data?.problems ?? [];
  const targets = problems.flatMap((problem) => [problem, ...problem.startedFollowUps]);
  useRecheck(targets.filter(({ recheckState }) => recheckState === 'pending').length, judged.mutate);

  const sketchedIds = new Set(sketches.data?.sketches.map(({ problem }) => problem));
  return {
    queries: [catalog, sketches, judged, own],
    items: [
      ...(own.data?.problems.map(describeOwnProblem) ?? []),
      ...(catalog.data?.problems ?? []).map((problem) =>
        describeProblem(problem, {
          judged: problems.find(({ id }) => id === problem.id),
          isSketched: sketchedIds.has(problem.id),
        }),
      ),
      // They would fill the first screen, and the judge's page offers the first one to a newcomer anyway.
      ...problems.filter(({ isTutorial }) => isTutorial).map(describeTutorial),
    ],
  };
}

/** Loads the items of one kind. They are incomplete for as long as there is a `pendingQuery`. */
export function usePracticeItems(kind: PracticeKind) {
  const getInput = (wanted: PracticeKind) => (kind === wanted ? {} : null);
  const problems = useProblemItems(getInput('problem'));
  const puzzles = puzzlesApi.useQuery('design/puzzles', getInput('puzzle'), ALWAYS_RELOAD);
  const quizzes = quizApi.useQuery('progress/overview', getInput('quiz'), ALWAYS_RELOAD);
  const exercises = exerciseApi.useQuery('exercise/list', getInput('exercise'), ALWAYS_RELOAD);
  const { queries, items = [] } = {
    problem: problems,
    puzzle: { queries: [puzzles], items: puzzles.data?.puzzles.map(describePuzzle) },
    quiz: { queries: [quizzes], items: quizzes.data && listQuizzes(quizzes.data) },
    exercise: { queries: [exercises], items: exercises.data?.exercises.map(describeExercise) },
  }[kind];
  return { items, pendingQuery: queries.find(({ data }) => !data) };
}
