/** Reminds the interviewers of any kind of round once of missing feedback, and stops waiting for it after a day. */

import { MINUTE_MS, WEEK_MS } from '@quorum/util';
import type { MessageKind } from '../../../bot/outbox.ts';
import { syncRoundCard } from '../card/sync.ts';
import type { FeedbackStage } from '../rules/design.ts';
import { FEEDBACK_PERIOD_MS, FEEDBACK_REMINDER_MS, owesFeedback } from '../rules/participants.ts';
import type { InterviewServices } from '../services.ts';
import { isDesign, loadPart, type RoundPart, updatePart } from '../store/rounds.ts';
import { FEEDBACK_FOLLOW_UP } from './conclude.ts';
import { cacheFeedbackForms } from './feedback.ts';
import { cacheFocusQuestion } from './focus-sharing.ts';

/** The reminder is part of the closing card, which moves down its thread and so posts itself. The outbox times and retries it. */
export const feedbackFollowUp: MessageKind<InterviewServices> = {
  name: FEEDBACK_FOLLOW_UP,
  async render({ subject }, services) {
    const part = await loadPart(subject, services);
    if (!part) return undefined;
    const { channelRef, state } = part;
    const { endedAt, isOwed, wasRemoved } = await loadWait(part, services);
    const now = services.now();
    const ageMs = now - endedAt;
    const isClosed = state.feedbackStage === 'closed' || ageMs >= FEEDBACK_PERIOD_MS || !isOwed;
    const isOverdue = ageMs >= FEEDBACK_REMINDER_MS;
    const feedbackStage: FeedbackStage = isClosed ? 'closed' : 'reminded';
    if (isClosed || (isOverdue && !wasRemoved))
      await updatePart(part, 'follow-up', (stored) => ({ ...stored, feedbackStage }), services);
    if (isDesign(part)) await cacheFeedbackForms(part, services);
    else if (part.partner) await cacheFocusQuestion(part, part.partner.learner, services);
    const isBlocked =
      (await services.messenger(channelRef.platform)?.checkCanPost(channelRef)) ||
      (await syncRoundCard(part, services)).length > 0;
    // That is no failure, and the bot may be let back in days later.
    if (isBlocked) return ageMs < WEEK_MS ? { nextAt: now + Math.max(MINUTE_MS, ageMs / 4) } : undefined;
    return isClosed
      ? undefined
      : { nextAt: endedAt + (isOverdue ? FEEDBACK_PERIOD_MS : FEEDBACK_REMINDER_MS) };
  },
};

async function loadWait(part: RoundPart, { store }: InterviewServices) {
  if (!isDesign(part))
    return { endedAt: part.state.closedAt ?? part.state.activeAt, isOwed: part.partner?.feedback === null };
  const { clock } = part.state;
  return {
    endedAt: clock.since,
    isOwed: (await store.interviews.listParticipants(part.id, { includesFormer: true })).some(owesFeedback),
    wasRemoved: clock.status === 'over' && clock.endReason === 'removed',
  };
}
