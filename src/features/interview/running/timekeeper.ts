/** Runs once a minute to announce time limits in each interview's thread and to end abandoned interviews. */

import { requireDefined } from '@quorum/util';
import { listUserIds } from '../../../bot/access.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import { reply, text } from '../../../chat/index.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { DEFAULT_TURN_TIMEOUT_MS } from '../../../infra/llm/interviewer-model.ts';
import { createInterviewCardSource } from '../card/interview-card.ts';
import { syncCard } from '../card/live-card.ts';
import { applyUpdateAndConclude } from '../credit/conclude.ts';
import { getSectionId } from '../preparation/agenda.ts';
import type { InterviewServices } from '../services.ts';
import { type InterviewRecord, toReplyLines } from '../store/interviews.ts';
import {
  buildInterviewControls,
  buildInterviewEndBlocks,
  buildTimeAlertButtons,
} from '../views/interview.ts';
import { addTime, tickClock } from './clock.ts';
import { say } from './effects.ts';
import { isInterviewOver, isTeamInterview } from './interview.ts';
import { applyInterviewMove } from './state-machine.ts';

/** A candidate can go on asking questions in the thread of an interview that a model led. */
export const keepsThreadAfterEnd = ({ channelRef, state }: InterviewRecord): boolean =>
  channelRef.thread !== undefined && state.interviewer.kind === 'model';

export async function tickActiveInterviews(services: InterviewServices): Promise<void> {
  const active = (await services.store.interviews.listActive()).filter(({ channelRef }) =>
    services.messenger(channelRef.platform),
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
  services: InterviewServices,
): Promise<void> {
  const { store, messenger, now } = services;
  const at = now();
  const updated = await applyUpdateAndConclude(services, id, `minute ${at}`, ({ state }) => {
    // A model's time is given back when its turn ends, so it must not set off a time limit before then.
    const waitedMs = Math.min(at - (state.pending?.at ?? at), DEFAULT_TURN_TIMEOUT_MS);
    const { clock, announcement = '' } = tickClock(addTime(state.clock, waitedMs), getSectionId(state), at);
    return {
      state: { ...state, clock: addTime(clock, -waitedMs) },
      lines: toReplyLines(say(announcement), at),
    };
  });
  const replyText = updated?.lines[0]?.text;
  if (!updated) return;
  const { record } = updated;
  if (isInterviewOver(record.state) && !keepsThreadAfterEnd(record)) await store.threads.release(channelRef);
  const platformMessenger = messenger(channelRef.platform);
  if (isTeamInterview(record.state)) {
    if (replyText === undefined && record.state.clock.status !== 'running') return;
    // This also repairs a card after a failed post.
    const unposted = await syncCard(createInterviewCardSource(id, services), services);
    if (unposted.length === 0 || replyText === undefined || isInterviewOver(record.state)) return;
    const reason = await platformMessenger?.checkCanPost(channelRef);
    if (platformMessenger && reason)
      await pauseUnreachableInterview(record, reason, platformMessenger, services);
    return;
  }
  if (replyText === undefined) return;
  const announcement = isInterviewOver(record.state)
    ? reply(text(replyText), ...buildInterviewEndBlocks(id))
    : reply(text(replyText), buildTimeAlertButtons(record));
  await platformMessenger?.post(channelRef, announcement).catch(async (error: unknown) => {
    const blockedReason = await platformMessenger.checkCanPost(channelRef);
    if (blockedReason === undefined) throw error;
    if (!isInterviewOver(record.state))
      await pauseUnreachableInterview(record, blockedReason, platformMessenger, { store, now });
  });
}

/**
 * Pauses the interview and offers to continue it in a direct message. `reason` explains why the bot cannot
 * post.
 *
 * A candidate who blocks direct messages can find the interview with `/mock history`. If abandoned, it ends
 * automatically and its transcript is kept.
 */
async function pauseUnreachableInterview(
  { id, learner, channelRef, state }: InterviewRecord,
  reason: string,
  messenger: Messenger,
  { store, now }: Pick<InterviewServices, 'store' | 'now'>,
): Promise<void> {
  const problem = findInterviewProblem(state);
  if (!problem) return;
  const at = now();
  const paused = await store.interviews.applyUpdate(id, `gone ${at}`, ({ state: before }) => ({
    state:
      before.clock.status === 'running'
        ? applyInterviewMove(before, problem, { type: 'pause' }, at).interview
        : before,
    lines: [{ speaker: 'interviewer', text: `The interview is paused. ${reason}`, at }],
  }));
  const [userId] = await listUserIds(learner, channelRef, store);
  if (!paused || userId === undefined) return;
  const { name } = requireDefined(await store.learners.get(learner), 'the learner');
  const user = {
    platform: channelRef.platform,
    workspaceId: channelRef.workspaceId,
    id: userId,
    name,
  };
  const posted = await messenger.sendDirect(
    user,
    reply(
      text(
        `I can no longer use the thread for your *${problem.title}* interview. ${reason} The interview is paused.${isTeamInterview(state) ? '' : ' Reply here or press Resume to pick up where you left off.'}`,
      ),
      buildInterviewControls(paused.record, problem),
    ),
  );
  if (!posted || isTeamInterview(state)) return;
  await store.threads.assign(posted.channelRef, { command: 'mock', subject: String(id), learner, at });
  await store.interviews.setChannel(id, posted.channelRef);
}
