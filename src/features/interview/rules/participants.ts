/** The people in a team interview other than the candidate, and the feedback that its interviewers give. */

import { DAY_MS, HOUR_MS } from '@quorum/util';
import type { InterviewState } from './design.ts';
import type { FocusResult } from './focus.ts';

export type ParticipantRole = 'interviewer' | 'observer';

/** It is stored as JSON with its author, so that erasing them deletes it. The texts are plain. */
export interface InterviewFeedback {
  readonly hire: boolean;
  readonly worked?: string;
  readonly change?: string;
  /** Only the candidate reads this, because the rest of the panel may not have been given the focus. */
  readonly focusResult?: FocusResult;
  /** In epoch milliseconds. */
  readonly at: number;
}

export interface InterviewParticipant {
  readonly learner: number;
  readonly name: string;
  readonly role: ParticipantRole;
  readonly feedback?: InterviewFeedback;
  /** Whether this interviewer has given up their seat. All that they can still do is give feedback. */
  readonly hasLeft: boolean;
}

export const MAX_INTERVIEWERS = 5;

/** Both count from the interview's end. The reminder is late enough not to interrupt a pair who swap roles. */
export const FEEDBACK_REMINDER_MS = 3 * HOUR_MS;
export const FEEDBACK_PERIOD_MS = DAY_MS;

export const isFeedbackClosed = ({ feedbackStage, clock }: InterviewState, now: number): boolean =>
  clock.status === 'over' && (feedbackStage === 'closed' || now >= clock.since + FEEDBACK_PERIOD_MS);

export const getTeamFormat = (interviewerCount: number) => (interviewerCount > 1 ? 'panel' : 'pair');

export const owesFeedback = ({ role, feedback }: InterviewParticipant): boolean =>
  role === 'interviewer' && !feedback;

/**
 * Returns the participants whose feedback the learner `reader` may read. The candidate reads each as it arrives. An
 * interviewer has to give their own first, so that it is independent, and an observer reads none.
 */
export function listReadableFeedback(
  participants: readonly InterviewParticipant[],
  { candidate, reader }: { readonly candidate: number; readonly reader: number },
): Required<InterviewParticipant>[] {
  const authors = participants.flatMap(({ feedback, ...one }) => (feedback ? { ...one, feedback } : []));
  const hasGiven = authors.some(({ learner, role }) => learner === reader && role === 'interviewer');
  return reader === candidate || hasGiven ? authors : [];
}
