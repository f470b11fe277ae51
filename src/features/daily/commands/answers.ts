/**
 * Handles answers to a channel's question. They are private, take one tap where possible, and can be changed
 * until the question closes.
 */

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
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  createAnswerFromOptionHashes,
  fromStoredResponse,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type LearnerResponse,
  type Question,
  toQuestionAnswer,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import {
  buildAnswerFormById,
  buildAnswerResultBlocks,
  buildDraftAnswerBlocks,
  buildOrderingQuestionBlocks,
  buildQuestionBlocks,
  formatBlockquote,
  getQuestionRunActionId,
  parseAnswerForm,
  parseOrderingProgress,
  renderFullQuestionRun,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { buildPuzzleMessage, enterDailyPost, openPuzzle } from '../../puzzles/index.ts';
import type { DailyPostArgs } from '../actions.ts';
import { dailyActions } from '../actions.ts';
import { getPostedQuestion } from '../post.ts';
import {
  buildAnswerSavedBlocks,
  buildDailyPostBlocks,
  buildOptionsChangedNotice,
  buildResultDmToggleButton,
  buildWithdrawnPostBlocks,
  buildWithdrawnPuzzleBlocks,
  formatLearnerDailyAnswer,
  getPostShuffleSeed,
} from '../present.ts';
import { getPostedPuzzle } from '../puzzle.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import type { DailyPost } from '../store/daily-posts.ts';

/** Reminders arrive by direct message, and so do private replies with an image on some platforms. */
const canSeePostPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>> = {
  audienceDescription: 'current members of the channel, there or in a direct message',
  async check(interaction, context) {
    const { store, channelRef } = context;
    const post = await loadPost(interaction, context);
    const postChannel = (await store.schedules.get(post.schedule))?.channelRef;
    if (postChannel && isRequestFromChannel(postChannel, context)) return;
    assertSenderCan('answer-channel-question', context);
    if (postChannel && channelRef.isDirect && (await canReadChannel(postChannel, context))) return;
    throw new UserError(
      'That question was posted in another channel. Use `/daily now` to see today’s question.',
    );
  },
};

const parseDailyPostId = (slotRef: string): number => Number.parseInt(slotRef, 10);

async function loadPost(
  { args }: ActionInteraction<DailyPostArgs>,
  { store }: DailyContext,
): Promise<DailyPost> {
  const id = parseDailyPostId(args.slotRef);
  const post = Number.isSafeInteger(id) ? await store.dailyPosts.get(id) : undefined;
  if (post === undefined) throw createPostNotFoundError();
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
    form({ args: { slotRef, questionId } }, { learning }) {
      return buildAnswerFormById(
        questionId,
        learning.bank,
        getPostShuffleSeed(parseDailyPostId(slotRef)),
        dailyActions.written.id({ slotRef }),
      );
    },
    // An ordering question is answered in a private message, because the post is shared by everyone.
    run: createPostHandler(async (post, question, _interaction, context) => {
      if ((post.closesAt ?? 0) <= context.now())
        return privateReply(...(await buildOwnAnswerBlocks(post, context)));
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
  /** Repeats the question under a reminder, because the original post may have scrolled away. */
  show: createPostHandler(async (post, question, _interaction, context) => {
    const isOpen = (post.closesAt ?? 0) > context.now();
    return privateReply(
      ...(await (isOpen
        ? buildDailyPostBlocks(post, question, undefined, context)
        : buildOwnAnswerBlocks(post, context))),
    );
  }),
  mine: createPostHandler(async (post, _question, _interaction, context) =>
    privateReply(...(await buildOwnAnswerBlocks(post, context))),
  ),
  play: {
    policy: canSeePostPolicy,
    ackMode: 'private',
    run: async (interaction, context) => playPostedPuzzle(await loadPost(interaction, context), context),
  },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

/** Enters the member in the post if it is open, and shows its puzzle where they left it. */
export async function playPostedPuzzle(post: DailyPost, context: DailyContext): Promise<Reply> {
  if (post.puzzle === undefined) throw createPostNotFoundError();
  if (!getPostedPuzzle(post)) return privateReply(...buildWithdrawnPuzzleBlocks());
  const { store, learner, now } = context;
  const isOpen = await enterDailyPost(post.id, now(), context);
  const state = await openPuzzle(post.puzzle, context);
  const finishedAt = (await store.puzzlePlays.get(learner.id, post.puzzle))?.finishedAt;
  let { notice } = state;
  if (!isOpen && !finishedAt) notice ??= 'This puzzle of the day has closed, so it earns no points.';
  if (isOpen && finishedAt && finishedAt < post.at)
    notice ??=
      'You finished this puzzle before it was posted. Playing it again counts only toward your streak.';
  return privateReply(...buildPuzzleMessage({ ...state, notice }, {}, context));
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
    (args) => dailyActions.order.id({ slotRef: id, ...args }),
  ),
];

const createPostNotFoundError = () =>
  new UserError('That question is no longer available. Use `/daily now` to see today’s question.');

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
      const post = await loadPost(interaction, context);
      const question = await getPostedQuestion(post, context.learning);
      if (question === undefined) return privateReply(...buildWithdrawnPostBlocks());
      return run(post, question, interaction, context);
    },
  };
}

