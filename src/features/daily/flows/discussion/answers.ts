/** Opens a discussion for a member, saves what they write in it, and gets a model's feedback on that. */

import { escapeMarkdown } from '@quorum/util';
import { type ActionInteraction, UserError } from '../../../../bot/command.ts';
import { cacheFormText } from '../../../../bot/form-drafts.ts';
import { createRefusalError, findOwnPublishRefusal, toThreadPlace } from '../../../../bot/publishing.ts';
import {
  buildTextIfNotEmpty,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { describeAward } from '../../../leaderboard/index.ts';
import {
  offerReviewsOrContinue,
  readMemberText,
  recordSharedAnswer,
  requestFollowUpFeedback,
} from '../../../practice/index.ts';
import type { DailyPostArgs, SayArgs } from '../../actions.ts';
import { type DailyPost, toOpenPost } from '../../rules/post.ts';
import type { DailyContext } from '../../services.ts';
import { type Discussion, loadAccess, requireDiscussion } from '../../views/discussion/access.ts';
import {
  buildDiscussionBlocks,
  createFeedbackButton,
  getAnswerTextName,
  getAudience,
  getAudienceName,
} from '../../views/discussion/answers.ts';
import { findTeamQuestion } from '../../views/team-questions/post.ts';
import { gradePlay, recordPlay } from '../grading.ts';
import { changeAnswer } from './thread.ts';
import { enqueueWithheldAnswer } from './withheld-answers.ts';

/** Grades the member's play if a crash left it ungraded, and caches their written answer for its form. */
export async function gradeAndShowDiscussion(
  discussion: Discussion,
  context: DailyContext,
  page?: number | 'none',
): Promise<MessageBlock[]> {
  const { post, question } = discussion;
  const access = await loadAccess(discussion, context);
  const { play, ownAnswer, canRead } = access;
  if (play && question) await gradePlay(post, question, play, context);
  const blocks = await buildDiscussionBlocks(discussion, access, context, page);
  if (play || canRead) {
    cacheFormText(getAnswerTextName(post.id), ownAnswer?.text ?? '', context);
    cacheFormText(getAudienceName(post.id), ownAnswer ? getAudience(ownAnswer) : '', context);
  }
  return blocks;
}

/**
 * A team's question that has no choices is played by writing an answer.
 *
 * @throws UserError for any other post, and if the answer is blank or late.
 */
async function playByWriting(post: DailyPost, typed: string, context: DailyContext): Promise<void> {
  const question = await findTeamQuestion(post, context);
  if (!question) throw new UserError('Play the question first. Use `/daily` to see today’s.');
  if (question.choices.length > 0) throw new UserError('Choose an answer on the question’s post first.');
  if (!typed) throw new UserError('Write your answer first. You’ll then see a strong one.');
  if (!(await recordPlay(post, 'written', context)))
    throw new UserError('This question has closed. Press **See the answer** on its post.');
}

export async function saveWrittenAnswer(
  { args, fields }: ActionInteraction<SayArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const discussion = await requireDiscussion(args, context);
  const { play, ownAnswer, isRemoved } = await loadAccess(discussion, context);
  const typed = readMemberText(fields.answer);
  if (!play) await playByWriting(discussion.post, typed, context);
  const audience = String(fields.audience) === 'channel' ? 'channel' : 'me';
  // A blank form changes only the earlier answer's audience. Sharing is the default, so it must have opened on Only me to publish that.
  const isMoved =
    ownAnswer && audience !== getAudience(ownAnswer) && (audience === 'me' || args.editing === 'me');
  const answer = typed || (isMoved && ownAnswer.text);
  if (!answer)
    return privateReply(...(await gradeAndShowDiscussion(discussion, context, ownAnswer ? 0 : 'none')));

  // What a hidden member writes stays private even if they show themselves later.
  const isOffered = audience === 'channel' && !learner.hidden && !isRemoved;
  const place = toThreadPlace(discussion.channelRef);
  const refusal = isOffered ? await findOwnPublishRefusal(place, context) : undefined;
  // Saving this edit as private would cost the answer its place in the thread, for good. The error gives the text back.
  if (refusal === 'unchecked' && ownAnswer?.isInThread) throw createRefusalError(refusal);
  const { post, channelRef, closesAt } = discussion;
  const willBeShared = isOffered && (!refusal || refusal === 'unchecked');
  const isNewlyShared = willBeShared && now() < closesAt && (!ownAnswer || getAudience(ownAnswer) === 'me');
  let earned = '';
  const warning = await changeAnswer(args.postId, learner.id, context, () =>
    store.transaction(async () => {
      await store.discussions.saveAnswer(args.postId, {
        learner: learner.id,
        text: answer,
        isShared: isOffered && !refusal,
        mayBePosted: willBeShared && args.notice === 'thread',
        refusal,
        at: now(),
      });
      if (refusal === 'unchecked') await enqueueWithheldAnswer(args.postId, learner.id, place, context);
      if (isNewlyShared && post.rewardsTakingPart)
        earned = describeAward(
          await recordSharedAnswer({ ...toOpenPost(post), id: post.id }, { ...context, channelRef }, now()),
        );
    }),
  );
  // The form may have opened without the earlier answer, so that is given back instead of vanishing.
  const replaced = ownAnswer?.text !== answer && ownAnswer?.text;
  return privateReply(
    ...(replaced ? [text(`This replaces your earlier answer: “${escapeMarkdown(replaced)}”`)] : []),
    ...warning,
    ...buildTextIfNotEmpty(earned),
    ...(await gradeAndShowDiscussion(discussion, context)),
  );
}

/** Only the member's own answer is sent, whether or not they shared it. */
export async function requestAnswerFeedback(args: DailyPostArgs, context: DailyContext): Promise<Reply> {
  const { post, question } = await requireDiscussion(args, context);
  const answer = await context.store.discussions.findAnswer(post.id, context.learner.id);
  if (!answer || !question)
    throw new UserError(
      'You have no written answer to this question, so there is nothing to give feedback on.',
    );
  const controls = {
    retryAction: createFeedbackButton(post.id).action,
    next: await offerReviewsOrContinue(question, post.season?.unitId, context),
  };
  return requestFollowUpFeedback(question, answer.text, controls, context);
}
