import * as z from 'zod';
import { defineActions, integerArg } from '../../../bot/action-id.ts';
import type { Button } from '../../../chat/index.ts';

const lobbyArgs = z.object({ lobbyId: integerArg });
/** `confirmedAt` is the booked time that the candidate has agreed to give up. */
const startArgs = lobbyArgs.extend({ confirmedAt: integerArg.optional() });

/** A select supplies the round or the level as its value. */
export const lobbyActions = defineActions('mock', {
  'lobby-more': lobbyArgs,
  'lobby-round': lobbyArgs,
  'lobby-level': lobbyArgs,
  'lobby-problem': lobbyArgs,
  /** Without a problem, it takes the question from the form that `lobby-question` opens. */
  'lobby-pick': lobbyArgs.extend({ problemId: z.string().optional() }),
  'lobby-question': lobbyArgs,
  'lobby-join': lobbyArgs,
  'lobby-leave': lobbyArgs,
  'lobby-start': startArgs,
  'lobby-alone': startArgs,
  'lobby-split': lobbyArgs,
  'lobby-keep': lobbyArgs,
  /** `lobby-time` asks for a time zone if it must, and then offers the form that `lobby-propose` opens and handles. */
  'lobby-time': lobbyArgs,
  'lobby-zone': lobbyArgs,
  'lobby-propose': lobbyArgs.extend({ timezone: z.string() }),
  /** `at` is the proposed time, so an old button can't accept a newer proposal. */
  'lobby-accept': lobbyArgs.extend({ at: integerArg }),
  /** Leaves from a notice. A candidate confirms with `lobby-cancel`. */
  'lobby-withdraw': lobbyArgs,
  'lobby-cancel': lobbyArgs,
});

const BUTTON_LABELS = {
  start: 'Start',
  alone: 'Start alone',
  split: 'Take my turn',
  join: 'Join',
  time: 'Propose a time',
  problem: 'Another problem',
  question: 'Use my question',
  leave: 'Leave',
  withdraw: 'I can’t attend',
  more: 'More',
};
export type LobbyButtonName = keyof typeof BUTTON_LABELS;

export const createLobbyButton = ({ id }: { readonly id: number }, name: LobbyButtonName): Button => ({
  action: lobbyActions[`lobby-${name}`].id({ lobbyId: id }),
  label: BUTTON_LABELS[name],
});

export const createAcceptButton = (lobbyId: number, at: number): Button => ({
  action: lobbyActions['lobby-accept'].id({ lobbyId, at }),
  label: 'Accept',
});
