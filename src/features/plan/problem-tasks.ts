/** The tasks that belong to a problem: its sketch, design, follow-up, repeat from memory and interviews. */

import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import { crossFeatureActions } from '../../bot/links.ts';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../../content/problems/index.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import { listJudgedTitles } from '../../content/problems/judged-targets.ts';
import { addDays } from '../../lib/time/index.ts';
import { normalizeDesign } from '../design/index.ts';
import {
  AMAZON_ROUND,
  INTERVIEW_DURATION_MS,
  isCompletedAmazonRound,
  isCompletedInterview,
} from '../interview/index.ts';
import { planActions } from './actions.ts';
import type { StudyHistory, StudyTaskContext } from './history.ts';
import { isCompleted, type StudyTask } from './task.ts';

export interface TrackedProblem {
  readonly id: string;
  readonly problem: Problem;
  /** The learner has worked on the problem or looked at an answer. */
  readonly isStudied: boolean;
  /** The problem is studied, or came up in an interview that ended too early to count. */
  readonly isSeen: boolean;
  readonly sketch: StudyTask;
  readonly mock: StudyTask;
  /** These three are absent if the judge can't check them. */
  readonly design?: StudyTask;
  readonly followUp?: StudyTask;
  readonly repeat?: StudyTask;
  readonly completed: readonly StudyTask[];
}

export const MOCK_MINUTES = INTERVIEW_DURATION_MS / MINUTE_MS;
/** A sketch is 10 minutes of notes, 15 to read an answer of about 2,900 words, and 5 for its figures and points. */
const MINUTES = { sketch: 30, puzzle: 3, tutorial: 4, design: 40, followUp: 25, repeat: 25, debrief: 10 };
const PUZZLE_COUNT = 3;
const VERSION_1_TUTORIAL_COUNT = 5;
const DAYS_BEFORE_REPEAT = 3;
/** An Amazon round is the final one if it is taken at most this many days before the interview. */
const FINAL_ROUND_DAYS = 7;
const MOCK_ADVICE = {
  3: 'Talk aloud, and take every second one with a partner if you can.',
  4: 'Take it at Senior level. Afterward, explain aloud what your design costs and how you would migrate to it without downtime. Take every second one with a partner if you can.',
  5: 'Take it at Principal level. Afterward, explain aloud what your design costs, how you would migrate to it and how you would divide it among teams. Take every second one with a partner if you can.',
};
/** A design counts as helped for 24 hours after a look at the answer, which can reach to the end of the next day. */
const DAYS_AFTER_HELP = 2;

const { judge } = crossFeatureActions;

/** The first puzzles and the tutorials teach the design notation, which a learner who has solved a problem already knows. */
export async function trackNotation(history: StudyHistory): Promise<StudyTask[]> {
  const tasks = [trackFirstPuzzles(history), await trackTutorials(history)];
  const hasSolved = history.acceptedDesigns.some(({ problem }) => getProblemCatalog().find(problem));
  return hasSolved ? tasks.filter(isCompleted) : tasks;
}

