/** Authorization policies for rounds. */

import { formatMinutesAndSeconds } from '@quorum/util';
import { canManageChannel, isRequestFromChannel } from '../../../bot/access.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { RoundArgs } from '../actions.ts';
import { assertRoundOpen } from '../game-rules.ts';
import type { RoundContext, RoundServices } from '../services.ts';
import type { GroupRoundRecord } from '../store/rounds.ts';

export const createNoOpenRoundError = (): UserError =>
  new UserError('There is no active round in this channel. Start one with `/round start`.');

async function loadRoundFromInteraction(
  { args }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<GroupRoundRecord> {
  const round = await context.store.rounds.get(args.roundId);
  if (!round || !isRequestFromChannel(round.channelRef, context)) throw createNoOpenRoundError();
  return round;
}

export async function requireOpenRound(context: RoundContext): Promise<GroupRoundRecord> {
  const [last] = await context.store.rounds.listRecent(context.channelRef, 1);
  if (!last || last.endReason) throw createNoOpenRoundError();
  return last;
}

export const isRoundHost = ({ playerActions }: GroupRoundRecord, { learner }: RoundContext): boolean =>
  playerActions.some((play) => play.action === 'start' && play.learner === learner.id);

export const roundPlayerPolicy: AuthorizationPolicy<RoundServices, ActionInteraction<RoundArgs>> = {
  audienceDescription: 'members of the round’s channel',
  check: loadRoundFromInteraction,
};

const createHostPolicy = <Input>(
  findRound: (input: Input, context: RoundContext) => Promise<GroupRoundRecord>,
): AuthorizationPolicy<RoundServices, Input> => ({
  audienceDescription: 'the person who started the round and channel managers',
  async check(input, context) {
    const round = await findRound(input, context);
    if (isRoundHost(round, context) || canManageChannel(round.channelRef, context)) return;
    assertRoundOpen(round, context.now(), 'there is nothing to stop');
    throw new PermissionError(
      `To end this round early, you must be the person who started it or ${PLATFORM_TRAITS[context.channelRef.platform].managerDescription}. It ends automatically in ${formatMinutesAndSeconds(round.closesAt - context.now())}.`,
    );
  },
});

export const roundHostPolicy = createHostPolicy(loadRoundFromInteraction);
export const openRoundHostPolicy = createHostPolicy((_input: unknown, context) => requireOpenRound(context));
