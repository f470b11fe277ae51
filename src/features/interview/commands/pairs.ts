/** Handles the weekly pairs' controls: joining and leaving the pool, and My pair. */

import { compact } from 'es-toolkit';
import { assertCanReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { type AuthorizationPolicy, allowAll, UserError } from '../../../bot/command.ts';
import {
  createInterviewEachOtherButton,
  type crossFeatureActions,
  PAIR_ME_BUTTON,
  STOP_PAIRING_BUTTON,
} from '../../../bot/links.ts';
import { findOwnPublishRefusal, REFUSAL_REASONS, toThreadPlace } from '../../../bot/publishing.ts';
import { buildTimezonePrompt, setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import { buttons, formatChannelTag, privateReply, type Reply, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import { listUnitsAhead, type Season } from '../../season/index.ts';
import { type MockPress, pairActions } from '../actions.ts';
import { offerRunningInterview } from '../flows/start-design.ts';
import { proposeTime } from '../lobby/book-time.ts';
import { startFromLobby } from '../lobby/start.ts';
import { buildTimeForm, cacheSuggestion, parseProposedPlace, parseProposedTime } from '../lobby/time-form.ts';
import { openPairLobby } from '../pairing/pair-card.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { Pairing } from '../store/pairs.ts';
import { buildOwnPairs } from '../views/pairs.ts';

type PairingPress = { readonly args: { readonly pairingId: number } };

/** @throws UserError if there is no such pairing. */
async function loadPairing({ args }: PairingPress, { store }: InterviewContext): Promise<Pairing> {
  const pairing = await store.pairs.get(args.pairingId);
  if (!pairing) throw new UserError('This button has expired.');
  return pairing;
}

const pairingPolicy: AuthorizationPolicy<InterviewServices, PairingPress> = {
  audienceDescription: 'people in the pairs’ channel',
  async check(press, context) {
    if (!isRequestFromChannel((await loadPairing(press, context)).channelRef, context))
      throw new UserError('Press *My pair* in your group’s channel.');
  },
};

/** Finds the season that a button names, or else the workspace's. A direct message on Discord has none, so there it is the member's. */
async function findSeason(
  { args: { pairingId, state } }: MockPress<'pool'>,
  context: InterviewContext,
): Promise<Season | undefined> {
  const { store, learner, channelRef } = context;
  const scope = pairingId
    ? (await loadPairing({ args: { pairingId } }, context)).scope
    : getWorkspaceScope(channelRef);
  const { season } = await store.seasons.getGroup(scope);
  if (season || !channelRef.isDirect) return season;
  const pools = await store.pairs.listPools(learner.id);
  return (await store.seasons.listByLearner(learner.id)).find(
    (one) => state === 'on' || pools.includes(one.scope),
  );
}

async function joinPool(season: Season | undefined, context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  assertSenderCan('share-in-channel', context);
  if (!season || season.isStopped)
    throw new UserError(
      'I pair members whenever a season’s unit opens, but your group has no season running. An organizer can start one with `/setup`.',
    );
  const { scope, channelRef } = season;
  await assertCanReadChannel(channelRef, context);
  if (learner.hidden)
    throw new UserError(
      'The channel sees who is paired, and you’re hidden. Show yourself in `/settings`, and then press this again.',
    );
  const refusal = await findOwnPublishRefusal(toThreadPlace(channelRef), context);
  if (refusal && refusal !== 'unchecked')
    throw new UserError(`I can’t pair you, because ${REFUSAL_REASONS[refusal]}.`);
  await store.pairs.join(scope, learner.id, now());
  const ahead = listUnitsAhead(season, now());
  const isLastUnit =
    season.plan.lastInterviewOn !== undefined &&
    ahead.every(({ unit }) => unit.id === season.unitId) &&
    season.startedAt !== undefined;
  const interviewButton =
    isRequestFromChannel(channelRef, context) && createInterviewEachOtherButton(ahead[0]?.unit.secondProblem);
  return privateReply(
    text(
      `You’re in. Whenever a unit opens, I’ll give you a partner in ${formatChannelTag(channelRef.channel)}, and show them your local time.${isLastUnit ? ' This season has no more units, so that starts with the next one.' : ''}`,
    ),
    ...(learner.timezone === undefined ? buildTimezonePrompt(learner, now()) : []),
    buttons(...compact([interviewButton, STOP_PAIRING_BUTTON])),
  );
}

/** A pair that has been drawn stands, because the partner is counting on it. */
async function leavePool(season: Season | undefined, { store, learner }: InterviewContext): Promise<Reply> {
  if (season) await store.pairs.leave(season.scope, learner.id);
  return privateReply(
    text('I won’t pair you again. Any pair that you have this week stands.'),
    buttons(PAIR_ME_BUTTON),
  );
}

/** An older message's button shows the latest pairing too. */
async function offerOwnPairs(press: MockPress<'pair-mine'>, request: InterviewContext): Promise<Reply> {
  const { store } = request;
  const timezone = press.selectedValues.map(readTimeZone).map(requireUnderstood)[0];
  if (timezone) await setLearnerTimezone(request.learner, timezone, store);
  const learner = { ...request.learner, ...(timezone && { timezone }) };
  const context = { ...request, learner };
  const pressed = await loadPairing(press, context);
  const pairing = (await store.pairs.findLatest(pressed.scope)) ?? pressed;
  await assertCanReadChannel(pairing.channelRef, context);
  await store.pairs.markResponded(learner.id, { pairing: pairing.id });
  const seats = await store.pairs.listSeats(pairing.id);
  const pairs = seats.filter((seat) => seat.learner === learner.id).map(({ pair }) => pair);
  for (const pair of pairs) {
    const action = pairActions['pair-propose'].id({
      pairingId: pairing.id,
      pair,
      timezone: learner.timezone ?? '',
    });
    cacheSuggestion(action, { channelRef: pairing.channelRef }, context);
  }
  return privateReply(...(await buildOwnPairs(pairing, pairs, context)));
}

export const pairHandlers: ActionHandlers<
  typeof pairActions & Pick<typeof crossFeatureActions.mock, 'pool'>,
  InterviewServices
> = {
  pool: {
    policy: allowAll,
    ackMode: 'private',
    run: async (press, context) =>
      (press.args.state === 'on' ? joinPool : leavePool)(await findSeason(press, context), context),
  },
  'pair-mine': { policy: pairingPolicy, ackMode: 'private', replacesMessage: true, run: offerOwnPairs },
  'pair-propose': {
    policy: pairingPolicy,
    ackMode: 'form',
    form: ({ args }, services, _user, event) =>
      buildTimeForm(pairActions['pair-propose'], args, event, services),
    async run(proposal, context) {
      const pairing = await loadPairing(proposal, context);
      // A mistake in the form must not leave a card behind.
      parseProposedTime(proposal, context.now());
      parseProposedPlace(proposal, null);
      const lobby = await openPairLobby(pairing, proposal.args.pair, 'proposal', context);
      return proposeTime(lobby.id, proposal, context);
    },
  },
  'pair-start': {
    policy: pairingPolicy,
    ackMode: 'update',
    async run(press, context) {
      const isRetry = context.chatEvent.crashedAttemptCount;
      if (!isRetry && (await context.store.interviews.findActive(context.learner.id)))
        return offerRunningInterview(context);
      const { id } = await openPairLobby(
        await loadPairing(press, context),
        press.args.pair,
        'start',
        context,
      );
      return startFromLobby({ lobbyId: id }, false, context);
    },
  },
};
