/** Handles players' actions during a round. */

import { formatCountWithNoun, formatMinutesAndSeconds, getElementOrThrow } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import {
  buttons,
  code,
  footnote,
  heading,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { recordPractice } from '../../practice/index.ts';
import type { RoundArgs } from '../actions.ts';
import { roundActions } from '../actions.ts';
import { scheduleRoundClose } from '../close.ts';
import {
  assertRoundOpen,
  castRoundVote,
  createRoundClosingChange,
  getRoundVotes,
  requestIncidentEvidence,
} from '../game-rules.ts';
import type { RoundContext } from '../services.ts';
import type { GroupRoundChange, GroupRoundRecord } from '../store/rounds.ts';
import { buildRoundControls, renderRoundImageBlock } from '../views/question.ts';
import { createNoOpenRoundError, isRoundHost, requireOpenRound } from './access.ts';
import { createRevealRoundButton } from './start.ts';

/**
 * Applies a change and reschedules the round's timer if needed. Errors from `decide` propagate.
 * @throws UserError if the round no longer exists.
 */
async function updateRound(
  id: number,
  context: RoundContext,
  decide: (round: GroupRoundRecord) => GroupRoundChange,
): Promise<GroupRoundRecord> {
  let due: number | null = null;
  const round = await context.store.rounds.update(id, (stored) => {
    due = stored.dueAt;
    return decide(stored);
  });
  if (!round) throw createNoOpenRoundError();
  if (round.dueAt !== due) scheduleRoundClose(round, context);
  return round;
}

export async function handleRoundVote(
  { args, selectedValues }: ActionInteraction<ActionArgs<typeof roundActions.vote>>,
  context: RoundContext,
): Promise<Reply> {
  const now = context.now();
  const getChosenOption = ({ puzzle }: GroupRoundRecord) =>
    puzzle.kind === 'duel'
      ? puzzle.options.findIndex(({ move }) => move?.id === selectedValues[0])
      : args.index;
  const round = await updateRound(args.roundId, context, (stored) =>
    castRoundVote(stored, context.learner.id, getChosenOption(stored), now),
  );
  await recordPractice(context, now);
  const confirmation = text(
    `You voted for: ${getElementOrThrow(round.puzzle.options, getChosenOption(round)).text}`,
  );
  if (round.closesAt <= now) return privateReply(confirmation);
  return privateReply(
    confirmation,
    footnote(
      `${formatCountWithNoun(getRoundVotes(round).length, 'vote')} so far, with ${formatMinutesAndSeconds(round.closesAt - now)} left. To change your vote, select another option.`,
    ),
    buttons(...(isRoundHost(round, context) ? [createRevealRoundButton(round.id)] : []), {
      action: roundActions.leave.id({ roundId: round.id }),
      label: 'Leave round',
    }),
  );
}

export async function handleLeaveRound(
  { args }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<Reply> {
  await updateRound(args.roundId, context, (round) => {
    assertRoundOpen(round, context.now(), 'you can’t withdraw your vote');
    return { withdrawnVoterId: context.learner.id };
  });
  return privateReply(text('You left the round, and your vote was removed. Vote again to rejoin.'));
}

/**
 * The evidence is rendered before its cost is charged. After a restart, it may have been charged but not yet
 * shown.
 */
export async function handleEvidenceRequest(
  { args, selectedValues }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<Reply> {
  const { learner, chatEvent, now } = context;
  const index = Number(selectedValues[0]);
  const clue = (await updateRound(args.roundId, context, () => ({}))).puzzle.clues?.[index];
  if (!clue)
    throw new UserError('That evidence isn’t available. Select an item from the list under the incident.');
  const evidenceBlock = clue.scene
    ? await renderRoundImageBlock(clue.scene, context)
    : code(clue.lines.join('\n'));
  const round = await updateRound(args.roundId, context, (stored) =>
    chatEvent.crashedAttemptCount &&
    stored.playerActions.some((play) => play.learner === learner.id && play.action === `ask ${index}`)
      ? {}
      : requestIncidentEvidence(stored, learner.id, index, now()),
  );
  return reply(
    heading(clue.title),
    evidenceBlock,
    ...buildRoundControls(round),
    footnote(
      `That evidence cost one minute. You have ${formatMinutesAndSeconds(round.closesAt - now())} left.`,
    ),
  );
}

export async function handleCloseVotingEarly(
  { args }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<Reply> {
  const round = await updateRound(args.roundId, context, (stored) => {
    assertRoundOpen(stored, context.now(), 'there is nothing to stop');
    return createRoundClosingChange(context.now());
  });
  return privateReply(
    text(`Voting closed with ${formatCountWithNoun(getRoundVotes(round).length, 'vote')}.`),
  );
}

/** Shows players their own result, because the public result cannot name everyone in a large group. */
export async function showOwnRoundResult(
  { args }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<Reply> {
  const round = await updateRound(args.roundId, context, () => ({}));
  const isOwn = ({ learner }: { readonly learner: number }) => learner === context.learner.id;
  const ownVote = round.endReason === 'played' && getRoundVotes(round).find(isOwn);
  if (!ownVote) throw new UserError('You didn’t have a vote in this round. Join the next one!');
  const { text: chosenText, outcome } = getElementOrThrow(round.puzzle.options, ownVote.option);
  const standings = await context.store.rounds.getStandings(round);
  const total = standings.find(isOwn)?.points;
  const rank = 1 + standings.findIndex(({ points }) => points === total);
  const rankText =
    total === undefined ? '' : `. Your total is ${total}, and you rank ${rank} of ${standings.length}`;
  return privateReply(
    text(
      `You chose: ${chosenText}\n> ${outcome}\n\nYou earned **${formatCountWithNoun(ownVote.points ?? 0, 'point')}**${rankText}.`,
    ),
  );
}

export async function askToConfirmCancelingRound(context: RoundContext): Promise<Reply> {
  const { id } = await requireOpenRound(context);
  return privateReply(
    text(
      'Cancel this round for everyone? Its votes will be discarded, and I’ll announce that in the channel.',
    ),
    buttons(
      await offerConfirmation(
        { action: roundActions.stop.id({ roundId: id }), label: 'Cancel round' },
        context,
      ),
    ),
  );
}

export async function handleCancelRound(
  { args }: ActionInteraction<RoundArgs>,
  context: RoundContext,
): Promise<Reply> {
  await updateRound(args.roundId, context, (round) => {
    assertRoundOpen(round, context.now(), 'there is nothing to stop');
    return { endReason: 'stopped', ...createRoundClosingChange(context.now()) };
  });
  return reply(text('The round was canceled. Votes stay hidden, and no points are awarded.'));
}
