/**
 * An Amazon round is a behavioral round of two stories, followed in the same thread by a 30-minute interview. Each keeps
 * its own state machine. The interview is created only when the stories end, so that its clock starts then, and an
 * abandoned round leaves nothing waiting.
 */

import type { Reply } from '../../../chat/index.ts';
import { startBehavioralRound } from '../behavioral/commands.ts';
import { buildAlreadyRunningReply } from '../preparation/start.ts';
import type { InterviewContext } from '../services.ts';
import type { RoundSetup } from '../store/lobbies.ts';

/** The interviewers are learner ids. The reply has no thread if another interview would be in the design's way. */
export async function startAmazonRound(
  setup: Pick<RoundSetup, 'level' | 'problem' | 'question' | 'principle'>,
  [partner, ...otherInterviewers]: readonly number[],
  context: InterviewContext,
): Promise<Reply> {
  if (await context.store.interviews.findActive(context.learner.id)) return buildAlreadyRunningReply(context);
  return startBehavioralRound({ ...setup, partner, otherInterviewers }, context);
}
