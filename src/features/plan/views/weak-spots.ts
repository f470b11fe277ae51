/** Gathers what a learner should reread before their interview. It is all derived from what the activities recorded. */

import { CAUSE_KINDS, findBug, getBug } from '@quorum/judge/bugs';
import { formatCountWithNoun, joinWithAnd, stripMarkdown } from '@quorum/util';
import { compact, orderBy, partition, sortBy, uniq } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { canSender } from '../../../bot/assistant-policy.ts';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { createLessonFinder } from '../../course/index.ts';
import {
  buildStoryInventory,
  interviewPreferences,
  loadLatestAdvice,
  loadProblemResults,
  type ProblemResult,
  toExcerpt,
} from '../../interview/index.ts';
import type { LearnerProgress } from '../../practice/index.ts';
import type { WeakProblem, WeakSpot, WeakSpots } from '../api.ts';
import type { StudyHistory } from '../rules/history.ts';
import { isWeak } from '../rules/last-week.ts';
import { trackProblem } from '../rules/tasks/problems.ts';
import type { PlanViewContext } from '../services.ts';
import { loadStudyHistory } from './history.ts';

/** A topic is weak if the learner would recall less than this share of what they were asked about it. */
const WEAK_RECALL = 0.7;
const MAX_TOPICS = 5;
const MAX_TAKEAWAYS = 10;
const PRIORITY_COUNT = 3;
/** A priority names this many points, topics or principles, so that three of them fit a phone's screen. */
const MAX_NAMES = 3;
const MAX_ADVICE_LENGTH = 200;
const MAX_TAKEAWAY_LENGTH = 280;

function formatNames(names: readonly string[]): string {
  const otherCount = names.length - MAX_NAMES;
  return joinWithAnd(otherCount > 1 ? [...names.slice(0, MAX_NAMES), `${otherCount} more`] : names);
}

