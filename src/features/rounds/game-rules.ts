/**
 * Pure functions that turn a player's action or a timeout into a change to a round. The store applies each
 * change in one transaction.
 */

import { getElementOrThrow, MINUTE_MS } from '@quorum/util';
import { UserError } from '../../bot/command.ts';
import type { GroupRoundChange, GroupRoundRecord } from './store/rounds.ts';

export const ROUND_PLAYER_LIMITS = { min: 2, max: 50 };
/** The points for the best answer, and the amount that each piece of evidence deducts from them. */
export const ROUND_POINTS = { bestAnswer: 100, evidenceCost: 5 };

export const getRoundVotes = ({ playerActions }: GroupRoundRecord) =>
  playerActions.filter((play): play is typeof play & { readonly option: number } => play.action === 'vote');

/**
 * Checks that the round still accepts actions.
 * @throws UserError if it has ended. The message includes `consequence`.
 */
export function assertRoundOpen(
  { endReason, closesAt }: GroupRoundRecord,
  now: number,
  consequence: string,
): void {
  if (endReason === 'stopped') throw new UserError(`This round was canceled, so ${consequence}.`);
  if (endReason || now >= closesAt)
    throw new UserError(
      `This round is over, so ${consequence}. You can start a new round from the results message.`,
    );
}

/**
 * A later vote replaces the player's earlier one. The vote that reaches the player limit closes the round.
 */
export function castRoundVote(
  round: GroupRoundRecord,
  learner: number,
  option: number,
  at: number,
): GroupRoundChange {
  const votes = getRoundVotes(round);
  // A redelivered vote succeeds even after the round has ended, because it was already counted.
  if (round.endReason !== 'stopped' && votes.some((one) => one.learner === learner && one.option === option))
    return {};
  assertRoundOpen(round, at, 'your vote wasn’t counted');
  if (!round.puzzle.options[option])
    throw new UserError('That isn’t an option in this round. Select one of the options under the question.');
  const isFull = votes.filter((one) => one.learner !== learner).length + 1 >= ROUND_PLAYER_LIMITS.max;
  return {
    playerActions: [{ learner, action: 'vote', option, at }],
    ...(isFull && createRoundClosingChange(at)),
  };
}

export const createRoundClosingChange = (at: number): GroupRoundChange => ({ closesAt: at, dueAt: at });

/** Each piece of evidence costs one minute, but the final minute cannot be spent. */
export function requestIncidentEvidence(
  round: GroupRoundRecord,
  learner: number,
  clue: number,
  at: number,
): GroupRoundChange {
  assertRoundOpen(round, at, 'you can’t request more evidence');
  if (round.requestedClues.some((one) => one.clue === clue))
    throw new UserError('That evidence is already posted in the channel. No extra time was deducted.');
  if (round.closesAt - at < 2 * MINUTE_MS)
    throw new UserError(
      'There isn’t enough time left to request evidence. Vote for the change you would make.',
    );
  return {
    ...createRoundClosingChange(round.closesAt - MINUTE_MS),
    requestedClues: [...round.requestedClues, { clue, at }],
    playerActions: [{ learner, action: `ask ${clue}`, at }],
  };
}

/** Ends and scores the round. A lone player sees the answer but earns no points. */
export function endAndScoreRound(round: GroupRoundRecord): GroupRoundChange {
  const votes = getRoundVotes(round);
  const maxPoints = ROUND_POINTS.bestAnswer - ROUND_POINTS.evidenceCost * round.requestedClues.length;
  const scored = votes.map((one) => ({
    ...one,
    points: Math.floor(maxPoints * getElementOrThrow(round.puzzle.options, one.option).credit),
  }));
  return {
    endReason: 'played',
    winningOption: pickWinningOption(round),
    playerActions: votes.length < ROUND_PLAYER_LIMITS.min ? [] : scored,
  };
}

/** Returns the option that the result will show, or undefined if that depends on the votes. */
export const getWinningOptionIfKnownBeforeVoting = (round: GroupRoundRecord): number | undefined =>
  round.puzzle.kind === 'incident' || round.puzzle.kind === 'duel' ? undefined : pickWinningOption(round);

/**
 * Picks the most popular change in an incident, the best chosen fault in a duel, and otherwise the correct
 * answer. Ties go to the earlier vote.
 */
function pickWinningOption(round: GroupRoundRecord): number {
  const { kind, options } = round.puzzle;
  const chosen = getRoundVotes(round).map(({ option }) => option);
  const countVotes = (option: number) => chosen.filter((other) => other === option).length;
  if (kind === 'incident' && chosen.length > 0)
    return getElementOrThrow(
      [...chosen].sort((a, b) => countVotes(b) - countVotes(a)),
      0,
    );
  const candidates = kind === 'duel' && chosen.length > 0 ? chosen : [...options.keys()];
  return getElementOrThrow(
    candidates.sort((a, b) => getElementOrThrow(options, b).credit - getElementOrThrow(options, a).credit),
    0,
  );
}
