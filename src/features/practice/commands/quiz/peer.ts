/**
 * Peer marking of free-text answers. The channel sees only the request. The answer and its rubric are read
 * privately from the database, so that nothing is spoiled for others and `/privacy erase` can remove the
 * text.
 */

import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { mayBePrivateThread } from '../../../../bot/access.ts';
import type { ActionHandlers } from '../../../../bot/action-handlers.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../../bot/command.ts';
import { disambiguateName, escapeDisplayName } from '../../../../chat/display-names.ts';
import {
  buttons,
  type ChannelRef,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../../chat/index.ts';
import { postOnce } from '../../../../chat/post-once.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getQuestionKindHandler,
} from '../../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { recordPractice } from '../../achievements.ts';
import type { QuizItemArgs } from '../../actions.ts';
import { quizActions } from '../../actions.ts';
import { buildAnswerGradingForm, parseAnswerGradingForm } from '../../forms.ts';
import type { QuizItem } from '../../learning.ts';
import { formatBlockquote, splitMarkdownIntoBlocks, toQuizItemArgs } from '../../present.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { getChannelLeaderboardScope } from '../../store/leaderboard-keys.ts';
import {
  createQuestionNotFoundError,
  createQuizItemHandler,
  requireSessionItem,
  showQuizItem,
  submitQuizResponse,
} from './flow.ts';

const sharedChannelPolicy: AuthorizationPolicy<PracticeServices, ActionInteraction<QuizItemArgs>> = {
  audienceDescription: 'members of the channel where the answer was shared',
  async check(interaction, context) {
    const { channelRef } = context;
    const { sharedChannel } = await requireSessionItem(interaction, context);
    if (sharedChannel !== getChannelScope(channelRef) && sharedChannel !== getAudienceScope(channelRef))
      throw new UserError('That answer wasn’t shared with this channel.');
  },
};

export const peerGradingHandlers = {
  share: createQuizItemHandler(requestPeerMarking),
  read: { policy: sharedChannelPolicy, ackMode: 'private', run: showSharedAnswer },
  judge: {
    policy: sharedChannelPolicy,
    ackMode: 'form',
    form: ({ args }, { learning }) => buildAnswerGradingForm(args, learning.bank, 'peer'),
    run: showSharedAnswer,
  },
  judged: { policy: sharedChannelPolicy, ackMode: 'update', run: submitPeerMarks },
} satisfies Partial<ActionHandlers<typeof quizActions, PracticeServices>>;

const getChannelScope = (channelRef: ChannelRef): string =>
  getChannelLeaderboardScope(getWorkspaceScope(channelRef), channelRef.channel);
/** An answer that is shared in a private thread is for that thread alone. */
const getAudienceScope = (channelRef: ChannelRef): string =>
  getChannelScope(channelRef) + (mayBePrivateThread(channelRef) ? `/${channelRef.thread}` : '');
const formatNameNextTo = (
  subject: PracticeContext['learner'],
  { id, name }: PracticeContext['learner'],
): string => escapeDisplayName(disambiguateName(subject, [{ learner: id, name }]));
const ALREADY_MARKED_MESSAGE = 'That answer has already been graded, and only the first grade counts.';

async function requestPeerMarking(
  item: QuizItem,
  _interaction: ActionInteraction<QuizItemArgs>,
  context: PracticeContext,
): Promise<Reply> {
  const { store, learner, channelRef, outbox } = context;
  const { sessionItem } = item;
  if (item.review || sessionItem.sharedChannel || sessionItem.draft === undefined)
    return showQuizItem(item, context);
  const postingProblem =
    channelRef.isDirect || channelRef.isBotAbsent
      ? 'This isn’t a channel that I belong to.'
      : await outbox(channelRef.platform)?.checkCanPost(channelRef);
  if (postingProblem)
    throw new UserError(
      `I can’t request a peer review here. ${postingProblem} Your answer is saved, and you can grade it yourself.`,
    );
  // The grade may not come until another day.
  await recordPractice(context, context.now());
  await postAboutItem(item, 'p', context, [
    text(
      `**${escapeDisplayName(disambiguateName(learner))}** is looking for someone to grade their answer to this question:`,
    ),
    text(
      formatBlockquote(truncateAtWord(getElementOrThrow(item.question.prompt.split('```'), 0).trim(), 500)),
    ),
    buttons({
      action: quizActions.read.id(toQuizItemArgs(item)),
      label: 'Review answer',
      style: 'primary',
    }),
  ]);
  const sharedChannel = getAudienceScope(channelRef);
  await store.practiceSessions.shareDraft(sessionItem.session.id, sessionItem.position, sharedChannel);
  return showQuizItem({ ...item, sessionItem: { ...sessionItem, sharedChannel } }, context);
}

