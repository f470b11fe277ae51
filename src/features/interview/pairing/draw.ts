/** Pairs a group's pool once a unit has opened. The pairing and its messages are saved together, so a crash repeats neither. */

import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { chunk, partition, range } from 'es-toolkit';
import { listUserIds } from '../../../bot/access.ts';
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { findPublishRefusal } from '../../../bot/publishing.ts';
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
import { PAIRING_MESSAGES } from '../store/pairs.ts';
import { buildMentionBlocks, loadLearnerNames } from '../views/names.ts';
import { buildPairingNotice, buildPairsMessage, type PairingNotice, type PairRange } from '../views/pairs.ts';

/** After a longer outage, too little of the week is left. */
const MAX_DELAY_MS = 4 * DAY_MS;
/** For this long, a pairing waits for a platform that can't say whether a member may write. It then goes on without them. */
const MAX_CHECK_DELAY_MS = 30 * MINUTE_MS;
const MAX_CONCURRENT_CHECKS = 25;

const pairsMessage: MessageKind<InterviewServices, PairRange> = {
  name: PAIRING_MESSAGES.pairs,
  async render({ subject, details }, services) {
    const pairing = await services.store.pairs.get(Number(subject));
    return pairing && { blocks: await buildPairsMessage(pairing, details, services) };
  },
};

/** It is a direct message, unless it was enqueued for the channel, because its member takes none. */
const pairingNotice: MessageKind<InterviewServices, PairingNotice> = {
  name: PAIRING_MESSAGES.notice,
  async render({ subject, learner, details, channelRef: place }, services) {
    const pairing = await services.store.pairs.get(Number(subject));
    if (!pairing || learner === null) return undefined;
    const { channelRef } = pairing;
    const blocks = buildPairingNotice(details, pairing);
    if (place) {
      const people = await loadLearnerNames([learner], channelRef, services);
      return {
        blocks: [...(await buildMentionBlocks(people, channelRef, services)), ...blocks],
        isFinal: true,
      };
    }
    const [id] = await listUserIds(learner, channelRef, services.store);
    const { platform, workspaceId } = channelRef;
    return id === undefined
      ? undefined
      : { to: { platform, workspaceId, id, name: '' }, blocks, isFinal: true };
  },
  async onUndeliverable({ kind, subject, learner, details, channelRef }, { store }) {
    const pairing = channelRef ? undefined : await store.pairs.get(Number(subject));
    if (pairing) await store.outbox.enqueue({ kind, subject, learner, details, place: pairing.channelRef });
  },
};

type CheckedMembers = Readonly<Record<'available' | 'departed', readonly PoolMember[]>>;

/**
 * Sorts members by whether they can be paired in a channel. Each step asks about all of them at once, so that they share
 * its lookups of the channel.
 *
 * @param canWait Whether to reject if the platform gives no answer about someone. Otherwise, they are left out, unless
 *   that is half of the members or more.
 */
async function checkMembers(
  members: readonly PoolMember[],
  channelRef: ChannelRef,
  canWait: boolean,
  services: InterviewServices,
): Promise<CheckedMembers> {
  const { store, messenger } = services;
  const { platform, workspaceId } = channelRef;
  async function askEach<Answer>(asked: readonly PoolMember[], ask: (learner: number) => Promise<Answer>) {
    const results = await Promise.allSettled(asked.map(({ learner }) => ask(learner)));
    const failures = results.filter((result) => result.status === 'rejected');
    if (failures[0] && (canWait || failures.length * 2 >= asked.length)) throw failures[0].reason;
    return results.map((result) => (result.status === 'fulfilled' ? result.value : 'unchecked'));
  }
  // An interview is held in a thread.
  const refusals = await askEach(members, (learner) =>
    findPublishRefusal(learner, { thread: 'any', ...channelRef }, services),
  );
  const writers = members.filter((_, index) => !refusals[index]);
  const reachable = await askEach(writers, async (learner) => {
    const [id] = await listUserIds(learner, channelRef, store);
    if (id === undefined || (await store.learners.get(learner))?.hidden !== false) return false;
    return (
      (await messenger(platform)?.isChannelMember?.({ platform, workspaceId, id, name: '' }, channelRef)) ??
      true
    );
  });
  return {
    available: writers.filter((_, index) => reachable[index] === true),
    departed: members.filter((_, index) => refusals[index] === 'departed'),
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
  for (const batch of chunk(await store.pairs.listMembers(scope), MAX_CONCURRENT_CHECKS))
    checked.push(await checkMembers(batch, channelRef, now() < unitOpenedAt + MAX_CHECK_DELAY_MS, services));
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
