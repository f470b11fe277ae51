/** Runs once a minute to announce time limits in each interview's thread and to end abandoned interviews. */

import { reply, text } from '../../chat/index.ts';
import { getProblemCatalog } from '../../content/problems/index.ts';
import { isInterviewOver } from './interview.ts';
import { scoreInterview } from './score.ts';
import type { InterviewServices } from './services.ts';
import type { InterviewRecord } from './store/interviews.ts';
import { pauseUnreachableInterview } from './thread-lost.ts';
import { applyInterviewTick } from './tick.ts';
import { buildInterviewEndBlocks, buildTimeAlertButtons } from './views/interview.ts';

export async function tickActiveInterviews(services: InterviewServices): Promise<void> {
  const active = (await services.store.interviews.listActive()).filter(({ channelRef }) =>
    services.outbox(channelRef.platform),
  );
  // One missing thread must not hold up the other interviews.
  const failures = (await Promise.allSettled(active.map((record) => tickInterview(record, services)))).filter(
    (result) => result.status === 'rejected',
  );
  if (failures[0])
    throw new Error(`Failed to update the timers of ${failures.length} interviews`, {
      cause: failures[0].reason,
    });
}

async function tickInterview(
  { id, channelRef }: InterviewRecord,
  { store, outbox, now }: InterviewServices,
): Promise<void> {
  const at = now();
  const updated = await store.interviews.applyUpdate(id, `minute ${at}`, ({ state }) => {
    const { interview, replyText } = applyInterviewTick(state, at);
    const problem = getProblemCatalog().find(state.problem);
    return {
      state: interview,
      ...(isInterviewOver(interview) && problem && { scorecard: scoreInterview(interview, problem) }),
      lines: replyText === '' ? [] : [{ speaker: 'interviewer', text: replyText, at }],
    };
  });
  const replyText = updated?.lines[0]?.text;
  if (!updated || replyText === undefined) return;
  const { record } = updated;
  if (isInterviewOver(record.state)) await store.threads.release(channelRef);
  const platformOutbox = outbox(channelRef.platform);
  const announcement = isInterviewOver(record.state)
    ? reply(...buildInterviewEndBlocks(record, replyText))
    : reply(text(replyText), buildTimeAlertButtons(record));
  await platformOutbox?.post(channelRef, announcement).catch(async (error: unknown) => {
    const blockedReason = await platformOutbox.checkCanPost(channelRef);
    if (blockedReason === undefined) throw error;
    if (!isInterviewOver(record.state))
      await pauseUnreachableInterview(record, blockedReason, platformOutbox, { store, now });
  });
}
