/**
 * The five-star feedback prompt that several features share. Each command must verify that the user took part
 * in what they rate.
 */
import { buttons, footnote, type MessageBlock, privateReply, type Reply, text } from '../chat/index.ts';
import { type FeedbackRating, getWorkspaceScope, type RatingRepository } from '../infra/db/index.ts';
import type { RequestContext } from './command.ts';

const STAR_LABELS = ['1 (poor)', '2', '3', '4', '5 (great)'];

/** Returns the question and five buttons, whose ids come from `toActionId`. */
export const buildRatingPrompt = (
  question: string,
  toActionId: (stars: number) => string,
): MessageBlock[] => [
  footnote(question),
  buttons(...STAR_LABELS.map((label, i) => ({ action: toActionId(i + 1), label }))),
];

export async function recordFeedbackRating(
  subject: Pick<FeedbackRating, 'kind' | 'activityId' | 'description'>,
  stars: number,
  context: RequestContext & { readonly store: { readonly ratings: RatingRepository }; now(): number },
): Promise<Reply> {
  const { store, learner, channelRef, now } = context;
  await store.ratings.save({
    ...subject,
    stars,
    learner: learner.id,
    scope: getWorkspaceScope(channelRef),
    at: now(),
  });
  return privateReply(
    text(`Thanks! You rated this ${subject.kind} **${stars} out of 5**. Select another rating to change it.`),
    footnote('Administrators can see ratings, but not who gave them.'),
  );
}
