/** Keeps the message of a member's question in step with its row: posted once, and edited until it closes or is removed. */

import { sendDurably } from '../../../bot/durable-sender.ts';
import { buttons, footnote, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { postOnce } from '../../../chat/post-once.ts';
import type { DailyPostingServices } from '../services.ts';
import type { GroupQuestion } from '../store/discussions.ts';
import { type Discussion, loadDiscussion } from './discussion.ts';
import { createReadButton, createSayButton } from './present.ts';

/** The rest wait for the next minute, so that they can't hold up its daily questions. */
const MAX_QUESTIONS_PER_TICK = 20;

function buildQuestionBlocks(discussion: Discussion, isOpen: boolean, answerCount: number): MessageBlock[] {
  const status = isOpen ? 'Write your answer to read the others' : 'Closed';
  return [
    text(discussion.prompt),
    footnote(answerCount > 0 ? `${status} · ${answerCount} answered` : status),
    buttons(...(isOpen ? [createSayButton(discussion)] : []), createReadButton(discussion)),
  ];
}

async function sendMessage(claimed: GroupQuestion, services: DailyPostingServices): Promise<void> {
  const { store, now } = services;
  const { id, day, attemptCount } = claimed;
  const schedule = await store.schedules.get(claimed.schedule);
  const outbox = schedule && services.outbox(schedule.channelRef.platform);
  if (!schedule || !outbox) throw new Error('The channel is unavailable.');
  const { channelRef } = schedule;
  const dedupeKey = `q${day}-${id}`;
  const discussion = await loadDiscussion({ kind: 'group', id }, services);
  const isOpen = discussion !== undefined && discussion.closesAt > now();
  const message = discussion
    ? {
        blocks: buildQuestionBlocks(discussion, isOpen, await store.discussions.countShared(discussion)),
        dedupeKey,
      }
    : { blocks: [text('A member’s question is no longer shown.')], dedupeKey: '' };
  let { messageId } = claimed;
  if (messageId === null && isOpen) {
    // A thread's title can't be taken back, so it quotes nobody.
    const thread = { title: `Ask the group: ${day}`, firstMessage: [] };
    ({ messageId } = await postOnce(outbox, channelRef, { ...message, thread }, attemptCount > 1));
  } else {
    messageId ??= (await outbox.findByDedupeKey(channelRef, dedupeKey))?.messageId ?? null;
    if (messageId !== null) await outbox.edit({ channelRef, messageId }, message);
  }
  await store.discussions.releaseQuestion(
    { ...claimed, messageId, attemptCount: 0 },
    isOpen ? discussion.closesAt : undefined,
  );
}

/** Posts or edits a question's message if that is due. A failure is logged, and retried at a later tick. */
export function drawGroupQuestion(
  { id, attemptCount }: Pick<GroupQuestion, 'id' | 'attemptCount'>,
  services: DailyPostingServices,
): Promise<void> {
  const { store, now, log } = services;
  return sendDurably<GroupQuestion>(
    { now },
    {
      attemptCount,
      claim: (until) => store.discussions.claimQuestion(id, now(), until),
      send: (claimed) => sendMessage(claimed, services),
      postpone: store.discussions.releaseQuestion,
      giveUp: (claimed) => store.discussions.releaseQuestion({ ...claimed, attemptCount: 0 }),
    },
  ).catch((err) => log?.warn({ err, groupQuestionId: id }, 'failed to show a member’s question'));
}

export async function drawDueGroupQuestions(
  platform: Platform,
  services: DailyPostingServices,
): Promise<void> {
  if (!services.outbox(platform)) return;
  const due = await services.store.discussions.listDueQuestions(
    platform,
    services.now(),
    MAX_QUESTIONS_PER_TICK,
  );
  for (const question of due) await drawGroupQuestion(question, services);
}
