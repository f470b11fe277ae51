/** The messages of a pairing: its pairs in the channel, and its notices to single members. */

import { findChatUser } from '../../../bot/access.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import type { InterviewServices } from '../services.ts';
import { PAIRING_MESSAGES } from '../store/pairs.ts';
import { buildMentionBlocks, loadLearnerNames } from '../views/names.ts';
import { buildPairingNotice, buildPairsMessage, type PairingNotice, type PairRange } from '../views/pairs.ts';

export const pairsMessage: MessageKind<InterviewServices, PairRange> = {
  name: PAIRING_MESSAGES.pairs,
  async render({ subject, details }, services) {
    const pairing = await services.store.pairs.get(Number(subject));
    return pairing && { blocks: await buildPairsMessage(pairing, details, services) };
  },
};

/** It is a direct message, unless it was enqueued for the channel, because its member takes none. */
export const pairingNotice: MessageKind<InterviewServices, PairingNotice> = {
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
    const to = await findChatUser(learner, channelRef, services.store);
    return to && { to, blocks, isFinal: true };
  },
  async onUndeliverable({ kind, subject, learner, details, channelRef }, { store }) {
    const pairing = channelRef ? undefined : await store.pairs.get(Number(subject));
    if (pairing) await store.outbox.enqueue({ kind, subject, learner, details, place: pairing.channelRef });
  },
};
