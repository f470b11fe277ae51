/** Hands an Amazon round over from its stories to its design. */

import { requireDefined } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { syncRoundCard } from '../card/sync.ts';
import { assertThreadIsFree, assignThread, findListeningLimit, ownsThread } from '../card/thread.ts';
import { AMAZON_ROUND, listToldStories, updateAmazonPart } from '../rules/behavioral.ts';
import { isTeamInterview } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { getRoundKey, loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { loadLearnerNames } from '../views/names.ts';
import { warmUpMatching } from './read-message.ts';
import { buildOpeningBlocks, createInterview, requireChosenProblem } from './start-design.ts';

/**
 * Creates the interview if a move has just left the last story, and returns the updated round. Call it in that move's
 * transaction, so that a restart can't leave a round between its parts.
 *
 * @throws UserError if the candidate or the thread has another interview by now.
 */
export async function startDesignIfReached(
  round: BehavioralRound,
  {
    otherInterviewers,
    isLedByAssistant,
  }: { otherInterviewers: readonly number[]; isLedByAssistant: boolean },
  request: InterviewContext,
): Promise<BehavioralRound> {
  const { id, state, channelRef, partner } = round;
  if (!state.amazon?.hasReachedDesign || state.amazon.interviewId !== undefined) return round;
  const { store, now } = request;
  // The move may be an interviewer's, or come from another channel.
  const learner = requireDefined(await store.learners.get(round.learner), 'the candidate');
  const context = { ...request, learner, channelRef };
  await assertThreadIsFree(learner.id, context);
  const seats = partner ? [partner.learner, ...otherInterviewers] : [];
  const interviewers = (await loadLearnerNames(seats, channelRef, context)).map((one) => one.learner);
  const toldCount = new Set(listToldStories(state).map(({ number }) => number)).size;
  const record = await createInterview(
    requireChosenProblem(state.amazon),
    {
      question: state.amazon.question,
      level: state.level,
      minutes: AMAZON_ROUND.designMinutes,
      // A partner may have heard the stories on a call.
      stories: { roundId: id, areAllTold: partner !== undefined || toldCount === state.plan.length },
      focus: state.focus,
      interviewers,
      isLedByAssistant,
      listeningLimit: state.listeningLimit,
    },
    context,
  );
  if (!record)
    throw new UserError(
      'The candidate has another interview in progress. End it from `/mock history`, and then start the design.',
    );
  // The stories keep only one person's feedback, so panelists who left during them use the design's form.
  const lastPartner = partner ?? round.formerPartner;
  if (lastPartner)
    for (const { learner: other, role } of await store.attendance.listByRound(getRoundKey(round)))
      if (role === 'interviewer' && other !== lastPartner.learner && !interviewers.includes(other))
        await store.interviews.saveFormerInterviewer(record.id, other, now());
  // A direct message can have a listener without having a thread.
  if (await ownsThread(round, context)) await assignThread(record, channelRef, context);
  const linked = updateAmazonPart(state, { interviewId: record.id });
  await store.behavioralRounds.update(id, () => ({ state: linked }));
  return { ...round, state: linked };
}

/** Returns the design's opening, or posts it as a card if people conduct the interview. */
export async function publishDesignOpening(
  interviewId: number,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const record = await loadInterview(interviewId, context);
  const problem = requireInterviewProblem(record);
  warmUpMatching(problem, context);
  if (isTeamInterview(record.state)) return syncRoundCard(record, context);
  const limit = await findListeningLimit({ ...context, channelRef: record.channelRef });
  return buildOpeningBlocks(record, problem, limit, context);
}
