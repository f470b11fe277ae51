/** Reminds interviewers once of missing feedback, and closes a team interview after a day with what there is. */

import { MINUTE_MS, WEEK_MS } from '@quorum/util';
import { settleAll } from '../../../lib/settle.ts';
import { createInterviewCardSource } from '../card/interview-card.ts';
import { syncCard } from '../card/live-card.ts';
import {
  FEEDBACK_PERIOD_MS,
  FEEDBACK_REMINDER_MS,
  isFeedbackClosed,
  owesFeedback,
} from '../running/participants.ts';
import type { InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { prepareFeedbackForms } from './form.ts';

export async function followUpOnFeedback(services: InterviewServices): Promise<void> {
  const due = await services.store.interviews.listDueFollowUps(services.now());
  await settleAll(due.map((record) => followUp(record, services)));
}

async function followUp(record: InterviewRecord, services: InterviewServices): Promise<void> {
  const { id, state, channelRef } = record;
  const { interviews } = services.store;
  const { clock } = state;
  const messenger = services.messenger(channelRef.platform);
  if (!messenger || clock.status !== 'over') return;
  const now = services.now();
  const ageMs = now - clock.since;
  const isClosed =
    isFeedbackClosed(state, now) ||
    !(await interviews.listParticipants(id, { includesFormer: true })).some(owesFeedback);
  const isOverdue = ageMs >= FEEDBACK_REMINDER_MS;
  if (isClosed || (isOverdue && clock.endReason !== 'removed'))
    await interviews.applyUpdate(id, 'follow-up', (stored) => ({
      state: {
        ...stored.state,
        feedbackStage: isClosed ? 'closed' : (stored.state.feedbackStage ?? 'reminded'),
      },
      lines: [],
    }));
  // Unless the card is brought up to date, it is tried again less and less often, in case the bot is let back in.
  let nextAt = ageMs < WEEK_MS ? now + Math.max(MINUTE_MS, Math.round(ageMs / 4)) : null;
  try {
    await prepareFeedbackForms(record, services);
    if (await messenger.checkCanPost(channelRef)) return;
    if ((await syncCard(createInterviewCardSource(id, services), services)).length > 0) return;
    nextAt = isClosed ? null : clock.since + (isOverdue ? FEEDBACK_PERIOD_MS : FEEDBACK_REMINDER_MS);
  } finally {
    await interviews.setFollowUp(id, nextAt);
  }
}
