/** Implements the behavioral round's part of `/mock`: its subcommands and its buttons. */

import { getElementOrThrow } from '@quorum/util';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  type ChannelRef,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  reply,
  type SelectOption,
  text,
} from '../../../chat/index.ts';
import { INTERVIEW_LEVELS, LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import type { SavedStory } from '../api.ts';
import { confirmJoin, createCardThread } from '../card/invitation.ts';
import { syncCard } from '../card/live-card.ts';
import { createRoundCardSource } from '../card/round-card.ts';
import {
  assertThreadIsFree,
  claimThread,
  createInterviewThread,
  findListeningLimit,
  isSameConversation,
} from '../card/thread.ts';
import { recordPresence } from '../credit/actions.ts';
import { closeStories, concludeIfOver } from '../credit/conclude.ts';
import { loadWholeRound } from '../credit/round.ts';
import { announceFeedback, UNANNOUNCED_NOTE } from '../feedback/announce.ts';
import { createGuideReply } from '../guide/guide.ts';
import { getTargetLevel } from '../preparation/level.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import {
  getRoundRole,
  joinRoundPolicy,
  loadRound,
  roundAnswerPolicy,
  roundControlPolicy,
  roundPartnerPolicy,
  storyFeedbackPolicy,
} from './access.ts';
import { behavioralActions } from './actions.ts';
import { listPastRounds } from './history.ts';
import { moveRoundToPrivate } from './private-place.ts';
import { type Principle, searchPrinciples, toPrincipleSlug } from './question-bank.ts';
import {
  canPartnerJoin,
  createRound,
  formatBehavioralRoomId,
  formatThreadSubject,
  isRoundOver,
  nameRound,
} from './round.ts';
import { describeEnd, formatCurrentPrompt } from './state-machine.ts';
import { describeStoryTime } from './timer.ts';
import { askToEndRound, leaveRound, playRoundMove } from './turn.ts';
import {
  buildAnswerForm,
  buildEndBlocks,
  buildFeedbackForm,
  buildOpeningBlocks,
  buildPartnerGuide,
  buildRoundButtons,
  listPartnerControls,
  MAX_STORY_ANSWER_LENGTH,
} from './views.ts';

interface BehavioralStartOptions {
  readonly principle?: string | undefined;
  readonly savedStory?: SavedStory;
  /** The learner id of the person who asks the questions. */
  readonly partner?: number | undefined;
  readonly level?: number | undefined;
  /** These three are for an Amazon round: the id of its problem, any question of the candidate's own, and the rest of its panel. */
  readonly problem?: string;
  readonly question?: string;
  readonly otherInterviewers?: readonly number[];
}

/** Stores a new round. An unfinished earlier one is ended, so that it is never in the way, and `notice` then says so. */
export async function saveNewRound(options: BehavioralStartOptions, context: InterviewContext) {
  const { store, learner, channelRef, eventKey, random } = context;
  const principle = options.principle === undefined ? undefined : requirePrinciple(options.principle);
  await assertThreadIsFree(learner.id, context);
  const interview = await store.interviews.findActive(learner.id);
  if (
    interview &&
    (channelRef.isDirect || channelRef.thread !== undefined) &&
    isSameConversation(interview.channelRef, channelRef)
  )
    throw new UserError('Your system design interview is still running here. Press *End interview* first.');

  const { partner, problem, question, otherInterviewers, savedStory } = options;
  const listeningLimit = await findListeningLimit(context);
  const now = context.now();
  const past = await listPastRounds(context);
  const level = INTERVIEW_LEVELS.find((one) => one === options.level) ?? getTargetLevel(learner);
  const pastRounds = past.map(({ state }) => state);
  const modelNotice = partner === undefined ? context.interviewerModel?.notice : undefined;
  const daysUntilInterview = learner.interviewDate
    ? countDaysBetween(getLearnerStudyDate(learner, now), learner.interviewDate)
    : undefined;
  const state = createRound(
    { level, principle, savedStory, pastRounds, daysUntilInterview, modelNotice, problem, question, random },
    eventKey,
    now,
  );
  const cardPosts = channelRef.isDirect
    ? undefined
    : { opening: buildOpeningBlocks({ state, channelRef }, listeningLimit, partner !== undefined) };
  const round = await store.transaction(async () => {
    const created = await store.behavioralRounds.create(
      {
        learner: learner.id,
        channelRef,
        state: { ...state, cardPosts, otherInterviewers, listeningLimit },
        at: now,
      },
      eventKey,
    );
    await claimThread(created, context, formatThreadSubject(created.id));
    if (partner !== undefined) await store.behavioralRounds.addPartner(created.id, partner, now);
    await recordPresence((await store.behavioralRounds.get(created.id)) ?? created, context);
    for (const { id } of await store.behavioralRounds.listActive(learner.id))
      if (id !== created.id) await closeStories(id, context);
    return created;
  });
  const previous = past.find((other) => other.id !== round.id);
  if (previous?.state.cardPosts) await syncCard(createRoundCardSource(previous.id, context), context);
  const notice =
    previous && !isRoundOver(previous.state, now)
      ? [text('Your previous round has ended, and you can assess its stories in `/mock history`.')]
      : [];
  return { round, notice };
}

