/** Handles the buttons of a behavioral round. */

import { escapeMarkdown } from '@quorum/util';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { clearFormDrafts } from '../../../bot/form-drafts.ts';
import { privateReply, type Reply, type SelectOption, text } from '../../../chat/index.ts';
import type { behavioralActions, MockPress } from '../actions.ts';
import { confirmJoin, syncRoundCard } from '../card/sync.ts';
import { recordPresence } from '../flows/attendance.ts';
import { concludeIfOver } from '../flows/conclude.ts';
import { announceFeedback, UNANNOUNCED_NOTE } from '../flows/feedback.ts';
import { addFocusQuestion, readFocusResult } from '../flows/focus-sharing.ts';
import { moveRoundToPrivate } from '../flows/private-place.ts';
import { canPartnerJoin, hasHandledEvent, isRoundOver } from '../rules/behavioral.ts';
import { searchPrinciples, toPrincipleSlug } from '../rules/behavioral-questions.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { loadRound, loadWholeRound } from '../store/rounds.ts';
import {
  buildAnswerForm,
  buildFeedbackForm,
  buildPartnerGuide,
  MAX_STORY_ANSWER_LENGTH,
  showRoundStatus,
} from '../views/behavioral.ts';
import { createGuideReply } from '../views/guide.ts';
import { askToEndRound, leaveRound, playRoundMove } from './behavioral-moves.ts';
import {
  joinRoundPolicy,
  roundAnswerPolicy,
  roundControlPolicy,
  roundPartnerPolicy,
  storyFeedbackPolicy,
} from './policies.ts';
import { offerRoundControls } from './status.ts';

export const completePrinciple = (input: string): SelectOption[] =>
  searchPrinciples(input).map(({ name }) => ({ value: toPrincipleSlug(name), label: name }));

async function joinRound({ id, state, partner }: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  if (isRoundOver(state, now())) throw new UserError('This round is over.');
  if (!partner && !canPartnerJoin(state))
    throw new UserError('The candidate has already started on their own. You can join their next round.');
  await store.behavioralRounds.addPartner(id, learner.id, now());
  const round = await store.behavioralRounds.get(id);
  if (round?.partner?.learner !== learner.id) throw new UserError('This round already has a partner.');
  return confirmJoin(round, context);
}

const showPartnerGuide = (round: BehavioralRound, context: InterviewContext, isFull = false): Reply =>
  isRoundOver(round.state, context.now())
    ? showRoundStatus(round, context)
    : createGuideReply(round, ...buildPartnerGuide(round, context, { isFull }));

const withRound =
  (run: (round: BehavioralRound, context: InterviewContext) => Reply | Promise<Reply>) =>
  async ({ args }: ActionInteraction<{ readonly roundId: number }>, context: InterviewContext) =>
    run(await loadRound(args.roundId, context), context);

/** A round shares its debrief with the other interviews, so `commands/debrief.ts` handles those buttons. */
export const behavioralHandlers: ActionHandlers<
  Omit<typeof behavioralActions, 'star-summary' | 'star-assess' | 'star-ask'>,
  InterviewServices
> = {
  'star-answer': {
    policy: roundAnswerPolicy,
    ackMode: 'form',
    isResultPublic: true,
    form: buildAnswerForm,
    maxFieldLength: MAX_STORY_ANSWER_LENGTH,
    async run(interaction, context) {
      const { roundId, storyIndex } = interaction.args;
      const move = { type: 'answer', text: getFormFieldValue(interaction, 'words'), storyIndex } as const;
      return playRoundMove(await loadRound(roundId, context), move, context);
    },
  },
  'star-move': { policy: roundControlPolicy, ackMode: 'reply', run: handleControl },
  'star-end': {
    policy: roundControlPolicy,
    ackMode: 'reply',
    replacesMessage: true,
    run: withRound((round, context) => playRoundMove(round, { type: 'end' }, context)),
  },
  'star-private': { policy: roundAnswerPolicy, ackMode: 'private', run: withRound(moveRoundToPrivate) },
  'star-join': { policy: joinRoundPolicy, ackMode: 'reply', run: withRound(joinRound) },
  'star-leave': { policy: roundPartnerPolicy, ackMode: 'private', run: withRound(leaveRound) },
  'star-more': { policy: roundControlPolicy, ackMode: 'private', run: withRound(offerRoundControls) },
  'star-guide': { policy: roundPartnerPolicy, ackMode: 'private', run: withRound(showPartnerGuide) },
  'star-refresh': {
    policy: roundPartnerPolicy,
    ackMode: 'update',
    run: async ({ args }, context) =>
      showPartnerGuide(await loadRound(args.roundId, context), context, args.view === 'full'),
  },
  'star-steer': {
    policy: roundPartnerPolicy,
    ackMode: 'private',
    replacesMessage: true,
    run: handleGuideControl,
  },
  'star-feedback': {
    policy: storyFeedbackPolicy,
    ackMode: 'form',
    form: ({ args }, _services, _user, event) =>
      addFocusQuestion(buildFeedbackForm(args.roundId), args, event),
    async run(interaction, context) {
      const feedback = getFormFieldValue(interaction, 'feedback').trim();
      if (feedback === '')
        throw new UserError('Your feedback was empty. Write a few sentences and try again.');
      const round = await loadRound(interaction.args.roundId, context);
      const focusResult = readFocusResult(interaction, round, context.learner.id);
      const earlier = [round.partner, round.formerPartner].find(
        (one) => one?.learner === context.learner.id,
      )?.feedback;
      const replaced = earlier !== feedback && earlier;
      await context.store.transaction(async () => {
        await context.store.behavioralRounds.saveFeedback(round.id, feedback, focusResult);
        await recordPresence(round, context);
        await concludeIfOver(round, context);
      });
      // The candidate's focus form may be about to quote it.
      if (replaced)
        await clearFormDrafts(await context.store.learners.listIdentities(round.learner), {
          cluster: context.cluster,
        });
      await syncRoundCard(round, context);
      const isAnnounced =
        !(await loadWholeRound(round, context)).isOver || (await announceFeedback(round, context));
      return privateReply(
        text('Your feedback is saved, and only the candidate can read it.'),
        ...(replaced ? [text(`It replaces your earlier feedback: “${escapeMarkdown(replaced)}”`)] : []),
        ...(isAnnounced ? [] : [UNANNOUNCED_NOTE]),
      );
    },
  },
};

/** A guide falls behind when someone else moves the round on, and a press then only brings it up to date. */
async function handleGuideControl(
  { args: { roundId, control: type, step }, selectedValues }: MockPress<'star-steer'>,
  context: InterviewContext,
): Promise<Reply> {
  const round = await loadRound(roundId, context);
  if (type === 'end') return askToEndRound(round, context);
  const isRedelivery = hasHandledEvent(round.state, context.eventKey);
  if (isRedelivery || (step === round.state.step && !isRoundOver(round.state, context.now())))
    return playRoundMove(round, { type, step, followUp: selectedValues[0] }, context);
  return createGuideReply(
    round,
    text('The round has moved past that, so I posted nothing. Your guide is now up to date.'),
    ...showPartnerGuide(round, context).blocks,
  );
}

async function handleControl(
  { args: { roundId, control: type, step } }: MockPress<'star-move'>,
  context: InterviewContext,
): Promise<Reply> {
  const round = await loadRound(roundId, context);
  return type === 'end' ? askToEndRound(round, context) : playRoundMove(round, { type, step }, context);
}
