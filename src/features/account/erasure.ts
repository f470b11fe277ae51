import { clearFormDrafts } from '../../bot/form-drafts.ts';
import { refreshThreadAnswers } from '../daily/index.ts';
import { type InterviewServices, withdrawFromInterviews } from '../interview/index.ts';
import type { AccountContext } from './services.ts';
import { eraseLearnerData } from './store/privacy.ts';

/**
 * Erases all of the requester's data, and cancels their other requests.
 *
 * @returns A warning for the requester, if one of their answers is still in its thread.
 */
export async function eraseAccount(context: AccountContext & InterviewServices): Promise<string | undefined> {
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
