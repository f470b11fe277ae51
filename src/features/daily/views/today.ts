/** A member's own question of the day, the web app's view of a post, and what `/daily` says when it has no post to show. */

import { capitalize, DAY_MS, requireDefined } from '@quorum/util';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import {
  buttons,
  type ChannelRef,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getQuestionCardId, type Question } from '../../../content/questions/index.ts';
import { describeQuestionInput, type QuizItem, renderRunUpToQuestionMoment } from '../../practice/index.ts';
import { dailyActions, QUIZ_BUTTON } from '../actions.ts';
import type { DailyView } from '../api.ts';
import {
  type DailyPost,
  getPostedPuzzle,
  getPostOptionOrder,
  isPostOpen,
  type PostOutcome,
} from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewContext } from '../services.ts';
import { buildResumeButton, describeNextPost, getPostNoun } from './setup/schedule.ts';

/**
 * Returns the first of today's own questions that the member `answered`, and the latest if it is still `open`. They can
 * have several, because `/daily` offers another once one is answered.
 */
export async function findOwnQuestions(
  context: DailyViewContext,
): Promise<{ readonly answered?: QuizItem; readonly open?: QuizItem }> {
  const { store, learning, learner, now } = context;
  const today = getLearnerStudyDate(learner, now());
  const sessions = (await store.practiceSessions.listSince(learner.id, now() - DAY_MS)).filter(
    ({ mode, filter, at }) => mode !== 'daily' && filter.post && getLearnerStudyDate(learner, at) === today,
  );
  let answered: QuizItem | undefined;
  for (const { id } of sessions)
    if (!answered && (await store.answers.findByItem(id, 0)))
      answered = await learning.findItem(id, 0, now());
  const latest = sessions.at(-1);
  const item = latest && (await learning.findItem(latest.id, 0, now()));
  return { answered, open: item && (await isWorthAsking(item, context)) ? item : undefined };
}

/** The unit's quiz has the same questions, so the member may have answered this one there in the meantime. */
async function isWorthAsking(
  { question, sessionItem, review }: QuizItem,
  { store, learner }: DailyViewContext,
): Promise<boolean> {
  if (review) return false;
  const card = getQuestionCardId(question);
  const [latest, hiddenIds] = await Promise.all([
    store.answers.findLatest(learner.id, card),
    store.questionReports.listSetAside(learner.id),
  ]);
  return (latest?.at ?? 0) <= sessionItem.at && !hiddenIds.has(card) && !hiddenIds.has(question.id);
}

/**
 * Describes a post for the web app.
 * @param sessionId The practice session that holds the member's result, if they have played.
 */
export async function buildPostView(
  stored: DailyPost,
  question: Question | undefined,
  sessionId: number | undefined,
  context: DailyViewContext,
): Promise<DailyView> {
  const { store, learner, chatEvent } = context;
  const { id, schedule, closesAt = 0 } = stored;
  const { platform, channel } = requireDefined(
    await store.schedules.get(schedule),
    'a post’s schedule',
  ).channelRef;
  const { name, formatCommand } = PLATFORM_TRAITS[platform];
  const post = {
    id,
    platformName: name,
    command: formatCommand('/daily'),
    channel: platform === 'page' ? channel : undefined,
    closesAt,
    isOpen: isPostOpen(stored, context.now()),
    countsRightAnswers: !stored.rewardsTakingPart,
  };
  const puzzle = getPostedPuzzle(stored);
  if (puzzle) {
    const isEntered = (await store.dailyPosts.findAnswer(id, learner.id)) !== undefined;
    return { kind: 'puzzle', post, puzzleId: puzzle.id, title: puzzle.title, isEntered };
  }
  if (!question) return { kind: 'none' };
  if (sessionId !== undefined) return { kind: 'item', post, item: { sessionId, position: 0 } };
  const [block] = await renderRunUpToQuestionMoment(question, { ...context, theme: chatEvent.theme });
  return {
    kind: 'question',
    post,
    prompt: question.prompt,
    input: describeQuestionInput(question, getPostOptionOrder(question, id)),
    ...(block?.kind === 'image' && {
      image: { png: Buffer.from(block.bytes).toString('base64'), alt: block.alt },
    }),
  };
}

export const buildEarlyPostOffer = ({ id }: DailySchedule): MessageBlock =>
  buttons({ action: dailyActions.early.id({ scheduleId: id }), label: 'Post a new one now' });

export const buildAutoPausedReply = (schedule: DailySchedule): Reply =>
  privateReply(
    text('The daily posts are paused here because nobody played.'),
    buttons(buildResumeButton(schedule)),
  );

export const describeUndeliveredPost = ({ dropReason }: DailyPost): string =>
  dropReason
    ? `Today’s question was skipped. ${capitalize(dropReason).replace(/\.?$/, '.')}`
    : 'Today’s question is on its way.';

export const buildNextPostReply = async (
  schedule: DailySchedule,
  dueAt: number,
  context: DailyViewContext,
  offer: MessageBlock = buttons(QUIZ_BUTTON),
): Promise<Reply> => privateReply(text(await describeNextPost(schedule, dueAt, context)), offer);

export const buildPostElsewhereReply = ({ puzzle }: DailyPost, { channel }: ChannelRef): Reply =>
  privateReply(
    text(`Today’s ${puzzle ? 'puzzle' : 'question'} is in ${formatChannelTag(channel)}.`),
    buttons(QUIZ_BUTTON),
  );

export async function buildEarlyPostReply(
  schedule: DailySchedule,
  outcome: Exclude<PostOutcome, 'dropped'>,
  { store }: DailyViewContext,
): Promise<Reply> {
  const subject = `Today’s ${getPostNoun(schedule)}`;
  if (outcome === 'posted')
    return privateReply(text(`${subject} has been posted. The next one will follow the regular schedule.`));
  const reason = (await store.schedules.get(schedule.id))?.lastError;
  if (!reason) return privateReply(text(`${subject} is on its way.`));
  return privateReply(text(`I couldn’t post it. ${reason} I’ll keep trying until the end of the day.`));
}
