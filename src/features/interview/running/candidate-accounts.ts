/**
 * Keeps the candidates' accounts in memory, because a form opens with no time for a database query. It only spares others
 * from writing in vain: a policy still checks whatever is submitted.
 */

import { HOUR_MS } from '@quorum/util';
import { isEqual } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { ChatUser } from '../../../chat/index.ts';
import { type PlatformIdentity, toPlatformIdentity } from '../../../infra/db/index.ts';
import type { RoundPart } from '../credit/round.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';

/** A control names either an interview or a behavioral round. */
export interface RoundIdArgs {
  readonly interviewId?: number;
  readonly roundId?: number;
}

const caches = new WeakMap<InterviewServices['store'], LRUCache<string, readonly PlatformIdentity[]>>();

const getKey = ({ interviewId, roundId }: RoundIdArgs): string => `${interviewId} ${roundId}`;

/** Returns false if this process doesn't know the candidate, as after a restart until someone acts in the round. */
export function isKnownNonCandidate(
  args: RoundIdArgs,
  user: ChatUser,
  { store }: InterviewServices,
): boolean {
  const identity = toPlatformIdentity(user);
  return (
    caches
      .get(store)
      ?.get(getKey(args))
      ?.every((one) => !isEqual(one, identity)) ?? false
  );
}

export async function rememberCandidate(
  { id, learner, state }: RoundPart,
  context: InterviewContext,
): Promise<void> {
  const { store, user } = context;
  const args = 'clock' in state ? { interviewId: id } : { roundId: id };
  const cache = caches.get(store) ?? new LRUCache({ max: 1000, ttl: HOUR_MS });
  caches.set(store, cache);
  // The candidate may have linked this account since the start.
  const isOutdated = learner === context.learner.id && isKnownNonCandidate(args, user, context);
  if (cache.has(getKey(args)) && !isOutdated) return;
  const identities = await store.learners.listIdentities(learner);
  cache.set(
    getKey(args),
    identities.map(({ platform, userIdScope, userId }) => ({ platform, userIdScope, userId })),
  );
}
