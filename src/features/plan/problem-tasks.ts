/** The tasks that belong to a problem: its design, its follow-up, its repeats from memory and its mock interviews. */

import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { crossFeatureActions } from '../../bot/links.ts';
import { FREQUENCY_SCORES } from '../../content/frequency.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import { listJudgedTitles } from '../../content/problems/judged-targets.ts';
import { listPuzzleIds } from '../../content/puzzles.ts';
import { addDays } from '../../lib/time/index.ts';
import { normalizeDesign } from '../design/index.ts';
import { INTERVIEW_DURATION_MS, isCompletedInterview } from '../interview/index.ts';
import { planActions } from './actions.ts';
import type { StudyHistory, StudyTaskContext, TrackedTask } from './history.ts';
import type { RankedProblem } from './priorities.ts';
import { getTaskKey, type StudyTask } from './schedule.ts';

export const MOCK_MINUTES = INTERVIEW_DURATION_MS / MINUTE_MS;
const MINUTES = { puzzle: 3, tutorial: 4, design: 40, followUp: 25, repeat: 25, debrief: 10 };
const PUZZLE_COUNT = 3;
const VERSION_1_TUTORIAL_COUNT = 5;
/** Of the first few common problems that need only core lessons, the last are kept unseen for the key mock interviews. */
const RESERVED = { amongFirst: 3, count: 2, minScore: FREQUENCY_SCORES.usually - 0.5 };
/** Beyond this many designs, a learner gains more from mock interviews and from going over the same problems. */
const MAX_DESIGNS = { 3: 12, 4: 16, 5: 20 };
/** A problem with a lower score is too seldom asked, or too far from the target level, to be worth a mock interview. */
const MIN_SCORE = FREQUENCY_SCORES.often - 0.5;
/** Every design and mock interview builds on these. */
const FOUNDATION_LESSON_IDS = ['interview-method', 'estimation', 'data-modeling', 'caching'];
const MOCK_ADVICE = {
  3: 'Talk aloud, and take every second one with a partner if you can.',
  4: 'Take it at Senior level. Afterward, explain aloud what your design costs and how you would migrate to it without downtime. Take every second one with a partner if you can.',
  5: 'Take it at Principal level. Afterward, explain aloud what your design costs, how you would migrate to it and how you would divide it among teams. Take every second one with a partner if you can.',
};
/** A design counts as helped for 24 hours after a look at the answer, which can reach to the end of the next day. */
const DAYS_AFTER_HELP = 2;

const { judge } = crossFeatureActions;

const getLessonKey = (id: string) => getTaskKey({ kind: 'lesson', id });

/**
 * The tutorials teach the design notation, which a learner who has solved a problem already knows. They are one task,
 * which opens the first that is unsolved and comes before the first design or mock interview.
 */
export async function trackTutorials({
  acceptedDesigns,
  hasVersion1Solution,
}: StudyHistory): Promise<TrackedTask> {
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
    priority: acceptedDesigns.some(({ problem }) => !ids.includes(problem)) ? 'excluded' : 'urgent',
    prerequisites: ['lesson'],
    completedAt: unsolvedCount > 0 ? undefined : Math.max(...solvedTimes),
  };
}

/**
 * A learner reads a few designs before writing one, so the puzzles follow the plan's first lesson. Any finished first
 * attempt counts, whatever its score. The remaining puzzles are tasks of their own, for the days that have no design.
 *
 * @param priority That of the tutorials, because whoever can skip those can skip the first puzzles too.
 */
export function trackPuzzles(
  { history: { finishedPuzzles }, toDay }: StudyTaskContext,
  priority: StudyTask['priority'],
): TrackedTask[] {
  const times = finishedPuzzles.map(({ at }) => at).sort((a, b) => a - b);
  const isUnderway = times.length > 0 && times.length < PUZZLE_COUNT;
  const single: StudyTask = {
    kind: 'puzzle',
    id: '',
    title: 'Puzzle: find the bug in a design',
    durationMinutes: MINUTES.puzzle,
    actionId: crossFeatureActions.puzzle.review.id(),
    path: '/puzzles/next',
  };
  const firstSet: TrackedTask = {
    ...single,
    kind: 'puzzles',
    title: `${isUnderway ? `Puzzle ${times.length + 1} of ${PUZZLE_COUNT}` : `${PUZZLE_COUNT} puzzles`}: find the bug in a design`,
    durationMinutes: MINUTES.puzzle * (PUZZLE_COUNT - (isUnderway ? times.length : 0)),
    priority,
    prerequisites: ['lesson'],
    completedAt: times[PUZZLE_COUNT - 1],
  };
  return [
    firstSet,
    ...uniqBy(times, (at) => toDay(at)).map((completedAt) => ({ ...single, completedAt })),
    ...Array.from({ length: listPuzzleIds().length - Math.max(times.length, PUZZLE_COUNT) }, () => ({
      ...single,
    })),
  ];
}

