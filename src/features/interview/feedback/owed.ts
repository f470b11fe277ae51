/** Offers the feedback that someone owes, away from a thread that may be locked or long out of sight. */

import { escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, formatTimeTag, type MessageBlock, text } from '../../../chat/index.ts';
import { findOwnParticipant } from '../access.ts';
import { nameRound } from '../behavioral/round.ts';
import { createStoryFeedbackButton } from '../behavioral/views.ts';
import { rememberFormAuthors } from '../running/form-authors.ts';
import { isInterviewOver } from '../running/interview.ts';
import { FEEDBACK_PERIOD_MS, isFeedbackClosed, owesFeedback } from '../running/participants.ts';
import type { InterviewContext } from '../services.ts';
import { getInterviewTitle } from '../views/display-names.ts';
import { createButtonFactory } from '../views/interview.ts';
import { prepareFeedbackForms } from './form.ts';

/** Older ones appear as these are given. */
const MAX_OFFERS = 3;

export async function buildOwedFeedbackBlocks(context: InterviewContext): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const offers = [];
  for (const record of await store.interviews.listJoined(learner.id, { includesFormer: true })) {
    const { id, state, at } = record;
    if (isFeedbackClosed(state, now())) continue;
    const own = await findOwnParticipant(id, context, { includesFormer: true });
    if (!own || !owesFeedback(own) || !(own.hasLeft || isInterviewOver(state))) continue;
    await rememberFormAuthors(record, context);
    await prepareFeedbackForms(record, context);
    offers.push({
      at,
      title: getInterviewTitle(record),
      button: createButtonFactory(id)('feedback', 'Give feedback'),
    });
  }
  for (const { id, state, at, formerPartner } of await store.behavioralRounds.listWithoutFeedback(
    learner.id,
  )) {
    // For a partner who stayed for the design, its form covers the stories too.
    const isDue = formerPartner || (state.isEnded && !state.amazon?.hasReachedDesign);
    if (isDue && now() < (state.closedAt ?? state.activeAt) + FEEDBACK_PERIOD_MS)
      offers.push({ at, title: nameRound(state).title, button: createStoryFeedbackButton(id) });
  }
  return offers
    .sort((a, b) => b.at - a.at)
    .slice(0, MAX_OFFERS)
    .flatMap(({ at, title, button }) => [
      text(`${formatTimeTag(at)} **${escapeDisplayName(title)}** is waiting for your feedback.`),
      buttons({ ...button, style: 'primary' }),
    ]);
}
