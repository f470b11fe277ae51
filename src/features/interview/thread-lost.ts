/** Handles an interview whose thread was deleted or is no longer accessible to the bot. */

import type { Outbox } from '../../chat/adapter.ts';
import { reply, text } from '../../chat/index.ts';
import { getProblemCatalog } from '../../content/problems/index.ts';
import { requireDefined } from '../../lib/invariants.ts';
import type { InterviewServices } from './services.ts';
import { applyInterviewMove } from './state-machine.ts';
import type { InterviewRecord } from './store/interviews.ts';
import { buildInterviewControls } from './views/interview.ts';

/**
 * Pauses the interview and offers to continue it in a direct message. `reason` explains why the bot cannot
 * post.
 *
 * A candidate who blocks direct messages can find the interview with `/mock status`. If abandoned, it ends
 * automatically and its transcript is kept.
 */
export async function pauseUnreachableInterview(
  { id, learner, channelRef, state }: InterviewRecord,
  reason: string,
  outbox: Outbox,
  { store, now }: Pick<InterviewServices, 'store' | 'now'>,
): Promise<void> {
  const problem = getProblemCatalog().find(state.problem);
  if (!problem) return;
  const at = now();
  const paused = await store.interviews.applyUpdate(id, `gone ${at}`, ({ state: before }) => ({
    state:
      before.clock.status === 'running'
        ? applyInterviewMove(before, problem, { type: 'pause' }, at).interview
        : before,
    lines: [{ speaker: 'interviewer', text: `The interview is paused. ${reason}`, at }],
  }));
  const [identity] = (await store.learners.listIdentities(learner)).filter(
    (one) => one.platform === channelRef.platform,
  );
  if (!paused || !identity) return;
  const { name } = requireDefined(await store.learners.get(learner), 'the learner');
  const user = {
    platform: channelRef.platform,
    workspaceId: channelRef.workspaceId,
    id: identity.userId,
    name,
  };
  const posted = await outbox.sendDirect(
    user,
    reply(
      text(
        `I can no longer use the thread for your *${problem.title}* interview. ${reason} The interview is paused.${state.format ? '' : ' Reply here or press Resume to pick up where you left off.'}`,
      ),
      buildInterviewControls(paused.record, problem),
    ),
  );
  if (!posted || state.format) return;
  await store.threads.assign(posted.channelRef, { command: 'mock', subject: String(id), learner, at });
  await store.interviews.setChannel(id, posted.channelRef);
}
