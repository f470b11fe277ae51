/** The room opens a debrief by pressing its button in the thread, so that both share one implementation. */

import type { AuthorizationPolicy } from '../../../../bot/command.ts';
import { buttons } from '../../../../chat/index.ts';
import { postOnce } from '../../../../chat/post-once.ts';
import { interviewCandidatePolicy, loadInterview } from '../../access.ts';
import { mockInterviewActions } from '../../actions.ts';
import type { RoomRef } from '../../api.ts';
import { loadRound, selfAssessmentPolicy } from '../../behavioral/access.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';

export const roomCandidatePolicy: AuthorizationPolicy<InterviewServices, RoomRef> = {
  audienceDescription: 'the candidate',
  check: (args, context) =>
    'roundId' in args
      ? selfAssessmentPolicy.check({ args, selectedValues: [] }, context)
      : interviewCandidatePolicy.check({ args }, context),
};

/** Posts the button at most once, and only in the web app. */
export async function offerDebrief(args: RoomRef, context: InterviewContext) {
  const [{ id, channelRef }, action, kind] =
    'roundId' in args
      ? [
          await loadRound({ args, selectedValues: [] }, context),
          mockInterviewActions['star-summary'].id(args),
          'stories',
        ]
      : [await loadInterview(args.interviewId, context), mockInterviewActions.card.id(args), 'debrief'];
  const outbox = channelRef.platform === 'page' && context.outbox('page');
  const blocks = [buttons({ action, label: 'My debrief', role: 'chat-only' })];
  if (outbox) await postOnce(outbox, channelRef, { blocks, dedupeKey: `${kind}-${id}` }, true);
  return {};
}