/** Starts a round where it was requested. */
export async function startBehavioralRound(
  options: BehavioralStartOptions,
  context: InterviewContext,
): Promise<Reply> {
  const { round, notice } = await saveNewRound(options, context);
  const { state } = round;
  const { cardPosts, listeningLimit } = state;
  const thread = {
    title: nameRound(state).title,
    subject: formatThreadSubject(round.id),
    saveChannel: (opened: ChannelRef) => context.store.behavioralRounds.setChannel(round.id, opened),
  };
  return {
    ...reply(text(`**${formatRequesterName(context)}** started ${nameRound(state).withArticle}.`), ...notice),
    thread: cardPosts
      ? await createCardThread(createRoundCardSource(round.id, context), thread, context)
      : createInterviewThread(context, {
          ...thread,
          listeningLimit,
          buildOpening: (limit) => [
            ...buildOpeningBlocks(round, limit),
            ...buildPromptBlocks(round, context),
          ],
        }),
  };
}

const buildPromptBlocks = (
  round: BehavioralRound,
  context: InterviewContext,
  showsAll = false,
): MessageBlock[] => [
  { ...text(formatCurrentPrompt(round.state)), ...(showsAll && { role: 'chat-only' }) },
  ...(round.partner
    ? [buttons(...listPartnerControls(round, round.learner === context.learner.id ? 'candidate' : 'partner'))]
    : buildRoundButtons(round, { showsAll })),
  ...buildBrowserBlocks(`interviews/${formatBehavioralRoomId(round.id)}`, context),
];

const formatRequesterName = ({ learner }: InterviewContext): string =>
  escapeDisplayName(disambiguateName(learner));

/** @throws UserError unless the query matches exactly one principle. */
export function requirePrinciple(query: string): Principle {
  const matches = searchPrinciples(query);
  if (matches.length === 1) return getElementOrThrow(matches, 0);
  throw new UserError(
    `\`${query.slice(0, 40)}\` doesn’t name one Leadership Principle. Choose from: ${LEADERSHIP_PRINCIPLES.map(toPrincipleSlug).join(', ')}.`,
  );
}

export const completePrinciple = (input: string): SelectOption[] =>
  searchPrinciples(input).map(({ name }) => ({ value: toPrincipleSlug(name), label: name }));

export const showRoundStatus = (round: BehavioralRound, context: InterviewContext): Reply =>
  isRoundOver(round.state, context.now())
    ? privateReply(text(describeEnd(round.state)), ...buildEndBlocks(round, getRoundRole(round, context)))
    : privateReply(
        markChatOnly(
          text(
            `${round.learner === context.learner.id ? 'Your' : 'The'} ${nameRound(round.state).noun} is in progress. ${describeStoryTime(round.state, context.now())}`,
          ),
        ),
        ...buildPromptBlocks(round, context, true),
        ...(round.learner === context.learner.id
          ? []
          : [buttons({ action: behavioralActions['star-leave'].id({ roundId: round.id }), label: 'Leave' })]),
      );

