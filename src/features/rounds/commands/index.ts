/** `/round`. `start.ts` opens a round, and `interactions.ts` handles its buttons. */

import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { Command } from '../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand } from '../../../bot/command.ts';
import { roundActions } from '../actions.ts';
import { closeAndPruneRounds, stopRoundsInRemovedChannels } from '../close.ts';
import { getIncidents } from '../library.ts';
import type { RoundServices } from '../services.ts';
import { openRoundHostPolicy, roundHostPolicy, roundPlayerPolicy } from './access.ts';
import {
  askToConfirmCancelingRound,
  handleCancelRound,
  handleCloseVotingEarly,
  handleEvidenceRequest,
  handleLeaveRound,
  handleRoundVote,
  showOwnRoundResult,
} from './interactions.ts';
import { ROUND_KIND_IDS, startChannelGameRound } from './start.ts';

const roundCommand: Command<RoundServices> = defineCommandGroup({
  name: 'round',
  isGroupActivity: true,
  summary:
    'Play a group round: predict an outcome, spot the bug, compete to cause an outage or handle an incident.',
  defaultSubcommand: 'start',
  examples: ['/round start', '/round start duel raft', '/round start incident october-2025', '/round stop'],
  subcommands: {
    start: defineSubcommand({
      summary: 'Start a round for 2 to 50 players in this channel',
      private: true,
      policy: allowAll,
      input: z.object({
        kind: z
          .enum(ROUND_KIND_IDS)
          .optional()
          .describe('The type of round to play (default: rotate through the types)'),
        about: z.string().max(60).optional().describe('The scenario or incident to use (default: random)'),
      }),
      run: startChannelGameRound,
    }),
    stop: defineSubcommand({
      summary: 'Cancel the current round. No points are awarded.',
      private: true,
      policy: openRoundHostPolicy,
      input: z.object({}),
      run: (_input, context) => askToConfirmCancelingRound(context),
    }),
  },
  actions: bindActionHandlers(roundActions, {
    start: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) =>
        startChannelGameRound({ kind: ROUND_KIND_IDS.find((kind) => kind === args.kind) }, context),
    },
    vote: { policy: roundPlayerPolicy, ackMode: 'private', run: handleRoundVote },
    ask: { policy: roundPlayerPolicy, ackMode: 'reply', run: handleEvidenceRequest },
    mine: { policy: roundPlayerPolicy, ackMode: 'private', run: showOwnRoundResult },
    leave: { policy: roundPlayerPolicy, ackMode: 'update', run: handleLeaveRound },
    stop: {
      policy: roundHostPolicy,
      ackMode: 'reply',
      isAlwaysPublic: true,
      requiresConfirmation: true,
      run: handleCancelRound,
    },
    reveal: { policy: roundHostPolicy, ackMode: 'update', run: handleCloseVotingEarly },
  }),
  onTick: closeAndPruneRounds,
  onBotRemoved: stopRoundsInRemovedChannels,
  complete: (_option, input, { scenarios }, { kind }) =>
    (kind === 'incident'
      ? [...getIncidents().values()].map(({ id, alarm }) => ({ value: id, label: alarm }))
      : scenarios.ids.map((id) => ({ value: id, label: scenarios.get(id).title }))
    ).filter(({ value, label }) => `${value} ${label}`.toLowerCase().includes(input.toLowerCase())),
});

export default roundCommand;
