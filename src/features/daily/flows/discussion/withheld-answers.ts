/** Keeps an answer private if its author couldn't write in the channel's threads, and tells them why. */

import { findChatUser } from '../../../../bot/access.ts';
import type { MessageKind, OutboxServices } from '../../../../bot/outbox.ts';
import { findPublishRefusal, type PublishingServices, toThreadPlace } from '../../../../bot/publishing.ts';
import type { ChannelRef } from '../../../../chat/index.ts';
import type { DiscussionRepository } from '../../store/discussions.ts';
import { buildWithheldNotice } from '../../views/discussion/answers.ts';

export type AnswerServices = OutboxServices &
  PublishingServices & { readonly store: { readonly discussions: DiscussionRepository } };

/** Has `withheldAnswer` follow up on a learner's answer. Call it in the transaction that stores the refusal. */
export const enqueueWithheldAnswer = (
  postId: number,
  learner: number,
  { platform, workspaceId, channel }: ChannelRef,
  { store }: AnswerServices,
) =>
  store.outbox.enqueue({
    kind: withheldAnswer.name,
    subject: postId,
    occasion: String(learner),
    learner,
    place: { platform, workspaceId },
    details: { platform, workspaceId, channel },
  });

/**
 * Checks an answer's author again, and withholds the answer if they may no longer share it.
 *
 * @returns Whether it may be posted.
 * @throws Whatever the platform threw. The answer is then unchanged.
 */
export async function withholdIfRefused(
  postId: number,
  learner: number,
  channelRef: ChannelRef,
  services: AnswerServices,
): Promise<boolean> {
  const { store } = services;
  const refusal = await findPublishRefusal(learner, toThreadPlace(channelRef), services);
  if (refusal)
    await store.transaction(async () => {
      if (await store.discussions.withholdAnswer(postId, learner, refusal))
        await enqueueWithheldAnswer(postId, learner, channelRef, services);
    });
  return !refusal;
}

/** Repeats a check that the platform didn't answer, or tells the author of a refusal. Its subject is the post, and its details are the channel. */
export const withheldAnswer: MessageKind<AnswerServices, ChannelRef> = {
  name: 'withheld-answer',
  async render({ subject, learner, details: channelRef }, services) {
    const { discussions } = services.store;
    const postId = Number(subject);
    if (learner === null) return undefined;
    const answer = await discussions.findAnswer(postId, learner);
    if (!answer?.refusal) return undefined;
    if (answer.refusal === 'unchecked') {
      // A refusal enqueues this message again.
      if (await withholdIfRefused(postId, learner, channelRef, services))
        await discussions.shareUncheckedAnswer(postId, learner);
      return undefined;
    }
    const to = await findChatUser(learner, channelRef, services.store);
    const blocks = [buildWithheldNotice(answer.text, answer.refusal, channelRef.channel)];
    return to && { to, blocks, isFinal: true };
  },
};
