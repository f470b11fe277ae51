/** Gathers what a learner should reread before their interview. It is all derived from what the activities recorded. */

import { CAUSE_KINDS, findBug, getBug } from '@quorum/judge/bugs';
import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { compact, orderBy, partition, uniq } from 'es-toolkit/array';
import { canSender } from '../../../bot/assistant-policy.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import {
  buildStoryInventory,
  interviewPreferences,
  loadLatestAdvice,
  type ProblemResult,
  toExcerpt,
} from '../../interview/index.ts';
import type { WeakSpot, WeakSpots } from '../api.ts';
import type { StudyHistory } from '../rules/history.ts';
import { isWeak } from '../rules/last-week.ts';
import type { PlanViewContext } from '../services.ts';
import { loadStudyHistory } from './history.ts';
import { describeResult, loadProblemEntry, loadTriedProblems, type TriedProblem } from './weak-problems.ts';
import { loadMissedQuestions, loadQuestionSpots, type Miss } from './weak-questions.ts';

/** Weak spots with each missed question only named, because generating one again takes a simulation. */
export interface WeakSpotsOutline extends Omit<WeakSpots, 'missedQuestions'> {
  readonly misses: readonly Miss[];
}

const PRIORITY_COUNT = 3;
/** A priority names this many points, topics or principles, so that three of them fit a phone's screen. */
const MAX_NAMES = 3;
const MAX_ADVICE_LENGTH = 200;

function formatNames(names: readonly string[]): string {
  const otherCount = names.length - MAX_NAMES;
  const shown = otherCount > 1 ? [...names.slice(0, MAX_NAMES), `${otherCount} more`] : names;
  // A name such as "Leadership Principles and STAR" would read as two.
  return shown.some((name) => /,| and /.test(name)) ? shown.join(' · ') : joinWithAnd(shown);
}

/** A person's advice comes first, and then what a run has proved. A problem with only a few missed points matters less than a weak topic. */
function choosePriorities(
  {
    focus,
    latestAdvice,
    topics,
    misses,
    bugs,
    principles,
  }: Omit<WeakSpotsOutline, 'priorities' | 'problems'>,
  results: readonly TriedProblem[],
): WeakSpot[] {
  const [weak, others] = partition(
    results.filter(({ missed, mistakes }) => missed.length > 0 && mistakes.length === 0),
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
    ...results.map(
      ({ problem, mistakes }): WeakSpot | false =>
        mistakes.length > 0 && {
          kind: 'mistake',
          problemId: problem.id,
          path: mistakes[0]?.path,
          title: problem.title,
          text: `A run broke your design: ${formatNames(uniq(mistakes.map(({ name }) => name)))}.`,
        },
    ),
    ...weak.map(describe),
    describeList('topics', 'Weak topics', listNames(topics)),
    describeList('bugs', 'Bugs to watch for', listNames(bugs)),
    ...others.map(describe),
    // The weak topics lead to the same questions.
    topics.length === 0 &&
      misses.length > 0 && {
        kind: 'questions',
        title: 'Missed questions',
        text: `You still miss ${formatCountWithNoun(misses.length, 'question')}: ${formatNames(uniq(misses.map(({ subject }) => subject)))}.`,
      },
    describeList('stories', 'Principles without a story', principles),
  ]).slice(0, PRIORITY_COUNT);
}

/** Loads all but the problems' entries, which Today doesn't show. */
async function loadOverview(history: StudyHistory, context: PlanViewContext) {
  const { learner } = context;
  const [questionSpots, results, latestAdvice] = await Promise.all([
    loadQuestionSpots(history, context),
    loadTriedProblems(history, context),
    loadLatestAdvice(learner.id, context),
  ]);
  const rest = {
    ...questionSpots,
    focus: canSender('use-focus', context) ? interviewPreferences.of(learner).focus : undefined,
    latestAdvice,
    bugs: describeWeakBugs(history),
    principles: buildStoryInventory(history.savedStories, history.behavioralRounds).missing,
  };
  return { ...rest, results, priorities: choosePriorities(rest, results) };
}

export const loadPriorities = async (context: PlanViewContext): Promise<WeakSpot[]> =>
  (await loadOverview(await loadStudyHistory(context), context)).priorities;

export async function loadWeakSpotsOutline(context: PlanViewContext): Promise<WeakSpotsOutline> {
  const history = await loadStudyHistory(context);
  const { results, ...overview } = await loadOverview(history, context);
  return {
    ...overview,
    problems: await Promise.all(results.map((result) => loadProblemEntry(result, history, context))),
  };
}

export async function loadWeakSpots(context: PlanViewContext): Promise<WeakSpots> {
  const { misses, ...outline } = await loadWeakSpotsOutline(context);
  return { ...outline, missedQuestions: await loadMissedQuestions(misses, context) };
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
