/** Erases a learner who asks for it, and a workspace that has removed the bot. */

import { DAY_MS } from '@quorum/util';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import { clearFormDrafts } from '../../../bot/form-drafts.ts';
import { refreshThreadAnswers } from '../../daily/index.ts';
import { type InterviewServices, withdrawFromInterviews } from '../../interview/index.ts';
import type { AccountContext, AccountServices } from '../services.ts';
import { eraseLearnerData } from '../store/privacy.ts';

/**
 * Erases all of the requester's data, and cancels their other requests.
 *
 * @returns A warning for the requester, if one of their answers is still in its thread.
 * @throws UserError for a guest or an assistant.
 */
export async function eraseAccount(context: AccountContext & InterviewServices): Promise<string | undefined> {
  assertFullAccountAccess(context);
  const { store, learner } = context;
  await context.cancelOtherRequests(await store.learners.listUnansweredEventKeys(learner.id));
  const identities = await store.learners.listIdentities(learner.id);
  const answerMessageIds = await store.discussions.listThreadMessageIds([learner.id]);
  await withdrawFromInterviews(learner.id, context);
  // Between its steps, an open tab would find neither the member nor their erasure, and store their name again.
  await store.transaction(() => eraseLearnerData(store, learner.id, context.now(), context.eventKey));
  // A request may have started in the meantime.
  await context.cancelOtherRequests([]);
  await clearFormDrafts(identities, context);
  return refreshThreadAnswers(answerMessageIds, context);
}

/** Thirty days leave time to notice an accidental removal, even over a vacation. */
const REMOVED_WORKSPACE_RETENTION_MS = 30 * DAY_MS;

/** It waits until the platform is connected, because the bot may have been added again while it was offline. */
export async function deleteExpiredWorkspaces({ store, messenger, now }: AccountServices): Promise<void> {
  const cutoff = now() - REMOVED_WORKSPACE_RETENTION_MS;
  await store.workspaces.recordMissedRemovals(now());
  for (const workspace of await store.workspaces.listExpired(cutoff))
    if (messenger(workspace.platform)) await store.workspaces.deleteExpired(workspace, cutoff, now());
}