/**
 * @param getExtraPrerequisites Returns the keys of what else must come before a problem's design.
 */
export async function trackProblems(
  context: StudyTaskContext,
  coreLessonIds: readonly string[],
  getExtraPrerequisites: (problemId: string) => readonly string[],
): Promise<TrackedTask[]> {
  const tasks: TrackedTask[] = [];
  const reserved = context.problems
    .filter(
      ({ score, lessons }) =>
        score >= RESERVED.minScore && lessons.every(({ id }) => coreLessonIds.includes(id)),
    )
    // A plan has to open with the problems that are built on a foundation lesson.
    .filter(({ lessons: [central] }) => central && !FOUNDATION_LESSON_IDS.includes(central.id))
    .slice(0, RESERVED.amongFirst)
    .slice(-RESERVED.count);
  let designCount = 0;
  // The specifications are loaded one by one, so that their first use doesn't hold up other requests.
  for (const ranked of context.problems) {
    const { id, title } = ranked.problem;
    const priority =
      ranked.score < MIN_SCORE ? 'excluded' : reserved.includes(ranked) ? 'reserved' : undefined;
    const lessonKeys = [...FOUNDATION_LESSON_IDS, ...ranked.lessons.map((lesson) => lesson.id)].map(
      getLessonKey,
    );
    const mock: StudyTask = {
      kind: 'mock',
      id,
      title: `Mock interview: ${title}`,
      durationMinutes: MOCK_MINUTES + MINUTES.debrief,
      actionId: planActions.mock.id({ problemId: id }),
      path: `/interviews?problem=${id}`,
      note: `The time includes ${MINUTES.debrief} minutes to go through your debrief. ${MOCK_ADVICE[context.level]}`,
      priority,
      prerequisites: [...new Set([...lessonKeys, getLessonKey('api-design'), 'design'])],
    };
    const taken = context.history.interviews.filter(
      (one) => one.state.problem === id && isCompletedInterview(one),
    );
    tasks.push(mock, ...taken.map(({ at }) => ({ ...mock, completedAt: at })));

    const specification = (await loadJudgedProblem(id))?.specification;
    if (!specification || specification.sizingOnly) continue;
    const design = trackDesign(ranked, false, context);
    const isExtra = ++designCount > MAX_DESIGNS[context.level];
    // A design that was solved with help comes back, whichever problem it is.
    const designPriority = design.notBefore ? undefined : isExtra ? 'excluded' : priority;
    tasks.push(
      { ...design, priority: designPriority, prerequisites: [...lessonKeys, ...getExtraPrerequisites(id)] },
      ...trackRepeats(ranked, context),
    );
    if (specification.followUps)
      tasks.push({ ...trackDesign(ranked, true, context), prerequisites: [getTaskKey(design), 'mock'] });
  }
  return tasks;
}

/** A design or follow-up is completed when the judge accepts one that the learner wrote without the answer's help. A plan has only a problem's first follow-up. */
function trackDesign(
  { problem: { id, title } }: RankedProblem,
  isFollowUp: boolean,
  { history, toDay }: StudyTaskContext,
): TrackedTask {
  const accepted = history.acceptedDesigns.filter(
    (one) => one.problem === id && one.followUp === Number(isFollowUp),
  );
  const args = { problemId: id, part: isFollowUp ? ('follow-up' as const) : undefined };
  const task: TrackedTask = {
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
function trackRepeats(
  { problem: { id, title } }: RankedProblem,
  { history, toDay }: StudyTaskContext,
): TrackedTask[] {
  const repeat: StudyTask = {
    kind: 'repeat',
    id,
    title: `From memory: ${title}`,
    durationMinutes: MINUTES.repeat,
    actionId: judge.recall.id({ problemId: id }),
    path: `/problems/${id}?from-memory`,
    note: 'Write it again without looking. A copy of an earlier design doesn’t count.',
    prerequisites: [getTaskKey({ kind: 'design', id })],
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
  return [repeat, ...[...timesByDay.values()].slice(1).map((completedAt) => ({ ...repeat, completedAt }))];
}
