/** Works out how far a learner is with sketches, judged designs, puzzles and interviews. */

import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import { crossFeatureActions } from '../../../../bot/links.ts';
import { findInterviewProblem, type InterviewLevel } from '../../../../content/problems/index.ts';
import { getUnitRound, type Unit } from '../../../../content/syllabus.ts';
import { AMAZON_ROUND, INTERVIEW_DURATION_MS } from '../../../interview/index.ts';
import { planActions } from '../../actions.ts';
import type { StudyHistory } from '../history.ts';
import { planPreferences } from '../preferences.ts';
import { findCompletionTime, type StudyTask } from '../task.ts';

export const MOCK_MINUTES = INTERVIEW_DURATION_MS / MINUTE_MS;
/** A sketch is 10 minutes of notes, 15 to read an answer of about 2,900 words, and 5 for its figures and points. */
const MINUTES = { sketch: 30, puzzle: 3, tutorial: 4, design: 40, followUp: 25, debrief: 10 };
const PUZZLE_COUNT = 3;
const MOCK_ADVICE = {
  3: 'Talk aloud, and take every second one with a partner if you can.',
  4: 'Take it at Senior level. Afterward, explain aloud what your design costs and how you would migrate to it without downtime. Take every second one with a partner if you can.',
  5: 'Take it at Principal level. Afterward, explain aloud what your design costs, how you would migrate to it and how you would divide it among teams. Take every second one with a partner if you can.',
};

const { judge } = crossFeatureActions;

export type Tutorials = readonly { readonly id: string; readonly title: string }[];

export const getProblemTitle = (id: string): string => findInterviewProblem({ problem: id })?.title ?? id;

export const trackNotation = (history: StudyHistory, tutorials: Tutorials): StudyTask[] => [
  trackFirstPuzzles(history),
  trackTutorials(history, tutorials),
];

/** The tutorials are one task, which opens the first that is unsolved. */
function trackTutorials({ acceptedDesigns, learner }: StudyHistory, tutorials: Tutorials): StudyTask {
  const assignedIds = tutorials.slice(0, planPreferences.of(learner).tutorialCount).map(({ id }) => id);
  const solvedTimes = assignedIds.map(
    (id) => acceptedDesigns.find(({ problem }) => problem === id)?.at ?? Infinity,
  );
  const unsolvedCount = solvedTimes.filter((at) => at === Infinity).length;
  const nextIndex = Math.max(0, solvedTimes.indexOf(Infinity));
  const { id: nextId, title } = getElementOrThrow(tutorials, nextIndex);
  return {
    kind: 'tutorial',
    id: '',
    title:
      nextIndex === 0
        ? 'Tutorials: write a design for the judge'
        : `Tutorial ${nextIndex + 1} of ${assignedIds.length}: ${title}`,
    durationMinutes: MINUTES.tutorial * (unsolvedCount || assignedIds.length),
    wholeMinutes: MINUTES.tutorial * assignedIds.length,
    actionId: judge.brief.id({ problemId: nextId }),
    path: `/problems/${nextId}`,
    completedAt: unsolvedCount > 0 ? undefined : Math.max(...solvedTimes),
  };
}

/** A learner reads a few designs before writing one. Any finished first attempt counts, whatever its score. */
function trackFirstPuzzles({ finishedPuzzles }: StudyHistory): StudyTask {
  const { length } = finishedPuzzles;
  const isUnderway = length > 0 && length < PUZZLE_COUNT;
  return {
    kind: 'puzzles',
    id: '',
    title: `${isUnderway ? `Puzzle ${length + 1} of ${PUZZLE_COUNT}` : `${PUZZLE_COUNT} puzzles`}: find the bug in a design`,
    durationMinutes: MINUTES.puzzle * (PUZZLE_COUNT - (isUnderway ? length : 0)),
    wholeMinutes: MINUTES.puzzle * PUZZLE_COUNT,
    actionId: crossFeatureActions.puzzle.review.id(),
    path: '/puzzles/next',
    completedAt: finishedPuzzles[PUZZLE_COUNT - 1]?.at,
  };
}

export const trackPuzzle = (id: string, { finishedPuzzles }: StudyHistory): StudyTask => ({
  kind: 'puzzle',
  id,
  title: 'Puzzle: find the bug in a design',
  durationMinutes: MINUTES.puzzle,
  actionId: crossFeatureActions.puzzle.review.id({ puzzleId: id }),
  path: `/puzzles/${id}`,
  completedAt: finishedPuzzles.find((one) => one.id === id)?.at,
});

