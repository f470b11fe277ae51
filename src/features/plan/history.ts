/** Loads the records from which the plan works out what a learner has done. */

import { DAY_MS } from '@quorum/util';
import type { InterviewLevel } from '../../content/problems/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { listExamAnswers } from '../exam/index.ts';
import type { RankedProblem } from './priorities.ts';
import type { StudyTask } from './schedule.ts';
import type { PlanSources } from './services.ts';

/** The most rows that are read from each history. */
const HISTORY_LENGTH = 200;
/** The rejected designs that still affect the plan. */
const RECENT_REJECTIONS = { days: 7, count: 30 };

export async function loadStudyHistory(learner: Learner, sources: PlanSources, now: number) {
  const { store } = sources;
  const [
    pageViews,
    cards,
    answers,
    hiddenQuestionIds,
    solutions,
    acceptedDesigns,
    unacceptedDesigns,
    exerciseAttempts,
    interviews,
    behavioralRounds,
    puzzlePlays,
  ] = await Promise.all([
    store.pageViews.listByLearner(learner.id),
    store.cards.listByLearner(learner.id),
    store.answers.listByLearner(learner.id, HISTORY_LENGTH),
    store.questionReports.listSetAside(learner.id),
    store.designSubmissions.listSolutions(learner.id),
    store.designSubmissions.listAccepted(learner.id),
    store.designSubmissions.listUnaccepted(
      learner.id,
      now - RECENT_REJECTIONS.days * DAY_MS,
      RECENT_REJECTIONS.count,
    ),
    store.exerciseAttempts.listByLearner(learner.id),
    store.interviews.listByLearner(learner.id, HISTORY_LENGTH),
    store.behavioralRounds.listByLearner(learner.id, HISTORY_LENGTH),
    store.puzzlePlays.list(learner.id),
  ]);
  return {
    pageViews,
    cards,
    answers: answers.filter(({ undoneAt }) => undoneAt === undefined),
    examAnswers: listExamAnswers(await store.exams.listByLearner(learner.id), sources),
    hiddenQuestionIds,
    acceptedDesigns,
    unacceptedDesigns,
    exerciseAttempts,
    interviews,
    behavioralRounds,
    hasVersion1Solution: solutions.some(({ verdict }) => verdict.judgeVersion === 1),
    finishedPuzzles: puzzlePlays.flatMap(({ finishedAt }) => (finishedAt === null ? [] : { at: finishedAt })),
  };
}

export type StudyHistory = Awaited<ReturnType<typeof loadStudyHistory>>;

/** What the tasks are derived from. */
export interface StudyTaskContext extends PlanSources {
  readonly history: StudyHistory;
  readonly level: InterviewLevel;
  readonly problems: readonly RankedProblem[];
  readonly today: string;
  toDay(at: number): string;
}

/** A task, with the time at which it was completed if it has been. */
export type TrackedTask = StudyTask & { readonly completedAt?: number | undefined };