async function joinRound({ id, state, partner }: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  if (isRoundOver(state, now())) throw new UserError('This round is over.');
  if (!partner && !canPartnerJoin(state))
    throw new UserError('The candidate has already started on their own. You can join their next round.');
  await store.behavioralRounds.addPartner(id, learner.id, now());
  const round = await store.behavioralRounds.get(id);
  if (round?.partner?.learner !== learner.id) throw new UserError('This round already has a partner.');
  return confirmJoin(createRoundCardSource(id, context), round.channelRef, context);
}

const showPartnerGuide = (round: BehavioralRound, context: InterviewContext, isFull = false): Reply =>
  isRoundOver(round.state, context.now())
    ? showRoundStatus(round, context)
    : createGuideReply(round, ...buildPartnerGuide(round, { isFull }));

const withRound =
  (run: (round: BehavioralRound, context: InterviewContext) => Reply | Promise<Reply>) =>
  async (interaction: ActionInteraction<{ readonly roundId: number }>, context: InterviewContext) =>
    run(await loadRound(interaction, context), context);

/** A round shares its debrief with the other interviews, so `commands/debrief.ts` handles those buttons. */
export const behavioralHandlers: ActionHandlers<
  Omit<typeof behavioralActions, 'star-summary' | 'star-assess' | 'star-ask'>,
  InterviewServices
> = {
  'star-answer': {
    policy: roundAnswerPolicy,
    ackMode: 'form',
    isResultPublic: true,
    form: ({ args }) => buildAnswerForm(args),
    maxFieldLength: MAX_STORY_ANSWER_LENGTH,
    async run(interaction, context) {
      const { storyIndex } = interaction.args;
      const move = { type: 'answer', text: getFormFieldValue(interaction, 'words'), storyIndex } as const;
      return playRoundMove(await loadRound(interaction, context), move, context);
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
  'star-more': { policy: roundControlPolicy, ackMode: 'private', run: withRound(showRoundStatus) },
  'star-guide': { policy: roundPartnerPolicy, ackMode: 'private', run: withRound(showPartnerGuide) },
  'star-refresh': {
    policy: roundPartnerPolicy,
    ackMode: 'update',
    run: async (press, context) =>
      showPartnerGuide(await loadRound(press, context), context, press.args.view === 'full'),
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
    form: ({ args }) => buildFeedbackForm(args.roundId),
    async run(interaction, context) {
      const feedback = getFormFieldValue(interaction, 'feedback').trim();
      if (feedback === '')
        throw new UserError('Your feedback was empty. Write a few sentences and try again.');
      const round = await loadRound(interaction, context);
      await context.store.transaction(async () => {
        await context.store.behavioralRounds.saveFeedback(round.id, feedback);
        await recordPresence(round, context);
        await concludeIfOver(round, context);
      });
      await syncCard(createRoundCardSource(interaction.args.roundId, context), context);
      const isAnnounced =
        !(await loadWholeRound(round, context)).isOver || (await announceFeedback(round, context));
      return privateReply(
        text('Your feedback is saved, and only the candidate can read it.'),
        ...(isAnnounced ? [] : [UNANNOUNCED_NOTE]),
      );
    },
  },
};

/** A guide falls behind when someone else moves the round on, and a press then only brings it up to date. */
async function handleGuideControl(
  interaction: ActionInteraction<ActionArgs<(typeof behavioralActions)['star-steer']>>,
  context: InterviewContext,
): Promise<Reply> {
  const { control: type, step } = interaction.args;
  const round = await loadRound(interaction, context);
  if (type === 'end') return askToEndRound(round, context);
  const isRedelivery = round.state.handledEvents.some(({ key }) => key === context.eventKey);
  if (isRedelivery || (step === round.state.step && !isRoundOver(round.state, context.now())))
    return playRoundMove(round, { type, step, followUp: interaction.selectedValues[0] }, context);
  return createGuideReply(
    round,
    text('The round has moved past that, so I posted nothing. Your guide is now up to date.'),
    ...showPartnerGuide(round, context).blocks,
  );
}

async function handleControl(
  interaction: ActionInteraction<ActionArgs<(typeof behavioralActions)['star-move']>>,
  context: InterviewContext,
): Promise<Reply> {
  const { control: type, step } = interaction.args;
  const round = await loadRound(interaction, context);
  return type === 'end' ? askToEndRound(round, context) : playRoundMove(round, { type, step }, context);
}