/** The tutorials are one task, which opens the first that is unsolved. */
async function trackTutorials({ acceptedDesigns, hasVersion1Solution }: StudyHistory): Promise<StudyTask> {
  const tutorials = (await listJudgedTitles()).filter(({ isTutorial }) => isTutorial);
  const ids = tutorials.map(({ id }) => id);
  // A tutorial that was added later must not reopen the task for a learner who began with version 1.0.
  const assignedIds = hasVersion1Solution ? ids.slice(0, VERSION_1_TUTORIAL_COUNT) : ids;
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

/** Without a problem, the interviewer chooses one. */
export const createMock = (problem: Problem | undefined, level: InterviewLevel): StudyTask => ({
  kind: 'mock',
  id: problem?.id ?? '',
  title: problem ? `Mock interview: ${problem.title}` : 'Mock interview',
  durationMinutes: MOCK_MINUTES + MINUTES.debrief,
  actionId: planActions.mock.id({ problemId: problem?.id }),
  path: problem ? `/interviews?problem=${problem.id}` : '/interviews',
  note: `The time includes ${MINUTES.debrief} minutes to go through your debrief. ${MOCK_ADVICE[level]}`,
});

/** Returns `undefined` once the round has been taken. Its title keeps the problem a surprise. */
export function createFinalRound(
  problem: Problem | undefined,
  { goal, history, level, toDay }: StudyTaskContext,
): StudyTask | undefined {
  const isFinal = (day: string) =>
    !goal || (day >= goal.startedOn && day >= addDays(goal.interviewDate, -FINAL_ROUND_DAYS));
  if (history.interviews.some((one) => isCompletedAmazonRound(one) && isFinal(toDay(one.at))))
    return undefined;
  return {
    ...createMock(problem, level),
    key: `final_${goal?.interviewDate ?? ''}`,
    isAmazonRound: true,
    title: 'Final mock interview: an Amazon round, with two stories and an unseen problem',
    durationMinutes: AMAZON_ROUND.minutes + MINUTES.debrief,
    path: `/interviews?round=amazon${problem ? `&problem=${problem.id}` : ''}`,
    note: `Take it aloud, in one sitting and without notes. The time includes ${MINUTES.debrief} minutes to go through your debrief.`,
  };
}

export async function trackProblems(context: StudyTaskContext): Promise<TrackedProblem[]> {
  const tracked: TrackedProblem[] = [];
  // The specifications are loaded one by one, so that their first use doesn't hold up other requests.
  for (const problem of getProblemCatalog().problems) tracked.push(await trackProblem(problem, context));
  return tracked;
}

async function trackProblem(problem: Problem, context: StudyTaskContext): Promise<TrackedProblem> {
  const { id, title } = problem;
  const { history, level } = context;
  const specification = (await loadJudgedProblem(id))?.specification;
  const design =
    specification && !specification.sizingOnly ? trackDesign(problem, false, context) : undefined;
  const followUp = design && specification?.followUps ? trackDesign(problem, true, context) : undefined;
  const repeats = design ? trackRepeats(problem, context) : [];
  const mock = createMock(problem, level);
  const sketch: StudyTask = {
    kind: 'sketch',
    id,
    title: `Sketch, then read the answer: ${title}`,
    durationMinutes: MINUTES.sketch,
    actionId: crossFeatureActions.mock.sketch.id({ problemId: id }),
    path: `/answers/${id}`,
    note: 'Spend ten minutes on your own design, and then tick the model answer’s points that you had.',
    completedAt: history.sketches.find((one) => one.problem === id)?.at,
  };
  const interviews = history.interviews.filter(
    ({ state }) => state.problem === id && state.clock.status === 'over',
  );
  const mocks = interviews.filter(isCompletedInterview).map(({ at }) => ({ ...mock, completedAt: at }));
  const completed = [design ?? [], followUp ?? [], repeats, mocks, sketch].flat().filter(isCompleted);
  const isStudied = completed.length > 0 || history.openedProblemIds.has(id);
  const isSeen = isStudied || interviews.length > 0;
  return { id, problem, isStudied, isSeen, sketch, mock, design, followUp, repeat: repeats[0], completed };
}

/** A design or follow-up is completed when the judge accepts one that the learner wrote without the answer's help. A plan has only a problem's first follow-up. */
function trackDesign(
  { id, title }: Problem,
  isFollowUp: boolean,
  { history, toDay }: StudyTaskContext,
): StudyTask {
  const accepted = history.acceptedDesigns.filter(
    (one) => one.problem === id && one.followUp === Number(isFollowUp),
  );
  const args = { problemId: id, part: isFollowUp ? ('follow-up' as const) : undefined };
  const task: StudyTask = {
    kind: isFollowUp ? 'follow-up' : 'design',
    id,
    title: `${isFollowUp ? 'Follow-up' : 'Design'}: ${title}`,
    durationMinutes: isFollowUp ? MINUTES.followUp : MINUTES.design,
    actionId: judge.brief.id(args),
    path: `/problems/${id}${isFollowUp ? '?follow-up' : ''}`,
    completedAt: accepted.find(({ isAssisted }) => !isAssisted)?.at,
  };
  const helpedAt = accepted.at(-1)?.at;
  if (task.completedAt !== undefined || helpedAt === undefined) return task;
  return {
    ...task,
    actionId: judge.recall.id(args),
    path: isFollowUp ? task.path : `${task.path}?from-memory`,
    note: 'You solved this with the answer’s help, so it comes back until you can do it on your own.',
    notBefore: addDays(toDay(helpedAt), DAYS_AFTER_HELP),
  };
}

/** A repeat is an accepted design on a later day that is the learner's own and not a copy of an earlier one. */
function trackRepeats({ id, title }: Problem, { history, today, toDay }: StudyTaskContext): StudyTask[] {
  const repeat: StudyTask = {
    kind: 'repeat',
    id,
    title: `From memory: ${title}`,
    durationMinutes: MINUTES.repeat,
    actionId: judge.recall.id({ problemId: id }),
    path: `/problems/${id}?from-memory`,
    note: 'Write it again without looking. A copy of an earlier design doesn’t count.',
  };
  const seenTexts = new Set<string>();
  const timesByDay = new Map<string, number>();
  for (const { problem, followUp, isAssisted, text, at } of history.acceptedDesigns) {
    if (problem !== id || followUp > 0) continue;
    const normalized = normalizeDesign(text);
    if (!isAssisted && !seenTexts.has(normalized) && !timesByDay.has(toDay(at)))
      timesByDay.set(toDay(at), at);
    seenTexts.add(normalized);
  }
  const [solvedAt, ...repeatTimes] = timesByDay.values();
  if (repeatTimes.length > 0) return repeatTimes.map((completedAt) => ({ ...repeat, completedAt }));
  return [
    { ...repeat, notBefore: addDays(solvedAt === undefined ? today : toDay(solvedAt), DAYS_BEFORE_REPEAT) },
  ];
}
