import * as z from 'zod';
import { type ActionArgs, defineAction, defineActions, integerArg, noArgs } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import type { Button } from '../../chat/index.ts';
import { SAY_IT_LABEL } from '../practice/index.ts';
import { POINTS_CHOICES } from './rules/schedule.ts';

const dailyPostArgs = z.object({ postId: integerArg });
export type DailyPostArgs = z.output<typeof dailyPostArgs>;

/** `kind` keeps its place, because the IDs of posted buttons have it. One with another kind has expired. */
const discussionArgs = z.object({ kind: z.literal('post'), postId: integerArg });

const scheduleArgs = z.object({ scheduleId: integerArg });
export type ScheduleArgs = z.output<typeof scheduleArgs>;

const teamQuestionArgs = z.object({ questionId: integerArg });

const sharingArgs = scheduleArgs.extend({ learner: integerArg.optional() });

/** An empty id means the current channel, which may not have a schedule yet. */
const optionalScheduleId = z.union([z.literal(''), integerArg]).default('');

/** The hashes of the values that a submitted form opened with. See `rules/edited-fields.ts`. */
const shown = z.string().optional();

const pointsArg = z.enum(POINTS_CHOICES).optional();

export const dailyActions = {
  ...crossFeatureActions.daily,
  ...defineActions('daily', {
    answer: dailyPostArgs.extend({ optionKey: z.string().default('') }),
    choose: dailyPostArgs,
    write: dailyPostArgs.extend({ questionId: z.string().default('') }),
    written: dailyPostArgs,
    order: dailyPostArgs.extend({ listKey: z.string().optional(), letters: z.string().optional() }),
    mine: dailyPostArgs,
    play: dailyPostArgs,
    solution: dailyPostArgs,
    remind: dailyPostArgs,
    /** Shows a post's written answers, or the same as `mine` if the member has none to read. */
    previous: dailyPostArgs,
    /** The question's ID lets the form repeat its follow-up. `editing` is the audience of the answer that it opens with. */
    say: discussionArgs.extend({
      questionId: z.string().optional(),
      editing: z.enum(['channel', 'me']).optional(),
      /** Only a form has this, and only if it says that a shared answer may be posted in the thread. */
      notice: z.literal('thread').optional(),
    }),
    answers: discussionArgs,
    'answer-page': discussionArgs.extend({ page: integerArg }),
    'delete-answer': discussionArgs,
    /** Sends the member's own answer to the language model. */
    feedback: discussionArgs,
    /** A select supplies the answer's author. */
    unshare: discussionArgs,
    /** Lists a channel's discussions, and a page of its members. A select supplies the discussion to open. */
    moderate: scheduleArgs.extend({ page: integerArg.optional() }),
    /** A select supplies the member, unless the button names them. */
    'stop-sharing': sharingArgs,
    'allow-sharing': sharingArgs,
    /** Shows the season's units, with the menus that supply the values of the next three. */
    season: scheduleArgs,
    'next-unit': scheduleArgs,
    'add-units': scheduleArgs,
    'leave-out': scheduleArgs,
    /** The button carries the settings that its form opens with. */
    date: scheduleArgs.extend({ lastInterviewOn: z.string().optional(), points: pointsArg, shown }),
    /** Sends a new season's first post. With `date`, it first removes any date. */
    begin: scheduleArgs.extend({ date: z.literal('none').optional() }),
    /** Sets up the season that follows one that has ended. */
    another: scheduleArgs,
    /** Withdraws a pending restart or choice of the next unit. */
    cancel: scheduleArgs,
    /** These three name the schedule that is to have the season. `restarted` confirms `restart`. */
    move: scheduleArgs,
    restart: scheduleArgs,
    restarted: scheduleArgs,
    /** Shows a schedule with its controls. A select supplies the schedule as its value instead. */
    manage: z.object({ scheduleId: optionalScheduleId }),
    resume: scheduleArgs,
    early: scheduleArgs,
    /** Replaces the open post, which someone has deleted. */
    repost: scheduleArgs,
    stop: scheduleArgs,
    stopped: scheduleArgs,
    'team-list': z.object({ page: integerArg.default(0) }),
    /** A select supplies the question as its value instead. */
    'team-open': teamQuestionArgs.partial(),
    /** Opens and handles the form that edits a question or adds one, which may start from what was `typed`. */
    'team-write': teamQuestionArgs.extend({ source: z.literal('typed') }).partial(),
    'team-post': teamQuestionArgs,
    /** `team-delete` only asks, and `team-deleted` confirms it. */
    'team-delete': teamQuestionArgs,
    'team-deleted': teamQuestionArgs,
    'team-choose': dailyPostArgs.extend({ key: z.string() }),
    later: noArgs,
    quiet: z.object({ kind: z.enum(['personal', 'reminder']) }),
  }),
  // A form must open before anything can be looked up, so its opener carries the schedule's current settings.
  setup: {
    ...defineAction('daily', 'setup', z.object({ scheduleId: optionalScheduleId, shown })),
    opener: defineAction(
      'daily',
      'setup',
      z.object({
        /** A time of day such as `0900`. */
        time: z.string().default('0900'),
        timezone: z.string().default('UTC'),
        /** One digit per ISO weekday. */
        weekdays: z.string().default('1234567'),
        levelRange: z.string().default('1-5'),
        topicId: z.string().default(''),
        scheduleId: optionalScheduleId,
      }),
    ),
  },
  content: defineAction(
    'daily',
    'content',
    scheduleArgs.extend({
      content: z.string().optional(),
      roleId: z.string().optional(),
      shown,
      points: pointsArg,
    }),
  ),
  more: {
    // The unused field keeps `shown` in its place in the ID.
    ...defineAction(
      'daily',
      'more',
      z.object({ scheduleId: optionalScheduleId, unused: z.string().optional(), shown }),
    ),
    opener: defineAction(
      'daily',
      'more',
      z.object({
        scheduleId: optionalScheduleId,
        closeAfterMinutes: z.coerce.number<number>().optional(),
        difficulty: z.enum(['even', 'rising']).default('even'),
        generatedPercent: integerArg.default(25),
        pausedUntil: z.string().default(''),
        /** Date ranges separated by spaces, or `+` if they are too long for an id. */
        holidayRanges: z.string().default(''),
      }),
    ),
  },
};

export const SET_UP_BUTTON: Button = { action: dailyActions.start.id(), label: 'Set up', style: 'primary' };

export const QUIZ_BUTTON: Button = { action: crossFeatureActions.quiz.start.id(), label: 'Start a quiz' };

export const createRestartButton = (scheduleId: number): Button => ({
  action: dailyActions.restart.id({ scheduleId }),
  label: 'Restart the season',
});

export const createAnotherSeasonButton = (scheduleId: number): Button => ({
  action: dailyActions.another.id({ scheduleId }),
  label: 'Start another season',
});

export const createReadButton = (postId: number): Button => ({
  action: dailyActions.answers.id({ kind: 'post', postId }),
  label: 'Read the answers',
});

/** @param questionId Lets the form repeat the follow-up of a question from the bank. */
export const createSayButton = (postId: number, questionId?: string): Button => ({
  action: dailyActions.say.id({ kind: 'post', postId, questionId }),
  label: SAY_IT_LABEL,
});

export const createModerateButton = (scheduleId: number): Button => ({
  action: dailyActions.moderate.id({ scheduleId }),
  label: 'Read answers',
});

export type ScheduleActionArgs = ActionArgs<typeof dailyActions.setup>;

export type SayArgs = ActionArgs<typeof dailyActions.say>;

export type SharingArgs = z.output<typeof sharingArgs>;
