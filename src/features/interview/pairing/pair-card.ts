/** A weekly pair has no card until one of them proposes a time or starts. */

import { UserError } from '../../../bot/command.ts';
import { assertCanPublish, findPublishRefusal, toThreadPlace } from '../../../bot/publishing.ts';
import { findUnit, getUnitRound } from '../../../content/syllabus.ts';
import { completeSetup } from '../lobby/open.ts';
import { createCannotPostError } from '../lobby/post-card.ts';
import type { Lobby } from '../rules/lobby.ts';
import { listPeople } from '../rules/lobby-rules.ts';
import { getPairKey } from '../rules/pairing.ts';
import type { InterviewContext } from '../services.ts';
import type { Pairing } from '../store/pairs.ts';
import { findPairPartner } from '../views/pairs.ts';

/**
 * Returns a pair's lobby, which it opens if there is none. The caller's change to it posts the card.
 *
 * @throws UserError if the requester isn't in that pair or on its card, or the card can't be posted.
 */
export async function openPairLobby(
  { id, unitId, channelRef }: Pairing,
  pair: number,
  purpose: 'proposal' | 'start',
  context: InterviewContext,
): Promise<Lobby> {
  const { store, learner, eventKey, messenger, now } = context;
  const partner = await findPairPartner(id, pair, context);
  const [isGone, obstacle] = await Promise.all([
    // If the platform doesn't answer, the interview goes ahead.
    partner && findPublishRefusal(partner.id, toThreadPlace(channelRef), context).catch(() => undefined),
    messenger(channelRef.platform)?.checkCanPost(channelRef),
    assertCanPublish(channelRef, context),
  ]);
  if (!partner || isGone)
    throw new UserError(
      'That partner is no longer taking part. Press *Interview each other* to find another.',
    );
  if (obstacle) throw createCannotPostError(obstacle);
  const unit = findUnit(unitId);
  const choices = { round: getUnitRound(unit), isMutual: true } as const;
  const lobby = await store.lobbies.open(
    {
      learner: learner.id,
      interviewers: [partner.id],
      channelRef,
      setup: await completeSetup(choices, learner, { ...context, channelRef }, unit?.secondProblem),
      dedupeKey: getPairKey({ pairing: id, pair }),
      openEvent: eventKey,
      card: {},
      at: now(),
    },
    // An interview's opening notifies the partner by itself.
    purpose === 'start' ? [] : [partner.id],
  );
  if (!listPeople(lobby).includes(learner.id))
    throw new UserError('You’ve left this pair’s card. Press *Join* on it to come back.');
  return lobby;
}
