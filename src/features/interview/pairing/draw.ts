/** Pairs a group's pool once a unit has opened. The pairing and its messages are saved together, so a crash repeats neither. */

import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { chunk, partition, range } from 'es-toolkit';
import { findChatUser } from '../../../bot/access.ts';
import { deliverDueMessages } from '../../../bot/outbox.ts';
import { findPublishRefusal, toThreadPlace } from '../../../bot/publishing.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { settleAll } from '../../../lib/settle.ts';
import { listRoundKeys } from '../rules/lobby.ts';
import {
  drawPairs,
  getPairKey,
  hasStoppedResponding,
  type PairSeat,
  type PoolMember,
} from '../rules/pairing.ts';
import type { InterviewServices } from '../services.ts';
import type { PairingNotice, PairRange } from '../views/pairs.ts';
import { pairingNotice, pairsMessage } from './messages.ts';

/** After a longer outage, too little of the week is left. */
const MAX_DELAY_MS = 4 * DAY_MS;
/** For this long, a pairing waits for a platform that can't say whether a few members may write. It then goes on without them. */
const MAX_CHECK_DELAY_MS = 30 * MINUTE_MS;
const MAX_CONCURRENT_CHECKS = 25;

interface CheckedMembers {
  readonly available: readonly PoolMember[];
  readonly departed: readonly PoolMember[];
  /** The platform's error for each member about whom it gave no answer. */
  readonly failures: readonly unknown[];
}

/** Sorts members by whether they can be paired. Each step asks about all of them at once, so that they share its lookups of the channel. */
async function checkMembers(
  members: readonly PoolMember[],
  channelRef: ChannelRef,
  services: InterviewServices,
): Promise<CheckedMembers> {
  const { store, messenger } = services;
  const failures: unknown[] = [];
  const noteFailure = (error: unknown) => {
    failures.push(error);
    return 'unchecked' as const;
  };
  const askEach = <Answer>(asked: readonly PoolMember[], ask: (learner: number) => Promise<Answer>) =>
    Promise.all(asked.map(({ learner }) => ask(learner).catch(noteFailure)));
  // An interview is held in a thread.
  const refusals = await askEach(members, (learner) =>
    findPublishRefusal(learner, toThreadPlace(channelRef), services),
  );
  const writers = members.filter((_, index) => !refusals[index]);
  const reachable = await askEach(writers, async (learner) => {
    const user = await findChatUser(learner, channelRef, store);
    if (!user || (await store.learners.get(learner))?.hidden !== false) return false;
    return (await messenger(channelRef.platform)?.isChannelMember?.(user, channelRef)) ?? true;
  });
  return {
    available: writers.filter((_, index) => reachable[index] === true),
    departed: members.filter((_, index) => refusals[index] === 'departed'),
    failures,
  };
}

/** Someone who turned up to a pair's interview has responded, even without pressing anything. */
async function loadHistory(scope: string, { store }: InterviewServices): Promise<PairSeat[]> {
  const history = await store.pairs.listHistory(scope);
  const [latest, previous] = new Set(history.map(({ pairing }) => pairing));
  const seats: PairSeat[] = [];
  for (const seat of history) {
    const isInDoubt = !seat.hasResponded && [latest, previous].includes(seat.pairing);
    const lobbies = isInDoubt ? await store.lobbies.listByKey(getPairKey(seat)) : [];
    const rows = await Promise.all(
      lobbies.flatMap(listRoundKeys).map((key) => store.attendance.listByRound(key)),
    );
    seats.push({
      ...seat,
      hasResponded: seat.hasResponded || rows.flat().some(({ learner }) => learner === seat.learner),
    });
  }
  return seats;
}

async function pairGroup(scope: string, services: InterviewServices): Promise<void> {
  const { store, now, random, messenger } = services;
  const { season } = await store.seasons.getGroup(scope);
  if (!season?.unitOpenedAt || season.isStopped || !messenger(season.channelRef.platform)) return;
  const { channelRef, unitId, unitOpenedAt } = season;
  const { platform, workspaceId } = channelRef;
  const checked: CheckedMembers[] = [];
  const pool = await store.pairs.listMembers(scope);
  for (const batch of chunk(pool, MAX_CONCURRENT_CHECKS))
    checked.push(await checkMembers(batch, channelRef, services));
  const failures = checked.flatMap((one) => one.failures);
  const isWorthWaiting = now() < unitOpenedAt + MAX_CHECK_DELAY_MS || failures.length * 2 >= pool.length;
  if (failures.length > 0 && isWorthWaiting) throw failures[0];
  const history = await loadHistory(scope, services);
  const [removed, members] = partition(
    checked.flatMap(({ available }) => available),
    (member) => hasStoppedResponding(member, history),
  );
  const pairs = drawPairs(members, history, random);
  const pairsPerMessage = Math.floor(
    (PLATFORM_TRAITS[platform].maxNamedMentions ?? Number.MAX_SAFE_INTEGER) / 2,
  );
  await store.transaction(async () => {
    const subject = await store.pairs.add({ scope, unitOpenedAt, unitId, channelRef }, pairs, now());
    if (subject === undefined) return;
    for (const from of range(0, pairs.length, pairsPerMessage)) {
      const details: PairRange = { from, to: from + pairsPerMessage };
      await store.outbox.enqueue({
        kind: pairsMessage.name,
        subject,
        occasion: String(from),
        details,
        place: channelRef,
      });
    }
    const tell = (learner: number, details: PairingNotice) =>
      store.outbox.enqueue({
        kind: pairingNotice.name,
        subject,
        learner,
        details,
        place: { platform, workspaceId },
      });
    for (const { learner } of pairs.length === 0 ? members : []) await tell(learner, 'alone');
    for (const { learner } of removed) await tell(learner, 'removed');
    for (const { learner } of [...removed, ...checked.flatMap(({ departed }) => departed)])
      await store.pairs.leave(scope, learner);
  });
}

/** Runs once a minute, and repeats whatever failed. */
export async function drawDuePairs(services: InterviewServices): Promise<void> {
  const scopes = await services.store.pairs.listDue(services.now() - MAX_DELAY_MS);
  await settleAll(scopes.map((scope) => pairGroup(scope, services))).finally(() =>
    deliverDueMessages([pairsMessage, pairingNotice], services),
  );
}
