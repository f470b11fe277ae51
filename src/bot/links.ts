/**
 * The actions through which one feature links to another, such as the "Lesson" button under a simulation. They are
 * defined here, below all features, because links point in both directions and imports may not. The feature that owns
 * the command includes them in its `actions.ts` and handles them.
 */

import { truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import { type Button, buttons, type ChannelRef, type MessageBlock } from '../chat/index.ts';
import {
  type ActionArgs,
  defineActions,
  integerArg,
  noArgs,
  traceEventIndexArg,
  uniquenessTagArg,
} from './action-id.ts';
import type { RequestContext } from './command.ts';
import { createCommandButton, createSubcommandButton } from './command-buttons.ts';
import type { ReadOnly } from './read-only.ts';
import { MAX_BUTTON_LABEL_LENGTH } from './stepper.ts';

/** `part` comes from `formatFollowUpSlug`. */
export const judgedProblemArgs = z.object({
  problemId: z.string(),
  part: z
    .string()
    .regex(/^follow-up(-[2-9])?$/)
    .optional(),
});

export const answerPageArgs = z.object({
  problemId: z.string(),
  index: integerArg.optional(),
  page: integerArg.optional(),
  step: z.literal('confirmed').optional(),
});

export const crossFeatureActions = {
  /** Opens the form that sets up a channel's daily question. */
  daily: defineActions('daily', { start: noArgs }),
  judge: defineActions('design', {
    /** Shows a problem that can be submitted to the judge, or without one the list. A select supplies the problem as its value instead. */
    brief: judgedProblemArgs.partial(),
    /** Shows a problem's listed designs. Until it is `confirmed`, it asks first if the problem is reserved. */
    answer: judgedProblemArgs.extend({ step: z.literal('confirmed').optional() }),
    dispute: z.object({ submissionId: integerArg }),
    /** A select supplies the topic. */
    notation: noArgs,
  }),
  puzzle: defineActions('design', {
    /** Opens a design review puzzle in a new private message. Without an ID, it opens the learner's next one. */
    review: z.object({
      puzzleId: z.string().optional(),
      wording: z.enum(['notation', 'english']).optional(),
    }),
  }),
  exercise: defineActions('exercise', {
    /** A select supplies the exercise as its value instead. */
    open: z.object({ exerciseId: z.string().optional() }),
  }),
  leaderboard: defineActions('leaderboard', {
    /** Shows the board of the season that started at `from` (epoch milliseconds), in a new private message. */
    season: z.object({ from: integerArg }),
  }),
  learn: defineActions('learn', {
    home: z.object({ tag: uniquenessTagArg }),
    /** Opens a lesson in a new message. Without a page, it opens where the learner left off. */
    open: z.object({ lessonId: z.string().default(''), pageId: z.string().optional() }),
    about: z.object({ scenarioId: z.string(), preset: z.string().default('') }),
  }),
  mock: defineActions('mock', {
    /**
     * Seats whoever presses it with a waiting member, or else opens a public lobby. It never starts a timer. Without a
     * `round`, the problem's unit decides it.
     */
    lobby: z.object({ problemId: z.string().optional(), round: z.literal('amazon').optional() }),
    /** Joins or leaves the pool for weekly pairs. Outside the group's workspace, one of its pairings can name the group. */
    pool: z.object({ state: z.enum(['on', 'off']), pairingId: integerArg.optional() }),
    /** `solo` and `behavioral` work like `/mock start`. The channel can read the result, so a button's label must say so. */
    solo: z.object({ problemId: z.string().optional(), level: integerArg.optional() }),
    behavioral: z.object({ level: integerArg.optional() }),
    /** Works like `/mock start round=amazon`. */
    amazon: z.object({ problemId: z.string().optional(), level: integerArg.optional() }),
    /**
     * Shows a model answer, by default its summary. `index` is from `getAnswerSectionIndex`, and 0 is the requirements.
     * A select supplies it as its value instead. `page` counts within the section.
     * Until it is `confirmed`, it asks first if the problem is reserved.
     */
    section: answerPageArgs,
    /** Lists the model answers. */
    answers: noArgs,
    /**
     * Starts "sketch, then read", whose page in the web app is `/problems/<problem>/sketch`. `store.sketches` lists the
     * finished ones. A select supplies the problem as its value instead.
     */
    sketch: z.object({ problemId: z.string().optional(), tag: uniquenessTagArg }),
    /** Always opens a lobby, on which a time can be booked. The channel can read it. */
    book: z.object({
      problemId: z.string().optional(),
      level: integerArg.optional(),
      round: z.literal('amazon').optional(),
    }),
  }),
  plan: defineActions('plan', {
    /** Opens the form that creates or changes the study plan. The arguments prefill it. */
    setup: z.object({ daysUntilInterview: integerArg.optional(), level: integerArg.optional() }),
    /** Shows today's tasks in a new message, or offers to create a plan if there is none. */
    today: noArgs,
    /** Shows a unit's card, by default the member's current one. A select supplies the unit as its value instead. */
    card: z.object({ unitId: z.string().optional() }),
    /** Names the member's next task, from this unit if it has one left. `afterStory` is as in `plan/next`. */
    next: z.object({ unitId: z.string().optional(), afterStory: z.string().optional() }),
    /** Sums up the season of whoever presses it. The span is in epoch milliseconds. */
    summary: z.object({ from: integerArg, to: integerArg }),
  }),
  progress: defineActions('progress', {
    /** Opens Weak spots in a new message. */
    weak: noArgs,
  }),
  quiz: defineActions('quiz', {
    start: noArgs,
    drill: z.object({ questionIds: z.array(z.string()) }),
    flag: z.object({ questionId: z.string() }),
  }),
  review: defineActions('review', { start: noArgs }),
  settings: defineActions('settings', {
    hour: noArgs,
    /** Creates a link that signs in and opens a page of the web app. A forged id can't name another site. */
    browser: z.object({
      path: z.string().regex(/^[a-z]+(\/[\w-]+){0,2}(\?follow-up(=\d)?|#[\w-]+)?$/),
    }),
    /** Opens the form for rest days, holidays and the review limit. */
    pace: noArgs,
    /** Turns off the mentions that ask a member to be someone's interview partner, or turns them on again. */
    'partner-requests': z.object({ state: z.enum(['on', 'off']) }),
  }),
  simulate: defineActions('simulate', {
    open: z.object({ runId: z.string(), step: traceEventIndexArg }),
    quiz: z.object({ scenarioId: z.string(), preset: z.string().optional() }),
    /** Shows a preset's overview in a new private message. */
    watch: z.object({ scenarioId: z.string(), preset: z.string() }),
  }),
};

export const SET_UP_PLAN_BUTTON: Button = {
  action: crossFeatureActions.plan.setup.id(),
  label: 'Set up study plan',
};

export const TODAYS_QUESTION_BUTTON: Button = {
  ...createSubcommandButton('/daily now', 'Today’s question'),
  style: 'primary',
};

/** Shows the group's routine, privately. */
export const ROUTINE_BUTTON: Button = createCommandButton('/help', 'How it works');

/** Builds the button that ends every task. The next task is worked out only when it is pressed. */
export const createContinueButton = (unitId?: string, afterStory?: string): Button => ({
  action: crossFeatureActions.plan.next.id({ unitId, afterStory }),
  label: 'Continue',
  style: 'primary',
  // A page that embeds the message has its own link, which opens the next task's page.
  role: 'chat-only',
});

/** Builds the button that opens a unit's card, by default the member's current one. */
export const createUnitButton = (unitId?: string): Button => ({
  action: crossFeatureActions.plan.card.id({ unitId }),
  label: 'Study this unit',
});

/** Returns `label` if a phone shows all of it, and otherwise `fallback`, which is cut at a word if it must be. */
export const fitButtonLabel = (label: string, fallback = label): string =>
  label.length <= MAX_BUTTON_LABEL_LENGTH ? label : truncateAtWord(fallback, MAX_BUTTON_LABEL_LENGTH);

/** Builds a button for `mock:solo` or `mock:behavioral`. Outside a direct message, its label warns of the public thread. */
export const createStartInterviewButton = (
  action: string,
  label: string,
  { isDirect }: Pick<ChannelRef, 'isDirect'>,
): Button => ({
  action,
  label: isDirect ? label : fitButtonLabel(`${label} in a public thread`, 'Interview in a public thread'),
  style: 'primary',
});

/** Builds a button for `mock:book`. Outside a direct message, its label warns that the card is public. */
export const createBookInterviewButton = (
  args: ActionArgs<typeof crossFeatureActions.mock.book>,
  { isDirect }: Pick<ChannelRef, 'isDirect'>,
): Button => ({
  action: crossFeatureActions.mock.book.id(args),
  label: isDirect ? 'Book a time' : 'Book a time in this channel',
});

type BrowserContext = Pick<ReadOnly<RequestContext>, 'guestSessions' | 'user'>;

/** An assistant that is connected through MCP gets no link, because it would be handing out a credential. */
export const canOpenInBrowser = ({ guestSessions, user }: BrowserContext): boolean =>
  guestSessions !== undefined && (user.platform === 'discord' || user.platform === 'slack');

/**
 * Builds the Open in browser button, or nothing where it would not work. Whoever presses it gets a link of their own.
 *
 * @param path A page of the web app, relative to its root, such as `problems/payments`.
 */
export const createBrowserButtons = (path: string, context: BrowserContext): Button[] =>
  canOpenInBrowser(context)
    ? [{ action: crossFeatureActions.settings.browser.id({ path }), label: 'Open in browser' }]
    : [];

/** Like `createBrowserButtons`, for a step that only a page offers. In the web app's own chat, it is a link with `label`. */
export const createPageButtons = (path: string, label: string, context: BrowserContext): Button[] =>
  context.user.platform === 'page'
    ? [{ action: crossFeatureActions.settings.browser.id({ path }), label, path }]
    : createBrowserButtons(path, context);

/** Like `createBrowserButtons`, for a reply in which the button needs a row of its own. */
export const buildBrowserBlocks = (path: string, context: BrowserContext): MessageBlock[] =>
  createBrowserButtons(path, context).map((button) => buttons(button));

export const SAVED_REPLY_COMMAND = 'reply';
const replyArgs = z.object({ replyId: z.string() });
/** The Details and Share buttons, which the pipeline adds to a reply and handles. */
export const savedReplyActions = defineActions(SAVED_REPLY_COMMAND, { details: replyArgs, share: replyArgs });

export const createInterviewEachOtherButton = (problemId?: string): Button => ({
  action: crossFeatureActions.mock.lobby.id({ problemId }),
  label: 'Interview each other',
});

export const PAIR_ME_BUTTON: Button = {
  action: crossFeatureActions.mock.pool.id({ state: 'on' }),
  label: 'Pair me every week',
};

export const STOP_PAIRING_BUTTON: Button = {
  action: crossFeatureActions.mock.pool.id({ state: 'off' }),
  label: 'Stop pairing me',
};

export const WEAK_SPOTS_BUTTON: Button = {
  action: crossFeatureActions.progress.weak.id(),
  label: 'Weak spots',
};
