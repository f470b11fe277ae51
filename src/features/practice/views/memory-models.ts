/** Provides each learner's memory model, which counts days in their calendar. */

import { LRUCache } from 'lru-cache';
import type { FSRSParameters } from 'ts-fsrs';
import { getLearnerTimezone, getStudyDayStart } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import {
  createFsrsMemoryModel,
  DEFAULT_FSRS_LEARNING_STEPS,
  type FsrsCalendarOptions,
  type FsrsMemoryModel,
} from '../rules/fsrs.ts';
import { createReviewReplayer } from '../rules/replay.ts';
import { countDaysUntil } from '../rules/workload.ts';
import type { LearnerMemoryModels, PracticeViewStore } from '../services.ts';

const MAX_CACHED_MODELS = 500;

export function createLearnerMemoryModels(
  store: Pick<PracticeViewStore, 'learners'>,
  parameters: Partial<FSRSParameters> = DEFAULT_FSRS_LEARNING_STEPS,
): LearnerMemoryModels {
  const defaultModel = createFsrsMemoryModel(parameters);
  const modelsByCalendar = new LRUCache<string, FsrsMemoryModel>({ max: MAX_CACHED_MODELS });
  const modelsByLearner = new LRUCache<number, FsrsMemoryModel>({ max: MAX_CACHED_MODELS });

  const getModel = (calendar: FsrsCalendarOptions): FsrsMemoryModel => {
    const key = JSON.stringify(calendar);
    const cached = modelsByCalendar.get(key);
    if (cached !== undefined) return cached;
    const model = createFsrsMemoryModel(parameters, calendar);
    modelsByCalendar.set(key, model);
    return model;
  };

  /** The calendar ensures that no card is scheduled after the learner's interview. */
  const getCalendar = (learner: Learner, now: number): FsrsCalendarOptions => {
    const { timezone, interviewDate } = learner;
    const hasUpcomingInterview =
      interviewDate !== undefined && countDaysUntil(learner, interviewDate, now) > 0;
    return {
      timezone,
      dateTimezone: getLearnerTimezone(learner),
      dayEndMinute: learner.preferences?.dayEndMinute,
      ...(hasUpcomingInterview && {
        deadlineAt: getStudyDayStart(getLearnerTimezone(learner), interviewDate),
      }),
    };
  };

  return {
    async load(learner, now) {
      const storedLearner = await store.learners.get(learner);
      const calendar = storedLearner === undefined ? {} : getCalendar(storedLearner, now);
      const model = getModel(calendar);
      modelsByLearner.set(learner, model);
      return model;
    },
    getCached: (learner) => modelsByLearner.get(learner) ?? defaultModel,
    getReplayer: ({ timezone, preferences }) =>
      createReviewReplayer(getModel({ timezone, dayEndMinute: preferences?.dayEndMinute })),
  };
}
