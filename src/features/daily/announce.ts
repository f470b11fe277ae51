/**
 * Follow-up messages for a channel's question: a reminder before it closes, and the result. The result is
 * sent under the post's lease, which counts the attempt in advance. A retry first looks for a message from an
 * earlier attempt.
 */

import { requireDefined } from '@quorum/util';
import { listUserIds } from '../../bot/access.ts';
import type { Outbox } from '../../chat/adapter.ts';
import { type Button, buttons, formatTimeTag, type MessageBlock, text } from '../../chat/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { addDays } from '../../lib/time/index.ts';
import { dailyActions } from './actions.ts';
import { type DailyPostingServices, isQuietHoursInTimezone, isWithdrawn } from './post.ts';
import { buildGroupMention, buildResultDmToggleButton } from './present.ts';
import type { DailyResult } from './result.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

/**
 * A result is not announced later than this after closing. It must be shorter than the history that is
 * searched for duplicates.
 */
const MAX_RESULT_AGE_MS = 48 * 3_600_000;
/** A learner who answered within this many days counts as a regular. */
const REGULAR_WINDOW_DAYS = 7;

/** `post` is the record as it was before this attempt was counted. */
interface AnnouncementAttempt {
  readonly post: DailyPost;
  readonly schedule: DailySchedule;
  readonly outbox: Outbox;
}

/**
 * Posts the result with a discussion thread and sends personal results to those who opted in. Calling it
 * again updates the post, which removes the names of erased learners. Nothing is posted if nobody answered.
 */
export async function announceDailyResult(
  attempt: AnnouncementAttempt,
  result: DailyResult,
  services: DailyPostingServices,
): Promise<void> {
  const { post, schedule, outbox } = attempt;
  const { store, now } = services;
  const { channelRef } = schedule;
  const shouldAnnounce = result.participants.length > 0 && now() < (post.closesAt ?? 0) + MAX_RESULT_AGE_MS;
  const dedupeKey = `r${post.day}-${post.id}`;
  let resultMessageId =
    post.resultMessageId ??
    (post.attemptCount > 0 ? (await outbox.findByDedupeKey(channelRef, dedupeKey))?.messageId : undefined);
  if (resultMessageId === undefined && !shouldAnnounce) return;
  const blocks = [...buildGroupMention(schedule), ...(await result.buildAnnouncement())];
  if (resultMessageId === undefined)
    resultMessageId = (await outbox.post(channelRef, { blocks, dedupeKey, thread: result.thread })).messageId;
  else {
    // An interrupted attempt may already have posted in the thread, so open the thread without repeating its
    // first message.
    const thread = post.resultMessageId === undefined ? { ...result.thread, firstMessage: [] } : undefined;
    await outbox.edit({ channelRef, messageId: resultMessageId }, { blocks, dedupeKey, thread });
  }
  if (post.resultMessageId === undefined) await store.dailyPosts.markAnnounced(post.id, { resultMessageId });
  if (post.resultsSentAt !== undefined || !shouldAnnounce) return;
  await runAllDespiteErrors(
    result.participants.map(
      ({ learner, buildBlocks }) =>
        () =>
          notifyLearner(attempt, learner, dedupeKey, buildBlocks, services),
    ),
  );
  await store.dailyPosts.markAnnounced(post.id, { resultsSentAt: now() });
}

/**
 * Reminds the channel, without naming anyone, if a regular has not answered, and messages the regulars who
 * opted in. It is tried only once because a missing reminder is less annoying than a duplicate.
 */
export async function sendClosingReminder(post: DailyPost, services: DailyPostingServices): Promise<void> {
  const { store, now } = services;
  const schedule = await store.schedules.get(post.schedule);
  const outbox = schedule && services.outbox(schedule.channelRef.platform);
  if (!schedule || !outbox || !(await store.dailyPosts.claimReminder(post.id))) return;
  if (schedule.nextDueAt === undefined || isQuietHoursInTimezone(schedule.timezone, now())) return;
  const absentLearners = await listRegularsYetToAnswer(post, services);
  if (absentLearners.length === 0 || (await isWithdrawn(post, services.learning))) return;
  const count = await store.dailyPosts.countAnswers(post.id);
  const reminderText = text(
    `**Reminder:** The ${post.puzzle ? 'puzzle' : 'question'} of the day closes ${formatTimeTag(requireDefined(post.closesAt, 'the closing time'))}. ${count === 0 ? 'No one has' : count === 1 ? '1 person has' : `${count} people have`} ${post.puzzle ? 'played' : 'answered'} so far.`,
  );
  const showButton: Button = {
    action: dailyActions[post.puzzle ? 'play' : 'show'].id({ slotRef: post.id }),
    label: post.puzzle ? 'Play' : 'Show question',
    style: 'primary',
  };
  const dedupeKey = `c${post.day}-${post.id}`;
  const buildPersonalReminder = ({ timezone = schedule.timezone }: Learner) =>
    isQuietHoursInTimezone(timezone, now())
      ? undefined
      : [reminderText, buttons(showButton, buildResultDmToggleButton(false))];
  await runAllDespiteErrors([
    () => outbox.post(schedule.channelRef, { blocks: [reminderText, buttons(showButton)], dedupeKey }),
    ...absentLearners.map(
      (learner) => () =>
        notifyLearner({ post, schedule, outbox }, learner, dedupeKey, buildPersonalReminder, services),
    ),
  ]);
}

/** Returns the learners who usually answer in this channel but have not answered this question. */
const listRegularsYetToAnswer = (post: DailyPost, { store }: Pick<DailyPostingServices, 'store'>) =>
  store.dailyPosts.listAbsentLearners(post, addDays(post.day, -REGULAR_WINDOW_DAYS));

/** Sends a direct message to a learner on the channel's platform if they opted in. */
async function notifyLearner(
  { post, schedule, outbox }: AnnouncementAttempt,
  id: number,
  dedupeKey: string,
  buildBlocks: (learner: Learner) => MessageBlock[] | undefined,
  { store }: DailyPostingServices,
): Promise<void> {
  const { platform, workspaceId } = schedule.channelRef;
  const learner = await store.learners.get(id);
  const blocks = learner?.preferences?.wantsDailyMessages && buildBlocks(learner);
  if (!learner || !blocks) return;
  const [userId] = await listUserIds(id, schedule.channelRef, store);
  if (userId === undefined) return;
  // Each recipient needs a separate key because Discord uses it as a nonce, which identifies one message from
  // the bot.
  const personalKey = `${dedupeKey[0]}${post.id}-${id}`;
  await outbox.sendDirect(
    { platform, workspaceId, id: userId, name: learner.name },
    { blocks, dedupeKey: personalKey },
    post.attemptCount > 0,
  );
}

/** Runs the steps in sequence, even if some fail, and then throws the first error. */
export async function runAllDespiteErrors(steps: readonly (() => Promise<unknown>)[]): Promise<void> {
  const failures: unknown[] = [];
  for (const step of steps) await step().catch((error) => failures.push(error));
  if (failures.length > 0) throw failures[0];
}
