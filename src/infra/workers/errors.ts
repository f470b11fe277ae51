import { InvalidInputError } from '@quorum/util';

/** How far a job got before its budget ran out. */
export interface JobProgressAtTimeout {
  /** The point reached, formatted for the user, such as `12 s`. */
  readonly reached: string;
  /** The point at which the job would have finished, in the same format. */
  readonly total: string;
  /** A setting with which the job would finish in time, such as `duration=20000`. */
  readonly suggestedSetting?: string;
}

/** A computation throws this to give up when its budget has run out. The pool then retries it with a longer one. */
export class BudgetExhaustedError extends Error {}

/** A job exceeded its time or memory budget. The message is meant for the user. */
export class JobTimeoutError extends InvalidInputError {
  readonly suggestedSetting: string | undefined;

  constructor(budgetMs: number, progress?: JobProgressAtTimeout) {
    const limit = `This run exceeded the ${budgetMs / 1000} s compute limit for chat`;
    const advice = progress?.suggestedSetting
      ? `Try \`${progress.suggestedSetting}\``
      : 'Try a shorter or smaller run';
    const detail = progress
      ? ` after simulating ${progress.reached} of ${progress.total}`
      : ' or ran out of memory';
    super(`${limit}${detail}. ${advice}, or use the command line, which has no limit.`);
    this.suggestedSetting = progress?.suggestedSetting;
  }
}

/** A text could not be read within the time that any text gets. The message is meant for the user. */
export class TextTooComplexError extends InvalidInputError {
  constructor(budgetMs: number) {
    super(
      `That text is too complex to read in ${budgetMs / 1000} s, which is the most that I spend on one. Please shorten it, especially any long lines.`,
    );
  }
}

/** One user has too many jobs waiting. The message is meant for that user. */
export class UserQueueFullError extends InvalidInputError {
  constructor(queuedJobs: number) {
    super(`You already have ${queuedJobs} requests like this in progress. Please wait for them to finish.`);
  }
}

/** The queue, or one group's share of it, is full. The message is meant for the user. */
export class WorkerQueueFullError extends InvalidInputError {
  constructor() {
    super("I'm handling too many requests right now. Please try again in a minute.");
  }
}
