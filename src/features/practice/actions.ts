import * as z from 'zod';
import { defineActions, integerArg, noArgs, starRatingArg, uniquenessTagArg } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

/** Identifies a question by its position in a stored session, so that its buttons still work after a restart. */
const itemArgs = z.object({ sessionId: integerArg, position: integerArg });
export type QuizItemArgs = z.output<typeof itemArgs>;

/** A form must open before the session can be looked up, so the id names the question as well. */
const formArgs = itemArgs.extend({ questionId: z.string().default('') });
export type QuizFormArgs = z.output<typeof formArgs>;

/** The items tapped so far in an ordering question (see `views/ordering.ts`). */
const orderArgs = z.object({ listKey: z.string().optional(), letters: z.string().optional() });
export type OrderingQuestionArgs = z.output<typeof orderArgs>;

/** Every button under a draft answer names the question, even those whose handler does not need it. */
const draftButtonArgs = itemArgs.extend({ questionId: z.string().optional() });

const gradeArgs = itemArgs.extend({ grade: integerArg.pipe(z.literal([1, 2, 3, 4])) });

export const quizActions = {
  ...crossFeatureActions.quiz,
  ...defineActions('quiz', {
    answer: itemArgs.extend({ optionKey: z.string().default('') }),
    skip: itemArgs,
    /** Lists a design review's fixes, or explains the one with this key. */
    fix: itemArgs.extend({ optionKey: z.string().optional() }),
    /** Shows the strong answer to the question's follow-up, or to that of the right fix, which has this key. */
    strong: itemArgs.extend({ fixKey: z.string().optional() }),
    /** Takes a written answer to a personal daily question's follow-up. The question's ID lets the form repeat it. */
    say: itemArgs.extend({ questionId: z.string().default('') }),
    /** Sends that answer to the language model. It isn't stored, so a form carries it. */
    'say-feedback': itemArgs,
    order: itemArgs.extend(orderArgs.shape),
    hint: itemArgs.extend(orderArgs.shape),
    show: itemArgs,
    recall: gradeArgs,
    correct: itemArgs,
    grade: gradeArgs,
    undo: itemArgs,
    again: itemArgs,
    next: draftButtonArgs,
    more: itemArgs,
    rate: z.object({ sessionId: integerArg, stars: starRatingArg }),

    write: formArgs,
    written: itemArgs,
    add: formArgs.extend({ followUpIndex: integerArg }),
    added: itemArgs,
    think: draftButtonArgs,
    mark: formArgs,
    marked: itemArgs.extend({ tag: uniquenessTagArg }),

    report: itemArgs,
    reported: itemArgs,
    back: itemArgs,
    flagged: z.object({ questionId: z.string() }),
  }),
};

export const reviewActions = {
  ...crossFeatureActions.review,
  ...defineActions('review', { beyond: noArgs }),
};
