/**
 * Keeps the accounts of each round's people in memory, because a form opens with no time for a database query. It only spares others
 * from writing in vain: a policy still checks whatever is submitted.
 */

import { compact, isEqual, pick } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { ChatUser } from '../../../chat/index.ts';
import { type PlatformIdentity, toPlatformIdentity } from '../../../infra/db/index.ts';
import { FEEDBACK_PERIOD_MS } from '../rules/participants.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { getPartRef, isDesign, listInterviewers, type RoundPart } from '../store/rounds.ts';

/** A control names either an interview or a behavioral round. */
export interface RoundIdArgs {
  readonly interviewId?: number;
  readonly roundId?: number;
}

export type FormAuthor = 'candidate' | 'interviewer';
type Accounts = Record<FormAuthor, readonly PlatformIdentity[]>;

const caches = new WeakMap<InterviewServices['store'], LRUCache<string, Accounts>>();

const getKey = ({ interviewId, roundId }: RoundIdArgs): string => `${interviewId} ${roundId}`;

/** Returns false if this process doesn't know the round, as after a restart until someone acts in it. */
export function isKnownNotToBe(
  author: FormAuthor,
  args: RoundIdArgs,
  user: ChatUser,
  { store }: InterviewServices,
): boolean {
  const accounts = caches.get(store)?.get(getKey(args))?.[author];
  return accounts !== undefined && !accounts.some((one) => isEqual(one, toPlatformIdentity(user)));
}

/** Loads a round's accounts unless the requester is among them. They may have just joined, or linked this account. */
export async function rememberFormAuthors(part: RoundPart, context: InterviewContext): Promise<void> {
  const { store, user, learner } = context;
  const args = getPartRef(part);
  const cache = caches.get(store) ?? new LRUCache<string, Accounts>({ max: 1000, ttl: FEEDBACK_PERIOD_MS });
  caches.set(store, cache);
  const role = part.learner === learner.id ? 'candidate' : 'interviewer';
  if (cache.has(getKey(args)) && !isKnownNotToBe(role, args, user, context)) return;

  const listAccounts = async (learners: readonly number[]) => {
    const identities: PlatformIdentity[] = [];
    for (const id of learners) identities.push(...(await store.learners.listIdentities(id)));
    return identities.map((identity) => pick(identity, ['platform', 'userIdScope', 'userId']));
  };
  const interviewers = isDesign(part)
    ? await listInterviewers(part, context, { includesFormer: true })
    : compact([part.partner, part.formerPartner]).map((one) => one.learner);
  cache.set(getKey(args), {
    candidate: await listAccounts([part.learner]),
    interviewer: await listAccounts(interviewers),
  });
}

/** Drops the accounts of a learner who is being erased, and who loses every seat with that. */
export async function forgetFormAuthor(learner: number, { store }: InterviewServices): Promise<void> {
  const erased = await store.learners.listIdentities(learner);
  const isKept = ({ platform, userId }: PlatformIdentity) =>
    !erased.some((one) => one.platform === platform && one.userId === userId);
  for (const accounts of caches.get(store)?.values() ?? [])
    for (const role of ['candidate', 'interviewer'] as const) accounts[role] = accounts[role].filter(isKept);
}
