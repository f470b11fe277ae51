/** Names and mentions the people and the problem of a round. */

import { escapeMarkdown } from '@quorum/util';
import { listUserIds } from '../../../bot/access.ts';
import { disambiguateName, disambiguateNames } from '../../../chat/display-names.ts';
import {
  type ChannelRef,
  type MessageBlock,
  markChatOnly,
  mention,
  type NamedUser,
} from '../../../chat/index.ts';
import { findInterviewProblem, type ProblemChoice } from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { InterviewViewContext, InterviewViewServices, InterviewViewStore } from '../services.ts';
import type { InterviewRecord, SeatFilter } from '../store/interviews.ts';
import type { RoundPart } from '../store/rounds.ts';

type NameViewServices = { readonly store: Pick<InterviewViewStore, 'interviews'> };

/** A problem may have been removed since it was used, and then its id stands in for the title. */
export const getProblemTitle = (choice: ProblemChoice): string =>
  findInterviewProblem(choice)?.title ?? choice.problem;

/** Ends a sentence with a title, which may be a question. */
export const endWithTitle = (title: string): string =>
  `*${escapeMarkdown(title)}*${/[.?!…]$/.test(title) ? '' : '.'}`;

export const getInterviewTitle = ({ state }: InterviewRecord): string =>
  `${state.stories ? 'Amazon round: ' : ''}${getProblemTitle(state)}`;

/** Gives people the unambiguous names that they use in this workspace, and leaves out anyone who has been erased. */
export async function loadDisplayNames<Person extends { readonly learner: number }>(
  people: readonly Person[],
  channelRef: ChannelRef,
  { store }: NameViewServices,
): Promise<(Person & { readonly name: string })[]> {
  const names = await store.interviews.listNames(
    people.map(({ learner }) => learner),
    getWorkspaceScope(channelRef),
  );
  return disambiguateNames(
    people.flatMap((person) =>
      names.filter(({ id }) => id === person.learner).map(({ name }) => ({ ...person, name })),
    ),
  );
}

/** Works like `loadDisplayNames`, for learner IDs. */
export function loadLearnerNames(
  learners: readonly number[],
  channelRef: ChannelRef,
  services: NameViewServices,
) {
  const people = learners.map((learner) => ({ learner }));
  return loadDisplayNames(people, channelRef, services);
}

export const formatBoldName = ({ name }: { readonly name: string }): string => `**${escapeMarkdown(name)}**`;

export const formatRequesterName = ({ learner }: InterviewViewContext): string =>
  formatBoldName({ name: disambiguateName(learner) });

/** Returns unambiguous names for the candidate and the other participants. */
export async function loadInterviewDisplayNames(
  { id, learner, channelRef }: InterviewRecord,
  services: NameViewServices,
  filter?: SeatFilter,
) {
  const participants = await services.store.interviews.listParticipants(id, filter);
  const everyone = await loadDisplayNames([{ learner }, ...participants], channelRef, services);
  const findName = (learnerId: number) => everyone.find((one) => one.learner === learnerId)?.name;
  return {
    candidate: findName(learner) ?? 'The candidate',
    participants: participants.map((one) => ({ ...one, name: findName(one.learner) ?? one.name })),
  };
}

/** Builds the block that notifies these learners, which also adds them to the thread. */
export async function buildMentionBlocks(
  people: readonly { readonly learner: number; readonly name: string }[],
  channelRef: ChannelRef,
  { store }: Pick<InterviewViewServices, 'store'>,
): Promise<MessageBlock[]> {
  const users: NamedUser[] = [];
  for (const { learner, name } of people) {
    // Mentioning every linked account would reveal that they belong to one person.
    const [id] = await listUserIds(learner, channelRef, store);
    if (id !== undefined) users.push({ id, name });
  }
  return users.length > 0 ? [markChatOnly(mention(...users))] : [];
}

export const mentionLearners = async (
  learners: readonly number[],
  { channelRef }: RoundPart,
  services: Pick<InterviewViewServices, 'store'>,
): Promise<MessageBlock[]> =>
  buildMentionBlocks(await loadLearnerNames(learners, channelRef, services), channelRef, services);
