import { capitalize } from '@quorum/util';
import { PermissionError, UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { privateReply, type Reply, text } from '../../../chat/index.ts';
import { renderQuizItem } from '../../practice/index.ts';
import { postTodaysQuestionNow } from '../post-now.ts';
import type { DailyContext } from '../services.ts';
import { buildOwnAnswerBlocks, playPostedPuzzle } from './answers.ts';
import { resolveNamedOrCurrentChannel } from './resolve-schedule.ts';
import { describeNextPostTime, getPostNoun } from './setup.ts';

/**
 * Shows the channel's question for today, or posts it early if a manager asks. Without a schedule, it asks
 * the user a private question.
 */
export async function showOrPostTodaysQuestion(context: DailyContext): Promise<Reply> {
  const { store, channelRef, user, learning, learner, now, random } = context;
  const schedule = channelRef.isDirect
    ? undefined
    : await store.schedules.findByChannel(resolveNamedOrCurrentChannel(undefined, context));
  if (schedule?.nextDueAt === undefined) {
    const item = await learning.startQuiz(learner, { count: 1 }, now(), random);
    if (!item) throw new UserError('There are no questions yet.');
    return privateReply(...(await renderQuizItem(item, context)));
  }
  const day = getLocalDate(schedule.timezone, now());
  const existing = await store.dailyPosts.findByDay(schedule.id, day);
  if (existing?.messageId !== undefined)
    return existing.puzzle
      ? playPostedPuzzle(existing, context)
      : privateReply(...(await buildOwnAnswerBlocks(existing, context)));
  if (existing !== undefined)
    throw new UserError(
      existing.dropReason
        ? `Today’s question was skipped. ${capitalize(existing.dropReason).replace(/\.?$/, '.')}`
        : 'Today’s question is on its way.',
    );
  if (!user.isManager)
    throw new PermissionError(
      `Today’s ${getPostNoun(schedule)} hasn’t been posted yet (${describeNextPostTime(schedule)}). Use \`/quiz\` to practice now.`,
    );
  if ((await postTodaysQuestionNow(schedule, context)) === 'posted')
    return privateReply(
      text(
        `Today’s ${getPostNoun(schedule)} has been posted. The next one will follow the regular schedule.`,
      ),
    );
  const reason = (await store.schedules.get(schedule.id))?.lastError;
  return privateReply(
    text(
      `I couldn’t post the question. ${reason ? `${reason} ` : ''}I’ll keep trying until the end of the day.`,
    ),
  );
}
