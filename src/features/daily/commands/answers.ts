/** Handles answers to a channel's question. A member's first answer is final, and gets its verdict at once, in private. */

import { compact } from 'es-toolkit';
import { canReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import type { ActionHandler } from '../../../bot/command.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  buttons,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  createAnswerFromOptionHashes,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type LearnerResponse,
  type Question,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import {
  buildAnswerFormById,
  buildAnswerResultBlocks,
  buildDraftAnswerBlocks,
  buildFixStepBlocks,
  buildOrderingQuestionBlocks,
  buildQuestionBlocks,
  formatFollowUp,
  offerFix,
  offerReviewsOrContinue,
  parseAnswerForm,
  parseOrderingProgress,
  renderFullQuestionRun,
  saveQuestionRun,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { buildPuzzleMessage, enterDailyPost, resumePuzzle } from '../../puzzles/index.ts';
import type { DailyPostArgs } from '../actions.ts';
import { dailyActions } from '../actions.ts';
import { loadAccess, loadDiscussion } from '../discussion/discussion.ts';
import { buildDiscussionBlocks, offerFollowUp } from '../discussion/present.ts';
import { findOwnResult, gradeDailyAnswer } from '../grading.ts';
import { acceptReminder, offerReminderOnce } from '../next-step.ts';
import { assertNotOpenAgain, buildClosedPost, buildOpenPost, getPostedQuestion } from '../post-content.ts';
import {
  buildLateQuestionBlocks,
  buildOptionsChangedNotice,
  buildOwnAnswerButton,
  buildSolutionBlocks,
  buildVerdictBlocks,
  buildWithdrawnPostBlocks,
  getPostShuffleSeed,
} from '../present.ts';
import { buildPuzzleSolutionBlocks, getPostedPuzzle } from '../puzzle.ts';
import { findSectionLink } from '../section.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { buildSplitBlocks } from '../split.ts';
import type { DailyPost } from '../store/daily-posts.ts';

const BOARD_NOTICE =
  'Your points and the days you play go on the group’s weekly board. You can hide in `/settings`.';

/** Slack's Home tab counts as a direct message, and private replies with an image arrive there too. */
export const postReaderPolicy: AuthorizationPolicy<DailyServices, DailyPostArgs> = {
  audienceDescription: 'current members of the channel, there or in a direct message',
  async check(args, context) {
    const { store, channelRef } = context;
    const post = await loadPost(args, context);
    const postChannel = (await store.schedules.get(post.schedule))?.channelRef;
    if (postChannel && isRequestFromChannel(postChannel, context)) return;
    assertSenderCan('answer-channel-question', context);
    if (postChannel && channelRef.isDirect && (await canReadChannel(postChannel, context))) return;
    throw new UserError('That question was posted in another channel. Use `/daily` to see today’s question.');
  },
};

const canSeePostPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>> = {
  audienceDescription: postReaderPolicy.audienceDescription,
  check: ({ args }, context) => postReaderPolicy.check(args, context),
};

export const isOpen = ({ closesAt = 0 }: DailyPost, { now }: DailyContext): boolean => closesAt > now();

export async function loadPost({ postId }: DailyPostArgs, { store }: DailyContext): Promise<DailyPost> {
  const post = await store.dailyPosts.get(postId);
  // Only a channel's posts close. A personal question has the buttons of a quiz.
  if (post?.closesAt === undefined) throw createPostNotFoundError();
  return post;
}

export const dailyAnswerHandlers = {
  answer: createPostHandler((post, question, interaction, context) => {
    const response = createAnswerFromOptionHashes(question, [interaction.args.optionKey]);
    return response
      ? saveAnswer(post, question, response, context)
      : privateReply(...buildOptionsChangedNotice(post, question));
  }),
  choose: createPostHandler((post, question, { selectedValues }, context) => {
    if (selectedValues.length === 0) throw new UserError('Select at least one option.');
    const response = createAnswerFromOptionHashes(question, selectedValues);
    return response
      ? saveAnswer(post, question, response, context)
      : privateReply(...buildOptionsChangedNotice(post, question));
  }),
  /** Opens a form, which is built from the id's arguments alone. */
  write: {
    policy: canSeePostPolicy,
    ackMode: 'form',
    form({ args: { postId, questionId } }, { learning }) {
      return buildAnswerFormById(
        questionId,
        learning.bank,
        getPostShuffleSeed(postId),
        dailyActions.written.id({ postId }),
      );
    },
    // An ordering question is answered in a private message, because the post is shared by everyone.
    run: createPostHandler(async (post, question, _interaction, context) => {
      if (await findOwnResult(post, question, context))
        return privateReply(...(await showPostOrVerdict(post, context)));
      return privateReply(
        ...(getQuestionKindHandler(question).selectionMode === 'each'
          ? buildOrderingPrompt(post, question, [])
          : buildOptionsChangedNotice(post, question)),
      );
    }).run,
  },
  order: {
    ...createPostHandler<ActionArgs<typeof dailyActions.order>>(async (post, question, { args }, context) => {
      const order = parseOrderingProgress(
        { question, displayOrder: getShuffledOptionOrder(question, getPostShuffleSeed(post.id)) },
        args,
      );
      if (order?.answer) return reply(...(await saveAnswer(post, question, order.answer, context)).blocks);
      return reply(
        ...(order
          ? buildOrderingPrompt(post, question, order.placed)
          : buildOptionsChangedNotice(post, question)),
      );
    }),
    ackMode: 'update',
  },
  written: createPostHandler((post, question, { fields }, context) => {
    const response = parseAnswerForm(question, fields);
    if (typeof response === 'string') throw new UserError(response);
    return response
      ? saveAnswer(post, question, response, context)
      : privateReply(...buildOptionsChangedNotice(post, question));
  }),
  mine: createViewHandler((post, context) => showPostOrVerdict(post, context, { isDetailed: true })),
  previous: createViewHandler(showPrevious),
  play: createViewHandler(playPostedPuzzle),
  solution: createViewHandler(showSolution),
  remind: createViewHandler(acceptReminder),
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

async function showPrevious(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  const discussion = await loadDiscussion(post.id, context);
  if (discussion) {
    const { hasPlayed, ownAnswer } = await loadAccess(discussion, context);
    if (hasPlayed && (ownAnswer || (await context.store.discussions.countShared(post.id)) > 0))
      return buildDiscussionBlocks(discussion, context);
  }
  return showPostOrVerdict(post, context, { isDetailed: true });
}

/** Enters the member in the post if it is open, and shows its puzzle where they left it. */
async function playPostedPuzzle(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  if (post.puzzle === undefined) throw createPostNotFoundError();
  if (!getPostedPuzzle(post)) return buildWithdrawnPostBlocks(post);
  const { store, learner, now } = context;
  const isEntered = await enterDailyPost(post.id, now(), context);
  const state = await resumePuzzle(post.puzzle, context);
  const finishedAt = (await store.puzzlePlays.get(learner.id, post.puzzle))?.finishedAt;
  let { notice } = state;
  if (!isEntered && !finishedAt) notice ??= 'This puzzle of the day has closed, so it counts as practice.';
  if (isEntered && finishedAt && finishedAt < post.at)
    notice ??= 'You finished this puzzle before it was posted. Your first replay counts for this post.';
  return buildPuzzleMessage({ ...state, notice }, {}, context);
}

const buildOrderingPrompt = (
  { id }: DailyPost,
  question: Question,
  order: readonly number[],
): MessageBlock[] => [
  ...splitMarkdownIntoBlocks(question.prompt),
  ...buildOrderingQuestionBlocks(
    { question, displayOrder: getShuffledOptionOrder(question, getPostShuffleSeed(id)) },
    order,
    (args) => dailyActions.order.id({ postId: id, ...args }),
  ),
];

const createPostNotFoundError = () =>
  new UserError('That question is no longer available. Use `/daily` to see today’s question.');

function createViewHandler(
  show: (post: DailyPost, context: DailyContext) => Promise<MessageBlock[]>,
): ActionHandler<DailyServices, DailyPostArgs> {
  return {
    policy: canSeePostPolicy,
    ackMode: 'private',
    run: async (interaction, context) =>
      privateReply(...(await show(await loadPost(interaction.args, context), context))),
  };
}

function createPostHandler<Args extends DailyPostArgs>(
  run: (
    post: DailyPost,
    question: Question,
    interaction: ActionInteraction<Args>,
    context: DailyContext,
  ) => Promise<Reply> | Reply,
): ActionHandler<DailyServices, Args> {
  return {
    policy: canSeePostPolicy,
    ackMode: 'private',
    async run(interaction, context) {
      const post = await loadPost(interaction.args, context);
      const question = await getPostedQuestion(post, context.learning);
      if (question === undefined) return privateReply(...buildWithdrawnPostBlocks(post));
      return run(post, question, interaction, context);
    },
  };
}

/** Saves a member's answer, and returns whether it is their first. `findOwnResult` grades one that was on time. */
export async function recordAnswer(
  post: DailyPost,
  question: Question,
  response: LearnerResponse,
  context: DailyContext,
): Promise<boolean> {
  const { store, learner, now } = context;
  const at = now();
  const answer = {
    postId: post.id,
    learner: learner.id,
    response: toStoredResponse(question, response),
    at,
    day: getLearnerStudyDate(learner, at),
  };
  const saved = await store.dailyPosts.saveAnswer(answer, at);
  const isLate = !saved && !(await findOwnResult(post, question, context));
  if (isLate) {
    await assertNotOpenAgain(post, context);
    await gradeDailyAnswer(post, question, { ...answer, isLate }, context);
  }
  return saved?.isNew === true || isLate;
}

async function saveAnswer(
  post: DailyPost,
  question: Question,
  response: LearnerResponse,
  context: DailyContext,
): Promise<Reply> {
  const isFirst = await recordAnswer(post, question, response, context);
  // A request that runs again after a crash finds its own answer.
  const isRepeat = !isFirst && !context.chatEvent.crashedAttemptCount;
  return privateReply(
    ...(isRepeat ? [text('You’ve already played, and your first answer is final.')] : []),
    ...(await showPostOrVerdict(post, context)),
  );
}

/** Shows a closed post's solution, or the member's own result if they answered. An open post gives nothing away. */
export async function showSolution(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  if (isOpen(post, context)) return showPostOrVerdict(post, context);
  const puzzle = getPostedPuzzle(post);
  if (puzzle) return buildPuzzleSolutionBlocks(puzzle, context);
  const question = await getPostedQuestion(post, context.learning);
  if (!question || (await findOwnResult(post, question, context)))
    return showPostOrVerdict(post, context, { isDetailed: true });
  await assertNotOpenAgain(post, context);
  const runActionId = await saveQuestionRun(question, context);
  return [
    ...buildSolutionBlocks(question, getShuffledOptionOrder(question, getPostShuffleSeed(post.id))),
    ...(await renderFullQuestionRun(question, context)),
    buttons(...(runActionId === undefined ? [] : [{ action: runActionId, label: 'Run simulation' }]), {
      action: crossFeatureActions.quiz.flag.id({ questionId: post.question ?? question.id }),
      label: 'Report',
    }),
  ];
}

/** Shows the member's verdict, grading their answer if necessary, or the post as it stands if they haven't played. */
export async function showPostOrVerdict(
  post: DailyPost,
  context: DailyContext,
  { isDetailed = false } = {},
): Promise<MessageBlock[]> {
  const { store, learner, learning, now } = context;
  if (post.puzzle) {
    if (await store.dailyPosts.findAnswer(post.id, learner.id)) return playPostedPuzzle(post, context);
    return isOpen(post, context) ? buildOpenPost(post, context) : buildClosedPost(post, context);
  }
  const question = await getPostedQuestion(post, learning);
  if (!question) return buildWithdrawnPostBlocks(post);
  const result = await findOwnResult(post, question, context);
  if (!result)
    return isOpen(post, context)
      ? buildOpenPost(post, context)
      : buildLateQuestionBlocks(post, question, context);
  const { session, pointsNotice } = result;
  const item = session === undefined ? undefined : await learning.findItem(session, 0, now(), question);
  if (!item) throw createPostNotFoundError();
  if (!item.review)
    return item.sessionItem.draft === undefined
      ? buildQuestionBlocks(item, ANSWER_OPTIONS_CHANGED_MESSAGE)
      : buildDraftAnswerBlocks(item, context.model?.name);
  const answered = { ...learning.toAnsweredItem({ ...item, review: item.review }), pointsNotice };
  const split = await buildSplitBlocks(post, answered, store);
  const sectionButton = answered.outcome === 'right' ? undefined : findSectionLink(question, context)?.button;
  const followUpButton = await offerFollowUp(post, question, context);
  if (!isDetailed && item.review.undoneAt === undefined) {
    const fixes = buildFixStepBlocks(answered, learning.bank);
    const next = await offerReviewsOrContinue(question, post.season?.unitId, context);
    const reminder = await offerReminderOnce(post, context);
    const leading = compact([followUpButton]);
    const others = compact([
      { ...next, ...(followUpButton && { style: undefined }) },
      { ...buildOwnAnswerButton(post), label: 'Details' },
      sectionButton,
      ...reminder,
    ]);
    return [
      ...buildVerdictBlocks(answered, (await loadCurrentStreak(store, learner, now())).lengthDays),
      ...(question.outcomes ? await renderFullQuestionRun(question, context) : []),
      ...split,
      // The reminder is offered under a member's first verdict, which is also the time to mention the board.
      ...(reminder.length > 0 && !learner.hidden ? [footnote(BOARD_NOTICE)] : []),
      ...(question.followUp ? [text(formatFollowUp(question.followUp))] : []),
      // Each question is directly above the buttons that answer it.
      ...(followUpButton && fixes.length > 0
        ? [buttons(followUpButton), ...fixes, buttons(...others)]
        : [...fixes, buttons(...leading, ...others)]),
    ];
  }
  return [
    ...(await renderFullQuestionRun(question, context)),
    ...split,
    ...buildAnswerResultBlocks(answered, now(), {
      sectionButton,
      followUpButton,
      fixButton: offerFix(answered, learning.bank),
      runActionId: await saveQuestionRun(question, context),
    }),
  ];
}
