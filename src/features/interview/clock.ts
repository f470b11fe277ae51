/** Reacts to the passage of time by announcing time limits and ending abandoned interviews. */

import { formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { say } from './effects.ts';
import {
  getInterviewTimeLeft,
  hasUnhandledBotDowntime,
  type InterviewState,
  isInterviewOver,
} from './interview.ts';
import { INTERVIEW_STAGES } from './stages.ts';
import { type InterviewTransition, markInterviewOver } from './transitions.ts';

/**
 * An interview counts as abandoned once it has run this far over time, or has been paused for `MAX_PAUSE_MS`.
 */
const OVERTIME_LIMIT_MS = 30 * MINUTE_MS;
const MAX_PAUSE_MS = 7 * 24 * 60 * MINUTE_MS;

/**
 * Advances an interview to `now`, about once a minute. There are no effects if there is nothing to announce.
 */
export function applyInterviewTick(interview: InterviewState, now: number): InterviewTransition {
  const ticked: InterviewState = { ...interview, lastSeenAt: now };
  if (isInterviewOver(interview)) return { interview, effects: [] };
  if (interview.clock.status !== 'running')
    return now - interview.clock.since > MAX_PAUSE_MS
      ? markInterviewOver(ticked, now, 'left')
      : { interview: ticked, effects: [] };
  if (hasUnhandledBotDowntime(interview, now)) {
    const downtimeMs = now - interview.lastSeenAt;
    return {
      interview: { ...ticked, downtimeMs: downtimeMs + (interview.downtimeMs ?? 0) },
      effects: say(
        `I was offline for ${formatCountWithNoun(Math.round(downtimeMs / MINUTE_MS), 'minute')} while your timer kept running. You can get that time back.`,
      ),
    };
  }
  const timeLeft = getInterviewTimeLeft(interview, now);
  // The bot's downtime is excluded, so the candidate still gets the full time to come back.
  if (timeLeft.totalMs + (interview.downtimeMs ?? 0) < -OVERTIME_LIMIT_MS)
    return markInterviewOver(ticked, now, 'left');
  if (timeLeft.totalMs <= 0 && interview.announcedTimeLimit !== 'all')
    return {
      interview: { ...ticked, announcedTimeLimit: 'all' },
      effects: say('Time is up. Finish your thought and end the interview, or add five more minutes.'),
    };
  if (timeLeft.stageMs <= 0 && timeLeft.totalMs > 0 && interview.announcedTimeLimit !== interview.stage)
    return {
      interview: { ...ticked, announcedTimeLimit: interview.stage },
      effects: say(
        `Time is up for **${INTERVIEW_STAGES[interview.stage].title}**. Move on to the next section, or add five more minutes.`,
      ),
    };
  return { interview: ticked, effects: [] };
}
