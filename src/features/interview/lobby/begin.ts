import type { Reply } from '../../../chat/index.ts';
import { startAmazonRound } from '../amazon/start.ts';
import { startBehavioralRound } from '../behavioral/commands.ts';
import { startInterview } from '../preparation/start.ts';
import type { InterviewContext } from '../services.ts';
import type { RoundSetup } from '../store/lobbies.ts';

/**
 * Begins any kind of round, with the requester as the candidate, in a thread under the reply. A redelivered request gets
 * the same round.
 *
 * @param interviewers Learner ids. With none, Quorum or its model is the interviewer.
 * @returns A reply that has no thread if the round could not begin.
 */
export function beginRound(
  { round, level, problem, question, principle }: RoundSetup,
  interviewers: readonly number[],
  context: InterviewContext,
): Promise<Reply> {
  if (round === 'amazon')
    return startAmazonRound({ level, problem, question, principle }, interviewers, context);
  if (round === 'behavioral')
    return startBehavioralRound({ level, principle, partner: interviewers[0] }, context);
  return startInterview({ level, problem, question, interviewers }, context);
}
