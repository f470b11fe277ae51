/** What a learner has chosen for their interviews and sketches. Times are epoch milliseconds. */

import { definePreferences } from '../../../infra/db/preferences.ts';
import { practicePreferences } from '../../practice/rules/preferences.ts';
import type { MeetingPlace } from './meeting-place.ts';

export const interviewPreferences = definePreferences<{
  /** The level that the learner last chose for a mock interview. */
  readonly interviewLevel?: 3 | 4 | 5;
  /** Set if the learner is never to be asked to take a free seat as someone's interview partner. */
  readonly declinesPartnerRequests?: true;
  /** When they were last asked. */
  readonly partnerRequestedAt?: number;
  /** The place to meet that they last gave for a booking, and that booking's workspace. */
  readonly meetingPlace?: { readonly place: MeetingPlace; readonly scope: string };
  /** What the learner wants to do better in interviews, as one line of their own plain text. It is private. */
  readonly focus?: string;
  /** The weak problems that the plan's last week brings back as sketches, and when they were chosen. */
  readonly repeats?: { readonly chosenAt: number; readonly problemIds: readonly string[] };
}>((target, source, targetLearner) => ({
  // The repeats were chosen for one plan's last week, so they go with that plan.
  ...(practicePreferences.of(targetLearner).goal && { repeats: target.repeats }),
  ...(target.partnerRequestedAt &&
    source.partnerRequestedAt && {
      partnerRequestedAt: Math.max(target.partnerRequestedAt, source.partnerRequestedAt),
    }),
}));