async function postAboutItem(
  { sessionItem }: QuizItem,
  keyPrefix: string,
  { outbox, channelRef, chatEvent }: PracticeContext,
  blocks: MessageBlock[],
) {
  const platformOutbox = outbox(channelRef.platform);
  const dedupeKey = `${keyPrefix}${sessionItem.session.id}-${sessionItem.position}`;
  if (platformOutbox)
    await postOnce(platformOutbox, channelRef, { blocks, dedupeKey }, Boolean(chatEvent.crashedAttemptCount));
}

async function loadSharedAnswer(interaction: ActionInteraction<QuizItemArgs>, context: PracticeContext) {
  const { session, position } = await requireSessionItem(interaction, context);
  const item = await context.learning.findItem(session.id, position, context.now());
  const writer = await context.store.learners.get(session.learner);
  const marks = item && getQuestionKindHandler(item.question).manualGrading;
  if (!marks || !writer) throw createQuestionNotFoundError();
  return { asked: item, writer, marks };
}

async function showSharedAnswer(
  interaction: ActionInteraction<QuizItemArgs>,
  context: PracticeContext,
): Promise<Reply> {
  const { asked: item, writer, marks } = await loadSharedAnswer(interaction, context);
  if (writer.id === context.learner.id) return privateReply(...(await showQuizItem(item, context)).blocks);
  if (item.review) throw new UserError(`${ALREADY_MARKED_MESSAGE} Only the author can see it.`);
  const draftText = item.sessionItem.draft ?? '';
  return privateReply(
    ...splitMarkdownIntoBlocks(item.question.prompt),
    text(
      `**${formatNameNextTo(writer, context.learner)}** answered:\n${formatBlockquote(escapeDisplayName(draftText))}`,
    ),
    text(marks.matchPoints(item.question, draftText, 'they').parts.join('\n\n')),
    footnote(
      'Each quote shows where the answer seems to cover a rubric point. Keyword matching can be wrong, so use your own judgment.',
    ),
    buttons({
      action: quizActions.judge.id({ ...toQuizItemArgs(item), questionId: item.question.id }),
      label: 'Grade answer',
      style: 'primary',
    }),
  );
}

async function submitPeerMarks(
  interaction: ActionInteraction<QuizItemArgs>,
  context: PracticeContext,
): Promise<Reply> {
  const { asked: item, writer } = await loadSharedAnswer(interaction, context);
  const response = parseAnswerGradingForm(item, interaction.fields);
  if (!response) throw new UserError(ANSWER_OPTIONS_CHANGED_MESSAGE);
  const { review, outcome } = await submitQuizResponse(item, response, { ...context, learner: writer });
  if (review.eventKey !== context.eventKey) throw new UserError(ALREADY_MARKED_MESSAGE);
  await recordPractice(context, context.now());
  const name = formatNameNextTo(writer, context.learner);
  await postAboutItem(item, 'm', context, [
    text(`**${formatNameNextTo(context.learner, writer)}** graded **${name}**’s answer.`),
    buttons({ action: quizActions.read.id(toQuizItemArgs(item)), label: 'View grade' }),
  ]);
  const verdict = { right: 'correct', partial: 'partially correct', wrong: 'incorrect' }[outcome];
  return reply(text(`Thanks! You graded ${name}’s answer as **${verdict}**.`));
}
