import * as z from 'zod';
import { defineActions, integerArg, noArgs } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

export const planActions = {
  ...crossFeatureActions.plan,
  ...defineActions('plan', {
    /** A form must open before anything can be looked up, so the current goal travels in the id. */
    edit: z.object({
      interviewDate: z.iso.date(),
      level: integerArg,
      hoursPerWeek: z.coerce.number<number>(),
    }),
    save: noArgs,
    /** Works like `today`, but replaces the message. */
    refresh: noArgs,
    /** The current week is 0. */
    week: z.object({ index: integerArg.default(0) }),
    quiz: z.object({ lessonId: z.string() }),
    /** Starts a unit's quiz. */
    unit: z.object({ unitId: z.string() }),
    /** A select supplies the task's key. */
    skip: noArgs,
    /** Skips the task that Continue opened, and names the next one in its place. */
    pass: z.object({ key: z.string(), unitId: z.string().optional() }),
    /** A select supplies the task's key as its value instead. */
    restore: z.object({ key: z.string().optional() }),
    /** Offers the ways to take the mock interview on this problem, or else the plan's next one. */
    mock: z.object({ problemId: z.string().optional() }),
    behavioral: noArgs,
    /** Skips the lessons and readings after a passed exam. */
    trade: noArgs,
    /** A select supplies the time zone as its value. Today's tasks are shown next, unless `next` says otherwise. */
    zone: z.object({ next: z.literal('mock').optional() }),
  }),
};

export const progressActions = {
  ...crossFeatureActions.progress,
  ...defineActions('progress', {
    /** Turns to a page of Weak spots. A select supplies the page as its value instead. */
    page: z.object({ pageId: z.string().optional() }),
    /** Asks the questions whose points are still missed in this problem. */
    practice: z.object({ problemId: z.string() }),
    /** Asks the missed questions, or else those that the learner is most likely to forget. */
    drill: noArgs,
  }),
};
