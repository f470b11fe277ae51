/** What a learner's study plan remembers. Everything else is computed from their records. */

import { mergeWith, union } from 'es-toolkit';
import { definePreferences } from '../../../infra/db/preferences.ts';

/** Times are in epoch milliseconds. */
interface EarlierWork {
  /** How many of the learner's answers were to questions that have left the unit. */
  readonly questionCount: number;
  readonly isRead: boolean;
  /** When the learner viewed the unit's first or second simulation, in version 5.0. Either earned the mark. */
  readonly viewedAt?: number;
  readonly secondViewedAt?: number;
  /** When stand-ins completed the plan's task for the unit's questions, in version 5.0. */
  readonly quizzedAt?: number;
}

const mergeEarlierWork = (own: EarlierWork | undefined, other: EarlierWork): EarlierWork => ({
  ...other,
  ...own,
  questionCount: Math.max(own?.questionCount ?? 0, other.questionCount),
  isRead: own?.isRead || other.isRead,
});

export const planPreferences = definePreferences<{
  /** The local date on which the learner last did a plan's last task, which is to reread Weak spots. */
  readonly rereadOn?: string;
  /** The keys of the study plan's tasks that the learner has skipped. They outlast the goal. */
  readonly skippedTasks?: readonly string[];
  /** By unit, the work on what the unit had in an earlier version. It counts toward the marks and the plan. */
  readonly earlierWork?: Readonly<Record<string, EarlierWork>>;
  /** How many tutorials the plan asks for, if not all. A migration sets it, so that a new one doesn't reopen the task. */
  readonly tutorialCount?: number;
  /** The tasks that the study plan listed for a local date. They are kept so that the list can't change that day. */
  readonly dayPlan?: { readonly day: string; readonly keys: readonly string[] };
}>((target, source) => ({
  ...(target.skippedTasks &&
    source.skippedTasks && { skippedTasks: union(target.skippedTasks, source.skippedTasks) }),
  ...(source.earlierWork && {
    earlierWork: mergeWith({ ...target.earlierWork }, source.earlierWork, mergeEarlierWork),
  }),
}));