async function saveAnswer(
  post: DailyPost,
  question: Question,
  response: LearnerResponse,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const at = now();
  const previous = await store.dailyPosts.findAnswer(post.id, learner.id);
  const saved = await store.dailyPosts.saveAnswer(
    {
      postId: post.id,
      learner: learner.id,
      response: toStoredResponse(question, response),
      at,
      day: getLearnerStudyDate(learner, at),
    },
    at,
  );
  if (saved === undefined) {
    const { manualGrading } = getQuestionKindHandler(question);
    const lateAnswer = toQuestionAnswer(question, response);
    const closedBlocks = await buildOwnAnswerBlocks(post, context);
    return privateReply(
      text(
        `This question closed ${formatTimeTag(post.closesAt ?? post.at)}, so your answer wasn’t recorded.`,
      ),
      ...(manualGrading && lateAnswer
        ? [text(`You wrote:\n${formatBlockquote(manualGrading.getText(lateAnswer))}`)]
        : []),
      ...closedBlocks,
    );
  }
  const otherCount = (await store.dailyPosts.countAnswers(post.id)) - 1;
  return privateReply(
    ...buildAnswerSavedBlocks(
      post,
      question,
      response,
      saved.changeCount > (previous?.changeCount ?? 0),
      otherCount,
    ),
    ...(learner.preferences?.wantsDailyMessages ? [] : [buttons(buildResultDmToggleButton(true))]),
  );
}

/** Shows the learner's current answer while the question is open, and their result once it has closed. */
export async function buildOwnAnswerBlocks(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  const { store, learner, learning, now } = context;
  const [ownAnswer, question] = await Promise.all([
    store.dailyPosts.findAnswer(post.id, learner.id),
    getPostedQuestion(post, learning),
  ]);
  if (question === undefined) throw createPostNotFoundError();
  const isOpen = post.closesAt !== undefined && post.closesAt > now();
  if (ownAnswer === undefined)
    return isOpen
      ? [text(`You haven’t answered this question yet. It is open until ${formatTimeTag(post.closesAt)}.`)]
      : [
          text('You didn’t answer that question.'),
          buttons(
            learning.bank.get(question.id)
              ? {
                  action: crossFeatureActions.quiz.drill.id({ questionIds: [question.id] }),
                  label: 'Answer it now',
                  style: 'primary',
                }
              : { action: crossFeatureActions.quiz.start.id(), label: 'Start a quiz', style: 'primary' },
          ),
        ];
  const response = fromStoredResponse(question, ownAnswer.response);
  if (isOpen && response.kind === 'removed-option') return buildOptionsChangedNotice(post, question);
  if (isOpen)
    return [
      text(`Your answer: ${formatLearnerDailyAnswer(question, response, post.id)}`),
      footnote(`You can change it until ${formatTimeTag(post.closesAt)}.`),
    ];
  const item =
    ownAnswer.session === undefined ? undefined : await learning.findItem(ownAnswer.session, 0, now());
  if (item === undefined) return [text('This question just closed. The results will be ready in a moment.')];
  if (item.review === undefined)
    return response.kind === 'removed-option'
      ? buildQuestionBlocks(item, ANSWER_OPTIONS_CHANGED_MESSAGE)
      : buildDraftAnswerBlocks(item, context);
  return [
    ...(await renderFullQuestionRun(question, context)),
    ...buildAnswerResultBlocks(learning.toAnsweredItem({ ...item, review: item.review }), now(), {
      runActionId: await getQuestionRunActionId(question, context),
    }),
  ];
}