/** Lists the finished puzzles that the task for the first few doesn't stand for. */
export const trackLaterPuzzles = (history: StudyHistory): StudyTask[] =>
  history.finishedPuzzles
    .slice(history.finishedPuzzles.length < PUZZLE_COUNT ? 0 : PUZZLE_COUNT)
    .map(({ id }) => trackPuzzle(id, history));

/** Without a problem, the interview draws one that the learner hasn't seen and their group isn't saving. */
export const createMock = (problemId: string | undefined, level: InterviewLevel): StudyTask => ({
  kind: 'mock',
  id: problemId ?? '',
  title: problemId ? `Mock interview: ${getProblemTitle(problemId)}` : 'Mock interview',
  durationMinutes: MOCK_MINUTES + MINUTES.debrief,
  actionId: planActions.mock.id({ problemId }),
  path: problemId ? `/interviews?problem=${problemId}` : '/interviews',
  note: `The time includes ${MINUTES.debrief} minutes to go through your debrief. ${MOCK_ADVICE[level]}`,
});

const createAmazonRound = (problemId: string | undefined, level: InterviewLevel): StudyTask => ({
  ...createMock(problemId, level),
  isAmazonRound: true,
  title: `Mock interview: ${problemId ? `${getProblemTitle(problemId)}, as ` : ''}an Amazon round`,
  durationMinutes: AMAZON_ROUND.minutes + MINUTES.debrief,
  path: `/interviews?round=amazon${problemId ? `&problem=${problemId}` : ''}`,
});

/** The unit decides the kind of round, even if its own problem isn't available. */
export const createUnitInterview = (
  unit: Unit,
  problemId: string | undefined,
  level: InterviewLevel,
): StudyTask => ({
  ...(getUnitRound(unit) === 'amazon' ? createAmazonRound : createMock)(problemId, level),
  key: `problem_${unit.secondProblem}`,
});

export const getLobbyActionId = ({ id, isAmazonRound }: StudyTask): string =>
  crossFeatureActions.mock.lobby.id({
    problemId: id || undefined,
    round: isAmazonRound ? 'amazon' : undefined,
  });

export const createFinalRound = (interviewDate: string, level: InterviewLevel): StudyTask => ({
  ...createAmazonRound(undefined, level),
  key: `final_${interviewDate}`,
  title: 'Final mock interview: an Amazon round, with two stories and an unseen problem',
  note: `Take it aloud, in one sitting and without notes. The time includes ${MINUTES.debrief} minutes to go through your debrief.`,
});

/** A problem is done once it has been sketched, accepted by the judge, or taken as an interview's candidate. */
export const trackProblem = (
  id: string,
  { sketches, acceptedDesigns, interviews }: StudyHistory,
): StudyTask => ({
  kind: 'sketch',
  id,
  title: `Sketch, then read the answer: ${getProblemTitle(id)}`,
  durationMinutes: MINUTES.sketch,
  actionId: crossFeatureActions.mock.sketch.id({ problemId: id }),
  path: `/problems/${id}/sketch`,
  note: 'Spend ten minutes on your own design, and then tick the model answer’s points that you had.',
  completedAt: findCompletionTime(
    [
      sketches.find(({ problem }) => problem === id)?.at,
      acceptedDesigns.find(({ problem, followUp }) => problem === id && followUp === 0)?.at,
      interviews.find(({ problem, role }) => problem === id && role === 'candidate')?.at,
    ],
    1,
  ),
});

export const createAnswerTask = (id: string): StudyTask => ({
  kind: 'reading',
  id,
  title: `Model answer: ${getProblemTitle(id)}`,
  durationMinutes: MINUTES.sketch / 2,
  actionId: crossFeatureActions.mock.section.id({ problemId: id }),
  path: `/problems/${id}/answer`,
});

/** A plan has only a problem's first follow-up. */
export const trackDesign = (
  id: string,
  isFollowUp: boolean,
  { acceptedDesigns }: StudyHistory,
): StudyTask => ({
  kind: isFollowUp ? 'follow-up' : 'design',
  id,
  title: `${isFollowUp ? 'Follow-up' : 'Design'}: ${getProblemTitle(id)}`,
  durationMinutes: isFollowUp ? MINUTES.followUp : MINUTES.design,
  actionId: judge.brief.id({ problemId: id, part: isFollowUp ? 'follow-up' : undefined }),
  path: `/problems/${id}${isFollowUp ? '?follow-up' : ''}`,
  completedAt: acceptedDesigns.find((one) => one.problem === id && one.followUp === Number(isFollowUp))?.at,
});