/** A problem that the learner is being interviewed on is left out, because its points would give the answer away. */
export async function loadTriedProblems(
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<ProblemResult[]> {
  const [results, running] = await Promise.all([
    loadProblemResults(history, store),
    store.interviews.findActive(learner.id),
  ]);
  const unassessed = getProblemCatalog()
    .problems.filter(
      (problem) => isFinished(problem, history) && !results.some((one) => one.problem === problem),
    )
    .map((problem) => ({ problem, assessedCount: 0, missed: [] }));
  return [...results, ...unassessed].filter(({ problem }) => problem.id !== running?.state.problem);
}

const isFinished = ({ id }: Problem, history: StudyHistory): boolean =>
  trackProblem(id, history).completedAt !== undefined;

function describeResult({ missed, assessedCount }: ProblemResult): string {
  if (assessedCount === 0) return 'None of its points has been assessed';
  const points = formatCountWithNoun(assessedCount, 'point');
  return missed.length > 0 ? `You still miss ${missed.length} of ${points}` : `You miss none of ${points}`;
}

async function describeProblem(
  result: ProblemResult,
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<WeakProblem> {
  const { id, title, modelAnswer } = result.problem;
  const [draft] = await store.drafts.listVersions(learner.id, getSketchDraftName(id));
  // Whoever stopped an interview early is advised to take it again, which the summary would spoil.
  const hasSummary = isFinished(result.problem, history) || history.viewedAnswerIds.includes(id);
  return {
    id,
    title,
    result: describeResult(result),
    missedPoints: result.missed.map(({ point: { term, text } }) => ({ term, text })),
    summary: hasSummary ? modelAnswer.Summary.map(({ above }) => above.trim()).join('\n\n') : undefined,
    notes: draft?.text?.trim() || undefined,
  };
}

function listWeakTopics({ topics }: LearnerProgress): WeakSpots['topics'] {
  // The count is rounded as it is shown, or a topic could be weak at "1 of 1".
  const weak = topics.filter((one) => Math.round(one.recalledCount) < WEAK_RECALL * one.seenCount);
  return sortBy(weak, [(one) => one.recalledCount - one.seenCount])
    .slice(0, MAX_TOPICS)
    .map(({ topic, recalledCount, seenCount }) => ({
      name: topic.title,
      detail: `You would remember ${Math.round(recalledCount)} of ${formatCountWithNoun(seenCount, 'question')}.`,
      path: `/quiz?mode=weak&topic=${topic.id}`,
    }));
}

/** There are none during an exam, which could ask the same questions. */
async function loadTakeaways({ weakestQuestions }: LearnerProgress, context: PlanViewContext) {
  if (await context.store.exams.isTakingExam(context.learner.id, context.now())) return [];
  const findLesson = createLessonFinder(context);
  return weakestQuestions
    .filter(({ isMissed }) => isMissed)
    .slice(0, MAX_TAKEAWAYS)
    .map(({ question: { id, topic, explanation } }) => ({
      title: findLesson(id)?.title ?? topic,
      // A sentence that doesn't fit is left out, unless it is the first.
      text: toExcerpt(stripMarkdown(explanation), MAX_TAKEAWAY_LENGTH).replace(/^(.+\.) [A-Z].*…$/, '$1'),
    }));
}

function describeMemory({ topics, seenCount }: LearnerProgress): string | undefined {
  if (seenCount === 0) return undefined;
  const recalledCount = Math.round(sumBy(topics, (one) => one.recalledCount));
  return `You would remember about ${recalledCount} of the ${formatCountWithNoun(seenCount, 'question')} that you were asked.`;
}

/** A person's advice comes first. A problem with only a few missed points matters less than a weak topic. */
function choosePriorities(
  { focus, latestAdvice, topics, bugs, principles }: Omit<WeakSpots, 'priorities' | 'problems' | 'takeaways'>,
  results: readonly ProblemResult[],
): WeakSpot[] {
  const [weak, others] = partition(
    results.filter(({ missed }) => missed.length > 0),
    isWeak,
  );
  const describe = (result: ProblemResult): WeakSpot => ({
    kind: 'problem',
    problemId: result.problem.id,
    title: result.problem.title,
    text: `${describeResult(result)}: ${formatNames(result.missed.map(({ point }) => point.term))}.`,
  });
  const describeList = (kind: WeakSpot['kind'], title: string, names: readonly string[]) =>
    names.length > 0 && { kind, title, text: `${formatNames(names)}.` };
  const listNames = (subjects: WeakSpots['topics']) => subjects.map(({ name }) => name);
  const advice = focus ?? latestAdvice?.advice[0]?.text;
  return compact<WeakSpot | false | '' | undefined>([
    advice && {
      kind: 'advice',
      title: focus ? 'Your focus' : 'Your latest advice',
      text: toExcerpt(advice, MAX_ADVICE_LENGTH),
    },
    ...weak.map(describe),
    describeList('topics', 'Weak topics', listNames(topics)),
    describeList('bugs', 'Bugs to watch for', listNames(bugs)),
    ...others.map(describe),
    describeList('stories', 'Principles without a story', principles),
  ]).slice(0, PRIORITY_COUNT);
}

/** Loads all but the takeaways and each problem's notes and summary, which Today doesn't show. */
async function loadOutline(history: StudyHistory, context: PlanViewContext) {
  const { learner, learning, channelRef, now } = context;
  const [progress, results, latestAdvice] = await Promise.all([
    learning.getProgress(learner, getWorkspaceScope(channelRef), now()),
    loadTriedProblems(history, context),
    loadLatestAdvice(learner.id, context),
  ]);
  const rest = {
    focus: canSender('use-focus', context) ? interviewPreferences.of(learner).focus : undefined,
    latestAdvice,
    topics: listWeakTopics(progress),
    bugs: describeWeakBugs(history),
    memory: describeMemory(progress),
    principles: buildStoryInventory(history.savedStories, history.behavioralRounds).missing,
  };
  return { ...rest, results, progress, priorities: choosePriorities(rest, results) };
}

export const loadPriorities = async (context: PlanViewContext): Promise<WeakSpot[]> =>
  (await loadOutline(await loadStudyHistory(context), context)).priorities;

export async function loadWeakSpots(context: PlanViewContext): Promise<WeakSpots> {
  const history = await loadStudyHistory(context);
  const { results, progress, ...outline } = await loadOutline(history, context);
  return {
    ...outline,
    takeaways: await loadTakeaways(progress, context),
    problems: await Promise.all(results.map((result) => describeProblem(result, history, context))),
  };
}

/**
 * Lists the kinds of bug that the learner has missed or written, weakest first. They spot one when their first attempt at
 * a puzzle makes the right call and breaks the design, and write one when the judge rejects their design for it.
 */
function describeWeakBugs({ puzzlePlays, unacceptedDesigns }: StudyHistory): WeakSpots['bugs'] {
  // An unfinished puzzle is left out, because its kind would give the answer away.
  const attempts = puzzlePlays.flatMap(({ puzzle, score }) => {
    const kind = score && findPuzzle(puzzle)?.kind;
    return kind ? { kind, isSpotted: score.isCalled && score.movesOverPar !== null } : [];
  });
  // The catalog has no tutorials, in which a rejection is part of the lesson.
  const rejections = unacceptedDesigns.filter(({ problem }) => getProblemCatalog().find(problem));
  const rows = CAUSE_KINDS.map(getBug).map(({ id, name, lesson, section }) => {
    const played = attempts.filter(({ kind }) => kind.id === id);
    const missedCount = played.filter(({ isSpotted }) => !isSpotted).length;
    const writtenCount = uniq(
      rejections.filter(({ verdict }) => findBug(verdict)?.id === id).map(({ problem }) => problem),
    ).length;
    const detail = compact([
      missedCount > 0 &&
        `You missed it in ${missedCount} of ${formatCountWithNoun(played.length, 'puzzle')}.`,
      writtenCount > 0 && `You wrote it in ${formatCountWithNoun(writtenCount, 'problem')}.`,
    ]).join(' ');
    return { count: missedCount + writtenCount, bug: { name, detail, path: `/learn/${lesson}#${section}` } };
  });
  return orderBy(rows, ['count'], ['desc']).flatMap(({ count, bug }) => (count > 0 ? bug : []));
}
