import * as z from 'zod';
import { defineActions, integerArg, noArgs, starRatingArg } from '../../bot/action-id.ts';

const attemptArgs = z.object({ attemptId: integerArg });
export type ExamAttemptArgs = z.output<typeof attemptArgs>;

/** Questions are numbered from 1. */
const itemArgs = attemptArgs.extend({ questionNumber: integerArg });
export type ExamItemArgs = z.output<typeof itemArgs>;

/** `questionRef` comes from `toQuestionRef` in `views/knowledge.ts`. */
const formArgs = itemArgs.extend({ questionRef: z.string() });

export const examActions = defineActions('assess', {
  status: noArgs,
  start: noArgs,
  begin: noArgs,
  tap: itemArgs.extend({ optionKey: z.string() }),
  none: itemArgs,
  write: formArgs,
  written: formArgs,
  rate: attemptArgs.extend({ stars: starRatingArg }),
  design: noArgs,
  'begin-design': noArgs,
  /** `taskId` keeps a form from being graded against a later task. `draftHash` comes from `getFormDraft`. */
  solve: z.object({ taskId: integerArg, draftHash: z.string().optional() }),
  certificate: noArgs,
  name: noArgs,
  revoke: z.object({ code: z.string() }),
  verify: noArgs,
  reset: attemptArgs,
});
