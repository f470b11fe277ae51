import { disambiguateName, disambiguateNames } from '../../chat/display-names.ts';
import { getProblemCatalog } from '../../content/problems/index.ts';
import type { InterviewContext } from './services.ts';
import type { InterviewRecord } from './store/interviews.ts';

/** A problem may have been removed since it was used, and then its id stands in for the title. */
export const getProblemTitle = (id: string): string => getProblemCatalog().find(id)?.title ?? id;

/** Returns unambiguous names for the candidate, the other participants and the user who made the request. */
export async function loadInterviewDisplayNames(
  { id, learner }: InterviewRecord,
  { store, learner: requester }: InterviewContext,
) {
  const participants = await store.interviews.listParticipants(id);
  const name = (await store.learners.get(learner))?.name ?? 'The candidate';
  const everyone = [{ learner, name }, ...participants];
  return {
    candidate: disambiguateName({ id: learner, name }, everyone),
    participants: disambiguateNames(participants, everyone),
    requester: disambiguateName(requester, everyone),
  };
}
